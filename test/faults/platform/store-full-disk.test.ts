/** Fills the disk of one of three real rqlited processes, which run with a node's launcher (docs/adr/0088). */
import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { raftTimers } from '#test/support/store/rqlited-group.js';
import { RQLITED } from '#test/support/store/test-rqlited.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const DEADLINE_MS = 5000;
const WAIT = { deadlineMs: 30_000, intervalMs: 100 };
const clock = new RealClock();

/** An rqlited on a small disk of its own. It is restarted whenever it ends, as under systemd. */
class Replica {
  readonly id: string;
  readonly store: RqliteClient;
  log = '';
  readonly #disk: string;
  #child: ChildProcess | undefined;

  constructor(t: TestContext, port: number, ports: readonly number[]) {
    const raftAddressOf = (httpPort: number): string => `${HOST}:${String(httpPort + 1)}`;
    const folder = makeFolder(t);
    this.id = String(port);
    this.store = new RqliteClient({ host: HOST, port, access: 'plain', clock });
    this.#disk = makeFolder(t);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=40m', 'wardline-test', this.#disk]);
    t.defer(() => void execFileSync('umount', ['--lazy', this.#disk]));
    const [program, ...args] = launchRqlited({ epoch: `${folder}/epoch`, launched: `${folder}/launched` }, [
      RQLITED,
      ...['-node-id', this.id, '-http-addr', `${HOST}:${String(port)}`, '-raft-addr', raftAddressOf(port)],
      ...['-bootstrap-expect', '3', '-join', ports.map(raftAddressOf).join(','), '-join-interval=200ms'],
      ...raftTimers('1s'),
      `${this.#disk}/rqlite`,
    ]);
    const start = (): void => {
      this.#child = archiveOutput(spawn(program, args), `rqlited-${this.id}`).once('exit', start);
      this.#child.stderr?.on('data', (chunk: Buffer) => (this.log += chunk.toString()));
    };
    start();
    t.defer(async () => {
      if (this.#child?.off('exit', start).kill('SIGKILL') === true) await once(this.#child, 'exit');
    });
  }

  fillDisk(): void {
    spawnSync('dd', ['if=/dev/zero', `of=${this.#disk}/filler`, 'bs=1M']);
  }

  freeDisk(): Promise<void> {
    return rm(`${this.#disk}/filler`);
  }

  async listIds(): Promise<readonly unknown[]> {
    const rows = await this.store.query(['SELECT id FROM records ORDER BY id'], 'none', DEADLINE_MS);
    return rows.map(({ id }) => id);
  }
}

/** Retries as every writer does: after any failure except a refusal. */
async function insert({ store }: Replica, id: number): Promise<void> {
  const sql = 'INSERT INTO records VALUES (?) ON CONFLICT DO NOTHING';
  const outcome = await waitFor(
    `row ${String(id)} is answered`,
    () =>
      store.execute([[sql, id]], DEADLINE_MS).then(
        () => 'written',
        (error: unknown) => isOperatingError(error, 'STORE_REFUSED') && error.message,
      ),
    WAIT,
  );
  assert.is(outcome, 'written');
}

spec('a full disk under the store', { deadlineMs: 120_000 }, (it) => {
  it('leaves no working copy of a killed rqlited for the next one to find', async (t) => {
    const folder = makeFolder(t);
    const files = { epoch: `${folder}/epoch`, launched: `${folder}/launched` };
    await writeFile(files.epoch, 'epoch-1 -\n');
    await mkdir(`${folder}/data/epoch-1`, { recursive: true });
    for (const name of ['raft.db', 'recovery.db', 'recovery.db-wal', 'rqlite-restore-123'])
      await writeFile(`${folder}/data/epoch-1/${name}`, '');
    const [program, ...args] = launchRqlited(files, ['ls', `${folder}/data`]);
    assert.is(execFileSync(program, args, { encoding: 'utf8' }), 'raft\nraft.db\n');
  });

  for (const hasPerl of [true, false])
    it(`measures the disk ${hasPerl ? 'without starting programs' : 'in the shell if Perl fails'}`, async (t) => {
      const folder = makeFolder(t);
      const script = (name: string, line: string) =>
        writeFile(`${folder}/${name}`, `#!/bin/sh\n${line}\n`, { mode: 0o755 });
      await script('stat', `printf x >>${folder}/count; exec /usr/bin/stat "$@"`);
      if (!hasPerl) await script('perl', 'exit 1');
      const files = { epoch: `${folder}/epoch`, launched: `${folder}/launched` };
      // It stands for an rqlited that runs through several measurements.
      await script('rqlited', '[ "$1" = -version ] || sleep 3');
      const [program, ...args] = launchRqlited(files, [`${folder}/rqlited`, `${folder}/data`]);
      execFileSync(program, args, { env: { PATH: `${folder}:/usr/bin:/bin` } });
      const { length } = await readFile(`${folder}/count`);
      assert.is(length > 2, !hasPerl, `stat ran ${String(length)} times`);
    });

  for (const state of ['Follower', 'Leader'])
    it(`leaves no row out of the replica of a ${state.toLowerCase()}`, async (t) => {
      const first = await findFreePortRange(6);
      const ports = [first, first + 2, first + 4];
      const replicas = ports.map((port) => new Replica(t, port, ports));
      for (const { store } of replicas) await waitFor('the store is ready', () => store.isReady(500), WAIT);
      const statuses = await Promise.all(replicas.map(({ store }) => store.raftStatus(DEADLINE_MS)));
      const full = replicas[statuses.findIndex((status) => status.state === state)]!;
      const writer = replicas.find((replica) => replica !== full)!;
      await writer.store.execute([['CREATE TABLE records (id INTEGER PRIMARY KEY)']], DEADLINE_MS);
      const ids = Array.from({ length: 30 }, (_, id) => id);

      for (const id of ids.slice(0, 10)) await insert(writer, id);
      full.fillDisk();
      for (const id of ids.slice(10, 20)) await insert(writer, id);
      await clock.sleep(2000);
      await full.freeDisk();
      for (const id of ids.slice(20)) await insert(writer, id);

      for (const replica of replicas) {
        await waitFor(
          'the last row arrives',
          async () => (await replica.listIds()).at(-1) === ids.at(-1),
          WAIT,
        );
        assert.equal(await replica.listIds(), ids);
      }
      assert.match(full.log, /the disk of the store is almost full/);
    });
});
