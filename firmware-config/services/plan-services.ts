/**
 * Plans the processes that a node runs, in start order. Pure.
 *
 * - Full node: redis-own, raft-guard, rqlited, rtpengine, sip-engine, calls, recorder, node, mixer, business, public, admin. With a partner it also runs
 *   redis-partner and keepalived. One node of a location runs the vault, unless that has a separate host.
 *   Speech runs where it is enabled. A DR node also runs shadow.
 * - Witness: raft-guard, rqlited.
 * - Vault host: vault.
 *
 * Every machine also runs the host service.
 */
import { renderLearnerFlags } from '#cluster/base/epoch-ports.js';
import { findPartner, getHost, getNode, type Site } from '../derive/site-nodes.js';
import { findVault } from '../derive/vaults.js';
import { dataPath } from '../paths/data-folders.js';
import { raftGuardArguments, rqlitedArguments, storeTopology } from './rqlited-arguments.js';
import type { NodeConfig } from '../schema/node.js';
import { epochFiles } from '../paths/epoch-files.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import { vrrpFiles, vrrpInstance } from '../paths/vrrp-files.js';
import { panelFiles } from '../paths/panel-files.js';
import { restartFolder } from '../paths/restart-commands.js';
import { rqlitedFiles } from '../paths/store-files.js';
import { installCertificate } from './own-certificate.js';
import { BUSINESS_USER, planBusiness } from './plan-business.js';
import { speechFiles } from '../paths/speech-files.js';
import { planHost, planNodeHost, planWitnessHost } from './plan-host.js';
import { planMixer } from './plan-mixer.js';
import { planPublic } from './plan-public.js';
import { planRecorder, planVault } from './plan-recording.js';
import { planShadow, shadowGatewayFolder } from './plan-shadow.js';
import { planSpeech } from './plan-speech.js';
import { planCalls, planSipEngine } from './plan-telephony.js';
import { REALTIME } from '../derive/realtime.js';
import { rejectDuplicateNode } from './reject-duplicate-node.js';
import { launchRqlited } from './rqlited-launcher.js';
import {
  ADMIN_USER,
  COMMON,
  grantRead,
  grantSecrets,
  grantStoreLogin,
  NICENESS,
  NODE_USER,
  ONE_HELPER_THREAD,
  ourCommand,
  OUT_OF_MEMORY,
  RETURNS_FREE_MEMORY,
  WATCHDOG_SECONDS,
} from './service-defaults.js';
import type { Command, DirectorySpec, ServiceSpec } from './service-spec.js';

function planRedis(node: NodeConfig, which: 'own' | 'partner', hasPartner: boolean): ServiceSpec {
  const directory = `${node.paths.run}/live-state/${which}`;
  const configuration = `${node.paths.config}/redis-${which}.conf`;
  return {
    ...COMMON,
    name: `redis-${which}`,
    description: which === 'own' ? 'live state of this node' : "replica of the partner's live state",
    command: ['/usr/bin/redis-server', configuration],
    prepare: grantRead('redis', configuration, ...(hasPartner ? [liveStateFiles(node).key] : [])),
    user: 'redis',
    group: 'redis',
    readiness: 'notify',
    niceness: NICENESS.liveState,
    outOfMemoryScore: OUT_OF_MEMORY.liveState,
    openFilesMax: 65_535,
    directories: [{ path: directory, mode: 0o700, owner: 'redis', group: 'redis' }],
    writablePaths: [directory],
  };
}

function planRaftGuard(site: Site, node: NodeConfig): ServiceSpec {
  const program = `${node.paths.wardline}/artefacts/programs/raft-guard.js`;
  return {
    ...COMMON,
    name: 'raft-guard',
    description: "mutual TLS for the store's Raft port",
    command: [node.paths.node, program, ...raftGuardArguments(site, node)],
    prepare: [grantSecrets('rqlite', rqlitedFiles(node).raft.key)],
    user: 'rqlite',
    group: 'rqlite',
    needs: ['nodejs'],
    niceness: NICENESS.store,
    outOfMemoryScore: OUT_OF_MEMORY.store,
    readiness: 'started',
    openFilesMax: 65_535,
  };
}

