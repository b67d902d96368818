/**
 * What the engine writes into a request that it hands to its partner: where it came from, with a proof. The partner's
 * application sees the caller by it and not us, nobody is asked for a password twice, and the request is not handed
 * back. Both engines need the same `proxyKeyFile`; without it a relayed request is one of a stranger.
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

  /** @param uri the Request-URI that the partner gets: the mark is of no use for another number */
  make(request: SipMessage, uri: string, { protocol, remoteAddress, remotePort }: Origin): ApplicationHeader {
    const origin = `${protocol} ${remoteAddress} ${String(remotePort)}`;
    return { name: NAME, value: `${origin} ${this.#key.originProof(originParts(request, uri, origin))}` };
  }

  /** @returns undefined for one that came by itself, whatever it says */
  findOrigin(request: SipMessage): Origin | undefined {
    const value = request.header(NAME);
    if (value === undefined) return undefined;
    const [protocol = '', remoteAddress = '', port = '', proof = ''] = value.split(' ');
    const parts = originParts(request, request.requestUri, `${protocol} ${remoteAddress} ${port}`);
    // What is proved was written by `make`.
    return this.#key.isOriginProof(proof, parts)
      ? { protocol: protocol as SipProtocol, remoteAddress, remotePort: Number(port) }
      : undefined;
  }
}

function originParts({ callId, from, cseq }: SipMessage, uri: string, origin: string) {
  return { origin, uri, callId, tag: from.tag ?? '', cseqNumber: cseq.number };
}
