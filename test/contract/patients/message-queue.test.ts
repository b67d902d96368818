/** The queue between the acknowledgement of an HL7 message and the patient index, on two nodes and a test store. */
import { QUEUED_MAX } from '#appliance/business/patients/patient-index/queue/queue-writer.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { clusterErrors } from '#cluster/errors.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Restorer } from '#ops/backup/restorer.js';
import { resetStore } from '#test/support/business/business-node.js';
import { stallIndexing } from '#test/support/business/stall-indexing.js';
import { Hl7Site } from '#test/support/his/hl7-site.js';
import { hl7, line, obr, obx, pid } from '#test/support/his/hl7-text.js';
import { numberedUpdate, phoneOf, readAppliedNumbers } from '#test/support/his/numbered-feed.js';
import { reorderWithRepeats } from '#test/support/his/reorder.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { copyTables } from '#test/support/store/copy-tables.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { query, run } from '#test/support/store/sample-rows.js';
import { insertOf } from '#test/support/store/sealed-site.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { eventually } from '#test/support/wait.js';

const [ZHAO, QIAN] = ['赵^东', '钱^南'];
const POTASSIUM = [obr('F'), obx('K', '6.8', 'F')];
const HOUR_MS = 3_600_000;
const DEADLINE_MS = 10_000;

let store: StorePort;
/** The store of another site, or of a backup. */
let other: StorePort;

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const readQueue = () => query(store, 'SELECT * FROM his_queue ORDER BY position');
const readApplied = () => readAppliedNumbers(store, dataKey);
const phonesOf = async (site: Hl7Site) => (await site.card('N')).patient.phones;

/** Opens a site that acknowledges these numbered updates, and indexes nothing until `resume`. */
async function openStalled(t: TestContext, ...numbers: readonly number[]) {
  const site = await Hl7Site.open(t, store);
  const resume = stallIndexing(site.a, site.b);
  for (const number of numbers) assert.is(await site.queue(numberedUpdate(number)), 'AA');
  return { site, resume };
}

