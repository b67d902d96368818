import { IdentityError, type StatedReport } from '#appliance/business/patients/connectors/his-adapter.js';
import { RecordCheck } from '#appliance/business/patients/patient-index/bulk/record-check.js';
import { historyOf, joinHistories } from '#appliance/business/patients/patient-index/report-history.js';
import type { PatientRecord } from '#appliance/business/patients/patient-index/update-patient.js';
import { cases } from '#test/support/cases.js';

const [TAG, OTHER_TAG] = [7, 8];
const OWNER = { patientId: 'A', name: 'Wang' };
const WANG = { id: 'A', name: 'Wang', birthDate: '1980-05-17', homePhones: ['138'] };
const LI = { id: 'B', name: 'Li', homePhones: ['139'] };

type Values = Partial<PatientRecord['values']>;
type Note = (check: RecordCheck) => unknown;

const recordOf = (values: Values): PatientRecord => ({ values: { ...WANG, ...values }, statedWallMs: {} });
const known = (values: Values, fileTag?: number) => ({ content: recordOf(values), fileTag });
const patient =
  (before: Values | undefined, after: Values, fileTag?: number): Note =>
  (check) =>
    check.notePatient(before && known(before, fileTag), recordOf(after), (number) => number.slice(-3));
const merge =
  (survivor: Values, isNew = false, ...tags: readonly number[]): Note =>
  (check) =>
    check.noteMerge(known({}, tags[0]), known({ ...LI, ...survivor }, tags[1]), isNew);
const visit =
  (before: object | undefined, after: object, isStated = true, patientId = 'A'): Note =>
  (check) =>
    check.noteItem({ ...OWNER, patientId, kind: 'appointment', itemId: 'V' }, before, after, isStated);

const REPORT: StatedReport = { id: 'R', title: 'K', status: 'final', wallMs: 1, issuedWallMs: 1 };
const potassium = (text: string, issuedWallMs = 1, status: StatedReport['status'] = 'final', id = 'R') => {
  const observations = [
    { id: 'Na', label: 'Na', status: 'final', text: '140', issuedWallMs: 1 },
    { id: 'K', label: 'K', status, text, issuedWallMs },
  ] as const;
  return historyOf({ ...REPORT, id, observations }, 1);
};
const FINAL = potassium('4.1');
const report =
  (before: typeof FINAL | undefined, stated: typeof FINAL, fileTag?: number): Note =>
  (check) =>
    check.noteReport(
      OWNER,
      before && { content: before, fileTag },
      before ? joinHistories(before, stated) : stated,
    );

cases(
  "the approver's view of a record",
  (note: Note) => {
    const check = new RecordCheck(TAG);
    note(check);
    return check.changes.map(({ kind, isNew, patientId, name, itemId, fields }) =>
      [
        `${isNew ? '+' : ''}${kind} ${patientId} ${name} ${itemId}`.trim(),
        ...fields.map(({ field, before, after }) => `${field} ${before}>${after}`),
      ].join('|'),
    );
  },
  [
    [
      'has a new patient',
      patient(undefined, {}),
      ['+newPatient A Wang|name >Wang|birthDate >1980-05-17|phones >138'],
    ],
    ['is empty for the known values', patient({}, { homePhones: ['+86138'], isDeceased: false }), []],
    ['has a further number', patient({}, { workPhones: ['137'] }), ['phone A Wang|phones 138>138, 137']],
    [
      'has each kind of detail apart',
      patient(
        { sex: 'male' },
        { name: 'Li', birthDate: '1981', idNumber: '1', isDeceased: true, deathDate: '2025' },
      ),
      [
        'name A Wang|name Wang>Li',
        'birthDate A Wang|birthDate 1980-05-17>1981',
        'idNumber A Wang|idNumber >1',
        'isDeceased A Wang|isDeceased >true|deathDate >2025',
        'details A Wang|sex male>',
      ],
    ],
    [
      'has both sides of a merge',
      merge({}),
      ['merge A Wang|id A>B|name Wang>Li|birthDate 1980-05-17>1980-05-17|phones 138>139'],
    ],
    ['has a new item', visit(undefined, { id: 'V' }), ['+appointment A Wang V']],
    [
      'has what differs in an item',
      visit({ a: 1, b: 2 }, { a: 1, b: { c: 'x', d: 'y' } }),
      ['appointment A Wang V|b 2>x, y'],
    ],
    ['is empty for a repeated item', visit({ a: 1 }, { a: 1 }), []],
    [
      'has an item that is taken over as changed',
      visit(undefined, { a: 1 }, false),
      ['appointment A Wang V|a >1'],
    ],
    [
      'cuts only an old value',
      visit({ a: 'x'.repeat(2001) }, { a: 'y'.repeat(2001) }),
      [`appointment A Wang V|a ${'x'.repeat(2000)}>${'y'.repeat(2001)}`],
    ],
    [
      'has a new report',
      report(undefined, FINAL),
      ['+report A Wang R|title >K|status >final|wallMs >1|text >Na: 140\nK: 4.1'],
    ],
    [
      'has the lines of a report that differ',
      report(FINAL, potassium('9.9', 2)),
      ['report A Wang R|text K: 4.1>K: 9.9'],
    ],
    ['is empty for a repeated report', report(FINAL, FINAL), []],
  ],
);

