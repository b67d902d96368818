import type { Contact } from '#appliance/business/channels/programmes/contact-store.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { hashOf, stepOf, type Respondent } from '#appliance/business/channels/programmes/model/step.js';
import { cases } from '#test/support/cases.js';

const NOW = 100;
const BROWSER: Respondent = { channel: 'link', secret: 's', language: 'zh' };
const PLAN = {
  ...EXAMPLE_PLANS.get('example-hypertension')!,
  questions: [{ id: 'q', kind: 'comment', texts: { zh: '其他' } }],
} as const;
const RATED = { plan: { ...PLAN, purpose: 'satisfaction' }, sessionHash: null } as const;
const answered = (level: 'normal' | 'worrying' | 'emergency') =>
  ({ state: 'answered', answers: [{ questionId: 'q', value: '头晕', level }] }) as const;

cases<Partial<Contact> & { readonly by?: Partial<Respondent> }>(
  'what a respondent may see',
  ({ by, ...changes }) => {
    const session = {
      sessionHash: hashOf(BROWSER),
      sessionUntilWallMs: NOW + 1,
      failures: 0,
      agentFailures: 0,
    };
    const contact = {
      plan: PLAN,
      answers: [],
      state: 'open',
      endReason: null,
      expiresWallMs: NOW + 1,
      ...session,
      ...changes,
    };
    return stepOf(contact as Contact, { ...BROWSER, ...by }, NOW).kind;
  },
  [
    ['after the verification', {}, 'question'],
    ['before it', { sessionHash: null }, 'identify'],
    ['in another browser', { by: { secret: 't' } }, 'identify'],
    ['with the same secret on another channel', { by: { channel: 'call' } }, 'identify'],
    ['after the session', { sessionUntilWallMs: NOW }, 'identify'],
    ['after four wrong dates', { sessionHash: null, failures: 4 }, 'identify'],
    ['after five', { sessionHash: null, failures: 5 }, 'locked'],
    ["as an agent, after five of a stranger's", { by: { channel: 'agent' }, failures: 5 }, 'identify'],
    ["as an agent, after five of the agents'", { by: { channel: 'agent' }, agentFailures: 5 }, 'locked'],
    ['after a death', { endReason: 'deceased' }, 'closed'],
    ['unverified, before the invitation', { sessionHash: null, state: 'scheduled' }, 'closed'],
    ['unverified, after the expiry', { sessionHash: null, expiresWallMs: NOW }, 'closed'],
    ['in a session that outlasts the expiry', { expiresWallMs: NOW }, 'question'],
    ['after normal answers', answered('normal'), 'done'],
    ['after a worrying answer', answered('worrying'), 'worrying'],
    ['of satisfaction, unverified', { ...RATED, sessionUntilWallMs: 0 }, 'question'],
    ['of satisfaction, after the expiry', { ...RATED, sessionUntilWallMs: 0, expiresWallMs: NOW }, 'closed'],
    ['of satisfaction, after a low score', { ...RATED, ...answered('worrying') }, 'done'],
    ['of satisfaction, after an emergency', { ...RATED, ...answered('emergency') }, 'emergency'],
    [
      'of satisfaction, long after an emergency',
      { ...RATED, ...answered('emergency'), sessionUntilWallMs: 0 },
      'done',
    ],
  ],
);
