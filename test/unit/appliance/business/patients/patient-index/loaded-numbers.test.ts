import {
  afterConfirmation,
  afterFile,
  afterLiveMessage,
  distrust,
  listChanges,
} from '#appliance/business/patients/patient-index/loaded-numbers.js';
import {
  continueRecord,
  patientOf,
  updatePatient,
  type PatientRecord,
} from '#appliance/business/patients/patient-index/update-patient.js';
import { assert, spec } from '#test/support/spec.js';

type Values = Partial<PatientRecord['values']>;

const [OWN, LOADED, THIRD] = ['13800138000', '13900139000', '13700137000'];
const keyOf = (number: string): string => number.slice(-11);
const recordOf = (values: Values): PatientRecord => ({ values: { id: 'P1', ...values }, statedWallMs: {} });
const withPhones = (...homePhones: string[]) => recordOf({ homePhones });
const trustedOf = (record: PatientRecord) => patientOf(record).phones;
const load = () => distrust(withPhones(OWN, LOADED, THIRD), withPhones(OWN), keyOf);

spec('a number that a file gives to a known patient', (it) => {
  it('is not trusted, even after a second file, an update or a merge', () => {
    const source = { eventWallMs: 1, isCurrent: true, isSecondary: false };
    assert.equal(trustedOf(load()), [OWN]);
    assert.equal(trustedOf(distrust(withPhones(LOADED), load(), keyOf)), []);
    assert.equal(trustedOf(distrust(withPhones(LOADED), recordOf({}), keyOf)), []);
    assert.equal(trustedOf(updatePatient(load(), { id: 'P1', name: '王芳' }, source)), [OWN]);
    assert.equal(trustedOf(continueRecord(load(), { ...recordOf({}), unconfirmedPhones: [] })), [OWN]);
    assert.equal(trustedOf(distrust(load(), withPhones(OWN, LOADED), keyOf)), [OWN]);
  });

  it('is trusted if the patient has it in another form', () => {
    assert.equal(distrust(withPhones(`+86${OWN}`), withPhones(OWN, THIRD), keyOf).unconfirmedPhones, []);
  });

  it('keeps its mark if a file writes it in another form', () => {
    const updated = withPhones(OWN, `+86${LOADED}`);
    assert.equal(trustedOf(afterFile({ ...load(), ...updated }, keyOf)), [OWN]);
    assert.equal(afterFile(updated, keyOf), updated);
  });

  it('is confirmed by a live message that states it in full', () => {
    assert.equal(trustedOf(afterLiveMessage(load(), { id: 'P1', phones: [LOADED, '137****7000'] }, keyOf)), [
      OWN,
      LOADED,
    ]);
    assert.equal(trustedOf(afterLiveMessage(load(), { id: 'P1' }, keyOf)), [OWN]);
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
  const list = (before: Values, after: Values, isFromFile: boolean) =>
    listChanges(recordOf(before), recordOf(after), isFromFile, keyOf);

  it('include a blank that a file fills in, but not one that the HIS fills in', () => {
    assert.equal(list({ birthDate: '1980' }, full, true), [
      'phone',
      'birthDate',
      'idNumber',
      'name',
      'isDeceased',
    ]);
    assert.equal(list({ birthDate: '1980' }, full, false), []);
  });

  it('include every proof of identity that the HIS changes', () => {
    for (const homePhones of [[OWN], [OWN, THIRD, LOADED]])
      assert.equal(list(full, { homePhones, birthDate: '1980-05-18', idNumber: '2' }, false), [
        'phone',
        'birthDate',
        'idNumber',
      ]);
  });

  it('leave out what a file only repeats', () => {
    assert.equal(list(full, full, true), []);
    assert.equal(list({}, { isDeceased: false }, true), []);
  });
});
