/** Which waiting accounts a confirmer can act on. Pure. */
import { isPlainAgent } from '#web-admin/auth/model/plain-agent.js';
import type { WaitingAccount } from '../schemas.js';

export function isInGroup({ account, voters }: WaitingAccount, confirmerId: string): boolean {
  return (
    isPlainAgent([...account.roles, ...account.pendingRoles]) &&
    voters.every(({ accountId }) => accountId !== confirmerId)
  );
}

/** A slip can be issued before its owner has enrolled. After that, the next step is the owner's. */
export function awaitsConfirmer(waiting: WaitingAccount, confirmerId: string): boolean {
  const { account, isEnrolled, voters, slipIssuers, votesNeeded } = waiting;
  if ([account, ...voters, ...slipIssuers].some(({ accountId }) => accountId === confirmerId)) return false;
  return voters.length + slipIssuers.length < votesNeeded && (isEnrolled || isInGroup(waiting, confirmerId));
}
