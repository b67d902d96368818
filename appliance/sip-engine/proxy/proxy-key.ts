/**
 * Signs and verifies the values that the engine inserts into other parties' messages: the Record-Route of a proxied
 * call, the Via of a statelessly forwarded request, and the origin of a request relayed to the partner. Without
 * signatures the engine would forward for anyone who puts its address in a Route or a victim's address in a Via.
 *
 * The partner needs the same key to continue the calls after a takeover.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';

/** 96 bits, too many to guess over the network. */
export const PROOF_CHARACTERS = 24;

/** Calls are proxied only while call control is down, so this covers all that are still up. */
const CALLS_MAX = 1000;

function checked(key: Buffer): Buffer {
  if (key.length < 16) throw new RangeError('the proxy key must be at least 16 bytes');
  return key;
}

export class ProxyKey {
  #key: Buffer;
  /** The key of each recently proxied call, by Call-ID and oldest first. */
  readonly #keysOfCalls = new Map<string, Buffer>();

  /** @throws RangeError if the key is shorter than 16 bytes. */
  constructor(key: Buffer) {
    this.#key = checked(key);
  }

  /** The former key stays valid only for the calls that this process has already proxied with it. */
  replace(key: Buffer): void {
    this.#key = checked(key);
  }

  /**
   * Signs a Record-Route.
   * @param tag The caller's tag, which both sides repeat throughout the call.
   */
  routeProof(callId: string, tag: string): string {
    this.#remember(callId);
    return prove(this.#keyOf(callId), 'route', callId, tag);
  }

  isRouteProof(proof: string, callId: string, tag: string): boolean {
    const isValid = isSame(proof, prove(this.#keyOf(callId), 'route', callId, tag));
    if (isValid) this.#remember(callId);
    return isValid;
  }

  /**
   * Signs a Via. The result is the same for a request, its retransmissions, its CANCEL and its ACK (RFC 3261 16.11).
   * @param parts `via` is the Via below ours, and `way` encodes the flow the request arrived on.
   */
  viaProof(parts: ViaParts): string {
    const { way, via, callId, cseqNumber } = parts;
    return prove(this.#keyOf(callId), 'via', way, via, callId, String(cseqNumber));
  }

  isViaProof(proof: string, parts: ViaParts): boolean {
    return isSame(proof, this.viaProof(parts));
  }

  /** Signs the origin of a request relayed to the partner. */
  originProof({ origin, uri, callId, tag, cseqNumber }: OriginParts): string {
    return prove(this.#key, 'origin', origin, uri, callId, tag, String(cseqNumber));
  }

  isOriginProof(proof: string, parts: OriginParts): boolean {
    return isSame(proof, this.originProof(parts));
  }

  /** The secret of the link between the engines. */
  get linkSecret(): Buffer {
    return createHmac('sha256', this.#key).update('flow link').digest();
  }

  #keyOf(callId: string): Buffer {
    return this.#keysOfCalls.get(callId) ?? this.#key;
  }

  #remember(callId: string): void {
    if (this.#keysOfCalls.has(callId)) return;
    // The copy does not retain the message that the Call-ID was cut from.
    this.#keysOfCalls.set(Buffer.from(callId).toString(), this.#key);
    const [oldest = ''] = this.#keysOfCalls.keys();
    if (this.#keysOfCalls.size > CALLS_MAX) this.#keysOfCalls.delete(oldest);
  }
}

function prove(key: Buffer, ...parts: readonly string[]): string {
  return createHmac('sha256', key).update(JSON.stringify(parts)).digest('hex').slice(0, PROOF_CHARACTERS);
}

export interface ViaParts {
  readonly way: string;
  readonly via: string;
  readonly callId: string;
  readonly cseqNumber: number;
}

export interface OriginParts {
  readonly origin: string;
  readonly uri: string;
  readonly callId: string;
  /** The caller's tag. */
  readonly tag: string;
  readonly cseqNumber: number;
}

function isSame(given: string, right: string): boolean {
  const [a, b] = [Buffer.from(given, 'latin1'), Buffer.from(right, 'latin1')];
  return a.length === b.length && timingSafeEqual(a, b);
}
