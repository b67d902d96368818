import { judgeListed, type ListedFacts } from '#appliance/business/channels/programmes/model/judge-listed.js';
import { cases } from '#test/support/cases.js';

const FACTS = {
  name: '王珅',
  isInScope: true,
  isDeceased: false,
  hasNumber: true,
  isSampled: true,
  earlier: [],
};
const ENDED = { endReason: 'stopped', isCurrent: 0 } as const;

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
    ['of a patient who has declined', { earlier: [ENDED, { ...ENDED, endReason: 'declined' }] }, 'declined'],
    ['of an enrolled patient', { earlier: [ENDED, { endReason: null, isCurrent: 1 }] }, 'unchanged'],
    ['of a patient whom staff have taken out before', { earlier: [ENDED] }, 'add'],
    ['outside the sample', { isSampled: false }, 'unchanged'],
    ['without a number', { hasNumber: false }, 'noNumber'],
  ],
);
