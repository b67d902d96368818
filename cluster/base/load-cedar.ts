/** Loads the Cedar policy engine, which is compiled to WebAssembly. */
import { setFlagsFromString } from 'node:v8';
import type * as Cedar from '@cedar-policy/cedar-wasm/nodejs';

export function loadCedar(): Promise<typeof Cedar> {
  // Node 20 aborts if it deoptimises a function during an inlined WebAssembly call that returns an object (measured).
  setFlagsFromString('--no-turbo-inline-js-wasm-calls');
  return import('@cedar-policy/cedar-wasm/nodejs');
}
