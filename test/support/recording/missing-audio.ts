/** Measures lost audio in what the panel plays. The caller sends the carrier's tone, and the callee the seats' tone. */
import { CARRIER_HZ, SEAT_HZ } from '../box/hearing.js';
import { isTone, tonesOf } from '../panel/recording-client.js';

const SAMPLES_PER_MS = 8;
const FRAME_MS = 20;

/** Returns the time for which a party's tone is missing from a range, for the party that misses more. */
export function measureMissingMs(
  channels: { readonly caller: Int16Array; readonly callee: Int16Array },
  offsetMs: number,
  durationMs: number,
): number {
  const start = Math.round(offsetMs) * SAMPLES_PER_MS;
  const end = start + durationMs * SAMPLES_PER_MS;
  const heardMs = (samples: Int16Array, hz: number): number =>
    tonesOf(samples.subarray(Math.max(0, start), Math.max(0, end))).filter((tone) => isTone(tone, hz))
      .length * FRAME_MS;
  return durationMs - Math.min(heardMs(channels.caller, CARRIER_HZ), heardMs(channels.callee, SEAT_HZ));
}
