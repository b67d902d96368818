/**
 * The lab's demo accounts, one per role. They have no password or 2FA, so they are usable only while the demo login is
 * enabled. Otherwise they are ordinary accounts: replicated, audited and editable.
 */
import { DEMO_AGENT } from '../../cluster/contracts/demo-login.js';
import type { AccountRecord } from '../../cluster/store/identity/identity-port.js';
import { panelErrors } from '../errors.js';
import type { Identity } from './identity.js';
import { DEMO_ROLES, type DemoRole } from './model/roles.js';

interface DemoAccount {
  readonly name: string;
  readonly displayName: string;
  /** Department IDs of the demo hospital. */
  readonly departments?: readonly string[];
}

const DEMO_ACCOUNTS: Readonly<Record<DemoRole, DemoAccount>> = {
  dutyManager: { name: 'demo.duty-manager', displayName: '值班主任 Duty manager' },
  operations: { name: 'demo.operations', displayName: '运维 Operations' },
  supervisor: {
    name: 'demo.supervisor',
    displayName: '坐席主管 Supervisor',
    departments: ['emergency', 'reception', 'appointments', 'fever-clinic', 'complaints'],
  },
  agent: { name: DEMO_AGENT.account, displayName: '坐席 Agent', departments: ['emergency', 'reception'] },
  wallBoard: { name: 'demo.wallboard', displayName: '监控大屏 Wallboard' },
  complianceOfficer: { name: 'demo.compliance', displayName: '合规专员 Compliance' },
  auditor: { name: 'demo.auditor', displayName: '审计员 Auditor' },
  systemAdministrator: { name: 'demo.system-admin', displayName: '系统管理员 System admin' },
  securityAdministrator: { name: 'demo.security-admin', displayName: '安全管理员 Security admin' },
  auditAdministrator: { name: 'demo.audit-admin', displayName: '审计管理员 Audit admin' },
};

/** The ID is fixed, so that all nodes create the same account and a namesake is never mistaken for it. */
function accountIdOf(role: DemoRole): string {
  return `demo-${role}`;
}

async function addDemoAccount(identity: Identity, role: DemoRole): Promise<void> {
  const { store, cache } = identity.options;
  const { name, displayName, departments = [] } = DEMO_ACCOUNTS[role];
  const account = {
    ...identity.newRecord({ name, displayName, roles: [role], departments, by: 'demo' }),
    accountId: accountIdOf(role),
  };
  // Another node may have added the account first.
  const stored = (await store.add(account)) ? account : await store.findAccount(account.accountId);
  if (stored !== undefined) cache.merge({ accounts: [stored] });
}

/**
 * Returns the demo account of a role. The first demo login creates all of them, so that later logins need no quorum.
 * Until then the site has no account, and its one-time code remains valid.
 * @throws PANEL_NAME_TAKEN if another account has the name; STORE_...
 */
export async function ensureDemoAccount(identity: Identity, role: DemoRole): Promise<AccountRecord> {
  const find = (one: DemoRole): AccountRecord | undefined =>
    identity.options.cache.findAccount(accountIdOf(one));
  if (find(role) === undefined) {
    const missing = DEMO_ROLES.filter((one) => find(one) === undefined);
    await Promise.all(missing.map((one) => addDemoAccount(identity, one)));
  }
  const account = find(role);
  if (account === undefined) throw panelErrors.PANEL_NAME_TAKEN({ name: DEMO_ACCOUNTS[role].name });
  return account;
}
