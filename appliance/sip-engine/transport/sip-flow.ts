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
}
