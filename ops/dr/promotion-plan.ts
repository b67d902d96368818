/** The plan that makes the DR site serve the hospital. It runs on the DR node and needs no quorum. */
import { drErrors } from '../../cluster/dr/errors.js';
import { assertMayPromote } from '../../cluster/dr/preconditions.js';
import type { Findings, Plan, Step, StepContext } from '../runner/plan.js';
import { retryingStep, type DrServices } from './dr-steps.js';

async function recordEvidence({ node }: DrServices, isOverride: boolean): Promise<Findings> {
  const status = await node('drStatus');
  assertMayPromote(status, isOverride);
  const { own, outOfSyncMs, newestCallWallMs } = status;
  return {
    ...(isOverride ? { isOverride } : {}),
    ...(outOfSyncMs === null ? {} : { lastSyncWallMs: own.wallMs - outOfSyncMs }),
    ...(newestCallWallMs === null ? {} : { newestCallWallMs }),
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

async function placeTestCall({ calls, clock }: DrServices, { findings }: StepContext): Promise<Findings> {
  const { number, trunkId, outcome } = await calls('runSiteTestCall', {});
  if (outcome !== 'ok') throw drErrors.DR_TEST_CALL_FAILED({ number, trunk: trunkId, outcome });
  const { seatsReady } = await calls('drStatus');
  const lostWallMs = findings['recordEvidence']?.['lastSyncWallMs'];
  const rto = typeof lostWallMs === 'number' ? { rtoMs: Math.round(clock.wallMs() - lostWallMs) } : {};
  return { testedNumber: number, seatsReady, ...rto };
}

function promotionSteps(services: DrServices, isOverride: boolean): readonly Step[] {
  const { node, calls } = services;
  return [
    { id: 'recordEvidence', deadlineMs: 15_000, run: () => recordEvidence(services, isOverride) },
    {
      ...retryingStep(services, 'fenceSite', 20_000, async ({ operationId }) => {
        const { epoch } = await node('promote', { promotionId: operationId, isOverride });
        return { epoch };
      }),
      isPointOfNoReturn: true,
    },
    {
      ...retryingStep(services, 'recoverStore', 30_000, async () => {
        const { own } = await node('drStatus');
        if (!own.isStoreReady) throw drErrors.DR_NOT_READY({ what: 'rqlited' });
        return {};
      }),
      // Calls never wait for the store. The node service keeps recovering it.
      continuesOnFailure: true,
    },
    retryingStep(services, 'openCalls', 60_000, async () => {
      await node('advanceDr', { phase: 'serving' });
      if (!(await calls('drStatus')).isServing) throw drErrors.DR_NOT_READY({ what: 'calls' });
      return {};
    }),
    {
      ...retryingStep(services, 'registerTrunks', 30_000, () => checkTrunks(services)),
      continuesOnFailure: true,
    },
    retryingStep(services, 'placeSiteTestCall', 15_000, (context) => placeTestCall(services, context)),
  ];
}

/** The parameter `isOverride: 'true'` promotes although the primary site responds. */
export function promotionPlan(services: DrServices): Plan {
  return {
    steps: (params) => promotionSteps(services, params['isOverride'] === 'true'),
    isLocal: true,
    isUrgent: true,
  };
}
