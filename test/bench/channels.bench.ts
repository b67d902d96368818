/** Measures SMS, chat and automated calls. */
import { measureChatDelivery, withChatSite } from './channels/chat-delivery.js';
import { measureEmergencyRing } from './channels/emergency-ring.js';
import { measureSmsBroadcast } from './channels/sms-broadcast.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'channels';
export const metrics: Metrics = {
  chatDeliveryMs: {
    unit: 'ms',
    help: 'time from sending a chat message until the other side has it, with 200 open chats',
  },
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
  await withChatSite(async (box, phones) => {
    await measureChatDelivery(context, box, phones);
    // This part comes last because it kills a node.
    if (!context.signal.aborted) await measureSmsBroadcast(context, box);
  });
  if (!context.signal.aborted) await measureEmergencyRing(context);
}
