/** Tracks the outcomes of the user's requests, which the menu flags until the user opens the page that shows them. */
import { useEffect } from 'react';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { isRecordingKind, KINDS } from '../../../recording/recordings/model/access-request.ts';

/** Local storage holds only IDs, because it persists after the user has logged out. */
const SEEN = { approvals: 'wardline.outcomes', recordings: 'wardline.recordingOutcomes' } as const;

/**
 * Returns the number of a page's outcomes that the user has not seen.
 * @param route The current page.
 */
export function useOutcomes(page: keyof typeof SEEN, route: string): number {
  const isShown = route === page;
  const { account } = useSite();
  const approvals = useLivePart(({ snapshot }) => snapshot?.approvals);
  const ids = (approvals ?? [])
    .filter(({ state, requestedBy }) => state !== 'pending' && requestedBy === account.accountId)
    .filter(({ kind }) => (page === 'recordings' ? kind === KINDS.request : !isRecordingKind(kind)))
    .map(({ approvalId }) => approvalId);
  const text = ids.join(' ');
  useEffect(() => {
    // This overwrites the IDs of other users of this browser. At worst they are notified twice.
    if (isShown && text !== '') window.localStorage.setItem(SEEN[page], text);
  }, [isShown, page, text]);
  const seen = (window.localStorage.getItem(SEEN[page]) ?? '').split(' ');
  return isShown ? 0 : ids.filter((id) => !seen.includes(id)).length;
}
