/** The people of the directory in memory; away when it is told to be. */
import { panelErrors } from '../../../web-admin/errors.js';
import type { HouseDirectoryPort, HousePerson } from '../../../web-admin/auth/enterprise-port.js';
import { HOUSE_GROUPS, HOUSE_PEOPLE } from './house-contract.js';

export class FakeHouseDirectory implements HouseDirectoryPort {
  isAway = false;
  /** Names that it was asked for. */
  readonly asked: string[] = [];
  /** By group: who is in it. */
  readonly members = new Map<string, readonly string[]>(
    HOUSE_GROUPS.map(({ group, members }) => [group, members]),
  );

  async findPerson(name: string, password: string): Promise<HousePerson | undefined> {
    this.asked.push(name);
    if (this.isAway) throw panelErrors.PANEL_DIRECTORY_AWAY();
    const known = HOUSE_PEOPLE.find((one) => one.name === name.toLowerCase() && one.password === password);
    if (known === undefined) return undefined;
    const { name: subject, displayName } = known;
    const groups = [...this.members].flatMap(([group, members]) =>
      members.includes(subject) ? [group] : [],
    );
    return { from: 'ldap', subject, name: subject, displayName, groups, hasSecondFactor: false };
  }
}
