/** The minimal changes that the proxy makes to forwarded messages (RFC 3261 16.4, 16.6 and 16.7). */
import type { ApplicationHeader } from '../engine/application-message.js';
import { contactUri, type LocalIdentities, type LocalIdentity } from '../engine/local-identity.js';
import { findHeaderName } from '../message/header-names.js';
import { MessageBuilder } from '../message/message-builder.js';
import { isAllOf, URI } from '../message/sip-characters.js';
import type { SipMessage } from '../message/sip-message.js';
import { SipSyntaxError } from '../message/sip-syntax-error.js';
import { findUriScheme, parseSipUri, type SipUri } from '../message/sip-uri.js';

/** RFC 3261 16.6, step 3 */
const MAX_FORWARDS = 70;
/** Parameter of our Record-Route URI that carries its signature. */
const PROOF_PARAM = 'wl';
/** Headers that an application's additions must not change in a proxied request. */
const KEPT = new Set(['From', 'To', 'Call-ID', 'CSeq', 'Max-Forwards', 'Content-Type']);

/** How a forwarded request differs from the received one. */
export interface Forwarding {
  /** Undefined keeps the original. */
  readonly requestUri?: string | undefined;
  readonly via: string;
  /** Number of topmost Route values that address this proxy and are removed. */
  readonly usedRoutes: number;
  /** Record-Route or Path values, topmost first. */
  readonly recordRoutes?: readonly string[];
  readonly headers?: readonly ApplicationHeader[];
  /** Headers that replace those with the same names in the request. */
  readonly replacing?: readonly ApplicationHeader[];
}

function applyHeader(builder: MessageBuilder, { name, value }: ApplicationHeader): void {
  if (KEPT.has(name)) return;
  if (findHeaderName(name)?.isSingle === true) builder.set(name, value);
  else builder.add(name, value);
}

/**
 * Builds the forwarded request.
 * @throws TypeError if the Request-URI is not valid in a request line.
 */
export function buildForwarded(request: SipMessage, forwarding: Forwarding): Buffer {
  const { requestUri, via, usedRoutes, recordRoutes = [], headers = [], replacing = [] } = forwarding;
  const builder = MessageBuilder.from(request);
  if (requestUri !== undefined) builder.setRequestLine(request.method, requestUri);
  for (let count = 0; count < usedRoutes; count += 1) builder.removeFirst('Route');
  const recorded = request.method === 'REGISTER' ? 'Path' : 'Record-Route';
  for (const value of recordRoutes.toReversed()) builder.prepend(recorded, value);
  builder.set('Max-Forwards', String((request.maxForwards ?? MAX_FORWARDS + 1) - 1));
  for (const header of headers) applyHeader(builder, header);
  for (const { name, value } of replacing) builder.set(name, value);
  return builder.prepend('Via', via).build();
}

/**
 * Builds the response for the caller from a target's response. The Vias are copied from the request, so a target that
 * drops some cannot prevent delivery.
 * @param challenges Challenges from other targets, so that the caller can answer them all at once (RFC 3261 16.7, step
 *   7).
 */
export function buildAnswer(
  response: SipMessage,
  request: SipMessage,
  challenges: readonly SipMessage[] = [],
): Buffer {
  const builder = MessageBuilder.from(response).remove('Via');
  for (const via of request.headerAll('Via').toReversed()) builder.prepend('Via', via);
  for (const other of challenges) builder.copyHeaders(other, 'WWW-Authenticate', 'Proxy-Authenticate');
  return builder.build();
}

/** Removes our Via from a response. The next Via determines its destination. */
export function buildReturned(response: SipMessage): Buffer {
  return MessageBuilder.from(response).removeFirst('Via').build();
}

/**
 * Returns our Record-Route values: two if the sides use different addresses or transports, so that each can reach us
 * (RFC 5658).
 */
export function recordRoutesOf(
  from: LocalIdentity,
  to: LocalIdentity,
  proof: string | undefined,
): readonly string[] {
  const param = proof === undefined ? '' : `;${PROOF_PARAM}=${proof}`;
  const values = [to, from].map((identity) => `<${contactUri(identity)};lr${param}>`);
  return [...new Set(values)];
}

/**
 * Returns undefined for a URI of another scheme.
 * @throws SipSyntaxError, but never for a URI from a validated message.
 */
function findSipUri(text: string): SipUri | undefined {
  const scheme = findUriScheme(text);
  return scheme === 'sip' || scheme === 'sips' ? parseSipUri(text) : undefined;
}

/** Checks whether a URI can be the Request-URI of a forwarded request. It must have no headers (RFC 3261 19.1.1). */
export function isTarget(text: string): boolean {
  try {
    const uri = findSipUri(text);
    return uri !== undefined && isAllOf(text, URI) && Object.keys(uri.headers).length === 0;
  } catch (error) {
    if (error instanceof SipSyntaxError) return false;
    throw error;
  }
}

function isSecure(uri: SipUri): boolean {
  return uri.scheme === 'sips' || uri.params['transport'] === 'tls';
}

function portOf(uri: SipUri): number {
  return uri.port ?? (isSecure(uri) ? 5061 : 5060);
}

/** Checks whether a URI from a validated message addresses this engine or its partner. */
export function isOurUri(text: string, identities: LocalIdentities): boolean {
  const uri = findSipUri(text);
  return uri !== undefined && identities.isOurs(uri.host, portOf(uri));
}

/** Checks whether a URI from a validated message addresses this process. */
export function isHereUri(text: string, identities: LocalIdentities): boolean {
  const uri = findSipUri(text);
  return uri !== undefined && identities.isHere(uri.host, portOf(uri));
}

export interface OwnRoutes {
  /** Number of topmost Route values that name us as a loose router (RFC 3261 16.4). */
  readonly count: number;
  /** The signature in the topmost Route. */
  readonly proof: string | undefined;
  /** The first Route that is not ours. */
  readonly next: string | undefined;
}

export function findOwnRoutes(request: SipMessage, identities: LocalIdentities): OwnRoutes {
  const uris = request.routes.map(({ uri }) => uri);
  const isOwn = (uri: string): boolean =>
    isOurUri(uri, identities) && findSipUri(uri)?.params['lr'] !== undefined;
  const other = uris.findIndex((uri) => !isOwn(uri));
  const count = other < 0 ? uris.length : other;
  const proof = count === 0 ? undefined : findSipUri(uris[0] ?? '')?.params[PROOF_PARAM];
  return { count, proof: typeof proof === 'string' ? proof : undefined, next: uris[count] };
}

/** Returns the targets of a 3xx in descending `q` order (RFC 3261 20.10; `q` defaults to 1). */
export function redirectTargets(response: SipMessage): readonly string[] {
  const { contacts } = response;
  if (contacts === '*') return [];
  const wanted = contacts
    .filter(({ uri }) => isTarget(uri))
    .map(({ uri, params }) => ({ uri, q: Number(params['q'] ?? 1) }));
  return wanted.sort((a, b) => (b.q || 0) - (a.q || 0)).map(({ uri }) => uri);
}
