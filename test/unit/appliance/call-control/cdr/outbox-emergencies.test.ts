import { OutboxEmergencies } from '#appliance/call-control/cdr/outbox-emergencies.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { EmergencyReason } from '#cluster/schema/emergencies.js';
import { cases } from '#test/support/cases.js';
import { FakeOutbox } from '#test/support/fakes/fake-outbox.js';
import { dataKey } from '#test/support/store/test-data-key.js';

function open({
  inherited = new Map<string, object>(),
  liveIds = [] as readonly string[],
  isStoreDown = false,
}) {
  const clock = new FakeClock({ monotonicMs: 50_000 });
  const status = () => ({ oldestAgeMs: isStoreDown ? clock.monotonicMs() - 50_000 : 0 });
  const outbox = Object.assign(new FakeOutbox(inherited), { status });
  const reports = new OutboxEmergencies({ outbox, dataKey, clock, liveCallIds: () => new Set(liveIds) });
  const put = (id: string, isClosed = false, reason: EmergencyReason = 'emergency'): void => {
    const entry = { id, channel: 'call', reason, department: 'er', wallMs: 0 } as const;
    reports.put({ entry, closing: isClosed ? { outcome: 'conversation', wallMs: 1 } : undefined });
  };
  return { clock, outbox, put, list: () => reports.listRecent().map(({ entry }) => entry) };
}

cases(
  "a report in call control's status",
  async ({ pausesMs, isStoreDown = false }: { pausesMs: readonly number[]; isStoreDown?: boolean }) => {
    const { clock, outbox, put, list } = open({ isStoreDown });
    put('c');
    for (const pauseMs of pausesMs) {
      await clock.advance(pauseMs);
      list();
    }
    const restarted = open({ inherited: new Map([...outbox.kept, ['call/x', {}]]) });
    return [
      list().map(({ id }) => id),
      restarted.list().map(({ id }) => id),
      [...new Set(outbox.entries.map(({ kind }) => kind))],
    ];
  },
  [
    [
      'stays, also for the next process, while the store lacks it',
      { pausesMs: [60_000, 60_000], isStoreDown: true },
      [['c'], ['c'], ['emergency']],
    ],
    ['is not taken for stored within a second', { pausesMs: [1000, 15_000] }, [['c'], ['c'], ['emergency']]],
    ['stays for 15 s after it was stored', { pausesMs: [1001, 14_999] }, [['c'], ['c'], ['emergency']]],
    ['is forgotten then', { pausesMs: [1001, 15_000] }, [[], [], ['emergency']]],
  ],
);

cases(
  'the report that gives way above 200',
  ({
    count = 201,
    closed = [],
    liveIds = [],
  }: {
    count?: number;
    closed?: readonly string[];
    liveIds?: readonly string[];
  }) => {
    const { put, list } = open({ liveIds });
    const ids = Array.from({ length: count }, (_, index) => String(index));
    for (const id of ids) put(id, closed.includes(id));
    const listed = new Set(list().map(({ id }) => id));
    return ids.filter((id) => !listed.has(id));
  },
  [
    ['is none up to 200', { count: 200 }, []],
    ['is the oldest', {}, ['0']],
    ['is a closed one first', { closed: ['7'] }, ['7']],
    ['is never the new one', { closed: ['200'] }, ['0']],
    ['is never that of a live call', { liveIds: ['0'] }, ['1']],
    [
      'is none if all calls are live',
      { liveIds: Array.from({ length: 200 }, (_, index) => String(index)) },
      [],
    ],
  ],
);

cases(
  'the reason of a repeated report',
  (reasons: readonly EmergencyReason[]) => {
    const { put, list } = open({});
    for (const reason of reasons) put('c', false, reason);
    return list().map(({ reason }) => reason);
  },
  [
    ['stays a rejection', ['rejected', 'emergency'], ['rejected']],
    ['becomes a rejection', ['emergency', 'rejected'], ['rejected']],
    ['stays an emergency', ['emergency', 'emergency'], ['emergency']],
  ],
);
