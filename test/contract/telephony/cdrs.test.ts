/** Contract tests for CDRs: the fake and the real path through the journal and rqlited behave alike. */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { CallbackReadPort } from '#appliance/call-control/ports/callback-read-port.js';
import type { CallbackRecord, CdrPort } from '#cluster/store/cdr/cdr-port.js';
import type { CallFilter, CdrReadPort } from '#cluster/store/cdr/cdr-read-port.js';
import type { OutboxEntry } from '#cluster/store/journal-line.js';
import { applyMigrations, MIGRATIONS, planMigration } from '#cluster/store/migrations.js';
import {
  combineCallStatements,
  planCallStatements,
} from '#appliance/call-control/cdr/plan-call-statements.js';
import { RqliteCallbacks } from '#appliance/call-control/cdr/rqlite-callbacks.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { OutboxCdrs } from '#appliance/call-control/cdr/outbox-cdrs.js';
import { FakeCdrs } from '#test/support/fakes/fake-call-records.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import {
  activatesInsteadOf,
  changesPieceByPiece,
  keepsTheFirst,
  keepsVersions,
  reinstatesLostVersions,
} from '#test/support/store/config-versions-contract.js';
import { call, openParts, whenWritten } from '#test/support/store/cdr-writing.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });
const DEADLINE_MS = 3000;

interface Subject {
  readonly records: CdrPort;
  readonly reader: CdrReadPort;
  readonly callbacks: CallbackReadPort;
  readonly whenWritten: () => Promise<unknown>;
}

async function openReal(t: TestContext): Promise<Subject & { readonly client: StorePort }> {
  const client = await openRqlitedStore(t);
  const parts = await openParts(t, client);
  return {
    client,
    records: parts.records,
    whenWritten: () => whenWritten(parts),
    reader: new RqliteCdrs({ dataKey, store: client, deadlineMs: DEADLINE_MS }),
    callbacks: new RqliteCallbacks({ dataKey, store: client, deadlineMs: DEADLINE_MS }),
  };
}

function openFake(): Subject {
  const records = new FakeCdrs('a', clock);
  return { records, reader: records, callbacks: records, whenWritten: () => Promise.resolve() };
}

type OpenSubject = (t: TestContext) => Promise<Subject> | Subject;

function describeHistory(name: string, open: OpenSubject): void {
  spec(`CDRs, ${name}`, { deadlineMs: 60_000 }, (it) => {
    it('stores a call with its steps and triggers', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      const openedWallMs = Math.floor(clock.wallMs()) - 5000;
      records.open(call('c1', openedWallMs));
      records.step('c1', { kind: 'queued', detail: { department: '发热门诊' } }, { department: '发热门诊' });
      const trigger = {
        triggerId: 't1',
        callId: 'c1',
        input: 'text',
        word: '胸痛',
        source: 'wang',
        confidence: 1,
      };
      records.trigger({ ...trigger, reason: 'rule 1', outcome: 'done' });
      records.undoTrigger('t1');
      const answeredWallMs = openedWallMs + 3000;
      records.step('c1', { kind: 'answered' }, { answeredWallMs, seat: '12', recording: false, priority: 2 });
      records.close('c1', { reason: 'completed', mos: 4.25 });
      records.disposition('c1', 'advice');
      records.disposition('c1', 'referral');
      records.open(call('c2', openedWallMs));
      await whenWritten();

      const history = await reader.findCall('c1');
      const { endedWallMs, talkedMs, ...known } = history?.call ?? {};
      assert.equal(known, {
        callId: 'c1',
        node: 'a',
        generation: 1,
        direction: 'inbound',
        caller: '13800000000',
        dialled: '62001',
        department: '发热门诊',
        priority: 2,
        isEmergency: false,
        openedWallMs,
        answeredWallMs,
        waitedMs: 3000,
        seat: '12',
        agent: null,
        endReason: 'completed',
        mos: 4.25,
        recording: false,
        disposition: 'referral',
        isEndEstimated: false,
        divertedFrom: null,
      });
      assert.is(Math.floor(talkedMs ?? 0), Math.floor((endedWallMs ?? 0) - answeredWallMs));
      assert.equal(
        history?.steps.map(({ kind, node, detail }) => [kind, node, detail]),
        [
          ['opened', 'a', {}],
          ['queued', 'a', { department: '发热门诊' }],
          ['answered', 'a', {}],
          ['ended', 'a', { reason: 'completed' }],
        ],
      );
      const [reported] = history?.triggers ?? [];
      const { wallMs = 0, undoneWallMs = 0, ...rest } = reported ?? {};
      assert.equal(rest, { ...trigger, node: 'a', reason: 'rule 1', outcome: 'done' });
      assert.ok((undoneWallMs ?? 0) >= wallMs);
      assert.is(await reader.findCall('nobody'), undefined);
    });
  });
}

