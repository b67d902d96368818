/**
 * Signs and verifies the values that the engine inserts into other parties' messages: the Record-Route of a proxied
 * call, the Via of a statelessly forwarded request, and the origin of a request relayed to the partner. Without
 * signatures the engine would forward for anyone who puts its address in a Route or a victim's address in a Via.
 *
 * The key must not change during calls, and the partner needs the same key to continue them after a takeover.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';

/** 96 bits, too many to guess over the network. */
export const PROOF_CHARACTERS = 24;

export class ProxyKey {
  readonly #key: Buffer;

  /** @throws RangeError if the key is shorter than 16 bytes. */
  constructor(key: Buffer) {
    if (key.length < 16) throw new RangeError('the proxy key must be at least 16 bytes');
    this.#key = key;
  }

  /**
   * Signs a Record-Route.
   * @param tag The caller's tag, which both sides repeat throughout the call.
   */
  routeProof(callId: string, tag: string): string {
    return this.#prove('route', callId, tag);
  }

  isRouteProof(proof: string, callId: string, tag: string): boolean {
    return isSame(proof, this.routeProof(callId, tag));
  }

  /**
   * Signs a Via. The result is the same for a request, its retransmissions, its CANCEL and its ACK (RFC 3261 16.11).
   * @param parts `via` is the Via below ours, and `way` encodes the flow the request arrived on.
   */
  viaProof(parts: ViaParts): string {
    const { way, via, callId, cseqNumber } = parts;
    return this.#prove('via', way, via, callId, String(cseqNumber));
  }

  isViaProof(proof: string, parts: ViaParts): boolean {
    return isSame(proof, this.viaProof(parts));
  }

  /** Signs the origin of a request relayed to the partner. */
  originProof({ origin, uri, callId, tag, cseqNumber }: OriginParts): string {
    return this.#prove('origin', origin, uri, callId, tag, String(cseqNumber));
  }

  isOriginProof(proof: string, parts: OriginParts): boolean {
    return isSame(proof, this.originProof(parts));
  }

  #prove(...parts: readonly string[]): string {
    const hash = createHmac('sha256', this.#key).update(JSON.stringify(parts)).digest('hex');
    return hash.slice(0, PROOF_CHARACTERS);
  }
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
