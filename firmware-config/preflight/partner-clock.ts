/**
 * Compares this clock with the Date header of the partner's panel, which a machine can read before it has any key of the
 * site. The answer is not authenticated, and is only reported to the operator.
 */
import { request } from 'node:https';
import type { Clock } from '#cluster/base/clock.js';

/** The header has whole seconds. Samples that are spread over a second narrow that down. */
const SAMPLES = 5;
const SECOND_MS = 1000;
const DEADLINE_MS = 1000;

/** Returns NaN if the panel does not answer. */
export function readPanelDate(host: string, port: number): Promise<number> {
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(DEADLINE_MS);
    request({ host, port, method: 'HEAD', agent: false, rejectUnauthorized: false, signal }, (response) => {
      resolve(Date.parse(response.resume().headers.date ?? ''));
    })
      .on('error', () => {
        resolve(NaN);
      })
      .end();
  });
}

/**
 * Returns the partner's clock minus this one, or undefined if the partner does not answer. Of the offsets that fit every
 * sample it is the one nearest to 0, so a slow answer never looks like a wrong clock.
 */
export async function findClockOffsetMs(
  readDate: () => Promise<number>,
  clock: Clock,
): Promise<number | undefined> {
  let [leastMs, mostMs] = [-Infinity, Infinity];
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    if (sample > 0) await clock.sleep(SECOND_MS / SAMPLES);
    const askedMs = clock.wallMs();
    const dateMs = await readDate();
    if (Number.isNaN(dateMs)) return undefined;
    leastMs = Math.max(leastMs, dateMs - clock.wallMs());
    mostMs = Math.min(mostMs, dateMs + SECOND_MS - askedMs);
  }
  return Math.max(leastMs, Math.min(mostMs, 0));
}
