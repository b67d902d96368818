import { PollRound } from '#appliance/business/patients/connectors/polling/poll-round.js';
import { HisError } from '#appliance/business/patients/connectors/his-adapter.js';
import { IndexIngest } from '#appliance/business/patients/patient-index/index-ingest.js';
import { IndexKeys } from '#appliance/business/patients/patient-index/index-keys.js';
import { IndexReader } from '#appliance/business/patients/patient-index/index-reader.js';
import { IndexWriter } from '#appliance/business/patients/patient-index/index-writer.js';
import { ReviewStore } from '#appliance/business/patients/patient-index/review/review-store.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { readLines } from '#test/support/store/test-tables.js';

const TABLES = [
  'his_patients',
  'his_items',
  'his_lookup',
  'his_polled',
  'his_cursors',
  'his_messages',
  'his_reviews',
  'his_removals',
  'audit_inbox',
];
const MIDNIGHT_MS = Date.UTC(2027, 0, 1);
const PATIENT = { id: 'P', name: '王芳', phones: ['13800138000'] };
const VISIT = { id: 'A', status: 'booked', startWallMs: MIDNIGHT_MS + 10 * HOUR_MS };

/** The rounds are an hour apart, from 01:00 on. Ordinarily, each lists one patient's appointment at 10:00. */
interface Round {
  readonly rows?: readonly object[];
  readonly patient?: object;
  /** What a query for the patient returns, or null if it fails. */
  readonly lookup?: object | null;
  readonly generation?: string;
  /** The changes that the rounds before have held. */
  readonly recentCount?: number;
  /** A person's decision about all that is held, before the round. */
  readonly decision?: 'apply' | 'dismiss';
  readonly isDown?: true;
}

async function poll(name: 'pollAppointments' | 'pollEncounters', rounds: readonly Round[], t: TestContext) {
  const tables = await openTableContext(t, TABLES);
  const { store, dataKey } = tables;
  const time = { wallMs: MIDNIGHT_MS };
  const context = {
    ...tables,
    timeZone: 'UTC',
    clock: { wallMs: () => time.wallMs, sleep: async () => true },
  } as never;
  const keys = new IndexKeys(() => ({ indexKey: 'key', numberPlan: exampleRouting.numberPlan }));
  const writer = new IndexWriter(context, keys, () => []);
  const latest = new IndexReader((statement) => store.read(statement), dataKey);
  const counts = { tallyOf: () => () => true };
  const parts = {
    keys,
    writer,
    counts,
    ingest: new IndexIngest(context, { keys, writer, counts } as never),
    reviews: { table: new ReviewStore(context) },
    directory: { latest, hasFeed: false, eventOf: (patient: object) => ({ kind: 'patient', patient }) },
    links: { all: [], findFor: () => undefined },
  };
  const link = { config: { id: 'his' }, adapter: {}, countPolled: () => true };
  const lease = { write: (statements: Statement[]) => store.write(statements) };
  const memory = { skipped: new Map(), missing: new Set() };
  let isComplete = false;
  for (const [index, round] of rounds.entries()) {
    const { rows = [{}], patient = PATIENT, lookup, generation = 'first', decision } = round;
    time.wallMs += HOUR_MS;
    if (decision)
      await store.write([['UPDATE his_polled SET decision = ? WHERE hold_kind IS NOT NULL', decision]]);
    const listed = rows.map((row) => {
      const item =
        name === 'pollAppointments'
          ? { kind: 'appointment', appointment: { ...VISIT, ...row } }
          : { kind: 'encounter', encounter: row };
      const events = [
        { kind: 'patient', patient },
        { ...item, patientId: 'P' },
      ];
      return { describe: () => JSON.stringify(events), read: () => events };
    });
    const source = Object.assign(memory, {
      list: () => {
        if (round.isDown) throw new HisError('notSent', 'down');
        return [{ rows: listed, askedWallMs: time.wallMs }];
      },
      findPatients: async () => (lookup === null ? undefined : [lookup ?? []].flat()),
    });
    const feed = { name, link, lease, generation, isFirst: index === 0, startWallMs: MIDNIGHT_MS + HOUR_MS };
    isComplete = await new PollRound(context, parts as never, feed as never, source as never).run(
      ['2027-01-01'],
      true,
      round.recentCount ?? 0,
    );
  }
  return { isComplete, latest, port: store.port, indexed: await latest.find(keys.patientRef('P')) };
}

const CANCELLED = { status: 'cancelled' };
const CANCELS = { rows: [CANCELLED] };
/** With the 19 that have just been held, this is a mass change. */
const IN_MASS = { ...CANCELS, recentCount: 19 };

