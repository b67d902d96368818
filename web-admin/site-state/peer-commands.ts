/** The commands that only panels send to each other: their limits, and the download of files. */
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.js';
import { method, type MethodName, type ParamsOf } from '#cluster/base/contract.js';
import { integer, matching, oneOf, optional } from '#cluster/base/params.js';
import { PACK_BYTES_MAX, PACK_FILE_PATH } from '#ops/speech/pack-file.js';
import type { Contracts, PeerCommandsPort } from './commands-port.js';

interface Limits {
  readonly timeoutMs: number;
  /** The largest size of the parameters as JSON. */
  readonly bytesMax: number;
}

/** A panel of any release refuses a command that it lacks with these words. */
export const UNKNOWN_COMMAND = 'is not a node-to-node command';

const SMALL = 32 * 1024;
/** The other commands have the limits of a forwarded request. */
export const PEER_LIMITS: ReadonlyMap<string, Limits> = new Map<MethodName<Contracts['admin']>, Limits>([
  // Enough for a chunk over a slow WAN.
  ['readFile', { timeoutMs: 30_000, bytesMax: SMALL }],
  ['hasIntactArchiveFile', { timeoutMs: 30_000, bytesMax: SMALL }],
  // An upload waits for it.
  ['putAttachment', { timeoutMs: 4000, bytesMax: 2 * ATTACHMENT_BYTES_MAX }],
  ['speechPackProgress', { timeoutMs: 2000, bytesMax: SMALL }],
  ['recentAlerts', { timeoutMs: 3000, bytesMax: SMALL }],
  // Longer than one attempt, and shorter than a page waits.
  ['testAlertChannel', { timeoutMs: 12_500, bytesMax: SMALL }],
  ['exchangeSeals', { timeoutMs: 3000, bytesMax: 8 * 1024 * 1024 }],
  ['digestRange', { timeoutMs: 3000, bytesMax: SMALL }],
  ['cosignAuditHead', { timeoutMs: 5000, bytesMax: SMALL }],
  ['auditHeads', { timeoutMs: 5000, bytesMax: SMALL }],
  ['repairAuditLog', { timeoutMs: 5000, bytesMax: SMALL }],
]);

/** It becomes part of a path. */
export const fileHash = matching(/^[0-9a-f]{64}$/, 'a SHA-256 in lower-case hexadecimal');

export const PEER_FILES_CONTRACT = {
  /** Reads a prompt or an attachment whole, a `chunk` of an archive file, or a speech pack's `path` from `offset`. */
  readFile: method({
    kind: oneOf('prompt', 'attachment', 'archive', 'speechPack'),
    sha256: fileHash,
    chunk: optional(integer(0, 1_000_000)),
    path: optional(matching(PACK_FILE_PATH, 'a file of a speech pack')),
    offset: optional(integer(0, PACK_BYTES_MAX)),
  }).returns<{ readonly base64: string }>(),
};

export type PeerFile = ParamsOf<typeof PEER_FILES_CONTRACT.readFile>;

/**
 * The caller verifies the content.
 * @throws PANEL_NOT_FOUND, PANEL_NODE_UNAVAILABLE
 */
export async function readPeerFile(peers: PeerCommandsPort, nodeId: string, file: PeerFile): Promise<Buffer> {
  return Buffer.from((await peers.command(nodeId, 'admin', 'readFile', file)).base64, 'base64');
}
