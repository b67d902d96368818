/** Decides what a respondent may see of a questionnaire. Nothing clinical is shown without a verified session. Pure. */
import { sha256Of } from '#cluster/base/sha256.js';
import type { ProgrammeTask } from '#cluster/contracts/programmes.js';
import { progressOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Contact } from '../contact-store.js';
import type { ProgrammeChannel } from './codes.js';
import { isClinical } from './plan.js';

/** Who is answering. `secret` is a browser's random value, a call ID or an account name. */
export interface Respondent {
  readonly channel: ProgrammeChannel;
  readonly secret: string;
  readonly language: 'zh' | 'en';
}

export type Step =
  | { readonly kind: Exclude<ProgrammeTask['step'], 'question'> }
  | { readonly kind: 'question'; readonly question: Question };

/** For the patient, and again for the agents, so that a stranger who locks the link does not end the follow-up. */
const FAILURES_MAX = 5;

export const hashOf = ({ channel, secret }: Respondent): string => sha256Of(`${channel} ${secret}`);

/** Returns what this respondent may see now. */
export function stepOf(contact: Contact, respondent: Respondent, nowWallMs: number): Step {
  const { plan, answers, sessionUntilWallMs } = contact;
  const hasSession = sessionUntilWallMs > nowWallMs;
  const isOpen = contact.state === 'open' && contact.endReason === null;
  const hasExpired = contact.expiresWallMs <= nowWallMs;
  if (isClinical(plan) && (contact.sessionHash !== hashOf(respondent) || !hasSession)) {
    if (!isOpen || hasExpired) return { kind: 'closed' };
    const failures = respondent.channel === 'agent' ? contact.agentFailures : contact.failures;
    return { kind: failures >= FAILURES_MAX ? 'locked' : 'identify' };
  }
  const { next, level } = progressOf(plan, answers);
  if (next !== undefined)
    return isOpen && (hasSession || !hasExpired) ? { kind: 'question', question: next } : { kind: 'closed' };
  // Any holder of the phone can open a satisfaction questionnaire, so its end does not show how it was answered.
  const isShown = isClinical(plan) || (level === 'emergency' && hasSession);
  return { kind: level !== 'normal' && isShown ? level : 'done' };
}
