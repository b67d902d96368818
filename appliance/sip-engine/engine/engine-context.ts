/** State shared by the parts of the engine. sip-engine.ts creates it once, and no part modifies it. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { FallbackConfig } from '../config/engine-config.js';
import type { SnapshotPublisher } from '../continuity/snapshot-publisher.js';
import type { ApplicationRouter } from '../control/application-router.js';
import type { ControlConnection } from '../control/control-connection.js';
import { uuidV4, type WireMeta } from '../control/control-reply.js';
import type { DialogTable } from '../dialog/dialog-table.js';
import type { SessionTimerPolicy } from '../dialog/session-timer.js';
import type { BindingTable } from '../flow/binding-table.js';
import type { SipMessage } from '../message/sip-message.js';
import type { ClientTransaction } from '../transaction/client-transaction.js';
import type { ServerTransaction } from '../transaction/server-transaction.js';
import type { TimerWheel } from '../transaction/timer-wheel.js';
import { createBranchSource } from '../transaction/transaction-key.js';
import type { TransactionLayer } from '../transaction/transaction-layer.js';
import type { Wire } from '../transaction/transaction-port.js';
import type { SipFlow } from '../transport/sip-flow.js';
import type { CdrWriter } from './cdr-events.js';
import type { LocalIdentities } from './local-identity.js';
import type { OutboundRoutes } from './uac/outbound-routes.js';
import type { RejectedInvites } from './uas/rejected-invites.js';
import type { RelayMark } from './uas/relay-mark.js';

export type ServerTx = ServerTransaction<SipMessage, SipFlow>;
export type ClientTx = ClientTransaction<SipMessage, SipFlow>;

/** What the engine needs from an application: a control connection or a test double. */
export type EngineApplication = Pick<ControlConnection, 'id' | 'tags' | 'hasRoute' | 'send' | 'newMessageId'>;

export interface EngineSettings {
  readonly t1Ms: number;
  readonly t2Ms: number;
  /** Requests larger than this many bytes use TCP if it is available. 0 disables the switch. */
  readonly mtu: number;
  readonly natDetection: boolean;
  readonly sessionTimers: SessionTimerPolicy;
  readonly dialogsMax: number;
  /** How long a request waits for a successor after its application has disconnected. */
  readonly pendingInviteMs: number;
  readonly fallback?: FallbackConfig;
  /** Hosts, addresses and networks of peers that are not phones. */
  readonly peers?: readonly string[];
  readonly outboundProxy?: string;
  readonly server?: string;
  readonly userAgent?: string;
}

/** The source, size and time of a received message. */
export interface Arrival {
  readonly flow: SipFlow;
  readonly bytes: number;
  readonly atMs: number;
}

export interface EngineContext {
  readonly clock: Clock;
  readonly wheel: TimerWheel;
  readonly rng: Rng;
  readonly log: Log;
  readonly settings: EngineSettings;
  readonly layer: TransactionLayer<SipMessage, SipFlow>;
  readonly wire: Wire<SipFlow>;
  readonly identities: LocalIdentities;
  readonly dialogs: DialogTable;
  readonly bindings: BindingTable;
  readonly router: ApplicationRouter<EngineApplication>;
  readonly routes: OutboundRoutes;
  readonly publisher: SnapshotPublisher;
  readonly records: CdrWriter;
  readonly names: EngineNames;
  readonly relayMark: RelayMark;
  readonly rejectedInvites: RejectedInvites;
}

/** Generates the random identifiers that the engine sends: IDs, tags, branches, Call-IDs and sequence numbers. */
export class EngineNames {
  readonly #rng: Rng;
  readonly #branches = new Map<string, () => string>();

  /** @param rng The system generator. Use a seeded one only in tests. */
  constructor(rng: Rng) {
    this.#rng = rng;
  }

  /** Returns a transaction ID for applications. */
  id(): string {
    return uuidV4(this.#rng);
  }

  /**
   * Returns a tag prefixed with the service address ID, so that an unmatched request can be attributed to its address.
   */
  tag(addressId: string): string {
    return `${addressId}-${this.#hex(8)}`;
  }

  isTagOf(addressId: string, tag: string | undefined): boolean {
    return tag?.startsWith(`${addressId}-`) === true;
  }

  branch(addressId: string): string {
    let next = this.#branches.get(addressId);
    if (next === undefined) {
      next = createBranchSource({ addressId, rng: this.#rng });
      this.#branches.set(addressId, next);
    }
    return next();
  }

  callId(): string {
    return this.#hex(16);
  }

  /** Returns an initial CSeq or RSeq, far enough below 2^31 for a long call (RFC 3261 8.1.1.5). */
  sequence(): number {
    return this.#rng.integer(1, 100_000_000);
  }

  /** Returns a random Retry-After in seconds, so that the two sides do not retry simultaneously (RFC 3261 14.2). */
  retrySeconds(): number {
    return this.#rng.integer(0, 10);
  }

  #hex(bytes: number): string {
    return Buffer.from(this.#rng.bytes(bytes)).toString('hex');
  }
}

export function arrivalMeta(
  { flow, bytes, atMs }: Arrival,
  protocol: WireMeta['protocol'] = flow.protocol,
): WireMeta {
  const { remoteAddress: address, remotePort: port } = flow;
  return { source: 'network', bytes, protocol, address, port, atMs };
}

/** Builds the metadata of a sent message. Echoed requests show the local address; echoed responses show the peer's. */
export function sentMeta(
  flow: SipFlow,
  bytes: number,
  atMs: number,
  whose: 'local' | 'remote',
  protocol: WireMeta['protocol'] = flow.protocol,
): WireMeta {
  const [address, port] =
    whose === 'local' ? [flow.localAddress, flow.localPort] : [flow.remoteAddress, flow.remotePort];
  return { source: 'application', bytes, protocol, address, port, atMs };
}
