/** Plans the two signalling processes: the SIP engine and its application, call control. Pure. */
import { dirname } from 'node:path';
import { findPartner, type Site } from '../derive/site-nodes.js';
import { dataPath } from '../paths/data-folders.js';
import type { NodeConfig } from '../schema/node.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import { sipEngineFiles } from '../paths/sip-engine-files.js';
import {
  ADMIN_USER,
  COMMON,
  grantRead,
  grantStoreLogin,
  NICENESS,
  ourCommand,
  ourProgram,
  OUT_OF_MEMORY,
  WATCHDOG_SECONDS,
} from './service-defaults.js';
import { makeCertificate } from './own-certificate.js';
import type { Command, ServiceSpec } from './service-spec.js';

export const ENGINE_USER = 'wardline-sip';
export const CALLS_USER = 'wardline-calls';

/** Generates the secret once per boot. It survives an engine restart, so that call control can reconnect. */
function makeControlSecret(file: string): Command[] {
  const script =
    '[ -s "$1" ] || { umask 077 && head -c 32 /dev/urandom | base64 -w 0 > "$1.new" && mv "$1.new" "$1"; }';
  return [
    ['sh', '-c', script, 'sh', file],
    ['chown', `${ENGINE_USER}:${CALLS_USER}`, file],
    ['chmod', '640', file],
  ];
}

function liveStateOf(site: Site, node: NodeConfig): readonly string[] {
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  return hasPartner ? ['redis-own', 'redis-partner'] : ['redis-own'];
}

export function planSipEngine(site: Site, node: NodeConfig): ServiceSpec {
  const files = sipEngineFiles(node);
  const { folder, dataFolder, tlsKey, tlsCertificate } = files;
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  const liveState = hasPartner ? [liveStateFiles(node).passwordOfEngine] : [];
  return {
    ...COMMON,
    name: 'sip-engine',
    description: 'SIP engine for phones and trunks',
    command: [...ourProgram(node, 'sip-engine'), '--config', files.configuration],
    prepare: [
      ...grantRead(
        ENGINE_USER,
        files.users,
        files.nonceKey,
        files.ticketKeys,
        files.proxyKey,
        files.tieKeyPair,
        ...liveState,
      ),
      ...makeControlSecret(files.controlSecret),
    ],
    prepareAsService: [makeCertificate(site, node, { key: tlsKey, certificate: tlsCertificate })],
    user: ENGINE_USER,
    group: ENGINE_USER,
    // The engine reads the interfaces to learn which service addresses it serves.
    needs: ['nodejs', 'interfaces'],
    niceness: NICENESS.calls,
    outOfMemoryScore: OUT_OF_MEMORY.sipEngine,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    // Each phone that registers over TCP or TLS needs a connection, and the engine allows up to 10 000.
    openFilesMax: 65_535,
    // SIGTERM would wait for every call to end. Calls continue in the next process or on the partner instead.
    stopSignal: 'SIGINT',
    after: liveStateOf(site, node),
    directories: [
      { path: folder, mode: 0o2750, owner: ENGINE_USER, group: CALLS_USER },
      { path: dataFolder, mode: 0o700, owner: ENGINE_USER, group: ENGINE_USER },
      { path: dirname(files.controlSecret), mode: 0o755, owner: 'root', group: 'root' },
    ],
    writablePaths: [folder, dataFolder],
  };
}

/**
 * Under overload one event loop turn can take seconds, and the liveness check needs several turns. Killing the process
 * for that would drop its calls and restart it cold into the same load. Emergency calls do not wait for the watchdog:
 * after 2 s they go to the partner (continuity rule 19b).
 */
const CALLS_WATCHDOG_SECONDS = 20;

export function planCalls(site: Site, node: NodeConfig): ServiceSpec {
  const { config, run } = node.paths;
  const [telephony, routing] = [`${config}/telephony.json`, `${config}/routing.json`];
  const [runFolder, dataFolder] = [`${run}/calls`, dataPath(node.paths, 'calls')];
  return {
    ...COMMON,
    name: 'calls',
    description: 'call control: calls, queues, seats, emergencies',
    // Business hours use this time zone.
    environment: { TZ: site.timeZone },
    command: [...ourCommand(node, 'calls'), '--telephony', telephony, '--routing', routing],
    prepare: [...grantRead(CALLS_USER, telephony), grantStoreLogin(node, 'calls', CALLS_USER)],
    user: CALLS_USER,
    group: CALLS_USER,
    // Call control reads the interfaces to learn which service addresses are on this node.
    needs: ['nodejs', 'interfaces'],
    niceness: NICENESS.calls,
    outOfMemoryScore: OUT_OF_MEMORY.calls,
    readiness: 'notify',
    watchdogSeconds: CALLS_WATCHDOG_SECONDS,
    after: ['sip-engine', 'rtpengine', ...liveStateOf(site, node)],
    // For the admin socket, and for the journal of entries that are not in the store yet.
    directories: [
      { path: runFolder, mode: 0o2750, owner: CALLS_USER, group: ADMIN_USER },
      { path: dataFolder, mode: 0o750, owner: CALLS_USER, group: CALLS_USER },
    ],
    writablePaths: [runFolder, dataFolder],
  };
}
