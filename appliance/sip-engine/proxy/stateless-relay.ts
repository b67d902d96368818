/**
 * Statelessly forwards in-dialog requests of record-routed calls by their Route (RFC 3261 16.11, 16.12). Such calls
 * need no state in the engine and continue on a node that has never seen them.
 *
 * Invariants: only requests with our signature in their Route are forwarded (proxy-key.ts), and all others are
 * processed normally; a response goes only to where its request came from; nothing is forwarded in a loop.
 */
import { buildResponse } from '../engine/uas/build-response.js';
import type { EngineContext } from '../engine/engine-context.js';
import { viaValue } from '../engine/local-identity.js';
import { plainAddress } from '../message/ip-address.js';
import { reasonPhrase } from '../message/reason-phrases.js';
import type { SipMessage } from '../message/sip-message.js';
import { viaText, type Via } from '../message/via-header.js';
import type { SipFlow } from '../transport/sip-flow.js';
import { buildForwarded, buildReturned, findOwnRoutes, isHereUri } from './forwarded-message.js';
import { PROOF_CHARACTERS, type ProxyKey } from './proxy-key.js';

/** Follows the address ID in a branch. No transaction branch has this marker (transaction-key.ts). */
const MARK = '-r';
const NO_CONNECTION = 'u';

/**
 * Encodes the parts of the incoming flow that the Via lacks: `5060.u.10.77.0.11`, with the connection ID instead of `u`
 * for a stream. It goes into our branch, the only data that comes back with the response.
 */
function encodeFlow({ localPort, connectionId, localAddress }: SipFlow): string {
  const connection = connectionId === undefined ? NO_CONNECTION : String(connectionId);
  return `${String(localPort)}.${connection}.${localAddress.replaceAll(':', '_')}`;
}

/**
 * Decodes the flow for a response. The encoded flow must already have been verified.
 * @param via The Via that we stamped.
 */
function decodeFlow(way: string, via: Via): SipFlow {
  const [port = '', connection = '', ...address] = way.split('.');
  const { transport } = via;
  const protocol = transport === 'TLS' ? 'tls' : transport === 'TCP' ? 'tcp' : 'udp';
  const asked = typeof via.rport === 'number' ? via.rport : via.port;
  return {
    isReliable: protocol !== 'udp',
    protocol,
    localAddress: address.join('.').replaceAll('_', ':'),
    localPort: Number(port),
    remoteAddress: via.received ?? plainAddress(via.host),
    remotePort: asked ?? (protocol === 'tls' ? 5061 : 5060),
    ...(connection === NO_CONNECTION ? {} : { connectionId: Number(connection) }),
  };
}

export class StatelessRelay {
  readonly #context: EngineContext;
  readonly #key: ProxyKey;

  constructor(context: EngineContext, key: ProxyKey) {
    this.#context = context;
    this.#key = key;
  }

  /** Whether the message is a request in a call that an engine of this pair has proxied. */
  isRouted(message: SipMessage): boolean {
    if (!message.isRequest || message.to.tag === undefined || message.findLine('Route') < 0) return false;
    const { proof } = findOwnRoutes(message, this.#context.identities);
    return proof !== undefined && this.#isProved(message, proof);
  }

  /**
   * Forwards a request if it belongs to a proxied call.
   * @param request The request with its top Via stamped.
   * @param flow The flow for responses.
   * @returns Whether the request was handled.
   */
  takeRequest(request: SipMessage, flow: SipFlow): boolean {
    const { identities, dialogs } = this.#context;
    if (!this.isRouted(request)) return false;
    const own = findOwnRoutes(request, identities);
    const next = own.next ?? request.requestUri;
    const endsHere = own.next === undefined && isHereUri(next, identities);
    if (endsHere || dialogs.findOfRequest(request) !== undefined) return false;
    if (request.maxForwards === 0) this.#reply(request, flow, 483);
    else this.#forward(request, flow, own.count, next);
    return true;
  }

  /** @returns Whether the response was handled. A response that belongs to a transaction is not. */
  takeResponse(response: SipMessage): boolean {
    const { branch = '' } = response.via;
    const mark = branch.indexOf('-');
    if (mark < 0 || !branch.startsWith(MARK, mark)) return false;
    const start = mark + MARK.length;
    const proof = branch.slice(start, start + PROOF_CHARACTERS);
    const way = branch.slice(start + PROOF_CHARACTERS + 1);
    const via = response.vias[1];
    if (via === undefined || !this.#key.isViaProof(proof, this.#viaParts(response, via, way))) return true;
    const back = decodeFlow(way, via);
    if (this.#context.routes.isAlive(back)) this.#send(buildReturned(response), back);
    return true;
  }

  /** Verifies the signature for a request from either side: the caller's tag may be in From or To. */
  #isProved(request: SipMessage, proof: string): boolean {
    const { callId, from, to } = request;
    return [from.tag, to.tag].some((tag) => this.#key.isRouteProof(proof, callId, tag ?? ''));
  }

  #viaParts(message: SipMessage, via: Via, way: string) {
    return { way, via: viaText(via), callId: message.callId, cseqNumber: message.cseq.number };
  }

  #forward(request: SipMessage, flow: SipFlow, usedRoutes: number, next: string): void {
    const found = this.#context.routes.findFlow(next);
    const go = (to: SipFlow | undefined): void => {
      this.#forwardOn(request, flow, usedRoutes, to);
    };
    if (found instanceof Promise) void found.then(go);
    else go(found);
  }

  #forwardOn(request: SipMessage, from: SipFlow, usedRoutes: number, to: SipFlow | undefined): void {
    const { identities } = this.#context;
    if (to === undefined) {
      this.#reply(request, from, 503);
      return;
    }
    if (identities.isHere(to.remoteAddress, to.remotePort)) {
      this.#reply(request, from, 482);
      return;
    }
    const identity = identities.of(to);
    const way = encodeFlow(from);
    const proof = this.#key.viaProof(this.#viaParts(request, request.via, way));
    const branch = `z9hG4bK${identity.addressId}${MARK}${proof}.${way}`;
    this.#send(buildForwarded(request, { via: viaValue(identity, branch), usedRoutes }), to);
  }

  #reply(request: SipMessage, flow: SipFlow, status: number): void {
    if (request.method === 'ACK') return;
    this.#send(buildResponse({ request, status, reason: reasonPhrase(status), toTag: undefined }), flow);
  }

  #send(bytes: Buffer, flow: SipFlow): void {
    this.#context.wire.send(bytes, flow, { onSendError: () => undefined });
  }
}
