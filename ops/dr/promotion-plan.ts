/** The plan that makes the DR site serve the hospital. It runs on the DR node, and in pair+dr needs no quorum. */
import type { DrStatus } from '#cluster/contracts/node-service.js';
import { drErrors } from '#cluster/dr/errors.js';
import { assertMayPromote, decideClockErrorMs } from '#cluster/dr/preconditions.js';
import { LEASE_MS } from '#cluster/site-role/site-lease.js';
import type { Findings, Plan, Step, StepContext } from '../runner/plan.js';
import { retryingStep, type DrServices } from './dr-steps.js';

interface Promotion {
  /** Promotes although the primary site responds. */
  readonly isOverride: boolean;
  readonly isDrill?: boolean;
}

/** The longest that callers wait for the store of the old epoch to stop. */
const STOP_MS = 20_000;
/** No caller waits for the recovery. In a drill the primary site takes the calls meanwhile. */
const RECOVERY_MS = 20_000;
const LARGE_RECOVERY_MS = 600_000;
/** From this size, slow recovery is not a fault. A store of 250 MB took 20 s. */
const LARGE_STORE_MIB = 50;

/** A figure that was not measured is left out. */
function describeEvidence(status: DrStatus): Findings {
  const { own, loss, outOfSyncMs, newestCallWallMs } = status;
  const clockErrorMs = decideClockErrorMs(status);
  return {
    ...(loss === undefined ? {} : { lastResponseWallMs: own.wallMs - loss.respondedMs }),
    ...(typeof loss?.rpoMs === 'number' ? { rpoMs: loss.rpoMs } : {}),
    ...(outOfSyncMs === null ? {} : { lastSyncWallMs: own.wallMs - outOfSyncMs }),
    ...(newestCallWallMs === null ? {} : { newestCallWallMs }),
    ...(clockErrorMs === 0 ? {} : { clockErrorMs }),
  };
}

async function recordEvidence({ node }: DrServices, { isOverride }: Promotion): Promise<Findings> {
  const status = await node('drStatus');
  assertMayPromote(status, isOverride);
  return {
    ...(isOverride ? { isOverride } : {}),
    ...describeEvidence(status),
    storeMib: Math.ceil(status.storeBytes / 2 ** 20),
  };
}

async function checkTrunks({ calls }: DrServices): Promise<Findings> {
  const { registeredTrunkIds, unregisteredTrunkIds } = await calls('drStatus');
  if (unregisteredTrunkIds.length > 0)
    throw drErrors.DR_TRUNK_NOT_READY({ trunks: unregisteredTrunkIds.join(', ') });
  const { trunks } = await calls('directory');
  const idsOf = (way: string): string[] => trunks.filter(({ drWay }) => drWay === way).map(({ id }) => id);
  const lists = {
    registeredTrunks: registeredTrunkIds,
    overflowTrunks: idsOf('overflow'),
    manualTrunks: idsOf('manual'),
  };
  return Object.fromEntries(
    Object.entries(lists).flatMap(([name, ids]) => (ids.length === 0 ? [] : [[name, ids.join(', ')]])),
  );
}

async function placeTestCall(services: DrServices, { findings }: StepContext): Promise<Findings> {
  const { calls, readSiteNodes, clock } = services;
  // The carrier would return the call to such a node, where it would ring an agent.
  const unfenced = readSiteNodes().find(({ takesCalls }) => takesCalls);
  if (unfenced !== undefined) throw drErrors.DR_NODE_NOT_FENCED({ node: unfenced.nodeId });
  const { number, trunkId, outcome } = await calls('runSiteTestCall', {});
  if (outcome !== 'ok') throw drErrors.DR_TEST_CALL_FAILED({ number, trunk: trunkId, outcome });
  const { seatsReady } = await calls('drStatus');
  const { lastResponseWallMs, clockErrorMs } = findings['recordEvidence'] ?? {};
  // A wrong clock may have been corrected in the meantime.
  const isMeasured = typeof lastResponseWallMs === 'number' && clockErrorMs === undefined;
  const rto = isMeasured ? { rtoMs: Math.round(clock.wallMs() - lastResponseWallMs) } : {};
  return { testedNumber: number, seatsReady, ...rto };
}

