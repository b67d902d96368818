import { mayManageAgent } from '#appliance/business/base/model/supervised.js';
import { isPlainAgent } from '#web-admin/auth/model/plain-agent.js';

interface Account {
  readonly accountId: string;
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

/**
 * Whether offboarding an agent also disables its account. An operator can link any account to an agent, and could otherwise lock
 * out those who check operators. Pure.
 */
export function mayDisableLeaver(user: Account, leaver: Account): boolean {
  if (user.accountId === leaver.accountId) return false;
  if (user.roles.includes('securityAdministrator')) return !leaver.roles.includes('securityAdministrator');
  return isPlainAgent(leaver.roles) && mayManageAgent(user, leaver.departments);
}
