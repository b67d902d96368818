/**
 * Runs a complete `SipEngine` on virtual time with virtual phones and applications. A message from the engine reaches
 * the phone at its destination address immediately. Time passes only in `advance`, and tests simulate loss, delay and
 * retransmission themselves.
 */
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { seededRng } from '#cluster/base/rng.js';
import type { ContinuityPort } from '#appliance/sip-engine/continuity/continuity-port.js';
import type { EngineSettings } from '#appliance/sip-engine/engine/engine-context.js';
import { LocalIdentities } from '#appliance/sip-engine/engine/local-identity.js';
import type { ResolvedTarget } from '#appliance/sip-engine/engine/uac/outbound-routes.js';
import { SipEngine } from '#appliance/sip-engine/engine/sip-engine.js';
import type { Identify, RequestGate } from '#appliance/sip-engine/engine/uas/new-requests.js';
import type { FlowLink } from '#appliance/sip-engine/flow/shared-flows.js';
import { parseSipMessage } from '#appliance/sip-engine/message/parse-sip-message.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';
import type { SipFlow, SipProtocol } from '#appliance/sip-engine/transport/sip-flow.js';
import { VirtualApplication, type ApplicationOptions } from './virtual-application.js';
import { nameOf, VirtualPhone } from './virtual-phone.js';

export { SDP } from './virtual-phone.js';

/** The service addresses `a` and `b`, each listening on UDP and TCP. */
export const ADDRESS_A = '10.77.0.11';
export const ADDRESS_B = '10.77.0.12';
/** The ACK, PRACK and transaction timeout: 64 * T1. */
export const TRANSACTION_TIMEOUT_MS = 32_000;

const SETTINGS: EngineSettings = {
  t1Ms: 500,
  t2Ms: 4000,
  mtu: 0,
  natDetection: true,
  sessionTimers: { minSe: 90, defaultRefresher: 'none' },
  dialogsMax: 1000,
  pendingInviteMs: 5000,
};

function listensOf(address: string, addressId: string) {
  return (['udp', 'tcp'] as const).map((protocol) => ({
    protocol,
    address,
    addressId,
    port: 5060,
    localNets: [],
  }));
}

export interface Sent {
  readonly atMs: number;
  readonly message: SipMessage;
  readonly bytes: Buffer;
  readonly flow: SipFlow;
}

export interface BenchOptions {
  readonly clock?: FakeClock;
  readonly seed?: string;
  readonly settings?: Partial<EngineSettings>;
  readonly continuity?: ContinuityPort;
  readonly flowLink?: FlowLink;
  readonly heldMs?: number;
  readonly tryingHeldMs?: number;
  readonly cdrs?: boolean;
  readonly gate?: RequestGate;
  readonly identify?: Identify;
  readonly isCarrier?: (address: string) => boolean;
  readonly onForeignContact?: (user: string, address: string) => void;
  readonly transactionsMax?: number;
  readonly proxyKey?: Buffer;
  /** Whether TLS is available. By default only UDP and TCP are. */
  readonly hasTls?: boolean;
  /** Whether this node holds an address. By default it holds all of them. */
  readonly isHeld?: (address: string) => boolean;
}

function endpointKey(protocol: string, address: string, port: number): string {
  return `${protocol} ${address} ${String(port)}`;
}

