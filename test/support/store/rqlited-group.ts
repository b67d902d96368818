/** Runs one or three real rqlited processes on loopback, which tests can kill and restart. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { RealClock, type Clock, type Timer } from '#cluster/base/clock.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { RQLITED } from './test-rqlited.js';
import { scaledMs } from '../slowness.js';
import type { TestContext } from '../spec.js';
import { waitFor } from '../wait.js';
import { makeFolder } from './make-folder.js';
import { archiveOutput } from '../daemon-logs.js';
import { findFreePortRange } from '../free-port.js';

const HOST = '127.0.0.1';
const REQUEST_DEADLINE_MS_MIN = 5000;

/**
 * Lengthens the deadlines of a client's requests. The product gives some reads only 300 ms and then does without them, so
 * a busy machine would change the outcome of a feature's test.
 */
class RelaxedClock extends RealClock {
  override schedule(delayMs: number, action: () => void): Timer {
    return super.schedule(scaledMs(Math.max(delayMs, REQUEST_DEADLINE_MS_MIN)), action);
  }
}

export class Rqlited {
  readonly port: number;
  readonly folder: string;
  readonly client: RqliteClient;
  readonly #arguments: readonly string[];
  #child: ChildProcess | undefined;

  constructor(
    t: Pick<TestContext, 'defer'>,
    id: string,
    port: number,
    more: readonly string[] = [],
    clock: Clock = new RealClock(),
  ) {
    this.port = port;
    this.folder = makeFolder(t);
    this.client = new RqliteClient({ host: HOST, port, access: 'plain', clock });
    const addresses = ['-http-addr', `${HOST}:${String(port)}`, '-raft-addr', `${HOST}:${String(port + 1)}`];
    this.#arguments = ['-node-id', id, ...addresses, ...more, this.folder];
    t.defer(() => this.kill());
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  start(): void {
    this.#child = archiveOutput(spawn(RQLITED, this.#arguments), 'rqlited');
  }

  /** Waits until rqlited accepts writes. */
  async whenReady(): Promise<void> {
    const options = { deadlineMs: 20_000, intervalMs: 50 };
    const poll = async (): Promise<boolean> => {
      const code = this.#child?.exitCode ?? undefined;
      if (code !== undefined) throw new Error(`rqlited ended with ${String(code)} instead of listening`);
      return this.client.isReady(500);
    };
    await waitFor('rqlited is ready', poll, options);
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }
}

/** Changes the SQLite file in a Raft directory without the log, so that this replica differs from the others. */
export function tamper(folder: string, sql: string): void {
  const script = 'import sqlite3, sys; sqlite3.connect(sys.argv[1], timeout=10).executescript(sys.argv[2])';
  execFileSync('python3', ['-c', script, `${folder}/db.sqlite`, sql]);
}

export function raftTimers(duration: string): readonly string[] {
  return ['-raft-timeout', '-raft-election-timeout', '-raft-leader-lease-timeout'].flatMap((flag) => [
    flag,
    duration,
  ]);
}

export async function startRqlited(t: TestContext): Promise<Rqlited> {
  // A lone voter waits out one timeout before it elects itself, and cannot lose the leadership afterwards.
  const rqlited = new Rqlited(t, 'a', await findFreePortRange(2), raftTimers('100ms'), new RelaxedClock());
  rqlited.start();
  await rqlited.whenReady();
  return rqlited;
}

/** Starts three voters with the production Raft timers. */
export async function startRqlitedGroup(t: TestContext): Promise<readonly Rqlited[]> {
  const first = await findFreePortRange(6);
  const ports = [first, first + 2, first + 4];
  const join3 = ports.map((port) => `${HOST}:${String(port + 1)}`).join(',');
  const timers = raftTimers('300ms');
  const cluster = ['-bootstrap-expect', '3', '-join', join3];
  const group = ports.map(
    (port, index) => new Rqlited(t, `n${String(index)}`, port, [...timers, ...cluster]),
  );
  for (const rqlited of group) rqlited.start();
  for (const rqlited of group) await rqlited.whenReady();
  return group;
}
