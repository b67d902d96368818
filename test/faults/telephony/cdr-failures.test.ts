/** No failure of the store or the writer loses or duplicates a CDR. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { RealClock } from '#cluster/base/clock.js';
import { FailoverStore } from '#cluster/store/failover-store.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import { assert, spec } from '#test/support/spec.js';
import { call, openParts, whenWritten } from '#test/support/store/cdr-writing.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { Rqlited, startRqlited, startRqlitedGroup } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';
import { findFreePortRange } from '#test/support/free-port.js';

const clock = new RealClock();
const WRITER = fileURLToPath(new URL('../../support/store/call-writer-main.js', import.meta.url));

/** Returns each stored call's end reason and step counts, keyed by call ID. */
async function readAll(client: RqliteClient): Promise<ReadonlyMap<string, readonly unknown[]>> {
  const rows = await client.query(
    [
      `SELECT calls.call_id AS id, end_reason AS reason, SUM(kind = 'opened') AS opened, SUM(kind = 'queued') AS queued,
       SUM(kind = 'ended') AS ended FROM calls JOIN call_steps USING (call_id) GROUP BY calls.call_id`,
    ],
    'strong',
    20_000,
  );
  return new Map(
    rows.map(({ id, reason, opened, queued, ended }) => [String(id), [reason, opened, queued, ended]]),
  );
}

spec('CDRs under failures', { deadlineMs: 180_000 }, (it) => {
  it('stores 10,000 entries exactly once after rqlited was down for the whole run', async (t) => {
    const rqlited = new Rqlited(t, 'a', await findFreePortRange(2));
    const parts = await openParts(t, rqlited.client);
    const { records, writer, outbox } = parts;
    let longestPutMs = 0;
    for (let number = 0; number < 2500; number += 1) {
      const beginMs = clock.monotonicMs();
      const callId = `call-${String(number)}`;
      records.open(call(callId, 1000 + number));
      records.step(callId, { kind: 'queued' }, { department: 'fever' });
      records.step(callId, { kind: 'held' });
      records.close(callId, { reason: 'completed' });
      longestPutMs = Math.max(longestPutMs, clock.monotonicMs() - beginMs);
      if (number % 50 === 0) await clock.sleep(5);
    }
    assert.ok(await outbox.whenDurable());
    assert.equal([writer.backlog().entries, writer.backlog().isStoreReachable], [10_000, false]);
    process.stdout.write(`    four puts took at most ${longestPutMs.toFixed(1)} ms\n`);
    rqlited.start();
    await rqlited.whenReady();
    const beginMs = clock.monotonicMs();
    await whenWritten(parts, 60_000);
    process.stdout.write(
      `    10,000 entries were written in ${(clock.monotonicMs() - beginMs).toFixed(0)} ms\n`,
    );
    const found = await readAll(rqlited.client);
    assert.is(found.size, 2500);
    for (const [callId, row] of found) assert.equal(row, ['completed', 1, 1, 1], callId);
  });

  it('stores every entry exactly once when the leader is killed twice', async (t) => {
    const group = await startRqlitedGroup(t);
    const [first, ...others] = group.map(({ client }) => client);
    if (first === undefined) throw new Error('no rqlited');
    const store = new FailoverStore({ stores: [first, ...others], clock });
    const parts = await openParts(t, store);
    const { records } = parts;
    const leader = async (): Promise<Rqlited> =>
      waitFor('there is a leader', async () => {
        for (const rqlited of group) {
          const status = await rqlited.client.raftStatus(500).catch(() => undefined);
          if (status?.state === 'Leader') return rqlited;
        }
        return undefined;
      });
    for (let number = 0; number < 600; number += 1) {
      const callId = `call-${String(number)}`;
      records.open(call(callId, 1000 + number));
      records.step(callId, { kind: 'queued' });
      records.close(callId, { reason: 'completed' });
      await clock.sleep(5);
      if (number !== 150 && number !== 400) continue;
      const killed = await leader();
      await killed.kill();
      killed.start();
    }
    await whenWritten(parts, 60_000);
    assert.is(parts.writer.backlog().refused, 0);
    const found = await readAll((await leader()).client);
    assert.is(found.size, 600);
    for (const [callId, row] of found) assert.equal(row, ['completed', 1, 1, 1], callId);
  });

  it('stores one closed CDR per call when the writer is killed at random moments', async (t) => {
    const { client, port } = await startRqlited(t);
    const folder = makeFolder(t);
    const run = async (first: number, mode: string, lifeMs?: number): Promise<readonly number[]> => {
      const child = spawn(process.execPath, [WRITER, folder, String(port), String(first), mode]);
      t.defer(() => child.kill('SIGKILL'));
      const durable: number[] = [];
      const ended = once(child, 'close');
      const begun = new Promise<void>((resolve) => {
        createInterface({ input: child.stdout }).on('line', (line) => {
          const [word, number] = line.split(' ');
          if (word === 'durable') durable.push(Number(number));
          else resolve();
        });
      });
      await begun;
      if (lifeMs !== undefined) {
        await clock.sleep(lifeMs);
        child.kill('SIGKILL');
      }
      await ended;
      return durable;
    };
    const durable = new Set<string>();
    const ROUNDS = 15;
    const DURABLE_MIN = 50;
    // A busy machine needs more rounds to reach the same number of calls.
    for (let round = 0; round < ROUNDS || durable.size <= DURABLE_MIN; round += 1) {
      const first = round * 100_000;
      const last = (await run(first, 'calls', t.rng.integer(20, 400))).at(-1) ?? first - 1;
      for (let number = first; number <= last; number += 1) durable.add(`call-${String(number)}`);
    }
    await run(0, 'drain');
    const found = await readAll(client);
    process.stdout.write(`    ${String(durable.size)} calls were durable, ${String(found.size)} arrived\n`);
    for (const callId of durable) assert.ok(found.has(callId), `${callId} is lost`);
    for (const [callId, [reason, opened, queued, ended]] of found) {
      const isOdd = Number(callId.slice(5)) % 2 === 1;
      assert.equal([opened, ended], [1, 1], callId);
      if (durable.has(callId))
        assert.equal([reason, queued], [isOdd ? 'processDied' : 'completed', 1], callId);
    }
  });
});
