/**
 * The status report of this node. The node service writes it every second and the panel only reads it, so the panel
 * cannot slow down or stop call handling.
 */
import { fieldsOf, type Fields } from '#cluster/base/json.js';
import {
  STALL_CAUSES,
  type ReplicaStatus,
  type ReportedAddress,
  type ReportedVoter,
  type StallReport,
} from '#cluster/contracts/node-service.js';
import { parseLineStatuses, type LineStatus } from '#cluster/base/carrier-lines.js';

/** A daemon's status as the supervisor reports it. `state` is shown verbatim. */
export interface DaemonStatus {
  readonly name: string;
  readonly state: string;
  readonly detail?: string;
  /** When it entered this state. */
  readonly sinceWallMs?: number;
}

export interface NodeReport {
  /** A human-readable summary. */
  readonly summary?: string;
  readonly daemons: readonly DaemonStatus[];
  readonly serviceAddresses: readonly ReportedAddress[];
  readonly voters?: readonly ReportedVoter[];
  readonly replicas?: readonly ReplicaStatus[];
  /** Since when the node has been isolated; absent if it is not. */
  readonly isolatedSinceWallMs?: number;
  readonly stalls?: StallReport;
  readonly lines?: readonly LineStatus[];
  /** The node is restricted because the DR site is serving the hospital. */
  readonly isFenced?: true;
}

export type NodeStatus =
  /** The report was written within `REPORT_AGE_MS_MAX`. */
  | { readonly state: 'fresh'; readonly reportedAtMs: number; readonly report: NodeReport }
  /** The report is too old or unparsable. Its content is not shown because it may be out of date. */
  | { readonly state: 'stale'; readonly reportedAtMs: number }
  | { readonly state: 'absent' };

export const REPORT_AGE_MS_MAX = 5000;

export interface StatusSourcePort {
  /** Returns the node's status. A missing or invalid report yields `absent` or `stale` rather than a rejection. */
  read(): Promise<NodeStatus>;
}

const TEXT_LENGTH_MAX = 200;
const ENTRIES_MAX = 64;

function asText(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value.slice(0, TEXT_LENGTH_MAX) : undefined;
}

function asList<T>(value: unknown, read: (fields: Fields) => T | undefined): T[] {
  const entries: unknown[] = Array.isArray(value) ? value.slice(0, ENTRIES_MAX) : [];
  return entries.map((entry) => read(fieldsOf(entry))).filter((entry) => entry !== undefined);
}

function parseDaemon(fields: Fields): DaemonStatus | undefined {
  const [name, state, detail] = [asText(fields['name']), asText(fields['state']), asText(fields['detail'])];
  if (name === undefined || state === undefined) return undefined;
  const { sinceWallMs } = fields;
  return {
    name,
    state,
    ...(detail === undefined ? {} : { detail }),
    ...(typeof sinceWallMs === 'number' ? { sinceWallMs } : {}),
  };
}

function parseServiceAddress(fields: Fields): ReportedAddress | undefined {
  const address = asText(fields['address']);
  if (address === undefined) return undefined;
  const { isHeld, isPathLost, generation } = fields;
  return {
    address,
    isHeld: isHeld === true,
    ...(isPathLost === true ? { isPathLost } : {}),
    ...(typeof generation === 'number' ? { generation } : {}),
  };
}

function parseVoter(fields: Fields): ReportedVoter | undefined {
  const nodeId = asText(fields['nodeId']);
  return nodeId === undefined ? undefined : { nodeId, isUp: fields['isUp'] === true };
}

function parseReplica(fields: Fields): ReplicaStatus | undefined {
  const nodeId = asText(fields['nodeId']);
  if (nodeId === undefined) return undefined;
  const numberOf = (name: string): number => (typeof fields[name] === 'number' ? fields[name] : 0);
  return {
    nodeId,
    isResponding: fields['isResponding'] === true,
    answeredWallMs: numberOf('answeredWallMs'),
    isLeader: fields['isLeader'] === true,
    term: numberOf('term'),
    appliedIndex: numberOf('appliedIndex'),
    behindEntries: numberOf('behindEntries'),
    lagMs: numberOf('lagMs'),
  };
}

function parseStalls({ count, longestMs, patienceMs, cause }: Fields): { readonly stalls?: StallReport } {
  const isValid =
    typeof count === 'number' && typeof longestMs === 'number' && typeof patienceMs === 'number';
  if (!isValid) return {};
  const known = STALL_CAUSES.find((one) => one === cause);
  return { stalls: { count, longestMs, patienceMs, ...(known === undefined ? {} : { cause: known }) } };
}

/**
 * Parses a node report leniently, because an older panel may read a newer node's report. Unknown or invalid fields are
 * dropped.
 * @param input The report's parsed JSON.
 */
export function parseNodeReport(input: unknown): NodeReport {
  const fields = fieldsOf(input);
  const summary = asText(fields['summary']);
  const { isolatedSinceWallMs, isFenced } = fields;
  const lists = {
    daemons: asList(fields['daemons'], parseDaemon),
    serviceAddresses: asList(fields['serviceAddresses'], parseServiceAddress),
    ...(fields['voters'] === undefined ? {} : { voters: asList(fields['voters'], parseVoter) }),
    ...(fields['replicas'] === undefined ? {} : { replicas: asList(fields['replicas'], parseReplica) }),
    ...(typeof isolatedSinceWallMs === 'number' ? { isolatedSinceWallMs } : {}),
    ...(isFenced === true ? { isFenced: true as const } : {}),
    ...parseStalls(fieldsOf(fields['stalls'])),
    ...parseLineStatuses(fields['lines']),
  };
  return summary === undefined ? lists : { summary, ...lists };
}
