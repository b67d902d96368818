import { decideQueue } from '#appliance/business/patients/specialties/model/decide-queue.js';
import { proposeRows } from '#appliance/business/patients/specialties/model/offers.js';
import { rowOf } from '#appliance/business/patients/specialties/model/rows.js';
import type { Intent } from '#cluster/rules/assistant/model/understanding.js';
import { classify } from '#cluster/rules/triage/model/classify.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { assert, spec } from '#test/support/spec.js';

const rule = (id: string, keywords: readonly string[], departmentId: string) => ({
  id,
  keywords,
  action: { kind: 'department', departmentId },
});
/** The rules of an upgraded site: the formerly recommended phrases, one that the hospital has added (退费), and a rule of its own. */
const routing = parseRouting({
  ...exampleRouting,
  keywords: [
    rule('stoma', ['造口'], 'fever-clinic'),
    rule('complaint', ['投诉', '退费'], 'complaints'),
    rule('symptom', ['腹痛'], 'reception'),
    rule('appointment', ['挂号'], 'appointments'),
  ],
});
const rows = [
  { ...rowOf([], '03.02'), clinics: [{ code: 'G', name: '消化内科' }], departmentId: 'gastroenterology' },
  { ...rowOf([], '07'), departmentId: 'paediatrics' },
  { ...rowOf([], '10'), departmentId: 'deleted' },
];

function queueOf(text: string, intent: Intent, code?: string): string | undefined {
  const matched = classify(routing.keywords, text, () => undefined).intents.map((one) => one.rule);
  return decideQueue(routing, rows, { intent, code }, matched).target?.departmentId;
}

spec('the queue of a request', (it) => {
  it("keeps a hospital's own phrases, but not the list that sent every symptom to reception", () => {
    assert.is(queueOf('造口周围腹痛', 'guide', '03.02'), 'fever-clinic');
    assert.is(queueOf('消化内科退费', 'transfer', '03.02'), 'complaints');
    assert.is(queueOf('腹痛', 'guide', '03.02'), 'gastroenterology');
  });

  it('sends a booking to the specialty only if it has no clinic', () => {
    assert.equal([queueOf('', 'book', '03.02'), queueOf('', 'book', '07')], ['appointments', 'paediatrics']);
  });

  it("falls back to the topic's queue if the specialty's has been deleted, and then to none", () => {
    assert.equal([queueOf('', 'guide', '10'), queueOf('', 'question', '10')], ['reception', undefined]);
  });
});

spec('the proposed specialty table', (it) => {
  const clinics = [
    { code: 'A', name: '心血管内科门诊', departments: ['reception', 'heart'] },
    { code: 'B', name: '心内科(东院)', departments: [] },
    { code: 'C', name: '骨一科', departments: ['reception'] },
    { code: 'D', name: '特需门诊', departments: [] },
    { code: 'E', name: '急诊科', departments: [] },
  ];
  const departments = [...routing.departments, { id: 'heart', names: { zh: '三号楼服务台', en: 'Desk 3' } }];
  const show = (table: ReturnType<typeof proposeRows>, code: string) => {
    const row = rowOf(table, code);
    return [row.clinics.map((one) => one.code).join(''), row.departmentId];
  };

  it('maps clinics and queues by their names and by the clinic map, but never the emergency queue', () => {
    const table = proposeRows([], clinics, departments);
    assert.equal(
      ['03.04', '04.03', '07', '20'].map((code) => show(table, code)),
      [
        ['AB', 'heart'],
        ['C', undefined],
        ['', 'paediatrics'],
        ['E', undefined],
      ],
    );
    assert.equal(proposeRows(table, clinics, departments), table);
  });

  it('leaves what a person has mapped', () => {
    const edited = [
      { ...rowOf([], '21'), clinics: [{ code: 'C', name: '骨一科' }], departmentId: 'paediatrics' },
    ];
    const table = proposeRows(edited, clinics, departments);
    assert.equal(
      [show(table, '04.03'), show(table, '07')],
      [
        ['', undefined],
        ['', undefined],
      ],
    );
  });
});
