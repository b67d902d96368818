import { decideOverlap, mayOverlap } from '#appliance/business/channels/programmes/model/decide-overlap.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import type { Plan } from '#appliance/business/channels/programmes/schemas.js';
import { cases } from '#test/support/cases.js';

type Compared = Parameters<typeof decideOverlap>[0];
type Changes = Partial<Omit<Compared, 'plan'>> & { readonly plan?: Partial<Plan> };

const NOW = 150;
const PLAN: Plan = {
  ...EXAMPLE_PLANS.get('example-hypertension')!,
  department: 'd',
  reportsUnreached: false,
};
const INVITED = { state: 'open', step: 1, channel: 'link', dueWallMs: 170 } as const;
const EXHAUSTED = { ...INVITED, dueWallMs: 200, plan: { channels: ['link'] } } as const;

const contact = (id: string, { plan, ...changes }: Changes = {}): Compared => ({
  id,
  planId: id,
  plan: { ...PLAN, ...plan },
  state: 'scheduled',
  step: 0,
  channel: null,
  problem: null,
  enrolledWallMs: 10,
  opensWallMs: 100,
  expiresWallMs: 200,
  dueWallMs: 110,
  answeredWallMs: null,
  ...changes,
});

cases<Changes>(
  'a clinical contact, when another programme of the patient',
  (other) => {
    const { verdict, tried, isReported } = decideOverlap(contact('m'), [contact('a', other)], NOW);
    return [verdict, ...tried, ...(isReported ? ['reported'] : [])].join(' ');
  },
  [
    ['is the same and has the lower ID', {}, 'wait'],
    ['has the higher ID', { id: 'z' }, 'ask'],
    ['has enrolled the patient earlier', { id: 'z', enrolledWallMs: 9 }, 'wait'],
    ['has enrolled the patient later', { enrolledWallMs: 11 }, 'ask'],
    ['has opened earlier', { id: 'z', enrolledWallMs: 11, opensWallMs: 99 }, 'wait'],
    ['has opened later', { opensWallMs: 101 }, 'ask'],
    ['has opened later, but has invited the patient', { ...INVITED, opensWallMs: NOW }, 'wait link'],
    ['has not opened yet', { ...INVITED, opensWallMs: NOW + 1 }, 'ask'],
    ['waits for the reply to its last channel', { ...EXHAUSTED, dueWallMs: 199 }, 'wait link'],
    ['has no channel left', EXHAUSTED, 'ask link'],
    [
      'is waiting itself, with nothing left',
      { ...EXHAUSTED, dueWallMs: 199, problem: 'askedElsewhere' },
      'ask link',
    ],
    ['has given the patient to the agents', { ...EXHAUSTED, step: 3, channel: 'agent' }, 'ask link agent'],
    ['has heard something doubtful', { ...EXHAUSTED, problem: 'doubt' }, 'wait link'],
    ['cannot send its link', { problem: 'noSms' }, 'ask'],
    ['has all answers', { state: 'answered', answeredWallMs: 100 }, 'answered'],
    ['had them before this one opened', { state: 'answered', answeredWallMs: 99 }, 'ask'],
    ['has expired on the same occasion', { ...INVITED, state: 'missed', expiresWallMs: NOW }, 'ask link'],
    [
      'has expired on an earlier one',
      { ...INVITED, state: 'missed', opensWallMs: 99, expiresWallMs: NOW },
      'ask',
    ],
    ['has been ended', { ...INVITED, state: 'cancelled' }, 'ask'],
    ['is a duplicate itself', { ...INVITED, state: 'duplicate' }, 'ask'],
    ['is this programme', { planId: 'm' }, 'ask'],
    ['is about satisfaction', { plan: { purpose: 'satisfaction' } }, 'ask'],
    ['has other questions', { plan: { questions: PLAN.questions.slice(1) } }, 'ask'],
    ['flags another total', { plan: { worryingScore: 99 } }, 'ask'],
    [
      'has stored its fields in another order',
      { plan: { questions: PLAN.questions.map(({ id, ...rest }) => ({ ...rest, id })) } },
      'wait',
    ],
    ['reports the unreached to the same nurses', { plan: { reportsUnreached: true } }, 'wait reported'],
    ['reports them to other nurses', { plan: { reportsUnreached: true, department: 'e' } }, 'wait'],
    ['reports them, but comes second', { id: 'z', plan: { reportsUnreached: true } }, 'ask'],
  ],
);

cases<Partial<Plan>>(
  'the warning of an overlap with a programme',
  (changes) => mayOverlap({ ...PLAN, diagnoses: ['I50.9'] }, { ...PLAN, ...changes }),
  [
    ['for all patients', {}, true],
    ['for a wider diagnosis', { diagnoses: ['J18', 'i5'] }, true],
    ['for a narrower one', { diagnoses: ['I5091'] }, true],
    ['for another one', { diagnoses: ['I10'] }, false],
    ['with one of the questions', { questions: PLAN.questions.slice(0, 1) }, true],
    ['with other questions', { questions: EXAMPLE_PLANS.get('example-inpatient')!.questions }, false],
    ['about satisfaction', { purpose: 'satisfaction' }, false],
  ],
);
