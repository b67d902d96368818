/**
 * Assembles a complete engine: SIP sockets, control port, metrics and admin socket. SIP is opened before the control
 * port, so that the first application receives the complete list of addresses.
 */
import { existsSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { rootCertificates } from 'node:tls';
import type { Clock } from '#cluster/base/clock.js';
import { serveRpc, type RpcServer } from '#cluster/base/local-rpc.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { NodeLink } from '#cluster/node-link/node-link.js';
import { resolveListens } from './config/address-labels.js';
import type { EngineConfig } from './config/engine-config.js';
import { readKeyFile } from './config/read-key-file.js';
import type { ContinuityPort } from './continuity/continuity-port.js';
import { ControlServer } from './control/control-server.js';
import { adminMethods, type ContinuityStatus } from './engine/admin-methods.js';
import type { EngineSettings } from './engine/engine-context.js';
import { LineGateway } from './engine/line-gateway.js';
import { LineRelay } from './engine/line-relay.js';
import { LocalIdentities } from './engine/local-identity.js';
import type { DigestGate } from './engine/uas/digest-gate.js';
import { openRequestGate } from './engine/uas/open-request-gate.js';
import { SipEngine } from './engine/sip-engine.js';
import { hopText, uriTargets } from './engine/uac/uri-targets.js';
import { sipErrors } from './errors.js';
import { openFlowLink } from './flow/open-flow-link.js';
import { EngineMetrics } from './observability/engine-metrics.js';
import { RecentMessages } from './observability/recent-messages.js';
import { LoopLag } from './observability/loop-lag.js';
import { MessageMonitor } from './observability/message-monitor.js';
import { MetricsServer } from './observability/metrics-server.js';
import { DnsResolver } from './resolve/dns-resolver.js';
import { nodeDns } from './resolve/node-dns.js';
import { RuntimePeers, type Peers } from './runtime-peers.js';
import { InterfaceGate } from './transport/default-gate.js';
import { StallGate, type StallGateOptions } from './transport/stall-gate.js';
import type { SipFlow } from './transport/sip-flow.js';
import { TransportLayer } from './transport/transport-layer.js';
import type { AddressGate, TlsMaterial } from './transport/transport-port.js';

/** Version reported to applications. drachtio-srf only checks for v0.8.2 or later, to enable pings. */
const COMPATIBLE_VERSION = 'v0.9.10';
const BINDINGS_MAX = 20_000;
/** How long start-up waits for calls to be restored. A healthy live-state store responds much sooner. */
const RESUME_TIMEOUT_MS = 1000;

export interface EngineParts {
  readonly config: EngineConfig;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
  readonly continuity?: ContinuityPort & ContinuityStatus;
  /** Finds the service addresses that the partner has taken. Absent if there is no partner. */
  readonly findLost?: StallGateOptions['findLost'];
}

function readTlsFile(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    throw sipErrors.SIP_BAD_CERTIFICATE({ reason: (error as Error).message }, error);
  }
}

function findTlsFile(file: string | undefined): Buffer | undefined {
  const content = file !== undefined && existsSync(file) ? readTlsFile(file) : undefined;
  return content?.length === 0 ? undefined : content;
}

/**
 * Reads the SIP TLS files.
 * @throws SIP_BAD_CERTIFICATE if a file cannot be read.
 */
export function readTlsMaterial({ tls }: Pick<EngineConfig, 'tls'>): TlsMaterial | undefined {
  if (tls === undefined) return undefined;
  const [preferred, extraCas] = [findTlsFile(tls.preferredFile), findTlsFile(tls.extraCaFile)];
  const ownCas = tls.caFile === undefined ? undefined : readTlsFile(tls.caFile);
  const ca =
    extraCas === undefined
      ? ownCas
      : Buffer.from([ownCas?.toString() ?? rootCertificates.join('\n'), extraCas.toString()].join('\n'));
  return {
    key: preferred ?? readTlsFile(tls.keyFile),
    cert: preferred ?? readTlsFile(tls.certFile),
    rejectUnauthorized: tls.rejectUnauthorized,
    ...(ca === undefined ? {} : { ca }),
    ...(tls.ticketKeysFile === undefined ? {} : { ticketKeys: readTlsFile(tls.ticketKeysFile) }),
    ...(tls.cluster && { cluster: { pem: readTlsFile(tls.cluster.file), addresses: tls.cluster.addresses } }),
  };
}

