import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { clusterErrors } from '#cluster/errors.js';
import type { Operation, Plan, Step } from '#ops/runner/plan.js';
import { Runner } from '#ops/runner/runner.js';
import { FakeOperationLog } from '#test/support/fakes/fake-operation-log.js';
import { assert, spec } from '#test/support/spec.js';

const STEP_MS = 1000;
const STEP_IDS = ['one', 'two', 'three'];
const REQUEST = { kind: 'drill', params: {}, participants: ['wang'] };

/** Runners on fake time whose plan has three steps of one second each. */
class Site {
  readonly clock = new FakeClock();
  readonly operations = new FakeOperationLog();
  /** Completed actions and undos, as `<node> <step>` and `<node> undo <step>`. */
  readonly effects: string[] = [];
  readonly finished: Operation[] = [];
  readonly #overrides: Readonly<Record<string, Partial<Step>>>;

  constructor(overrides: Readonly<Record<string, Partial<Step>>> = {}) {
    this.#overrides = overrides;
  }

  async open(nodeId: string, traits: Partial<Plan> = {}): Promise<Runner> {
    const { clock, operations, effects } = this;
    const makeStep = (id: string): Step => ({
      id,
      deadlineMs: 5000,
      run: async ({ signal, findings }) => {
        await clock.sleep(STEP_MS, signal);
        effects.push(`${nodeId} ${id}`);
        return { after: Object.keys(findings).join() };
      },
      undo: async ({ signal }) => {
        await clock.sleep(STEP_MS, signal);
        effects.push(`${nodeId} undo ${id}`);
      },
      ...this.#overrides[id],
    });
    const runner = new Runner({
      nodeId,
      plans: {
        drill: { steps: () => STEP_IDS.map(makeStep), ...traits },
        upgrade: { steps: () => [{ ...makeStep('install'), isPointOfNoReturn: true }] },
        check: {
          steps: () => [{ id: 'hang', deadlineMs: 50_000, run: () => new Promise(() => undefined) }],
          isPreemptible: true,
        },
      },
      nextId: () => `op${String(operations.records.size)}`,
      onFinished: (operation) => this.finished.push(operation),
      operations,
      clock,
      log: openLog({ name: 'test', node: nodeId, level: 'silent' }),
    });
    await runner.open();
    return runner;
  }

  /** Lets every operation end. Returns each one's state and the states of its steps. */
  async outcomes(): Promise<string[]> {
    await this.clock.advance(60_000);
    return this.finished.map(({ state, steps }) => `${state}: ${steps.map((step) => step.state).join(' ')}`);
  }
}

const codeOf = (work: Promise<unknown>): Promise<unknown> =>
  work.then(
    () => 'accepted',
    (error: unknown) => (error as { code: string }).code,
  );

