/**
 * Collects the state of one machine from inside it, for the lab status. Components are queried in parallel, each with
 * its own deadline. One that does not respond is omitted, so inspecting a broken node never fails.
 */
import { readFile, statfs } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import type { NodeServiceContract, OwnershipStatus } from '#cluster/contracts/node-service.js';
import { parseVrrpLine } from '#cluster/ownership/vrrp-notify.js';
import type { RaftStatus, RqliteClient } from '#cluster/store/rqlite-client.js';
import { findPartner, getHost } from '#firmware-config/derive/site-nodes.js';
import { makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { vrrpFiles, vrrpInstance } from '#firmware-config/paths/vrrp-files.js';
import type { ServiceStatus } from '../../../host/lab-supervisor-port.js';
import { findAddresses } from './inspect.js';
import type { MachineConfigs } from './machine-layout.js';
import { queryReplication, type RedisReplication } from './redis-info.js';

export interface InspectedService extends ServiceStatus {
  /** Whether the process has been stopped by SIGSTOP. */
  readonly isFrozen: boolean;
}

export interface InspectedAddress extends OwnershipStatus {
  /** State reported by keepalived: MASTER, BACKUP or FAULT. */
  readonly vrrp?: string;
}

/** A field is absent if the component did not respond or does not exist on this node. */
export interface MachineInspection {
  readonly services: readonly InspectedService[];
  readonly addresses: readonly string[];
  readonly serviceAddresses?: readonly InspectedAddress[];
  readonly raft?: RaftStatus;
  readonly redisOwn?: RedisReplication;
  readonly redisPartner?: RedisReplication;
  readonly disk?: { readonly usedPercent: number; readonly freeBytes: number };
}

export interface InspectionOptions {
  readonly configs: Pick<MachineConfigs, 'site' | 'node' | 'calls'>;
  readonly services: () => readonly ServiceStatus[];
  readonly clock: Clock;
}

const PART_DEADLINE_MS = 500;

/** proc(5): state T means that the process was stopped by a signal. */
async function isFrozen(pid: number | undefined): Promise<boolean> {
  if (pid === undefined) return false;
  const stat = await readFile(`/proc/${String(pid)}/stat`, 'utf8').catch(() => '');
  return stat.slice(stat.lastIndexOf(')') + 2).startsWith('T');
}

async function inspectService(service: ServiceStatus): Promise<InspectedService> {
  return { ...service, isFrozen: await isFrozen(service.pid) };
}

async function readVrrpStates(file: string): Promise<ReadonlyMap<string, string>> {
  const text = await readFile(file, 'utf8').catch(() => '');
  const lines = text.split('\n').flatMap((line) => parseVrrpLine(line) ?? []);
  return new Map(lines.map(({ instance, state }) => [instance, state]));
}

/** The node service records keepalived's last state, so the VRRP role is unknown unless the node service responds. */
async function inspectServiceAddresses(options: InspectionOptions): Promise<InspectedAddress[]> {
  const { node } = options.configs;
  const request = socketClient<NodeServiceContract>({
    path: `${node.paths.run}/node/admin.sock`,
    deadlineMs: PART_DEADLINE_MS,
    clock: options.clock,
  });
  const answer = await request('status');
  const states = await readVrrpStates(vrrpFiles(node).lastStates);
  return answer.ownership.map((status) => {
    const vrrp = states.get(vrrpInstance(status.homeNodeId));
    return vrrp === undefined ? status : { ...status, vrrp };
  });
}

/** A machine's supervisor inspects only that machine, so it keeps one connection. */
let store: RqliteClient | undefined;

async function inspectRaft({ configs, clock }: InspectionOptions): Promise<RaftStatus> {
  // Imported on first use, because the rqlite package would slow down every boot.
  const { openStoreNode } = await import('#cluster/store/open-store.js');
  const { site, node } = configs;
  store ??= openStoreNode(getHost(site, node.nodeId), { site, login: storeLogin(node, 'operator'), clock });
  return store.raftStatus(PART_DEADLINE_MS);
}

async function inspectDisk(folder: string): Promise<MachineInspection['disk']> {
  const { bsize, blocks, bfree, bavail } = await statfs(folder);
  // Like df(1), exclude the blocks reserved for root.
  const used = blocks - bfree;
  return { usedPercent: Math.ceil((100 * used) / (used + bavail)), freeBytes: bavail * bsize };
}

/** Returns `{ [name]: result }`, or an empty object if the query fails. */
async function part<Name extends string, T>(
  name: Name,
  query: Promise<T>,
): Promise<Partial<Record<Name, T>>> {
  try {
    return { [name]: await query } as Record<Name, T>;
  } catch {
    return {};
  }
}

/** Inspects the machine in little more than half a second at most. A failing component never causes a rejection. */
export async function inspectMachine(options: InspectionOptions): Promise<MachineInspection> {
  const { configs, clock } = options;
  const { site, node, calls } = configs;
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  const { role } = getHost(site, node.nodeId);
  const password = makeLiveStatePassword(calls.telephony);
  const redis = (port: number): Promise<RedisReplication> =>
    queryReplication({ port, password, deadlineMs: PART_DEADLINE_MS, clock });
  const [services, addresses, ...parts] = await Promise.all([
    Promise.all(options.services().map(inspectService)),
    findAddresses(node.interface, clock),
    role === 'vault' ? {} : part('raft', inspectRaft(options)),
    part('disk', inspectDisk(node.paths.data)),
    role === 'full' ? part('redisOwn', redis(site.ports.redisOwn)) : {},
    hasPartner ? part('redisPartner', redis(site.ports.redisPartner)) : {},
    hasPartner ? part('serviceAddresses', inspectServiceAddresses(options)) : {},
  ]);
  return Object.assign({ services, addresses }, ...parts) as MachineInspection;
}
