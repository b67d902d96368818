/**
 * Preloaded with `node --import`, this replaces the recorder's encryption by the identity. It is the positive control of
 * the search for plaintext; the product has no such switch.
 */
import { register, type LoadHook } from 'node:module';
import { isMainThread } from 'node:worker_threads';

export const load: LoadHook = (url, context, nextLoad) => {
  if (!url.endsWith('/cluster/openpgp/segment.js')) return nextLoad(url, context);
  const source = `export * from '${url}?real'; export const encryptSegment = (key, header, audio) => audio;`;
  return { format: 'module', source, shortCircuit: true };
};

// Node runs the hook in a thread of its own, which loads this file again.
if (isMainThread) register(import.meta.url);
