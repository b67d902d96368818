/** A node is killed in the middle of a broadcast. The test waits two minutes for that node's claims to expire. */
import { LabHis } from '../../ops/lab/his/lab-his.js';
import { clock, makeTestBox, RELAXED_TIMERS } from '../support/box/test-box.js';
import { countStates, LabBroadcast } from '../support/business/lab-broadcast.js';
import { assert, spec } from '../support/spec.js';

const PATIENTS = 11_111;
const RECIPIENTS = 10_000;
/** One batch of the dead node, and one of the survivor if the election outlasts its retries. */
const UNKNOWN_MAX = 100;

spec('a broadcast to 10,000 recipients', { deadlineMs: 400_000 }, (it) => {
  it('contacts nobody twice and accounts for everybody when a node is killed', async (t) => {
    const { box } = makeTestBox({ site: RELAXED_TIMERS });
    const his = new LabHis(box, clock);
    t.defer(() => box.stop());
    t.defer(() => his.stop());
    await box.start();
    const broadcast = await LabBroadcast.prepare(box, his, PATIENTS);
    assert.equal(countStates(await broadcast.until('it is a draft', () => true)), { waiting: RECIPIENTS });
    assert.equal(await broadcast.listReceived(), []);

    await broadcast.start();
    await broadcast.until(
      'a quarter is delivered',
      (one) => (countStates(one)['delivered'] ?? 0) > RECIPIENTS / 4,
    );
    await box.kill('a');
    assert.ok(
      (await broadcast.listReceived()).length < RECIPIENTS * 0.9,
      'the node was killed in the middle',
    );

    const finished = await broadcast.until('it has finished', ({ state }) => state === 'finished');
    const { delivered = 0, failed = 0, unknown = 0, ...others } = countStates(finished);
    assert.equal([delivered + failed + unknown, others], [RECIPIENTS, {}]);
    assert.ok(unknown <= UNKNOWN_MAX, `${unknown} are unknown`);
    const received = await broadcast.listReceived();
    const contacted = new Set(received);
    assert.is(received.length, contacted.size, 'no number was contacted twice');
    assert.ok(contacted.size <= delivered + failed + unknown && contacted.size >= delivered + failed);
    const filter = { id: broadcast.id, state: 'delivered', limit: RECIPIENTS } as const;
    const { entries } = await box.requestBusiness('b', 'campaignRecipients', filter);
    assert.equal(
      entries.filter(({ number }) => !contacted.has(number.replace('+86', ''))),
      [],
    );
    console.log(
      `delivered ${delivered}, failed ${failed}, unknown ${unknown}; the centre received ${received.length}`,
    );
  });
});
