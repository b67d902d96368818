/** Runs the plans of the drills on a simulated site. */
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { clusterErrors } from '#cluster/errors.js';
import { Store } from '#cluster/store/store.js';
import type { Operation, Params } from '#ops/runner/plan.js';
import { Runner } from '#ops/runner/runner.js';
import type { DrillSite } from '#web-admin/features/site/drills/drill-site.js';
import { DRILLS, planOf } from '#web-admin/features/site/drills/drills.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import type { SiteSnapshot, SnapshotTakeover } from '#web-admin/site-state/site-snapshot.js';
import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { FakeOperationLog } from '#test/support/fakes/fake-operation-log.js';
import { assert, spec } from '#test/support/spec.js';

const EXAMPLE = exampleSnapshot(0);
const ALL_RESTARTS = 8;

class Site {
  readonly clock = new FakeClock();
  readonly operations = new FakeOperationLog();
  /** The commands that changed something, as `<node> <what>`. */
  readonly effects: string[] = [];
  readonly holders: Record<string, string> = { a: 'a', b: 'b' };
  readonly silent = new Set<string>();
  readonly draining = new Set<string>();
  readonly staleReplicas = new Set<string>();
  lostPerMove = 0;
  /** The receiver of a move takes the address once more, which call control does not report. */
  isRetaken = false;
  /** Why the node service refuses every move. */
  refusal: string | undefined;
  vaultState = 'unsealed';
  testOutcome = 'ok';
  onEffect: (effect: string) => void = () => undefined;
  runner: Runner | undefined;
  #generation = 1;
  #takeovers: SnapshotTakeover[] = [];
  #marker: unknown;
  #panelStarts = 0;

  /** Stops the runner, and starts a new one as a restarted panel would. */
  async restartRunner(): Promise<Runner> {
    const { clock, operations } = this;
    const site = this.#open();
    this.runner?.stop();
    const runner = (this.runner = new Runner({
      nodeId: 'a',
      plans: Object.fromEntries(Object.entries(DRILLS).map(([kind, drill]) => [kind, planOf(drill, site)])),
      nextId: () => 'drill',
      onFinished: () => undefined,
      operations,
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    }));
    await runner.open();
    return runner;
  }

  async run(kind: string, params: Params = {}): Promise<Operation> {
    await (await this.restartRunner()).start({ kind, params, participants: [] });
    while (this.operations.records.get('drill')?.endedWallMs === undefined) await this.clock.advance(20_000);
    return this.operations.records.get('drill')!;
  }

