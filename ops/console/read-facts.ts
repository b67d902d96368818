/** Reads what the console screen shows. Each part fails alone, because the screen matters most when the rest is broken. */
import { existsSync } from 'node:fs';
import { readFile, statfs } from 'node:fs/promises';
import { hostname } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import type { NodeServiceContract } from '#cluster/contracts/node-service.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import { getHost } from '#firmware-config/derive/site-nodes.js';
import { vaultFiles } from '#firmware-config/paths/recording-files.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { findStartReport } from '../hardware/start-report.js';
import { findSetupNotice } from '../init/setup-client.js';
import { readRelease } from '../membership/installed.js';
import { revokedFile, stateFile } from '../membership/state-files.js';
import { listAddresses } from '../membership/this-machine.js';
import { findThisNode } from '../membership/this-node.js';
import { RESET_MARKER } from '../reset/machine-reset.js';
import { systemdManager } from '../host/systemd-manager.js';
import { readSnapshotReport } from './local-store.js';
import type { ScreenFacts } from './screen.js';

const DEADLINE_MS = 2000;
const FREE_SHARE_MIN = 0.1;

const unknown = (): undefined => undefined;

async function readMembership(clock: Clock): Promise<ScreenFacts['membership']> {
  if (existsSync(RESET_MARKER)) return 'erasing';
  const node = await findThisNode();
  if (node === undefined) return 'none';
  const { site } = await stateFile(node).get();
  const { role, address, serviceAddress = address } = getHost(site, node.nodeId);
  const required = planServices(site, node).filter(({ enabledBy }) => enabledBy === undefined);
  const at = (path: string) => ({ path, deadlineMs: DEADLINE_MS, clock });
  const [services, report, vault, snapshot] = await Promise.all([
    systemdManager(clock)
      .status(required.map(({ name }) => name))
      .catch(unknown),
    socketClient<NodeServiceContract>(at(`${node.paths.run}/node/admin.sock`))('status').catch(unknown),
    socketClient<VaultConsoleContract>(at(vaultFiles(node).socket))('status').catch(unknown),
    readSnapshotReport(node, clock),
  ]);
  return {
    siteId: site.siteId,
    hostId: node.nodeId,
    role,
    panelUrls: role === 'full' ? [`https://${serviceAddress}:${String(site.ports.panel)}/`] : [],
    isRevoked: (await revokedFile(node).find()) === true,
    stoppedServices: services?.filter(({ state }) => state !== 'running').map(({ name }) => name),
    node: report,
    vaultState: vault?.state,
    isSnapshotDamaged: snapshot !== undefined && snapshot.state !== 'repaired',
  };
}

/** Never rejects. */
export async function readScreenFacts(clock: Clock): Promise<ScreenFacts> {
  const [release, membership, notice, disk, arrays, start] = await Promise.all([
    readRelease().catch(unknown),
    readMembership(clock).catch(() => 'unreadable' as const),
    findSetupNotice(clock),
    statfs(DEFAULTS.paths.data).catch(unknown),
    readFile('/proc/mdstat', 'utf8').catch(() => ''),
    findStartReport(clock.wallMs()),
  ]);
  return {
    hostName: hostname(),
    release: release?.version ?? '',
    addresses: listAddresses(),
    membership,
    setup: notice && {
      url: notice.url,
      fingerprint: notice.fingerprint,
      phase: notice.phase,
      release: notice.release,
      words: notice.words,
      hasProblem: notice.problem !== undefined,
    },
    isDiskFull: disk !== undefined && disk.bavail < FREE_SHARE_MIN * disk.blocks,
    // Such as [U_], for an array with a missing member.
    isMirrorDegraded: /\[U*_[U_]*\]/.test(arrays),
    startFindings: start?.checks.map(({ finding }) => finding) ?? [],
  };
}