spec('the queue of HL7 messages', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    other = await openTestStore(t);
  });

  it('acknowledges before indexing, shows and alarms the backlog, and lets the partner take it over', async (t) => {
    const { site, resume } = await openStalled(t, 0, 1, 1, 2);
    assert.is(await site.queue(hl7(9, 'ADT^A08', 'PID|1')), 'AE PID-3');
    assert.not.match(JSON.stringify(await readQueue()), new RegExp(`MSH|${phoneOf(0)}`));
    const readStatus = async (afterMs: number) => {
      site.b.clock.skipMs(afterMs);
      await site.b.tick();
      const { interfaces, alarms } = await site.b.panel('status');
      return [interfaces[0]?.unindexed?.count, alarms.map(({ code }) => code).join()];
    };
    assert.equal(await readStatus(2000), [4, '']);
    assert.equal(await readStatus(60_000), [4, 'hisUnindexed']);
    site.a.storeState = 'lost';
    resume();
    await eventually('node b has indexed them', async () => (await readStatus(2000)).join() === ',');
    assert.equal([await readApplied(), await phonesOf(site)], [[0, 1, 2], [phoneOf(2)]]);
  });

  it('loses, repeats and reorders nothing when the store is slow, fails and answers late, and then drains', async (t) => {
    let isStarved = false;
    const late: Promise<unknown>[] = [];
    const starve = async <T>(request: () => Promise<T>): Promise<T> => {
      if (!isStarved) return request();
      const fate = t.rng.integer(0, 9);
      const delayed = site.a.clock.sleep(t.rng.integer(0, fate === 0 ? 60 : 6)).then(request);
      if (fate > 1) return delayed;
      // The caller gives up on a request that takes effect later, or that has just done so.
      late.push(delayed.catch(() => undefined));
      if (fate === 1) await late.at(-1);
      throw clusterErrors.STORE_CLOSED();
    };
    const site: Hl7Site = await Hl7Site.open(t, {
      execute: (...request) => starve(() => store.execute(...request)),
      query: (...request) => starve(() => store.query(...request)),
    });
    site.b.clock.shiftMs = -HOUR_MS;
    isStarved = true;
    const numbers = range(60);
    for (const number of numbers) {
      while ((await site.queue(numberedUpdate(number), t.rng.pick(['a', 'b']))) !== 'AA');
      if (number % 5 === 0) late.push(Promise.allSettled([site.a.indexMessages(), site.b.indexMessages()]));
    }
    isStarved = false;
    await Promise.all(late);
    await eventually('the queue is empty', async () => (await readQueue()).length === 0);
    assert.equal([await readApplied(), await phonesOf(site)], [numbers, [phoneOf(59)]]);
    assert.equal(await site.reasons(), []);
  });

  it('takes two feeds at once on nodes whose clocks differ', async (t) => {
    const site = await Hl7Site.open(t, store);
    site.b.clock.shiftMs = HOUR_MS;
    const feed = async (node: 'a' | 'b', first: number): Promise<void> => {
      for (const index of range(20)) assert.is(await site.queue(numberedUpdate(first + index), node), 'AA');
    };
    await Promise.all([feed('a', 0), feed('b', 20)]);
    await site.a.indexMessages();
    const applied = await readApplied();
    assert.equal([...applied.filter((one) => one < 20), ...applied.filter((one) => one >= 20)], range(40));
  });

  it('dates a message by the node that received it, not by the one that indexes it', async (t) => {
    const { site, resume } = await openStalled(t);
    const undated = (number: number) => numberedUpdate(number).replace(/\|\d{14}\|/, '||');
    resume();
    await site.deliver(undated(0));
    stallIndexing(site.a);
    await site.queue(undated(1));
    site.b.clock.shiftMs = -HOUR_MS;
    await site.b.indexMessages();
    assert.equal(await phonesOf(site), [phoneOf(1)]);
  });

  it('gives the same cards in one batch as one message at a time', async (t) => {
    const [ids, patients] = [
      ['P1|F1', 'P1', '|F1', 'P2|F2', 'P2'],
      ['1', '2', '3'],
    ];
    const draw = (minute: number): string => {
      const patient = pid(t.rng.pick(patients), t.rng.pick(['', '', ZHAO, QIAN]), { 13: phoneOf(minute) });
      const start = line('TQ1', { 7: t.rng.pick(['209901020930', '209901030930']) });
      const booking = [`SCH|${t.rng.pick(ids)}`, start, patient];
      const [type = '', ...segments] = t.rng.pick([
        ...['S12', 'S12', 'S14', 'S14', 'S15', 'S15'].map((event) => [`SIU^${event}`, ...booking]),
        ['ADT^A04', patient],
        ['ADT^A08', patient],
        ['ORU^R01', patient, obr(t.rng.pick(['P', 'F', 'C'])), obx('K', String(minute), 'F')],
      ]);
      return hl7(minute, type, ...segments);
    };
    const messages = [
      // The late cancellation has no effect, so the one under another ID is still in doubt.
      hl7(103, 'SIU^S12', 'SCH|P9', line('TQ1', { 7: '209901020930' }), pid('4')),
      hl7(102, 'SIU^S15', 'SCH|P9', pid('4')),
      hl7(104, 'SIU^S15', 'SCH||F9', pid('4')),
      ...reorderWithRepeats(range(40).map(draw), t.rng),
    ];
    const readOutcome = async (isBatched: boolean) => {
      const { site, resume } = await openStalled(t);
      if (!isBatched) resume();
      for (const message of messages) await site[isBatched ? 'queue' : 'deliver'](message);
      resume();
      await site.a.indexMessages();
      const cards = await Promise.all([...patients, '4'].map((id) => site.card(id)));
      site.a.storeState = site.b.storeState = 'lost';
      return {
        outcomes: (await query(store, 'SELECT outcome FROM his_messages ORDER BY id'))
          .map(({ outcome }) => String(outcome))
          .join(),
        cards: cards.map(({ patient, appointments, reports }) => ({
          patient,
          // The two runs store a doubt at different times.
          items: [...appointments.map((one) => ({ ...one, doubt: one.doubt?.reason })), ...reports]
            .map(({ ref, ...item }) => JSON.stringify(item))
            .toSorted(),
        })),
      };
    };
    assert.equal(await readOutcome(true), await readOutcome(false));
  });

  it('holds a conflict, and a message that the store refuses, and indexes those behind them', async (t) => {
    const { site, resume } = await openStalled(t, 0);
    await run(store, [
      `CREATE TRIGGER no_reports BEFORE INSERT ON his_items BEGIN SELECT RAISE(ABORT, 'refused'); END`,
    ]);
    t.defer(() => run(store, ['DROP TRIGGER IF EXISTS no_reports']));
    assert.is(await site.queue(hl7(1, 'ORU^R01', pid('N', QIAN), ...POTASSIUM)), 'AA');
    assert.is(await site.queue(hl7(2, 'ORU^R01', pid('N', ZHAO), ...POTASSIUM)), 'AA');
    assert.is(await site.queue(numberedUpdate(1)), 'AA');
    resume();
    await site.a.indexMessages();
    assert.equal(
      [await readApplied(), await site.reasons()],
      [
        [0, 1],
        ['name', 'unapplied'],
      ],
    );
    site.b.clock.skipMs(5000);
    await site.b.tick();
    assert.equal((await site.b.panel('status')).alarms, [{ code: 'hisReview', detail: '2' }]);
    await run(store, ['DROP TRIGGER no_reports']);
    const { entries } = await site.b.panel('reviews');
    await site.b.panel('resolveReview', { id: entries[1]!.id, action: 'replay' });
    assert.equal(await site.reports('N'), ['final K: 6.8']);
  });

  it('asks the sender to repeat a message while the queue is full', async (t) => {
    const { site } = await openStalled(t);
    await run(store, [
      `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${String(QUEUED_MAX - 1)})
        INSERT INTO his_queue SELECT i, 'his', 0, '' FROM n`,
    ]);
    assert.is(await site.queue(numberedUpdate(0)), 'AA');
    assert.match(await site.queue(numberedUpdate(1)), /^AR .*send it again/);
  });

  it('indexes a large message before acknowledging it, after those that wait', async (t) => {
    const { site, resume } = await openStalled(t, 0);
    const large = `${numberedUpdate(1)}\rNTE|1||${'x'.repeat(100_000)}`;
    assert.match(await site.queue(large), /^AR .*send it again/);
    resume();
    assert.is(await site.queue(large), 'AA');
    assert.equal(await readApplied(), [0, 1]);
  });

  it('applies no message that a writer without the key has moved, or put back later', async (t) => {
    const { site, resume } = await openStalled(t, 0, 1, 2, 3, 4);
    const [, second, third, fourth] = await readQueue();
    const swap = (from = second, to = third): Statement => [
      'UPDATE his_queue SET sealed = ? WHERE position = ?',
      String(from?.['sealed']),
      Number(to?.['position']),
    ];
    const withhold: Statement = ['DELETE FROM his_queue WHERE position = ?', Number(fourth?.['position'])];
    await store.execute([swap(), swap(third, second), withhold], DEADLINE_MS);
    dataKey.takeRefusals();
    resume();
    await site.a.indexMessages();
    assert.equal(
      dataKey.takeRefusals().map(({ table }) => table),
      ['his_queue', 'his_queue'],
    );
    await store.execute([insertOf('his_queue', fourth!)], DEADLINE_MS);
    await site.b.indexMessages();
    assert.equal([await readApplied(), await phonesOf(site)], [[0, 4], [phoneOf(4)]]);
    assert.equal(await site.reasons(), ['unapplied', 'unapplied', 'unapplied']);
  });

  it('applies no replayed message, even with the cursor and the message log of that time', async (t) => {
    const { site, resume } = await openStalled(t, 0, 1);
    const [first] = await readQueue();
    resume();
    await site.a.indexMessages();
    site.b.clock.skipMs(2000);
    await site.b.tick();
    for (const node of [site.a, site.b]) {
      await run(store, ['DELETE FROM his_queue_cursors', 'DELETE FROM his_messages']);
      await store.execute([insertOf('his_queue', first!)], DEADLINE_MS);
      await node.indexMessages();
      assert.equal([await readApplied(), await phonesOf(site)], [[], [phoneOf(1)]]);
    }
  });

  it("indexes at a promoted site what it has replicated, and the old site's rest after the merge", async (t) => {
    const { site: primary } = await openStalled(t, 0, 1);
    await resetStore(other);
    await copyTables(store, other, /^(his_queue$|config_)/);
    await primary.queue(hl7(1, 'ADT^A04', pid('2', QIAN)));
    await primary.queue(hl7(2, 'ORU^R01', pid('3'), ...POTASSIUM));

    const promoted = await Hl7Site.join(t, other, 'dr');
    await promoted.deliver(numberedUpdate(2));
    await promoted.deliver(hl7(3, 'ADT^A04', pid('3', ZHAO)));
    await promoted.deliver(hl7(4, 'ORU^R01', pid('3', QIAN), obr('F', { 3: 'L2' }), obx('NA', '140', 'F')));
    await promoted.resolve('replace');
    await salvageRecords({ outdated: store, current: other }, Date.now());
    await promoted.a.indexMessages();
    assert.equal(
      [await readAppliedNumbers(other, dataKey), await phonesOf(promoted)],
      [[0, 1, 2], [phoneOf(2)]],
    );
    assert.is((await promoted.card('2')).patient.name, '钱南');
    // The result was for the person who had this ID before.
    assert.equal([await promoted.reports('3'), await promoted.reasons()], [['final NA: 140'], ['ambiguous']]);
  });

  it("indexes a backup's queue on an empty store, and not again on a store with later data", async (t) => {
    const { site, resume } = await openStalled(t, 0, 1);
    await resetStore(other);
    await copyTables(store, other, /^(his_queue$|config_)/);
    const restore = async (into: Hl7Site) => {
      const backup = { backup: other, sealed: [], createdWallMs: Date.now(), formerKey: undefined };
      const parts = { store, seals: createSeals(store), dataKey, clock: into.a.clock, signal: t.signal };
      await new Restorer({ ...backup, ...parts }).restoreRecords();
      await into.a.indexMessages();
      return [await readApplied(), await into.reasons()];
    };
    resume();
    await site.deliver(numberedUpdate(2));
    assert.equal(await restore(site), [[0, 1, 2], []]);
    site.a.storeState = site.b.storeState = 'lost';
    await resetStore(store);
    await copyTables(other, store, /^config_/);
    assert.equal(await restore(await Hl7Site.join(t, store, 'site')), [[0, 1], []]);
  });

  it('writes nothing on a node that is not serving', async (t) => {
    const { site } = await openStalled(t, 0);
    site.b.isServing = false;
    site.b.beforeWrite = undefined;
    await assertRejects(site.b.panel('indexMessages'), /waiting to be indexed/);
    assert.is((await readQueue()).length, 1);
  });
});
