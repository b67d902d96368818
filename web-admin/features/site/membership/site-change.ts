/** The steps that the admission and the removal of a machine share. */
import type { Client } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { MembershipContract } from '#cluster/contracts/membership.js';
import { drErrors } from '#cluster/dr/errors.js';
import { membershipErrors } from '#ops/membership/errors.js';
import type { Findings, Step } from '#ops/runner/plan.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { retryFor, type DrillSite } from '../drills/drill-site.js';
import { countCalls, IDLE_STEP_ID, IDLE_WAIT_MS } from './model/idle-wait.js';

export interface ChangeServices {
  readonly site: DrillSite;
  /** This node's host service. */
  readonly host: Client<MembershipContract>;
}

export const PATIENCE_MS = 180_000;
/** The step's own error is more helpful than that of its deadline. */
export const DEADLINE_MS = PATIENCE_MS + 30_000;
/** Longer than a restart of a host service. */
export const ABSENCE_MS = 20_000;

/** A learner may have to fetch the whole store over a WAN. */
const CATCH_UP_MS = 900_000;
const POLL_INTERVAL_MS = 500;

/**
 * A fenced node cannot write to the store, so its operation would fail after the point of no return. A DR node that does
 * not respond may be serving behind a broken WAN, so two people must end the fence before it is replaced or removed.
 * @throws SITE_CHANGE_FENCED
 */
export function assertMayChangeHere({ node, nodes }: SiteSnapshot): void {
  if (nodes.some(({ nodeId, isFenced }) => nodeId === node && isFenced))
    throw membershipErrors.SITE_CHANGE_FENCED();
}

export function waitForIdleStep(site: DrillSite): Step {
  return {
    id: IDLE_STEP_ID,
    deadlineMs: IDLE_WAIT_MS + 30_000,
    run: ({ signal }) =>
      retryFor(site.clock, IDLE_WAIT_MS, signal, async () => {
        const { nodes } = await site.poll(signal);
        if (countCalls(nodes) > 0) throw membershipErrors.JOIN_CALLS_IN_PROGRESS();
        return {};
      }),
  };
}

/**
 * Waits until each running node is the member of the store that it should be. If the change has made a quorum impossible,
 * the node with the newest copy first becomes the sole voter (docs/adr/0126).
 * @param requiredId A node that must not be absent.
 */
export function settleStoreStep(site: DrillSite, requiredId?: string): Step {
  return {
    id: 'settleStore',
    deadlineMs: CATCH_UP_MS + 30_000,
    run: ({ signal }) => {
      let findings: Findings = {};
      return retryFor(site.clock, CATCH_UP_MS, signal, async () => {
        const { node } = site.snapshot();
        const takeOver = await site.command(node, 'node', 'settleStore', { requiredId: requiredId ?? node });
        if (takeOver === null) return findings;
        const { nodeId } = takeOver;
        findings = { storeKeptBy: nodeId.toUpperCase() };
        throw drErrors.STORE_NOT_SETTLED({ node: nodeId, problem: 'it is becoming the sole voter' });
      });
    },
  };
}

/** Waits until a host has applied the new revision. Returns false if it may be absent and has never responded. */
export async function waitForSync(
  { site: { clock }, host }: ChangeServices,
  hostId: string,
  mayBeAbsent: boolean,
  signal: AbortSignal,
): Promise<boolean> {
  const startMs = clock.monotonicMs();
  let hasResponded = false;
  for (;;) {
    const status = await host('syncHost', { hostId }).catch((error: unknown) => {
      if (!isOperatingError(error)) throw error;
      return undefined;
    });
    if (status?.isCurrent === true) return true;
    hasResponded ||= status !== undefined;
    const elapsedMs = clock.monotonicMs() - startMs;
    if (mayBeAbsent && !hasResponded && elapsedMs > ABSENCE_MS) return false;
    // The host tries again by itself after a failure, so only the last result counts.
    if (elapsedMs > PATIENCE_MS)
      throw status?.problem === undefined
        ? membershipErrors.JOIN_NOT_READY({ hostId })
        : membershipErrors.SITE_APPLY_FAILED({ hostId, problem: status.problem });
    await clock.sleep(POLL_INTERVAL_MS, signal);
  }
}
