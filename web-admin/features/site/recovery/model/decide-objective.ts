/** What the site's drills and promotions prove about its RTO and RPO. Pure. */
import type { Operation } from '#ops/runner/plan.js';
import { findMeasured, type Measure } from '../../../platform/operations/model/describe-operation.js';
import type { Proof } from '../schemas.js';

/** The operations that measure both. */
export const PROVING_KINDS = ['shadow', 'fullSite', 'promotion', 'automaticPromotion'];

/**
 * Only an operation that has passed proves a figure: a fast takeover with a damaged copy is no recovery.
 * @param runs Of the proving kinds, in any order.
 * @param sinceWallMs A proof from before this time is old.
 */
export function findProof(runs: readonly Operation[], measure: Measure, sinceWallMs: number): Proof | null {
  const latestFirst = runs.toSorted((a, b) => b.startedWallMs - a.startedWallMs);
  for (const [index, run] of latestFirst.entries()) {
    const ms = findMeasured(run, measure);
    if (run.state !== 'passed' || ms === undefined) continue;
    const hasFailedSince = latestFirst.slice(0, index).some(({ state }) => state === 'failed');
    const { kind, startedWallMs: wallMs } = run;
    return { ms, kind, wallMs, hasFailedSince, isOld: wallMs < sinceWallMs };
  }
  return null;
}

/** Returns the present lag of the database or the recordings, whichever is longer, if it exceeds the RPO's target. */
export function findExcessLag(
  { storeMs, recordingsMs }: Readonly<Record<'storeMs' | 'recordingsMs', number | null>>,
  targetSeconds: number | null,
): number | undefined {
  const lagMs = Math.max(storeMs ?? 0, recordingsMs ?? 0);
  return lagMs > (targetSeconds ?? Infinity) * 1000 ? lagMs : undefined;
}

/**
 * Returns the worst that is known.
 * @param currentMs The live RPO, or null if it cannot be measured now. The RTO has no live figure.
 */
export function decideVerdict(proof: Proof | null, targetSeconds: number | null, currentMs?: number | null) {
  if (Math.max(proof?.ms ?? 0, currentMs ?? 0) > (targetSeconds ?? Infinity) * 1000) return 'missed';
  if (proof === null) return 'unproved';
  if (proof.hasFailedSince) return 'failedSince';
  if (currentMs === null) return 'unmeasured';
  if (proof.isOld) return 'old';
  return targetSeconds === null ? 'noTarget' : 'met';
}
