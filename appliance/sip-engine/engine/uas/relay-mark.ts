/**
 * The signed header that the engine adds to a request it relays to its partner, naming the original source. It lets the
 * partner's application see the real caller, avoids a second authentication, and stops the request from being relayed
 * back. Both engines need the same `proxyKeyFile`; otherwise a relayed request is treated as coming from an unknown
 * source.
 */
import type { SipMessage } from '../../message/sip-message.js';
import type { ProxyKey } from '../../proxy/proxy-key.js';
import type { SipFlow, SipProtocol } from '../../transport/sip-flow.js';
import type { ApplicationHeader } from '../application-message.js';

const NAME = 'X-Relayed-For';

export type Origin = Pick<SipFlow, 'protocol' | 'remoteAddress' | 'remotePort'>;

export class RelayMark {
  readonly #key: ProxyKey;

  constructor(key: ProxyKey) {
    this.#key = key;
  }

  /** @param uri The Request-URI sent to the partner. The signature is not valid for any other number. */
  make(request: SipMessage, uri: string, { protocol, remoteAddress, remotePort }: Origin): ApplicationHeader {
    const origin = `${protocol} ${remoteAddress} ${String(remotePort)}`;
    return { name: NAME, value: `${origin} ${this.#key.originProof(originParts(request, uri, origin))}` };
  }

  /** @returns The original source, or undefined if the header is missing or its signature is invalid. */
  findOrigin(request: SipMessage): Origin | undefined {
    const value = request.header(NAME);
    if (value === undefined) return undefined;
    const [protocol = '', remoteAddress = '', port = '', proof = ''] = value.split(' ');
    const parts = originParts(request, request.requestUri, `${protocol} ${remoteAddress} ${port}`);
    // A valid signature means that `make` wrote these values.
    return this.#key.isOriginProof(proof, parts)
      ? { protocol: protocol as SipProtocol, remoteAddress, remotePort: Number(port) }
      : undefined;
  }
}

function originParts({ callId, from, cseq }: SipMessage, uri: string, origin: string) {
  return { origin, uri, callId, tag: from.tag ?? '', cseqNumber: cseq.number };
}
