/** Changes a person through the routes for accounts and for agents, as far as the user's roles allow. */
import { AGENT_MANAGERS, mayManageAgent } from '#appliance/business/base/model/supervised.ts';
import { isPlainAgent } from '#web-admin/auth/model/plain-agent.ts';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { hasRole } from '#web-admin/ui/site-context.ts';
import { isSameSet, type Agent, type Person } from '../model/people.ts';

export const mayEditAccounts = (user: AccountView): boolean => hasRole(user, 'securityAdministrator');

/** @param agent Undefined for a new one. */
export function mayEditAgent(user: AccountView, agent?: Agent): boolean {
  return agent === undefined ? hasRole(user, ...AGENT_MANAGERS) : mayManageAgent(user, agent.departments);
}

export function mayEdit(user: AccountView, { agent, username }: Person): boolean {
  return mayEditAgent(user, agent) || (mayEditAccounts(user) && username !== undefined);
}

export const rolesOf = ({ roles, pendingRoles }: AccountView): string[] => [...roles, ...pendingRoles];

/** The account of an ordinary agent sees the departments whose calls the agent takes, so both change together. */
export function sharesDepartments(account: AccountView, agent: Agent | undefined): boolean {
  return (
    account.origin === 'local' &&
    isPlainAgent(rolesOf(account)) &&
    isSameSet(account.departments, (agent ?? account).departments)
  );
}

export function changeAccount(
  { accountId, revision }: AccountView,
  changes: Omit<Body<'PATCH /api/accounts/:accountId'>, 'revision'>,
): Promise<AccountView> {
  return callApi('PATCH /api/accounts/:accountId', { params: { accountId }, body: { ...changes, revision } });
}

export async function changeDuties(
  user: AccountView,
  { agent, account }: Person,
  changes: Partial<Pick<Agent, 'departments' | 'skills'>>,
): Promise<void> {
  if (agent === undefined) return;
  const { id: agentId, ...fields } = { ...agent, ...changes };
  const departments = [...new Set(fields.departments)];
  await callApi('POST /api/staff/agents/:agentId', {
    params: { agentId },
    body: {
      ...fields,
      departments,
      skills: [...new Set(fields.skills)],
      language: agent.language === 'en' ? 'en' : 'zh',
    },
  });
  const isMoved = !isSameSet(departments, agent.departments);
  if (isMoved && account !== undefined && mayEditAccounts(user) && sharesDepartments(account, agent))
    await changeAccount(account, { departments });
}

export function mayOffboard(user: AccountView, { agent, account, username }: Person): boolean {
  if (username === user.name) return false;
  if (mayEditAccounts(user)) return agent !== undefined || account?.isDisabled === false;
  return agent !== undefined && mayEditAgent(user, agent);
}

export function offboardingTextOf(user: AccountView) {
  return mayEditAccounts(user) ? 'people.leave.both' : 'people.leave.agent';
}

export async function offboard(user: AccountView, { agent, account }: Person): Promise<void> {
  const { isAccountOpen = true } =
    agent === undefined
      ? {}
      : await callApi('POST /api/people/:agentId/offboard', { params: { agentId: agent.id } });
  if (isAccountOpen && account !== undefined && mayEditAccounts(user))
    await changeAccount(account, { isDisabled: true });
}
