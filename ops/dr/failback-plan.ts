/**
 * The plan that returns the service to the primary site. It runs on the DR node. In pair+dr, the old nodes have merged their records
 * and rejoined as non-voters by themselves (cluster/dr/epoch-keeper.ts).
 */
import type { DrStatus } from '#cluster/contracts/node-service.js';
import { drErrors } from '#cluster/dr/errors.js';
import { assertMayFailBack, listAbsentNodeIds } from '#cluster/dr/preconditions.js';
import type { Findings, Plan, Step } from '../runner/plan.js';
import { retry, retryingStep, type DrServices, type SiteNodeState } from './dr-steps.js';

/** How long the plan waits for the calls at the DR site. They continue afterwards too. */
const LAST_CALLS_MS = 300_000;

/** @throws DR_NODE_NOT_REJOINED */
async function assertEvery(
  { node, readSiteNodes }: DrServices,
  isFine: (node: SiteNodeState) => boolean,
  problem: string,
): Promise<void> {
  const absentIds = listAbsentNodeIds(await node('drStatus'));
  const other = readSiteNodes().find((one) => !isFine(one) && !absentIds.includes(one.nodeId));
  if (other !== undefined) throw drErrors.DR_NODE_NOT_REJOINED({ node: other.nodeId, problem });
}

function describeSalvage({ peers }: DrStatus): Findings {
  const reports = peers.flatMap(({ nodeId, report }) =>
    report?.salvage === undefined ? [] : [{ nodeId, ...report.salvage }],
  );
  const unmerged = reports.flatMap(({ nodeId, unmerged: tables }) =>
    tables.map(({ table, count, keys }) => `${nodeId}: ${table} ${String(count)} (${keys.join(', ')})`),
  );
  return {
    mergedRows: reports.reduce((sum, { mergedRows }) => sum + mergedRows, 0),
    ...(unmerged.length === 0 ? {} : { unmergedRows: unmerged.join('; ') }),
  };
}

function waitForLastCalls(services: DrServices): Step {
  const { calls, readSiteNodes, clock } = services;
  return {
    id: 'finishDrCalls',
    deadlineMs: LAST_CALLS_MS + 15_000,
    run: async ({ signal }) => {
      const endMs = clock.monotonicMs() + LAST_CALLS_MS;
      for (;;) {
        const status = await retry(services, 10_000, signal, () => calls('drStatus'));
        // A running failback would keep the DR site from being promoted again.
        const isSiteLost = readSiteNodes().every(({ canServe }) => !canServe);
        if (status.calls === 0 || isSiteLost || clock.monotonicMs() >= endMs)
          return { remainingDrCalls: status.calls };
        await clock.sleep(1000, signal);
      }
    },
  };
}

/** @param rejoinMs How long to wait for the old nodes. */
export function failbackSteps(services: DrServices, rejoinMs = 20_000): readonly Step[] {
  const { node, calls, isAutomatic } = services;
  const restoreVoters: Step = {
    ...retryingStep(services, 'restoreVoters', 90_000, async () => {
      // A failback that is started again may already be past this phase.
      if ((await node('drStatus')).own.phase === 'serving') await node('advanceDr', { phase: 'returning' });
      assertMayFailBack(await node('drStatus'), 'voter');
      return {};
    }),
    isPointOfNoReturn: true,
  };
  return [
    retryingStep(services, 'checkRejoined', rejoinMs, async () => {
      const status = await node('drStatus');
      assertMayFailBack(status, 'replica');
      await assertEvery(services, ({ canServe }) => canServe, 'its call handling is not running');
      return isAutomatic === true ? {} : describeSalvage(status);
    }),
    ...(isAutomatic === true ? [] : [restoreVoters]),
    {
      ...retryingStep(services, 'handBack', 60_000, async () => {
        await node('advanceDr', { phase: 'handingBack' });
        await assertEvery(services, ({ isIsolated }) => !isIsolated, 'it is still fenced');
        return {};
      }),
      isPointOfNoReturn: true,
    },
    {
      ...retryingStep(services, 'returnToStandby', 60_000, async () => {
        const { epoch, isStoreReady } = await node('advanceDr', { phase: 'waiting' });
        const { registeredTrunkIds } = await calls('drStatus');
        if (registeredTrunkIds.length > 0)
          throw drErrors.DR_NOT_READY({ what: registeredTrunkIds.join(', ') });
        if (epoch > 0 && !isStoreReady) throw drErrors.DR_NOT_READY({ what: 'rqlited' });
        return {};
      }),
      continuesOnFailure: true,
    },
    retryingStep(services, 'replayJournals', 300_000, async () => {
      await assertEvery(
        services,
        ({ backlog }) => backlog === 0,
        'its journal is still being written to the store',
      );
      return {};
    }),
    waitForLastCalls(services),
  ];
}

export function failbackPlan(services: DrServices): Plan {
  return { steps: () => failbackSteps(services), isLocal: true };
}
