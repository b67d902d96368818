import { HisError } from '#appliance/business/patients/connectors/his-adapter.js';
import { settleMissing } from '#appliance/business/patients/connectors/polling/missing-records.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';

const NOW_MS = 9 * DAY_MS;

interface Given {
  readonly isFirstRound?: true;
  readonly item?: object;
  readonly day?: object;
  readonly generation?: number;
  readonly unusableIds?: readonly (string | undefined)[];
  readonly decision?: string | null;
  /** The patient's own list, if the interface has one. */
  readonly own?: readonly object[] | Error;
}

cases(
  'a record that a list no longer has',
  async ({ isFirstRound, item, day, generation = 1, unusableIds = [], decision, own }: Given) => {
    const results: string[] = [];
    const stored = {
      polled: { ref: 'r', day: 'd', digest: 'x', wallMs: 0, generation },
      item: { id: 'A', status: 'booked', startWallMs: NOW_MS + 1, ...item },
      patientId: 'P',
    };
    const listAppointments = async () => (own instanceof Error ? Promise.reject(own) : own);
    const round = {
      feed: {
        name: stored.item.status === 'ended' ? 'pollEncounters' : 'pollAppointments',
        generation: 1,
        link: { adapter: own ? { listAppointments } : {} },
      },
      parts: { keys: { patientRef: String }, directory: { latest: { find: async () => undefined } } },
      source: { ask: (ask: () => unknown) => ask() },
      records: {
        readByDigests: async (_day: string, digests: readonly string[]) => digests.map(() => stored),
        hold: async (held: readonly object[]) => results.push(...held.map(() => 'held')),
        apply: async (changes: readonly { events: readonly object[] }[]) =>
          results.push(
            ...changes.map(
              ({ events }) => /"status":"(\w+)"/.exec(JSON.stringify(events))?.[1] ?? 'forgotten',
            ),
          ),
      },
      holds: decision === undefined ? [] : [{ kind: 'missing', storedDigest: 'x', decision }],
      unusableIds: new Set(unusableIds),
      startWallMs: NOW_MS,
    };
    const days = [{ day: 'd', listed: 7, known: 8, absent: ['x'], ...day }];
    const next = await settleMissing(round as never, days, new Set(isFirstRound ? [] : ['x']));
    return [...results, ...(next.has('x') ? ['looked for again'] : [])].join();
  },
  [
    ['is not cancelled after one round', { isFirstRound: true }, 'looked for again'],
    ['is cancelled after two', {}, 'cancelled'],
    [
      'is not cancelled once its visit has begun',
      { item: { startWallMs: NOW_MS, isPeriod: true, endWallMs: NOW_MS + 9 } },
      'forgotten',
    ],
    ['is not cancelled after a check-in', { item: { status: 'fulfilled' } }, 'forgotten'],
    ['is left alone if its row is only unreadable', { unusableIds: ['A'] }, ''],
    ['waits for a person if a row has no ID', { unusableIds: [undefined] }, 'held'],
    ['waits for a person if the list is empty', { day: { listed: 0 } }, 'held'],
    ['waits for a person if the list may be one page', { day: { listed: 10 } }, 'held'],
    ['waits for a person after a change of the mapping', { generation: 0 }, 'held'],
    ['goes on waiting without a decision', { decision: null }, ''],
    ['stays if the person keeps it', { decision: 'ignore' }, ''],
    ['is cancelled if the person says so', { decision: 'apply', day: { listed: 0 } }, 'cancelled'],
    ["stays if the patient's own list has it", { own: [{ id: 'A', status: 'booked' }] }, 'booked'],
    ['is cancelled if that lacks it too', { own: [{ id: 'B', status: 'booked' }] }, 'cancelled'],
    ['waits for a person if that is partial', { own: Object.assign([], { isPartial: true }) }, 'held'],
    ['waits for a person if that fails', { own: new HisError('unknown', 'down') }, 'held'],
    [
      'revokes a discharge of the last day',
      { item: { status: 'ended', endWallMs: NOW_MS - DAY_MS + 1 } },
      'cancelled',
    ],
    ['revokes no older discharge', { item: { status: 'ended', endWallMs: NOW_MS - DAY_MS } }, 'forgotten'],
  ],
);
