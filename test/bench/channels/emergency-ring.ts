/** Measures `emergencyRingDuringBroadcastMs` while both nodes play a voice broadcast at their full rate. */
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { openCarriers, staffSeats, withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { clock } from '#test/support/box/test-box.js';
import { startBroadcast, timeEmergency } from '#test/support/box/voice-broadcast.js';
import type { BenchContext } from '../frame.js';

const SEATS = 4;
/** The nodes are still starting calls then, up to 80 together. */
const LISTENING = 40;
const EMERGENCIES = { full: 100, quick: 20 };
const PAUSE_MS = 300;

export async function measureEmergencyRing(context: BenchContext): Promise<void> {
  // Probes would fail until the carriers are open, and automated calls wait for a trunk that is down.
  const { trunks } = exampleTelephony() as { readonly trunks: readonly object[] };
  const unprobed = trunks.map((trunk) => ({ ...trunk, optionsEverySeconds: 0 }));
  await withBenchBox(largeHospital(SEATS, SEATS / 2, { trunks: unprobed }), async (box, phones, trunk) => {
    await staffSeats(phones, SEATS);
    await openCarriers(trunk);
    await startBroadcast(box, trunk, LISTENING);
    const count = context.quick ? EMERGENCIES.quick : EMERGENCIES.full;
    for (let index = 0; index < count && !context.signal.aborted; index += 1) {
      context.add('emergencyRingDuringBroadcastMs', await timeEmergency(phones, trunk, index));
      await clock.sleep(PAUSE_MS);
    }
  });
}