  #snapshot(): SiteSnapshot {
    return {
      ...EXAMPLE,
      nodes: EXAMPLE.nodes.map((node) =>
        this.silent.has(node.nodeId)
          ? { ...node, state: 'silent' }
          : { ...node, isDraining: this.draining.has(node.nodeId) },
      ),
      addresses: EXAMPLE.addresses.map((one) => ({
        ...one,
        holder: this.holders[one.homeNodeId] ?? one.holder,
        generation: this.#generation,
      })),
      takeovers: this.#takeovers,
    };
  }

  #note(effect: string): void {
    this.effects.push(effect);
    this.onEffect(effect);
  }

  /** Each node reports only its last takeover of an address. */
  takeOver(homeNodeId: string, to: string, lost = 0): void {
    const from = to === 'a' ? 'b' : 'a';
    this.holders[homeNodeId] = to;
    const generation = (this.#generation += 1);
    this.#takeovers = [
      ...this.#takeovers.filter((one) => one.homeNodeId !== homeNodeId || one.to !== to),
      {
        kept: 3,
        lost,
        tookMs: 40,
        homeNodeId,
        address: '',
        from,
        to,
        generation,
        atWallMs: 0,
        isPlanned: true,
      },
    ];
  }

  #move(from: string, homeNodeId: string): void {
    const to = from === 'a' ? 'b' : 'a';
    if (this.holders[homeNodeId] !== from || this.silent.has(to) || this.refusal !== undefined)
      throw clusterErrors.NODE_MOVE_NOT_POSSIBLE({ address: homeNodeId, reason: this.refusal ?? 'refused' });
    this.takeOver(homeNodeId, to, this.lostPerMove);
    if (this.isRetaken) this.#generation += 1;
    this.#note(`${from} move`);
  }

  #answer(node: string, method: string, params: Readonly<Record<string, unknown>>): unknown {
    if (method === 'move') this.#move(node, String(params['homeNodeId']));
    if (method === 'runTestCall') this.#note(`${node} dial`);
    if (method === 'restart') this.#note(`${node} restart ${String(params['service'])}`);
    if (params['service'] === 'admin') {
      this.#panelStarts += 1;
      if (node === 'a') void this.restartRunner();
    }
    const answers: Record<string, object> = {
      panelInstance: { instanceId: String(this.#panelStarts) },
      clusterCertificate: { expiresWallMs: 1 },
      readMarker: { marker: this.staleReplicas.has(node) ? '' : this.#marker },
      testCalls: { isOn: true, tests: [{ number: '+120', trunkId: 'carrier' }] },
      runTestCall: { outcome: this.testOutcome, returnedMs: 30 },
    };
    return answers[method] ?? {};
  }

  #open(): DrillSite {
    const { clock } = this;
    const services = (status: () => object): never =>
      ({ refresh: async () => [{ id: 'v', status: status() }] }) as never;
    return {
      snapshot: () => this.#snapshot(),
      poll: async (signal) => {
        await clock.sleep(700, signal);
        return this.#snapshot();
      },
      command: (node, ...request) =>
        commandsOver(async (_service, method, params) => this.#answer(node, method, params)).ask(...request),
      archives: services(() => ({ backlog: [] })),
      vaults: services(() => ({ state: this.vaultState, alarms: [] })),
      store: new Store(
        {
          query: async () => [],
          execute: async ([statement]) => {
            this.#marker = statement?.[1];
          },
        },
        clock,
      ),
      clock,
    };
  }
}

const failuresOf = ({ steps }: Operation): readonly string[] =>
  steps.flatMap(({ id, failure }) => (failure === undefined ? [] : `${id} ${failure.code}`));
const restartsOf = ({ effects }: Site): readonly string[] => effects.filter((one) => one.includes('restart'));

spec('the node-failover drill', (it) => {
  for (const node of ['a', 'b'])
    it(`restarts each service of node ${node} once between the two moves, with the runner on node a`, async () => {
      const site = new Site();
      const { state, steps } = await site.run('nodeFailover', { node });
      assert.is(state, 'passed');
      assert.equal(site.effects.slice(1, -1), [...new Set(restartsOf(site))]);
      assert.is(restartsOf(site).length, ALL_RESTARTS);
      assert.equal(site.holders, { a: 'a', b: 'b' });
      assert.equal(steps[2]?.findings, { callsMoved: 3, callsLost: 0, takeoverMs: 40 });
    });

  it('moves the address only twice when the runner is killed after each action', async () => {
    const site = new Site();
    site.onEffect = (effect) => {
      if (site.effects.filter((one) => one === effect).length === 1 && !effect.endsWith('admin'))
        void site.restartRunner();
    };
    assert.is((await site.run('nodeFailover', { node: 'a' })).state, 'passed');
    assert.equal(
      site.effects.filter((one) => one.endsWith('move')),
      ['a move', 'b move'],
    );
  });

  it('changes nothing while another node is down', async () => {
    const site = new Site();
    site.silent.add('d');
    assert.equal(failuresOf(await site.run('nodeFailover', { node: 'a' })), [
      'checkReady DRILL_NODE_UNHEALTHY',
    ]);
    assert.equal(site.effects, []);
  });

  for (const holder of ['a', 'b'])
    it(`first brings an address home if node ${holder} holds both`, async () => {
      const site = new Site();
      site.takeOver(holder === 'a' ? 'b' : 'a', holder);
      const { state, steps } = await site.run('nodeFailover', { node: 'a' });
      assert.equal([state, steps[0]?.findings], ['passed', { addressesFailedBack: 1 }]);
      assert.equal(site.effects.slice(0, 2), [`${holder} move`, 'a move']);
      assert.equal(site.holders, { a: 'a', b: 'b' });
    });

  it('waits and says why while an address cannot come home', async () => {
    const site = new Site();
    site.takeOver('b', 'a');
    site.silent.add('b');
    await (
      await site.restartRunner()
    ).start({ kind: 'nodeFailover', params: { node: 'a' }, participants: [] });
    const shownAfter = async (change: () => unknown): Promise<unknown> => {
      change();
      await site.clock.advance(30_000);
      return site.operations.records.get('drill')?.steps[0]?.findings;
    };
    const waiting = { waitingForNode: 'B' };
    assert.equal(await shownAfter(() => site.draining.add('b')), {
      ...waiting,
      waitingFaults: 'not responding',
    });
    assert.equal(await shownAfter(() => site.silent.clear()), { ...waiting, waitingFaults: 'draining' });
    site.refusal = 'its clock is wrong';
    assert.equal(await shownAfter(() => site.draining.clear()), { ...waiting, waitingReason: site.refusal });
    assert.equal(site.effects, []);
    assert.equal(await shownAfter(() => (site.refusal = undefined)), { addressesFailedBack: 1 });
  });

  it('gives up on a drained node, and leaves its address away', async () => {
    const site = new Site();
    site.takeOver('a', 'b');
    site.draining.add('a');
    const operation = await site.run('nodeFailover', { node: 'a' });
    assert.equal([failuresOf(operation), site.effects], [['bringAddressesHome DRILL_NODE_UNHEALTHY'], []]);
  });

  it('passes if the receiver of a move has to take the address twice', async () => {
    const site = new Site();
    site.isRetaken = true;
    assert.equal(failuresOf(await site.run('nodeFailover', { node: 'a' })), []);
  });

  for (const lost of [0, 1])
    it(`moves calls off again that a stall has brought back, and counts the ${String(lost)} that it lost`, async () => {
      const site = new Site();
      site.onEffect = (effect) => {
        if (effect.endsWith('rqlited')) site.takeOver('b', 'a', lost);
      };
      const operation = await site.run('nodeFailover', { node: 'a' });
      assert.equal(failuresOf(operation), lost === 0 ? [] : ['countLostCalls DRILL_CALLS_LOST']);
      assert.equal(site.effects.slice(3, 6), ['a restart rqlited', 'a move', 'a restart rtpengine']);
    });

  it('restarts nothing more while the node has calls that cannot move', async () => {
    const site = new Site();
    site.onEffect = (effect) => {
      if (!effect.endsWith('rqlited')) return;
      site.takeOver('b', 'a');
      site.refusal = 'not ready';
    };
    const operation = await site.run('nodeFailover', { node: 'a' });
    assert.is(failuresOf(operation).at(-1), 'restartService:a:rtpengine NODE_MOVE_NOT_POSSIBLE');
    assert.is(restartsOf(site).at(-1), 'a restart rqlited');
  });

  it('fails back when it is aborted', async () => {
    const site = new Site();
    site.onEffect = (effect) => {
      if (effect.endsWith('rqlited')) void site.runner?.abort('drill', 'wang');
    };
    assert.is((await site.run('nodeFailover', { node: 'a' })).state, 'aborted');
    assert.equal(site.effects.slice(-2), ['a restart rqlited', 'b move']);
  });

  it('fails if a call was lost', async () => {
    const site = new Site();
    site.lostPerMove = 1;
    const operation = await site.run('nodeFailover', { node: 'b' });
    assert.equal(failuresOf(operation), ['countLostCalls DRILL_CALLS_LOST']);
    assert.equal(site.holders, { a: 'a', b: 'b' });
  });

  it('refuses a node without a partner', async () => {
    const runner = await new Site().restartRunner();
    assert.throws(() => runner.preview('nodeFailover', { node: 'd' }), /"node"/);
  });
});

spec('the health check', (it) => {
  it('dials over a trunk only from the primary site', async () => {
    const site = new Site();
    assert.is((await site.run('healthCheck')).state, 'passed');
    assert.equal(site.effects, ['a dial', 'b dial']);
  });

  it('reports every fault, not only the first', async () => {
    const site = new Site();
    site.silent.add('b');
    site.staleReplicas.add('d');
    site.vaultState = 'sealed';
    site.testOutcome = 'silentIn';
    assert.equal(failuresOf(await site.run('healthCheck')), [
      'checkServices:b DRILL_NODE_UNHEALTHY',
      'checkStore:d DRILL_REPLICA_BEHIND',
      'checkVaults DRILL_VAULT_NOT_READY',
      'checkCalls:a DRILL_TEST_CALL_FAILED',
      'checkCalls:b DRILL_TEST_CALL_FAILED',
    ]);
  });
});
