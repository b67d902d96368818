/** The people whom one role has added, and whom another must finish. Nothing is stored: the two lists tell. */
import Type from 'typebox';
import type { Directory } from '#appliance/business/base/directory.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { assignedRolesOf, isRestricted } from '#cluster/store/identity/account-trust.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { isPlainAgent } from '#web-admin/auth/model/plain-agent.js';

export const Unfinished = Type.Object({
  withoutAccount: Type.Array(Type.String(), {
    description:
      'The IDs of the agents whose username has no account. Empty on a site with a hospital login.',
  }),
  withoutAgent: Type.Integer({
    description: "The number of agents' new accounts that no agent is linked to.",
  }),
});

/** A directory user's account appears at the first login, which a local account with that name would block. */
export function hasHospitalLogin({ options: { providers } }: Identity): boolean {
  return (providers.directory ?? providers.signIn) !== undefined;
}

export function listUnfinished(identity: Identity, directory: Directory) {
  const { cache } = identity.options;
  const agents = hasHospitalLogin(identity) ? [] : directory.agents;
  return {
    withoutAccount: agents.flatMap(({ id, account }) =>
      account === undefined || cache.findByName(account.toLowerCase()) ? [] : id,
    ),
    // A confirmed account without an agent is more likely that of a person who is leaving.
    withoutAgent: cache.accounts.filter(
      (one) =>
        !one.isDisabled &&
        isRestricted(one) &&
        isPlainAgent(assignedRolesOf(one)) &&
        !findAgent(directory, one.name),
    ).length,
  };
}
