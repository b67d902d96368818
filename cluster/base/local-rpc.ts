/**
 * Local RPC: requests and responses as JSON lines over a Unix socket. Operator commands use it to reach a process on
 * the same machine (the node service, the lab). The mode of the socket file is the access control; nothing here listens
 * on a network.
 *
 *     -> {"id":1,"method":"status","params":{}}
 *     <- {"id":1,"result":{...}}          or  {"id":1,"error":{"code","message","action","retryable"}}
 *
 * A config validation error also carries `problems`, each with a path, a problem and a fix, so that a form can show
 * them next to its fields. Other error details stay in the process.
 *
 * A malformed line gets an error response and the connection stays open. A line longer than `REQUEST_BYTES_MAX` closes
 * only that connection. Every call has a deadline.
 */
import { closeSync, constants, existsSync, openSync } from 'node:fs';
import { createConnection, createServer, Socket, type Server } from 'node:net';
import { chmod, rm } from 'node:fs/promises';
import { baseErrors } from './base-errors.js';
import type { Clock } from './clock.js';
import { OperatingError } from './errors.js';
import { fieldsOf } from './json.js';

export const REQUEST_BYTES_MAX = 4 * 1024 * 1024;
const EXAMPLE = '{"id":1,"method":"status","params":{}}';

export type RpcParams = Readonly<Record<string, unknown>>;
export type RpcMethod = (params: RpcParams) => unknown;
export type RpcMethods = Readonly<Record<string, RpcMethod>>;

interface RpcErrorBody {
  readonly code: string;
  readonly message: string;
  readonly action: string;
  readonly retryable: boolean;
  readonly problems?: readonly unknown[];
}

/** Calls `onLine` for each complete line; destroys the socket when one line grows past the limit. */
function readLines(socket: Socket, onLine: (line: string) => void): void {
  let pending = '';
  socket.setEncoding('utf8');
  socket.on('data', (chunk: string) => {
    pending += chunk;
    const lines = pending.split('\n');
    pending = lines.pop() ?? '';
    if (pending.length > REQUEST_BYTES_MAX) {
      socket.destroy();
      return;
    }
    for (const line of lines) {
      if (line.trim() !== '') onLine(line);
    }
  });
}

function asErrorBody(error: unknown): RpcErrorBody {
  if (error instanceof OperatingError) {
    const { code, message, action, retryable, details } = error;
    const { problems } = details;
    return { code, message, action, retryable, ...(Array.isArray(problems) ? { problems } : {}) };
  }
  const message = error instanceof Error ? error.message : String(error);
  return {
    code: 'INTERNAL',
    message,
    action: 'Check the log of the process that returned this error.',
    retryable: false,
  };
}

function parseRequest(line: string): { id: unknown; method: string; params: RpcParams } {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (error) {
    throw baseErrors.RPC_BAD_REQUEST({ problem: 'the line is not JSON', example: EXAMPLE }, error);
  }
  if (typeof value !== 'object' || value === null) {
    throw baseErrors.RPC_BAD_REQUEST({ problem: 'the line is not a JSON object', example: EXAMPLE });
  }
  const { id, method, params } = value as Record<string, unknown>;
  if (typeof method !== 'string') {
    throw baseErrors.RPC_BAD_REQUEST({ problem: 'field "method" is not a string', example: EXAMPLE });
  }
  if (params !== undefined && (typeof params !== 'object' || params === null || Array.isArray(params))) {
    throw baseErrors.RPC_BAD_REQUEST({ problem: 'field "params" is not an object', example: EXAMPLE });
  }
  return { id, method, params: (params ?? {}) as RpcParams };
}

async function answer(methods: RpcMethods, line: string): Promise<string> {
  let id: unknown = null;
  try {
    const request = parseRequest(line);
    id = request.id ?? null;
    const method = Object.hasOwn(methods, request.method) ? methods[request.method] : undefined;
    if (method === undefined) {
      throw baseErrors.RPC_UNKNOWN_METHOD({
        method: request.method.slice(0, 60),
        known: Object.keys(methods).join(', '),
      });
    }
    const result: unknown = await method(request.params);
    return JSON.stringify({ id, result: result ?? null });
  } catch (error) {
    return JSON.stringify({ id, error: asErrorBody(error) });
  }
}

export interface RpcServer {
  close(): Promise<void>;
}

/**
 * Serves `methods` on a Unix socket, replacing any stale socket file left by a killed process.
 * @param mode File mode of the socket. By default only the owner may connect.
 * @throws The system error if the directory does not exist or is not writable.
 */
