/** A feed to two business processes on a real store, while they are killed or starved at random moments. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { DataKey } from '#cluster/store/data-key.js';
import { DEMO_CHARSET, DemoFeed } from '#ops/tooling/lab/his/demo-feed.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { numberedUpdate, phoneOf, readAppliedNumbers } from '#test/support/his/numbered-feed.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { query } from '#test/support/store/sample-rows.js';
import { waitFor } from '#test/support/wait.js';

const PROGRAM = fileURLToPath(new URL('../../support/his/feed-node-main.js', import.meta.url));
const NODES = [0, 1];
const KILLS = 12;
const STALLS = 12;
const SLOW = { deadlineMs: 60_000, intervalMs: 50 };
const clock = new RealClock();

async function open(t: TestContext) {
  const rqlited = await startRqlited(t);
  const store = rqlited.client;
  const [keyFile, keyText] = [`${makeFolder(t)}/data.key`, createDataKeyFile()];
  await writeFile(keyFile, keyText);
  const dataKey = DataKey.parse(keyText);
  await resetStore(store);
  // It only configures and reads. Without its jobs, it never indexes.
  const observer = new BusinessNode(t, store, () => Promise.resolve({}), dataKey);
  const config = {
    kind: 'hl7',
    id: 'his',
    name: 'HIS',
    charset: DEMO_CHARSET,
    inbound: { isTls: false, sources: ['127.0.0.1'] },
  };
  await observer.panel('putInterface', { config, by: 'test' });

  const port = await findFreePortRange(NODES.length);
  const start = (node: number): ChildProcess => {
    const args = [PROGRAM, node, rqlited.port, port + node, keyFile].map(String);
    return archiveOutput(spawn(process.execPath, args), 'business');
  };
  const children = NODES.map(start);
  const kill = async (node: number): Promise<void> => {
    if (children[node]!.kill('SIGKILL')) await once(children[node]!, 'exit');
  };
  const stopping = new AbortController();
  const targets = NODES.map((node) => ({ host: '127.0.0.1', port: port + node }));
  const feed = new DemoFeed(targets, clock, stopping.signal);
  t.defer(async () => {
    stopping.abort();
    feed.disconnect();
    await Promise.all(NODES.map(kill));
  });

  const acknowledged: number[] = [];
  const state = { isFeeding: true };
  const feeding = (async () => {
    for (let number = 0; state.isFeeding; number += 1) {
      assert.is((await feed.send(numberedUpdate(number))).code, 'AA');
      acknowledged.push(number);
    }
  })();
  feeding.catch(() => undefined);
  const countQueued = async () => (await query(store, 'SELECT 1 FROM his_queue')).length;
  return {
    pids: () => [rqlited.pid!, ...children.map(({ pid }) => pid!)],
    countQueued,
    kill,
    restart: (node: number) => void (children[node] = start(node)),
    untilFeedMoves: () => {
      const { length } = acknowledged;
      return Promise.race([feeding, waitFor('the feed continues', () => acknowledged.length > length, SLOW)]);
    },
    endFeed: () => {
      state.isFeeding = false;
      return feeding;
    },
    /** Nothing prompts the processes to index. */
    check: async () => {
      await waitFor('the queue is empty', async () => (await countQueued()) === 0, SLOW);
      assert.equal(await readAppliedNumbers(store, dataKey), acknowledged);
      const { cards } = await observer.panel('patientCards', { identifier: 'N', refresh: false });
      assert.equal(cards[0]?.patient.phones, [phoneOf(acknowledged.length - 1)]);
      assert.is((await observer.panel('reviews')).count, 0);
    },
  };
}

spec('the queue of HL7 messages under faults', { deadlineMs: 140_000 }, (it) => {
  it('loses no acknowledged message and applies none out of order when processes are killed', async (t) => {
    const site = await open(t);
    let leftBehind = 0;
    for (let round = 1; round <= KILLS; round += 1) {
      await site.untilFeedMoves();
      await clock.sleep(t.rng.integer(0, 1500));
      // No later message makes the last processes look at the queue.
      if (round === KILLS) await site.endFeed();
      const victims = round === KILLS ? NODES : [[1], NODES, [0]][round % 3]!;
      await Promise.all(victims.map(site.kill));
      leftBehind += await site.countQueued();
      for (const node of victims) site.restart(node);
    }
    assert.ok(leftBehind > 0, 'the kills have met waiting messages');
    await site.check();
  });

  it('does the same when the store and the processes get no CPU for seconds, and then drains', async (t) => {
    const site = await open(t);
    await site.untilFeedMoves();
    for (let round = 0; round < STALLS; round += 1) {
      await clock.sleep(t.rng.integer(20, 400));
      const pids = site.pids().filter(() => t.rng.fraction() < 0.6);
      for (const pid of pids) process.kill(pid, 'SIGSTOP');
      // Every third stall outlasts the deadlines of the store's requests.
      await clock.sleep(round % 3 === 0 ? 5500 : t.rng.integer(100, 1500));
      for (const pid of pids) process.kill(pid, 'SIGCONT');
    }
    await site.untilFeedMoves();
    await site.endFeed();
    await site.check();
  });
});
