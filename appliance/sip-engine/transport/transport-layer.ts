/**
 * The SIP transport layer: UDP, TCP and TLS on the service addresses of both nodes of a pair.
 *
 * Invariants: nothing is sent from, or delivered for, a service address that this node does not own, regardless of what
 * the kernel allows; no source can consume unbounded memory or time; an error in the network or in a message handler
 * never stops a listener or the process.
 */
import { isIPv6 } from 'node:net';
import { isOperatingError } from '#cluster/base/errors.js';
import { sipErrors } from '../errors.js';
import type { Wire, WireSender } from '../transaction/transaction-port.js';
import { InterfaceGate } from './default-gate.js';
import { LimitedLog } from '../observability/limited-log.js';
import { canonicalAddress, expandListens } from './listen-address.js';
import type { SipFlow } from './sip-flow.js';
import { SourceGuard } from './source-guard.js';
import { SourceProblems } from './source-problems.js';
import { StreamTransport } from './stream-transport.js';
import { reportNotSent, type TransportContext } from './transport-context.js';
import { TransportMeter } from './transport-meter.js';
import {
  TRANSPORT_LIMITS,
  type FlowTarget,
  type ListenAddress,
  type TlsMaterial,
  type TransportCounts,
  type TransportOptions,
} from './transport-port.js';
import { UdpTransport } from './udp-transport.js';

/** Near-zero cache time for classifying system errors. */
const INTERFACES_MS = 1;

export class TransportLayer implements Wire<SipFlow> {
  readonly #options: TransportOptions;
  readonly #context: TransportContext;
  readonly #udp: UdpTransport;
  readonly #streams: StreamTransport;
  #listens: readonly ListenAddress[] = [];

