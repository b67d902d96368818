/**
 * A node is killed in the middle of a broadcast. Its claims expire after two minutes, and meanwhile the other node places
 * reminder calls. The cases build on each other.
 */
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { openCarriers } from '#test/support/box/bench-box.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { clock, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { REMINDER } from '#test/support/business/campaign-scene.js';
import { countStates, LabBroadcast } from '#test/support/business/lab-broadcast.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const RECIPIENTS = 10_000;
/** One batch of the dead node, and one of the survivor if the election outlasts its retries. */
const UNKNOWN_MAX = 100;
const SLOW = { deadlineMs: 40_000, intervalMs: 500 };

spec('campaigns when a node is killed', { deadlineMs: 220_000 }, (it, before) => {
  // Automated calls wait while a probe reports the trunk as down.
  const { trunks } = exampleTelephony() as { trunks: object[] };
  const calls = largeHospital(2, 1, {
    trunks: trunks.map((trunk) => ({ ...trunk, optionsEverySeconds: 0 })),
  });
  const { box } = makeTestBox({ calls, site: RELAXED_TIMERS });
  const his = new LabHis(box, clock);
  let lab: CallLab;
  let broadcast: LabBroadcast;

  before({ deadlineMs: 120_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    t.defer(() => his.stop());
    await openCarriers(lab.trunk);
    broadcast = await LabBroadcast.prepare(box, his, RECIPIENTS);
  });

  it('the other node continues a broadcast to 10,000 recipients', async () => {
    const deliver = (count: number) =>
      broadcast.until(`${count} are delivered`, (one) => (countStates(one)['delivered'] ?? 0) >= count);
    assert.equal(countStates(await deliver(0)), { waiting: RECIPIENTS });
    assert.equal(await broadcast.listReceived(), []);
    await broadcast.start();
    await deliver(RECIPIENTS / 4);
    await box.kill('a');
    const { length } = await broadcast.listReceived();
    assert.ok(length < RECIPIENTS * 0.9, `the node was killed after ${length} messages`);
    await deliver(RECIPIENTS - 2 * UNKNOWN_MAX);
  });

  it('the other node calls patients, and writes their keys to the HIS', async () => {
    const keys = new Map([
      ['13800138000', '1'],
      ['13900000001', '2'],
    ]);
    const ringing = new Map<string, string>();
    lab.trunk.onEvent((event) => {
      if (event.event === 'incoming') ringing.set(event.dialled.slice(-11), event.call);
    });
    await his.ask('feed', { patients: keys.size });
    const settings = { ...REMINDER, channels: ['call'], asksAnswer: true, offsetHours: 96 } as const;
    const { id } = await box.requestBusiness('b', 'createCampaign', { settings, by: 'test' });
    await box.requestBusiness('b', 'controlCampaign', { id, action: 'start' });
    for (const [number, key] of keys) {
      const call = await waitFor(`${number} rings`, () => ringing.get(number), SLOW);
      await lab.trunk.command({ do: 'answer', call });
      await waitFor('it is spoken', async () => (await lab.trunk.report(call)).audio.received > 50, SLOW);
      await lab.trunk.command({ do: 'press', call, keys: key });
    }
    const probe = async () => {
      const { entries } = await box.requestBusiness('b', 'campaignRecipients', { id, limit: 10 });
      const results = entries.map(({ result, writeState }) => `${result} ${writeState}`).toSorted();
      return results.join() === 'confirmed done,declined done' || notYet(results);
    };
    await waitFor('both answers are written', probe, SLOW);
    const cancellations = (await his.ask('received')).filter(({ type }) => type === 'SRM^S04');
    assert.equal(
      cancellations.map(({ patientId }) => patientId),
      ['P0000001'],
    );
  });

  it('nobody is contacted twice, and every recipient ends as delivered, failed or unknown', async () => {
    const finished = await broadcast.until('it has finished', ({ state }) => state === 'finished');
    const { delivered = 0, failed = 0, unknown = 0, ...others } = countStates(finished);
    const received = await broadcast.listReceived();
    console.log(`delivered ${delivered}, failed ${failed}, unknown ${unknown}; ${received.length} were sent`);
    assert.equal([delivered + failed + unknown, others], [RECIPIENTS, {}]);
    assert.ok(unknown <= UNKNOWN_MAX, `${unknown} are unknown`);
    const contacted = new Set(received);
    assert.is(received.length, contacted.size, 'no number was contacted twice');
    assert.ok(contacted.size >= delivered + failed, `${contacted.size} were contacted`);
    const filter = { id: broadcast.id, state: 'delivered', limit: RECIPIENTS } as const;
    const { entries } = await box.requestBusiness('b', 'campaignRecipients', filter);
    assert.equal(
      entries.filter(({ number }) => !contacted.has(number.replace('+86', ''))),
      [],
    );
  });
});
