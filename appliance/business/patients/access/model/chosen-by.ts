/** Decides who has chosen the patient of a contact (ADR 95). Pure. */
import type { PatientCard } from '#cluster/contracts/business.js';
import type { Conversation } from '#cluster/contracts/conversations.js';

/**
 * - `patient`: the number has contacted the hospital, and this is that contact or its return. Only this value shows
 *   every clinic and permits break-glass.
 * - `list`: a campaign or a follow-up plan has selected the number.
 * - `agent`: everything else, such as a search, a dialled or typed number, and an origin that is not known. It counts
 *   against the limit of searches.
 */
export type ChosenBy = 'patient' | 'list' | 'agent';

/**
 * The other party opens every conversation but one: an alarming answer to a follow-up question, which a nurse may have
 * entered. Only the patient can ask for a callback in it.
 */
export function decideConversationChoice({ id, callback }: Pick<Conversation, 'id' | 'callback'>): ChosenBy {
  const hasAsked = callback !== null && callback !== 'offered';
  return id.startsWith('follow-up-') && !hasAsked ? 'list' : 'patient';
}

/**
 * @param ofNumber Who has chosen the contact's number.
 * @param found The patients to whom the contact has led, without a search.
 */
export function decideCardChoice(
  ofNumber: ChosenBy,
  found: readonly PatientCard[],
  card: PatientCard | undefined,
): ChosenBy {
  if (card?.isVerified === true) return 'patient';
  return card === undefined || found.includes(card) ? ofNumber : 'agent';
}
