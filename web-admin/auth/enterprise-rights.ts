/** Maps enterprise directory groups to panel roles and departments. Pure. */
import type { SignInGroup } from '#firmware-config/schema/sign-in.js';

export interface GroupRights {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

/**
 * Returns the roles and departments that the user's groups grant, in configuration order, so that the same groups
 * always give the same result.
 */
export function decideGroupRights(groups: readonly SignInGroup[], memberOf: readonly string[]): GroupRights {
  const names = new Set(memberOf.map((name) => name.toLowerCase()));
  const given = groups.filter(({ group }) => names.has(group.toLowerCase()));
  return {
    roles: [...new Set(given.flatMap(({ roles }) => roles))],
    departments: [...new Set(given.flatMap(({ departments }) => departments))],
  };
}
