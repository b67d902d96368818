/** The promotion plan against fake processes, on virtual time. */
import { baseErrors } from '../../../../cluster/base/base-errors.js';
import { FakeClock } from '../../../../cluster/base/clock.js';
import { openLog } from '../../../../cluster/base/log.js';
import { createClient } from '../../../../cluster/contracts/contract.js';
import { FIRST_EPOCH } from '../../../../cluster/dr/epoch-state.js';
import { promotionPlan } from '../../../../ops/dr/promotion-plan.js';
import type { Operation } from '../../../../ops/runner/plan.js';
import { Runner } from '../../../../ops/runner/runner.js';
import { FakeOperationLog } from '../../../support/fakes/fake-operation-log.js';
import { assert, spec } from '../../../support/spec.js';

interface Faults {
  readonly hasLeader?: boolean;
  readonly isStoreBroken?: boolean;
  readonly unregisteredTrunkIds?: readonly string[];
  /** How many `promote` requests find the node service restarting. */
  readonly unreachable?: number;
}

/** Returns the outcome of each step, and the commands that changed something. */
async function promote(faults: Faults): Promise<{ steps: string[]; commands: string[] }> {
  const clock = new FakeClock();
  const commands: string[] = [];
  let { unreachable = 0 } = faults;
  const results: Readonly<Record<string, unknown>> = {
    drStatus: {
      isDrNode: true,
      layout: 'pair+dr',
      own: { ...FIRST_EPOCH, isStoreReady: faults.isStoreBroken !== true },
      peers: [],
      hasLeader: faults.hasLeader ?? false,
      storeBytes: 0,
      freeBytes: 2 ** 40,
      isServing: true,
      registeredTrunkIds: [],
      unregisteredTrunkIds: faults.unregisteredTrunkIds ?? [],
    },
    directory: { trunks: [] },
  };
  const send = (method: string): Promise<unknown> => {
    if (method === 'promote' && unreachable-- > 0)
      return Promise.reject(baseErrors.RPC_UNREACHABLE({ path: 'node' }));
    if (results[method] === undefined) commands.push(method);
    return Promise.resolve(results[method] ?? { epoch: 1, outcome: 'ok' });
  };
  const plan = promotionPlan({
    node: createClient(send),
    calls: createClient(send),
    readSiteNodes: () => [],
    clock,
  });
  const finished: Operation[] = [];
  const runner = new Runner({
    nodeId: 'd',
    plans: { promotion: plan },
    nextId: () => '1',
    onFinished: (operation) => finished.push(operation),
    operations: new FakeOperationLog(),
    clock,
    log: openLog({ name: 'test', level: 'error' }),
  });
  await runner.start({ kind: 'promotion', params: {}, participants: [] });
  for (let seconds = 0; finished.length === 0 && seconds < 120; seconds += 1) await clock.advance(1000);
  return { steps: finished[0]?.steps.map(({ state, failure }) => failure?.code ?? state) ?? [], commands };
}

spec('the promotion plan', (it) => {
  const COMMANDS = ['promote', 'advanceDr', 'runSiteTestCall'];

  it('waits for a node service that is restarting', async () => {
    assert.equal(await promote({ unreachable: 3 }), {
      steps: Array<string>(6).fill('done'),
      commands: COMMANDS,
    });
  });

  it('changes nothing if the site has returned since the approval', async () => {
    const { steps, commands } = await promote({ hasLeader: true });
    assert.equal([steps[0], commands], ['DR_SITE_ANSWERS', []]);
  });

  it('opens call handling although the store and a trunk fail', async () => {
    assert.equal(await promote({ isStoreBroken: true, unregisteredTrunkIds: ['main'] }), {
      steps: ['done', 'done', 'DR_STORE_NOT_READY', 'done', 'DR_TRUNK_NOT_READY', 'done'],
      commands: COMMANDS,
    });
  });
});
