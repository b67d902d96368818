import { useEffect, useRef } from 'react';
import { useLivePart } from './live.ts';

/**
 * Reloads a list when the approvals in the site snapshot change.
 * @param page Counts only the changes that were requested on this page.
 */
export function useReloadOnChange(again: () => void, page?: string): void {
  const waiting = useLivePart(({ snapshot }) =>
    snapshot?.approvals
      .filter((one) => page === undefined || one.page === page)
      .map(({ approvalId, state, outcome = '' }) => `${approvalId} ${state} ${outcome}`)
      .join(' '),
  );
  const seen = useRef(waiting);
  useEffect(() => {
    if (seen.current === waiting) return;
    seen.current = waiting;
    again();
  }, [waiting, again]);
}
