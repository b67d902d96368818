/** Ends a person's sessions, account and PIN in one request. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { assignedRolesOf } from '#cluster/store/identity/account-trust.js';
import type { Session } from '#web-admin/auth/identity.js';
import { saveChange } from '../../platform/accounts/save-change.js';
import { checkSupervisor } from '../../telephony/agents/check-supervisor.js';
import { removeAgent } from '../../telephony/agents/change-staff.js';
import type { Parts } from './feature.js';
import { mayDisableLeaver } from './model/may-disable.js';

/**
 * The account comes first, because it opens patient data. After a failure the same request does what is left.
 * @returns Whether the agent has an account that only a security administrator may disable.
 * @throws PANEL_NOT_FOUND, PANEL_OTHER_DEPARTMENT
 */
export async function offboardAgent(parts: Parts, session: Session, agentId: string): Promise<boolean> {
  const { identity, live } = parts;
  const { account: user } = session;
  await live.refreshDirectory();
  const agent = live.directory.agents.find(({ id }) => id === agentId);
  if (agent === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
  const checked = user.roles.includes('securityAdministrator')
    ? agent.revision
    : await checkSupervisor(parts, user, agentId);
  const account = identity.options.cache.findByName(agent.account?.toLowerCase() ?? '');
  const isOpen = account?.isDisabled === false;
  const mayDisable = isOpen && mayDisableLeaver(user, { ...account, roles: assignedRolesOf(account) });
  if (mayDisable) await saveChange(parts, account, { ...account, isDisabled: true }, user.accountId);
  await removeAgent(parts, session, agentId, checked);
  return isOpen && !mayDisable;
}
