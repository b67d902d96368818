/** The panel finds and repairs disagreements between real rqlited processes (docs/adr/0127). */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import type { Operation } from '#ops/runner/plan.js';
import type { CopyView, DrStatus } from '#web-admin/features/site/dr-status/schemas.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { EpochNode, STEADY_LEADER } from '#test/support/store/epoch-node.js';
import { eventually, Ledger, TIMEOUT_MS } from '#test/support/store/member-scene.js';
import { tamper } from '#test/support/store/rqlited-group.js';
import { notYet, waitFor } from '#test/support/wait.js';

const WAIT = { deadlineMs: 90_000, intervalMs: 200 };

/** Real time, in which a test can skip the patience of an alarm. */
class SkippingClock extends RealClock {
  #skippedMs = 0;

  override monotonicMs(): number {
    return super.monotonicMs() + this.#skippedMs;
  }

  skip(ms: number): void {
    this.#skippedMs += ms;
  }
}

/** Starts the stores of a site, and the panel of node a. */
async function open(t: TestContext, layout: 'pair' | 'pair+dr') {
  const nodes = await EpochNode.startSite(t, layout, STEADY_LEADER);
  const ledger = await Ledger.create(nodes.a);
  await ledger.assertOneStore(nodes.a, layout === 'pair' ? 'a b' : 'a b d');
  const nodeOf = (nodeId: string) => nodes.a.nodes.find(({ id }) => id === nodeId)!;
  const clock = new SkippingClock();
  const panel = await panelWith('dr-status')({
    clock: clock as never,
    replicaOf: (id) => nodeOf(id).store,
    serve: async (_service, method, params, nodeId = 'a') => {
      const { storeControl } = nodeOf(nodeId);
      const methods: Record<string, () => Promise<unknown>> = {
        storeMembers: () => storeControl.listMembers(),
        storeIndex: () => storeControl.readIndex(String(params['nodeId'])),
        rebuildReplica: () => storeControl.rebuild(),
        takeOverStore: () => storeControl.takeOver(Number(params['epoch'])),
        settleStore: () => storeControl.settle(String(params['requiredId'])),
      };
      return methods[method]?.();
    },
  });
  t.defer(() => panel.operations.stop());
  await panel.server.ready();
  const headers = panel.headers(await panel.logIn(['operations']));
  const call = async <T>(path: string, payload?: object): Promise<T> => {
    const request = payload && ({ method: 'POST', payload } as const);
    const response = await panel.server.inject({ url: `/api/dr-status${path}`, headers, ...request });
    if (response.statusCode >= 300) throw new Error(response.body);
    return response.json<T>();
  };
  const runTask = (task: string) => panel.tasks.find(({ name }) => name === task)!.run();
  const untilEnded = ({ operationId }: Pick<Operation, 'operationId'>) =>
    waitFor(
      'the operation has ended',
      async () => {
        const operation = await panel.operations.get(operationId);
        return operation.endedWallMs === undefined ? notYet(operation.steps) : operation;
      },
      WAIT,
    );
  panel.operations.register('admit', { isLocal: true, steps: () => [] });
  return {
    ...nodes,
    ledger,
    call,
    async alarms() {
      await runTask('store-members');
      clock.skip(120_000);
      await runTask('store-members');
      const { alarms } = await panel.live.snapshot();
      return alarms
        .map(({ code, params = {} }) => [code, ...Object.values(params)].join(' '))
        .filter((id) => /^(replicaDiffers|storeSplit|storeCopyLost)/.test(id));
    },
    /** An election on a busy machine interrupts a check, which is then repeated. */
    check: (skippedIds = '') =>
      waitFor(
        'a check has compared the running nodes',
        async () => {
          await runTask('replica-check');
          const { check } = await call<DrStatus>('');
          return check?.problem === null && check.skippedNodeIds.join() === skippedIds
            ? check.differences.map(({ nodeId, table }) => `${nodeId} ${table}`)
            : notYet([check?.problem, check?.skippedNodeIds]);
        },
        WAIT,
      ),
    /** Runs an operation that has no steps of its own. */
    async admit() {
      const request = { kind: 'admit', params: {}, participants: [], actor: '' };
      const { state, steps } = await untilEnded(await panel.operations.start(request));
      return [state, steps[0]?.failure?.code ?? steps[0]?.findings];
    },
    async repair(keptNodeId: string) {
      const { state, steps } = await untilEnded(await call('/repair', { keptNodeId }));
      assert.is(state, 'passed', JSON.stringify(steps));
      return steps;
    },
  };
}

const write = ({ store }: EpochNode, sql: string) =>
  eventually('the store accepts a write', () => store.execute([[sql]], TIMEOUT_MS));

