/** Checks on the sign-in groups that a schema cannot express. Pure. */
import type { Problem } from '#cluster/schema/problems.js';
import { findForbiddenCombination } from '#cluster/schema/roles.js';
import { signInHints } from '../schema/sign-in-hints.js';
import type { SignIn, SignInGroup } from '../schema/sign-in.js';

export function checkGroups(groups: readonly SignInGroup[], path: string): Problem[] {
  const known = new Set<string>();
  return groups.flatMap(({ group, roles }, index) => {
    const here = `${path}[${String(index)}]`;
    const problems: Problem[] = [];
    const separated = findForbiddenCombination(roles);
    if (separated.length > 0)
      problems.push({
        path: `${here}.roles`,
        problem: `no account may have both ${separated.join(' and ')}`,
        fix: signInHints.separateRoles.en,
      });
    if (known.has(group.toLowerCase()))
      problems.push({
        path: `${here}.group`,
        problem: `"${group}" is listed twice`,
        fix: signInHints.oneEntry.en,
      });
    known.add(group.toLowerCase());
    return problems;
  });
}

export function checkSignIn({ ldap, oidc }: SignIn = {}): Problem[] {
  return [
    ...checkGroups(ldap?.groups ?? [], 'signIn.ldap.groups'),
    ...checkGroups(oidc?.groups ?? [], 'signIn.oidc.groups'),
  ];
}
