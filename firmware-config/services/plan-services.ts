/**
 * Which processes a node runs, in the order in which they are started. Pure.
 *
 * | node | processes |
 * |---|---|
 * | full, with a partner | redis-own, redis-partner, rqlited, rtpengine, sip-engine, keepalived, node, admin |
 * | full, alone at its place | redis-own, rqlited, rtpengine, sip-engine, node, admin |
 * | witness | rqlited |
 */
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import { rqlitedArguments } from '../render/rqlited-arguments.js';
import type { NodeDocument } from '../schema/node.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import { vrrpFiles, vrrpInstance } from '../paths/vrrp-files.js';
import { panelFiles } from '../paths/panel-files.js';
import { restartFolder } from '../paths/restart-commands.js';
import { planCalls, planSipEngine } from './plan-telephony.js';
import { REALTIME } from './realtime.js';
import { refuseTwin } from './reject-duplicate-node.js';
import {
  ADMIN_USER,
  COMMON,
  giveTo,
  NICENESS,
  ourCommand,
  OUT_OF_MEMORY,
  WATCHDOG_SECONDS,
} from './service-defaults.js';
import type { Command, DirectorySpec, ServiceSpec } from './service-spec.js';

const NODE_USER = 'wardline-node';

function planRedis(node: NodeDocument, which: 'own' | 'partner', hasPartner: boolean): ServiceSpec {
  const directory = `${node.paths.run}/live-state/${which}`;
  const configuration = `${node.paths.config}/redis-${which}.conf`;
  return {
    ...COMMON,
    name: `redis-${which}`,
    description: which === 'own' ? 'live state of this node' : "replica of the partner's live state",
    command: ['/usr/bin/redis-server', configuration],
    prepare: giveTo('redis', configuration, ...(hasPartner ? [liveStateFiles(node).key] : [])),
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

function planRqlited(site: Site, node: NodeDocument): ServiceSpec {
  const directory = `${node.paths.data}/rqlite`;
  return {
    ...COMMON,
    name: 'rqlited',
    description: 'durable state, by Raft over all voters',
    command: [node.paths.rqlited, ...rqlitedArguments(site, node)],
    user: 'rqlite',
    group: 'rqlite',
    needs: ['interfaces'],
    niceness: NICENESS.store,
    outOfMemoryScore: OUT_OF_MEMORY.store,
    // It knows no notification; whoever needs it asks /readyz.
    readiness: 'started',
    // A clean stop hands the leadership over, which takes an election.
    stopTimeoutSeconds: 10,
    directories: [{ path: directory, mode: 0o700, owner: 'rqlite', group: 'rqlite' }],
    writablePaths: [directory],
  };
}

/**
 * rtpengine builds and reads the record of a call out of thousands of small pieces. With the allocator that Debian's Redis brings
 * along that costs a fifth less (docs/adr/0046); where it is missing, the loader says so and goes on.
 */
export const RELAY_ENVIRONMENT = { LD_PRELOAD: 'libjemalloc.so.2', G_SLICE: 'always-malloc' } as const;

function planRtpengine(node: NodeDocument, hasPartner: boolean): ServiceSpec {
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
    prepare: giveTo('rtpengine', configuration),
    user: 'rtpengine',
    group: 'rtpengine',
    // Those of its threads that pass media on ask for their priority themselves (rtpengine.conf); the others answer call control.
    capabilities: ['sys_nice'],
    realtimePriorityMax: REALTIME.rtpengine,
    niceness: NICENESS.relay,
    needs: ['interfaces'],
    outOfMemoryScore: OUT_OF_MEMORY.media,
    readiness: 'notify',
    // Four descriptors a call, on both partners, and four more while it is recorded (docs/media-relay.md).
    openFilesMax: 150_000,
    after: hasPartner ? ['redis-own', 'redis-partner'] : ['redis-own'],
  };
}

/** After SIGKILL the addresses stay on the interface and two nodes would answer ARP: removed before and after. */
function dropServiceAddresses(site: Site, node: NodeDocument): Command[] {
  const own = getNode(site, node.nodeId);
  const addresses = [own.serviceAddress, findPartner(site, node.nodeId)?.serviceAddress];
  return addresses.flatMap((address): Command[] =>
    address === undefined ? [] : [['ip', 'address', 'flush', 'dev', node.interface, 'to', `${address}/32`]],
  );
}

/** Root without the right to pass by file modes must be able to write here too, hence the group. */
function vrrpFolder(node: NodeDocument): DirectorySpec {
  return { path: vrrpFiles(node).folder, mode: 0o770, owner: NODE_USER, group: 'root' };
}

/** Whichever of the two starts first makes it; keepalived removes a FIFO that it has made itself. */
function makeNotifyFifo(node: NodeDocument): Command[] {
  const fifo = vrrpFiles(node).notifyFifo;
  return [
    ['sh', '-c', '[ -p "$1" ] || mkfifo "$1"', 'sh', fifo],
    ['chown', `${NODE_USER}:root`, fifo],
    ['chmod', '660', fifo],
  ];
}

/**
 * A keepalived that was killed cannot say that it is master no more, and the node service would believe its last word.
 * Opened for reading as well, so that nothing waits when nobody reads.
 */
function sayStopped(site: Site, node: NodeDocument): Command {
  const homes = [node.nodeId, findPartner(site, node.nodeId)?.id ?? node.nodeId].toSorted();
  const lines = homes.map((home) => `INSTANCE "${vrrpInstance(home)}" STOP 0`);
  const script = 'fifo="$1"; shift; [ ! -p "$fifo" ] || for line; do echo "$line"; done 1<>"$fifo"';
  return ['sh', '-c', script, 'sh', vrrpFiles(node).notifyFifo, ...lines];
}

function planKeepalived(site: Site, node: NodeDocument): ServiceSpec {
  const files = vrrpFiles(node);
  return {
    ...COMMON,
    name: 'keepalived',
    description: 'moves the service addresses',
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
      // A pid file left by SIGKILL stops the next start ("daemon is already running", measured).
      ['rm', '-f', files.pid, files.childPid, files.lastStates],
      ...makeNotifyFifo(node),
      ...dropServiceAddresses(site, node),
      refuseTwin(site, node),
    ],
    cleanUp: [...dropServiceAddresses(site, node), ['rm', '-f', files.lastStates], sayStopped(site, node)],
    user: 'root',
    group: 'root',
    // Addresses; VRRP and ARP packets; its priority; staying in memory (keepalived.conf).
    capabilities: ['net_admin', 'net_raw', 'sys_nice', 'ipc_lock'],
    realtimePriorityMax: REALTIME.keepalived,
    needs: ['interfaces', 'packets'],
    outOfMemoryScore: OUT_OF_MEMORY.keepalived,
    // It tells readiness only to a parent that is systemd itself (measured); its states come through the FIFO anyway.
    readiness: 'started',
    directories: [vrrpFolder(node)],
    writablePaths: [files.folder],
  };
}

