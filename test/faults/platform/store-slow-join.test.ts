/**
 * A node receives the leader's snapshot over a stalled link while writes continue, and then all nodes restart
 * (cluster/base/snapshot-fault.ts). Real rqlited processes run on loopback with a node's launcher, arguments and files.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { lastEpochRaftPort } from '#cluster/base/epoch-ports.js';
import { downloadDatabase } from '#cluster/store/database-file.js';
import { openStoreNode, readStoreEndpoint } from '#cluster/store/open-store.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import type { Statement } from '#cluster/store/store-port.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { pkiFolder } from '#firmware-config/paths/recording-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { raftLoopback, rqlitedArguments } from '#firmware-config/services/rqlited-arguments.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';
import { repairSnapshot } from '#ops/membership/repair-snapshot.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { REPAIR_PROGRAM } from '#test/support/store/launcher-files.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { RQLITED } from '#test/support/store/test-rqlited.js';
import { waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const ca = createClusterCa('test');
const DEADLINE_MS = 20_000;
const WAIT = { deadlineMs: DEADLINE_MS, intervalMs: 200 };
/** rqlited keeps 20 log entries instead of 10,240, and takes a snapshot only when the test asks for a backup. */
const FLAGS = ['-raft-snap=16', '-raft-snap-int=1h', '-join-interval=200ms'];
const STALL_AFTER_BYTES = 200_000;
const ROWS = 3270;

class StoreNode {
  readonly config: NodeConfig;
  readonly store: RqliteClient;
  readonly site: Site;
  /** While `slow`, a large transfer to this node stops halfway, which makes it `stalled`. */
  link: 'fast' | 'slow' | 'stalled' = 'fast';
  #child: ChildProcess | undefined;

  constructor(t: TestContext, site: Site, nodeId: string) {
    const folder = makeFolder(t);
    const paths = { config: folder, data: folder, run: `${folder}/run`, rqlited: RQLITED };
    this.site = site;
    this.config = parseNode({ version: 1, nodeId, paths });
    const own = getNode(site, nodeId);
    this.store = openStoreNode(own, { site, login: storeLogin(this.config, 'node'), clock });
    for (const port of [site.ports.rqliteRaft, lastEpochRaftPort(site.ports.rqliteRaft)]) {
      const relay = createServer({ noDelay: true }, (peer) => void this.#relay(peer, port)).listen(
        port,
        own.address,
      );
      t.defer(() => void relay.close());
    }
    t.defer(() => this.stop('SIGKILL'));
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
      while (this.link === 'stalled' && peer.bytesRead > STALL_AFTER_BYTES) await clock.sleep(50);
      yield chunk as Buffer;
    }
  }

  /** @param hasGuard False starts rqlited without the guard. */
  async start(hasGuard = true): Promise<void> {
    const files = epochFiles(this.config);
    await mkdir(files.runFolder, { recursive: true });
    await writeFile(files.launched, '  \n');
    // With this file, later versions reuse their live database, which would hide a damaged snapshot.
    await rm(`${this.config.paths.data}/rqlite/clean_snapshot`, { force: true });
    const command = [RQLITED, ...FLAGS, ...rqlitedArguments(this.site, this.config)] as const;
    const [program, ...args] = hasGuard ? launchRqlited({ ...files, ...REPAIR_PROGRAM }, command) : command;
    this.#child = archiveOutput(spawn(program, args), `rqlited-${this.config.nodeId}`);
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    this.link = 'fast';
    if (child?.kill(signal) === true) await once(child, 'close');
  }

  async write(...statements: Statement[]): Promise<void> {
    await waitFor('a write', () => this.store.execute(statements, DEADLINE_MS).then(() => true), WAIT);
  }

  async snapshot(): Promise<true> {
    const { site, config } = this;
    const endpoint = await readStoreEndpoint(getNode(site, config.nodeId), {
      site,
      login: storeLogin(config, 'admin'),
    });
    await once((await downloadDatabase(endpoint, AbortSignal.timeout(DEADLINE_MS))).resume(), 'end');
    return true;
  }
}

function insertRows(from: number, to: number): Statement[] {
  return Array.from({ length: to - from }, (_, at) => [
    'REPLACE INTO records VALUES (?, ?)',
    from + at,
    'x'.repeat(200),
  ]);
}