function describeTriggers(name: string, open: OpenSubject): void {
  spec(`trigger search, ${name}`, { deadlineMs: 60_000 }, (it) => {
    it('returns triggers page by page, newest first, with details of their calls', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      const openedWallMs = Math.floor(clock.wallMs()) - 5000;
      records.open(call('c1', openedWallMs));
      const trigger = {
        input: 'key',
        word: '1',
        source: 'call',
        confidence: 1,
        reason: 'rule 1',
        outcome: 'done',
      };
      const reported = { t1: 'c1', t2: 'c1', t3: 'unknown' };
      for (const [triggerId, callId] of Object.entries(reported))
        records.trigger({ ...trigger, triggerId, callId });
      await whenWritten();
      const time = { fromWallMs: openedWallMs, toWallMs: openedWallMs + 60_000 };
      const [latest, ...older] = await reader.findTriggers({ ...time, limit: 10 });
      const { triggerId, dialled, caller } = latest!;
      assert.equal(
        [triggerId, dialled, caller, latest!.openedWallMs],
        ['t2', '62001', '13800000000', openedWallMs],
      );
      assert.equal(
        older.map((one) => one.triggerId),
        ['t1'],
      );
      assert.equal(await reader.findTriggers({ ...time, limit: 1, before: latest! }), older);
    });
  });
}

function describeCallbacks(name: string, open: OpenSubject): void {
  spec(`callback requests, ${name}`, { deadlineMs: 60_000 }, (it) => {
    it('returns only pending requests of the given service address', async (t) => {
      const { records, callbacks, whenWritten } = await open(t);
      const openedWallMs = Math.floor(clock.wallMs()) - 5000;
      const base: Omit<CallbackRecord, 'arrivedWallMs' | 'state' | 'attempts'> = {
        entryId: 'e1',
        callId: 'c1',
        generation: 1,
        department: '发热门诊',
        priority: 0,
        number: '1',
        skills: ['english'],
        trigger: undefined,
        trunkId: 'carrier',
        homeNodeId: 'a',
        reason: 'requested',
      };
      const request = { ...base, arrivedWallMs: openedWallMs, state: 'waiting', attempts: 0 } as const;
      const cut: CallbackRecord = {
        ...request,
        entryId: 'e2',
        reason: 'lost',
        trigger: 'lost',
        homeNodeId: 'b',
      };
      for (const one of [request, cut, { ...request, entryId: 'e3' }]) records.callback(one);
      records.callback({ ...request, entryId: 'e3', state: 'done', attempts: 1 });
      records.callback({ ...request, generation: request.generation - 1, state: 'done' });
      await whenWritten();
      const later = clock.wallMs() + 1;
      assert.equal(await callbacks.findCallbacks('a', later), [request]);
      assert.equal(await callbacks.findCallbacks('b', later), [cut]);
      assert.equal(await callbacks.findCallbacks('a', openedWallMs), []);
      assert.equal(await callbacks.findFinished([request.entryId, 'e2', 'e3', 'unwritten']), ['e3']);
    });
  });
}

