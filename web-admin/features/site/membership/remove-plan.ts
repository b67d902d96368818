/**
 * The plan that removes a machine. It needs no quorum, because the machine may be half of a pair. This node's panel
 * restarts on the way and resumes it.
 */
import type { Params, Plan, Step } from '#ops/runner/plan.js';
import { retryFor } from '../drills/drill-site.js';
import { checkStore } from '../drills/health-check.js';
import {
  ABSENCE_MS,
  DEADLINE_MS,
  PATIENCE_MS,
  settleStoreStep,
  waitForIdleStep,
  waitForSync,
  type ChangeServices,
} from './site-change.js';

function listSteps(services: ChangeServices, params: Params): readonly Step[] {
  const { site, host } = services;
  const { node: hostId = '', joinHosts = '', mayInterrupt } = params;
  const keepsServiceAddress = params['keepsServiceAddress'] === 'true';
  const hosts = joinHosts.split(' ');
  const [own = '', ...others] = hosts;
  const step = (id: string, run: Step['run']): Step => ({ id, deadlineMs: DEADLINE_MS, run });
  const revoke = step(`revokeHost:${hostId}`, async ({ signal }) => {
    await retryFor(site.clock, ABSENCE_MS, signal, () => host('removeHost', { hostId, keepsServiceAddress }));
    // Hosts with the old and the new secrets cannot work together, so all change at once.
    await Promise.allSettled(others.map((other) => host('syncHost', { hostId: other })));
    return {};
  });
  return [
    ...(mayInterrupt === 'true' ? [] : [waitForIdleStep(site)]),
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
  ];
}

/** Its parameters are also the details of the audit entry; routes.ts sets them. */
export function removePlan(services: ChangeServices): Plan {
  return { isLocal: true, steps: (params) => listSteps(services, params) };
}
