/** Who hears whom: each party sends a tone of its own, and music has none as high. */
import type { CallReport } from '../../../ops/lab/ua/ua-call.js';
import type { UaFarm } from '../../../ops/lab/ua/ua-farm.js';
import { notYet, waitFor } from '../wait.js';

export const CARRIER_HZ = 900;
/** Of all seats, where it does not matter which one is heard. */
export const SEAT_HZ = 1200;

export type Sound = number | 'music';

const HEARD_MS_MAX = 8000;
/** A sample is taken each 200 ms. */
const LOOK_MS = 100;

/** For the last half second, and nothing else. */
export function hears({ audio }: CallReport, sound: Sound): boolean {
  const last = audio.heard.slice(-3).map(({ hz }) => hz);
  if (last.length < 3) return false;
  if (sound !== 'music') return last.every((hz) => hz === sound);
  // Its notes die away: a tenth of it is too soft to have a pitch, for up to 220 ms at a time.
  const notes = last.filter((hz) => hz !== 0);
  return notes.length > 0 && notes.every((hz) => hz < CARRIER_HZ);
}

/** From now on; what was heard before does not count. @throws what is heard instead */
export async function untilHeard(farm: UaFarm, call: string, sound: Sound, who = call): Promise<void> {
  await farm.order({ do: 'reset', call });
  await waitFor(
    `${who} hears ${String(sound)}`,
    async () => {
      const report = await farm.report(call);
      return hears(report, sound) || notYet(report);
    },
    { deadlineMs: HEARD_MS_MAX, intervalMs: LOOK_MS },
  );
}
