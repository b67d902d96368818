import { deleteExpiredRows } from '#appliance/business/base/expired-rows.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Row, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';

/** Applies the rules to a store in which each has one batch to delete. */
async function expire(brokenTable?: string) {
  const clock = new FakeClock();
  const emptied: unknown[] = [];
  const port: StorePort = {
    query: async (_statement, level) => (level === 'none' ? [{ wallMs: clock.wallMs() }] : []),
    execute: async (statements) => {
      const table = /^(?:DELETE FROM|UPDATE) (\w+)/.exec(statements.at(-1)![0])?.[1];
      if (table === brokenTable) throw new Error('timed out');
      emptied.push(table);
    },
  };
  const store = new Store(port, clock);
  const problem = await deleteExpiredRows({ store, clock, isServing: () => true }).then(() => '', String);
  return { emptied, problem };
}

spec('the deletion of expired rows', (it) => {
  it('continues with the other tables when one fails, and reports the failure', async () => {
    const { emptied } = await expire();
    assert.equal(await expire('his_items'), {
      emptied: emptied.filter((table) => table !== 'his_items'),
      problem: 'Error: timed out',
    });
  });
});

const NOW = Date.parse('2030-06-01');
const ago = (days: number): number => NOW - days * DAY_MS;

/** Runs the job on a store that has only these rows, and returns what a query finds afterwards. */
async function findLeft(t: TestContext, rows: Record<string, readonly Row[]>, sql: string, isServing = true) {
  const tables = [...Object.keys(rows), 'legal_holds', 'site_merges', 'backup_settings', 'clock_guard'];
  const port = await openTables(t, tables);
  for (const [table, added] of Object.entries(rows)) await putRows(port, table, ...added);
  const known = new RegExp(`^SELECT [^(]*? FROM (?:${tables.join('|')}|pragma_table_info)\\b`);
  const clock = new FakeClock({ wallMs: NOW });
  const store = new Store(
    {
      query: async (statement, ...rest) => (known.test(statement[0]) ? port.query(statement, ...rest) : []),
      execute: (...request) => port.execute(...request),
    },
    clock,
  );
  let pauses = 0;
  clock.sleep = async () => {
    pauses += 1;
    assert.is(pauses, 1, 'no test needs more than two batches');
  };
  await deleteExpiredRows({ store, clock, isServing: () => isServing });
  return readLines(port, sql);
}

spec('a record', (it) => {
  const write = {
    id: 'write',
    call_id: 'call',
    state: 'done',
    created_wall_ms: ago(60),
    due_wall_ms: ago(50),
  };
  const WRITES = 'SELECT id FROM his_outbox';
  const range = (from: number, to: number): Row => ({ from_wall_ms: from, to_wall_ms: to });
  const pause = (wallMs: number): Row => ({ name: 'expiryPausedUntil', value: String(wallMs) });

  for (const [when, table, protects, doesNot] of [
    ['its call is on hold', 'legal_holds', { call_id: 'call' }, { call_id: 'other' }],
    ['a hold is not released', 'legal_holds', range(1, NOW), { ...range(1, NOW), released_wall_ms: 1 }],
    ['a held range includes its start', 'legal_holds', range(1, ago(60)), range(1, ago(60) - 1)],
    ['a held range includes its end', 'legal_holds', range(ago(50), NOW), range(ago(50) + 1, NOW)],
    ['an old node has not merged its holds', 'site_merges', { state: 'pending' }, { state: 'lost' }],
    ['a restore may lack holds', 'backup_settings', pause(NOW + 1), pause(NOW)],
    ['the clock has jumped', 'clock_guard', { id: 1, wall_ms: ago(8) }, { id: 1, wall_ms: ago(7) }],
  ] as const)
    it(`outlives its period while ${when}`, async (t) => {
      assert.equal(await findLeft(t, { his_outbox: [write], [table]: [protects] }, WRITES), ['write']);
      assert.equal(await findLeft(t, { his_outbox: [write], [table]: [doesNot] }, WRITES), []);
    });

  it('expires only at a serving site', async (t) => {
    assert.equal(await findLeft(t, { his_outbox: [write] }, WRITES, false), ['write']);
  });

  it('expires only once it is finished and its period has passed, however many do', async (t) => {
    const expired = Array.from({ length: 1001 }, (_, id) => ({ ...write, id, due_wall_ms: ago(30) - 1 }));
    const kept = [
      { ...write, id: 'recent', due_wall_ms: ago(30) },
      { ...write, id: 'waiting', state: 'waiting' },
    ];
    assert.equal(await findLeft(t, { his_outbox: [...expired, ...kept] }, WRITES), ['recent', 'waiting']);
  });

  it('loses its link to the patient first, unless its contact is on hold', async (t) => {
    const rows = {
      survey_responses: ['free', 'held'].map((id) => ({
        contact_id: id,
        patient_ref: 'patient',
        sealed: 's',
        offered_wall_ms: ago(181),
      })),
      survey_links: [],
      legal_holds: [{ call_id: 'held' }],
    };
    assert.equal(await findLeft(t, rows, 'SELECT contact_id, patient_ref FROM survey_responses'), [
      'free',
      'held patient',
    ]);
  });

  it('of a week is kept by a hold on any day of that week', async (t) => {
    const rows = {
      rosters: ['2025-12-29', '2026-01-05', '2026-01-26', '2030-01-07'].map((week) => ({ week })),
      legal_holds: [range(Date.parse('2026-01-11T10:00Z'), Date.parse('2026-01-11T11:00Z'))],
    };
    assert.equal(await findLeft(t, rows, 'SELECT week FROM rosters'), ['2026-01-05', '2030-01-07']);
  });
});
