/** What no schema can say of the groups whose members sign in. Pure. */
import type { Problem } from './problems.js';
import { findForbiddenCombination } from '../schema/roles.js';
import type { SignIn, SignInGroup } from '../schema/sign-in.js';

function checkGroups(groups: readonly SignInGroup[], path: string): Problem[] {
  const known = new Set<string>();
  return groups.flatMap(({ group, roles }, index) => {
    const here = `${path}[${String(index)}]`;
    const problems: Problem[] = [];
    const separated = findForbiddenCombination(roles);
    if (separated.length > 0)
      problems.push({
        path: `${here}.roles`,
        problem: `no account may have both ${separated.join(' and ')}`,
        fix: 'Give them to different groups, which have no member in common.',
      });
    if (known.has(group.toLowerCase()))
      problems.push({
        path: `${here}.group`,
        problem: `"${group}" stands twice`,
        fix: 'List all roles of a group at one place.',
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
