import { summaryOf } from '#web-admin/features/patients/screen-pop/model/mask-patient.js';
import { cases } from '#test/support/cases.js';

const PATIENT = {
  id: 'P0012301',
  name: '王珅',
  sex: 'female',
  birthDate: '1980-05-17',
  idNumber: '110101198005170024',
  phones: ['13800130901'],
};
const SHOWN = {
  ref: 'ref',
  name: '王珅',
  sex: 'female',
  age: 46,
  patientId: 'P0****01',
  idNumber: '11**************24',
  phones: ['138****0901'],
  isVerified: true,
  isMatched: false,
};
const UNKNOWN = {
  name: undefined,
  sex: undefined,
  birthDate: undefined,
  idNumber: undefined,
  phones: undefined,
};

cases(
  'what an agent sees of a patient without a grant',
  (patient: object) =>
    summaryOf({ ref: 'ref', patient: { ...PATIENT, ...patient }, isVerified: true } as never, '2027-01-09'),
  [
    ['has masked numbers, and the age instead of the date of birth', {}, SHOWN],
    ['has an age of 0 for a newborn', { birthDate: '2027-01-01' }, { ...SHOWN, age: 0 }],
    ['has no age if only the year of birth is known', { birthDate: '1980' }, { ...SHOWN, age: null }],
    [
      'has no age if the date of birth is in the future',
      { birthDate: '2029-05-17' },
      { ...SHOWN, age: null },
    ],
    ['has a death and no age', { isDeceased: true }, { ...SHOWN, age: null, isDeceased: true }],
    [
      'has the date of death if that is known',
      { isDeceased: true, deathDate: '2026-12-01' },
      { ...SHOWN, age: null, isDeceased: true, deathDate: '2026-12-01' },
    ],
    [
      'invents nothing that the record lacks',
      UNKNOWN,
      { ...SHOWN, name: '', sex: null, age: null, idNumber: '', phones: [] },
    ],
  ],
);