async function catchUp(nodes: readonly StoreNode[], mark: string): Promise<void> {
  await nodes[0]?.write(['INSERT INTO marks VALUES (?)', mark]);
  const read: Statement = ['SELECT 1 FROM marks WHERE mark = ?', mark];
  for (const { store } of nodes)
    await waitFor(mark, async () => (await store.query(read, 'none', DEADLINE_MS)).length, WAIT);
}

/** @param ids Node d joins: as a non-voter next to one node, or as a voter that returns to a pair. */
async function joinSlowly(t: TestContext, ids: readonly string[], hasGuard = true): Promise<StoreNode[]> {
  const example = parseSite(exampleSite());
  const port = await findFreePortRange(10);
  const site: Site = {
    ...example,
    nodes: [...ids, 'd'].map((id, at) => ({ ...getNode(example, id), address: `127.0.0.${String(at + 1)}` })),
    ports: { ...example.ports, rqliteHttp: port, rqliteRaft: port + 1 },
    raft: { ...example.raft, heartbeatTimeoutMs: 1500, electionTimeoutMs: 1500, leaderLeaseMs: 1500 },
  };
  const senders = ids.map((id) => new StoreNode(t, site, id));
  const joiner = new StoreNode(t, site, 'd');
  const nodes = [...senders, joiner];
  for (const node of nodes) {
    const own = { hostId: node.config.nodeId, folder: pkiFolder(node.config) };
    await writeRendered(
      renderPki({ ...own, site, ca, dataKey: createDataKeyFile(), nowWallMs: clock.wallMs() }),
    );
    await node.start(hasGuard);
  }
  await joiner.write(
    ['CREATE TABLE IF NOT EXISTS records (id INTEGER PRIMARY KEY, body TEXT)'],
    ['CREATE TABLE IF NOT EXISTS marks (mark)'],
    ...insertRows(0, 90),
  );
  await joiner.stop('SIGKILL');
  await senders[0]?.write(['CREATE TABLE IF NOT EXISTS ballast AS SELECT randomblob(2000000)']);
  for (let entry = 0; entry < 30; entry += 1) await senders[0]?.write(['DELETE FROM marks']);
  await catchUp(senders, 'node d is too far behind for the log');
  for (const node of senders) await node.snapshot();

  joiner.link = 'slow';
  await joiner.start(hasGuard);
  await waitFor('a snapshot is in transit', () => joiner.link === 'stalled', WAIT);
  await senders[0]?.write(...insertRows(90, ROWS));
  // This fails on the node that is sending.
  await Promise.allSettled(senders.map((node) => node.snapshot()));
  joiner.link = 'fast';
  await catchUp(nodes, 'node d has joined');
  for (const node of senders) await waitFor('the next snapshot', () => node.snapshot(), WAIT);
  return nodes;
}

async function assertRowsSurvive(nodes: readonly StoreNode[], signal: NodeJS.Signals): Promise<void> {
  await Promise.all(nodes.map((node) => node.stop(signal)));
  for (const node of nodes) await node.start();
  await catchUp(nodes, 'all nodes have restarted');
  const sql = 'SELECT count(*) AS kept, (SELECT * FROM pragma_integrity_check) AS integrity FROM records';
  for (const { store } of nodes)
    assert.equal(await store.query([sql], 'none', DEADLINE_MS), [{ kept: ROWS, integrity: 'ok' }]);
}

spec('a slow join of the store', { deadlineMs: 90_000 }, (it) => {
  it('loses no row with three voters that are killed', async (t) => {
    await assertRowsSurvive(await joinSlowly(t, ['a', 'b']), 'SIGKILL');
  });

  it('loses no row in an upgrade from a release without the guard', async (t) => {
    const nodes = await joinSlowly(t, ['a'], false);
    for (const { site, config } of nodes) await repairSnapshot(site, config, clock);
    await assertRowsSurvive(nodes, 'SIGTERM');
    for (const node of nodes) {
      await node.stop('SIGKILL');
      assert.is(
        await repairSnapshot(node.site, node.config, clock),
        false,
        'a stopped store blocks no upgrade',
      );
    }
  });
});
