/**
 * HTTPS client for the panels of the other nodes. Each peer is authenticated by its pinned certificate, and
 * authenticates this node by a signed token. Every panel publishes its certificate and token key in the store.
 */
import { X509Certificate } from 'node:crypto';
import { Agent, request, type AgentOptions, type RequestOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import type { SiteConfig } from '#firmware-config/schema/site.js';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError, OperatingError } from '#cluster/base/errors.js';
import type { RpcParams } from '#cluster/base/local-rpc.js';
import { createClient } from '#cluster/base/contract.js';
import type { ControlSnapshot } from '#cluster/contracts/call-control-status.js';
import { restoreKnownSeats } from '#cluster/contracts/known-seats.js';
import { panelErrors } from '../errors.js';
import type { IdentityCache } from '../auth/identity-cache.js';
import type { SessionTokens } from '../auth/session-tokens.js';
import type { Contracts, Service } from './commands-port.js';
import type { PeersPort } from './live-monitor.js';
import type { NodeSnapshot } from './node-snapshot.js';
import { PEER_LIMITS, UNKNOWN_COMMAND } from './peer-commands.js';
import { PollTimeout } from './poll-timeout.js';

export interface HttpsPeersOptions {
  readonly site: SiteConfig;
  readonly cache: Pick<IdentityCache, 'findNode'>;
  readonly tokens: Pick<SessionTokens, 'issuePeer'>;
}

const COMMAND_TIMEOUT_MS = 12_000;
const RESPONSE_BYTES_MAX = 8 * 1024 * 1024;
/** A network deadline passes in real time. */
const DEADLINE_CLOCK = new RealClock();

interface PeerRequest {
  readonly nodeId: string;
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body?: object;
  readonly timeoutMs: number;
}

const UNAUTHORIZED = 401;

function timeoutOf(service: Service, method: string, params: RpcParams): number {
  // A prompt is small, and does not need the time of the other files.
  if (service !== 'admin' || params['kind'] === 'prompt') return COMMAND_TIMEOUT_MS;
  return PEER_LIMITS.get(method)?.timeoutMs ?? COMMAND_TIMEOUT_MS;
}

function refusalOf(text: string, status: number): Error {
  // A 401 concerns this node, not the user: the peer has not read this node's key yet.
  if (status === UNAUTHORIZED) return new Error("it does not recognise this node's panel yet");
  const { error } = JSON.parse(text) as { error?: ConstructorParameters<typeof OperatingError>[0] };
  return error === undefined ? new Error(`the panel answered ${String(status)}`) : new OperatingError(error);
}

/**
 * An HTTPS agent that accepts exactly one certificate. Issuer, names and expiry are ignored: a certificate from the
 * hospital's CA comes without that CA, and an expired one must not disconnect the nodes.
 */
class PinnedAgent extends Agent {
  readonly #fingerprint: string;

  constructor(certificate: string, options: AgentOptions) {
    // Disable session resumption, because a resumed TLS session presents no certificate.
    super({ ...options, rejectUnauthorized: false, maxCachedSessions: 0 });
    this.#fingerprint = new X509Certificate(certificate).fingerprint256;
  }

  override createConnection(
    options: RequestOptions,
    callback?: (error: Error | null, stream: Duplex) => void,
  ): Duplex | null | undefined {
    const socket = super.createConnection(options, callback);
    if (!(socket instanceof TLSSocket)) throw new TypeError('connections between panels require TLS');
    // This runs before any request data is sent, like Node.js's own certificate checks.
    socket.once('secureConnect', () => {
      if (socket.getPeerX509Certificate()?.fingerprint256 !== this.#fingerprint)
        socket.destroy(new Error('its certificate does not match the one it published'));
    });
    return socket;
  }
}

export class HttpsPeers implements PeersPort {
  readonly #options: HttpsPeersOptions;
  readonly #agents = new Map<string, { readonly certificate: string; readonly agent: Agent }>();
  /** The last state of each node's call control, keyed by node ID. */
  readonly #controls = new Map<string, ControlSnapshot>();
  readonly #timeouts = new Map<string, PollTimeout>();

  constructor(options: HttpsPeersOptions) {
    this.#options = options;
  }

