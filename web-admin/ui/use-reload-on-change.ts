import { useEffect, useRef } from 'react';
import { useLivePart } from './live.ts';

/** Reloads a list when the approvals in the site snapshot change. */
export function useReloadOnChange(again: () => void): void {
  const waiting = useLivePart(({ snapshot }) =>
    snapshot?.approvals.map(({ approvalId, state }) => `${approvalId} ${state}`).join(' '),
  );
  const seen = useRef(waiting);
  useEffect(() => {
    if (seen.current === waiting) return;
    seen.current = waiting;
    again();
  }, [waiting, again]);
}
