import { findConfidant, isRated } from '#appliance/business/channels/programmes/model/anonymity.js';
import { cases } from '#test/support/cases.js';

const MAP = {
  allClinics: ['centre'],
  clinics: [
    { code: 'CARD', name: '', departments: ['cardiology', 'nursing'] },
    { code: 'NEUR', name: '', departments: ['neurology'] },
  ],
};
const purpose = 'satisfaction' as const;

cases<readonly [responsible: string, asked: string, purpose?: 'clinical']>(
  'whether a programme rates a department',
  ([department, asked, own = purpose]) => isRated(MAP, { purpose: own, department }, asked),
  [
    ['a hospital-wide programme rates each department with a ward', ['centre', 'neurology'], true],
    ['the service centre has no ward', ['centre', 'centre'], false],
    ['the complaints office has no ward', ['centre', 'complaints'], false],
    ["a department's own programme rates it", ['cardiology', 'cardiology'], true],
    ['it rates a department that shares the ward', ['cardiology', 'nursing'], true],
    ['it does not rate a department with other wards', ['cardiology', 'neurology'], false],
    ['a clinical programme rates no department', ['cardiology', 'cardiology', 'clinical'], false],
  ],
);

cases<readonly [responsible: string, chosen: string, allClinics: string[]]>(
  'the department that gets a low score',
  ([department, lowScoreDepartment, allClinics]) =>
    findConfidant({ ...MAP, allClinics }, { purpose, department, lowScoreDepartment }),
  [
    ['is the chosen one if it is not rated', ['centre', 'complaints', ['centre']], 'complaints'],
    [
      'is the responsible one if the chosen one is rated',
      ['centre', 'neurology', ['other', 'centre']],
      'centre',
    ],
    ['is one that serves all clinics if both are rated', ['cardiology', 'nursing', ['centre']], 'centre'],
    ['is missing if every candidate is rated', ['cardiology', 'nursing', ['cardiology']], undefined],
  ],
);