function planRqlited(site: Site, node: NodeConfig): ServiceSpec {
  const directory = dataPath(node.paths, 'rqlite');
  const epochs = epochFiles(node);
  const { http, raft, users } = rqlitedFiles(node);
  const repair = `${node.paths.wardline}/artefacts/programs/store-repair.js`;
  return {
    ...COMMON,
    name: 'rqlited',
    description: 'durable state, replicated by Raft',
    command: launchRqlited(
      { ...epochs, node: node.paths.node, repair },
      [node.paths.rqlited, ...rqlitedArguments(site, node)],
      renderLearnerFlags(storeTopology(site, node), 0),
    ),
    prepare: [grantSecrets('rqlite', http.key, raft.key, users)],
    user: 'rqlite',
    group: 'rqlite',
    needs: ['interfaces'],
    niceness: NICENESS.store,
    outOfMemoryScore: OUT_OF_MEMORY.store,
    // rqlited does not support sd_notify; its clients poll /readyz.
    readiness: 'started',
    // A clean stop transfers leadership, which takes an election. Without a quorum it waits 10 s for its connections to
    // the other voters (measured), which would delay a DR promotion; the Raft log is already on disk.
    stopTimeoutSeconds: 5,
    directories: [
      { path: directory, mode: 0o700, owner: 'rqlite', group: 'rqlite' },
      { path: epochs.runFolder, mode: 0o755, owner: 'rqlite', group: 'rqlite' },
    ],
    writablePaths: [directory, epochs.runFolder],
  };
}

/**
 * rtpengine builds and parses each call record with thousands of small allocations. jemalloc, which Debian installs
 * with Redis, makes that a fifth cheaper (docs/adr/0046). If the library is missing, the loader warns and continues.
 */
export const RELAY_ENVIRONMENT = { LD_PRELOAD: 'libjemalloc.so.2', G_SLICE: 'always-malloc' } as const;

function planRtpengine(node: NodeConfig, hasPartner: boolean): ServiceSpec {
  const configuration = `${node.paths.config}/rtpengine.conf`;
  return {
    ...COMMON,
    name: 'rtpengine',
    description: 'media relay',
    environment: RELAY_ENVIRONMENT,
    command: [
      '/usr/bin/rtpengine',
      '--foreground',
      '--log-stderr',
      '--no-log-timestamps',
      '--config-file',
      configuration,
    ],
    prepare: grantRead('rtpengine', configuration),
    user: 'rtpengine',
    group: 'rtpengine',
    // The media threads raise their own priority (rtpengine.conf); the other threads serve call control.
    capabilities: ['sys_nice'],
    realtimePriorityMax: REALTIME.rtpengine,
    niceness: NICENESS.relay,
    needs: ['interfaces'],
    outOfMemoryScore: OUT_OF_MEMORY.media,
    readiness: 'notify',
    // Each call needs four descriptors on both partners, and four more while it is recorded (docs/developer/media-relay.md).
    openFilesMax: 150_000,
    after: hasPartner ? ['redis-own', 'redis-partner'] : ['redis-own'],
  };
}

/**
 * Removes the service addresses before keepalived starts and after it exits. After SIGKILL they would stay on the
 * interface, and two nodes would answer ARP.
 */
function dropServiceAddresses(site: Site, node: NodeConfig): Command[] {
  const own = getNode(site, node.nodeId);
  const addresses = [own.serviceAddress, findPartner(site, node.nodeId)?.serviceAddress];
  return addresses.flatMap((address): Command[] =>
    address === undefined ? [] : [['ip', 'address', 'flush', 'dev', node.interface, 'to', `${address}/32`]],
  );
}

/** It belongs to root, because keepalived runs as root and opens files here. */
function vrrpFolder(node: NodeConfig): DirectorySpec {
  return { path: vrrpFiles(node).folder, mode: 0o750, owner: 'root', group: NODE_USER };
}

/**
 * Creates the files that the node service may write in that folder, for whichever service starts first. The FIFO must
 * already exist, because keepalived deletes a FIFO that it created itself.
 */
function makeVrrpFiles(site: Site, node: NodeConfig): Command {
  const files = vrrpFiles(node);
  const weights = homeNodeIdsOf(site, node).map((homeNodeId) => files.weight(homeNodeId));
  const script =
    'set -e; mkfifo "$1" 2>/dev/null || [ -p "$1" ]; for file; do [ -e "$file" ] || : >>"$file"; done; ' +
    `chgrp ${NODE_USER} "$@"; chmod 660 "$@"`;
  return ['sh', '-c', script, 'sh', files.notifyFifo, files.lastStates, ...weights];
}

function homeNodeIdsOf(site: Site, node: NodeConfig): string[] {
  return [node.nodeId, findPartner(site, node.nodeId)?.id ?? node.nodeId].toSorted();
}

