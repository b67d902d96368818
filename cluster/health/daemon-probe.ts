/**
 * Asks the daemons of this node whether they work, over the same interfaces that their users use. Every probe ends
 * within its deadline, whatever the daemon does.
 */
import { existsSync, readFileSync } from 'node:fs';
import { get } from 'node:http';
import { createConnection, type NetConnectOpts } from 'node:net';
import type { Clock, Timer } from '../base/clock.js';
import type { RqliteClient } from '../store/rqlite-client.js';

export interface DaemonHealth {
  readonly name: string;
  /** `starting`: it answers, and is not what it shall be yet. */
  readonly state: 'up' | 'starting' | 'down';
  /** For people: "leader of term 3", "replica of 10.77.0.2 in sync". */
  readonly detail: string;
  /** Since when it is in this state, as far as this process or the daemon knows. */
  readonly sinceWallMs?: number;
  /** Down, and its process is there: it takes connections and says nothing. */
  readonly isSilent?: true;
}

export interface DaemonProbe {
  readonly name: string;
  /** Rejects when the daemon does not answer. */
  readonly ask: () => Promise<Omit<DaemonHealth, 'name'>>;
}

export const PROBE_DEADLINE_MS = 500;
/** Both questions to the store together stay below what a probe may take. */
const IN_STEP_DEADLINE_MS = 400;

class SilentError extends Error {}

function firstSentence(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).split('\n')[0] ?? '';
}

/** Never rejects and ends within twice the deadline, whatever the probe does. */
export async function probeDaemon(probe: DaemonProbe, clock: Clock): Promise<DaemonHealth> {
  let timer: Timer | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    timer = clock.schedule(2 * PROBE_DEADLINE_MS, () => {
      reject(new SilentError('not responding'));
    });
  });
  try {
    return { name: probe.name, ...(await Promise.race([probe.ask(), late])) };
  } catch (error) {
    const silence = error instanceof SilentError ? { isSilent: true as const } : {};
    return { name: probe.name, state: 'down', detail: firstSentence(error), ...silence };
  } finally {
    timer?.cancel();
  }
}

/** Up only when it has everything that its leader has: one that stays behind answers as well as any other. */
export function rqliteProbe(store: RqliteClient): DaemonProbe {
  return {
    name: 'rqlited',
    ask: async () => {
      const { state, term, leaderId } = await store.raftStatus(PROBE_DEADLINE_MS);
      if (leaderId === '') return { state: 'starting', detail: `no leader, term ${String(term)}` };
      const role = state === 'Leader' ? 'leader' : `follows ${leaderId}`;
      if (!(await store.isReady(IN_STEP_DEADLINE_MS))) {
        return { state: 'starting', detail: `${role}, term ${String(term)}, not in sync` };
      }
      return { state: 'up', detail: `${role}, term ${String(term)}` };
    },
  };
}

/** GET of a path on this machine. @throws Error when the answer is no 200, breaks off or does not come in time */
function getText(port: number, path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    // A connection that was to stay and is given up costs rtpengine a core for seconds (docs/media-relay.md, trap R).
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
    request.on('timeout', () => request.destroy(new SilentError(`no answer on port ${String(port)}`)));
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
 * Whether somebody listens there. One that has too much to do, or stands still, still does: the kernel takes the connection. Only
 * a refusal says that nobody is there.
 */
export function listenerProbe(name: string, place: NetConnectOpts): DaemonProbe {
  return {
    name,
    ask: () =>
      new Promise((resolve, reject) => {
        const socket = createConnection(place);
        socket.once('connect', () => {
          socket.destroy();
          resolve({ state: 'up', detail: 'running' });
        });
        socket.once('error', (error: NodeJS.ErrnoException) => {
          const isGone = error.code === 'ECONNREFUSED' || error.code === 'ENOENT';
          reject(isGone ? new Error(GONE) : new SilentError(error.message));
        });
      }),
  };
}

/** keepalived has no interface to ask; its process is looked for. Where it must not start, the reason is told. */
export function keepalivedProbe(files: { readonly pid: string; readonly verdict: string }): DaemonProbe {
  return {
    name: 'keepalived',
    ask: () => {
      const refusal = existsSync(files.verdict) ? readFileSync(files.verdict, 'utf8') : '';
      if (refusal !== '') return Promise.resolve({ state: 'down', detail: refusal });
      const pid = readFileSync(files.pid, 'utf8').trim();
      return Promise.resolve(
        existsSync(`/proc/${pid}`) ? { state: 'up', detail: 'running' } : { state: 'down', detail: GONE },
      );
    },
  };
}

/** The last answer of every probe, so that who asks gets it at once. */
export class HealthWatch {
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

  /** Asks every daemon once. */
  async look(): Promise<void> {
    const found = await Promise.all(this.#probes.map((probe) => probeDaemon(probe, this.#clock)));
    this.#last = found.map((daemon) => ({ ...daemon, sinceWallMs: this.#sinceOf(daemon) }));
  }

  /** It stays the same as long as the state does, whatever is said of it by the second. */
  #sinceOf({ name, state, sinceWallMs }: DaemonHealth): number {
    const before = this.#last.find((one) => one.name === name);
    const known = before?.state === state ? before.sinceWallMs : sinceWallMs;
    return known ?? this.#clock.wallMs();
  }
}
