/** What came of the requests of whoever is logged in: told on every page until he has looked at Approvals. */
import { useEffect } from 'react';
import { useLive } from '../../../ui/live.ts';
import { useSite } from '../../../ui/site-context.ts';

/** Ids alone: what a browser stores stays there when its user has gone. */
const SEEN = 'wardline.outcomes';

function readSeen(): readonly string[] {
  return (window.localStorage.getItem(SEEN) ?? '').split(' ');
}

/** @returns how many he has not seen */
export function useOutcomes(isShown: boolean): number {
  const { account } = useSite();
  const { picture } = useLive();
  const ids = (picture?.approvals ?? [])
    .filter(({ state, requestedBy }) => state !== 'pending' && requestedBy === account.accountId)
    .map(({ approvalId }) => approvalId);
  const text = ids.join(' ');
  useEffect(() => {
    // Those of others who use this browser are forgotten: at worst they are told twice.
    if (isShown && text !== '') window.localStorage.setItem(SEEN, text);
  }, [isShown, text]);
  const seen = readSeen();
  return isShown ? 0 : ids.filter((id) => !seen.includes(id)).length;
}
