/** Measures SMS and automated calls. */
import { withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { ensureSiteLeader } from '#test/support/box/store-leader.js';
import { RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { measureEmergencyRing } from './channels/emergency-ring.js';
import { measureSmsBroadcast } from './channels/sms-broadcast.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'channels';
export const metrics: Metrics = {
  smsPerSecond: {
    unit: 'messages/s',
    help: 'messages that the SMS centre has received over SMPP since the approval of a broadcast, with receipts',
  },
  duplicateMessages: {
    unit: 'messages',
    help: 'messages that the SMS centre received more than once, with a node killed during the broadcast',
  },
  emergencyRingDuringBroadcastMs: {
    unit: 'ms',
    help: "time from an emergency call's INVITE to the INVITE at a seat, during a voice broadcast",
  },
};
/** Each part chooses its own number of samples. */
export const trials = { full: 1, quick: 1 };

export async function run(context: BenchContext): Promise<void> {
  await withBenchBox(
    largeHospital(2, 1),
    (box) => ensureSiteLeader(box).then(() => measureSmsBroadcast(context, box)),
    {
      hasDemoLogin: true,
      site: RELAXED_TIMERS,
    },
  );
  if (!context.signal.aborted) await measureEmergencyRing(context);
}
