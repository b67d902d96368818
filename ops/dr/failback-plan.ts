/**
 * The plan that returns the service to the primary site. It runs on the DR node. The old nodes have merged their records
 * and rejoined as non-voters by themselves (cluster/dr/epoch-keeper.ts).
 */
import type { DrStatus } from '../../cluster/contracts/node-service.js';
import { drErrors } from '../../cluster/dr/errors.js';
import { assertMayFailBack } from '../../cluster/dr/preconditions.js';
import type { Findings, Plan, Step } from '../runner/plan.js';
import { retryingStep, type DrServices, type SiteNodeState } from './dr-steps.js';

/** How long the plan waits for the calls at the DR site. They continue afterwards too. */
const LAST_CALLS_MS = 300_000;

/** @throws DR_NODE_NOT_REJOINED */
function assertEvery(
  { readSiteNodes }: DrServices,
  isFine: (node: SiteNodeState) => boolean,
  problem: string,
): void {
  const other = readSiteNodes().find((node) => !isFine(node));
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

function waitForLastCalls({ calls, clock }: DrServices): Step {
  return {
    id: 'finishDrCalls',
    deadlineMs: LAST_CALLS_MS + 15_000,
    run: async ({ signal }) => {
      const endMs = clock.monotonicMs() + LAST_CALLS_MS;
      for (;;) {
        const status = await calls('drStatus');
        if (status.calls === 0 || clock.monotonicMs() >= endMs) return { remainingDrCalls: status.calls };
        await clock.sleep(1000, signal);
      }
    },
  };
}

function failbackSteps(services: DrServices): readonly Step[] {
  const { node, calls } = services;
  return [
    retryingStep(services, 'checkRejoined', 20_000, async () => {
      const status = await node('drStatus');
      assertMayFailBack(status, 'replica');
      assertEvery(services, ({ canServe }) => canServe, 'its call handling is not running');
      return describeSalvage(status);
    }),
    {
      ...retryingStep(services, 'restoreVoters', 90_000, async () => {
        await node('advanceDr', { phase: 'returning' });
        assertMayFailBack(await node('drStatus'), 'voter');
        return {};
      }),
      isPointOfNoReturn: true,
    },
    retryingStep(services, 'handBack', 60_000, async () => {
      await node('advanceDr', { phase: 'waiting' });
      assertEvery(services, ({ isIsolated }) => !isIsolated, 'it is still fenced');
      return {};
    }),
    {
      ...retryingStep(services, 'returnToStandby', 60_000, async () => {
        const { registeredTrunkIds } = await calls('drStatus');
        if (registeredTrunkIds.length > 0)
          throw drErrors.DR_NOT_READY({ what: registeredTrunkIds.join(', ') });
        if (!(await node('drStatus')).own.isStoreReady) throw drErrors.DR_NOT_READY({ what: 'rqlited' });
        return {};
      }),
      continuesOnFailure: true,
    },
    retryingStep(services, 'replayJournals', 300_000, () => {
      assertEvery(
        services,
        ({ backlog }) => backlog === 0,
        'its journal is still being written to the store',
      );
      return Promise.resolve({});
    }),
    waitForLastCalls(services),
  ];
}

export function failbackPlan(services: DrServices): Plan {
  return { steps: () => failbackSteps(services), isLocal: true };
}
