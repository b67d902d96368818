import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import {
  afterConfirmation,
  afterMessage,
  findItemPhones,
  keepNumbersWithItems,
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

cases(
  'the numbers for messages about an item',
  ([item, card]: readonly [Parameters<typeof findItemPhones>[0], string[] | undefined]) =>
    findItemPhones(item, card, [LOADED]),
  [
    ['are those given for the booking', [{ phones: [THIRD], messagePhones: [OWN] }, undefined], [THIRD]],
    ['even if the card has one', [{ phones: [THIRD] }, [OWN]], [THIRD]],
    ['else those of its message', [{ phones: [], messagePhones: [THIRD] }, undefined], [THIRD]],
    ['unless the own record has one', [{ messagePhones: [THIRD] }, [OWN]], undefined],
    ['or has cleared it', [{ messagePhones: [THIRD] }, []], undefined],
    ["are the card's unconfirmed ones for an item of release 1.3", [{}, undefined], [LOADED]],
    ['but not for a later item', [{ messagePhones: [] }, undefined], undefined],
  ],
);

const sent = (phones: string[], more = {}): HisEvent => ({
  kind: 'patient',
  patient: { id: 'P1', phones },
  isSecondary: true,
  ...more,
});
const booking = (status: 'booked' | 'cancelled', patientId = 'P1'): HisEvent => ({
  kind: 'appointment',
  patientId,
  appointment: { id: 'A1', status },
});

cases(
  'the number of a message',
  (events: readonly HisEvent[]) => JSON.stringify(keepNumbersWithItems(events)[1]).includes('messagePhones'),
  [
    ['stays with its booking', [sent([THIRD]), booking('booked')], true],
    [
      'stays with its discharge',
      [sent([THIRD]), { kind: 'encounter', patientId: 'P1', encounter: { id: 'V1' } }],
      true,
    ],
    ['does not redirect a cancellation', [sent([THIRD]), booking('cancelled')], false],
    ["does not reach another patient's booking", [sent([THIRD]), booking('booked', 'P2')], false],
    ['replaces none if it is masked', [sent(['137****7000']), booking('booked')], false],
    [
      "is the card's if the message is the own record",
      [sent([OWN], { isSecondary: false }), booking('booked')],
      false,
    ],
  ],
);

spec('a number that release 1.3 has taken from another record', (it) => {
  const inherited = {
    ...recordOf({ homePhones: [LOADED, THIRD], workPhones: [OWN] }),
    statedWallMs: { homePhones: 0, workPhones: 5 },
  };

  it('is trusted only once an agent has confirmed that very number', () => {
    assert.equal(trustedOf(inherited), [OWN]);
    assert.equal(trustedOf(afterConfirmation(inherited, LOADED, keyOf)), [LOADED, OWN]);
  });

  it('is neither replaced nor confirmed by a further such record', () => {
    const source = { eventWallMs: 9, isCurrent: true, isSecondary: true };
    const record = updatePatient(inherited, { id: 'P1', phones: [LOADED] }, source);
    assert.equal([trustedOf(record), record.values.homePhones], [[OWN], [LOADED, THIRD]]);
  });
});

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
