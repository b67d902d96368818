/**
 * Simulates two partners and one service address under random faults on a fake clock. It combines a model of VRRP
 * (advertisements every 30 ms, failure after three missed ones, the higher priority wins) with the real ownership state
 * machine and delayed live-state records. VRRP and live state are partitioned separately and together, and node
 * services lose their state.
 *
 * Once the faults stop, exactly one node must be master, it must be Settled, and both nodes must agree on the
 * generation.
 */
import type { Rng } from '#cluster/base/rng.js';
import { StallDamper } from '#cluster/ownership/stall-damper.js';
import { SimulatedNode, stepPair } from '#test/support/sim/vrrp-model.js';
import { assert, spec } from '#test/support/spec.js';

const STEP_MS = 10;

type Fault =
  | 'kill'
  | 'boot'
  | 'freeze'
  | 'cut'
  | 'cutVrrp'
  | 'cutRecords'
  | 'forget'
  | 'restart'
  | 'move'
  | 'wait';
const FAULTS: readonly Fault[] = [
  'kill',
  'boot',
  'freeze',
  'freeze',
  'cut',
  'cutVrrp',
  'cutRecords',
  'forget',
  'restart',
  'move',
  'wait',
];

class Simulation {
  readonly nodes = [new SimulatedNode('a', 'b', 1), new SimulatedNode('b', 'a', 2)] as const;
  readonly trail: string[] = [];
  readonly #rng: Rng;
  nowMs = 0;
  vrrpCutUntilMs = 0;
  recordsCutUntilMs = 0;

  constructor(rng: Rng, isDamped = true) {
    this.#rng = rng;
    for (const node of this.nodes) {
      if (isDamped) node.damper = new StallDamper(node.id);
      node.boot(0);
    }
  }

  get generation(): number {
    return Math.max(...this.nodes.map(({ state }) => state.generation));
  }

