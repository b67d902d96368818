/**
 * Health probes for the daemons of this node, using the same interfaces as their clients. Every probe ends within its
 * deadline, whatever the daemon does.
 */
import { existsSync, readFileSync } from 'node:fs';
import { get } from 'node:http';
import { createConnection, type NetConnectOpts } from 'node:net';
import type { Clock, Timer } from '../base/clock.js';
import type { DaemonHealth } from '../contracts/node-service.js';
import type { RqliteClient } from '../store/rqlite-client.js';

export interface DaemonProbe {
  readonly name: string;
  /** Rejects if the daemon does not respond. */
  readonly ask: () => Promise<Omit<DaemonHealth, 'name'>>;
}

export const PROBE_DEADLINE_MS = 500;
/** Chosen so that the two store requests together stay within the probe's time limit. */
const SYNC_CHECK_TIMEOUT_MS = 400;

class NoResponseError extends Error {}

function firstSentence(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).split('\n')[0] ?? '';
}

/** Runs one probe. Never rejects, and ends within twice the deadline whatever the probe does. */
export async function probeDaemon(probe: DaemonProbe, clock: Clock): Promise<DaemonHealth> {
  let timer: Timer | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    timer = clock.schedule(2 * PROBE_DEADLINE_MS, () => {
      reject(new NoResponseError('not responding'));
    });
  });
  try {
    return { name: probe.name, ...(await Promise.race([probe.ask(), late])) };
  } catch (error) {
    const silence = error instanceof NoResponseError ? { isSilent: true as const } : {};
    return { name: probe.name, state: 'down', detail: firstSentence(error), ...silence };
  } finally {
    timer?.cancel();
  }
}

/**
 * Probes rqlite. A node counts as up only once it has caught up with its leader, because a lagging node responds like
 * any other.
 */
export function rqliteProbe(store: Pick<RqliteClient, 'raftStatus' | 'isReady'>): DaemonProbe {
  return {
    name: 'rqlited',
    ask: async () => {
      const { state, term, leaderId } = await store.raftStatus(PROBE_DEADLINE_MS);
      if (leaderId === '') return { state: 'starting', detail: `no leader, term ${String(term)}` };
      const role = state === 'Leader' ? 'leader' : `follows ${leaderId}`;
      if (!(await store.isReady(SYNC_CHECK_TIMEOUT_MS))) {
        return { state: 'starting', detail: `${role}, term ${String(term)}, not in sync` };
      }
      return { state: 'up', detail: `${role}, term ${String(term)}` };
    },
  };
}

/**
 * Sends an HTTP GET to localhost.
 * @throws Error if the response is not 200, is truncated or times out.
 */
function getText(port: number, path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    // An abandoned keep-alive connection costs rtpengine a CPU core for several seconds (docs/developer/media-relay.md, trap R).
    const headers = { connection: 'close' };
    const request = get(
      { host: '127.0.0.1', port, path, headers, timeout: PROBE_DEADLINE_MS },
      (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => (text = (text + chunk).slice(0, 1000)));
        response.on('end', () => {
          if (response.statusCode === 200) resolve(text);
          else reject(new Error(`status ${String(response.statusCode)} for ${path}`));
        });
        response.on('error', reject);
        response.on('close', () => {
          reject(new Error(`the response on port ${String(port)} was truncated`));
        });
      },
    );
    request.on('timeout', () => request.destroy(new NoResponseError(`no answer on port ${String(port)}`)));
    request.on('error', reject);
  });
}

/** rtpengine answers /ping on the port of its WebSocket interface. */
export function rtpengineProbe(port: number): DaemonProbe {
  return {
    name: 'rtpengine',
    ask: async () => {
      const text = await getText(port, '/ping');
      return text.trim() === 'pong'
        ? { state: 'up', detail: 'responding' }
        : { state: 'down', detail: `unexpected response "${text.slice(0, 40)}"` };
    },
  };
}

const GONE = 'process not running';

/**
 * Checks whether a process listens at the endpoint. An overloaded or stalled process passes, because the kernel accepts
 * the connection. Only a refused connection shows that the process is gone.
 */
export function listenerProbe(name: string, endpoint: NetConnectOpts): DaemonProbe {
  return {
    name,
    ask: () =>
      new Promise((resolve, reject) => {
        const socket = createConnection(endpoint);
        socket.once('connect', () => {
          socket.destroy();
          resolve({ state: 'up', detail: 'running' });
        });
        socket.once('error', (error: NodeJS.ErrnoException) => {
          const isGone = error.code === 'ECONNREFUSED' || error.code === 'ENOENT';
          reject(isGone ? new Error(GONE) : new NoResponseError(error.message));
        });
      }),
  };
}

/**
 * Checks that the keepalived process exists, since keepalived has no status interface. If it was prevented from
 * starting, reports the reason.
 */
export function keepalivedProbe(files: { readonly pid: string; readonly verdict: string }): DaemonProbe {
  return {
    name: 'keepalived',
    ask: () => {
      const refusal = existsSync(files.verdict) ? readFileSync(files.verdict, 'utf8') : '';
      if (refusal !== '') return Promise.resolve({ state: 'down', detail: refusal });
      const pid = readFileSync(files.pid, 'utf8').trim();
      if (!/^\d+$/.test(pid)) return Promise.resolve({ state: 'down', detail: GONE });
      return Promise.resolve(
        existsSync(`/proc/${pid}`) ? { state: 'up', detail: 'running' } : { state: 'down', detail: GONE },
      );
    },
  };
}

/** Caches the latest result of every probe, so that status requests return immediately. */
export class HealthMonitor {
  readonly #probes: readonly DaemonProbe[];
  readonly #clock: Clock;
  #last: readonly DaemonHealth[] = [];

  constructor(probes: readonly DaemonProbe[], clock: Clock) {
    this.#probes = probes;
    this.#clock = clock;
  }

  get last(): readonly DaemonHealth[] {
    return this.#last;
  }

  /** Probes every daemon once. */
  async check(): Promise<void> {
    const found = await Promise.all(this.#probes.map((probe) => probeDaemon(probe, this.#clock)));
    this.#last = found.map((daemon) => ({ ...daemon, sinceWallMs: this.#sinceOf(daemon) }));
  }

  /**
   * Returns when the daemon entered its state. The value is kept while the state is unchanged, even if later probes
   * report a different time.
   */
  #sinceOf({ name, state, sinceWallMs }: DaemonHealth): number {
    const before = this.#last.find((one) => one.name === name);
    const known = before?.state === state ? before.sinceWallMs : sinceWallMs;
    return known ?? this.#clock.wallMs();
  }
}
