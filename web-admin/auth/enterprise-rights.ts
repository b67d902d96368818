/** What somebody may do here by the groups of the house. Pure. */
import type { SignInGroup } from '../../firmware-config/schema/sign-in.js';

export interface HouseRights {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

/** In the order of the document, so that the same groups give the same rights. */
export function decideHouseRights(groups: readonly SignInGroup[], memberOf: readonly string[]): HouseRights {
  const names = new Set(memberOf.map((name) => name.toLowerCase()));
  const given = groups.filter(({ group }) => names.has(group.toLowerCase()));
  return {
    roles: [...new Set(given.flatMap(({ roles }) => roles))],
    departments: [...new Set(given.flatMap(({ departments }) => departments))],
  };
}