  /**
   * Stalls the nodes as an overloaded host does: independently, at times together, and mostly briefly.
   * @returns The number of takeovers.
   */
  starve(forMs: number): number {
    const before = this.generation;
    for (const endMs = this.nowMs + forMs; this.nowMs < endMs;) {
      const node = this.#rng.pick(this.nodes);
      // A node that has just resumed runs for a few polls.
      if (this.nowMs > node.frozenUntilMs + 100)
        node.frozenUntilMs = this.nowMs + this.#rng.integer(20, this.#rng.pick([200, 600, 2500]));
      this.run(this.#rng.integer(20, 1000));
    }
    this.run(3000);
    return this.generation - before;
  }

  /** Cuts the owner's power and returns the time until the partner is master. */
  measureTakeoverMs(): number {
    const [owner, other] = this.nodes.toSorted((a, b) => Number(b.isMaster) - Number(a.isMaster));
    assert.ok(owner?.isMaster === true && other?.isMaster === false);
    owner.isOn = false;
    const startMs = this.nowMs;
    while (other.state.name !== 'Taker' && this.nowMs - startMs < 60_000) this.run(STEP_MS);
    return this.nowMs - startMs;
  }

  run(forMs: number): void {
    const endMs = this.nowMs + forMs;
    for (; this.nowMs < endMs; this.nowMs += STEP_MS) {
      const hears = (): boolean => this.nowMs >= this.vrrpCutUntilMs;
      const isLiveStateLinked = this.nowMs >= this.recordsCutUntilMs;
      stepPair(this.nodes, { hears, isLiveStateLinked }, this.nowMs, this.#rng);
    }
  }

  fault(): void {
    const fault = this.#rng.pick(FAULTS);
    const node = this.#rng.pick(this.nodes);
    this.trail.push(`${String(this.nowMs)} ${fault} ${node.id}`);
    switch (fault) {
      case 'kill':
        node.isOn = false;
        break;
      case 'boot':
        if (!node.isOn) node.boot(this.nowMs);
        break;
      case 'freeze':
        node.frozenUntilMs = this.nowMs + this.#rng.integer(20, 2500);
        break;
      case 'cut':
        for (const one of this.nodes) one.reachesDr = this.#rng.integer(0, 1) === 0;
        this.vrrpCutUntilMs = this.nowMs + this.#rng.integer(20, 9000);
        this.recordsCutUntilMs = this.vrrpCutUntilMs;
        break;
      case 'cutVrrp':
        this.vrrpCutUntilMs = this.nowMs + this.#rng.integer(20, 2500);
        break;
      case 'cutRecords':
        this.recordsCutUntilMs = this.nowMs + this.#rng.integer(20, 2500);
        break;
      case 'forget':
        if (node.isOn) node.restartService(undefined);
        break;
      case 'restart':
        if (node.isOn) node.restartService(node.record);
        break;
      case 'move':
        if (node.state.name === 'Settled') node.requestedMoveId = `m${String(this.nowMs)}`;
        break;
      case 'wait':
        break;
    }
  }

  heal(): void {
    this.vrrpCutUntilMs = this.nowMs;
    this.recordsCutUntilMs = this.nowMs;
    for (const node of this.nodes) {
      node.frozenUntilMs = this.nowMs;
      node.reachesDr = true;
      if (!node.isOn) node.boot(this.nowMs);
    }
  }
}

spec('address ownership under random faults', { deadlineMs: 60_000 }, (it) => {
  it('ends with one settled owner and one generation on both nodes', (t) => {
    for (let round = 0; round < 300; round += 1) {
      const simulation = new Simulation(t.rng);
      for (let index = 0; index < 12; index += 1) {
        simulation.run(t.rng.integer(10, 1500));
        simulation.fault();
      }
      simulation.heal();
      simulation.run(10_000);
      const seen = simulation.nodes.map(({ id, isMaster, state }) => ({ id, isMaster, ...state }));
      const what = `round ${String(round)}: ${simulation.trail.join(', ')}\n${JSON.stringify(seen)}`;
      const masters = simulation.nodes.filter((node) => node.isMaster);
      assert.is(masters.length, 1, what);
      assert.is(masters[0]?.state.name, 'Settled', what);
      assert.is(masters[0]?.state.holder, masters[0]?.id, what);
      const [a, b] = simulation.nodes;
      assert.equal([a.state.generation, a.state.holder], [b.state.generation, b.state.holder], what);
    }
  });

  it('keeps the address on its owner when only VRRP advertisements are lost, and the partner yields promptly', (t) => {
    for (let round = 0; round < 50; round += 1) {
      const simulation = new Simulation(t.rng);
      simulation.run(5000);
      const owner = simulation.nodes.find((node) => node.isMaster);
      const before = simulation.nodes.map(({ changes }) => changes);
      simulation.vrrpCutUntilMs = simulation.nowMs + 20_000;
      simulation.run(t.rng.integer(300, 19_000));
      const masters = simulation.nodes.filter((node) => node.isMaster);
      const what = JSON.stringify(simulation.nodes.map(({ state }) => state));
      assert.equal(masters, [owner], what);
      assert.equal(simulation.nodes.map(({ state }) => state.name).toSorted(), ['Settled', 'Yielding'], what);
      simulation.heal();
      simulation.run(500);
      assert.equal(
        simulation.nodes.filter((node) => node.isMaster),
        [owner],
        what,
      );
      assert.equal(
        simulation.nodes.map(({ changes }) => changes),
        before,
        what,
      );
    }
  });

  it('moves the address at most once and keeps one master when VRRP is lost and live state is also late', (t) => {
    let moved = 0;
    for (let round = 0; round < 200; round += 1) {
      const simulation = new Simulation(t.rng);
      simulation.run(5000);
      const [before = 0] = simulation.nodes.map(({ state }) => state.generation);
      simulation.vrrpCutUntilMs = Infinity;
      // As on nodes with no idle core, live state is late at the very moment keepalived declares the partner down.
      simulation.recordsCutUntilMs = simulation.nowMs + t.rng.integer(0, 250);
      simulation.run(t.rng.integer(1000, 5000));
      const generations = simulation.nodes.map(({ state }) => state.generation);
      const what = JSON.stringify(simulation.nodes.map(({ state }) => state));
      assert.ok(Math.max(...generations) <= before + 1, what);
      assert.is(simulation.nodes.filter(({ isMaster }) => isMaster).length, 1, what);
      if (Math.max(...generations) > before) moved += 1;
    }
    assert.ok(moved > 0, 'live state was never late enough to move the address');
  });

  it('keeps the address on its owner when the partner boots on a switch port that is not forwarding yet', (t) => {
    for (let round = 0; round < 50; round += 1) {
      const simulation = new Simulation(t.rng);
      simulation.run(5000);
      const [owner, other] = simulation.nodes.toSorted((a, b) => Number(b.isMaster) - Number(a.isMaster));
      assert.ok(owner?.isMaster === true && other !== undefined);
      const { changes } = owner;
      other.isOn = false;
      simulation.run(t.rng.integer(100, 2000));
      other.boot(simulation.nowMs);
      simulation.vrrpCutUntilMs = Infinity;
      simulation.recordsCutUntilMs = Infinity;
      for (let times = t.rng.integer(1, 3); times > 0; times -= 1) {
        simulation.run(3000);
        assert.ok(other.isMaster, 'the disconnected node becomes master');
        // The switch port loses its link again.
        other.isMaster = false;
        other.lastAdvertMs = simulation.nowMs;
      }
      simulation.run(3000);
      simulation.vrrpCutUntilMs = simulation.nowMs;
      simulation.recordsCutUntilMs = simulation.nowMs + t.rng.integer(0, 1000);
      for (let steps = 0; steps < 300; steps += 1) {
        simulation.run(STEP_MS);
        assert.ok(
          owner.isMaster,
          `the owner is still master ${String(steps)} steps after the partition healed`,
        );
      }
      assert.equal([owner.changes, owner.state.name, other.state.name], [changes, 'Settled', 'Other']);
      assert.equal([other.state.holder, other.state.generation], [owner.id, owner.state.generation]);
    }
  });

  it('keeps the address on its owner when the partner returns after being unreachable for several seconds', (t) => {
    for (let round = 0; round < 100; round += 1) {
      const simulation = new Simulation(t.rng);
      simulation.run(6000);
      const [owner, other] = simulation.nodes.toSorted((a, b) => Number(b.isMaster) - Number(a.isMaster));
      assert.ok(owner?.isMaster === true && other !== undefined);
      const { generation } = owner.state;
      // The owner's link to the DR site may be down as well.
      owner.reachesDr = round % 3 > 0;
      other.reachesDr = false;
      simulation.vrrpCutUntilMs = simulation.nowMs + t.rng.integer(3500, 20_000);
      simulation.recordsCutUntilMs = simulation.vrrpCutUntilMs + t.rng.integer(0, 1000);
      simulation.run(simulation.vrrpCutUntilMs - simulation.nowMs);
      assert.ok(other.isMaster, 'the disconnected node becomes master');
      for (let steps = 0; steps < 300; steps += 1) {
        simulation.run(STEP_MS);
        assert.ok(
          owner.isMaster,
          `the owner is still master ${String(steps)} steps after the partition healed`,
        );
      }
      const what = JSON.stringify([owner.state, other.state]);
      assert.equal([owner.state.name, other.state.name], ['Settled', 'Other'], what);
      assert.equal([other.state.holder, other.state.generation], [owner.id, owner.state.generation], what);
      assert.is(owner.record?.ownedFrom, generation, 'the owner has held its calls without interruption');
    }
  });

  it("takes over within a second when a yielding node's partner fails", (t) => {
    const simulation = new Simulation(t.rng);
    simulation.run(5000);
    const owner = simulation.nodes.find((node) => node.isMaster);
    simulation.vrrpCutUntilMs = Infinity;
    simulation.run(2000);
    if (owner !== undefined) owner.isOn = false;
    simulation.run(1000);
    const other = simulation.nodes.find((node) => node !== owner);
    assert.equal([other?.isMaster, other?.state.name], [true, 'Taker']);
  });

  it('keeps the address during a short stall of the owner and moves it once during a long one', (t) => {
    for (const [frozenMs, isMoved] of [
      [50, false],
      [150, true],
      [400, true],
      [2000, true],
    ] as const) {
      const simulation = new Simulation(t.rng);
      simulation.run(5000);
      const owner = simulation.nodes.find((node) => node.isMaster);
      const before = owner?.state.generation ?? 0;
      if (owner !== undefined) owner.frozenUntilMs = simulation.nowMs + frozenMs;
      simulation.run(frozenMs + 200);
      const masters = simulation.nodes.filter((node) => node.isMaster);
      assert.is(masters.length, 1, `frozen for ${String(frozenMs)} ms`);
      assert.is(masters[0] !== owner, isMoved, `frozen for ${String(frozenMs)} ms`);
      assert.is((masters[0]?.state.generation ?? 0) - before, isMoved ? 1 : 0);
    }
  });
});

spec('address ownership on an overloaded host', { deadlineMs: 60_000 }, (it) => {
  const MINUTE_MS = 60_000;
  const FAST_MS = 150;

  function settle(rng: Rng, isDamped = true): Simulation {
    const simulation = new Simulation(rng, isDamped);
    simulation.run(10_000);
    return simulation;
  }

  it('flaps without damping', (t) => {
    assert.ok(settle(t.rng, false).starve(150_000) >= 7);
  });

  it('has at most two takeovers in ten minutes, and takes over from a power cut afterwards', (t) => {
    for (let round = 0; round < 3; round += 1) {
      const simulation = settle(t.rng);
      const takeovers = simulation.starve(10 * MINUTE_MS);
      assert.ok(takeovers >= 1 && takeovers <= 2, `round ${String(round)}: ${String(takeovers)} takeovers`);
      assert.ok(simulation.measureTakeoverMs() <= 8000 + FAST_MS);
    }
  });

  it('takes over from a power cut although the survivor keeps stalling', (t) => {
    const simulation = settle(t.rng);
    simulation.starve(MINUTE_MS);
    const [owner, other] = simulation.nodes.toSorted((a, b) => Number(b.isMaster) - Number(a.isMaster));
    assert.ok(owner !== undefined && other !== undefined);
    owner.isOn = false;
    for (let second = 0; second < 18; second += 1) {
      other.frozenUntilMs = simulation.nowMs + 900;
      simulation.run(1000);
    }
    assert.ok(other.isMaster);
  });

  it('is fast for the first failure, after five quiet minutes, and after the failback from a single stall', (t) => {
    assert.ok(settle(t.rng).measureTakeoverMs() <= FAST_MS, 'at first');
    const quiet = settle(t.rng);
    quiet.starve(MINUTE_MS);
    quiet.run(5 * MINUTE_MS);
    assert.ok(quiet.measureTakeoverMs() <= FAST_MS, 'after five minutes');
    const moved = settle(t.rng);
    for (const node of moved.nodes) if (node.isMaster) node.frozenUntilMs = moved.nowMs + 400;
    moved.run(5000);
    assert.ok(moved.nodes.some(({ state }) => state.name === 'Damping'));
    const owner = moved.nodes.find(({ isMaster }) => isMaster);
    assert.ok(owner !== undefined);
    owner.requestedMoveId = 'failback';
    moved.run(5000);
    assert.not.ok(owner.isMaster);
    assert.ok(moved.measureTakeoverMs() <= FAST_MS, 'after a move');
  });
});
