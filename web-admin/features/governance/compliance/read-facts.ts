/** Reads the facts that the checks judge. They come from this node, so no store leader is needed. */
import { readSharingFacts } from '#appliance/business/governance/sharing/index.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { describeSetting, findSetting } from '../crypto-profile/setting.js';
import { findYears } from '../../recording/retention/periods.js';
import { sharingContextOf } from '../sharing/context.js';
import type { SiteFacts } from './checks.js';

const TIMEOUT_MS = 3000;
const RECENT_RUNS = 20;
const NTP_QUERY = ['timedatectl', 'show', '--property=NTPSynchronized', '--value'] as const;

async function findLastRun({ operations }: RouteParts, ...kinds: string[]): Promise<SiteFacts['drill']> {
  const runs = await Promise.all(kinds.map((kind) => operations.list({ kind, limit: RECENT_RUNS })));
  const finished = runs.flat().filter(({ state }) => state === 'passed' || state === 'failed');
  return finished.sort((a, b) => b.startedWallMs - a.startedWallMs)[0] ?? null;
}

/** A fact that cannot be read makes its own check unknown, and leaves the others valid. */
export async function readFacts(parts: RouteParts): Promise<SiteFacts> {
  const { store, clock, live, vaults, identity, audit, dataKey } = parts;
  // Otherwise two checks would be unknown from a restart until the nightly verification.
  if (audit.verification.report === null && audit.verification.progress === null) void audit.verify();
  const unread = (): undefined => undefined;
  const [cryptography, oldest, backup, drill, ntp] = await Promise.all([
    findSetting(parts, 'none').then((setting) => describeSetting(parts, setting), unread),
    store.readReplica(['SELECT MIN(wall_ms) AS wall_ms FROM audit_entries']).catch(unread),
    findLastRun(parts, 'backup').catch(unread),
    findLastRun(parts, 'shadow', 'fullSite').catch(unread),
    runCommand(NTP_QUERY, { clock, deadlineMs: TIMEOUT_MS }).catch(unread),
  ]);
  const { alarms, nodes } = live.siteSnapshot();
  const oldestWallMs = oldest?.[0]?.['wall_ms'];
  return {
    nowWallMs: clock.wallMs(),
    alarms,
    accounts: identity.options.cache.accounts,
    retentionYears: findYears(vaults),
    audit: audit.verification.report,
    oldestAuditWallMs: typeof oldestWallMs === 'number' ? oldestWallMs : undefined,
    hasDataKey: dataKey.isLoaded,
    respondingVaults: vaults.all.filter(({ status }) => status !== undefined).length,
    cryptography,
    hasDrNode: nodes.some(({ location }) => location === 'dr'),
    backup,
    drill,
    sharing: await readSharingFacts(sharingContextOf(parts)).catch(unread),
    isClockSynchronised: ntp === undefined ? undefined : ntp.trim() === 'yes',
    signingProvider: await parts.commands
      .ask('business', 'consentSettings')
      .then(({ settings }) => settings?.provider ?? null)
      .catch(unread),
  };
}
