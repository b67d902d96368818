import {
  readClinicMap,
  saveClinicMap,
  viewClinicMap,
} from '#appliance/business/patients/access/clinic-map.js';
import { withSettings } from '#test/support/business/data-context.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows } from '#test/support/store/test-tables.js';
import { DIRECTORY } from './calling-agent.js';

const CARDIOLOGY = { code: 'CARD', name: '心内科', departments: ['ward'] };

async function open(t: TestContext) {
  const { port, ...base } = await openTableContext(t, [
    'config_versions',
    'active_settings',
    'operations',
    'his_items',
  ]);
  const directory = { ...DIRECTORY };
  const context = {
    ...withSettings({ ...base, timeZone: 'Asia/Shanghai' }),
    directory: () => directory as never,
  };
  const save = (allClinics: string[], clinics: (typeof CARDIOLOGY)[], version = 0) =>
    saveClinicMap(context, { version, allClinics, clinics }, 'li');
  return { port, context, directory, save };
}

spec('saving the clinic map', (it) => {
  it('replaces the map, and returns the one before', async (t) => {
    const { context, save } = await open(t);
    const { before, version } = await save(['reception'], [CARDIOLOGY]);
    const { allClinics, clinics } = await readClinicMap(context);
    assert.equal([before.clinics, version, allClinics, clinics], [[], 1, ['reception'], [CARDIOLOGY]]);
  });

  it('names the field that has an unknown department or a repeated code', async (t) => {
    const { save } = await open(t);
    const refusal = (error: { details: { problems: { path: string }[] }; message: string }) =>
      `${error.details.problems[0]!.path}: ${error.message}`;
    assert.equal(
      [
        await save(['reception', 'gone'], []).catch(refusal),
        await save([], [{ ...CARDIOLOGY, departments: ['gone'] }]).catch(refusal),
        await save([], [{ ...CARDIOLOGY, code: 'EYE' }, CARDIOLOGY, CARDIOLOGY]).catch(refusal),
      ],
      [
        'allClinics: invalid request: names an unknown department',
        'clinics.0.departments: invalid request: names an unknown department',
        'clinics.2.code: invalid request: is listed twice',
      ],
    );
  });

  it('keeps a department that has been deleted since it was mapped', async (t) => {
    const { directory, save } = await open(t);
    await save(['reception'], [CARDIOLOGY]);
    directory.departments = [];
    assert.is((await save(['reception'], [CARDIOLOGY], 1)).version, 2);
  });
});

cases(
  'the clinics that the HIS uses and the map lacks',
  async (newestFirst: readonly unknown[], t) => {
    const { port, context, save } = await open(t);
    await save([], [CARDIOLOGY]);
    for (const [index, clinic] of newestFirst.entries()) {
      const stored = dataKey.encrypt('his_items.fields', JSON.stringify(clinic));
      const isStay = Array.isArray(clinic);
      await putRows(port, 'his_items', {
        ref: `item-${String(index)}`,
        kind: isStay ? 'encounter' : 'appointment',
        fields: JSON.stringify({ [isStay ? 'departments' : 'department']: stored }),
        changed_wall_ms: 1000 - index,
      });
    }
    return (await viewClinicMap(context)).unmapped.map(({ code, name }) => `${code}:${name}`);
  },
  [
    [
      'are listed in the order of their codes',
      [{ code: 'SKIN', name: '皮肤科' }, { code: 'EYE' }],
      ['EYE:', 'SKIN:皮肤科'],
    ],
    ['leave out a mapped clinic', [{ code: 'CARD' }], []],
    ['leave out a clinic without a code', [{ name: '眼科' }, []], []],
    [
      'have the newest name that is not empty',
      [{ code: 'EYE' }, { code: 'EYE', name: '眼科' }, { code: 'EYE', name: '旧名' }],
      ['EYE:眼科'],
    ],
    ["include a stay's first code", [['EYE', '眼科']], ['EYE:']],
    ['leave out a stay of which any code is mapped', [['W3', 'CARD']], []],
  ],
);
