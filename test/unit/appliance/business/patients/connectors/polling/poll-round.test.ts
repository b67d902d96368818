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
const PATIENT = { id: 'P', name: '王芳' };
const RECORD = { ...PATIENT, phones: ['13800138000'] };
const VISIT = { id: 'A', status: 'booked', startWallMs: MIDNIGHT_MS + 10 * HOUR_MS };

/** The rounds are an hour apart, from 01:00 on. Ordinarily, each lists one patient's appointment at 10:00. */
interface Round {
  readonly rows?: readonly object[];
  readonly patient?: object;
  /** What a query for the patient returns, or null if it fails. */
  readonly lookup?: object | null;
  readonly generation?: string;
  readonly cancelsByDeleting?: true;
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
  const memory = { skipped: new Map(), unlisted: new Set(), isCutOff: false };
  let isComplete = false;
  for (const [index, round] of rounds.entries()) {
    const { rows = [{}], patient = PATIENT, lookup, generation = 'first', cancelsByDeleting = false } = round;
    time.wallMs += HOUR_MS;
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
    const feed = {
      name,
      link,
      lease,
      generation,
      isFirst: index === 0,
      startWallMs: MIDNIGHT_MS + HOUR_MS,
      cancelsByDeleting,
      pause: async () => true,
    };
    isComplete = await new PollRound(context, parts as never, feed as never, source as never).run(
      ['2027-01-01'],
      true,
    );
  }
  return { isComplete, latest, port: store.port, indexed: await latest.find(keys.patientRef('P')) };
}

const CANCELLED = { status: 'cancelled' };
const CANCELS = { rows: [CANCELLED] };
const DELETES = { rows: [], cancelsByDeleting: true } as const;

cases(
  'a polled appointment',
  async (rounds: readonly Round[], t) => {
    const { latest, port, indexed } = await poll('pollAppointments', rounds, t);
    const items = indexed ? await latest.listItems(indexed, 'appointment') : [];
    const sql = `SELECT feed FROM his_cursors UNION ALL SELECT 'review of ' || reason FROM his_reviews`;
    return [
      ...items.map(({ item }) => item.doubt?.reason ?? item.status),
      ...(await readLines(port, sql)),
    ].join(', ');
  },
  [
    ['is indexed', [{}], 'booked'],
    ['is cancelled at once', [{}, CANCELS], 'cancelled'],
    ['is in doubt if it is listed twice', [{}, { rows: [{}, CANCELLED] }], 'doubled'],
    ['also in two new versions', [{}, { rows: [CANCELLED, { location: '1' }] }], 'doubled'],
    ['also if it is new', [{ rows: [{}, CANCELLED] }], 'doubled'],
    ['is as the row that is left', [{}, { rows: [{}, CANCELLED] }, {}], 'booked'],
    ['is missing if neither is left', [{}, { rows: [{}, CANCELLED] }, { rows: [] }], 'missing'],
    ['stays while the HIS is down', [{}, { isDown: true }, { isDown: true }], 'booked'],
    ['is not cancelled if the list is empty twice', [{}, { rows: [] }, { rows: [] }], 'missing'],
    ['unless the HIS deletes rows', [{}, DELETES, DELETES], 'cancelled'],
    ['and then not at once', [{}, DELETES], 'missing'],
    ['nor if it was back in between', [{}, DELETES, {}, DELETES], 'missing'],
    [
      'tells no patient of what another mapping has changed',
      [{}, { rows: [{ location: '1' }], generation: 'second' }],
      'booked, baseline',
    ],
    ['tells of any other change', [{}, { rows: [{ location: '1' }] }], 'booked'],
    [
      'goes to the review list under another name',
      [{}, { ...CANCELS, patient: { ...PATIENT, name: '李强' } }],
      'unreadable, review of name',
    ],
  ],
);

const NAMELESS = { patient: { id: 'P' } };
const REGISTERED = { ...NAMELESS, lookup: RECORD };
const MOVED_HOUSE = { ...PATIENT, phones: ['13900139000'] };
const GIVEN = { rows: [{ phones: MOVED_HOUSE.phones }] };

cases(
  'the number on the card of a polled appointment',
  async (rounds: readonly Round[], t) => {
    const { indexed, isComplete } = await poll('pollAppointments', rounds, t);
    return isComplete
      ? (indexed?.patient.phones?.join() ?? 'none')
      : `later, ${indexed?.patient.id ?? 'not indexed'}`;
  },
  [
    ["is not the booking's", [GIVEN], 'none'],
    ['is looked up if that is unusable', [{ ...REGISTERED, rows: [{ phones: ['无'] }] }], '13800138000'],
    ['is looked up if the row has none', [REGISTERED], '13800138000'],
    ['is waited for if that fails', [{ ...NAMELESS, lookup: null }], 'later, not indexed'],
    ['is not looked up for a cancelled appointment', [{ ...NAMELESS, ...CANCELS, lookup: RECORD }], 'none'],
    ["is not changed by a row once it is from the patient's own record", [REGISTERED, GIVEN], '13800138000'],
    [
      "is changed by the patient's own record",
      [REGISTERED, { ...GIVEN, lookup: MOVED_HOUSE }],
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
