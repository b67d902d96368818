/** Measures `smsPerSecond` in the first half of a broadcast, kills a node, and counts `duplicateMessages` at the end. */
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { clock } from '#test/support/box/test-box.js';
import { countStates, LabBroadcast } from '#test/support/business/lab-broadcast.js';
import type { BenchContext } from '../frame.js';

const PATIENTS = { full: 10_000, quick: 3000 };
/** The most messages that stay claimed after the kill. */
const CLAIMED_MAX = 100;

const countIn = (campaign: CampaignProgress, ...states: readonly string[]): number =>
  states.reduce((sum, state) => sum + (countStates(campaign)[state] ?? 0), 0);

export async function measureSmsBroadcast(context: BenchContext, box: Box): Promise<void> {
  const his = new LabHis(box, clock);
  try {
    const patients = context.quick ? PATIENTS.quick : PATIENTS.full;
    const broadcast = await LabBroadcast.prepare(box, his, patients);
    context.log('the broadcast is prepared');
    const startMs = clock.monotonicMs();
    await broadcast.start();
    const isHalfSent = (one: CampaignProgress): boolean => countIn(one, 'sent', 'delivered') > patients / 2;
    // A stalled broadcast must fail before the run's time limit, so that its counts and logs are reported.
    await broadcast.until('half is sent', isHalfSent, context.quick ? 80_000 : undefined);
    const { length: sent } = await broadcast.listReceived();
    context.add('smsPerSecond', (sent * 1000) / (clock.monotonicMs() - startMs));
    await box.kill('a');
    context.log(`killed node A after ${String(sent)} messages`);
    // A quick run does not wait two minutes for the dead node's claims to expire.
    const end = await broadcast.until('the broadcast is over', (one) =>
      context.quick ? countIn(one, 'waiting', 'queued') <= CLAIMED_MAX : one.state === 'finished',
    );
    const received = await broadcast.listReceived();
    context.add('duplicateMessages', received.length - new Set(received).size);
    context.log(JSON.stringify(countStates(end)));
  } finally {
    await his.stop();
  }
}
