/** The continuity ports of two nodes, backed by fakes or by a real Redis with a replica. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp } from 'node:fs/promises';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ContinuityPort } from '#appliance/sip-engine/continuity/continuity-port.js';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { RedisContinuity, type RedisContinuityOptions } from '#cluster/live-state/redis-continuity.js';
import { FakeContinuity } from './fakes/fake-continuity.js';
import type { TestContext } from './spec.js';
import { removeAtEnd } from './store/make-folder.js';
import { notYet, waitFor } from './wait.js';
import { archiveOutput } from './daemon-logs.js';
import { findFreePortRange } from './free-port.js';

export const clock = new RealClock();
export const log = openLog({ name: 'test', level: 'silent' });

/** The ports of two nodes, with failure injection for the first node's Redis. */
export interface Pair {
  readonly a: ContinuityPort;
  readonly b: ContinuityPort;
  readonly endOwnOfA: () => Promise<void>;
  readonly restartOwnOfAEmpty: () => Promise<void>;
}

export function queuePositionsOf(ownPort: number, partnerPort: number) {
  const host = '127.0.0.1';
  return { own: { host, port: ownPort }, partner: { host, port: partnerPort } };
}

export async function openFakes(): Promise<Pair> {
  const [a, b] = FakeContinuity.pair(clock);
  return {
    a,
    b,
    endOwnOfA: async () => a.setState('unavailable'),
    restartOwnOfAEmpty: async () => a.restartEmpty(),
  };
}

/** A Redis on loopback that can be killed, restarted and suspended. */
export class TestRedis {
  readonly port: number;
  readonly #words: readonly string[];
  #child: ChildProcess | undefined;

  constructor(port: number, folder: string, words: readonly string[]) {
    this.port = port;
    const common = ['--bind', '127.0.0.1', '--dir', folder, '--save', '', '--repl-diskless-sync-delay', '0'];
    const replica = ['--repl-diskless-load', 'swapdb', '--repl-ping-replica-period', '1'];
    this.#words = ['--port', String(port), ...common, ...replica, ...words];
  }

  begin(): void {
    this.#child = archiveOutput(spawn('redis-server', this.#words), 'redis');
  }

  async end(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }

  hang(): void {
    this.#child?.kill('SIGSTOP');
  }

  goOn(): void {
    this.#child?.kill('SIGCONT');
  }
}

/** A TCP proxy to Redis. Data sent while it is held is delivered on release, even if the sender has disconnected. */
export async function openSlowLine(
  t: TestContext,
  redisPort: number,
): Promise<{ readonly port: number; readonly hold: () => void; readonly release: () => Promise<void> }> {
  const links: { readonly near: Socket; readonly far: Socket; held: Buffer[] | undefined }[] = [];
  const server = createServer((near) => {
    const far = connect(redisPort, '127.0.0.1');
    const link: (typeof links)[number] = { near, far, held: undefined };
    links.push(link);
    near.on('data', (bytes: Buffer) => (link.held === undefined ? far.write(bytes) : link.held.push(bytes)));
    far.on('data', (bytes) => near.write(bytes));
    for (const end of [near, far]) end.on('error', () => {});
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.defer(() => {
    server.close();
    for (const { near, far } of links) for (const end of [near, far]) end.destroy();
  });
  return {
    port: (server.address() as AddressInfo).port,
    hold: () => {
      for (const link of links) link.held = [];
    },
    release: async () => {
      for (const { far, held = [] } of links) if (!far.destroyed) far.write(Buffer.concat(held));
      await clock.sleep(20);
    },
  };
}

interface RedisPair extends Pair {
  readonly a: RedisContinuity;
  readonly b: RedisContinuity;
  readonly ownOfA: TestRedis;
  /** Runs on node B. */
  readonly replicaOfA: TestRedis;
}

interface RigOptions {
  readonly own?: readonly string[];
  readonly replica?: readonly string[];
  readonly continuity?: Partial<RedisContinuityOptions>;
}

/**
 * Starts node A's primary and its replica on B. A site's other two instances are not needed, because B's port only
 * reads the replica.
 */
export async function openRedis(t: TestContext, options: RigOptions = {}): Promise<RedisPair> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
  removeAtEnd(t, folder);
  const base = await findFreePortRange(2);
  const begin = async (port: number, words: readonly string[]): Promise<TestRedis> => {
    await mkdir(join(folder, String(port)));
    const redis = new TestRedis(port, join(folder, String(port)), words);
    redis.begin();
    t.defer(() => redis.end());
    return redis;
  };
  const ownOfA = await begin(base, options.own ?? []);
  const replica = ['--replicaof', '127.0.0.1', String(base), ...(options.replica ?? [])];
  const replicaOfA = await begin(base + 1, replica);
  const open = async (ownPort: number, partnerPort: number): Promise<RedisContinuity> => {
    const common = { ...queuePositionsOf(ownPort, partnerPort), clock, log };
    const continuity = new RedisContinuity({ ...common, ...options.continuity });
    t.defer(() => continuity.close());
    await continuity.open();
    return continuity;
  };
  const a = await open(ownOfA.port, replicaOfA.port);
  const b = await open(replicaOfA.port, replicaOfA.port);
  return {
    a,
    b,
    ownOfA,
    replicaOfA,
    endOwnOfA: () => ownOfA.end(),
    restartOwnOfAEmpty: async () => {
      await ownOfA.end();
      ownOfA.begin();
    },
  };
}

export async function whenState(
  port: ContinuityPort,
  state: ReturnType<ContinuityPort['state']>,
): Promise<void> {
  await waitFor(`the port is ${state}`, () => port.state() === state || notYet(port.state()), {
    deadlineMs: 10_000,
  });
}

export async function readAsObject(
  read: ReturnType<ContinuityPort['readOwn']>,
): Promise<Record<string, string>> {
  return Object.fromEntries((await read).map(({ key, record }) => [key, record]));
}

export async function whenPartnerReads(port: ContinuityPort, wanted: Record<string, string>): Promise<void> {
  await waitFor('the partner reads it', async () => {
    const seen = await readAsObject(port.readPartner('a1'));
    return JSON.stringify(sorted(seen)) === JSON.stringify(sorted(wanted)) || notYet(seen);
  });
}

function sorted(records: Record<string, string>): [string, string][] {
  return Object.entries(records).sort(([left], [right]) => (left < right ? -1 : 1));
}
