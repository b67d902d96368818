/** Creates a private lab site for a test, benchmark or soak test, and provides common queries against it. */
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { exampleSite, labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { StoreUser } from '#firmware-config/paths/store-files.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { lanOf } from '#ops/tooling/lab/box-plan.js';
import { Box, type ExistingData } from '#ops/tooling/lab/box.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import { RQLITED } from '../store/test-rqlited.js';
import type { MachineInspection } from '#ops/tooling/lab/machine/inspection.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { singleSite, TEST_SLOT } from '#ops/tooling/lab/single-mode.js';
import { logArchive } from '../daemon-logs.js';
import { parseExampleCalls, withSeatMedia } from '../example-calls.js';
import { projectRoot } from '../project-files.js';
import { isSingleMode } from '../single-mode.js';

export const clock = new RealClock();
export const SITE_NODES = ['a', 'b'] as const;
export type SiteNodeId = (typeof SITE_NODES)[number];
/** The tests connect to these ports by number. */
const singleModeSite = isSingleMode
  ? singleSite(TEST_SLOT, ['panel', 'public', 'partner', 'rqliteHttp'])
  : undefined;
/** The first three octets of the site's LAN. */
export const LAN = singleModeSite === undefined ? '10.77.0' : lanOf(singleModeSite);
/** In single mode, both lead to the only node. */
export const SERVICE_ADDRESSES: Readonly<Record<SiteNodeId, string>> = {
  a: `${LAN}.11`,
  b: isSingleMode ? `${LAN}.11` : `${LAN}.12`,
};
export const DR_ADDRESSES = { d: '10.78.0.11' } as const;
export const NODE_ADDRESSES: Readonly<Record<string, string>> = isSingleMode
  ? { a: SERVICE_ADDRESSES.a }
  : { a: '10.77.0.1', b: '10.77.0.2', d: '10.78.0.1' };

export interface TestBox {
  readonly box: Box;
  /** Warnings reported by the lab site. Any entry indicates a problem. */
  readonly warnings: string[];
}

export interface TestBoxOptions {
  readonly isAllDay?: boolean;
  /** Gives every seat SRTP, as the product does by default. `CallLab.plugIn` then uses TLS and SRTP. */
  readonly isEncrypted?: boolean;
  /** Keeps the demo's recording policies, including the notice before a seat rings. */
  readonly hasRecordingPolicy?: boolean;
  /** Routing and telephony configuration to use instead of the example hospital's. */
  readonly calls?: CallConfigs;
  /** Additional settings for each node's configuration. */
  readonly node?: object;
  /** Time after which rtpengine ends a call without media. */
  readonly mediaTimeoutSeconds?: number;
  /** A program to run instead of rqlited. */
  readonly rqlited?: string;
  /** Enables the demo accounts, whose approval keys the vaults pin at once. */
  readonly hasDemoLogin?: boolean;
  /** The agent of the example hospital whose account is the demo account of the agent role. */
  readonly demoAgentId?: string;
  /** Runs the public listener, which web chat and survey links need. */
  readonly hasPublicListener?: boolean;
  /** Enables `Box.stepClock`. */
  readonly hasSteppedClock?: boolean;
  /** Where `Box.stop` keeps the logs. Default: the runner's folder for this test file, if there is one. */
  readonly logArchive?: string;
  /** Lets the panel rotate the site's keys. */
  readonly isManaged?: boolean;
  /** Overrides for the site configuration, such as relaxed timers. */
  readonly site?: object;
  /** Enables speech recognition on every node. */
  readonly speech?: RecogniserSetting;
  readonly existingData?: ExistingData | undefined;
  /** Returns the folder from which a machine runs its programs, instead of this checkout. */
  readonly releaseOf?: (hostId: string) => string;
}

/** With the production timers, a stall of a busy machine causes a real failover or election in an unrelated test. */
export const RELAXED_TIMERS = {
  vrrp: { advertIntervalMs: 100 },
  raft: { heartbeatTimeoutMs: 1500, electionTimeoutMs: 1500, leaderLeaseMs: 1500 },
  callLink: { heartbeatIntervalMs: 500 },
};

function exampleCallsOf(
  site: Box['site'],
  { isAllDay, hasRecordingPolicy, demoAgentId, isEncrypted = false }: TestBoxOptions,
): CallConfigs {
  const example = parseExampleCalls(site, isAllDay, hasRecordingPolicy);
  const calls = isEncrypted ? withSeatMedia(example, () => 'srtp') : example;
  return demoAgentId === undefined
    ? calls
    : { ...calls, telephony: linkDemoAgent(calls.telephony, demoAgentId) };
}

/** Creates a lab site without starting it. The caller must stop it. With `isAllDay`, no department is ever closed. */
export function makeTestBox(options: TestBoxOptions = {}): TestBox {
  const { calls, node = {}, mediaTimeoutSeconds, rqlited } = options;
  const warnings: string[] = [];
  const media = mediaTimeoutSeconds === undefined ? {} : { timeoutSeconds: mediaTimeoutSeconds };
  const site = parseSite({ ...(singleModeSite ?? labSite()), media, ...options.site });
  const box = new Box({
    boxId: `t${String(systemRng().integer(0, 999_999))}`,
    site,
    calls: calls ?? exampleCallsOf(site, options),
    node,
    hasDemoLogin: options.hasDemoLogin ?? false,
    hasPublicListener: options.hasPublicListener ?? false,
    hasSteppedClock: options.hasSteppedClock,
    isManaged: options.isManaged,
    speech: options.speech,
    releaseOf: options.releaseOf,
    existingData: options.existingData,
    clock,
    rqlited: rqlited ?? RQLITED,
    nodeProgram: process.execPath,
    projectRoot,
    logArchive: options.logArchive ?? logArchive,
    report: (message) => warnings.push(message),
  });
  return { box, warnings };
}

/** Source addresses for SIP requests: the carrier configured in the trunks, and an unknown phone. */
const SIP_SOURCES = { trunk: `${LAN}.20`, phones: `${LAN}.100` } as const;

export interface RequestDetails {
  readonly dialled?: string;
  readonly caller?: string;
  /** Additional headers. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Sends one out-of-dialog SIP request and returns the status line of the final response. */
export async function sendSipRequest(
  box: Box,
  from: keyof typeof SIP_SOURCES,
  method: string,
  protocol: 'udp' | 'tcp',
  address: string,
  details: RequestDetails = {},
): Promise<string> {
  const program = `${projectRoot}/dist/test/support/box/sip-ask-main.js`;
  const args = [process.execPath, program, method, protocol, SIP_SOURCES[from], address, '5060'];
  return (await box.runIn(from, [...args, JSON.stringify(details)], 10_000)).trim();
}

/** Runs an authenticated command against a Redis instance of a node. */
export function runRedisCommand(
  box: Box,
  id: string,
  port: number,
  ...args: readonly string[]
): Promise<string> {
  const { telephony } = parseExampleCalls(parseSite(exampleSite()));
  const access = `REDISCLI_AUTH=${makeLiveStatePassword(telephony)}`;
  return box.runIn(id, ['env', access, 'redis-cli', '-p', String(port), ...args]);
}

export function partnerOf(id: SiteNodeId): SiteNodeId {
  return id === 'a' ? 'b' : 'a';
}

/**
 * Returns the nodes that hold each service address, normally ['a', 'b']. An entry is 'ab' if both hold the address and
 * '' if neither does.
 */
export async function findHolders(box: Box): Promise<string[]> {
  const on = SITE_NODES.filter((id) => box.isOn(id));
  const held = await Promise.all(on.map(async (id) => ({ id, addresses: (await box.status(id)).addresses })));
  return Object.values(SERVICE_ADDRESSES).map((address) =>
    held
      .filter(({ addresses }) => addresses.includes(address))
      .map(({ id }) => id)
      .join(''),
  );
}

function areReplicasLinked({ redisOwn, redisPartner }: MachineInspection): boolean {
  const isFollowed = redisOwn?.role === 'master' && redisOwn.followers === 1;
  return isFollowed && redisPartner?.role === 'replica' && redisPartner.isLinkUp;
}

function areAddressesOnHomeNode(id: string, { serviceAddresses = [] }: MachineInspection): boolean {
  return (
    serviceAddresses.length > 0 &&
    serviceAddresses.every(({ homeNodeId, vrrp }) => vrrp === (homeNodeId === id ? 'MASTER' : 'BACKUP'))
  );
}

function isInSync({ site }: Box, id: string, seen: MachineInspection): boolean {
  const hasPartner = site.layout !== 'single' && (SITE_NODES as readonly string[]).includes(id);
  return (
    (seen.raft?.leaderId ?? '') !== '' &&
    seen.services.every(({ state }) => state === 'Up') &&
    (!hasPartner || (areReplicasLinked(seen) && areAddressesOnHomeNode(id, seen)))
  );
}

/**
 * Checks that every service is up, the store has caught up, the Redis replicas are linked and every address is on its
 * home node. Rejects if a node does not respond.
 */
export async function isEverythingInSync(box: Box): Promise<boolean> {
  const ids = Object.keys(NODE_ADDRESSES).filter((id) => box.site.nodes.some((node) => node.id === id));
  const seen = await Promise.all(ids.map(async (id) => isInSync(box, id, await box.inspect(id))));
  const ready = await Promise.all(ids.map((id) => isStoreReady(box, NODE_ADDRESSES[id] ?? '')));
  return [...seen, ...ready].every(Boolean);
}

/** Returns the ID of the node with this address. */
function nodeAt(nodeAddress: string): string {
  return Object.keys(NODE_ADDRESSES).find((id) => NODE_ADDRESSES[id] === nodeAddress) ?? '';
}

function nodeAddressOf({ site }: Box, id: string): string {
  return site.nodes.find((node) => node.id === id)?.address ?? NODE_ADDRESSES[id] ?? '';
}

/** Returns the service address of a node, or that of the only node. */
export function serviceAddressOf({ site }: Box, id: SiteNodeId): string {
  return SERVICE_ADDRESSES[site.layout === 'single' ? 'a' : id];
}

/**
 * Sends a request to a node's store with curl, as root on that node.
 * @param request.body Sent as JSON with POST.
 * @param request.address The node's address, if the layout is not the usual one.
 * @returns The response body, whatever the status.
 */
export async function requestStore(
  box: Box,
  nodeId: string,
  request: {
    readonly path: string;
    readonly body?: unknown;
    readonly user?: StoreUser;
    readonly seconds?: number;
    readonly address?: string;
  },
): Promise<string> {
  const { path, body, user = 'operator', seconds = 5, address = nodeAddressOf(box, nodeId) } = request;
  const script =
    `cd $WARDLINE_LAB_ROOT/etc/wardline/pki && exec curl -sS -m ${String(seconds)} --noproxy "*" --cacert ca.pem --cert $0.pem --key $0-key.pem ` +
    '-u "$0:$(cat $0-store-password)" "$@"';
  const json = body === undefined ? [] : ['-H', 'Content-Type: application/json', '--data-binary', '@-'];
  const target = ['--connect-to', `::${address}:`, `https://store.${nodeId}:4001/${path}`];
  const command = await box.commandOn(nodeId, ['sh', '-c', script, user, ...json, ...target]);
  return run(diesWithParent(command), {
    clock,
    input: body === undefined ? '' : JSON.stringify(body),
    deadlineMs: (seconds + 10) * 1000,
  });
}

/** Uses readyz?sync to check that the node has a leader and has applied everything committed before the request. */
export async function isStoreReady(box: Box, nodeAddress: string): Promise<boolean> {
  const path = 'readyz?sync&timeout=1s';
  const text = await requestStore(box, nodeAt(nodeAddress), { path }).catch(() => '');
  return text.includes('[+]sync ok');
}

/** Returns the store leader as seen by the first site node that is powered on. */
export async function findLeader(
  box: Box,
): Promise<{ readonly id: string; readonly term: number } | undefined> {
  const witness = SITE_NODES.find((id) => box.isOn(id));
  if (witness === undefined) return undefined;
  const { raft } = await box.inspect(witness);
  return raft === undefined || raft.leaderId === '' ? undefined : { id: raft.leaderId, term: raft.term };
}

/**
 * Polls until `probe` returns true. Intended for benchmarks and soak tests.
 * @throws Error that names the condition if the deadline passes.
 */
export async function until(
  description: string,
  probe: () => Promise<boolean>,
  deadlineMs: number,
): Promise<void> {
  const endMs = clock.monotonicMs() + deadlineMs;
  while (clock.monotonicMs() < endMs) {
    if (await probe().catch(() => false)) return;
    await clock.sleep(50);
  }
  throw new Error(`waited ${String(deadlineMs)} ms for: ${description}`);
}
