/** The phases of the DR node (docs/adr/0055). test/contract/platform/store-epochs.test.ts runs them against rqlited. */
import { existsSync, readFileSync } from 'node:fs';
import { FakeClock } from '#cluster/base/clock.js';
import type { EpochState } from '#cluster/contracts/node-service.js';
import { DrControl, type DrControlOptions } from '#cluster/dr/dr-control.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { findErrorCode } from '#test/support/error-code.js';
import { FakeEpochFile } from '#test/support/fakes/fake-epoch-file.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const NOW = Date.parse('2030-01-01');
const SERVING = { epoch: 1, storeMode: 'sole', phase: 'serving' } as const;

function open(t: TestContext, state: Partial<EpochState> = {}, options: Partial<DrControlOptions> = {}) {
  const clock = new FakeClock({ wallMs: NOW, monotonicMs: 500_000 });
  const file = new FakeEpochFile(state);
  const roleFile = `${makeFolder(t)}/role`;
  const site = {
    /** The store mode of each node of the primary site, or null if it is silent. */
    peers: [null, null] as (EpochState['storeMode'] | null)[],
    leaderId: '',
    newestCallWallMs: NOW - 9000,
    isStoreDown: false,
    votesGivenUp: 0,
  };
  const answer = (value: unknown) =>
    site.isStoreDown ? Promise.reject(new Error('down')) : Promise.resolve(value);
  const control = new DrControl({
    nodeId: 'd',
    isDrNode: true,
    layout: 'pair+dr',
    file: file as never,
    keeper: {
      report: () => ({ ...file.state, wallMs: clock.wallMs() }),
      isLaunched: async () => false,
      giveUpVote: async () => (site.votesGivenUp += 1),
    } as never,
    store: {
      raftStatus: () => answer({ leaderId: site.leaderId }),
      query: () => answer([{ newest: site.newestCallWallMs, bytes: 4096 }]),
    } as never,
    readOtherSite: async () =>
      site.peers.map((storeMode) => ({
        nodeId: 'a',
        silentMs: 0,
        clockAheadMs: 0,
        report: storeMode && { ...FIRST_EPOCH, epoch: 1, storeMode, wallMs: NOW, isStoreReady: true },
      })),
    measureLoss: () => undefined,
    readFreeBytes: async () => 2 ** 40,
    roleFile,
    clock,
    ...options,
  });
  const readRole = () => (existsSync(roleFile) ? readFileSync(roleFile, 'utf8') : undefined);
  const advance = (phase: Parameters<DrControl['advance']>[0]) => findErrorCode(() => control.advance(phase));
  return { clock, file, site, control, readRole, advance };
}

