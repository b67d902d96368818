/**
 * The panels of the other nodes over HTTPS. Each is known by its certificate, and it knows us by a token that we sign:
 * both keys come from the store, where each panel has put its own.
 */
import { X509Certificate } from 'node:crypto';
import { Agent, request, type AgentOptions, type RequestOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import type { SiteDocument } from '../../firmware-config/schema/site.js';
import { OperatingError } from '../../cluster/base/errors.js';
import { panelErrors } from '../errors.js';
import type { IdentityBook } from '../auth/identity-cache.js';
import type { SessionTokens } from '../auth/session-tokens.js';
import type { PeersPort } from './live-monitor.js';
import type { NodeSnapshot } from './node-snapshot.js';

export interface HttpsPeersOptions {
  readonly site: SiteDocument;
  readonly book: Pick<IdentityBook, 'findNode'>;
  readonly tokens: Pick<SessionTokens, 'issuePeer'>;
}

/** Together with the miss that is forgiven: how long a dead node is shown as it was. */
const SNAPSHOT_MS_MAX = 1000;
const ORDER_MS_MAX = 12_000;
const ANSWER_BYTES_MAX = 8 * 1024 * 1024;

interface PeerRequest {
  readonly nodeId: string;
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body?: object;
  readonly timeoutMs: number;
}

const UNAUTHORIZED = 401;

function refusalOf(text: string, status: number): Error {
  // Of us, not of the person who asks here: it has not read our key yet.
  if (status === UNAUTHORIZED) return new Error('it does not know the panel of this node yet');
  const { error } = JSON.parse(text) as { error?: ConstructorParameters<typeof OperatingError>[0] };
  return error === undefined ? new Error(`the panel answered ${String(status)}`) : new OperatingError(error);
}

/**
 * Speaks to whoever shows this very certificate. Who has issued it, for which names and until when counts for browsers: a
 * certificate of the hospital's authority comes without that authority, and one that has ended must not part the nodes.
 */
class PinnedAgent extends Agent {
  readonly #fingerprint: string;

  constructor(certificate: string, options: AgentOptions) {
    // A session that is taken up again shows no certificate.
    super({ ...options, rejectUnauthorized: false, maxCachedSessions: 0 });
    this.#fingerprint = new X509Certificate(certificate).fingerprint256;
  }

  override createConnection(
    options: RequestOptions,
    callback?: (error: Error | null, stream: Duplex) => void,
  ): Duplex | null | undefined {
    const socket = super.createConnection(options, callback);
    if (!(socket instanceof TLSSocket)) throw new TypeError('the panels speak TLS');
    // Before anything of a request is sent, as with the checks that Node.js makes itself.
    socket.once('secureConnect', () => {
      if (socket.getPeerX509Certificate()?.fingerprint256 !== this.#fingerprint)
        socket.destroy(new Error('its certificate is not the one that it has made known'));
    });
    return socket;
  }
}

export class HttpsPeers implements PeersPort {
  readonly #options: HttpsPeersOptions;
  readonly #agents = new Map<string, { readonly certificate: string; readonly agent: Agent }>();

  constructor(options: HttpsPeersOptions) {
    this.#options = options;
  }

  async snapshot(nodeId: string): Promise<NodeSnapshot> {
    const path = '/api/peer/snapshot';
    return (await this.#ask({ nodeId, method: 'GET', path, timeoutMs: SNAPSHOT_MS_MAX })) as NodeSnapshot;
  }

  async order(
    nodeId: string,
    service: 'calls' | 'node',
    method: string,
    params: Readonly<Record<string, unknown>>,
  ): Promise<unknown> {
    const body = { service, method, params };
    const answer = await this.#ask({
      nodeId,
      method: 'POST',
      path: '/api/peer/order',
      body,
      timeoutMs: ORDER_MS_MAX,
    });
    return (answer as { result: unknown }).result;
  }

  async recording(nodeId: string, sha256: string): Promise<Buffer> {
    const path = `/api/peer/recordings/${sha256}`;
    const answer = await this.#ask({ nodeId, method: 'GET', path, timeoutMs: ORDER_MS_MAX });
    return Buffer.from((answer as { base64: string }).base64, 'base64');
  }

  close(): void {
    for (const { agent } of this.#agents.values()) agent.destroy();
  }

  async #ask(asked: PeerRequest): Promise<unknown> {
    const { site, tokens } = this.#options;
    const host = site.nodes.find(({ id }) => id === asked.nodeId)?.address;
    const agent = this.#agentFor(asked.nodeId);
    if (host === undefined || agent === undefined)
      throw panelErrors.PANEL_NODE_AWAY({ node: asked.nodeId, problem: 'it has not made itself known yet' });
    const token = await tokens.issuePeer();
    const text = asked.body === undefined ? undefined : JSON.stringify(asked.body);
    return new Promise((resolve, reject) => {
      const fail = (error: Error): void => {
        const isOurs = error instanceof OperatingError;
        reject(
          isOurs ? error : panelErrors.PANEL_NODE_AWAY({ node: asked.nodeId, problem: error.message }, error),
        );
      };
      const outgoing = request(
        {
          host,
          port: site.ports.panel,
          path: asked.path,
          method: asked.method,
          agent,
          signal: AbortSignal.timeout(asked.timeoutMs),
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
            if (answered.length > ANSWER_BYTES_MAX) response.destroy(new Error('its answer is too long'));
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
      outgoing.on('error', fail);
      outgoing.end(text);
    });
  }

  #agentFor(nodeId: string): Agent | undefined {
    const certificate = this.#options.book.findNode(nodeId)?.certificate;
    if (certificate === undefined) return undefined;
    const known = this.#agents.get(nodeId);
    if (known?.certificate === certificate) return known.agent;
    known?.agent.destroy();
    const agent = new PinnedAgent(certificate, { keepAlive: true, maxSockets: 4, timeout: ORDER_MS_MAX });
    this.#agents.set(nodeId, { certificate, agent });
    return agent;
  }
}