function describeSearch(name: string, open: OpenSubject): void {
  spec(`CDR search, ${name}`, { deadlineMs: 60_000 }, (it) => {
    it('does not close a CDR that was handed off to another node', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      const openedWallMs = Math.floor(clock.wallMs()) - 5000;
      records.open(call('left', openedWallMs));
      records.open(call('kept', openedWallMs));
      records.leave('left');
      for (const callId of ['left', 'kept']) records.close(callId, { reason: 'completed' });
      assert.equal(records.closeOrphans('processDied', new Set()), []);
      await whenWritten();
      const ends = await Promise.all(['left', 'kept'].map((callId) => reader.findCall(callId)));
      assert.equal(
        ends.map((one) => one?.call.endReason ?? null),
        [null, 'completed'],
      );
    });

    it('filters by time, number, department and state, and paginates', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      for (let number = 0; number < 10; number += 1) {
        const more = { department: number % 2 === 0 ? 'fever' : 'heart', isEmergency: number === 7 };
        records.open(
          call(`c${String(number)}`, 1000 + Math.floor(number / 2), {
            ...more,
            caller: `555${String(number)}1`,
          }),
        );
        if (number < 3) records.close(`c${String(number)}`, { reason: 'abandoned' });
      }
      await whenWritten();
      const find = async (filter: Partial<CallFilter>): Promise<string> => {
        const found = await reader.findCalls({ fromWallMs: 0, toWallMs: 9999, limit: 100, ...filter });
        return found.map(({ callId }) => callId.slice(1)).join('');
      };
      assert.is(await find({}), '9876543210');
      assert.is(await find({ fromWallMs: 1001, toWallMs: 1002 }), '5432');
      assert.is(await find({ number: '5541' }), '4');
      assert.is(await find({ number: '2001' }), '9876543210');
      assert.is(await find({ number: "'; --" }), '');
      assert.is(await find({ department: 'fever' }), '86420');
      assert.is(await find({ isEmergency: true }), '7');
      assert.is(await find({ isOpen: false }), '210');
      assert.is(await find({ isOpen: true, department: 'heart' }), '9753');
      assert.is(await find({ limit: 3 }), '987');
      assert.is(await find({ limit: 3, before: { openedWallMs: 1003, callId: 'c7' } }), '654');
    });
  });
}

function describeDepartments(name: string, open: OpenSubject): void {
  spec(`CDR search by department, ${name}`, { deadlineMs: 60_000 }, (it) => {
    it('finds calls without a department by agent or seat', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      records.open(call('c1', 1001, { agent: '1001', seat: 's1' }));
      records.open(call('c2', 1002, { agent: '1002', seat: 's2' }));
      records.open(call('c3', 1003, { seat: 's3' }));
      records.open(call('c4', 1004, { agent: '1001', department: 'fever' }));
      await whenWritten();
      const find = async (agents: readonly string[], seats: readonly string[]) => {
        const filter = { department: null, handlers: { agents, seats } };
        const found = await reader.findCalls({ fromWallMs: 0, toWallMs: 9999, limit: 100, ...filter });
        return found.map(({ callId }) => callId);
      };
      assert.equal(await find(['1001'], ['s3']), ['c3', 'c1']);
      assert.equal(await find([], []), []);
    });

    it('finds a transferred call under each of its agents', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      records.open(call('c1', 1001));
      for (const agent of ['1001', '1002'])
        records.step('c1', { kind: 'answered', detail: { agent } }, { agent });
      records.open(call('c2', 1002, { agent: '1002' }));
      await whenWritten();
      const find = async (agent: string) =>
        (await reader.findCalls({ fromWallMs: 0, toWallMs: 9999, limit: 100, agent })).map(
          ({ callId }) => callId,
        );
      assert.equal([await find('1001'), await find('1002'), await find('1003')], [['c1'], ['c2', 'c1'], []]);
    });

    it('finds a call under every department that has had it', async (t) => {
      const { records, reader, whenWritten } = await open(t);
      const department = 'reception';
      records.open(call('c1', 1001, { department }));
      records.step('c1', { kind: 'queued', detail: { department } });
      records.step('c1', { kind: 'overflowed', detail: { department: 'fever' } }, { department: 'fever' });
      records.open(call('c2', 1002, { department }));
      await whenWritten();
      const find = async (wanted: string) => {
        const filter = { fromWallMs: 0, toWallMs: 9999, limit: 100, department: wanted };
        return (await reader.findCalls(filter)).map(({ callId }) => callId);
      };
      assert.equal(await find('reception'), ['c2', 'c1']);
      assert.equal(await find('fever'), ['c1']);
    });
  });
}

for (const describe of [
  describeHistory,
  describeTriggers,
  describeCallbacks,
  describeSearch,
  describeDepartments,
]) {
  describe('in memory', openFake);
  describe('through journal and rqlited', openReal);
}

