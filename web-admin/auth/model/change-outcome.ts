/** What has become of a change that was sent again after its approval. Pure. */

export const CHANGE_OUTCOMES = ['applied', 'lapsed', 'failed'] as const;
export type ChangeOutcome = (typeof CHANGE_OUTCOMES)[number];

/** The last two mean that the change now differs from what the approver has seen. */
const LAPSED = ['PANEL_CONFLICT', 'CONFIG_CONFLICT', 'PANEL_APPROVAL_REQUIRED', 'CONFIG_WEAKENS_CHECK'];

/**
 * @param isUsed The work under the approval has succeeded, for this request or for the requester's own repetition.
 * @returns Undefined if the change is to be sent again later.
 */
export function decideOutcome(
  error: { readonly code: string } | undefined,
  isUsed: boolean,
): ChangeOutcome | undefined {
  if (error === undefined || isUsed) return 'applied';
  if (error.code === 'PANEL_BUSY') return undefined;
  return LAPSED.includes(error.code) ? 'lapsed' : 'failed';
}
