/** A person is an agent, an account, or both. The agent's `account` links them; nothing else is stored. Pure. */
import type { Directory } from '#appliance/business/base/directory.js';
import type { AccountView } from '#web-admin/auth/session-view.js';

export type Agent = Directory['agents'][number];

export interface Person {
  /** The agent ID, or `@` and the username. It ends the URL of the person's page. */
  readonly key: string;
  readonly displayName: string;
  readonly username: string | undefined;
  readonly departments: readonly string[];
  readonly agent: Agent | undefined;
  /** Also undefined if the user may not see it. */
  readonly account: AccountView | undefined;
  readonly state:
    | 'active'
    | 'notEnrolled'
    | 'unconfirmed'
    | 'noAgent'
    | 'noAccount'
    | 'pinRemains'
    | 'disabled';
}

function stateOf(account: AccountView, hasAgent: boolean): Person['state'] {
  if (account.isDisabled) return hasAgent ? 'pinRemains' : 'disabled';
  if (account.isNotEnrolled === true) return 'notEnrolled';
  if (account.awaits !== undefined) return 'unconfirmed';
  return account.roles.includes('agent') && !hasAgent ? 'noAgent' : 'active';
}

/**
 * Lists the agents, then the other accounts, and last the people who have left.
 * @param isMissing Whether an account that is not listed does not exist. A user may see only some accounts.
 */
export function listPeople(
  agents: readonly Agent[],
  accounts: readonly AccountView[],
  isMissing: (agent: Agent) => boolean,
): readonly Person[] {
  const byName = new Map(accounts.map((account) => [account.name, account]));
  const withAgent = agents.map((agent): Person => {
    const username = agent.account?.toLowerCase();
    const account = byName.get(username ?? '');
    const stateWithout = isMissing(agent) && username !== undefined ? 'noAccount' : 'active';
    const state = account === undefined ? stateWithout : stateOf(account, true);
    return {
      key: agent.id,
      displayName: agent.name,
      username,
      departments: agent.departments,
      agent,
      account,
      state,
    };
  });
  const linked = new Set(withAgent.map(({ username }) => username));
  const others = accounts
    .filter(({ name }) => !linked.has(name))
    .toSorted((a, b) => Number(a.isDisabled) - Number(b.isDisabled))
    .map((account): Person => {
      const { name, displayName, departments } = account;
      return {
        key: `@${name}`,
        displayName,
        username: name,
        departments,
        agent: undefined,
        account,
        state: stateOf(account, false),
      };
    });
  return [...withAgent, ...others];
}

export function isSameSet(one: readonly string[], other: readonly string[]): boolean {
  return one.toSorted().join() === other.toSorted().join();
}
