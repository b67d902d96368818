/** The source and destination of SIP messages. A flow is a plain value and holds no socket. */
import type { Flow } from '../transaction/transaction-port.js';

export type SipProtocol = 'udp' | 'tcp' | 'tls';

export interface SipFlow extends Flow {
  readonly protocol: SipProtocol;
  /** The local address, without brackets. Never a wildcard. */
  readonly localAddress: string;
  /** The listening port, even for an outgoing connection. */
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** The connection of a stream flow. Absent for UDP and for a connection that is not open yet. */
  readonly connectionId?: number;
  /** For an outgoing TLS connection, the name that the certificate must contain. Defaults to the remote address. */
  readonly serverName?: string;
  /**
   * The service address at which the peer's flow really ends, if that is not `localAddress`. It may be on the partner
   * (shared-flows.ts).
   */
  readonly edgeAddress?: string;
}

/** Returns the flow as the address at which it ends sees it. */
export function atEdge({ edgeAddress, ...flow }: SipFlow): SipFlow {
  return { ...flow, localAddress: edgeAddress ?? flow.localAddress };
}

/** Returns the same flow for a dialog of this service address, which then appears in Via and Contact. */
export function seenFrom(flow: SipFlow, localAddress: string): SipFlow {
  const edge = atEdge(flow);
  return edge.localAddress === localAddress
    ? edge
    : { ...edge, localAddress, edgeAddress: edge.localAddress };
}

/** Whether `flow` is a later connection than `former` between the same two addresses, with the same protocol. */
export function replacesConnection(flow: SipFlow, former: SipFlow): boolean {
  return (
    flow.protocol === former.protocol &&
    atEdge(flow).localAddress === atEdge(former).localAddress &&
    flow.remoteAddress === former.remoteAddress &&
    (flow.connectionId ?? 0) > (former.connectionId ?? Infinity)
  );
}
