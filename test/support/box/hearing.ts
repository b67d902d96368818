/** Who hears whom: each party sends a tone of its own, and music has none as high. */
import type { CallReport } from '../../../ops/softphone/ua-call.js';
import type { UaFarm } from '../../../ops/softphone/ua-farm.js';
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
  const last = audio.heard.slice(-3);
  const isRight = (hz: number): boolean => (sound === 'music' ? hz !== 0 && hz < CARRIER_HZ : hz === sound);
  return last.length === 3 && last.every(({ hz }) => isRight(hz));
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
