import { useEffect, useRef } from 'react';
import { useLive } from '../../../ui/live.ts';

/** Reloads a list when the approvals in the site snapshot change. */
export function useReloadOnChange(again: () => void): void {
  const { snapshot } = useLive();
  const waiting = snapshot?.approvals.map(({ approvalId, state }) => `${approvalId} ${state}`).join(' ');
  const seen = useRef(waiting);
  useEffect(() => {
    if (seen.current === waiting) return;
    seen.current = waiting;
    again();
  }, [waiting, again]);
}
