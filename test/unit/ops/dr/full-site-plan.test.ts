/** The full-site drill against fake processes, on virtual time. */
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { createClient } from '#cluster/base/contract.js';
import type { EpochState } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH, isPrimarySiteActive } from '#cluster/dr/epoch-state.js';
import { fullSitePlan } from '#ops/dr/full-site-plan.js';
import type { Operation } from '#ops/runner/plan.js';
import { Runner } from '#ops/runner/runner.js';
import { FakeOperationLog } from '#test/support/fakes/fake-operation-log.js';
import { assert, spec } from '#test/support/spec.js';

const REQUEST_MS = 1000;
const ROUND_TRIP = ['promoting', 'serving', 'returning', 'handingBack', 'waiting'];

class Site {
  readonly clock = new FakeClock();
  readonly operations = new FakeOperationLog();
  readonly phases: string[] = [];
  state: EpochState = FIRST_EPOCH;
  outcome = 'ok';
  drWay = 'overflow';
  isPhoneAtDr = true;
  missingCdrs = 0;
  runner = this.#newRunner();

  async restartRunner(): Promise<void> {
    this.runner.stop();
    this.runner = this.#newRunner();
    await this.runner.open();
  }

  /** Calls `interrupt` once, while the step `stepId` runs. */
  async run(stepId = '', interrupt?: () => Promise<unknown>): Promise<Operation> {
    await this.runner.start({ kind: 'fullSite', params: {}, participants: [] });
    let pending = interrupt;
    for (;;) {
      const operation = this.operations.records.get('drill')!;
      if (operation.endedWallMs !== undefined) return operation;
      if (operation.steps.some(({ id, state }) => id === stepId && state === 'running')) {
        await pending?.();
        pending = undefined;
      }
      await this.clock.advance(pending === undefined ? 10_000 : REQUEST_MS);
    }
  }

  #change(change: Partial<EpochState>): object {
    if (change.phase !== this.state.phase) this.phases.push(change.phase ?? '');
    this.state = { ...this.state, ...change };
    return { ...this.state, isStoreReady: true };
  }

  async #send(method: string, params: object): Promise<unknown> {
    await this.clock.sleep(REQUEST_MS);
    if (method === 'promote') return this.#change({ ...params, epoch: 1, phase: 'promoting' });
    if (method === 'advanceDr') return this.#change(params);
    if (method === 'seats') return [{ extension: '8005', isReachable: this.isPhoneAtDr }];
    return {
      isDrNode: true,
      layout: 'pair+dr',
      own: { ...this.state, isStoreReady: true },
      peers: [],
      freeBytes: 2 ** 40,
      storeBytes: 0,
      isServing: this.state.phase !== 'waiting',
      registeredTrunkIds: [],
      unregisteredTrunkIds: [],
      trunks: [{ id: 'main', drWay: this.drWay }],
      calls: 0,
      outcome: this.outcome,
    };
  }

  #newRunner(): Runner {
    const { clock, operations } = this;
    const send = (method: string, params: object): Promise<unknown> => this.#send(method, params);
    const plan = fullSitePlan({
      node: createClient(send),
      calls: createClient(send),
      readSiteNodes: () => {
        const takesCalls = isPrimarySiteActive(this.state.phase);
        return [{ nodeId: 'a', canServe: true, isIsolated: !takesCalls, takesCalls, backlog: 0 }];
      },
      assertHealthy: () => undefined,
      readStaffedExtensions: () => ['8005'],
      countCalls: () => clock.sleep(REQUEST_MS).then(() => 5 * this.state.epoch),
      countCdrs: async () => ({ all: (5 - this.missingCdrs) * this.state.epoch, cutOff: 0 }),
      clock,
    });
    const log = openLog({ name: 'test', level: 'silent' });
    return new Runner({
      nodeId: 'd',
      plans: { fullSite: plan },
      nextId: () => 'drill',
      onFinished: () => undefined,
      operations,
      clock,
      log,
    });
  }
}

const failureOf = ({ steps }: Operation): string | undefined =>
  steps.find(({ failure }) => failure)?.failure?.code;

spec('the full-site drill', (it) => {
  const stepIds = new Site().runner.preview('fullSite', {});

  it('resumes after its runner has stopped in any step', async () => {
    for (const id of stepIds) {
      const site = new Site();
      const { state } = await site.run(id, () => site.restartRunner());
      assert.equal([state, site.phases, site.state.isDrill], ['passed', ROUND_TRIP, true], id);
    }
  });

  it('leaves the service at the primary site after an abort in any step before the failback', async () => {
    for (const [index, id] of stepIds.slice(0, stepIds.indexOf('restoreVoters')).entries()) {
      const site = new Site();
      const { state } = await site.run(id, () => site.runner.abort('drill', 'test'));
      await site.clock.advance(10_000);
      assert.equal(
        [state, site.phases],
        ['aborted', index < stepIds.indexOf('fenceSite') ? [] : ROUND_TRIP],
        id,
      );
    }
  });

  it('fails, and says why', async () => {
    const cases: readonly (readonly [Partial<Site>, string, readonly string[]])[] = [
      [{ drWay: 'manual' }, 'DR_DRILL_MANUAL_TRUNK', []],
      [{ isPhoneAtDr: false }, 'DR_DRILL_PHONES_MISSING', []],
      [{ outcome: 'noAudio' }, 'DR_TEST_CALL_FAILED', ROUND_TRIP],
      [{ missingCdrs: 1 }, 'DR_DRILL_RECORDS_LOST', ROUND_TRIP],
    ];
    for (const [faults, code, phases] of cases) {
      const site = Object.assign(new Site(), faults);
      assert.equal([failureOf(await site.run()), site.phases], [code, phases]);
    }
  });
});
