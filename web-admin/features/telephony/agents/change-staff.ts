/** Saves and audits a change of the agents. */
import type { StaffChangeRequest } from '#cluster/contracts/call-control.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

type Parts = Pick<RouteParts, 'commands' | 'hooks' | 'identity' | 'live'>;

export function seenOf(revision: string | undefined): { readonly seen?: string } {
  return revision === undefined ? {} : { seen: revision };
}

export async function changeStaff(
  { commands, identity, live }: Parts,
  { account }: Session,
  command: StaffChangeRequest,
  [action, subject]: readonly [string, string],
): Promise<void> {
  try {
    await commands.ask('calls', 'changeStaff', { change: command, by: account.name });
    identity.audit(account.accountId, action, subject, 'done', {});
  } finally {
    // Reload even after a rejection, so that the user sees the conflicting change.
    await live.refreshDirectory();
  }
}

/** @param revision That of the agent whose removal has been checked. */
export async function removeAgent(
  parts: Parts,
  session: Session,
  id: string,
  revision: string | undefined,
): Promise<void> {
  await changeStaff(parts, session, { kind: 'removeAgent', id, ...seenOf(revision) }, ['agentRemoved', id]);
  for (const { onAgentRemoved } of parts.hooks) await onAgentRemoved?.(id);
}
