import { Answer } from '#appliance/business/patients/connectors/fhir/answer.js';
import { readWholeReport } from '#appliance/business/patients/connectors/fhir/read-results.js';
import { cases } from '#test/support/cases.js';

const flagged = (...codes: string[]) => ({ interpretation: [{ coding: codes.map((code) => ({ code })) }] });
const labelled = (code: string) => ({ meta: { security: [{ code }] } });
const refer = (...ids: string[]) => ids.map((id) => ({ reference: `#${id}` }));
const RESULT = {
  resourceType: 'Observation',
  status: 'final',
  code: { text: 'K' },
  valueQuantity: { value: 4.1, unit: 'mmol/L' },
  ...flagged('N'),
};
const NO_VALUE = { valueQuantity: undefined, interpretation: undefined };

/** @param results The first is the report's own. Each has its position as its ID. */
function read(results: readonly object[], changes: object = {}) {
  const contained = results.map((one, index) => ({ ...RESULT, id: String(index), ...one }));
  const report = {
    resourceType: 'DiagnosticReport',
    id: 'r',
    status: 'final',
    code: { text: '电解质' },
    ...labelled('N'),
  };
  const resource = JSON.parse(
    JSON.stringify({ ...report, contained, result: refer('0'), ...changes }),
  ) as never;
  return readWholeReport(
    resource,
    new Answer('http://his/'),
    ({ reference }) => reference === 'Patient/own',
    0,
  );
}

cases(
  'the marks of a FHIR report (critical, sensitive, content)',
  async (results: readonly object[]) => {
    const { marks } = await read(results);
    return `${marks?.critical} ${marks?.sensitive} ${marks?.content}`;
  },
  [
    ['are those of an ordinary result', [{}], 'no no whole'],
    ['accept an amended result', [{ status: 'amended' }], 'no no whole'],
    ['accept a corrected result', [{ status: 'corrected' }], 'no no whole'],
    ["accept the patient's own result", [{ subject: { reference: 'Patient/own' } }], 'no no whole'],
    ['lack a preliminary result', [{ status: 'preliminary' }], 'empty no partial'],
    ["lack another patient's result", [{ subject: { reference: 'Patient/other' } }], 'empty no partial'],
    ['lack a missing result', [], 'empty no partial'],
    ['lack a value that cannot be shown', [{ valueQuantity: undefined }], 'no no partial'],
    ['lack such a component', [{ component: [flagged('N')] }], 'no no partial'],
    ['lack a third level', [{ hasMember: refer('1') }, { hasMember: refer('2') }, {}], 'no no partial'],
    [
      'need no value or flag in the heading of a panel',
      [{ ...NO_VALUE, hasMember: refer('1') }, {}],
      'no no whole',
    ],
    [
      'need none in the heading of components',
      [{ ...NO_VALUE, component: [{ valueInteger: 1, ...flagged('N') }] }],
      'no no whole',
    ],
    ["have a heading's flag", [{ ...NO_VALUE, ...flagged('AA'), hasMember: refer('1') }, {}], 'yes no whole'],
    ['have a second flag', [flagged('H', 'HH')], 'yes no whole'],
    ['have a flag in words', [{ interpretation: [{ text: '危急' }] }], 'yes no whole'],
    ['do not guess a flag without a code', [{ interpretation: [{ coding: [{}] }] }], 'unknown no whole'],
    ['do not guess a blank flag', [{ interpretation: [{}] }], 'unknown no whole'],
    [
      'notice a value without a flag',
      [{ interpretation: undefined, hasMember: refer('1') }, {}],
      'empty no whole',
    ],
    ["have a member's label", [{ hasMember: refer('1') }, labelled('R')], 'no yes whole'],
  ],
);

const range = (...referenceRange: object[]) => ({ referenceRange });
const [LOW, HIGH] = [{ low: { value: 0 } }, { high: { value: 5.3 } }];

cases(
  'the text of a FHIR result',
  async (result: object) => (await read([result], { conclusion: '正常' })).text,
  [
    ['has the value, the range and the flag', range({ ...LOW, ...HIGH }), 'K: 4.1 mmol/L (0~5.3) N\n正常'],
    ['has a lower limit', range(LOW), 'K: 4.1 mmol/L (≥0) N\n正常'],
    ['has an upper limit', range(HIGH), 'K: 4.1 mmol/L (≤5.3) N\n正常'],
    ['has a range in words', range({ ...LOW, text: '阴性' }), 'K: 4.1 mmol/L (阴性) N\n正常'],
    ['chooses none of several ranges', range(LOW, HIGH), 'K: 4.1 mmol/L N\n正常'],
    ['keeps a comparator', { valueQuantity: { comparator: '<', value: 0, code: 'mg' } }, 'K: <0 mg N\n正常'],
    ['needs no unit', { valueQuantity: { value: 7 } }, 'K: 7 N\n正常'],
    [
      'has a string and the notes',
      { ...NO_VALUE, valueString: '少量', note: [{ text: '溶血' }] },
      'K: 少量\n溶血\n正常',
    ],
    ['has a coded value', { ...NO_VALUE, valueCodeableConcept: { text: '阴性' } }, 'K: 阴性\n正常'],
    [
      'has the components',
      { ...NO_VALUE, code: { text: '血压' }, component: [{ valueInteger: 0 }] },
      '血压:\n: 0\n正常',
    ],
    ["has nothing of another patient's", { subject: { reference: 'Patient/other' } }, '正常'],
  ],
);
