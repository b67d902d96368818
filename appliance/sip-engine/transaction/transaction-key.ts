/**
 * Map keys that match a message to its transaction (RFC 3261 sections 17.1.3 and 17.2.3):
 *
 *     server, RFC 3261   branch|host:port|METHOD
 *     server, RFC 2543   |Request-URI|To tag|From tag|Call-ID|CSeq number|top Via|METHOD
 *     client             branch|METHOD
 *     merged requests    From tag|Call-ID|CSeq number|METHOD
 *
 * An ACK is looked up under its INVITE's key. A CANCEL is a separate transaction, and its target is looked up as an
 * INVITE.
 *
 * Branches and tags are compared exactly, because retransmissions and responses repeat them verbatim. The keys provide
 * no security: anyone who knows a branch and sent-by can inject messages into that transaction, and an attacker who
 * crafts a colliding key could have sent the original values anyway.
 */
import type { Rng } from '#cluster/base/rng.js';

/** The message fields used in keys. For a response, only the branch and the CSeq method are used. */
export interface KeyFields {
  /** As received: methods are case-sensitive. */
  readonly method: string;
  /** Branch of the top Via. */
  readonly branch?: string | undefined;
  readonly sentByHost: string;
  readonly sentByPort?: number | undefined;
  /** Transport of the top Via (UDP, TCP, TLS, WS, WSS). It determines the default port. */
  readonly transport: string;
  readonly callId: string;
  readonly cseqNumber: number;
  readonly fromTag?: string | undefined;
  readonly toTag?: string | undefined;
  readonly requestUri: string;
  /** The top Via before `received` and `rport` are added. May be empty if the branch is unique. */
  readonly topVia: string;
}

const COOKIE = 'z9hG4bK';

/** RFC 3261 section 18.1.1 and table 3 of section 19.1.2; RFC 7118 for WebSocket. */
const DEFAULT_PORTS: Readonly<Record<string, number>> = { TLS: 5061, WS: 80, WSS: 443 };
const DEFAULT_PORT = 5060;

/**
 * Checks whether the branch alone identifies the transaction. A bare cookie does not (RFC 4475 section 3.2.1), so such
 * a request is matched by the RFC 2543 rules.
 */
export function hasUniqueBranch<T extends Pick<KeyFields, 'branch'>>(
  fields: T,
): fields is T & { readonly branch: string } {
  const { branch } = fields;
  return branch !== undefined && branch.length > COOKIE.length && branch.startsWith(COOKIE);
}

function defaultPort(transport: string): number {
  const name = transport.toUpperCase();
  return (Object.hasOwn(DEFAULT_PORTS, name) ? DEFAULT_PORTS[name] : undefined) ?? DEFAULT_PORT;
}

function keyAs(method: string, fields: KeyFields, toTag: string): string {
  if (hasUniqueBranch(fields)) {
    const port = fields.sentByPort ?? defaultPort(fields.transport);
    return `${fields.branch}|${fields.sentByHost.toLowerCase()}:${String(port)}|${method}`;
  }
  const { requestUri, fromTag, callId, cseqNumber, topVia } = fields;
  return ['', requestUri, toTag, fromTag ?? '', callId, cseqNumber, topVia, method].join('|');
}

/** Returns the key of the transaction that a request other than ACK creates or retransmits. */
export function serverKey(fields: KeyFields): string {
  return keyAs(fields.method, fields, fields.toTag ?? '');
}

/** Returns the key of the INVITE that a CANCEL refers to (RFC 3261 section 9.2). */
export function cancelledKey(fields: KeyFields): string {
  return keyAs('INVITE', fields, fields.toTag ?? '');
}

/**
 * Returns the candidate keys of the INVITE that an ACK acknowledges, most likely first. Without a unique branch, the
 * ACK has our response's To tag while the INVITE may have had none. After a match on the second key, the caller must
 * compare the tag (RFC 3261 section 17.2.3).
 */
export function acknowledgedKeys(fields: KeyFields): readonly string[] {
  const key = cancelledKey(fields);
  return hasUniqueBranch(fields) || fields.toTag === undefined ? [key] : [key, keyAs('INVITE', fields, '')];
}

/** Returns the key of an outgoing request or of a response to it. */
export function clientKey(fields: KeyFields): string {
  return `${fields.branch ?? ''}|${fields.method}`;
}

/** Returns the key of the CANCEL for an outgoing INVITE, which has the same branch (RFC 3261 section 9.1). */
export function clientCancelKey(inviteKey: string): string {
  return `${inviteKey.slice(0, inviteKey.lastIndexOf('|'))}|CANCEL`;
}

/**
 * Returns a key shared by copies of a request that arrived by different paths (RFC 3261 section 8.2.2.2). Undefined for
 * in-dialog requests, and for ACK and CANCEL, which follow their INVITE.
 */
export function mergeKey(fields: KeyFields): string | undefined {
  const { method, toTag, fromTag, callId, cseqNumber } = fields;
  if (toTag !== undefined || method === 'ACK' || method === 'CANCEL') return undefined;
  return `${fromTag ?? ''}|${callId}|${String(cseqNumber)}|${method}`;
}

const ADDRESS_ID_PATTERN = /^[A-Za-z0-9]{1,16}$/;
const RANDOM_BYTES = 10;

/**
 * Creates a branch generator for one service address. A branch consists of the cookie, the address ID and 80 random
 * bits. The ID shows in a trace which address sent a request. The random part must be
 * unguessable, because nothing else keeps third parties out of the transaction.
 * @param options.rng The system generator. Use a seeded one only in tests.
 * @throws RangeError unless the ID is 1 to 16 letters and digits.
 */
export function createBranchSource(options: { readonly addressId: string; readonly rng: Rng }): () => string {
  const { addressId, rng } = options;
  if (!ADDRESS_ID_PATTERN.test(addressId)) {
    throw new RangeError(`invalid service address ID "${addressId}": expected 1 to 16 letters and digits`);
  }
  return () => `${COOKIE}${addressId}-${Buffer.from(rng.bytes(RANDOM_BYTES)).toString('hex')}`;
}
