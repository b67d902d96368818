/** Contract tests shared by the real LDAP directory and the unit-test fake. Both are seeded with the same users. */
import type { EnterpriseDirectoryPort, ExternalUser } from '#web-admin/auth/enterprise-port.js';
import { assert } from '../spec.js';

export const DIRECTORY_USERS = [
  { name: 'li.na', displayName: '李娜', password: 'right of li.na' },
  { name: 'wang', displayName: '王芳', password: 'right of wang' },
  // A user name that contains LDAP filter metacharacters.
  { name: 'o*(b)\\', displayName: 'O’B', password: 'right of o*' },
  { name: 'zhao', displayName: '赵', password: 'right of zhao' },
] as const;

const groupDn = (name: string): string => `cn=${name},ou=groups,dc=hospital,dc=example`;

export const DIRECTORY_GROUPS = [
  { group: groupDn('operations'), members: ['li.na', 'o*(b)\\'] },
  { group: groupDn('system'), members: ['li.na', 'wang'] },
  { group: groupDn('security'), members: ['wang'] },
] as const;

export async function assertAuthenticatesUsers(directory: EnterpriseDirectoryPort): Promise<void> {
  const person = (name: string, displayName: string, groups: readonly string[]): ExternalUser => ({
    from: 'ldap',
    subject: name,
    name,
    displayName,
    hasSecondFactor: false,
    groups: groups.map(groupDn),
  });
  const liNa = person('li.na', '李娜', ['operations', 'system']);
  assert.equal(await directory.authenticateUser('li.na', 'right of li.na'), liNa);
  assert.equal(
    await directory.authenticateUser('LI.NA', 'right of li.na'),
    liNa,
    'the user name is case-insensitive',
  );
  assert.equal(
    await directory.authenticateUser('o*(b)\\', 'right of o*'),
    person('o*(b)\\', 'O’B', ['operations']),
  );
  assert.equal(await directory.authenticateUser('zhao', 'right of zhao'), person('zhao', '赵', []));
}

export async function assertRejectsBadCredentials(directory: EnterpriseDirectoryPort): Promise<void> {
  const refused = [
    ['li.na', 'right of wang'],
    ['li.na', ''],
    ['nobody', 'right of li.na'],
    ['', 'right of li.na'],
    ['*', 'right of li.na'],
    ['li*', 'right of li.na'],
    ['li.na)(uid=*', 'right of li.na'],
    ['x)(|(uid=li.na', 'right of li.na'],
    ['li.na\u0000', 'right of li.na'],
  ] as const;
  for (const [name, password] of refused)
    assert.is(await directory.authenticateUser(name, password), undefined, JSON.stringify([name, password]));
}
