import type { PastCalls } from '#appliance/call-control/failover/adopt-calls.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import type { Holding } from '#appliance/call-control/replication/address-ownership.js';
import {
  closeLeftOver,
  restoreLiveState,
  type RestoreOptions,
  type RestartRecoveryParts,
} from '#appliance/call-control/failover/restart-recovery.js';
import { openEntry } from '#appliance/call-control/acd/model/queue-entry.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { OutboxCdrs } from '#appliance/call-control/cdr/outbox-cdrs.js';
import { FakeLiveRecords } from '#test/support/fakes/fake-live-records.js';
import { FakeOutbox } from '#test/support/fakes/fake-outbox.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const CALL = {
  sipCallId: 's',
  mediaCallId: 'm',
  direction: 'inbound' as const,
  sdp: 'v=0',
  dialled: '01065129000',
  party: { kind: 'trunk', trunkId: 'main', number: '1' },
} as const;

spec('restart recovery on node a, which held its address in generation 3', (it) => {
  /**
   * @returns The IDs of the calls to resume, the IDs of the outdated calls, and the addresses whose dialogs are
   *   adopted.
   */
  async function restored(
    holding: Holding | undefined,
    isTaken = true,
  ): Promise<readonly [string[], string[], string[] | undefined]> {
    const liveRecords = new FakeLiveRecords();
    if (isTaken) liveRecords.put('takeover', 'a', { generation: 3 });
    liveRecords.put('call', 'c', openCall({ ...CALL, callId: 'c', homeNodeId: 'a' }, 0));
    const { calls, outdated, homeNodeIds } = await restoreLiveState({
      node: 'a',
      liveRecords,
      clock: new FakeClock(),
      log: openLog({ name: 'test', level: 'silent' }),
      control: {
        seats: {
          batch: (change: () => void) => {
            change();
          },
          restore: () => undefined,
        },
        admission: { drain: () => undefined },
      } as unknown as RestoreOptions['control'],
      holdings: () => Promise.resolve(holding === undefined ? [] : [holding]),
    });
    return [
      calls.map(({ callId }) => callId),
      outdated.calls.map(({ callId }) => callId),
      homeNodeIds && [...homeNodeIds],
    ];
  }
  const holding = (holder: string, generation: number): Holding => ({ homeNodeId: 'a', holder, generation });

  it('resumes calls if the address never moved to the partner or its holder is unknown', async () => {
    assert.equal(await restored(holding('a', 3)), [['c'], [], ['a']]);
    assert.equal(
      await restored(holding('a', 4)),
      [['c'], [], ['a']],
      'the address was released but held by neither node',
    );
    assert.equal(await restored(undefined), [['c'], [], undefined]);
  });

  it('treats calls as outdated if the partner holds or has held the address', async () => {
    assert.equal(await restored(holding('b', 4)), [[], ['c'], []]);
    assert.equal(await restored(holding('a', 5)), [[], ['c'], []]);
  });

  it("leaves a removed node's callback requests to the recovery from the store", async () => {
    const liveRecords = new FakeLiveRecords();
    for (const id of ['a', 'b']) {
      const entry = { callId: id, departmentId: 'reception', priority: 0, skills: [], arrivedWallMs: 0 };
      liveRecords.put('queueEntry', id, {
        ...openEntry({ ...entry, mediaNode: 'a' }, 0),
        callback: { homeNodeId: id },
      });
    }
    const { entries, outdated } = await restoreLiveState({
      node: 'a',
      liveRecords,
      clock: new FakeClock(),
      log: openLog({ name: 'test', level: 'silent' }),
      control: { seats: { nodes: ['a'], batch: () => undefined } } as unknown as RestoreOptions['control'],
      holdings: () => Promise.resolve([holding('a', 1)]),
    });
    assert.equal([[...entries.keys()], [...outdated.entries.keys()]], [['a'], ['b']]);
  });

  it('repeats the takeover if the previous process crashed during its first one', async () => {
    assert.equal(await restored(holding('a', 2), false), [[], ['c'], []]);
    assert.equal(
      await restored(holding('a', 1), false),
      [['c'], [], ['a']],
      'the address had no previous holder',
    );
  });
});

spec('closeLeftOver', (it) => {
  const CLOSED = { calls: [], entries: new Map() };

  /**
   * Runs the cleanup with the partner in sync.
   * @param entries The current queue entries of both nodes.
   */
  async function close(
    outdated: PastCalls,
    entries: object,
    {
      liveRecords,
      records,
    }: { readonly liveRecords: FakeLiveRecords; readonly records: RestartRecoveryParts['records'] },
  ): Promise<void> {
    const clock = new FakeClock();
    void closeLeftOver({
      liveRecords,
      records,
      clock,
      adopted: Promise.resolve(),
      takeover: { untilHandedOff: () => Promise.resolve() },
      past: Promise.resolve({ wasEmpty: false, ...CLOSED, homeNodeIds: new Set<string>(), outdated }),
      control: {
        calls: { states: [] },
        acd: { state: { node: 'a', entries } },
        partner: { isSynced: true },
        recovery: { settleSeats: () => undefined },
      } as unknown as RestartRecoveryParts['control'],
    });
    await clock.advance(10_000);
  }

  it('deletes the local queue entry of a caller who now waits on the partner', async () => {
    const liveRecords = new FakeLiveRecords();
    const entry = { callId: 'c', departmentId: 'reception', priority: 0, skills: [], arrivedWallMs: 0 };
    const left = openEntry({ ...entry, mediaNode: 'a' }, 0);
    liveRecords.put('queueEntry', 'c', left);
    const records = { closeOrphans: () => [], leave: () => undefined };
    await close(
      { calls: [], entries: new Map([['c', left]]) },
      { c: { ...left, mediaNode: 'b' } },
      { liveRecords, records },
    );
    assert.is((await liveRecords.all('queueEntry')).size, 0);
  });

  it('releases the CDR of a call that the partner has, also for the next process', async () => {
    const open = (outbox: FakeOutbox): OutboxCdrs =>
      new OutboxCdrs({
        dataKey,
        outbox,
        node: 'a',
        clock: new FakeClock(),
        log: openLog({ name: 'test', level: 'silent' }),
      });
    const journal = new FakeOutbox();
    const call = { callId: 'c', generation: 3, direction: 'inbound' as const, caller: '1', dialled: '2' };
    open(journal).open({ ...call, openedWallMs: 0 });
    const records = open(new FakeOutbox(journal.kept, 1));
    const moved = openCall({ ...CALL, callId: 'c', homeNodeId: 'a' }, 0);
    await close({ calls: [moved], entries: new Map() }, {}, { liveRecords: new FakeLiveRecords(), records });
    assert.is(records.openCallIds.size, 0);
  });
});
