import {
  findConfidant,
  isRated,
  listRated,
  routeLowScore,
} from '#appliance/business/channels/programmes/model/anonymity.js';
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

cases<readonly [responsible: string, purpose?: 'clinical']>(
  'the departments that a programme rates',
  ([department, own = purpose]) => listRated(MAP, { purpose: own, department }).join(),
  [
    ['are all with a ward for a hospital-wide programme', ['centre'], 'cardiology,nursing,neurology'],
    ["are those that share a ward for a department's own", ['nursing'], 'cardiology,nursing'],
    ['are none for a clinical programme', ['centre', 'clinical'], ''],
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

cases<{ readonly departmentId?: string; readonly percent: number }>(
  'whether a survey after a call rates the pharmacy',
  (rule) => isRated(MAP, { purpose, department: '', rules: [{ channel: 'call', ...rule }] }, 'pharmacy'),
  [
    ['under a rule for all departments', { percent: 1 }, true],
    ['under its own rule', { departmentId: 'pharmacy', percent: 100 }, true],
    ["under another department's rule", { departmentId: 'centre', percent: 100 }, false],
    ['under a rule that samples no call', { percent: 0 }, false],
  ],
);

cases<Parameters<typeof routeLowScore>>(
  'the low score of a call',
  (given) => Object.values(routeLowScore(...given)).join(),
  [
    ['goes to the chosen department', ['pharmacy', 'centre', 'office'], 'complaint,centre'],
    ['goes to the complaints office by default', ['pharmacy', undefined, 'office'], 'complaint,office'],
    [
      'goes to the office if it rates the chosen department',
      ['centre', 'centre', 'office'],
      'complaint,office',
    ],
    ['has no department on a site without an office', ['pharmacy', undefined, ''], 'complaint,'],
    ['is no complaint if it rates the office', ['office', 'centre', 'office'], 'request,centre'],
    ['has no department if it rates the only candidate', ['office', undefined, 'office'], 'request,'],
  ],
);
