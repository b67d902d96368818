import type { StatedPatient } from '#appliance/business/patients/connectors/his-adapter.js';
import {
  joinRecords,
  patientOf,
  updatePatient,
  type PatientRecord,
} from '#appliance/business/patients/patient-index/update-patient.js';
import { assert, spec } from '#test/support/spec.js';

const [OLD, NEW, WORK] = ['13800138000', '13900139000', '13700137000'];
const SECONDARY = { isSecondary: true };

function update(
  record: PatientRecord | undefined,
  stated: Omit<StatedPatient, 'id'>,
  eventWallMs: number,
  { isCurrent = false, isSecondary = false } = {},
): PatientRecord {
  return updatePatient(record, { id: 'P1', ...stated }, { eventWallMs, isCurrent, isSecondary });
}

const KNOWN = update(
  undefined,
  { phones: [OLD], birthDate: '1980-05-17', isDeceased: false, authority: 'HIS', idType: 'MR' },
  100,
);

spec("a patient's record", (it) => {
  it('takes a number from a current event or answer, but not from a late event or a secondary source', () => {
    const stated = { phones: [NEW] };
    const answered = update(KNOWN, stated, 50, { isCurrent: true });
    for (const record of [update(KNOWN, stated, 100), answered, update(answered, { phones: [OLD] }, 99)])
      assert.equal(patientOf(record).phones, [NEW]);
    for (const record of [update(KNOWN, stated, 99), update(KNOWN, stated, 200, SECONDARY)])
      assert.equal(patientOf(record).phones, [OLD]);
  });

  it('lets even an older registration replace what a secondary source has filled in', () => {
    const filled = update(KNOWN, { name: '王方' }, 300, SECONDARY);
    assert.equal([filled.values.name, update(filled, { name: '王芳' }, 200).values.name], ['王方', '王芳']);
  });

  it('takes a death from a secondary source, but nothing else with it and no revocation', () => {
    const dead = update(KNOWN, { isDeceased: true, phones: [NEW] }, 200, SECONDARY);
    assert.equal([dead.values.isDeceased, patientOf(dead).phones], [true, [OLD]]);
    assert.is(update(dead, { isDeceased: false }, 300, SECONDARY).values.isDeceased, true);
    assert.is(update(dead, { isDeceased: false }, 199).values.isDeceased, true);
  });

  it('loses a cleared number, and keeps a masked one only if both ends fit', () => {
    const after = (...phones: string[]) => update(KNOWN, { phones }, 200).values.homePhones;
    assert.equal([after(), after('无'), after('138****8000', NEW)], [[], [OLD], [OLD, NEW]]);
    assert.equal(after('138****8001', '136****8000', NEW), [NEW]);
    assert.equal(patientOf(update(KNOWN, { phonesByKind: { work: [WORK] } }, 200)).phones, [OLD, WORK]);
  });

  it('keeps a full date of birth against a year that agrees', () => {
    const after = (birthDate: string) => update(KNOWN, { birthDate }, 200).values.birthDate;
    assert.equal([after('1980'), after('1981')], ['1980-05-17', '1981']);
  });

  it('keeps its authority and ID type, and gains neither from a secondary source', () => {
    const other = { authority: 'LIS', idType: 'PI' };
    const kept = update(KNOWN, other, 200);
    const bare = update(update(undefined, {}, 100), other, 200, SECONDARY);
    assert.equal(
      [kept.authority, kept.idType, bare.authority, bare.idType],
      ['HIS', 'MR', undefined, undefined],
    );
  });

  it("is joined with another site's by the latest event of each field, and a death wins a tie", () => {
    const dead = update(KNOWN, { isDeceased: true }, 200);
    for (const [wallMs, isDeceased] of [
      [199, true],
      [200, true],
      [201, false],
    ] as const) {
      const alive = update(KNOWN, { isDeceased: false, phones: [NEW] }, wallMs);
      for (const { values, statedWallMs } of [joinRecords(dead, alive), joinRecords(alive, dead)])
        assert.equal(
          [values.isDeceased, values.homePhones, statedWallMs.homePhones],
          [isDeceased, [NEW], wallMs],
        );
    }
  });
});