cases(
  'a polled appointment',
  async (rounds: readonly Round[], t) => {
    const { latest, port, indexed } = await poll('pollAppointments', rounds, t);
    const items = indexed ? await latest.listItems(indexed, 'appointment') : [];
    const sql = `SELECT 'held as ' || hold_kind FROM his_polled WHERE hold_kind IS NOT NULL
      UNION ALL SELECT feed FROM his_cursors UNION ALL SELECT 'review of ' || reason FROM his_reviews`;
    return [...items.map(({ item }) => item.status), ...(await readLines(port, sql))].join(', ');
  },
  [
    ['is indexed', [{}], 'booked'],
    ['is cancelled at once if few are', [{}, { ...CANCELS, recentCount: 18 }], 'cancelled'],
    ['waits for a person in a mass change', [{}, IN_MASS], 'booked, held as cancelled'],
    ['still waits in the next round', [{}, IN_MASS, CANCELS], 'booked, held as cancelled'],
    [
      'still waits if its row changes again',
      [{}, IN_MASS, { rows: [{ ...CANCELLED, location: '1' }] }],
      'booked, held as cancelled',
    ],
    ['changes once that person accepts it', [{}, IN_MASS, { ...IN_MASS, decision: 'apply' }], 'cancelled'],
    [
      'stays if that person ignores it',
      [{}, IN_MASS, { ...CANCELS, decision: 'dismiss' }],
      'booked, held as cancelled',
    ],
    ['is no longer held once the HIS has it back', [{}, IN_MASS, {}], 'booked'],
    ['is not held if it is new', [{ recentCount: 999 }], 'booked'],
    ['stays if it is listed twice', [{}, { rows: [{}, CANCELLED] }], 'booked'],
    ['stays if it is listed in two new versions', [{}, { rows: [CANCELLED, { location: '1' }] }], 'booked'],
    ['stays while the HIS is down', [{}, { isDown: true }, { isDown: true }], 'booked'],
    [
      'is held, not cancelled, if the list is empty twice',
      [{}, { rows: [] }, { rows: [] }],
      'booked, held as missing',
    ],
    [
      'tells no patient of what another mapping has changed',
      [{}, { rows: [{ location: '1' }], generation: 'second' }],
      'booked, baseline',
    ],
    ['tells of any other change', [{}, { rows: [{ location: '1' }] }], 'booked'],
    [
      'goes to the review list under another name',
      [{}, { ...CANCELS, patient: { ...PATIENT, name: '李强' } }],
      'booked, review of name',
    ],
  ],
);

const NAMELESS = { patient: { id: 'P' } };
const REGISTERED = { ...NAMELESS, lookup: PATIENT };
const MOVED_HOUSE = { ...PATIENT, phones: ['13900139000'] };

cases(
  "the number that a polled appointment's reminder would go to",
  async (rounds: readonly Round[], t) => {
    const { indexed, isComplete } = await poll('pollAppointments', rounds, t);
    return isComplete
      ? (indexed?.patient.phones?.join() ?? 'none')
      : `later, ${indexed?.patient.id ?? 'not indexed'}`;
  },
  [
    ["is the row's for a new patient", [{ lookup: MOVED_HOUSE }], '13800138000'],
    ['is looked up if the row has none', [REGISTERED], '13800138000'],
    ['is waited for if that fails', [{ ...NAMELESS, lookup: null }], 'later, not indexed'],
    ['is not looked up for a cancelled appointment', [{ ...NAMELESS, ...CANCELS, lookup: PATIENT }], 'none'],
    [
      "is not changed by a row once it is from the patient's own record",
      [REGISTERED, { patient: MOVED_HOUSE }],
      '13800138000',
    ],
    [
      "is changed by the patient's own record",
      [REGISTERED, { patient: MOVED_HOUSE, lookup: MOVED_HOUSE }],
      '13900139000',
    ],
  ],
);

const discharge = (hour: number, more: object = {}) => ({
  rows: [{ id: 'E', status: 'ended', endWallMs: MIDNIGHT_MS + hour * HOUR_MS, ...more }],
});

cases(
  'a polled discharge starts a follow-up',
  async (rounds: readonly Round[], t) => {
    const { latest, indexed } = await poll('pollEncounters', rounds, t);
    return (await latest.listItems(indexed!, 'encounter')).map(({ item }) => item.isLive === true);
  },
  [
    ['not if the first poll finds it', [discharge(0.5)], [false]],
    ['unless it is as new as that poll', [discharge(1)], [true]],
    ['if it is entered late', [{ rows: [] }, discharge(0.5)], [true]],
    ['not if an old one is edited', [discharge(0.5), discharge(0.5, { startWallMs: 1 })], [false]],
  ],
);
