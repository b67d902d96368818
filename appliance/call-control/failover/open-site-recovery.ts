/** Wires site recovery to the site role file, live state and the store. */
import { findSiteRole, isDrDrill, isDrServing } from '../../../cluster/site-role/site-role-monitor.js';
import type { ApplianceConfigs } from '../../../firmware-config/load/read-config.js';
import { siteRoleFile } from '../../../firmware-config/paths/site-role-file.js';
import type { OpenedRecords } from '../cdr/open-cdr-store.js';
import type { AddressOwnership } from '../replication/address-ownership.js';
import type { LeftCalls } from './restart-recovery.js';
import { SiteRecovery, type SiteRecoveryOptions } from './site-recovery.js';

interface OpenSiteRecoveryOptions extends Pick<
  SiteRecoveryOptions,
  'control' | 'settled' | 'startedMs' | 'clock' | 'log'
> {
  readonly store: OpenedRecords;
  readonly past: Promise<LeftCalls>;
  readonly ownership: Pick<AddressOwnership, 'read'>;
}

/** Creates site recovery without starting it. */
export function openSiteRecovery(
  { site, node, own }: ApplianceConfigs,
  { store, past, ownership, ...parts }: OpenSiteRecoveryOptions,
): SiteRecovery {
  const file = siteRoleFile(node);
  const isDrSite = own.location === 'dr';
  const primaryNodeIds = site.nodes.filter(({ location }) => location === 'site').map(({ id }) => id);
  return new SiteRecovery({
    ...parts,
    node: own.id,
    lostNodeIds: isDrSite ? primaryNodeIds : [],
    isInService: () => (isDrSite ? isDrServing(file) : (findSiteRole(file) ?? 'full') === 'full'),
    isDrill: () => isDrDrill(file),
    wasSiteOff: async () => {
      if (!(await past).wasEmpty) return false;
      if (parts.control.seats.nodes.length === 1) return true;
      // A partner that kept running has taken the address over in a higher generation.
      const holdings = await ownership.read();
      return holdings.some(({ homeNodeId, generation }) => homeNodeId === own.id && generation === 1);
    },
    store: store.recovery,
    records: store.records,
    oldestUnwrittenMs: () => store.status().backlog.oldestAgeMs,
  });
}