spec('the replica check and the repair', { deadlineMs: 240_000 }, (it) => {
  it('names a damaged leader, fails an operation, rebuilds the copy, and passes without an absent node', async (t) => {
    const site = await open(t, 'pair+dr');
    const { a, d, ledger } = site;
    await write(
      a,
      `CREATE TABLE IF NOT EXISTS wide AS
      WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 12500) SELECT i FROM n`,
    );
    assert.equal(await site.check(), []);
    await assertRejects(site.repair('a'), /REPAIR_NEEDLESS/);

    const { leaderId } = await a.store.raftStatus(TIMEOUT_MS);
    const bad = a.nodes.find(({ id }) => id === leaderId) ?? a;
    const { tag } = (await bad.members.find())!;
    // An operation looks this far into a table only once the table is known to differ.
    tamper(bad.dataFolder, 'DELETE FROM wide WHERE i = 1000');
    assert.equal(await site.check(), [`${bad.id} wide`]);
    assert.equal(await site.admit(), ['failed', 'REPLICAS_DIFFER']);
    assert.equal(await site.alarms(), [`replicaDiffers ${bad.id} wide`]);
    await assertRejects(site.repair(bad.id), /REPAIR_OUTVOTED/);
    await site.repair(bad === a ? 'b' : 'a');
    assert.ok(existsSync(`${bad.dataFolder}/set-aside/${tag}/raft.db`));
    assert.equal(await site.alarms(), []);
    await ledger.assertOneStore(a, 'a b d');

    await d.powerOff();
    assert.equal(await site.admit(), ['passed', { agreeingNodes: 'A, B', uncomparedNodes: 'D' }]);
    tamper(a.dataFolder, "INSERT INTO alert_channels VALUES ('planted', '{}')");
    assert.equal(await site.check('d'), ['a alert_channels', 'b alert_channels']);
    await assertRejects(site.repair('b'), /node D does not respond/);
  });

  it('repairs a split pair from the newer configuration, and keeps the calls of the other half', async (t) => {
    const site = await open(t, 'pair');
    const { a, b, ledger } = site;
    await write(
      a,
      `REPLACE INTO config_versions (kind, version, sha256, json, created_by, created_wall_ms)
      VALUES ('telephony', 7, '', '{}', '', 0)`,
    );
    await ledger.assertOneStore(a, 'a b');
    await b.untilBootstrapEnded();
    const { raftId: id, address } = await a.store.raftStatus(TIMEOUT_MS);
    await a.powerOff();
    await eventually('the partner has no leader', async () =>
      assert.is((await b.store.raftStatus(TIMEOUT_MS)).leaderId, ''),
    );
    mkdirSync(`${a.dataFolder}/raft`, { recursive: true });
    writeFileSync(`${a.dataFolder}/raft/peers.json`, JSON.stringify([{ id, address }]));
    await a.powerOn();
    // As if the store had lost the configuration, and call control had written its own back.
    await write(a, "UPDATE config_versions SET version = 8, created_by = 'repair'");
    await write(
      a,
      "REPLACE INTO calls (call_id, generation, revision, opened_wall_ms) VALUES ('late', 1, 1, 5000)",
    );

    await eventually('the alarm is raised', async () =>
      assert.equal(await site.alarms(), ['storeSplit A, B']),
    );
    const { copies } = await site.call<{ copies: CopyView[] }>('/copies');
    assert.equal(
      copies.map((one) => [one.voterIds.join(), one.newestCallWallMs, one.configChanges, one.rows[0]?.count]),
      [
        ['a', 5000, 0, 1],
        ['a,b', null, 7, 0],
      ],
    );
    await assertRejects(site.repair('a'), /node B has the newest copy/);
    await site.repair('b');
    await ledger.assertOneStore(a, 'a b');
    const both = await a.store.query(
      ['SELECT call_id, version FROM calls, config_versions'],
      'none',
      TIMEOUT_MS,
    );
    assert.equal(both, [{ call_id: 'late', version: 7 }]);
    assert.equal(await site.alarms(), []);
  });

  for (const [fault, damage] of Object.entries({
    'was emptied': (folder: string) => rmSync(folder, { recursive: true }),
    'cannot start': (folder: string) => writeFileSync(`${folder}/raft.db`, 'damaged'.repeat(9000)),
  }))
    it(`restores the quorum of a pair in which one store ${fault}`, async (t) => {
      const site = await open(t, 'pair');
      const { a, ledger } = site;
      await a.members.markFounded();
      await a.powerOff();
      damage(a.dataFolder);
      await a.powerOn();
      await a.untilOpenedOrExited();
      await eventually('the alarm is raised', async () =>
        assert.equal(await site.alarms(), ['storeCopyLost A']),
      );
      await assertRejects(site.repair('a'), /node B has the only complete copy/);
      assert.equal((await site.repair('b')).at(-1)?.findings, { agreeingNodes: 'A, B' });
      assert.ok(existsSync(`${a.dataFolder}/raft.db`), 'the old directory is kept');
      await ledger.assertOneStore(a, 'a b');
      assert.equal(await site.alarms(), []);
    });
});
