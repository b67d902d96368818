/** The archives of a site's panels in one process, on one real store. Their jobs run only when a test says so. */
import { readdirSync } from 'node:fs';
import { Archive, type ArchiveOptions } from '#cluster/archive/archive.js';
import type { ArchiveTier } from '#cluster/archive/copies-port.js';
import { FileWorker } from '#cluster/archive/file-worker.js';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { pkiErrors } from '#cluster/pki/errors.js';
import { TABLES } from '#cluster/store/catalogue.js';
import { confirmClock } from '#cluster/store/clock-guard.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { createTestCa } from '../pki/test-credentials.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from './make-folder.js';
import { dataKey } from './test-data-key.js';

const NO_TIER: ArchiveTier = {
  findAgeDays: async () => undefined,
  read: async () => Buffer.alloc(0),
  write: () => Promise.reject(new Error('there is no bucket')),
  remove: async () => undefined,
};

/** An S3 tier in memory, for files of one chunk. */
export function openBucket(): { readonly bucket: Map<string, Buffer>; readonly tier: ArchiveTier } {
  const bucket = new Map<string, Buffer>();
  const tier: ArchiveTier = {
    findAgeDays: async () => 30,
    read: async (name) => bucket.get(name) ?? Buffer.alloc(0),
    write: async (name, _chunk, bytes) => void bucket.set(name, bytes),
    remove: async (name) => void bucket.delete(name),
  };
  return { bucket, tier };
}

/** A thread takes half a second to start, so all nodes share one. Its clock never advances, and keeps no process alive. */
const worker = new FileWorker(new FakeClock());

class TravellingClock extends RealClock {
  shiftMs = 0;

  override wallMs(): number {
    return super.wallMs() + this.shiftMs;
  }

  override monotonicMs(): number {
    return super.monotonicMs() + this.shiftMs;
  }

  override async sleep(): Promise<void> {}
}

/** Deletes what the archive's tests write, which is much faster than starting another store. */
export function emptyStore(store: StorePort): Promise<void> {
  const names = TABLES.map(({ name }) => name).filter((name) =>
    /^(archive_|call|clock_guard|legal_holds|recording_|agent_states|audit_|expired_|report_)/.test(name),
  );
  return store.execute(
    names.map((name) => [`DELETE FROM ${name}`]),
    20_000,
  );
}

/** The options of a lone node that has no S3. */
export function archiveOptionsOf(store: StorePort, folder: string): ArchiveOptions {
  return {
    nodeId: 'a',
    store,
    folder,
    peers: { nodeIds: () => [], read: async () => Buffer.alloc(0), hasIntact: async () => false },
    workers: { reader: worker, writer: worker },
    tier: NO_TIER,
    dataKey,
    keepYears: 30,
    readHolds: async () => [],
    mayMove: async () => true,
    isResponsible: () => true,
    getCredentials: () => Promise.reject(pkiErrors.PKI_UNREADABLE({ path: folder, problem: 'none' })),
    clock: new RealClock(),
    log: openLog({ name: 'test', level: 'silent' }),
  };
}

export class ArchiveNodes {
  readonly clock = new TravellingClock();
  /** The nodes that the others cannot reach, and whose jobs do not run. */
  readonly down = new Set<string>();
  readonly issue = createTestCa();
  readonly #store: StorePort;
  readonly #changes: Partial<ArchiveOptions>;
  readonly #folders = new Map<string, string>();
  readonly #archives = new Map<string, Archive>();

  constructor(
    t: Pick<TestContext, 'defer'>,
    store: StorePort,
    nodeIds = ['a', 'b', 'd'],
    changes: Partial<ArchiveOptions> = {},
  ) {
    this.#store = store;
    this.#changes = changes;
    for (const id of nodeIds) this.#folders.set(id, makeFolder(t));
    for (const id of nodeIds) this.restart(id);
  }

  node(id: string): Archive {
    return this.#archives.get(id)!;
  }

  folderOf(id: string): string {
    return this.#folders.get(id)!;
  }

  /** Returns the SHA-256 of each file on a node's disk. */
  filesOf(id: string): readonly string[] {
    return readdirSync(this.folderOf(id))
      .filter((name) => name.endsWith('.sqlite'))
      .map((name) => name.slice(0, -'.sqlite'.length))
      .sort();
  }

  /** Starts a node's panel again, which forgets all that is not on its disk. */
  restart(id: string, changes: Partial<ArchiveOptions> = {}): Archive {
    const credentials = this.issue(`admin.${id}`);
    const reach = async (nodeId: string): Promise<Archive['copies']> => {
      if (this.down.has(nodeId))
        throw pkiErrors.PKI_PEER_UNREACHABLE({ peer: nodeId, address: '', problem: 'down' });
      return this.node(nodeId).copies;
    };
    const archive = new Archive({
      ...archiveOptionsOf(this.#store, this.folderOf(id)),
      nodeId: id,
      peers: {
        nodeIds: () => [...this.#folders.keys()].filter((other) => other !== id),
        read: async (nodeId, sha256, chunk) => (await reach(nodeId)).readChunk(sha256, chunk),
        hasIntact: async (nodeId, sha256) => (await reach(nodeId)).hasIntact(sha256),
      },
      getCredentials: async () => credentials,
      clock: this.clock,
      ...this.#changes,
      ...changes,
    });
    this.#archives.set(id, archive);
    return archive;
  }

  /** Sets the date, and confirms it as an administrator would. */
  async travelTo(wallMs: number): Promise<void> {
    this.clock.shiftMs += wallMs - this.clock.wallMs();
    await confirmClock(new Store(this.#store, this.clock), this.clock);
  }

  passDays(days: number): Promise<void> {
    return this.travelTo(this.clock.wallMs() + days * DAY_MS);
  }

  /** Runs the archiver on one node, and then every node's keeper. Returns whether the archiver has more to do. */
  async turn(runner = 'a'): Promise<boolean> {
    const dueWallMs = await this.node(runner).jobs[0].run();
    for (const [id, { jobs }] of this.#archives) if (!this.down.has(id)) await jobs[1].run();
    return dueWallMs === AGAIN;
  }

  /** Lets the jobs finish what is due. */
  async settle(runner = 'a'): Promise<void> {
    this.clock.shiftMs += HOUR_MS;
    for (let turns = 0; await this.turn(runner); turns += 1)
      if (turns > 100) throw new Error('the archiver does not come to an end');
  }
}