/**
 * Writes STOP notifications on keepalived's behalf. A killed keepalived cannot report that it is no longer master, and
 * the node service would trust its last state. The FIFO is opened read-write so that the command does not block without
 * a reader.
 */
function notifyStopped(site: Site, node: NodeConfig): Command {
  const lines = homeNodeIdsOf(site, node).map(
    (homeNodeId) => `INSTANCE "${vrrpInstance(homeNodeId)}" STOP 0`,
  );
  const script = 'fifo="$1"; shift; [ ! -p "$fifo" ] || for line; do echo "$line"; done 1<>"$fifo"';
  return ['sh', '-c', script, 'sh', vrrpFiles(node).notifyFifo, ...lines];
}

function planKeepalived(site: Site, node: NodeConfig): ServiceSpec {
  const files = vrrpFiles(node);
  const forgetStates: Command = ['truncate', '--no-create', '--size=0', files.lastStates];
  return {
    ...COMMON,
    name: 'keepalived',
    description: 'VRRP failover of the service addresses',
    command: [
      '/usr/sbin/keepalived',
      '--dont-fork',
      '--log-console',
      '--vrrp',
      '--use-file',
      `${node.paths.config}/keepalived.conf`,
      '--pid',
      files.pid,
      '--vrrp_pid',
      files.childPid,
    ],
    prepare: [
      // A PID file left after SIGKILL blocks the next start ("daemon is already running", measured).
      ['rm', '-f', files.pid, files.childPid],
      forgetStates,
      makeVrrpFiles(site, node),
      ...dropServiceAddresses(site, node),
      rejectDuplicateNode(site, node),
    ],
    cleanUp: [...dropServiceAddresses(site, node), forgetStates, notifyStopped(site, node)],
    user: 'root',
    group: 'root',
    // Needed for addresses, VRRP and ARP packets, real-time priority and locked memory respectively (keepalived.conf).
    capabilities: ['net_admin', 'net_raw', 'sys_nice', 'ipc_lock'],
    realtimePriorityMax: REALTIME.keepalived,
    needs: ['interfaces', 'packets'],
    outOfMemoryScore: OUT_OF_MEMORY.keepalived,
    // keepalived reports readiness only if its parent is systemd itself (measured). Its states arrive through the FIFO
    // anyway.
    readiness: 'started',
    directories: [vrrpFolder(node)],
    writablePaths: [files.folder],
  };
}

function planNodeService(site: Site, node: NodeConfig, hasPartner: boolean): ServiceSpec {
  const { run } = node.paths;
  return {
    ...COMMON,
    name: 'node',
    description: 'node service: address ownership and health',
    command: ourCommand(node, 'node', [ONE_HELPER_THREAD]),
    prepare: [
      ...grantRead(NODE_USER, liveStateFiles(node).passwordOfNode, liveStateFiles(node).nodeLinkKey),
      grantStoreLogin(node, 'node', NODE_USER),
      ...(hasPartner ? [makeVrrpFiles(site, node)] : []),
    ],
    user: NODE_USER,
    group: NODE_USER,
    // Needed to probe call control's admin socket.
    moreGroups: [ADMIN_USER],
    // Needed to add service addresses to the interface and announce them.
    capabilities: ['net_admin', 'net_raw'],
    needs: [
      'nodejs',
      'interfaces',
      'packets',
      'arping',
      'otherProcesses',
      'machineStatistics',
      'sharedFiles',
    ],
    niceness: NICENESS.node,
    outOfMemoryScore: OUT_OF_MEMORY.node,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    after: hasPartner ? ['redis-own', 'redis-partner'] : ['redis-own'],
    directories: [
      // The socket inherits the directory's group, so that the panel can request address moves.
      { path: `${run}/node`, mode: 0o2755, owner: NODE_USER, group: ADMIN_USER },
      { path: epochFiles(node).folder, mode: 0o755, owner: NODE_USER, group: NODE_USER },
      { path: restartFolder(node), mode: 0o700, owner: NODE_USER, group: NODE_USER },
      ...(hasPartner ? [vrrpFolder(node)] : []),
    ],
    writablePaths: [
      `${run}/node`,
      epochFiles(node).folder,
      restartFolder(node),
      ...(hasPartner ? [vrrpFiles(node).folder] : []),
    ],
  };
}