spec('store tables', { deadlineMs: 60_000 }, (it) => {
  it('can be migrated concurrently and repeatedly', async (t) => {
    const client = await openRqlitedStore(t);
    const latest = MIGRATIONS.at(-1)!.version + 1;
    const more = { version: latest, statements: ['ALTER TABLE calls ADD COLUMN later TEXT'] };
    const options = { nowWallMs: 5, deadlineMs: DEADLINE_MS, migrations: [...MIGRATIONS, more] };
    const versions = await Promise.all([1, 2, 3].map(() => applyMigrations(client, options)));
    assert.equal(versions, [latest, latest, latest]);
    assert.is(await applyMigrations(client, options), latest);
    // An older release runs against a newer schema.
    assert.is(await applyMigrations(client, { nowWallMs: 5, deadlineMs: DEADLINE_MS }), latest);
    await assertRejects(client.execute(planMigration(more, 5), DEADLINE_MS), /UNIQUE.*schema_version/);
    const rows = await client.query(
      ['SELECT version FROM schema_version ORDER BY version'],
      'strong',
      DEADLINE_MS,
    );
    assert.equal(
      rows,
      [...MIGRATIONS, more].map(({ version }) => ({ version })),
    );
  });

  it('keep the row with the higher generation and revision, in any arrival order', async (t) => {
    const client = await openRqlitedStore(t);
    await applyMigrations(client, { nowWallMs: 5, deadlineMs: DEADLINE_MS });
    const row = {
      call_id: 'c1',
      node: 'a',
      direction: 'inbound',
      caller: '1',
      dialled: '2',
      department: null,
      priority: 0,
      is_emergency: 0,
      opened_wall_ms: 5,
      answered_wall_ms: null,
      ended_wall_ms: null,
      waited_ms: null,
      talked_ms: null,
      seat: null,
      agent: null,
      end_reason: null,
      mos: null,
      recording: null,
    };
    const write = (generation: number, revision: number, endReason: string | null): Promise<void> =>
      client.execute(
        planCallStatements({
          kind: 'call',
          data: { row: { ...row, generation, revision, end_reason: endReason } },
        }),
        DEADLINE_MS,
      );
    const end = async (): Promise<unknown> => {
      const [found] = await client.query(['SELECT * FROM calls'], 'strong', DEADLINE_MS);
      return [found?.['generation'], found?.['revision'], found?.['end_reason'], found?.['disposition']];
    };
    const disposed = { callId: 'c1', node: 'b', code: 'advice', wallMs: 7 };
    await client.execute(planCallStatements({ kind: 'call-disposition', data: disposed }), DEADLINE_MS);
    await write(1, 9, 'ended by the old owner');
    assert.equal(await end(), [1, 9, 'ended by the old owner', 'advice']);
    await write(2, 1, null);
    assert.equal(await end(), [2, 1, null, 'advice']);
    await write(1, 10, 'late');
    await write(2, 1, 'the same again');
    assert.equal(await end(), [2, 1, null, 'advice']);
    await write(2, 2, 'completed');
    const older = { ...disposed, code: 'older', wallMs: 6 };
    await client.execute(planCallStatements({ kind: 'call-disposition', data: older }), DEADLINE_MS);
    assert.equal(await end(), [2, 2, 'completed', 'advice']);
  });

  it('hold config versions with one active, and support rollback', async (t) => {
    const client = await openRqlitedStore(t);
    await applyMigrations(client, { nowWallMs: 5, deadlineMs: DEADLINE_MS });
    const configVersions = new RqliteConfigVersions({ store: client, clock, deadlineMs: DEADLINE_MS });
    await keepsVersions(configVersions);
    await changesPieceByPiece(configVersions);
    await activatesInsteadOf(configVersions);
    await reinstatesLostVersions(configVersions);
  });

  it('refuse every change of a config while an upgrade runs or is being undone', async (t) => {
    const client = await openRqlitedStore(t);
    await applyMigrations(client, { nowWallMs: 5, deadlineMs: DEADLINE_MS });
    const versions = new RqliteConfigVersions({ store: client, clock, deadlineMs: DEADLINE_MS });
    const setOperation = (kind: string, state: string): Promise<void> =>
      client.execute(
        [
          [
            "INSERT OR REPLACE INTO operations (operation_id, kind, state, term, revision, record) VALUES ('1', ?, ?, 1, 1, '{}')",
            kind,
            state,
          ],
        ],
        DEADLINE_MS,
      );
    await setOperation('drill', 'running');
    for (const json of ['1', '2']) await versions.change('routing', () => json, 'li');
    for (const state of ['running', 'undoing']) {
      await setOperation('upgrade', state);
      for (const change of [
        () => versions.change('routing', () => '3', 'li'),
        () => versions.activate('routing', 1, 'li'),
        () => versions.activateAll([{ kind: 'routing', version: 1 }], 'li'),
        () => versions.rollBack('routing', 'li'),
      ])
        await assertRejects(change(), /during an upgrade/);
    }
    assert.is((await versions.findActiveAtLeader('routing'))?.json, '2');
    // A new release must be able to store the first version of a config that it introduces.
    await versions.addFirst('flows', '{}', 'setup');
    await setOperation('upgrade', 'failed');
    assert.is((await versions.rollBack('routing', 'li')).version, 1);
  });

  it('keep the first version of a config when another node adds one too', async (t) => {
    const client = await openRqlitedStore(t);
    await applyMigrations(client, { nowWallMs: 5, deadlineMs: DEADLINE_MS });
    await keepsTheFirst(new RqliteConfigVersions({ store: client, clock, deadlineMs: DEADLINE_MS }));
  });
});

