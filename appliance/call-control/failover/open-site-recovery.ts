/** Wires site recovery to the site role file, live state and the store. */
import type { Changes } from '#cluster/jobs/job.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { findSiteRole, isDrServing, isPrimarySiteRunning } from '#cluster/site-role/site-role-monitor.js';
import type { ApplianceConfigs } from '#firmware-config/load/read-config.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import type { OpenedRecords } from '../cdr/open-cdr-store.js';
import { SignedFile } from '../config/signed-file.js';
import type { AddressOwnership } from '../replication/address-ownership.js';
import { openPowerCut } from './power-cut-file.js';
import type { LeftCalls } from './restart-recovery.js';
import { openServedTime } from './served-time.js';
import { decideSiteOff, SiteRecovery, type SiteRecoveryOptions } from './site-recovery.js';
import type { TakeoverRecord } from './takeover.js';
import { WarmLogins, type WarmLoginsOptions } from './warm-logins.js';

interface OpenSiteRecoveryOptions extends Pick<
  SiteRecoveryOptions,
  'control' | 'listWarmLogins' | 'settled' | 'clock' | 'log'
> {
  /** When this process started, on the monotonic clock. */
  readonly startedMs: number;
  readonly store: OpenedRecords;
  readonly past: Promise<LeftCalls>;
  readonly ownership: Pick<AddressOwnership, 'read'>;
  /** The local replica of the partner's live state; undefined if there is no partner. */
  readonly partnerRecords: Pick<LiveRecordsPort, 'all'> | undefined;
}

/** Starts to keep a copy of the logins. Waits for the local disk but never for the store. */
export async function openWarmLogins(
  { node, own }: ApplianceConfigs,
  { changes, ...options }: Omit<WarmLoginsOptions, 'file' | 'expires'> & { readonly changes: Changes },
): Promise<WarmLogins> {
  const folder = dataPath(node.paths, 'calls');
  const file = await SignedFile.open(`${folder}/warm-logins.json`, `${folder}/accepted-key.pem`);
  const logins = new WarmLogins({ ...options, file, expires: own.location === 'dr' });
  await logins.start(changes);
  return logins;
}

/** Creates site recovery without starting it. */
export function openSiteRecovery(
  { site, node, own }: ApplianceConfigs,
  { store, past, startedMs, ownership, partnerRecords, ...parts }: OpenSiteRecoveryOptions,
): SiteRecovery {
  const { clock, log } = parts;
  const file = siteRoleFile(node);
  const isDrSite = own.location === 'dr';
  const primaryNodeIds = site.nodes.filter(({ location }) => location === 'site').map(({ id }) => id);
  return new SiteRecovery({
    ...parts,
    node: own.id,
    lostNodeIds: isDrSite ? primaryNodeIds : [],
    isInService: () => (isDrSite ? isDrServing(file) : (findSiteRole(file) ?? 'full') === 'full'),
    isPrimarySiteRunning: () => isPrimarySiteRunning(file),
    served: openServedTime(`${dataPath(node.paths, 'calls')}/served-until`, log),
    powerCut: past.then(({ wasEmpty }) =>
      openPowerCut({
        path: `${dataPath(node.paths, 'calls')}/power-cut.json`,
        hasBooted: wasEmpty,
        lastAliveWallMs: store.lastAliveWallMs,
        startedWallMs: clock.wallMs() - (clock.monotonicMs() - startedMs),
        log,
      }),
    ),
    wasSiteOff: async ({ untilWallMs }) => {
      if (partnerRecords === undefined) return true;
      const holdings = await ownership.read();
      const generation = holdings.find(({ homeNodeId }) => homeNodeId === own.id)?.generation;
      const takeovers = await partnerRecords.all('takeover').catch(() => new Map<string, unknown>());
      return decideSiteOff(generation, [...takeovers.values()] as TakeoverRecord[], untilWallMs);
    },
    store: store.recovery,
    records: store.records,
    oldestUnwrittenMs: () => store.status().backlog.oldestAgeMs,
  });
}