const NEW_NUMBER = { homePhones: ['137'] };
const CANCEL = visit(undefined, { status: 'cancelled' }, false);

cases(
  'an approved record',
  ([seen, stored]: readonly [Note, Note]) => {
    const preview = new RecordCheck(TAG);
    seen(preview);
    try {
      return stored(new RecordCheck(TAG, preview.changes)) ?? 'untagged';
    } catch (error) {
      return error instanceof IdentityError ? 'refused' : error;
    }
  },
  [
    ['adds the patient that was shown', [patient(undefined, {}), patient(undefined, {})], TAG],
    ['makes the change that was shown', [patient({}, NEW_NUMBER), patient({}, NEW_NUMBER)], TAG],
    [
      'makes no change of another kind',
      [patient({}, { name: 'Li' }), patient({}, { name: 'Li', ...NEW_NUMBER })],
      'refused',
    ],
    [
      'does not change a patient who was shown as new',
      [patient(undefined, NEW_NUMBER), patient({}, NEW_NUMBER)],
      'refused',
    ],
    [
      'does if its file has added that patient',
      [patient(undefined, NEW_NUMBER), patient({}, NEW_NUMBER, TAG)],
      TAG,
    ],
    [
      'does not if another file has',
      [patient(undefined, NEW_NUMBER), patient({}, NEW_NUMBER, OTHER_TAG)],
      'refused',
    ],
    ['does not tag a patient whom it only repeats', [patient(undefined, {}), patient({}, {})], 'untagged'],
    ["keeps its file's tag", [patient(undefined, {}), patient({}, {}, TAG)], TAG],
    [
      'does not replace a report that was shown as new',
      [report(undefined, FINAL), report(FINAL, potassium('9', 2))],
      'refused',
    ],
    [
      'does if its file has added that report',
      [report(undefined, FINAL), report(FINAL, potassium('9', 2), TAG)],
      TAG,
    ],
    [
      'adds no other report',
      [report(undefined, potassium('1', 1, 'final', 'S')), report(undefined, FINAL)],
      'refused',
    ],
    ['merges the patients as they were shown', [merge({}), merge({})], false],
    ['does not if one has another number by now', [merge({}), merge(NEW_NUMBER, false, TAG, TAG)], 'refused'],
    ['does if its file has added both', [merge({}, true), merge(NEW_NUMBER, false, TAG, TAG)], true],
    ['does not if it has added only one', [merge({}, true), merge(NEW_NUMBER, false, TAG)], 'refused'],
    ['changes an item that it states', [visit({ a: 1 }, { a: 1 }), visit({ a: 2 }, { a: 1 })], 'untagged'],
    ["takes over another patient's item as shown", [CANCEL, CANCEL], 'untagged'],
    ['takes over no other', [visit({}, { a: 1 }, true, 'B'), CANCEL], 'refused'],
  ],
);