const PROXY_KEY_BYTES_MIN = 16;

function readProxyKey(file: string): Buffer {
  return readKeyFile(file, 'proxyKeyFile', PROXY_KEY_BYTES_MIN);
}

function machineAddresses(): string[] {
  return Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
}

function settingsOf(config: EngineConfig): EngineSettings {
  const { timers, mtu, natDetection, peers, sessionTimers, limits, pendingInviteMs } = config;
  return {
    t1Ms: timers.t1Ms,
    t2Ms: timers.t2Ms,
    mtu,
    natDetection,
    sessionTimers,
    pendingInviteMs,
    peers,
    dialogsMax: limits.dialogsMax,
    ...(config.fallback === undefined ? {} : { fallback: config.fallback }),
    ...(config.outboundProxy === undefined ? {} : { outboundProxy: hopText(config.outboundProxy) }),
    ...(config.server === undefined ? {} : { server: config.server }),
    ...(config.userAgent === undefined ? {} : { userAgent: config.userAgent }),
  };
}

function openGate({ clock, findLost }: EngineParts): AddressGate {
  const gate = new InterfaceGate({ clock });
  return findLost === undefined ? gate : new StallGate({ gate, findLost, clock });
}

export class RunningEngine {
  readonly engine: SipEngine;
  readonly #parts: EngineParts;
  readonly #transport: TransportLayer;
  readonly #control: ControlServer;
  readonly #metricsServer: MetricsServer;
  readonly #trace: RecentMessages;
  readonly #lag: LoopLag;
  readonly #monitor: MessageMonitor;
  readonly #identities: LocalIdentities;
  readonly #lines: LineGateway;
  readonly #lineRelay: LineRelay;
  readonly #gate: AddressGate;
  readonly #digest: DigestGate | undefined;
  readonly #peers: RuntimePeers;
  readonly #flowLink: NodeLink | undefined;
  #controls: readonly string[] = [];
  #admin: RpcServer | undefined;

  /**
   * Opens all sockets and starts the engine.
   * @throws An `OperatingError` naming what could not be opened. Nothing is left open in that case.
   */
  static async open(parts: EngineParts): Promise<RunningEngine> {
    const { config, clock, rng, log } = parts;
    const resolvedListens = resolveListens(config.listen, config.serviceAddresses, machineAddresses());
    // No message can arrive until `open` yields to the event loop, by which time everything is constructed.
    const late: { running?: RunningEngine } = {};
    const gate = openGate(parts);
    const { limits } = config;
    const tls = readTlsMaterial(config);
    const rate = limits.datagramsPerSecondPerSource === 0 ? Infinity : limits.datagramsPerSecondPerSource;
    const transport = new TransportLayer({
      clock,
      rng,
      log,
      gate,
      listens: resolvedListens,
      ...(tls === undefined ? {} : { tls }),
      limits: {
        connectionsMax: limits.connectionsMax,
        connectionsPerSourceMax: limits.connectionsPerSource,
        messagesPerSecond: rate,
        messageBurst: 2 * rate,
        trustedSources: limits.trustedSources,
      },
      onMessage: (bytes, flow, problem) => {
        late.running?.receive(bytes, flow, problem);
      },
      onConnectionClosed: (flow) => {
        late.running?.engine.onConnectionClosed(flow);
      },
    });
    const opened = await transport.open();
    const listens = resolvedListens.map((resolved, index) => ({
      ...resolved,
      port: opened[index]?.port ?? resolved.port,
    }));
    const identities = new LocalIdentities(listens, (address) => gate.isOwned(address));
    const running = new RunningEngine(parts, transport, gate, identities);
    late.running = running;
    try {
      await running.#resume((address) => gate.isOwned(address));
      await running.#openRest();
    } catch (error) {
      await running.close();
      throw error;
    }
    return running;
  }