export class EngineBench {
  readonly clock: FakeClock;
  readonly engine: SipEngine;
  /** Every message that the engine sent, in order. */
  readonly sent: Sent[] = [];
  /** Received requests, keyed by `keyOf`. */
  readonly received = new Map<string, SipMessage>();
  /** Resolvable host names. A promise lets the test control when the lookup completes. */
  readonly hosts = new Map<string, readonly ResolvedTarget[] | Promise<readonly ResolvedTarget[]>>();
  /** IDs of the open connections. */
  readonly connections = new Set<number>();
  /** The partner engine. Messages sent to its address are delivered on the next clock tick. */
  partner: { readonly address: string; readonly bench: EngineBench } | undefined;
  /** Returns true for flows on which sending fails. */
  isDown: (flow: SipFlow) => boolean = () => false;
  readonly #phones = new Map<string, VirtualPhone>();
  readonly #network = {
    deliver: (bytes: Buffer, from: SipFlow): void => {
      const parsed = parseSipMessage(bytes);
      if (parsed.kind === 'message' && parsed.message.isRequest) {
        this.received.set(this.keyOf(parsed.message), parsed.message);
      }
      this.engine.receive(bytes, from);
    },
  };
  readonly #hasTls: boolean;
  #applications = 0;

  constructor(options: BenchOptions = {}) {
    this.clock = options.clock ?? new FakeClock();
    this.#hasTls = options.hasTls ?? false;
    const identities = new LocalIdentities(
      [...listensOf(ADDRESS_A, 'a'), ...listensOf(ADDRESS_B, 'b')],
      options.isHeld,
    );
    this.engine = new SipEngine({
      clock: this.clock,
      rng: seededRng(options.seed ?? 'engine bench'),
      log: openLog({ name: 'engine-bench', level: 'silent' }),
      settings: { ...SETTINGS, ...options.settings },
      transactionSettings: {},
      transactionsMax: options.transactionsMax ?? 1000,
      bindingsMax: 100,
      cdrs: options.cdrs ?? false,
      identities,
      wire: {
        send: (bytes, flow, sender) => {
          if (this.isDown(flow)) sender.onSendError(new Error('down'));
          else this.#carry(bytes, flow);
        },
      },
      flows: {
        flowTo: (target, from) => this.flowTo(target, from?.address),
        hasConnection: (id) => this.connections.has(id),
      },
      resolver: { resolve: ({ host, port, params }) => this.#resolve(host, port, params['transport']) },
      preferredFrom: () => [ADDRESS_A, ADDRESS_B].find((address) => options.isHeld?.(address) ?? true),
      flowLink: options.flowLink,
      heldMs: options.heldMs ?? 30,
      tryingHeldMs: options.tryingHeldMs ?? 150,
      ...(options.continuity === undefined ? {} : { continuity: options.continuity }),
      gatekeeper: {
        gate: options.gate,
        identify: options.identify,
        isCarrier: options.isCarrier,
        onForeignContact: options.onForeignContact,
      },
      ...(options.proxyKey === undefined ? {} : { proxyKey: options.proxyKey }),
    });
  }

  /**
   * Creates a virtual phone.
   * @param host The last octet of its address in 10.77.1.0/24.
   */
  phone(user: string, host: number, changes: Partial<SipFlow> = {}): VirtualPhone {
    const protocol = changes.protocol ?? 'udp';
    const flow: SipFlow = {
      protocol,
      isReliable: protocol !== 'udp',
      localAddress: ADDRESS_A,
      localPort: 5060,
      remoteAddress: `10.77.1.${String(host)}`,
      remotePort: 5060,
      ...changes,
    };
    if (flow.connectionId !== undefined) this.connections.add(flow.connectionId);
    const phone = new VirtualPhone(this.#network, user, flow);
    this.attachPhone(phone, protocol, flow.remoteAddress, flow.remotePort);
    return phone;
  }

  /** Connects the phone to this engine in both directions, as when the service address has moved here. */
  moveHere(phone: VirtualPhone): void {
    const { protocol, remoteAddress, remotePort } = phone.flow;
    phone.network = this.#network;
    this.attachPhone(phone, protocol, remoteAddress, remotePort);
  }

  /** Also delivers messages for this endpoint to the phone. */
  attachPhone(phone: VirtualPhone, protocol: SipProtocol, address: string, port: number): void {
    this.#phones.set(endpointKey(protocol, address, port), phone);
  }

  /** Creates an application that is connected and authenticated. */
  application(options: Partial<ApplicationOptions> = {}): VirtualApplication {
    this.#applications += 1;
    const id = options.id ?? `app${String(this.#applications)}`;
    const application = new VirtualApplication(() => this.engine, { ...options, id });
    this.engine.onApplicationAuthenticated(application);
    return application;
  }

  /** Simulates the loss of the application's control connection. */
  loseApplication(application: VirtualApplication): void {
    application.isAlive = false;
    this.engine.onApplicationGone(application);
  }

  advance(ms: number): Promise<void> {
    return this.clock.advance(ms);
  }

  /** Runs the tasks that are already due, without advancing time. */
  settle(): Promise<void> {
    return this.clock.advance(0);
  }

  /** Returns the times, in milliseconds, at which messages with this name were sent. */
  times(name: string): number[] {
    return this.sent.filter(({ message }) => nameOf(message) === name).map(({ atMs }) => atMs);
  }

  /** Returns the key that a request shares with its responses: Via branch and CSeq method. */
  keyOf({ via, cseq }: SipMessage): string {
    return `${via.branch ?? ''} ${cseq.method}`;
  }

  flowTo(target: ResolvedTarget, from = ADDRESS_A): SipFlow | undefined {
    const { serverName } = target;
    if (target.protocol === 'tls' && !this.#hasTls) return undefined;
    return {
      ...(serverName === undefined ? {} : { serverName }),
      protocol: target.protocol,
      isReliable: target.protocol !== 'udp',
      localAddress: from,
      localPort: 5060,
      remoteAddress: target.address,
      remotePort: target.port,
    };
  }

  #resolve(
    host: string,
    port: number | undefined,
    transport: string | true | undefined,
  ): readonly ResolvedTarget[] | Promise<readonly ResolvedTarget[]> {
    const isAddress = /^[0-9.]+$/.test(host);
    if (!isAddress) return this.hosts.get(host) ?? [];
    const protocol = transport === 'tcp' || transport === 'tls' ? transport : 'udp';
    return [{ protocol, address: host, port: port ?? 5060 }];
  }

  #carry(bytes: Buffer, flow: SipFlow): void {
    const parsed = parseSipMessage(bytes);
    if (parsed.kind !== 'message')
      throw new Error(`the engine sent an unparsable message: ${bytes.toString()}`);
    this.sent.push({ atMs: this.clock.monotonicMs(), message: parsed.message, bytes, flow });
    const { protocol, remoteAddress, remotePort, localAddress, localPort } = flow;
    if (this.partner?.address === remoteAddress) {
      const { engine } = this.partner.bench;
      const back = { localAddress: remoteAddress, localPort: remotePort, remoteAddress: localAddress };
      this.clock.schedule(0, () => {
        engine.receive(bytes, { ...flow, ...back, remotePort: localPort });
      });
      return;
    }
    this.#phones.get(endpointKey(protocol, remoteAddress, remotePort))?.received.push(parsed.message);
  }
}
