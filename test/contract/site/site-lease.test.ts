/**
 * The node services of the two-two-one layout with the promotion and failback plans, on one real rqlited and without a lab
 * site. dr-automatic.test.ts adds the calls.
 */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { createClient } from '#cluster/base/contract.js';
import { DrControl } from '#cluster/dr/dr-control.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { EpochKeeper } from '#cluster/dr/epoch-keeper.js';
import { SiteLease } from '#cluster/site-role/site-lease.js';
import {
  findSiteRole,
  isDrSending,
  isDrServing,
  isPrimarySiteRunning,
  SiteRoleMonitor,
} from '#cluster/site-role/site-role-monitor.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import type { DrServices } from '#ops/dr/dr-steps.js';
import { failbackSteps } from '#ops/dr/failback-plan.js';
import { promotionSteps } from '#ops/dr/promotion-plan.js';
import type { Step } from '#ops/runner/plan.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const NODES = [
  { id: 'a', address: '', location: 'site' },
  { id: 'd', address: '', location: 'dr' },
  { id: 'e', address: '', location: 'dr' },
] as const;
const WAIT = { deadlineMs: 40_000, intervalMs: 100 };
const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

interface Node {
  readonly keeper: EpochKeeper;
  readonly control: DrControl;
  readonly roleFile: string;
  readonly stop: () => void;
}

spec('the site lease on a real store', { deadlineMs: 90_000 }, (it, before) => {
  const nodes = new Map<string, Node>();
  const get = (id: string): Node => nodes.get(id)!;
  let start: (own: (typeof NODES)[number]) => Promise<void>;

  async function startNode(t: TestContext, store: RqliteClient, own: (typeof NODES)[number]): Promise<void> {
    const folder = makeFolder(t);
    const topology = { own, peers: NODES.filter((one) => one !== own), raftPort: 0, raftLoopback: '' };
    const file = new EpochFile(`${folder}/epoch`, topology);
    const roleFile = `${folder}/role`;
    const keeper = new EpochKeeper({
      members: { find: async () => undefined, order: async () => undefined },
      takeOver: async () => undefined,
      file,
      topology,
      launchedFile: '',
      queryPeer: ({ id }) => Promise.resolve(nodes.get(id)?.keeper.report()),
      storeOf: () => store,
      outdatedStore: store,
      restartStore: () => Promise.reject(new Error('this layout restarts no store')),
      onFenceChanged: (isFenced) => monitor?.onFenceChanged(isFenced),
      clock,
      log,
    });
    const isDrNode = own.location === 'dr';
    const readOtherSite = async () =>
      (await keeper.peers()).filter(({ nodeId }) => (nodeId === 'a') === isDrNode);
    const shared = { nodeId: own.id, isDrNode, file, store, readOtherSite, clock, log };
    const lease = new SiteLease(shared);
    const control = new DrControl({
      ...shared,
      layout: 'two-two-one',
      lease,
      keeper,
      roleFile,
      measureLoss: () => undefined,
      readFreeBytes: () => Promise.resolve(2 ** 40),
    });
    const monitor: SiteRoleMonitor | undefined = isDrNode
      ? undefined
      : new SiteRoleMonitor({
          file: roleFile,
          hasDrSite: true,
          hasReported: () => Promise.resolve(false),
          isPartnerFull: () => false,
          queryDrSite: () => lease.findDrRole(),
          pollIntervalMs: 500,
          clock,
          log,
        });
    const observing = setInterval(() => void control.observe(true), 1000);
    const stop = (): void => {
      clearInterval(observing);
      for (const part of [keeper, lease, monitor]) part?.stop();
      nodes.delete(own.id);
    };
    t.defer(stop);
    nodes.set(own.id, { keeper, control, roleFile, stop });
    keeper.start();
    lease.start();
    await monitor?.start();
  }

  const services: DrServices = {
    node: createClient(async (method, params) => {
      const { control, keeper } = get('d');
      if (method === 'drStatus') return control.status();
      if (method === 'promote')
        await control.promote(String(params['promotionId']), true, params['isDrill'] === true);
      else await control.advance(params['phase'] as 'serving');
      return keeper.report();
    }),
    calls: createClient(() =>
      Promise.resolve({
        isServing: isDrServing(get('d').roleFile),
        registeredTrunkIds: [],
        unregisteredTrunkIds: [],
        trunks: [],
        calls: 0,
        outcome: 'ok',
      }),
    ),
    readSiteNodes: () => {
      const role = findSiteRole(get('a').roleFile);
      return [
        {
          nodeId: 'a',
          canServe: true,
          isIsolated: role !== 'full',
          takesCalls: role !== 'fenced',
          backlog: 0,
        },
      ];
    },
    isAutomatic: true,
    clock,
  };

  const untilRoles = (expected: string): Promise<unknown> =>
    waitFor(
      expected,
      () => {
        const drRoles = ['d', 'e'].map((id) => (isDrServing(get(id).roleFile) ? 'serving' : 'waiting'));
        return [nodes.has('a') ? findSiteRole(get('a').roleFile) : 'off', ...drRoles].join(' ') === expected;
      },
      WAIT,
    );

  async function run({ signal }: TestContext, steps: readonly Step[]): Promise<void> {
    for (const step of steps) await step.run({ operationId: 'test', params: {}, findings: {}, signal });
  }

  before(async (t) => {
    const { client: store } = await startRqlited(t);
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: 10_000 });
    start = (own) => startNode(t, store, own);
    for (const own of NODES) await start(own);
    await untilRoles('full waiting waiting');
  });

  it('promotes both DR nodes after the loss of the primary site, fences it on its return and fails back', async (t) => {
    get('a').stop();
    await untilRoles('off serving serving');
    await start(NODES[0]);
    await untilRoles('fenced serving serving');
    const { roleFile } = get('d');
    assert.is(isPrimarySiteRunning(roleFile), false);
    const steps = failbackSteps(services);
    const standby = steps.findIndex(({ id }) => id === 'returnToStandby');
    await run(t, steps.slice(0, standby));
    await untilRoles('full serving serving');
    // The primary site now writes the calls that it took while fenced. They must not be called back as cut off.
    assert.equal([isPrimarySiteRunning(roleFile), isDrSending(roleFile)], [true, true]);
    await run(t, steps.slice(standby));
    await untilRoles('full waiting waiting');
  });

  it('promotes and fails back with the steps of the full-site drill', async (t) => {
    await run(t, promotionSteps(services, { isOverride: true, isDrill: true }));
    await untilRoles('fenced serving serving');
    assert.is(isPrimarySiteRunning(get('e').roleFile), true);
    await run(t, failbackSteps(services));
    await untilRoles('full waiting waiting');
  });
});
