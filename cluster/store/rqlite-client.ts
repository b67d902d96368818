/**
 * HTTPS client for one rqlited. This is the only file that imports the rqlite-js package.
 *
 * The package sends the long requests, such as those of reports, searches and restores, and the changes of membership. Only its
 * inherited `fetch` is used. Its query and execute methods drop most options and resend a POST after a connection reset, which
 * writes twice (measured). Retries are left to code that knows whether a statement is idempotent.
 *
 * Short reads and writes bypass the package, which more than doubles their CPU time (docs/adr/0103).
 */
import { Agent } from 'node:https';
import { createSecureContext } from 'node:tls';
import { DataApiClient } from 'rqlite-js';
import { waitAtMost, type Clock } from '../base/clock.js';
import { fieldsOf, type Fields } from '../base/json.js';
import { HttpTimeoutError, keepLocalConnections, requestHttp } from '../base/request-http.js';
import { clusterErrors } from '../errors.js';
import { checkPinnedServer, expiresWallMsOf, type Credentials } from '../pki/credentials.js';
import { protectText } from './protect-text.js';
import { QueryBatcher, SCAN_DEADLINE_MS } from './query-batcher.js';
import { refusalOf } from './refusal.js';
import type { ReadLevel, Row, Statement, StorePort } from './store-port.js';

export interface RaftMember {
  readonly raftId: string;
  readonly nodeId: string;
  /** The advertised Raft address, with its port. */
  readonly address: string;
  readonly isVoter: boolean;
}

export interface RaftStatus extends Omit<RaftMember, 'isVoter'> {
  /** The latest membership in this node's log. Empty until it has joined. */
  readonly members: readonly RaftMember[];
  /** Leader, Follower, Candidate, Shutdown. */
  readonly state: string;
  readonly term: number;
  /** Empty while there is no leader. */
  readonly leaderId: string;
  readonly appliedIndex: number;
  /** The last entry received, which may not be committed yet. */
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface StoreCredentials {
  readonly tls: Credentials;
  readonly username: string;
  readonly password: string;
}

interface StoreAccess {
  /** The name that the server's certificate must have. */
  readonly serverName: string;
  /** Called for the first request and after a failed connection or login, so that new files take effect without a restart. */
  readonly readCredentials: () => Promise<StoreCredentials>;
}

/** Processes use open-store.ts instead of these options. */
export interface RqliteClientOptions {
  readonly host: string;
  readonly port: number;
  /** `plain` is only for a private rqlited on loopback. */
  readonly access: StoreAccess | 'plain';
  readonly clock: Clock;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

/** A Raft ID is the node ID, followed by the epoch and the tag of the Raft directory (docs/adr/0126). */
function nodeIdOf(raftId: unknown): string {
  return textOf(raftId).replace(/[.].*/, '');
}

/** Anchored at the start, because an error about a column may contain the same words. */
const WITHOUT_LEADER = /^(not leader|leadership lost|leader not found|not current|timeout)/i;
/**
 * SQLite's messages (`sqlite3_errstr`) for a failure of one replica, not of the statement. Such a write is in the Raft
 * log, so the other replicas apply it.
 */
const REPLICA_FAILURE =
  /^(database or disk is full|disk I\/O error|database (table )?is locked|attempt to write a readonly|out of memory|database disk image is malformed|interrupted|file is not a database|unable to open database)/;
/**
 * Turns off rqlite's own SQL parser. From 8.33.0 on it regenerates the text of every statement that calls a date or time
 * function. Each replica now evaluates a write as it was sent, so a write must not call random() or read the current time.
 */
const VERBATIM = 'noparse=true';
const STATEMENT_CHARACTERS_MAX = 100;
/** rqlited never closes an idle connection, but a firewall on the way may forget it. */
const IDLE_MS = 30_000;
/** Many jobs read at once each minute (changes.ts), and would otherwise repeat their TLS handshakes every time. */
const LOCAL_IDLE_MS = 90_000;

/** Truncates a statement to a length that still identifies it. */
function shortened(sql: string): string {
  return sql.length <= STATEMENT_CHARACTERS_MAX ? sql : `${sql.slice(0, STATEMENT_CHARACTERS_MAX)}...`;
}

interface Connection {
  readonly client: DataApiClient;
  /** The same agent and login, for the requests that bypass the package. */
  readonly https?: { readonly protocol: 'https:'; readonly agent: Agent; readonly auth: string };
}

/** A body that is not JSON has none of the expected fields. */
function parseBody(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/**
 * A store that is slow, or has no leader, is no reason to read the credentials again. That takes milliseconds, which an
 * overloaded process would spend on every request.
 */
function mayBeCredentials(error: unknown): boolean {
  const { status = 401 } = fieldsOf(fieldsOf(error)['response']);
  const isTimeout = error instanceof HttpTimeoutError || fieldsOf(error)['code'] === 'ECONNABORTED';
  return status === 401 && !isTimeout;
}

export class RqliteClient implements StorePort {
  readonly #options: RqliteClientOptions;
  #connection: (Connection & { readonly credentials: string }) | undefined;
  /** Shared by all requests until one of them fails in a way that new credentials might cure. */
  #connected: Promise<Connection> | undefined;

  constructor(options: RqliteClientOptions) {
    this.#options = options;
  }

  async execute(statements: readonly Statement[], deadlineMs: number): Promise<void> {
    await this.#run('/db/execute?transaction=true', statements, deadlineMs);
  }

  query(statement: Statement, level: ReadLevel, deadlineMs: number): Promise<readonly Row[]> {
    return this.#batcher.query(statement, level, deadlineMs);
  }

  readonly #batcher = new QueryBatcher(async (statements, level, deadlineMs) => {
    const results = await this.#run(`/db/query?level=${level}&associative=true`, statements, deadlineMs);
    return results.map(({ rows }) => (Array.isArray(rows) ? (rows as Row[]) : []));
  });

