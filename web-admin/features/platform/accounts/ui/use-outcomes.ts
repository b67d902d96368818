/** Tracks the outcomes of the user's requests, which the menu flags until the user opens the page that shows them. */
import { useEffect } from 'react';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';

/**
 * Returns the number of a page's outcomes that the user has not seen.
 * @param storageKey Local storage holds only IDs, because it persists after the user has logged out.
 * @param isListed Whether the page shows requests of this kind.
 */
export function useOutcomes(
  storageKey: string,
  isListed: (kind: string) => boolean,
  isShown: boolean,
): number {
  const { account } = useSite();
  const approvals = useLivePart(({ snapshot }) => snapshot?.approvals);
  const ids = (approvals ?? [])
    .filter(({ state, requestedBy }) => state !== 'pending' && requestedBy === account.accountId)
    .filter(({ kind }) => isListed(kind))
    .map(({ approvalId }) => approvalId);
  const text = ids.join(' ');
  useEffect(() => {
    // This overwrites the IDs of other users of this browser. At worst they are notified twice.
    if (isShown && text !== '') window.localStorage.setItem(storageKey, text);
  }, [isShown, storageKey, text]);
  const seen = (window.localStorage.getItem(storageKey) ?? '').split(' ');
  return isShown ? 0 : ids.filter((id) => !seen.includes(id)).length;
}
