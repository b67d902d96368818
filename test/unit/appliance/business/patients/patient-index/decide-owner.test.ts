import {
  decideOwner,
  findOwnIdNumber,
  isKey,
  type Owner,
} from '#appliance/business/patients/patient-index/decide-owner.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { cases } from '#test/support/cases.js';

const ID_NUMBER = '110101198005171233';
const OTHER_NUMBER = '11010519491231002X';
const PATIENT = { id: 'P1', name: '王珅', birthDate: '1980-05-17', idNumber: ID_NUMBER };

cases<string | undefined>('a key', isKey, [
  ['may be a number with leading zeros', '007', true],
  ['may end in zero', '10', true],
  ['may start with a word for nothing', 'NA12', true],
  ['may end with one', 'P-1', true],
  ['is not absent', undefined, false],
  ...['', '  ', '\u200B', '0', '000 000', '０', '-', '--', '***', '""', '+', '-1'].map(
    (text) => [`is not ${JSON.stringify(text)}`, text, false] as const,
  ),
  ...[' NULL ', 'None', 'nil', 'undefined', 'Unknown', 'N/A', 'na', '无', '暂无', '未知', '不详', '空'].map(
    (text) => [`is not the word ${text}`, text, false] as const,
  ),
]);

cases<{ readonly patient?: Patient; readonly holderIds?: readonly string[] }>(
  "a patient's ID number",
  ({ patient = PATIENT, holderIds = ['P1'] }) => findOwnIdNumber(patient, holderIds),
  [
    ['identifies its only holder', {}, ID_NUMBER],
    ['does so in its old form', { patient: { ...PATIENT, idNumber: '110101800517123' } }, ID_NUMBER],
    ['does so with only a year of birth', { patient: { ...PATIENT, birthDate: '1980' } }, ID_NUMBER],
    ['does so without a date of birth', { patient: { id: 'P1', idNumber: ID_NUMBER } }, ID_NUMBER],
    ['does not if it is absent', { patient: { id: 'P1' } }, undefined],
    ['does not if it is mistyped', { patient: { ...PATIENT, idNumber: '110101198005171234' } }, undefined],
    ["does not if it is a parent's", { patient: { ...PATIENT, birthDate: '2026-12-01' } }, undefined],
    ['does not if another patient has it too', { holderIds: ['P1', 'P2'] }, undefined],
  ],
);

cases<Owner & { readonly patient?: Patient; readonly isShared?: true }>(
  'a record',
  ({ patient = PATIENT, isShared, ...owner }) =>
    decideOwner(owner, patient, isShared ? undefined : ID_NUMBER),
  [
    ["is the patient's with the patient ID", { id: 'P1' }, 'own'],
    ["is another's with another ID", { id: 'P11', idNumber: ID_NUMBER, name: '王珅' }, 'other'],
    ["is another's if the ID differs in padding", { id: 'P1', patient: { id: 'P1 ' } }, 'other'],
    ['is unknown without a key', {}, 'unknown'],
    ['is unknown with only the name', { name: '王珅' }, 'unknown'],
    ['is unknown if both IDs stand for none', { id: '0', patient: { id: '0' } }, 'unknown'],
    [
      "is the patient's with the ID number and the name",
      { id: '', idNumber: ID_NUMBER, name: '王 珅' },
      'own',
    ],
    ['is unknown with the ID number alone', { idNumber: ID_NUMBER }, 'unknown'],
    ['is unknown if neither has a name', { idNumber: ID_NUMBER, patient: { id: 'P1' } }, 'unknown'],
    [
      "is unknown with the ID number and a child's name",
      { idNumber: ID_NUMBER, name: '王珅之子' },
      'unknown',
    ],
    [
      'is unknown if the ID number is shared',
      { idNumber: ID_NUMBER, name: '王珅', isShared: true },
      'unknown',
    ],
    ["is a namesake's with another ID number", { idNumber: OTHER_NUMBER, name: '王珅' }, 'other'],
  ],
);
