/**
 * Checks which audio a party receives. Each party sends its own tone, and music on hold contains only lower
 * frequencies.
 */
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { notYet, waitFor } from '../wait.js';

export const CARRIER_HZ = 900;
/** The tone shared by all seats in tests that do not need to tell them apart. */
export const SEAT_HZ = 1200;

export type Sound = number | 'music';

const AUDIO_TIMEOUT_MS = 8000;
/** The user agent analyses its audio every 200 ms. */
const POLL_INTERVAL_MS = 100;

/** Returns true if the call has received only this sound for the last half second. */
export function hears({ audio }: CallReport, sound: Sound): boolean {
  const last = audio.heard.slice(-3);
  const isRight = (hz: number): boolean => (sound === 'music' ? hz !== 0 && hz < CARRIER_HZ : hz === sound);
  return last.length === 3 && last.every(({ hz }) => isRight(hz));
}

/**
 * Waits until the call receives the sound. Audio received earlier is ignored.
 * @throws Error with the last call report if the timeout expires.
 */
export async function untilHeard(farm: UaFarm, call: string, sound: Sound, who = call): Promise<void> {
  await farm.command({ do: 'reset', call });
  await waitFor(
    `${who} hears ${String(sound)}`,
    async () => {
      const report = await farm.report(call);
      return hears(report, sound) || notYet(report);
    },
    { deadlineMs: AUDIO_TIMEOUT_MS, intervalMs: POLL_INTERVAL_MS },
  );
}

/** Waits until a party of a conference receives exactly these tones at once. */
export async function untilHeardTogether(
  farm: UaFarm,
  call: string,
  tones: readonly number[],
): Promise<void> {
  const wanted = tones.toSorted((one, other) => one - other).join('+');
  await farm.command({ do: 'reset', call });
  await waitFor(
    `${call} hears ${wanted}`,
    async () => {
      const { audio } = await farm.report(call);
      return (audio.heard.length >= 3 && audio.tones.join('+') === wanted) || notYet(audio.tones);
    },
    { deadlineMs: 2 * AUDIO_TIMEOUT_MS, intervalMs: POLL_INTERVAL_MS },
  );
}
