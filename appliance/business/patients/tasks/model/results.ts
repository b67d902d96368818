/** The results that an agent can record for a task, and which of them need an answered call. Pure. */

export const TASK_RESULTS = [
  'handled',
  'confirmed',
  'declined',
  'reached',
  'noAnswer',
  'busy',
  'wrongNumber',
  'doNotContact',
  'deceased',
  'release',
] as const;
export type TaskResult = (typeof TASK_RESULTS)[number];

/** These report what someone has said on the phone, and they end the attempts. */
const SPOKEN_RESULTS: readonly TaskResult[] = [
  'confirmed',
  'declined',
  'reached',
  'wrongNumber',
  'doNotContact',
  'deceased',
];

export function needsAnsweredCall(result: TaskResult | undefined): boolean {
  return SPOKEN_RESULTS.some((spoken) => spoken === result);
}

/**
 * Whether a result reports what the patient has said although no call was answered. In every call list, such a result ends the agents' attempts and goes to a
 * supervisor in a ticket. It changes nothing else: not the HIS, the do-not-contact list or a follow-up plan.
 */
export function lacksProof(result: TaskResult | undefined, hasSpoken: boolean): boolean {
  return !hasSpoken && needsAnsweredCall(result);
}
