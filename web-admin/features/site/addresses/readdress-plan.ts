/**
 * The plan that gives the machines of a location new addresses (ADR 118). It needs no quorum. This node's panel restarts on
 * the way, perhaps at another address, and resumes it. Until the revision is written, a failure changes nothing. After
 * that, the machines move by themselves, and the plan only waits for them and for the store.
 */
import type { Client } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { AddressContract, AddressFault, AddressPlan } from '#cluster/contracts/addresses.js';
import { networkHints } from '#cluster/schema/network-hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { addressErrors } from '#ops/addresses/errors.js';
import { membershipErrors } from '#ops/membership/errors.js';
import type { Params, Plan, Step, StepContext } from '#ops/runner/plan.js';
import { placeSelfTest, retryFor, type DrillSite } from '../drills/drill-site.js';
import { isServing } from '../machines/node-drain.js';
import {
  ABSENCE_MS,
  DEADLINE_MS,
  PATIENCE_MS,
  settleStoreStep,
  waitForIdleStep,
  waitForSync,
  type ChangeServices,
} from '../membership/site-change.js';
import type { CheckedPlan } from './schemas.js';

interface Services extends ChangeServices {
  /** This node's host service, which passes requests on to the other machines. */
  readonly addresses: Client<AddressContract>;
}

const TRIAL_START_MS = 60_000;

export function planOf(params: Params): CheckedPlan {
  return JSON.parse(params['addressPlan'] ?? '') as CheckedPlan;
}

function changeOf({ revision, after }: AddressPlan) {
  return { revision, request: after };
}

function toError(id: string, { kind, subject }: AddressFault): Error {
  const hostId = id.toUpperCase();
  switch (kind) {
    case 'notReady':
      return addressErrors.ADDRESS_HOST_NOT_READY({ hostId });
    case 'inUse':
      return addressErrors.ADDRESS_IN_USE({ hostId, address: subject });
    case 'noGateway':
      return addressErrors.ADDRESS_NO_GATEWAY({ hostId, address: subject });
    case 'unreachable':
      return addressErrors.ADDRESS_UNREACHABLE({ hostId, address: subject });
    case 'failed':
      return addressErrors.ADDRESS_TRIAL_FAILED({ hostId, problem: subject });
    case 'management':
      return invalidConfig('site', [
        {
          path: 'subnet',
          problem: `overlaps ${subject}, a management network of ${hostId}`,
          fix: networkHints.subnetOfManagement.en,
        },
      ]);
  }
}

/** Asks all machines at once, and waits for every answer, so that no request overtakes a later one. */
async function askEach<T extends object>(
  hostIds: readonly string[],
  ask: (hostId: string) => Promise<T>,
): Promise<(T & { hostId: string })[]> {
  const outcomes = await Promise.allSettled(hostIds.map(ask));
  return outcomes.map((outcome, index) => {
    const hostId = hostIds[index] ?? '';
    if (outcome.status === 'fulfilled') return { ...outcome.value, hostId };
    if (!isOperatingError(outcome.reason)) throw outcome.reason;
    throw addressErrors.ADDRESS_HOST_NOT_READY({ hostId: hostId.toUpperCase() }, outcome.reason);
  });
}

function assertNoFault(results: readonly { hostId: string; fault?: AddressFault }[]): void {
  for (const { hostId, fault } of results) if (fault !== undefined) throw toError(hostId, fault);
}

/**
 * Checks that every machine can take part. One that missed the change would not find the others again, and a primary node
 * would not learn that the DR site serves.
 * @throws ADDRESS_HOST_NOT_READY, CONFIG_INVALID
 */
export async function checkHosts(
  addresses: Services['addresses'],
  hostIds: readonly string[],
  plan: AddressPlan,
): Promise<CheckedPlan> {
  const results = await askEach(hostIds, (hostId) =>
    addresses('checkAddresses', { hostId, ...changeOf(plan) }),
  );
  assertNoFault(results);
  return { ...plan, ownSetupHostIds: results.flatMap((one) => (one.needsOwnSetup ? one.hostId : [])) };
}

