/** One rqlited under test, with the launcher, arguments and certificates of a real node. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import type { Clock } from '#cluster/base/clock.js';
import { lastEpochRaftPort, renderLearnerFlags, salvagePorts } from '#cluster/base/epoch-ports.js';
import type { EpochState } from '#cluster/contracts/node-service.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { downloadDatabase } from '#cluster/store/database-file.js';
import { openStoreNode, readStoreEndpoint } from '#cluster/store/open-store.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { storeLogin, type StoreUser } from '#firmware-config/paths/store-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import {
  raftLoopback,
  rqlitedArguments,
  storeTopology,
} from '#firmware-config/services/rqlited-arguments.js';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';

/** rqlited keeps 20 log entries instead of 10,240, and takes a snapshot only for a backup. */
const FLAGS = ['-raft-snap=16', '-raft-snap-int=1h', '-join-interval=200ms'];
/** The checks run as a bundle, which lies next to that program. */
const REPAIR_PROGRAM = fileURLToPath(new URL('store-repair.js', import.meta.url));
const RESTART_MS = 1000;
const BACKUP_DEADLINE_MS = 60_000;
const STALL_AFTER_BYTES = 200_000;
const LOG_CHARACTERS_KEPT = 2000;

export class TrialNode {
  readonly id: string;
  readonly config: NodeConfig;
  readonly store: RqliteClient;
  /** The site config for the next start. */
  site: Site;
  /** While `slow`, a large transfer to this node stops halfway, which makes it `stalled`. */
  link: 'fast' | 'slow' | 'stalled' = 'fast';
  /** The last log line of each rqlited that has ended by itself. */
  readonly exits: string[] = [];
  readonly #clock: Clock;
  readonly #relays: Server[] = [];
  #child: ChildProcess | undefined;

  constructor(site: Site, config: NodeConfig, clock: Clock) {
    this.id = config.nodeId;
    this.site = site;
    this.config = config;
    this.#clock = clock;
    this.store = this.open('node');
    const { rqliteRaft } = site.ports;
    for (let port = rqliteRaft; port <= lastEpochRaftPort(rqliteRaft); port += 1) {
      const relay = createServer({ noDelay: true }, (peer) => void this.#relay(peer, port));
      this.#relays.push(relay.listen(port, getNode(site, this.id).address));
    }
  }

  open(user: StoreUser, rqliteHttp = this.site.ports.rqliteHttp): RqliteClient {
    return openStoreNode(getNode(this.site, this.id), {
      site: { ...this.site, ports: { rqliteHttp } },
      login: storeLogin(this.config, user),
      clock: this.#clock,
    });
  }

  /** Opens the outdated replica, while the node is in the store mode `salvage`. */
  openOutdated(): RqliteClient {
    return this.open('node', salvagePorts(this.site.ports.rqliteRaft).http);
  }

  /**
   * Starts rqlited, and restarts it whenever it ends, as systemd does.
   * @param flags They precede those of the node and of the launcher, which override them.
   */
  async start(flags: readonly string[] = []): Promise<void> {
    const files = epochFiles(this.config);
    await mkdir(files.runFolder, { recursive: true });
    const [program, ...args] = launchRqlited(
      { ...files, node: process.execPath, repair: REPAIR_PROGRAM },
      [this.config.paths.rqlited, ...FLAGS, ...flags, ...rqlitedArguments(this.site, this.config)],
      renderLearnerFlags(storeTopology(this.site, this.config), 0),
    );
    const launch = (): void => {
      const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe'] });
      let log = '';
      this.#child = child;
      child.stderr.on(
        'data',
        (chunk: Buffer) => (log = `${log}${String(chunk)}`.slice(-LOG_CHARACTERS_KEPT)),
      );
      child.once('exit', () =>
        this.#clock.schedule(RESTART_MS, () => {
          if (this.#child !== child) return;
          this.exits.push(log.trim().split('\n').at(-1) ?? '');
          launch();
        }),
      );
    };
    launch();
  }

  /** A clean stop gets as long as the node's unit allows. */
  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    this.link = 'fast';
    if (child?.kill(signal) !== true) return;
    const timer = this.#clock.schedule(5000, () => child.kill('SIGKILL'));
    await once(child, 'exit');
    timer.cancel();
  }

  /** Restarts rqlited with the identity that the node service gives it in this DR state. */
  async enter(state: EpochState): Promise<void> {
    const { site, config } = this;
    await this.stop('SIGTERM');
    await new EpochFile(epochFiles(config).epoch, storeTopology(site, config)).update(() => state);
    await this.start();
  }

  get members(): MemberFiles {
    return new MemberFiles(epochFiles(this.config));
  }

  /** Makes a learner an ordinary member from its next start on. */
  async accept(): Promise<void> {
    const member = await this.members.find();
    if (member !== undefined) await this.members.order('accept', member);
  }

  /** Returns the replica as an SQLite file. rqlited takes a snapshot first. */
  async backUp(): Promise<Buffer> {
    const { site, config } = this;
    const login = storeLogin(config, 'admin');
    const endpoint = await readStoreEndpoint(getNode(site, this.id), { site, login });
    return buffer(await downloadDatabase(endpoint, AbortSignal.timeout(BACKUP_DEADLINE_MS)));
  }

  async close(): Promise<void> {
    await this.stop('SIGKILL');
    for (const relay of this.#relays) relay.close();
  }

  /** Takes the place of the Raft guard. */
  async #relay(peer: Socket, port: number): Promise<void> {
    const inner = connect({ host: raftLoopback(this.site, this.config), port, noDelay: true });
    await Promise.race([pipeline(this.#throttle(peer), inner), pipeline(inner, peer)]).catch(() => undefined);
    peer.destroy();
    inner.destroy();
  }

  async *#throttle(peer: Socket): AsyncGenerator<Buffer> {
    for await (const chunk of peer) {
      if (this.link === 'slow' && peer.bytesRead > STALL_AFTER_BYTES) this.link = 'stalled';
      while (this.link === 'stalled' && peer.bytesRead > STALL_AFTER_BYTES) await this.#clock.sleep(50);
      yield chunk as Buffer;
    }
  }
}
