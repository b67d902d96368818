/** Limits a supervisor's changes to the agents of the supervisor's own departments. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { panelErrors } from '#web-admin/errors.js';
import { isOperator, mayManageAgent } from '#appliance/business/base/model/supervised.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

interface AgentChange {
  readonly departments: readonly string[];
  readonly account?: string;
}

/** A linked account sees the agent's callers and reviews, so it too must belong to the supervisor's departments. */
export function mayLink(
  { identity }: Pick<Parts, 'identity'>,
  supervisor: AccountRecord,
  accountName: string,
): boolean {
  const linked = identity.options.cache.findByName(accountName.toLowerCase());
  if (linked === undefined) return false;
  return (
    AGENT_ROLES.some((role) => linked.roles.includes(role)) && mayManageAgent(supervisor, linked.departments)
  );
}

/**
 * Checks a change to an agent. Operators may make any change.
 * @param change Undefined if the agent is deleted.
 * @returns The revision of the agent that was checked. Send it with the change, so that the check cannot become outdated.
 * @throws PANEL_OTHER_DEPARTMENT, PANEL_BAD_REQUEST
 */
export async function checkSupervisor(
  parts: Parts,
  account: AccountRecord,
  agentId: string,
  change?: AgentChange,
): Promise<string | undefined> {
  if (isOperator(account)) return undefined;
  const { live, identity } = parts;
  await live.refreshDirectory();
  const known = live.directory.agents.find(({ id }) => id === agentId);
  if (known === undefined && change === undefined)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
  if (known !== undefined && !mayManageAgent(account, known.departments)) {
    identity.audit(
      account.accountId,
      change === undefined ? 'agentRemoved' : 'agentChanged',
      agentId,
      'refused',
      {},
    );
    throw panelErrors.PANEL_OTHER_DEPARTMENT({ agentId });
  }
  if (change !== undefined && !mayManageAgent(account, change.departments))
    throw badField('departments', 'a department is not yours, or none is given', hints.ownDepartments.en);
  if (
    change?.account !== undefined &&
    change.account !== known?.account &&
    !mayLink(parts, account, change.account)
  )
    throw badField('account', 'the account cannot be linked', hints.agentAccountName.en);
  return known?.revision;
}
