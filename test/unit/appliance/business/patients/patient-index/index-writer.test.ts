import { IdentityError, type HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import { RecordCheck } from '#appliance/business/patients/patient-index/bulk/record-check.js';
import { IndexKeys } from '#appliance/business/patients/patient-index/index-keys.js';
import { IndexReader } from '#appliance/business/patients/patient-index/index-reader.js';
import {
  IndexWriter,
  READ_ROWS,
  type DraftRow,
  type IndexChange,
} from '#appliance/business/patients/patient-index/index-writer.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { readLines } from '#test/support/store/test-tables.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const WANG = { name: '王芳', birthDate: '1980-05-17', phones: ['13800138000'] };
const LI = { name: '李强', birthDate: '1975-02-03', phones: ['13900139000'] };

const TABLES = [
  'his_patients',
  'his_items',
  'his_lookup',
  'his_conflicts',
  'his_polled',
  'his_removals',
  'audit_inbox',
];

const adt = (id: string, values: object) => ({ kind: 'patient', patient: { id, ...values } }) as const;
const result = (id: string, values: object): HisEvent => ({ ...adt(id, values), isSecondary: true });
const merge = (mergedId: string, patientId: string): HisEvent => ({ kind: 'merge', mergedId, patientId });

async function open(t: TestContext, ...events: HisEvent[]) {
  const context = await openTableContext(t, TABLES);
  const { store, dataKey } = context;
  const keys = new IndexKeys(() => ({ indexKey: 'key', numberPlan: exampleRouting.numberPlan }));
  const writer = new IndexWriter(context, keys, () => ['HIS']);
  const reader = new IndexReader((statement) => store.read(statement), dataKey);
  const apply = async (event: HisEvent, change: Partial<IndexChange> = {}) => {
    const { events = [event] } = change;
    const merged = events.flatMap((one) => (one.kind === 'merge' ? keys.patientRef(one.mergedId) : []));
    const refs = JSON.stringify([...writer.refsOf({ ...change, events }), ...merged]);
    const rows = await store.read([READ_ROWS, refs, refs, refs, refs]);
    const statements = writer.plan(
      { events: [event], eventWallMs: 5000, ...change },
      new Map(rows.map((row) => [row.ref, row])),
    );
    await store.port.execute(statements, 1000);
  };
  for (const event of events) await apply(event);
  const find = async (id: string) => (await reader.find(keys.patientRef(id)))?.patient;
  return {
    context,
    keys,
    writer,
    apply,
    find,
    listAppointments: async (id: string) =>
      (await reader.listItems((await reader.find(keys.patientRef(id)))!, 'appointment')).map(
        ({ item }) => item,
      ),
    survivorsOf: (...ids: string[]) => Promise.all(ids.map(async (id) => (await find(id))?.id)),
  };
}

spec('identities in the patient index', (it) => {
  it('are corrected by a registration, never by a result or a late message', async (t) => {
    const { apply, find } = await open(t, adt('A', WANG));
    await assertRejects(apply(result('A', { ...WANG, name: LI.name })), IdentityError);
    await apply(result('A', { phones: LI.phones }));
    await apply(adt('A', LI), { eventWallMs: 4999 });
    assert.equal(await find('A'), { id: 'A', ...WANG });
    await apply(adt('A', LI));
    assert.equal(await find('A'), { id: 'A', ...LI });
  });

  it('need a reviewer before another person is registered under the ID of a result', async (t) => {
    const { apply, find } = await open(t, result('A', { ...WANG, authority: 'LAB' }), result('B', WANG));
    await assertRejects(apply(adt('A', {})), IdentityError);
    await assertRejects(apply(adt('B', LI)), IdentityError);
    await apply(adt('B', LI), { verdict: 'confirm' });
    assert.is((await find('B'))?.name, LI.name);
  });

  it('lead to the last survivor of a chain of merges, and to no other patient', async (t) => {
    const { survivorsOf } = await open(t, adt('X', LI), merge('A', 'B'), merge('B', 'C'), merge('D', 'A'));
    assert.equal(await survivorsOf('A', 'B', 'C', 'D', 'X'), ['C', 'C', 'C', 'C', 'X']);
  });

  it('follow the latest of conflicting merges, in whatever order they arrive', async (t) => {
    const { apply, survivorsOf } = await open(t, merge('A', 'B'));
    await apply(merge('B', 'A'), { eventWallMs: 4999 });
    await apply(merge('A', 'C'), { eventWallMs: 4999 });
    assert.equal(await survivorsOf('A', 'B'), ['B', 'B']);
    await apply(merge('B', 'A'));
    assert.equal(await survivorsOf('A', 'B'), ['A', 'A']);
  });

  it('accept under a merged ID the values of either record, but not those of a third person', async (t) => {
    const { apply } = await open(t, adt('A', WANG), adt('B', LI), merge('A', 'B'));
    for (const values of [WANG, LI]) await apply(result('A', values));
    await assertRejects(apply(result('A', { name: '张伟' })), IdentityError);
  });
});

const NOW_MS = 1_700_000_000_000;
const BOOKED = { id: 'V', status: 'booked', startWallMs: NOW_MS + 100_000_000 } as const;
const visit = (patientId: string, values: object = {}) =>
  ({ kind: 'appointment', patientId, appointment: { ...BOOKED, ...values } }) as const;
const siu = (values: object = {}): HisEvent => ({
  ...visit('A', values),
  notice: { sender: 'his', isNew: true },
});

type Step = readonly [HisEvent, Partial<IndexChange>?];

const together = (...events: [HisEvent, ...HisEvent[]]): Step => [events[0], { events }];

const moved = (patientId: string): HisEvent => ({
  ...visit(patientId),
  notice: { sender: 'his', isNew: false },
});

cases(
  "the changes of a file's record",
  async ([event, change]: Step, t) => {
    const { apply } = await open(t, adt('A', WANG), adt('B', LI), merge('M', 'A'), siu());
    const file = new RecordCheck(1);
    await apply(event, { ...change, file });
    return file.changes.map(({ kind, isNew, patientId, name }) =>
      `${isNew ? '+' : ''}${kind} ${patientId} ${name}`.trim(),
    );
  },
  [
    ['have a new patient', [adt('N', LI)], ['+newPatient N 李强']],
    ['are none for the known values', together(adt('A', WANG), siu()), []],
    ['have a new number', [adt('A', { phones: LI.phones })], ['phone A 王芳']],
    ['have a merge', [merge('B', 'A')], ['merge B 李强']],
    ['have the merge of an unknown ID', [merge('X', 'A')], ['merge X']],
    ['have a merge into an unknown ID', [merge('B', 'X')], ['merge B 李强']],
    ['have a merge of two unknown IDs as new', [merge('X', 'Y')], ['+merge X']],
    ['have a merge that reverses another', [merge('A', 'M')], ['merge A 王芳']],
    ['are none for a merge that has been made', [merge('M', 'A')], []],
    [
      'have that merge if the record undoes it first',
      together(merge('M', 'B'), merge('M', 'A')),
      ['merge M', 'merge M'],
    ],
    ['have a cancellation', [siu({ status: 'cancelled' })], ['appointment A 王芳']],
    [
      'have both patients of an appointment that moves',
      [moved('B')],
      ['+appointment B 李强', 'appointment A'],
    ],
  ],
);

cases(
  "the date of birth under a patient's new ID",
  async ({ before = [] }: { before?: readonly HisEvent[] }, t) => {
    const index = await open(t, adt('A', WANG), ...before);
    const message = together(adt('N', {}), result('A', {}), merge('A', 'N'));
    await index.apply(...message);
    return (await index.find('N'))?.birthDate;
  },
  [
    ['is carried over to an unknown ID', {}, WANG.birthDate],
    ['is carried over to an ID that only a booking has used', { before: [visit('N')] }, WANG.birthDate],
    ['is not to a registered patient', { before: [adt('N', { name: LI.name })] }, undefined],
    [
      'is not from a record that was merged before',
      { before: [visit('N'), adt('B', {}), merge('A', 'B')] },
      undefined,
    ],
  ],
);

const ASKED = { isCurrent: true, askedWallMs: NOW_MS };

cases(
  'an appointment that release 1.3.0 knew only from a file stays marked',
  async (steps: readonly Step[], t) => {
    const { apply, listAppointments } = await open(t, adt('A', WANG), siu({ isOnlyInFile: true }));
    for (const [event, change] of steps) await apply(event, change);
    return (await listAppointments('A')).map(({ isOnlyInFile }) => isOnlyInFile === true);
  },
  [
    ['until the feed states it', [[siu()]], [false]],
    ['until the HIS lists it', [[visit('A'), ASKED]], [false]],
    ['also after a confirmation', [[visit('A'), { isCurrent: true }]], [true]],
  ],
);

cases(
  'after a list that still has it, a cancelled appointment',
  async ({ askedAfterMs, isOneWrite }: { askedAfterMs: number; isOneWrite?: true }, t) => {
    const { context, writer, listAppointments } = await open(t, adt('A', WANG));
    const rows = new Map<string, DraftRow>();
    const cancellation = writer.plan(
      { events: [visit('A', { status: 'cancelled' })], isCurrent: true },
      rows,
    );
    const list = { events: [visit('A')], isCurrent: true, askedWallMs: NOW_MS + askedAfterMs };
    const cancelled = rows.get(writer.itemRef(visit('A')))!.fields!;
    await context.store.port.execute([...cancellation, ...writer.plan(list, rows)], 1000);
    if (!isOneWrite) return (await listAppointments('A'))[0]?.status;
    // A later change of the same transaction sees the predicted row.
    const statusOf = (fields: string) => (JSON.parse(fields) as { status: string }).status;
    return statusOf(rows.get(writer.itemRef(visit('A')))!.fields!) === statusOf(cancelled)
      ? 'cancelled'
      : 'booked';
  },
  [
    ['is booked if the list was asked for later', { askedAfterMs: 1 }, 'booked'],
    ['stays cancelled if the list was asked for at the same time', { askedAfterMs: 0 }, 'cancelled'],
    ['stays cancelled if it was asked for up to a minute earlier', { askedAfterMs: -60_000 }, 'cancelled'],
    ['is booked if a wrong clock has dated the cancellation', { askedAfterMs: -60_001 }, 'booked'],
    ['is predicted as booked after a later list', { askedAfterMs: 1, isOneWrite: true }, 'booked'],
    ['is predicted as cancelled after an earlier one', { askedAfterMs: 0, isOneWrite: true }, 'cancelled'],
    ['is predicted as booked after a wrong clock', { askedAfterMs: -60_001, isOneWrite: true }, 'booked'],
  ],
);

cases(
  'the appointments that the end of a list leaves, and the removals that it notes',
  async ([kind, ids]: readonly ['only' | 'allBut', readonly string[]], t) => {
    const { context, keys, writer, listAppointments } = await open(t, visit('A'), visit('A', { id: 'W' }));
    const { port } = context.store;
    const refs = ids.map((id) => keys.itemRef('appointment', 'A', id));
    const removed = kind === 'only' ? { only: refs } : { allBut: refs };
    await port.execute(writer.planListEnd('appointment', keys.patientRef('A'), NOW_MS + 1, removed), 1000);
    const left = (await listAppointments('A')).map(({ id }) => id).toSorted();
    return [...left, ...(await readLines(port, 'SELECT COUNT(*) FROM his_removals'))];
  },
  [
    ['are none if none is kept', ['allBut', []], ['2']],
    ['are those that are kept', ['allBut', ['W']], ['W', '1']],
    ['are all if none is named', ['only', []], ['V', 'W', '0']],
    ['are those that are not named', ['only', ['W']], ['V', '1']],
  ],
);