spec('the history of a call that two nodes handled', { deadlineMs: 60_000 }, (it) => {
  /** Returns the outbox entries of one process. */
  function write(
    node: string,
    act: (records: OutboxCdrs) => void,
    before: readonly OutboxEntry[] = [],
    lastAliveWallMs = 0,
  ) {
    const entries: OutboxEntry[] = [];
    const inherited = new Map(
      before.flatMap(({ keep }) => (keep?.value === undefined ? [] : [[keep.key, keep.value] as const])),
    );
    const outbox = { inherited, inheritedWallMs: 0, put: (entry: OutboxEntry) => void entries.push(entry) };
    act(new OutboxCdrs({ outbox, dataKey, node, lastAliveWallMs, clock, log }));
    return entries;
  }

  it('has what the staff did afterwards below its end', async (t) => {
    const { client, records, reader, whenWritten } = await openReal(t);
    records.open(call('missed', Math.floor(clock.wallMs())));
    records.close('missed', { reason: 'abandoned' });
    await whenWritten();
    const dismissed = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
      VALUES ('missed', 0, ?, 'missedCallDismissed', '', '{}')`;
    await client.execute([[dismissed, Math.floor(clock.wallMs()) + 60_000]], DEADLINE_MS);
    assert.equal(
      (await reader.findCall('missed'))?.steps.map(({ kind }) => kind),
      ['opened', 'ended', 'missedCallDismissed'],
    );
  });

  it('has one start and one end in whichever order their records arrive', async (t) => {
    const { client, reader } = await openReal(t);
    await applyMigrations(client, { nowWallMs: clock.wallMs(), deadlineMs: DEADLINE_MS });
    const openedWallMs = Math.floor(clock.wallMs()) - 60_000;
    const cases = [
      ['opened adopted rebooted', 'opened,adopted', null],
      ['opened rebooted adopted', 'opened,adopted', null],
      ['adopted closed opened rebooted closed', 'opened,adopted,ended completed', false],
      ['opened cutOff rebooted cutOff', 'opened,ended processDied', true],
    ] as const;
    for (const [order, steps, isEstimated] of cases) {
      const opened = write('a', (records) => {
        records.open(call(order, openedWallMs));
      });
      const atB = write('b', (records) => {
        records.open(call(order, openedWallMs, { generation: 2 }));
        records.step(order, { kind: 'adopted' });
        records.close(order, { reason: 'completed' });
      });
      const parts: Record<string, readonly OutboxEntry[]> = {
        opened,
        adopted: atB.slice(0, 2),
        closed: atB.slice(2),
        rebooted: write(
          'a',
          (records) => records.closeOrphans('processDied', new Set()),
          opened,
          openedWallMs + 4800,
        ),
        cutOff: write('d', (records) => {
          records.closeCutOff(order, openedWallMs + 48);
        }),
      };
      for (const name of order.split(' '))
        await client.execute(
          combineCallStatements((parts[name] ?? []).flatMap(planCallStatements)),
          DEADLINE_MS,
        );
      const history = await reader.findCall(order);
      assert.is(
        history?.steps.map(({ kind, detail }) => `${kind} ${detail['reason'] ?? ''}`.trim()).join(),
        steps,
        order,
      );
      assert.is(history?.call.isEndEstimated, isEstimated === true);
      if (isEstimated === true) assert.is(history?.call.waitedMs, 4800);
    }
  });
});