spec('operation runner', (it) => {
  it('runs the steps in order, skips one whose goal is reached, and passes findings on', async () => {
    const site = new Site({ two: { check: () => Promise.resolve({}) } });
    await (await site.open('a')).start(REQUEST);
    assert.equal(await site.outcomes(), ['passed: done done done']);
    assert.equal(site.effects, ['a one', 'a three']);
    assert.equal(site.finished[0]?.steps[2]?.findings, { after: 'one,two' });
  });

  it('undoes in reverse order when a step misses its deadline', async () => {
    const site = new Site({ two: { run: () => new Promise(() => undefined) } });
    await (await site.open('a')).start(REQUEST);
    assert.equal(await site.outcomes(), ['failed: undone failed pending']);
    assert.equal(site.effects, ['a one', 'a undo two', 'a undo one']);
    assert.is(site.finished[0]?.steps[1]?.failure?.code, 'OPERATION_STEP_TIMEOUT');
  });

  it('repeats a step from its checkpoint during an election, and names the store if that lasts', async () => {
    for (const [failures, outcome, code] of [
      [3, 'passed: done done done', undefined],
      [Infinity, 'failed: undone failed pending', 'STORE_NO_LEADER'],
    ] as const) {
      const run: Step['run'] = async ({ checkpoint = '', saveProgress }) => {
        if (checkpoint.length === failures) return {};
        await saveProgress?.({}, `${checkpoint}x`);
        throw clusterErrors.STORE_NO_LEADER({ host: 'a', port: 4001 });
      };
      const site = new Site({ two: { run, deadlineMs: 30_000 } });
      await (await site.open('a')).start(REQUEST);
      assert.equal([await site.outcomes(), site.finished[0]?.steps[1]?.failure?.code], [[outcome], code]);
    }
  });

  it('continues after a failed independent check, and fails at the end', async () => {
    const site = new Site({ one: { run: () => Promise.reject(new Error('no')), continuesOnFailure: true } });
    await (await site.open('a')).start(REQUEST);
    assert.equal(await site.outcomes(), ['failed: failed done done']);
  });

  it('fails on a step that the release which started the operation did not have', async () => {
    const site = new Site({
      three: { run: () => Promise.reject(new Error('no')), continuesOnFailure: true },
    });
    const steps = ['one', 'two'].map((id) => ({ id, state: 'done' as const }));
    await site.operations.save({
      ...REQUEST,
      operationId: 'old',
      state: 'running',
      nodeId: 'a',
      term: 1,
      revision: 1,
      startedWallMs: 0,
      steps,
    });
    await site.open('a');
    assert.equal(await site.outcomes(), ['failed: done done failed']);
  });

  it('aborts a preemptible operation for an urgent one, and for no other', async () => {
    const site = new Site();
    const runner = await site.open('d', { isUrgent: true });
    await runner.start({ ...REQUEST, kind: 'check' });
    await site.clock.advance(STEP_MS);
    assert.is(await codeOf(runner.start({ ...REQUEST, kind: 'check' })), 'OPERATION_IN_PROGRESS');
    assert.is(await codeOf(runner.start(REQUEST)), 'accepted');
    assert.is(await codeOf(runner.start(REQUEST)), 'OPERATION_IN_PROGRESS');
    assert.equal(await site.outcomes(), ['aborted: failed', 'passed: done done done']);
  });

  it('suspends an operation that any node could resume for an urgent one, and resumes it afterwards', async () => {
    const site = new Site();
    const runner = await site.open('d', { isUrgent: true, isLocal: true });
    await runner.start({ ...REQUEST, kind: 'upgrade' });
    await site.clock.advance(STEP_MS / 2);
    assert.is(await codeOf(runner.start(REQUEST)), 'accepted');
    assert.equal(await site.outcomes(), ['passed: done done done', 'passed: done']);
    assert.equal(site.effects, ['d one', 'd two', 'd three', 'd install']);
  });

  it('neither aborts nor undoes past the point of no return', async () => {
    const site = new Site({
      two: { isPointOfNoReturn: true },
      three: { run: () => Promise.reject(new Error('no')) },
    });
    const runner = await site.open('a');
    const { operationId } = await runner.start(REQUEST);
    const isIrreversible = async () => (await site.operations.find(operationId))?.isIrreversible;
    await site.clock.advance(0.5 * STEP_MS);
    assert.is(await isIrreversible(), undefined);
    await site.clock.advance(STEP_MS);
    assert.is(await isIrreversible(), true, 'the page offers Abort only without it');
    assert.is(await codeOf(runner.abort(operationId, 'li')), 'OPERATION_NOT_ABORTABLE');
    assert.equal(await site.outcomes(), ['failed: done done failed']);
  });

  it('refuses a second operation on any node', async () => {
    const site = new Site();
    const [a, b] = [await site.open('a'), await site.open('b')];
    const codes = await Promise.all([codeOf(a.start(REQUEST)), codeOf(a.start(REQUEST))]);
    assert.equal(codes, ['accepted', 'OPERATION_IN_PROGRESS']);
    assert.is(await codeOf(b.start(REQUEST)), 'OPERATION_IN_PROGRESS');
  });

  for (const [index, id] of STEP_IDS.entries()) {
    for (const successor of ['a', 'b']) {
      it(`node ${successor} resumes an operation whose runner on node a is killed in step ${id}`, async () => {
        const site = new Site();
        const runner = await site.open('a');
        await runner.start(REQUEST);
        await site.clock.advance((index + 0.5) * STEP_MS);
        runner.stop();
        await site.open(successor);
        await site.open('c');
        assert.equal(await site.outcomes(), ['passed: done done done']);
        assert.equal(
          site.effects,
          STEP_IDS.map((step, position) => `${position < index ? 'a' : successor} ${step}`),
        );
      });
    }

    it(`completes an abort in step ${id} although the runner is killed while it undoes`, async () => {
      const site = new Site();
      const runner = await site.open('a');
      const { operationId } = await runner.start(REQUEST);
      await site.clock.advance((index + 0.5) * STEP_MS);
      await runner.abort(operationId, 'li');
      await site.clock.advance(STEP_MS / 2);
      runner.stop();
      await site.open('b');
      assert.match((await site.outcomes()).join(), /^aborted/);
      const undone = STEP_IDS.slice(0, index + 1).map((step) => `b undo ${step}`);
      assert.equal(site.effects.slice(index), undone.toReversed());
    });
  }

  it("leaves a dead node's local operation alone, and is not blocked by it", async () => {
    const site = new Site();
    const a = await site.open('a', { isLocal: true });
    await a.start(REQUEST);
    a.stop();
    const b = await site.open('b', { isLocal: true });
    assert.equal(await site.outcomes(), []);
    assert.is(await codeOf(b.start(REQUEST)), 'accepted');
  });

  it('does not resume its own operation from an outdated record', async () => {
    const site = new Site();
    const killed = await site.open('a');
    const operation = await killed.start(REQUEST);
    killed.stop();
    await site.operations.claim({ ...operation, nodeId: 'b', term: 2 });
    site.operations.find = () => Promise.resolve(operation);
    site.operations.findUnfinished = () => Promise.resolve([operation]);
    await site.open('a');
    assert.equal(await site.outcomes(), []);
    assert.equal(site.effects, []);
  });

  it('stops when another node has resumed its operation', async () => {
    const site = new Site();
    const operation = await (await site.open('a')).start(REQUEST);
    await site.clock.advance(STEP_MS / 2);
    await site.operations.claim({ ...operation, nodeId: 'b', term: 2, state: 'passed' });
    assert.equal(await site.outcomes(), []);
    assert.equal(site.effects, ['a one']);
  });
});