export async function serveRpc(path: string, methods: RpcMethods, mode = 0o600): Promise<RpcServer> {
  await rm(path, { force: true });
  const sockets = new Set<Socket>();
  const server: Server = createServer((socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => socket.destroy());
    readLines(socket, (line) => {
      void answer(methods, line).then((text) => {
        if (socket.writable) socket.write(`${text}\n`);
      });
    });
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(path, resolve);
  });
  await chmod(path, mode);
  return {
    close: async () => {
      for (const socket of sockets) socket.destroy();
      await new Promise<void>((resolve) => {
        server.close(() => {
          resolve();
        });
      });
      await rm(path, { force: true });
    },
  };
}

export interface RpcCall {
  readonly path: string;
  readonly method: string;
  readonly params?: RpcParams;
  readonly deadlineMs: number;
  readonly clock: Clock;
  /** For a client that calls often. Without it each call has a new connection, which a liveness check needs. */
  readonly pool?: RpcPool;
}

function readAnswer(line: string): unknown {
  const answered = JSON.parse(line) as { result?: unknown; error?: RpcErrorBody };
  if (answered.error === undefined) return answered.result;
  const { code, message, action, retryable, problems } = answered.error;
  const details = problems === undefined ? {} : { problems };
  throw new OperatingError({ code, message, action, retryable, details });
}

/** Linux's flag of open(2), which Node does not export. */
const O_PATH = 0o10_000_000;

/**
 * A service could replace its socket with a link to one that only root may use. Root therefore opens the entry itself,
 * and connects through the descriptor. /proc/self is missing only for a command that has entered a lab machine.
 */
function connect(path: string): Socket {
  if (process.geteuid?.() !== 0 || !existsSync('/proc/self/fd')) return createConnection(path);
  try {
    const fd = openSync(path, O_PATH | constants.O_NOFOLLOW);
    return createConnection(`/proc/self/fd/${String(fd)}`).once('close', () => {
      closeSync(fd);
    });
  } catch (error) {
    return new Socket().destroy(error as Error);
  }
}

/** Carries one request at a time. The deadline of a request keeps the process alive; an idle connection does not. */
class Connection {
  readonly socket: Socket;
  #onLine: ((line: string) => void) | undefined;
  #onEnd: ((cause?: Error) => void) | undefined;

  constructor(path: string) {
    this.socket = connect(path);
    this.socket.on('error', (error) => this.#onEnd?.(error)).on('close', () => this.#onEnd?.());
    readLines(this.socket, (line) => this.#onLine?.(line));
  }

  /** Closes the connection on failure, so that a late answer cannot reach another request. */
  exchange({ path, method, params = {}, deadlineMs, clock }: RpcCall): Promise<string> {
    return new Promise((resolve, reject) => {
      const finish = (outcome: string | Error): void => {
        timer.cancel();
        this.#onLine = undefined;
        this.#onEnd = undefined;
        if (typeof outcome === 'string') resolve(outcome);
        else {
          this.socket.destroy();
          reject(outcome);
        }
      };
      const timer = clock.schedule(deadlineMs, () => {
        // After a stall of this process, timers run before the answer that arrived meanwhile is read.
        setImmediate(() => {
          if (this.#onLine === finish) finish(baseErrors.RPC_TIMEOUT({ path, method, deadlineMs }));
        });
      });
      this.#onLine = finish;
      this.#onEnd = (cause) => {
        finish(baseErrors.RPC_UNREACHABLE({ path }, cause));
      };
      this.socket.write(`${JSON.stringify({ id: 1, method, params })}\n`);
    });
  }
}

/** The idle connections for each path. A Unix socket is never half-open: the kernel closes it with its process. */
export type RpcPool = Map<string, Connection[]>;

/** A server accepts one connection in each turn of its event loop, so new ones are slowest when it is busy. */
const IDLE_CONNECTIONS_MAX = 16;

/**
 * Sends one request. The server receives it at most once.
 * @throws The server's `OperatingError`, or RPC_UNREACHABLE or RPC_TIMEOUT from this side.
 */
export async function callRpc(call: RpcCall): Promise<unknown> {
  const { path, pool } = call;
  const kept = pool?.get(path)?.pop();
  const connection = kept?.socket.writable === true ? kept : new Connection(path);
  let line: string;
  try {
    line = await connection.exchange(call);
  } catch (error) {
    // The server had closed the kept connection before the request was written.
    if (connection === kept && fieldsOf(fieldsOf(error)['cause'])['code'] === 'EPIPE') return callRpc(call);
    throw error;
  }
  const idle = pool?.get(path) ?? [];
  if (pool === undefined || idle.length >= IDLE_CONNECTIONS_MAX) connection.socket.destroy();
  else {
    connection.socket.unref();
    pool.set(path, [...idle, connection]);
  }
  return readAnswer(line);
}