  async snapshot(nodeId: string): Promise<NodeSnapshot> {
    const known = this.#controls.get(nodeId);
    const query = known?.seatsRevision === undefined ? '' : `?knownSeats=${known.seatsRevision}`;
    const snapshot = (await this.#poll(nodeId, `/api/peer/snapshot${query}`)) as NodeSnapshot;
    if (snapshot.control == null) return snapshot;
    const control = restoreKnownSeats(snapshot.control, known);
    this.#controls.set(nodeId, control);
    return { ...snapshot, control };
  }

  async #poll(nodeId: string, path: string): Promise<unknown> {
    const timeout = this.#timeouts.get(nodeId) ?? new PollTimeout();
    this.#timeouts.set(nodeId, timeout);
    const startMs = DEADLINE_CLOCK.monotonicMs();
    try {
      const answer = await this.#request({ nodeId, method: 'GET', path, timeoutMs: timeout.ms });
      timeout.noteAnswer(DEADLINE_CLOCK.monotonicMs() - startMs);
      return answer;
    } catch (error) {
      timeout.noteMiss();
      throw error;
    }
  }

  readonly command: PeersPort['command'] = (nodeId, service, method, ...args) => {
    const request = createClient<Contracts[typeof service]>((name, params) =>
      this.#send(nodeId, service, name, params),
    );
    return request(method, ...args);
  };

  async #send(nodeId: string, service: Service, method: string, params: RpcParams): Promise<unknown> {
    const body = { service, method, params };
    const timeoutMs = timeoutOf(service, method, params);
    try {
      const answer = await this.#request({
        nodeId,
        method: 'POST',
        path: '/api/peer/command',
        body,
        timeoutMs,
      });
      return (answer as { result: unknown }).result;
    } catch (error) {
      if (!isOperatingError(error, 'PANEL_BAD_REQUEST') || !error.message.includes(UNKNOWN_COMMAND))
        throw error;
      throw panelErrors.PANEL_NODE_UNAVAILABLE(
        { node: nodeId, problem: `its release lacks "${method}"` },
        error,
      );
    }
  }

  close(): void {
    for (const { agent } of this.#agents.values()) agent.destroy();
  }

  async #request(peerRequest: PeerRequest): Promise<unknown> {
    const { site, tokens } = this.#options;
    const host = site.nodes.find(({ id }) => id === peerRequest.nodeId)?.address;
    const agent = this.#agentFor(peerRequest.nodeId);
    if (host === undefined || agent === undefined)
      throw panelErrors.PANEL_NODE_UNAVAILABLE({
        node: peerRequest.nodeId,
        problem: 'it has not published its identity yet',
      });
    const token = await tokens.issuePeer();
    const text = peerRequest.body === undefined ? undefined : JSON.stringify(peerRequest.body);
    return new Promise((resolve, reject) => {
      const fail = (error: Error): void => {
        const isOurs = error instanceof OperatingError;
        reject(
          isOurs
            ? error
            : panelErrors.PANEL_NODE_UNAVAILABLE({ node: peerRequest.nodeId, problem: error.message }, error),
        );
      };
      const deadline = new AbortController();
      const outgoing = request(
        {
          host,
          port: site.ports.panel,
          path: peerRequest.path,
          method: peerRequest.method,
          agent,
          signal: deadline.signal,
          headers: {
            authorization: `Bearer ${token}`,
            'x-wardline': '1',
            ...(text === undefined
              ? {}
              : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) }),
          },
        },
        (response) => {
          let answered = '';
          response.setEncoding('utf8');
          response.on('error', fail);
          response.on('data', (chunk: string) => {
            answered += chunk;
            if (answered.length > RESPONSE_BYTES_MAX)
              response.destroy(new Error('its response is too large'));
          });
          response.on('end', () => {
            try {
              if (response.statusCode !== 200) throw refusalOf(answered, response.statusCode ?? 0);
              resolve(JSON.parse(answered));
            } catch (error) {
              fail(error instanceof Error ? error : new Error(String(error)));
            }
          });
        },
      );
      // Unlike AbortSignal.timeout, this timer does not wake the process after the answer.
      const timer = DEADLINE_CLOCK.schedule(peerRequest.timeoutMs, () => {
        deadline.abort();
      });
      outgoing.on('close', () => {
        timer.cancel();
      });
      outgoing.on('error', fail);
      outgoing.end(text);
    });
  }

  #agentFor(nodeId: string): Agent | undefined {
    const certificate = this.#options.cache.findNode(nodeId)?.certificate;
    if (certificate === undefined) return undefined;
    const known = this.#agents.get(nodeId);
    if (known?.certificate === certificate) return known.agent;
    known?.agent.destroy();
    const agent = new PinnedAgent(certificate, {
      keepAlive: true,
      // follow-rings.ts keeps one of them busy.
      maxSockets: 5,
      timeout: COMMAND_TIMEOUT_MS,
    });
    this.#agents.set(nodeId, { certificate, agent });
    return agent;
  }
}
