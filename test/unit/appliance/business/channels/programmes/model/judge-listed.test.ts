import { judgeListed, type ListedFacts } from '#appliance/business/channels/programmes/model/judge-listed.js';
import { cases } from '#test/support/cases.js';

const FACTS = {
  name: '王珅',
  isInScope: true,
  isDeceased: false,
  isInHospital: false,
  hasNumber: true,
  isSampled: true,
  isEnrolled: false,
  endReason: null,
};

cases<Partial<ListedFacts> | undefined>(
  'a row of a list',
  (changes) => judgeListed('王 珅', changes && { ...FACTS, ...changes }),
  [
    ['with the ID and the name of a patient', {}, 'add'],
    ['with an unknown ID', undefined, 'unknown'],
    ['with a name that only sounds alike', { name: '王申' }, 'unknown'],
    ['whose record has no name', { name: undefined }, 'unknown'],
    ["of another department's patient, even a dead one", { isInScope: false, isDeceased: true }, 'unknown'],
    ['of a dead patient', { isDeceased: true }, 'deceased'],
    ['of a patient who has declined', { endReason: 'declined' }, 'declined'],
    ['of a patient who has opted out', { endReason: 'optedOut', isEnrolled: true }, 'optedOut'],
    ['of a patient who is reported dead', { endReason: 'reportedDead' }, 'reportedDead'],
    ['whose number is reported to be wrong', { endReason: 'wrongNumber' }, 'wrongNumber'],
    ['of an enrolled patient', { isEnrolled: true, endReason: 'superseded' }, 'enrolled'],
    ['of a patient whom another programme has asked', { endReason: 'superseded' }, 'superseded'],
    ['of a patient who is in hospital', { isInHospital: true }, 'inHospital'],
    ['outside the sample', { isSampled: false }, 'notSampled'],
    ['without a number', { hasNumber: false }, 'noNumber'],
  ],
);
