/** The line that asks what happens if a server is stolen. Either answer passes, but the hospital must give one. */
import type { StartFinding } from '#cluster/schema/start-check.js';
import { goLiveErrors } from '../errors.js';
import { listText, type Check } from './check.js';
import { inspect, listHosts } from './machines.js';

const GROUPS: Partial<Record<StartFinding, 'closedIfStolen' | 'openIfStolen' | 'disksNotManaged'>> = {
  tangUnlocks: 'closedIfStolen',
  passphrase: 'closedIfStolen',
  tpmUnlocks: 'openIfStolen',
  notEncrypted: 'openIfStolen',
  notManaged: 'disksNotManaged',
};

export const checkTheft: Check = async (site, problems) => {
  const groups = new Map<string, readonly string[]>();
  for (const host of listHosts(site))
    await problems.attempt(host, async () => {
      const { unlocking = 'unchecked' } = await inspect(site, host);
      if (unlocking === 'unchecked') throw goLiveErrors.GO_LIVE_UNLOCKING_UNKNOWN({ host });
      const group = GROUPS[unlocking];
      if (group === undefined) throw goLiveErrors.GO_LIVE_UNLOCKING_FAILS({ host });
      groups.set(group, [...(groups.get(group) ?? []), host]);
    });
  const open = groups.get('openIfStolen');
  if (open !== undefined && !(await site.isTheftRiskAccepted()))
    problems.add(goLiveErrors.GO_LIVE_THEFT_UNDECIDED({ hosts: listText(open) }));
  return Object.fromEntries([...groups].map(([group, hosts]) => [group, listText(hosts)]));
};
