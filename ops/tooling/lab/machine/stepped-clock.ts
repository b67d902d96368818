/**
 * Steps the time of day of a lab machine's Node processes. Linux has no namespace for that clock, and the host's must
 * never change, so a preloaded script shifts `Date`. Other daemons, TLS and the times of files keep the host's time.
 */
import { mkdir, rename, writeFile } from 'node:fs/promises';

/** Reads the offset at most every 100 ms, without a timer that would keep a process alive. */
const PRELOAD = `
const { readFileSync } = require('node:fs');
const hostNow = Date.now;
let offsetMs = 0;
let readMs = -Infinity;
Date.now = () => {
  const monotonicMs = performance.now();
  if (monotonicMs - readMs >= 100) {
    readMs = monotonicMs;
    offsetMs = Number(readFileSync(__dirname + '/offset-ms', 'utf8'));
  }
  return hostNow() + offsetMs;
};
globalThis.Date = new Proxy(Date, {
  construct: (target, args, newTarget) => Reflect.construct(target, args.length === 0 ? [target.now()] : args, newTarget),
});
`;

/** Sets the offset from the host's time. Each process follows within 100 ms. */
export async function stepClock(folder: string, offsetMs: number): Promise<void> {
  await writeFile(`${folder}/next`, String(offsetMs));
  await rename(`${folder}/next`, `${folder}/offset-ms`);
}

/** @returns The environment of the processes that follow `stepClock`. They start with the host's time. */
export async function installSteppedClock(folder: string): Promise<Readonly<Record<string, string>>> {
  await mkdir(folder, { recursive: true });
  await writeFile(`${folder}/preload.cjs`, PRELOAD);
  await stepClock(folder, 0);
  return { NODE_OPTIONS: `--require=${folder}/preload.cjs` };
}