async function tryAddresses(
  { site: { clock }, addresses }: Services,
  hostIds: readonly string[],
  { operationId: changeId, params, signal }: StepContext,
): Promise<void> {
  const change = changeOf(planOf(params));
  const started = await retryFor(clock, TRIAL_START_MS, signal, async () => {
    const results = await askEach(hostIds, (hostId) =>
      addresses('tryAddresses', { hostId, changeId, ...change }),
    );
    const late = results.find(({ isReady, fault }) => !isReady && fault === undefined);
    if (late !== undefined) throw addressErrors.ADDRESS_HOST_NOT_READY({ hostId: late.hostId.toUpperCase() });
    return results;
  });
  assertNoFault(started);
  await retryFor(clock, ABSENCE_MS, signal, async () => {
    assertNoFault(await askEach(hostIds, (hostId) => addresses('probeAddresses', { hostId, ...change })));
  });
}

/** Moves each service address of the serving site to its home node, which the restarts may have left without it. */
async function resumeService(site: DrillSite, signal: AbortSignal): Promise<void> {
  const { nodes, addresses } = await site.poll(signal);
  const late = nodes.find(({ state }) => state !== 'fresh' && state !== 'voter');
  if (late !== undefined) throw membershipErrors.JOIN_NOT_READY({ hostId: late.nodeId });
  const servingIds = nodes.flatMap((node) => (isServing(node) && !node.isDraining ? node.nodeId : []));
  for (const { homeNodeId, holder, address } of addresses) {
    if (holder === homeNodeId || !servingIds.includes(homeNodeId)) continue;
    if (holder !== null) await site.command(holder, 'node', 'move', { homeNodeId });
    throw addressErrors.ADDRESS_NOT_SERVING({ address });
  }
  for (const nodeId of servingIds) await placeSelfTest(site, nodeId);
}

function listSteps(services: Services, params: Params): readonly Step[] {
  const { site, addresses } = services;
  const { joinHosts = '', mayInterrupt, finishes } = params;
  const hostIds = joinHosts.split(' ');
  const step = (id: string, work: (context: StepContext) => Promise<unknown>): Step => ({
    id,
    deadlineMs: DEADLINE_MS,
    run: (context) => work(context).then(() => ({})),
  });
  const retried = (id: string, forMs: number, work: (context: StepContext) => Promise<unknown>): Step =>
    step(id, (context) => retryFor(site.clock, forMs, context.signal, () => work(context)));
  // A machine that misses this request ends its trial by itself.
  const endTrial = async ({ operationId: changeId }: StepContext): Promise<void> => {
    await Promise.allSettled(hostIds.map((hostId) => addresses('endAddressTrial', { hostId, changeId })));
  };
  const trial = step('tryAddresses', async (context) => {
    await tryAddresses(services, hostIds, context);
    await endTrial(context);
  });
  const commit = retried('commitAddresses', PATIENCE_MS, ({ operationId: changeId }) =>
    addresses('commitAddresses', { changeId, ...changeOf(planOf(params)) }),
  );
  const untilCommit: Step[] = [
    { ...trial, undo: endTrial },
    ...(mayInterrupt === 'true' ? [] : [waitForIdleStep(site)]),
    retried('checkHostsReady', ABSENCE_MS, () => checkHosts(addresses, hostIds, planOf(params))),
    { ...commit, isPointOfNoReturn: true },
  ];
  return [
    ...(finishes === undefined ? untilCommit : []),
    ...hostIds.map((id) =>
      step(`configureHost:${id}`, ({ signal }) => waitForSync(services, id, false, signal)),
    ),
    settleStoreStep(site),
    retried('resumeService', PATIENCE_MS, ({ signal }) => resumeService(site, signal)),
  ];
}

/** Its parameters are also the details of the audit entry; routes.ts sets them. */
export function readdressPlan(services: Services): Plan {
  return { isLocal: true, steps: (params) => listSteps(services, params) };
}