spec('a promotion', (it) => {
  it('raises the epoch once, keeps the replica, and holds its unfinished work', async (t) => {
    const { control, file, readRole } = open(t, { epoch: 4, folderEpoch: 2 });
    await control.promote('p1', false);
    await control.promote('p1', false);
    assert.equal(file.state, {
      epoch: 5,
      folderEpoch: 2,
      storeMode: 'sole',
      phase: 'promoting',
      isFenced: false,
      replicatedWallMs: NOW - 9000,
      promotionId: 'p1',
      isDrill: false,
      mustHoldWork: true,
    });
    assert.is(readRole(), 'promoting');
  });

  it('refuses the second of two concurrent requests', async (t) => {
    const { control } = open(t);
    assert.equal(
      await Promise.all(['p1', 'p2'].map((id) => findErrorCode(() => control.promote(id, true)))),
      [undefined, 'DR_ALREADY_PROMOTED'],
    );
  });

  it('needs an override while a node responds or the store has a leader', async (t) => {
    for (const evidence of [{ peers: [null, 'voter'] }, { leaderId: 'a' }]) {
      const { control, site, file } = open(t);
      Object.assign(site, evidence);
      assert.is(await findErrorCode(() => control.promote('p', false, true)), 'DR_SITE_ANSWERS');
      await control.promote('p', true);
      assert.equal([file.state.epoch, file.state.isDrill], [1, false]);
    }
  });

  it('never claims more replicated history than it can know', async (t) => {
    for (const [evidence, wallMs] of [
      [{ newestCallWallMs: NOW + 9000 }, NOW],
      [{ isStoreDown: true }, 0],
    ] as const) {
      const { control, site, file } = open(t);
      Object.assign(site, evidence);
      await control.promote('p', false);
      assert.is(file.state.replicatedWallMs, wallMs);
    }
  });

  it('goes through the lease if the site has one', async (t) => {
    const lease = new FakeEpochFile();
    const { control, file } = open(t, {}, { lease });
    await control.promote('p', false);
    await control.advance('serving');
    assert.equal([lease.state.phase, file.state], ['serving', FIRST_EPOCH]);
  });

  it('opens call handling by itself 45 s after it began', async (t) => {
    const { control, clock, file, readRole } = open(t);
    await control.observe(true);
    assert.is(readRole(), 'waiting');
    await clock.advance(60_000);
    await control.promote('p', false);
    for (const [delayMs, phase] of [
      [0, 'promoting'],
      [44_999, 'promoting'],
      [1, 'serving'],
    ] as const) {
      await clock.advance(delayMs);
      await control.observe(false);
      assert.is(file.state.phase, phase);
    }
    assert.is((await control.status()).outOfSyncMs, 105_000);
  });

  it('lets the node send nothing during a drill, or before the inherited work is held', async (t) => {
    for (const [state, peer, role] of [
      [{ isDrill: true, mustHoldWork: true }, 'voter', 'drill'],
      [{ isDrill: true, mustHoldWork: true }, null, 'recovering'],
      [{ isDrill: false, mustHoldWork: true }, 'voter', 'recovering'],
      [{ isDrill: true, mustHoldWork: false }, null, 'serving'],
    ] as const) {
      const { control, site, readRole } = open(t, { ...SERVING, ...state });
      site.peers = [null, peer];
      await control.publishRole();
      assert.is(readRole(), role);
    }
  });

  it('is judged by the last known size of a store that has stopped', async (t) => {
    const { control, site } = open(t);
    const { isOldStoreRunning, ...before } = await control.status();
    assert.equal([isOldStoreRunning, before.storeBytes, before.outOfSyncMs], [true, 4096, null]);
    site.isStoreDown = true;
    assert.equal(await control.status(), { ...before, storeProblem: 'down', newestCallWallMs: null });
  });

  it('cannot be skipped, or continued on another node', async (t) => {
    assert.is(await open(t).advance('serving'), 'DR_NOT_PROMOTED');
    const other = open(t, { phase: 'promoting' }, { isDrNode: false });
    assert.is(await other.advance('serving'), 'DR_WRONG_NODE');
    await other.control.publishRole();
    assert.is(other.readRole(), undefined);
  });
});

spec('a failback', (it) => {
  for (const [layout, storeMode, votesGivenUp] of [
    ['pair+dr', 'voter', 0],
    ['single', 'replica', 1],
  ] as const)
    it(`waits for the old nodes at each step, and leaves a ${storeMode} in the layout ${layout}`, async (t) => {
      const { control, file, site, readRole, advance } = open(t, SERVING, { layout });
      const describe = () => [file.state.phase, file.state.storeMode, readRole(), site.votesGivenUp];
      site.peers = ['salvage'];
      assert.is(await advance('returning'), 'DR_NODE_NOT_REJOINED');
      site.peers = ['replica'];
      await control.advance('returning');
      await control.advance('serving');
      assert.is(await advance('handingBack'), 'DR_NODE_NOT_REJOINED');
      assert.is(await advance('waiting'), 'DR_NODE_NOT_REJOINED');
      assert.equal(describe(), ['returning', 'sole', 'serving', 0]);
      site.peers = ['voter'];
      await control.advance('handingBack');
      assert.equal(describe(), ['handingBack', 'sole', 'handingBack', 0]);
      await control.advance('waiting');
      await control.advance('waiting');
      assert.equal(describe(), ['waiting', storeMode, 'waiting', votesGivenUp]);
    });
});
