import type { PastCalls } from '../../../../../appliance/call-control/failover/adopt-calls.js';
import type { CallControl } from '../../../../../appliance/call-control/call-control.js';
import { openCall } from '../../../../../appliance/call-control/calls/model/next-call-state.js';
import type { Holding } from '../../../../../appliance/call-control/replication/address-ownership.js';
import {
  closeLeftOver,
  restoreFacts,
  type Inheritance,
} from '../../../../../appliance/call-control/failover/restart-recovery.js';
import { openEntry } from '../../../../../appliance/call-control/acd/model/queue-entry.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { OutboxCallRecords } from '../../../../../cluster/store/cdr/outbox-cdrs.js';
import { FakeLiveFacts } from '../../../../support/fakes/fake-live-facts.js';
import { FakeOutbox } from '../../../../support/fakes/fake-outbox.js';
import { assert, spec } from '../../../../support/spec.js';

const CALL = {
  sipCallId: 's',
  mediaCallId: 'm',
  direction: 'inbound' as const,
  sdp: 'v=0',
  dialled: '01065129000',
  party: { kind: 'trunk', trunkId: 'main', number: '1' },
} as const;

spec('calls of the process before, at node a, which had its address in generation 3', (it) => {
  /**
   * @returns ids of those that go on at once, of those that only the partner can speak of, and the addresses whose parties are
   * looked for
   */
  async function restored(
    holding: Holding | undefined,
    isTaken = true,
  ): Promise<readonly [string[], string[], string[] | undefined]> {
    const facts = new FakeLiveFacts();
    if (isTaken) facts.put('takeover', 'a', { generation: 3 });
    facts.put('call', 'c', openCall({ ...CALL, callId: 'c', home: 'a' }, 0));
    const { calls, outdated, homes } = await restoreFacts({
      node: 'a',
      facts,
      clock: new FakeClock(),
      log: openLog({ name: 'test', level: 'silent' }),
      control: {
        seats: {
          together: (change: () => void) => {
            change();
          },
          restore: () => undefined,
        },
        drain: () => undefined,
      } as unknown as CallControl,
      holdings: () => Promise.resolve(holding === undefined ? [] : [holding]),
    });
    return [
      calls.map(({ callId }) => callId),
      outdated.calls.map(({ callId }) => callId),
      homes && [...homes],
    ];
  }
  const holding = (holder: string, generation: number): Holding => ({ home: 'a', holder, generation });

  it('go on where the address never was at the partner, or nobody says where it is', async () => {
    assert.equal(await restored(holding('a', 3)), [['c'], [], ['a']]);
    assert.equal(await restored(holding('a', 4)), [['c'], [], ['a']], 'let go, and had by nobody');
    assert.equal(await restored(undefined), [['c'], [], undefined]);
  });

  it('are left to what the partner says of them when it has them, or has had them', async () => {
    assert.equal(await restored(holding('b', 4)), [[], ['c'], []]);
    assert.equal(await restored(holding('a', 5)), [[], ['c'], []]);
  });

  it('are taken over once more when the process before died while it did that for the first time', async () => {
    assert.equal(await restored(holding('a', 2), false), [[], ['c'], []]);
    assert.equal(await restored(holding('a', 1), false), [['c'], [], ['a']], 'nobody had them before');
  });
});

spec('what the process before has left', (it) => {
  const CLOSED = { calls: [], entries: new Map() };

  /** What is closed of it, with the partner there. @param entries places in the queue as the pair has them now */
  async function close(
    outdated: PastCalls,
    entries: object,
    { facts, records }: { readonly facts: FakeLiveFacts; readonly records: Inheritance['records'] },
  ): Promise<void> {
    const clock = new FakeClock();
    void closeLeftOver({
      facts,
      records,
      clock,
      adopted: Promise.resolve(),
      takeover: { untilLeft: () => Promise.resolve() },
      past: Promise.resolve({ ...CLOSED, homes: new Set<string>(), outdated }),
      control: {
        calls: [],
        queue: { node: 'a', entries },
        partner: { isSynced: true },
        settleSeats: () => undefined,
      } as unknown as CallControl,
    });
    await clock.advance(10_000);
  }

  it('of the queue is forgotten when whoever waited there waits at the partner now', async () => {
    const facts = new FakeLiveFacts();
    const place = { callId: 'c', departmentId: 'reception', priority: 0, skills: [], arrivedWallMs: 0 };
    const left = openEntry({ ...place, mediaNode: 'a' }, 0);
    facts.put('queueEntry', 'c', left);
    const records = { closeOrphans: () => [], leave: () => undefined };
    await close(
      { calls: [], entries: new Map([['c', left]]) },
      { c: { ...left, mediaNode: 'b' } },
      { facts, records },
    );
    assert.is((await facts.all('queueEntry')).size, 0);
  });

  it('of records is open here no more when the partner has the call, also for the process after this one', async () => {
    const open = (outbox: FakeOutbox): OutboxCallRecords =>
      new OutboxCallRecords({
        outbox,
        node: 'a',
        clock: new FakeClock(),
        log: openLog({ name: 'test', level: 'silent' }),
      });
    const journal = new FakeOutbox();
    const call = { callId: 'c', generation: 3, direction: 'inbound' as const, caller: '1', dialled: '2' };
    open(journal).open({ ...call, openedWallMs: 0 });
    const records = open(new FakeOutbox(journal.kept, 1));
    const moved = openCall({ ...CALL, callId: 'c', home: 'a' }, 0);
    await close({ calls: [moved], entries: new Map() }, {}, { facts: new FakeLiveFacts(), records });
    assert.is(records.openCallIds.size, 0);
  });
});