function planNodeService(node: NodeDocument, hasPartner: boolean): ServiceSpec {
  const { run } = node.paths;
  return {
    ...COMMON,
    name: 'node',
    description: 'node service: ownership of the service addresses, health',
    command: ourCommand(node, 'node'),
    prepare: [
      ...giveTo(NODE_USER, liveStateFiles(node).passwordOfNode),
      ...(hasPartner ? makeNotifyFifo(node) : []),
    ],
    user: NODE_USER,
    group: NODE_USER,
    // It sees by its socket whether call control is there.
    moreGroups: [ADMIN_USER],
    // To put service addresses on the interface and to announce them.
    capabilities: ['net_admin', 'net_raw'],
    needs: ['nodejs', 'interfaces', 'packets', 'arping', 'otherProcesses', 'sharedFiles'],
    niceness: NICENESS.node,
    outOfMemoryScore: OUT_OF_MEMORY.node,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    after: hasPartner ? ['redis-own', 'redis-partner'] : ['redis-own'],
    directories: [
      // Its socket takes the folder's group: the panel orders moves of an address.
      { path: `${run}/node`, mode: 0o2755, owner: NODE_USER, group: ADMIN_USER },
      { path: restartFolder(node), mode: 0o770, owner: NODE_USER, group: 'root' },
      ...(hasPartner ? [vrrpFolder(node)] : []),
    ],
    writablePaths: [`${run}/node`, restartFolder(node), ...(hasPartner ? [vrrpFiles(node).folder] : [])],
  };
}

/** At each start: the site's changes with its addresses, and the hospital's own goes first. */
function placeCertificate(node: NodeDocument): Command[] {
  const { hospitalKey, hospitalCertificate, siteTlsKey, siteTlsCertificate, tlsKey, tlsCertificate } =
    panelFiles(node);
  const script = 'umask 077; [ -s "$6" ] && set -- "$1" "$2" "$5" "$6"; cp "$3" "$1" && cp "$4" "$2"';
  const site = [siteTlsKey, siteTlsCertificate];
  return [
    ['sh', '-c', script, 'sh', tlsKey, tlsCertificate, ...site, hospitalKey, hospitalCertificate],
    ['chown', `${ADMIN_USER}:${ADMIN_USER}`, tlsKey, tlsCertificate],
  ];
}

/** Rendered for root alone. */
function placeFirstCodeKey(node: NodeDocument): Command {
  const { siteFirstCodeKey, firstCodeKey } = panelFiles(node);
  return ['install', '-m', '0400', '-o', ADMIN_USER, '-g', ADMIN_USER, siteFirstCodeKey, firstCodeKey];
}

function planAdmin(site: Site, node: NodeDocument): ServiceSpec {
  const { folder, runFolder, recordings } = panelFiles(node);
  const folders = [folder, `${folder}/journal`, runFolder];
  return {
    ...COMMON,
    name: 'admin',
    description: 'panel of the node',
    // What is done at night is done in the hospital's.
    environment: { TZ: site.timeZone },
    command: ourCommand(node, 'admin'),
    prepare: [...placeCertificate(node), placeFirstCodeKey(node)],
    user: ADMIN_USER,
    group: ADMIN_USER,
    needs: ['nodejs', 'interfaces'],
    outOfMemoryScore: OUT_OF_MEMORY.panel,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    // Last: it is looked at by people, and a start needs two seconds of a core.
    after: ['node'],
    directories: [
      ...folders.map((path) => ({ path, mode: 0o700, owner: ADMIN_USER, group: ADMIN_USER })),
      // The relay plays them, and call control says which.
      { path: recordings, mode: 0o755, owner: ADMIN_USER, group: ADMIN_USER },
    ],
    writablePaths: [folder, runFolder, recordings],
  };
}

/** @throws CONFIG_INVALID when the site has no such node */
export function planServices(site: Site, node: NodeDocument): readonly ServiceSpec[] {
  if (getNode(site, node.nodeId).role === 'witness') return [planRqlited(site, node)];
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  return [
    planRedis(node, 'own', hasPartner),
    ...(hasPartner ? [planRedis(node, 'partner', hasPartner)] : []),
    planRqlited(site, node),
    planRtpengine(node, hasPartner),
    planSipEngine(site, node),
    planCalls(site, node),
    ...(hasPartner ? [planKeepalived(site, node)] : []),
    planNodeService(node, hasPartner),
    planAdmin(site, node),
  ];
}
