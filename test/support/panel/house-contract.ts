/** What every directory of people keeps to: the real one, and the fake of unit tests. Both have the same people. */
import type { HouseDirectoryPort, HousePerson } from '../../../web-admin/auth/enterprise-port.js';
import { assert } from '../spec.js';

export const HOUSE_PEOPLE = [
  { name: 'li.na', displayName: '李娜', password: 'right of li.na' },
  { name: 'wang', displayName: '王芳', password: 'right of wang' },
  // Somebody who is called like a piece of a filter.
  { name: 'o*(b)\\', displayName: 'O’B', password: 'right of o*' },
  { name: 'zhao', displayName: '赵', password: 'right of zhao' },
] as const;

const groupDn = (name: string): string => `cn=${name},ou=groups,dc=hospital,dc=example`;

export const HOUSE_GROUPS = [
  { group: groupDn('operations'), members: ['li.na', 'o*(b)\\'] },
  { group: groupDn('system'), members: ['li.na', 'wang'] },
  { group: groupDn('security'), members: ['wang'] },
] as const;

export async function knowsItsPeople(directory: HouseDirectoryPort): Promise<void> {
  const person = (name: string, displayName: string, groups: readonly string[]): HousePerson => ({
    from: 'ldap',
    subject: name,
    name,
    displayName,
    hasSecondFactor: false,
    groups: groups.map(groupDn),
  });
  const liNa = person('li.na', '李娜', ['operations', 'system']);
  assert.equal(await directory.findPerson('li.na', 'right of li.na'), liNa);
  assert.equal(await directory.findPerson('LI.NA', 'right of li.na'), liNa, 'however it is typed');
  assert.equal(
    await directory.findPerson('o*(b)\\', 'right of o*'),
    person('o*(b)\\', 'O’B', ['operations']),
  );
  assert.equal(await directory.findPerson('zhao', 'right of zhao'), person('zhao', '赵', []));
}

export async function takesNobodyElse(directory: HouseDirectoryPort): Promise<void> {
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
    assert.is(await directory.findPerson(name, password), undefined, JSON.stringify([name, password]));
}
