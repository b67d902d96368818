/** The outcome of a clinic cancellation for one appointment. Pure. */
import type { RecipientResult, RecipientState } from '#cluster/schema/campaign-states.js';

/** All but `pending` are final. `notNeeded`: the patient has died or has another appointment, or the notice was withdrawn. */
export const NOTICE_OUTCOMES = ['pending', 'acknowledged', 'unreachable', 'notNeeded'] as const;
export type NoticeOutcome = (typeof NOTICE_OUTCOMES)[number];

const BY_STATE: Readonly<Record<RecipientState, NoticeOutcome>> = {
  waiting: 'pending',
  queued: 'pending',
  sent: 'pending',
  delivered: 'acknowledged',
  failed: 'unreachable',
  unknown: 'unreachable',
  cancelled: 'notNeeded',
};

export function noticeOutcomeOf(recipient: {
  readonly state: RecipientState;
  readonly result: RecipientResult | null;
}): NoticeOutcome {
  return recipient.result === 'held' ? 'pending' : BY_STATE[recipient.state];
}
