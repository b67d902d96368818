/** Decides what follows an automatic call that has ended before its questionnaire. Pure. */
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Contact } from '../contact-store.js';
import { PROGRAMME_CHANNELS } from './codes.js';
import { isClinical } from './plan.js';

/**
 * - `noAnswer`: a mailbox, a screening assistant or silence.
 * - `needsPerson`: the callee was not understood, could not be verified, or has asked for a person, or a fault has ended the call.
 * - `unconfirmedFlag`: a flagged answer was heard, and its read-back was not confirmed.
 * - `doubt`: a death, a wrong number or a refusal was heard and not confirmed, or the call went to the emergency seats.
 */
export type CallOutcome =
  | 'later'
  | 'noAnswer'
  | 'relative'
  | 'needsPerson'
  | 'unconfirmedFlag'
  | 'doubt'
  | 'wrongNumber'
  | 'died'
  | 'declined'
  | 'doNotCall';

type Called = Pick<Contact, 'state' | 'step' | 'problem' | 'deferrals' | 'expiresWallMs'> & {
  readonly plan: Parameters<typeof isClinical>[0];
};

const LATER_MS = 3 * HOUR_MS;
const DEFERRALS_MAX = 2;

/** Returns the changes to the contact. The outcomes that end its enrolment have none, and neither has a repeated one. */
export function decideAfterCall(contact: Called, outcome: CallOutcome, nowWallMs: number): Partial<Contact> {
  const { state, step, problem, deferrals, expiresWallMs, plan } = contact;
  if (state !== 'open' || problem === 'doubt') return {};
  const noMoreInvitations = { step: PROGRAMME_CHANNELS.length, dueWallMs: expiresWallMs };
  if (outcome === 'doubt') return { ...noMoreInvitations, problem: outcome, agentDueWallMs: null };
  if (problem !== null) return {};
  switch (outcome) {
    case 'later': {
      const dueWallMs = nowWallMs + LATER_MS;
      return deferrals < DEFERRALS_MAX && dueWallMs < expiresWallMs
        ? { problem: outcome, step: step - 1, deferrals: deferrals + 1, dueWallMs }
        : { problem: outcome };
    }
    case 'noAnswer':
      return { problem: outcome };
    case 'relative':
    case 'needsPerson':
    case 'unconfirmedFlag': {
      const reason = { problem: outcome === 'relative' ? outcome : 'needsPerson' } as const;
      return isClinical(plan)
        ? { ...reason, ...noMoreInvitations, channel: 'agent', agentDueWallMs: nowWallMs }
        : reason;
    }
    case 'wrongNumber':
    case 'died':
    case 'declined':
    case 'doNotCall':
      return {};
  }
}
