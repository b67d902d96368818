/** Wires site recovery to the site role file, live state and the store. */
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { findSiteRole, isDrServing, isPrimarySiteRunning } from '#cluster/site-role/site-role-monitor.js';
import type { ApplianceConfigs } from '#firmware-config/load/read-config.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import type { OpenedRecords } from '../cdr/open-cdr-store.js';
import type { AddressOwnership } from '../replication/address-ownership.js';
import type { LeftCalls } from './restart-recovery.js';
import { decideSiteOff, SiteRecovery, type SiteRecoveryOptions } from './site-recovery.js';
import type { TakeoverRecord } from './takeover.js';

interface OpenSiteRecoveryOptions extends Pick<
  SiteRecoveryOptions,
  'control' | 'settled' | 'startedMs' | 'clock' | 'log'
> {
  readonly store: OpenedRecords;
  readonly past: Promise<LeftCalls>;
  readonly ownership: Pick<AddressOwnership, 'read'>;
  /** The local replica of the partner's live state; undefined if there is no partner. */
  readonly partnerRecords: Pick<LiveRecordsPort, 'all'> | undefined;
}

/** Creates site recovery without starting it. */
export function openSiteRecovery(
  { site, node, own }: ApplianceConfigs,
  { store, past, ownership, partnerRecords, ...parts }: OpenSiteRecoveryOptions,
): SiteRecovery {
  const file = siteRoleFile(node);
  const isDrSite = own.location === 'dr';
  const primaryNodeIds = site.nodes.filter(({ location }) => location === 'site').map(({ id }) => id);
  return new SiteRecovery({
    ...parts,
    node: own.id,
    lostNodeIds: isDrSite ? primaryNodeIds : [],
    isInService: () => (isDrSite ? isDrServing(file) : (findSiteRole(file) ?? 'full') === 'full'),
    isPrimarySiteRunning: () => isPrimarySiteRunning(file),
    wasSiteOff: async () => {
      if (!(await past).wasEmpty) return false;
      if (partnerRecords === undefined) return true;
      const holdings = await ownership.read();
      const generation = holdings.find(({ homeNodeId }) => homeNodeId === own.id)?.generation;
      const takeovers = await partnerRecords.all('takeover').catch(() => new Map<string, unknown>());
      return decideSiteOff(generation, [...takeovers.values()] as TakeoverRecord[]);
    },
    store: store.recovery,
    records: store.records,
    lastAliveWallMs: store.lastAliveWallMs,
    oldestUnwrittenMs: () => store.status().backlog.oldestAgeMs,
  });
}