  private constructor(
    parts: EngineParts,
    transport: TransportLayer,
    gate: AddressGate,
    identities: LocalIdentities,
  ) {
    const { clock, rng, log, config, continuity } = parts;
    this.#parts = parts;
    this.#transport = transport;
    this.#identities = identities;
    this.#lineRelay = new LineRelay({ continuity, clock, rng, log });
    this.#lines = new LineGateway(identities, transport, this.#lineRelay);
    this.#gate = gate;
    this.#trace = new RecentMessages(clock, (address) => transport.isKnown(address));
    const metrics = this.#makeMetrics();
    this.#lag = new LoopLag({
      clock,
      onSample: (lagMs) => {
        metrics.observeLoopLag(lagMs);
        this.engine.pollAddresses();
        this.#trace.expire();
      },
    });
    this.#monitor = new MessageMonitor(metrics, this.#trace);
    this.#control = this.#makeControl();
    const requests = openRequestGate({
      clock,
      log,
      config,
      metrics,
      control: this.#control,
      penalise: (address) => {
        // After a restart or takeover, a guesser must not lock out a phone that shares its address.
        if (this.engine.findPhoneAt(address) !== undefined) transport.vouch(address);
        transport.penalise(address);
      },
      vouch: (address) => {
        transport.vouch(address);
      },
      onUnknownUser: (address) => {
        transport.problems.note(address, 'unknownUser');
      },
    });
    this.#digest = requests.digest;
    this.#flowLink = config.flowLink && openFlowLink(config.flowLink, parts, () => this.engine);
    this.engine = new SipEngine({
      clock,
      rng,
      log,
      identities,
      settings: settingsOf(config),
      transactionSettings: config.timers,
      transactionsMax: config.limits.transactionsMax,
      bindingsMax: BINDINGS_MAX,
      cdrs: config.cdrs,
      wire: this.#lines.around(this.#monitor.around(transport)),
      flows: transport,
      resolver: uriTargets(new DnsResolver({ clock, rng, dns: nodeDns() })),
      preferredFrom: (protocol) => identities.findAddress(protocol, (address) => gate.isOwned(address)),
      ...(continuity === undefined ? {} : { continuity }),
      flowLink: this.#flowLink,
      monitor: this.#monitor,
      lineRelay: this.#lineRelay,
      heldMs: config.continuity?.heldMs ?? 0,
      tryingHeldMs: config.continuity?.tryingHeldMs ?? 0,
      gatekeeper: requests.gatekeeper,
      ...(config.proxyKeyFile === undefined ? {} : { proxyKey: readProxyKey(config.proxyKeyFile) }),
      onRefused: (why) => {
        metrics.countRefused(why);
      },
    });
    this.#peers = new RuntimePeers(config.peersFile, this.#applyPeers.bind(this), log);
    this.#peers.restore();
    continuity?.onState((state) => {
      log.warn({ state }, 'dialog replication state changed');
    });
    this.#metricsServer = new MetricsServer({
      clock,
      log,
      metrics: { contentType: metrics.contentType, text: () => metrics.text() },
      health: () => ({
        ok: !this.#lag.isOverloaded,
        summary: this.#lag.isOverloaded ? 'overloaded' : 'serving',
      }),
    });
  }

  /** SIP endpoints, such as `udp/10.77.0.11:5060`. */
  get sipHostPorts(): readonly string[] {
    return this.#identities.internalHostPorts;
  }

  /** Control endpoints, such as `tcp/127.0.0.1:9022`. */
  get controlHostPorts(): readonly string[] {
    return this.#controls;
  }

  /** Processes a message from the network. */
  receive(received: Buffer, source: SipFlow, problem: string | undefined): void {
    const routed = this.#lines.route(received, source);
    if (routed === undefined) return;
    const { bytes, flow } = routed;
    this.#monitor.onReceived(bytes, flow);
    this.engine.receive(this.#lines.translateReceived(bytes, flow), flow, problem);
  }

  /**
   * Reloads the SIP certificate. Existing connections stay open.
   * @throws SIP_BAD_CERTIFICATE, in which case the old certificate stays in use.
   */
  reloadTls(): void {
    const material = readTlsMaterial(this.#parts.config);
    if (material !== undefined) this.#transport.replaceTls(material);
  }

  /**
   * Reloads the digest users.
   * @throws SIP_BAD_CREDENTIALS, in which case the old users remain in use.
   */
  reloadUsers(): void {
    this.#digest?.reload();
  }

  /** Shuts down. Calls continue in the next process. */
  async close(): Promise<void> {
    this.#lag.stop();
    this.#gate.stop?.();
    // Close the engine first. If applications disconnected before it, their ringing calls would be cancelled and
    // rejected.
    this.engine.close();
    this.#flowLink?.stop();
    this.#lineRelay.close();
    await Promise.all([
      this.#transport.close(),
      this.#control.close(),
      this.#admin?.close(),
      this.#metricsServer.close(),
    ]);
  }

  /**
   * Restores the calls of a previous process that crashed. New calls do not wait for an unavailable live-state store.
   */
  async #resume(isOwned: (address: string) => boolean): Promise<void> {
    const { config, continuity, clock } = this.#parts;
    if (continuity === undefined) return;
    const held = config.serviceAddresses.filter(({ address }) => isOwned(address));
    const resumed = Promise.all(held.map(({ id }) => this.#resumeAt(id)));
    await Promise.race([resumed, clock.sleep(RESUME_TIMEOUT_MS)]);
  }

  #reloadKeys(): void {
    const { proxyKeyFile } = this.#parts.config;
    this.reloadTls();
    if (proxyKeyFile !== undefined) this.engine.proxyKey.replace(readProxyKey(proxyKeyFile));
  }

  #applyPeers({ users, carriers, gatewayPhones, reserved, fallback, lines }: Peers): void {
    this.#lines.setPlans(lines);
    this.#digest?.replace(users, carriers, gatewayPhones);
    this.#transport.setTrusted(carriers);
    this.engine.setPeers(reserved, fallback);
  }

  async #resumeAt(addressId: string): Promise<void> {
    const { log } = this.#parts;
    try {
      const report = await this.engine.resume(addressId);
      if (report.dialogs + report.pendingServer > 0) log.info(report, 'resumed calls after a restart');
    } catch (err) {
      log.warn({ err, addressId }, 'cannot read the saved call state; calls were not resumed');
    }
  }

  async #openRest(): Promise<void> {
    const { config, continuity } = this.#parts;
    if (config.admin !== undefined) {
      const { engine } = this;
      const methods = adminMethods({
        engine,
        continuity,
        transport: this.#transport,
        control: this.#control,
        trace: this.#trace,
        lag: this.#lag,
        peers: this.#peers,
        digest: this.#digest,
        reloadKeys: this.#reloadKeys.bind(this),
        findAddress: (addressId) => config.serviceAddresses.find(({ id }) => id === addressId)?.address,
      });
      // Any process with access to the socket's directory, in practice call control, can command a takeover.
      this.#admin = await serveRpc(config.admin, methods, 0o660);
    }
    if (config.metrics !== undefined)
      await this.#metricsServer.open(config.metrics.host, config.metrics.port);
    this.#controls = await this.#openControl();
    this.#flowLink?.start();
    this.#lag.start();
  }

  async #openControl(): Promise<readonly string[]> {
    const opened: string[] = [];
    for (const { address, port, tls } of this.#parts.config.control) {
      const pair =
        tls === undefined
          ? {}
          : { tls: { key: readFileSync(tls.keyFile), cert: readFileSync(tls.certFile) } };
      const bound = await this.#control.open({ host: address, port, ...pair });
      opened.push(`${tls === undefined ? 'tcp' : 'tls'}/${address}:${String(bound.port)}`);
    }
    return opened;
  }

  #makeMetrics(): EngineMetrics {
    return new EngineMetrics({
      version: COMPATIBLE_VERSION,
      startedWallMs: this.#parts.clock.wallMs(),
      readings: {
        stableDialogs: () => this.engine.counts().dialogs,
        appConnections: () => this.#control.applications.length,
        registeredEndpoints: () => this.engine.counts().bindings,
        transactionsByState: () => this.engine.counts().transactions.byState,
        controlQueueBytes: () =>
          this.#control.applications.reduce((sum, { outgoingBytes }) => sum + outgoingBytes, 0),
        loopLag: () => this.#lag.read(),
        isOverloaded: () => this.#lag.isOverloaded,
        relayedCalls: () => this.engine.counts().relayed,
      },
    });
  }

  #makeControl(): ControlServer {
    const { clock, rng, log, config } = this.#parts;
    return new ControlServer({
      clock,
      rng,
      log,
      secret: config.secret,
      greeting: () => ({
        hostports: this.#identities.externalHostPorts,
        localHostports: this.#identities.internalHostPorts,
        version: COMPATIBLE_VERSION,
      }),
      handlers: {
        onAuthenticated: (application) => {
          this.engine.onApplicationAuthenticated(application);
        },
        onRouteAdded: () => {
          this.engine.onRouteAdded();
        },
        onCommand: (application, command) => {
          this.engine.onCommand(application, command);
        },
        onApplicationGone: (application) => {
          this.engine.onApplicationGone(application);
        },
      },
    });
  }
}
