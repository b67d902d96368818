/**
 * The full-site drill: an announced promotion and failback with the steps of the real ones. It runs on the DR node. Both
 * sites keep their calls, and the one that hands over accepts new calls until the other does.
 */
import { drErrors } from '#cluster/dr/errors.js';
import { assertMayPromote } from '#cluster/dr/preconditions.js';
import type { Findings, Plan, Step, StepContext } from '../runner/plan.js';
import { retry, retryingStep, type DrServices } from './dr-steps.js';
import { failbackSteps } from './failback-plan.js';
import { promotionSteps } from './promotion-plan.js';

export interface FullSiteServices extends DrServices {
  /** @throws DRILL_NODE_UNHEALTHY */
  readonly assertHealthy: () => void;
  /** The extensions at which agents are logged in. */
  readonly readStaffedExtensions: () => readonly string[];
  /** Returns how many calls the nodes have opened since their processes started. */
  readonly countCalls: () => Promise<number>;
  /** Counts the CDRs of the calls that began since a time, and those of them that an outage ended. */
  readonly countCdrs: (sinceWallMs: number) => Promise<{ readonly all: number; readonly cutOff: number }>;
}

const ANNOUNCE_MS = 30_000;
/** The DR site serves at least this long, and until the old nodes have rejoined. */
const SERVE_MS = 20_000;
/** The old nodes first compare a week of records and copy the whole store. */
const REJOIN_MS = 1_800_000;
/** Long enough for the node service to restart. */
const RESTART_MS = 30_000;
/** Covers the difference between the nodes' clocks. */
const CDR_MARGIN_MS = 600_000;

async function checkDrillReady(services: FullSiteServices): Promise<Findings> {
  const { node, calls, assertHealthy, readStaffedExtensions, countCalls, countCdrs, clock } = services;
  assertMayPromote(await node('drStatus'), true);
  assertHealthy();
  const manual = (await calls('directory')).trunks.filter(({ drWay }) => drWay === 'manual');
  if (manual.length > 0)
    throw drErrors.DR_DRILL_MANUAL_TRUNK({ trunks: manual.map(({ id }) => id).join(', ') });
  const reachable = (await calls('seats')).flatMap((seat) => (seat.isReachable ? seat.extension : []));
  const staffed = readStaffedExtensions();
  const missing = staffed.filter((extension) => !reachable.includes(extension));
  if (missing.length > 0) throw drErrors.DR_DRILL_PHONES_MISSING({ extensions: missing.join(', ') });
  const cdrsSinceWallMs = Math.floor(clock.wallMs()) - CDR_MARGIN_MS;
  // The CDRs are counted before the calls here and after them at the end, so that a call in between cannot seem lost.
  const { all, cutOff } = await countCdrs(cdrsSinceWallMs);
  return {
    staffedSeats: staffed.length,
    cdrsSinceWallMs,
    cdrsBefore: all,
    cutOffBefore: cutOff,
    callsBefore: await countCalls(),
  };
}

async function compareCdrs(
  { countCalls, countCdrs }: FullSiteServices,
  { findings }: StepContext,
): Promise<Findings> {
  const before = (name: string): number => Number(findings['checkDrillReady']?.[name]);
  const drillCalls = (await countCalls()) - before('callsBefore');
  const { all, cutOff } = await countCdrs(before('cdrsSinceWallMs'));
  const missingCdrs = Math.max(0, drillCalls - (all - before('cdrsBefore')));
  const callsLost = Math.max(0, cutOff - before('cutOffBefore'));
  if (missingCdrs + callsLost > 0)
    throw drErrors.DR_DRILL_RECORDS_LOST({ missing: missingCdrs, lost: callsLost });
  // A node's count starts again with its call control, and the comparison then proves nothing.
  return drillCalls < 0 ? { callsLost } : { drillCalls, missingCdrs, callsLost };
}

function pause({ clock }: DrServices, id: string, forMs: number): Step {
  return { id, deadlineMs: 2 * forMs, run: ({ signal }) => clock.sleep(forMs, signal).then(() => ({})) };
}

/** Replaces the point of no return of a promotion: in a drill, an abort or a failure fails back. */
function withFailback(services: DrServices, { id, run }: Step, failback: readonly Step[]): Step {
  let fencing: Promise<unknown> = Promise.resolve();
  return {
    id,
    deadlineMs: failback.reduce((sum, { deadlineMs }) => sum + deadlineMs, 0),
    run: (context) => (fencing = run(context)),
    undo: async (context) => {
      // An interrupted request may still be on its way to the node service.
      await fencing.catch(() => undefined);
      const { own } = await retry(services, RESTART_MS, context.signal, () => services.node('drStatus'));
      if (own.promotionId !== context.operationId || own.phase === 'waiting') return;
      await retry(services, RESTART_MS, context.signal, () =>
        services.node('advanceDr', { phase: 'serving' }),
      );
      for (const step of failback) await step.run(context);
    },
  };
}

function fullSiteSteps(services: FullSiteServices): readonly Step[] {
  const failback = failbackSteps(services, REJOIN_MS);
  const promotion = promotionSteps(services, { isOverride: true, isDrill: true });
  return [
    { id: 'checkDrillReady', deadlineMs: 30_000, run: () => checkDrillReady(services) },
    pause(services, 'announceDrill', ANNOUNCE_MS),
    ...promotion.map((step) => {
      if (step.isPointOfNoReturn === true) return withFailback(services, step, failback);
      // A DR site that callers cannot reach must not keep the service.
      const { id, deadlineMs, run } = step;
      return { id, deadlineMs, run };
    }),
    pause(services, 'serveAtDrSite', SERVE_MS),
    ...failback,
    retryingStep(services, 'compareCdrs', 20_000, (context) => compareCdrs(services, context)),
  ];
}

export function fullSitePlan(services: FullSiteServices): Plan {
  return { steps: () => fullSiteSteps(services), isLocal: true };
}