  constructor(options: TransportOptions) {
    this.#options = options;
    const { clock, gate } = options;
    const limits = { ...TRANSPORT_LIMITS, ...options.limits };
    const guard = new SourceGuard(clock, limits);
    this.#context = {
      clock,
      gate,
      limits,
      interfaces: new InterfaceGate({ clock, cacheMs: INTERFACES_MS }),
      log: new LimitedLog(options.log, clock),
      guard,
      problems: new SourceProblems(clock, (address) => guard.isTrusted(address)),
      meter: new TransportMeter(),
      deliver: (bytes, flow, problem) => {
        this.#afterOwnershipCheck(() => {
          this.#deliver(bytes, flow, problem);
        });
      },
    };
    this.#udp = new UdpTransport(this.#context);
    this.#streams = new StreamTransport({
      context: this.#context,
      rng: options.rng,
      tls: options.tls,
      onConnectionClosed: (flow) => {
        this.#runHandler(() => options.onConnectionClosed?.(flow));
      },
    });
  }

  /**
   * Opens all sockets, or none if one fails.
   * @returns The open endpoints, with wildcards expanded and actual ports.
   * @throws SIP_CANNOT_LISTEN, SIP_BAD_CERTIFICATE
   */
  async open(): Promise<readonly ListenAddress[]> {
    const opened: ListenAddress[] = [];
    try {
      // Open sequentially, so that the error names the first failure.
      for (const listen of expandListens(this.#options.listens)) opened.push(await this.#openOne(listen));
    } catch (error) {
      await this.close();
      throw error;
    }
    this.#listens = opened;
    return opened;
  }

  /**
   * Sends a message. Never throws; failures are reported to `sender`, synchronously or later.
   * @see NotSentError
   */
  send(bytes: Buffer, flow: SipFlow, sender: WireSender): void {
    this.#afterOwnershipCheck(() => {
      this.#send(bytes, flow, sender);
    });
  }

  #send(bytes: Buffer, flow: SipFlow, sender: WireSender): void {
    if (!this.#context.gate.isOwned(flow.localAddress)) {
      reportNotSent(this.#context, { flow, sender, reason: 'notOwner' });
      return;
    }
    try {
      if (flow.protocol === 'udp') this.#udp.send(bytes, flow, sender);
      else this.#streams.send(bytes, flow, sender);
    } catch (cause) {
      // For example, a peer's Contact has port 0 or a port above 65535.
      reportNotSent(this.#context, { flow, sender, reason: 'failed', cause });
    }
  }

  /**
   * Returns a flow to the target from a listening socket of the same protocol and address family. It prefers `from`,
   * then the first address that this node owns.
   */
  flowTo(
    target: FlowTarget,
    from?: { readonly address: string; readonly port?: number },
  ): SipFlow | undefined {
    const { protocol, port, serverName } = target;
    const remoteAddress = canonicalAddress(target.address);
    const listen = this.#chooseListen(protocol, isIPv6(remoteAddress), from);
    if (listen === undefined) return undefined;
    return {
      isReliable: protocol !== 'udp',
      protocol,
      localAddress: listen.address,
      localPort: listen.port,
      remoteAddress,
      remotePort: port,
      ...(serverName === undefined ? {} : { serverName }),
    };
  }

  /** Checks whether a stored flow's connection is still open. */
  hasConnection(id: number): boolean {
    return this.#streams.has(id);
  }

  /**
   * Closes the connections of a service address that this node has lost, so that its phones reconnect to the partner
   * now rather than at their next message.
   */
  dropConnectionsOf(localAddress: string): void {
    this.#streams.dropConnectionsOf(localAddress);
  }

  /**
   * Uses a new certificate for new connections. Existing connections stay open.
   * @throws SIP_BAD_CERTIFICATE, in which case the old certificate stays in use.
   */
  replaceTls(material: TlsMaterial): void {
    this.#streams.replaceTls(material);
  }

  /** Replaces the sources that are exempt from per-source limits. */
  setTrusted(sources: readonly string[]): void {
    this.#context.guard.setTrusted(sources);
  }

  /** @see SourceGuard.isKnown */
  isKnown(address: string): boolean {
    return this.#context.guard.isKnown(address);
  }

  /** @see SourceGuard.vouch */
  vouch(address: string): void {
    this.#context.guard.vouch(address);
    this.problems.forget(address);
  }

  /** @see SourceGuard.penalise */
  penalise(address: string): void {
    const { guard } = this.#context;
    guard.penalise(address);
    if (guard.isPenalised(address)) this.problems.note(address, 'blocked');
  }

  get problems(): SourceProblems {
    return this.#context.problems;
  }

  /** @see SourceGuard.takeFailures */
  takeFailures(): Readonly<Record<string, number>> {
    return this.#context.guard.takeFailures();
  }

  counts(): TransportCounts {
    const { guard, meter } = this.#context;
    const { connections, handshakes } = this.#streams;
    return meter.counts({ connections, handshakes, trackedSources: guard.trackedSources });
  }

  /** Idempotent. */
  async close(): Promise<void> {
    this.#listens = [];
    await Promise.all([this.#udp.close(), this.#streams.close()]);
  }

  async #openOne(listen: ListenAddress): Promise<ListenAddress> {
    try {
      const transport = listen.protocol === 'udp' ? this.#udp : this.#streams;
      return { ...listen, port: await transport.open(listen) };
    } catch (error) {
      if (isOperatingError(error)) throw error;
      const { protocol, address, port } = listen;
      const reason = error instanceof Error ? error.message : String(error);
      throw sipErrors.SIP_CANNOT_LISTEN({ protocol, address, port, reason }, error);
    }
  }

  #chooseListen(
    protocol: SipFlow['protocol'],
    isV6: boolean,
    from: { readonly address: string; readonly port?: number } | undefined,
  ): ListenAddress | undefined {
    const usable = this.#listens.filter(
      (listen) => listen.protocol === protocol && isIPv6(listen.address) === isV6,
    );
    const wanted = usable.filter(({ address }) => address === from?.address);
    return (
      wanted.find(({ port }) => port === from?.port) ??
      wanted[0] ??
      usable.find(({ address }) => this.#context.gate.isOwned(address)) ??
      usable[0]
    );
  }

  /** Runs `act` after any pending ownership check, preserving order. */
  #afterOwnershipCheck(act: () => void): void {
    const doubt = this.#context.gate.doubt?.();
    if (doubt === undefined) act();
    else void doubt.then(act);
  }

  #deliver(bytes: Buffer, flow: SipFlow, problem: string | undefined): void {
    // The ownership check may have found that the partner has the address.
    if (!this.#context.gate.isOwned(flow.localAddress)) {
      this.#context.meter.refused('notOwner');
      return;
    }
    this.#runHandler(() => {
      this.#options.onMessage(bytes, flow, problem);
    });
  }

  /** An exception from the handler affects only this invocation. */
  #runHandler(handler: () => void): void {
    try {
      handler();
    } catch (error) {
      this.#context.meter.handlerFailed();
      this.#context.log.write('error', { err: error }, 'SIP transport handler failed');
    }
  }
}
