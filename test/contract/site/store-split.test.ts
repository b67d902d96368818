/**
 * A node whose store is empty replays the memberships of the site's past, the first of which is "node a alone". If it
 * did so under its old Raft ID, a pause of the stream would let it elect itself (docs/adr/0126).
 */
import { rename } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import { assert, spec } from '#test/support/spec.js';
import { EpochNode } from '#test/support/store/epoch-node.js';
import { eventually, Ledger, settle, TIMEOUT_MS } from '#test/support/store/member-scene.js';

/** Longer than the longest election timeout. */
const PAUSE_MS = 2500;
const COMPACTING = ['-raft-snap=32', '-raft-snap-int=200ms'];
const CASES = [
  ['a b', 'a', 'young', 180],
  ['a b', 'a', 'young', 10],
  ['a b', 'b', 'young', 250],
  ['a b', 'a', 'compacted', 200],
  ['a b', 'b', 'compacted', 60],
  ['a b d', 'a', 'young', 120],
  ['a b d', 'a', 'young', 300],
  ['a b d', 'b', 'young', 30],
  ['a b d', 'a', 'compacted', 90],
  ['a b d', 'b', 'compacted', 160],
] as const;

spec('a store that has lost its state', { deadlineMs: 240_000 }, (it) => {
  for (const [voterIds, lostId, log, kilobytes] of CASES)
    it(`does not split the site ${voterIds}: node ${lostId}, ${log} log, pause after ${kilobytes} kB`, async (t) => {
      const { a } = await EpochNode.startSite(t, 'alone', log === 'young' ? [] : COMPACTING);
      const ledger = await Ledger.create(a);
      await ledger.append(a, 150);
      const b = await a.admit(t, 'b');
      await settle(a, voterIds.includes('d') ? await a.admit(t, 'd') : b);
      await ledger.assertOneStore(a, voterIds);
      const [lost, survivor] = lostId === 'a' ? [a, b] : [b, a];
      const old = await lost.store.raftStatus(TIMEOUT_MS);

      await lost.powerOff();
      await rename(lost.dataFolder, `${lost.dataFolder}-lost`);
      lost.link!.pauseAfter(kilobytes * 1000, PAUSE_MS);
      const watching = new AbortController();
      t.defer(() => watching.abort());
      const split = new Promise((_, reject) => {
        every(100, { clock: new RealClock(), signal: watching.signal }, async () => {
          const status = await lost.store.raftStatus(TIMEOUT_MS).catch(() => undefined);
          if (status?.state === 'Leader' && status.members.length === 1)
            reject(new Error(`node ${lostId} leads a store of its own at index ${status.appliedIndex}`));
        });
      });
      await lost.powerOn();
      const rejoin = async () => {
        // With a quorum, the nodes need no operation.
        const keptBy = voterIds.includes('d') ? undefined : await settle(survivor, lost);
        await eventually('it votes again', async () =>
          assert.is(await survivor.storeControl.settle(lostId), null),
        );
        await ledger.assertOneStore(a, voterIds);
        assert.is(keptBy, voterIds.includes('d') ? undefined : survivor.id.toUpperCase());
      };
      await Promise.race([split, rejoin()]);
      assert.ok(lost.link!.hasPaused);
      assert.is.not((await lost.store.raftStatus(TIMEOUT_MS)).raftId, old.raftId);
    });
});