/** The steps from the opening of call handling onwards. */
function openingSteps(services: DrServices): readonly Step[] {
  const { node, calls } = services;
  return [
    retryingStep(services, 'openCalls', 60_000, async () => {
      await node('advanceDr', { phase: 'serving' });
      if (!(await calls('drStatus')).isServing) throw drErrors.DR_NOT_READY({ what: 'calls' });
      // An upgrade or a restart may have drained this node when the primary site was lost.
      await calls('drain', { isDraining: false });
      return {};
    }),
    {
      ...retryingStep(services, 'registerTrunks', 30_000, () => checkTrunks(services)),
      continuesOnFailure: true,
    },
    retryingStep(services, 'placeSiteTestCall', 30_000, (context) => placeTestCall(services, context)),
  ];
}

async function checkStore({ node }: DrServices): Promise<Findings> {
  const { own, storeProblem = own.problem ?? 'it has no leader yet' } = await node('drStatus');
  if (!own.isStoreReady) throw drErrors.DR_STORE_NOT_READY({ problem: storeProblem });
  return {};
}

/** If the old epoch still has a leader, it would accept CDRs that the recovered store then lacks. */
function stopOldStoreStep(services: DrServices): Step {
  const step = retryingStep(services, 'stopOldStore', STOP_MS, async () => {
    if ((await services.node('drStatus')).isOldStoreRunning === true)
      throw drErrors.DR_NOT_READY({ what: 'rqlited' });
    return {};
  });
  return { ...step, continuesOnFailure: true };
}

/** The node service recovers the store by itself, so this step only waits. */
function recoverStoreStep(services: DrServices, isDrill: boolean): Step {
  const waitFor = (patienceMs: number): Step =>
    retryingStep(services, 'recoverStore', patienceMs, () => checkStore(services));
  return {
    ...waitFor(LARGE_RECOVERY_MS),
    run: (context) => {
      const isLarge = Number(context.findings['recordEvidence']?.['storeMib']) >= LARGE_STORE_MIB;
      return waitFor(isDrill || isLarge ? LARGE_RECOVERY_MS : RECOVERY_MS).run(context);
    },
  };
}

export function promotionSteps(services: DrServices, promotion: Promotion): readonly Step[] {
  const { node, isAutomatic } = services;
  const fencing: readonly Step[] = [
    { id: 'recordEvidence', deadlineMs: 15_000, run: () => recordEvidence(services, promotion) },
    {
      ...retryingStep(services, 'fenceSite', 20_000, async ({ operationId }) => {
        const { epoch } = await node('promote', { promotionId: operationId, ...promotion });
        return isAutomatic === true ? {} : { epoch };
      }),
      isPointOfNoReturn: true,
    },
  ];
  const opening = openingSteps(services);
  if (isAutomatic === true) return [...fencing, ...opening];
  return promotion.isDrill === true
    ? [...fencing, recoverStoreStep(services, true), ...opening]
    : [...fencing, stopOldStoreStep(services), ...opening, recoverStoreStep(services, false)];
}

/** The parameter `isOverride: 'true'` promotes although the primary site responds. */
export function promotionPlan(services: DrServices): Plan {
  return {
    steps: (params) => promotionSteps(services, { isOverride: params['isOverride'] === 'true' }),
    isLocal: true,
    isUrgent: true,
  };
}

/** Checks and records a promotion that the node service has made by itself (cluster/site-role/site-lease.ts). */
export function automaticPromotionPlan(services: DrServices): Plan {
  const evidence = retryingStep(services, 'recordEvidence', 15_000, async () => {
    const { loss, ...status } = await services.node('drStatus');
    // If the primary site has responded again, the measurement is no longer that of its loss.
    const isStillLost = loss !== undefined && loss.respondedMs >= LEASE_MS;
    return describeEvidence(isStillLost ? { ...status, loss } : status);
  });
  return { steps: () => [evidence, ...openingSteps(services)], isLocal: true, isUrgent: true };
}
