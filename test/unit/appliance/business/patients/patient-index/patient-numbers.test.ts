import {
  afterConfirmation,
  afterMessage,
  listChanges,
  listNewProofs,
} from '#appliance/business/patients/patient-index/patient-numbers.js';
import {
  continueRecord,
  patientOf,
  updatePatient,
  type PatientRecord,
} from '#appliance/business/patients/patient-index/update-patient.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

type Values = Partial<PatientRecord['values']>;

const [OWN, LOADED, THIRD] = ['13800138000', '13900139000', '13700137000'];
const keyOf = (number: string): string => number.slice(-11);
const recordOf = (values: Values): PatientRecord => ({ values: { id: 'P1', ...values }, statedWallMs: {} });
const withPhones = (...homePhones: string[]) => recordOf({ homePhones });
const trustedOf = (record: PatientRecord) => patientOf(record).phones;
const load = () => ({ ...withPhones(OWN, LOADED, THIRD), unconfirmedPhones: [LOADED, THIRD] });

spec('a number that release 1.3.0 has marked as unconfirmed', (it) => {
  it('is not trusted, even after an update or a merge', () => {
    const source = { eventWallMs: 1, isCurrent: true, isSecondary: false };
    assert.equal(trustedOf(load()), [OWN]);
    assert.equal(trustedOf(updatePatient(load(), { id: 'P1', name: '王芳' }, source)), [OWN]);
    assert.equal(trustedOf(continueRecord(load(), { ...recordOf({}), unconfirmedPhones: [] })), [OWN]);
  });

  it('is confirmed by a message that states it in full', () => {
    assert.equal(trustedOf(afterMessage(load(), { id: 'P1', phones: [LOADED, '137****7000'] }, keyOf)), [
      OWN,
      LOADED,
    ]);
    assert.equal(trustedOf(afterMessage(load(), { id: 'P1' }, keyOf)), [OWN]);
  });

  it('is confirmed by an agent, and added if the record lacks it', () => {
    assert.equal(trustedOf(afterConfirmation(load(), `+86${LOADED}`, keyOf)), [OWN, LOADED]);
    assert.equal(trustedOf(afterConfirmation(withPhones(OWN), LOADED, keyOf)), [OWN, LOADED]);
    assert.equal(trustedOf(afterConfirmation(recordOf({}), LOADED, keyOf)), [LOADED]);
  });
});

spec("the changes in a patient's access report", (it) => {
  const full = {
    homePhones: [OWN, THIRD],
    birthDate: '1980-05-17',
    idNumber: '1',
    name: '王芳',
    isDeceased: true,
  };
  const list = (before: Values, after: Values) => listChanges(recordOf(before), recordOf(after), keyOf);

  it('leave out what the HIS fills in or repeats', () => {
    assert.equal(list(full, full), []);
    assert.equal(list({ birthDate: '1980' }, full), []);
  });

  it('include every proof of identity that the HIS changes', () => {
    for (const homePhones of [[OWN], [OWN, THIRD, LOADED]])
      assert.equal(list(full, { homePhones, birthDate: '1980-05-18', idNumber: '2' }), [
        'phone',
        'birthDate',
        'idNumber',
      ]);
  });
});

const BORN = recordOf({ birthDate: '1980-05-17', idNumber: '11010119800517123X' });

cases(
  'what could newly pass as the patient',
  ([before, after]: readonly [PatientRecord, PatientRecord]) => listNewProofs(before, after, keyOf).join(),
  [
    ['a further number, masked', [withPhones(OWN), withPhones(OWN, THIRD)], 'phone 137****7000'],
    ['a first number', [recordOf({}), recordOf({ workPhones: [THIRD] })], 'phone 137****7000'],
    ['a number that was unconfirmed', [load(), withPhones(THIRD)], 'phone 137****7000'],
    ['not the same number written differently', [withPhones(OWN), withPhones(`+86${OWN}`)], ''],
    ['another date of birth', [BORN, recordOf({ birthDate: '1980-05-18' })], 'birthDate'],
    ['values that were blank', [recordOf({}), BORN], 'birthDate,idNumber'],
    ['not the same values', [BORN, BORN], ''],
    ['not a value that is cleared or left out', [BORN, recordOf({ birthDate: '' })], ''],
    ['another name', [recordOf({ name: '王芳' }), recordOf({ name: '李弢' })], 'name'],
  ],
);
