import {
  FileChangeError,
  IdentityError,
  type HisEvent,
} from '#appliance/business/patients/connectors/his-adapter.js';
import { IndexKeys } from '#appliance/business/patients/patient-index/index-keys.js';
import { IndexReader } from '#appliance/business/patients/patient-index/index-reader.js';
import {
  IndexWriter,
  READ_ROWS,
  type IndexChange,
} from '#appliance/business/patients/patient-index/index-writer.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const WANG = { name: '王芳', birthDate: '1980-05-17', phones: ['13800138000'] };
const LI = { name: '李强', birthDate: '1975-02-03', phones: ['13900139000'] };

const adt = (id: string, values: object) => ({ kind: 'patient', patient: { id, ...values } }) as const;
const result = (id: string, values: object): HisEvent => ({ ...adt(id, values), isSecondary: true });
const merge = (mergedId: string, patientId: string): HisEvent => ({ kind: 'merge', mergedId, patientId });

async function open(t: TestContext, ...events: HisEvent[]) {
  const context = await openTableContext(t, ['his_patients', 'his_items', 'his_lookup', 'audit_inbox']);
  const { store, dataKey } = context;
  const keys = new IndexKeys(() => ({ indexKey: 'key', numberPlan: exampleRouting.numberPlan }));
  const writer = new IndexWriter(context, keys, () => ['HIS']);
  const reader = new IndexReader((statement) => store.read(statement), dataKey);
  const apply = async (event: HisEvent, change: Partial<IndexChange> = {}) => {
    const merged = event.kind === 'merge' ? [keys.patientRef(event.mergedId)] : [];
    const refs = JSON.stringify([...writer.refsOf([event]), ...merged]);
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
    apply,
    find,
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

  it('change by a file only as far as a second person has approved, and gain no trusted number by its merge', async (t) => {
    const { apply, find } = await open(t, adt('A', WANG), adt('B', LI));
    const approvedChanges = [
      { kind: 'merge', patientId: 'A', name: WANG.name, value: `B ${LI.name}` },
    ] as const;
    const file = { loadedBy: 'clerk', approvedChanges };
    for (const event of [
      adt('A', { phones: LI.phones }),
      adt('A', { birthDate: LI.birthDate }),
      adt('A', { idNumber: '11010519491231002X' }),
      merge('B', 'A'),
      merge('A', 'C'),
    ])
      await assertRejects(apply(event, file), FileChangeError);
    await assertRejects(apply(adt('A', WANG), { ...file, verdict: 'replace' }), FileChangeError);
    await apply(merge('A', 'B'), file);
    await apply(merge('A', 'B'), { loadedBy: 'clerk' });
    assert.equal((await find('A'))?.phones, []);
  });
});
