/**
 * Tracks the outcomes of the user's approval requests, which are flagged on every page until the user opens Approvals.
 */
import { useEffect } from 'react';
import { useLive } from '../../../ui/live.ts';
import { useSite } from '../../../ui/site-context.ts';

/** Local storage holds only IDs, because it persists after the user has logged out. */
const SEEN = 'wardline.outcomes';

function readSeen(): readonly string[] {
  return (window.localStorage.getItem(SEEN) ?? '').split(' ');
}

/** Returns the number of outcomes that the user has not seen. */
export function useOutcomes(isShown: boolean): number {
  const { account } = useSite();
  const { snapshot } = useLive();
  const ids = (snapshot?.approvals ?? [])
    .filter(({ state, requestedBy }) => state !== 'pending' && requestedBy === account.accountId)
    .map(({ approvalId }) => approvalId);
  const text = ids.join(' ');
  useEffect(() => {
    // This overwrites the IDs of other users of this browser. At worst they are notified twice.
    if (isShown && text !== '') window.localStorage.setItem(SEEN, text);
  }, [isShown, text]);
  const seen = readSeen();
  return isShown ? 0 : ids.filter((id) => !seen.includes(id)).length;
}