/** Installs the panel's certificate at every start, because the site certificate changes with the site's addresses. */
function planPanelCertificate(node: NodeConfig): Readonly<Record<'asRoot' | 'asService', Command>> {
  const files = panelFiles(node);
  const copy = [`${files.secretsFolder}/key.pem`, `${files.secretsFolder}/certificate.pem`] as const;
  const script = 'umask 077; rm -f "$1" "$2" && cat "$3" >"$1" && cat "$4" >"$2"';
  return {
    asRoot: installCertificate(ADMIN_USER, {
      copy,
      site: [files.siteTlsKey, files.siteTlsCertificate],
      hospital: [files.hospitalKey, files.hospitalCertificate],
    }),
    asService: ['sh', '-c', script, 'sh', files.tlsKey, files.tlsCertificate, ...copy],
  };
}

/** Copies the key for the panel's user, because the rendered file is readable only by root. */
function installFirstCodeKey(node: NodeConfig): Command {
  const { siteFirstCodeKey, firstCodeKey } = panelFiles(node);
  return ['install', '-m', '0440', '-g', ADMIN_USER, siteFirstCodeKey, firstCodeKey];
}

/** Where the administrator mounts the share of a backup target. The panel's sandbox admits no other path. */
const BACKUP_MOUNT = '/mnt/wardline-backup';

function planPanel(site: Site, node: NodeConfig): ServiceSpec {
  const { folder, runFolder, secretsFolder, recordings, archive } = panelFiles(node);
  const folders = [folder, runFolder];
  const { packs } = speechFiles(node);
  const certificate = planPanelCertificate(node);
  const gateway = getNode(site, node.nodeId).location === 'dr' ? [shadowGatewayFolder(node)] : [];
  return {
    ...COMMON,
    name: 'admin',
    description: 'admin panel',
    // Nightly jobs run in the hospital's time zone.
    environment: { TZ: site.timeZone, ...RETURNS_FREE_MEMORY },
    // Without a minimum size, the young generation shrinks while no page is open.
    command: ourCommand(node, 'admin', ['--max-semi-space-size=16', ONE_HELPER_THREAD]),
    prepare: [certificate.asRoot, installFirstCodeKey(node), grantStoreLogin(node, 'admin', ADMIN_USER)],
    prepareAsService: [certificate.asService],
    user: ADMIN_USER,
    group: ADMIN_USER,
    needs: ['nodejs', 'interfaces'],
    outOfMemoryScore: OUT_OF_MEMORY.panel,
    readiness: 'notify',
    // The panel has a low CPU priority, and restarting it on a busy node would only add load.
    watchdogSeconds: 6 * WATCHDOG_SECONDS,
    // The panel starts last, because calls do not need it and its start takes two seconds of CPU.
    after: ['node'],
    directories: [
      ...folders.map((path) => ({ path, mode: 0o700, owner: ADMIN_USER, group: ADMIN_USER })),
      { path: secretsFolder, mode: 0o750, owner: 'root', group: ADMIN_USER },
      // World-readable, because rtpengine plays the recordings and call control selects them.
      { path: recordings, mode: 0o755, owner: ADMIN_USER, group: ADMIN_USER },
      // The business process reads the archived consent forms.
      { path: archive, mode: 0o2750, owner: ADMIN_USER, group: BUSINESS_USER },
      // The speech and business processes load the models.
      { path: packs, mode: 0o755, owner: ADMIN_USER, group: ADMIN_USER },
      ...gateway,
    ],
    writablePaths: [
      folder,
      runFolder,
      recordings,
      archive,
      packs,
      BACKUP_MOUNT,
      ...gateway.map(({ path }) => path),
    ],
  };
}

/** @throws CONFIG_INVALID when the site has no such node */
export function planServices(site: Site, node: NodeConfig): readonly ServiceSpec[] {
  const { role, location } = getHost(site, node.nodeId);
  if (role === 'witness') return [planRaftGuard(site, node), planRqlited(site, node), planWitnessHost(node)];
  if (role === 'vault') return [planVault(node), planHost(node)];
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  return [
    planRedis(node, 'own', hasPartner),
    ...(hasPartner ? [planRedis(node, 'partner', hasPartner)] : []),
    planRaftGuard(site, node),
    planRqlited(site, node),
    planRtpengine(node, hasPartner),
    planSipEngine(site, node),
    planCalls(site, node),
    planRecorder(node),
    ...(hasPartner ? [planKeepalived(site, node)] : []),
    planNodeHost(node),
    planNodeService(site, node, hasPartner),
    ...(findVault(site, node.nodeId) === undefined ? [] : [planVault(node)]),
    ...(location === 'dr' ? [planShadow(node)] : []),
    planSpeech(node),
    planMixer(node),
    planBusiness(node),
    planPublic(node),
    planPanel(site, node),
  ];
}
