/**
 * The plan that removes a machine. It needs no quorum, because the machine may be half of a pair. This node's panel
 * restarts on the way and resumes it. All hosts shut the machine out at once, and the services that carry calls restart
 * afterwards, on one node at a time (docs/adr/0166).
 */
import type { Params, Plan, Step } from '#ops/runner/plan.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { findFaults, retryFor } from '../drills/drill-site.js';
import { checkStore } from '../drills/health-check.js';
import { findRestartRisks, SHARED_FAULTS, type RestartRisk } from '../machines/node-drain.js';
import { restartInTurn } from '../machines/restart-plan.js';
import {
  ABSENCE_MS,
  DEADLINE_MS,
  PATIENCE_MS,
  settleStoreStep,
  waitForSync,
  type ChangeServices,
} from './site-change.js';

/** No call waits for the store, and two voters cannot restart without a pause. */
function acceptedRisks(mayInterrupt: boolean): readonly RestartRisk[] {
  return mayInterrupt ? ['quorumLost', 'noPartner'] : ['quorumLost'];
}

/** Returns the nodes that can restart after a removal. Each of the others raises an alarm that asks for its restart. Pure. */
export function listRestartable(
  snapshot: SiteSnapshot,
  removedId: string,
  mayInterrupt: boolean,
): readonly string[] {
  const nodes = snapshot.nodes.filter(({ nodeId }) => nodeId !== removedId);
  const accepted = acceptedRisks(mayInterrupt);
  return nodes
    .filter(
      (node) => node.role === 'full' && findFaults(node).every((fault) => SHARED_FAULTS.includes(fault)),
    )
    .map(({ nodeId }) => nodeId)
    .filter((id) => findRestartRisks({ ...snapshot, nodes }, id).every((risk) => accepted.includes(risk)));
}

function listSteps(services: ChangeServices, params: Params): readonly Step[] {
  const { site, host } = services;
  const { node: hostId = '', joinHosts = '', restartedNodes, mayInterrupt } = params;
  const keepsServiceAddress = params['keepsServiceAddress'] === 'true';
  const hosts = joinHosts.split(' ');
  const [own = '', ...others] = hosts;
  const step = (id: string, run: Step['run']): Step => ({ id, deadlineMs: DEADLINE_MS, run });
  const revoke = step(`revokeHost:${hostId}`, async ({ signal }) => {
    await retryFor(site.clock, ABSENCE_MS, signal, () => host('removeHost', { hostId, keepsServiceAddress }));
    // Stores with the old and the new secrets cannot work together, so all change at once.
    await Promise.allSettled(others.map((other) => host('syncHost', { hostId: other })));
    return {};
  });
  return [
    { ...revoke, isPointOfNoReturn: true },
    ...hosts.map((id) =>
      step(`configureHost:${id}`, async ({ signal }) => {
        // While the DR site serves, the rest of the primary site may be gone too.
        return (await waitForSync(services, id, id !== own, signal)) ? {} : { absentHost: id.toUpperCase() };
      }),
    ),
    settleStoreStep(site),
    step(`synchronise:${own}`, (context) =>
      retryFor(site.clock, PATIENCE_MS, context.signal, () => checkStore(site, own, context)),
    ),
    step(`forgetCopies:${hostId}`, async () => {
      await site.store.within(PATIENCE_MS).write([['DELETE FROM recording_copies WHERE holder = ?', hostId]]);
      return {};
    }),
    ...restartInTurn(site, restartedNodes?.split(' ') ?? [], acceptedRisks(mayInterrupt === 'true')),
  ];
}

/** Its parameters are also the details of the audit entry; routes.ts sets them. */
export function removePlan(services: ChangeServices): Plan {
  return { isLocal: true, steps: (params) => listSteps(services, params) };
}