  /**
   * Returns the index of the last log entry that has reached SQLite. `appliedIndex` also counts entries that are still queued.
   * @throws STORE_UNAVAILABLE
   */
  async readDatabaseIndex(deadlineMs: number): Promise<number> {
    return Number(fieldsOf(fieldsOf(await this.#send('/status', deadlineMs))['store'])['fsm_index'] ?? 0);
  }

  /** True when the node has a leader and has caught up with it. */
  async isReady(deadlineMs: number): Promise<boolean> {
    try {
      await this.#send('/readyz?sync=true', deadlineMs);
      return true;
    } catch {
      return false;
    }
  }

  /** @throws STORE_UNAVAILABLE */
  async raftStatus(deadlineMs: number): Promise<RaftStatus> {
    const body = fieldsOf(await this.#send('/status', deadlineMs));
    const store = fieldsOf(body['store']);
    const raft = fieldsOf(store['raft']);
    const members = Array.isArray(store['nodes']) ? store['nodes'].map(fieldsOf) : [];
    // After a recovery or a received snapshot, the log may be empty.
    const last = (field: string): number =>
      Math.max(Number(raft[`last_log_${field}`] ?? 0), Number(raft[`last_snapshot_${field}`] ?? 0));
    return {
      nodeId: nodeIdOf(store['node_id']),
      raftId: textOf(store['node_id']),
      address: textOf(store['addr']),
      members: members.map(({ id, addr, suffrage }) => ({
        raftId: textOf(id),
        nodeId: nodeIdOf(id),
        address: textOf(addr),
        // rqlite 10 reports it in lower case.
        isVoter: textOf(suffrage).toLowerCase() === 'voter',
      })),
      state: textOf(raft['state']),
      term: Number(raft['term'] ?? 0),
      leaderId: nodeIdOf(fieldsOf(store['leader'])['node_id']),
      appliedIndex: Number(raft['applied_index'] ?? 0),
      lastLogIndex: last('index'),
      lastLogTerm: last('term'),
    };
  }

  /**
   * Returns the version of the running rqlited, such as `v8.30.5`. The build from npm reports only `8`.
   * @throws STORE_UNAVAILABLE
   */
  async readVersion(deadlineMs: number): Promise<string> {
    return textOf(fieldsOf(fieldsOf(await this.#send('/status', deadlineMs))['build'])['version']);
  }

  /** True when rqlited runs under this Raft ID with any tag, and is a member of its cluster with that suffrage. */
  async isMember(raftId: string, suffrage: 'Voter' | 'Nonvoter', deadlineMs: number): Promise<boolean> {
    const status = await this.raftStatus(deadlineMs).catch(() => undefined);
    const own = status?.members.find((one) => one.raftId === status.raftId);
    return own?.isVoter === (suffrage === 'Voter') && `${own.raftId}.`.startsWith(`${raftId}.`);
  }

  /**
   * Removes a member from the Raft group. Succeeds if there is no such member.
   * @throws STORE_UNAVAILABLE, STORE_NO_LEADER
   */
  async removeMember(raftId: string, deadlineMs: number): Promise<void> {
    await this.#fetch('DELETE', '/remove', deadlineMs, { id: raftId });
  }

  /**
   * Has the leader hand over to a member. rqlited has this request from 8.40.0 on, and heeds the member from 8.41.0 on.
   * @returns False if rqlited does not know the request, or does not permit it.
   * @throws STORE_UNAVAILABLE, STORE_NO_LEADER
   */
  async stepDown(raftId: string, deadlineMs: number): Promise<boolean> {
    return (await this.#send('/leader?wait=true', deadlineMs, { id: raftId }, [401, 404])) !== null;
  }

  async #run(path: string, statements: readonly Statement[], deadlineMs: number): Promise<readonly Fields[]> {
    const verbatimPath = `${path}&${VERBATIM}`;
    const sent = statements.map(protectText);
    const body = await (deadlineMs >= SCAN_DEADLINE_MS
      ? this.#fetch('POST', verbatimPath, deadlineMs, sent)
      : this.#send(verbatimPath, deadlineMs, sent));
    return this.#resultsOf(body, statements);
  }

  /**
   * Extracts the results, requiring exactly one per statement. rqlite reports a request-level failure (leader lost or
   * unreachable) with status 200, an error and an empty list (measured with the test build by killing the leader under load);
   * the outcome is then unknown. Only an error inside a result concerns its statement.
   */
  #resultsOf(body: unknown, statements: readonly Statement[]): readonly Fields[] {
    const { results, error } = fieldsOf(body);
    if (error !== undefined) throw this.#unknown(textOf(error));
    const list = Array.isArray(results) ? results.map(fieldsOf) : [];
    const failed = list.findIndex((result) => result['error'] !== undefined);
    if (failed >= 0) throw this.#refused(statements[failed], textOf(list[failed]?.['error']));
    if (list.length !== statements.length)
      throw this.#unavailable('the response does not contain one result per statement');
    return list;
  }

  /**
   * Classifies a request-level error. If the request was forwarded to another node, the last part of the message is the
   * cause.
   */
  #unknown(problem: string): Error {
    return WITHOUT_LEADER.test(problem.replace(/^.*: /, ''))
      ? this.#noLeader(new Error(problem))
      : this.#unavailable(problem);
  }

  #refused(statement: Statement | undefined, problem: string): Error {
    if (WITHOUT_LEADER.test(problem)) return this.#noLeader(new Error(problem));
    if (REPLICA_FAILURE.test(problem)) return this.#unavailable(problem);
    return refusalOf(shortened(statement?.[0] ?? '(any)'), problem);
  }

  /** Returns the client, which keeps its connections for as long as the credentials stay the same. */
  async #connect(): Promise<Connection> {
    const { host, port, access, clock } = this.#options;
    const address = `${host}:${String(port)}`;
    if (access === 'plain') return { client: new DataApiClient(`http://${address}`) };
    const { tls, username, password } = await access.readCredentials();
    const expiresWallMs = expiresWallMsOf(tls);
    if (expiresWallMs < clock.wallMs()) {
      const date = new Date(expiresWallMs).toISOString();
      throw new Error(
        `the cluster certificate of "${username}" expired at ${date}; renew it with "wardline ca issue"`,
      );
    }
    const credentials = JSON.stringify([tls, password]);
    if (this.#connection?.credentials !== credentials) {
      const httpsAgent = new Agent({
        secureContext: createSecureContext(tls),
        servername: access.serverName,
        checkServerIdentity: checkPinnedServer(tls),
        keepAlive: true,
        timeout: IDLE_MS,
      });
      keepLocalConnections(httpsAgent, LOCAL_IDLE_MS);
      const authentication = { username, password };
      this.#connection = {
        client: new DataApiClient(`https://${address}`, { authentication, httpsAgent }),
        https: { protocol: 'https:', agent: httpsAgent, auth: `${username}:${password}` },
        credentials,
      };
    }
    return this.#connection;
  }

  async #fetch(
    httpMethod: 'POST' | 'DELETE',
    uri: string,
    deadlineMs: number,
    body: object,
  ): Promise<unknown> {
    const answer = await this.#request(deadlineMs, ({ client }) =>
      client.fetch({ uri, httpMethod, body, timeout: deadlineMs, retries: 0, maxRedirects: 0 }),
    );
    return answer.body;
  }

  /** @param ignored The statuses that give null instead of an error. */
  async #send(
    path: string,
    deadlineMs: number,
    sent?: object,
    ignored: readonly number[] = [],
  ): Promise<unknown> {
    const { host, port, clock } = this.#options;
    const text = await this.#request(deadlineMs, async ({ https }) => {
      const { status, body } = await requestHttp(clock, {
        host,
        port,
        path,
        method: sent === undefined ? 'GET' : 'POST',
        headers: { 'content-type': 'application/json' },
        body: sent && JSON.stringify(sent),
        deadlineMs,
        ...https,
      });
      const data = body.toString();
      if (status === 200) return data;
      if (ignored.includes(status)) return 'null';
      // The same shape as the package's errors.
      throw Object.assign(new Error(`status ${String(status)}`), { response: { status, data } });
    });
    return parseBody(text);
  }

  async #request<T>(deadlineMs: number, send: (connection: Connection) => Promise<T>): Promise<T> {
    const connected = (this.#connected ??= this.#connect());
    const sent = connected.then(send).catch((error: unknown) => {
      if (this.#connected === connected && mayBeCredentials(error)) this.#connected = undefined;
      throw this.#explain(error);
    });
    // The package's timeout restarts with every byte received, so enforce an overall deadline here.
    const answer = await waitAtMost(this.#options.clock, deadlineMs, sent);
    if (answer === undefined) throw this.#unavailable(`no answer within ${String(deadlineMs)} ms`);
    return answer;
  }

  /** The package's error is not kept as the cause, because it contains the password and the request. */
  #explain(error: unknown): Error {
    const response = fieldsOf(fieldsOf(error)['response']);
    const text = textOf(response['data']);
    // From 8.40 on, rqlited answers 500 when it cannot forward a request to the leader (http/service.go of v8.43.4).
    const hasNoLeader = response['status'] === 503 ? /leader/i : /^leader address: leader not found/;
    if (hasNoLeader.test(text)) return this.#noLeader(new Error(text));
    if (response['status'] === 401)
      return this.#unavailable(
        'the password or the permission was refused; issue the files of all nodes from one CA with "wardline ca issue"',
      );
    const problem = text === '' ? (error instanceof Error ? error.message : String(error)) : text.trim();
    // Status 400 rejects the whole request rather than one statement, for example for a parameter that is not an SQL
    // value or a body that is not a list.
    if (response['status'] === 400) return clusterErrors.STORE_REFUSED({ statement: '(any)', problem });
    return this.#unavailable(problem);
  }

  #unavailable(problem: string): Error {
    const { host, port } = this.#options;
    return clusterErrors.STORE_UNAVAILABLE({ host, port, problem });
  }

  #noLeader(cause?: unknown): Error {
    const { host, port } = this.#options;
    return clusterErrors.STORE_NO_LEADER({ host, port }, cause);
  }
}
