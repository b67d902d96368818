/** Replays past calls against a proposed routing version before it is activated. Pure. */
import type { DryRunMove } from '#cluster/contracts/call-control-config.js';
import { decideRoute, type CallAttributes, type Route } from './decide-route.js';
import type { RoutingConfig } from './routing-types.js';

export interface PastCall extends CallAttributes {
  readonly callId: string;
}

export interface ChangedCall {
  readonly callId: string;
  readonly before: Route;
  readonly after: Route;
}

export interface DryRunReport {
  readonly calls: number;
  readonly same: number;
  /** Up to `EXAMPLES_MAX` examples, newest first. */
  readonly changed: readonly ChangedCall[];
  /** Most frequent first. */
  readonly moves: readonly DryRunMove[];
  /** Calls that are emergencies now and no longer would be. These need human review. */
  readonly emergenciesLost: readonly string[];
}

const EXAMPLES_MAX = 100;

export const NO_CALLS: DryRunReport = { calls: 0, same: 0, changed: [], moves: [], emergenciesLost: [] };

function outcomeOf(route: Route): string {
  if (route.kind !== 'unknown' && route.flow !== undefined) return `IVR ${route.flow.flowId}`;
  switch (route.kind) {
    case 'queue':
      return `${route.isEmergency ? '!' : ''}${route.departmentId}`;
    case 'closed':
      return `closed ${route.departmentId}`;
    case 'unknown':
      return 'unknown';
  }
}

function isSame(a: Route, b: Route): boolean {
  if (outcomeOf(a) !== outcomeOf(b)) return false;
  if (a.kind !== 'queue' || b.kind !== 'queue') return true;
  return a.priority === b.priority && a.skills.join('\n') === b.skills.join('\n');
}

function isEmergency(route: Route): boolean {
  return route.kind === 'queue' && route.isEmergency;
}

/** Merges moves that differ only in their count. */
export function sumMoves<M extends DryRunMove>(moves: readonly M[]): readonly M[] {
  const sums = new Map<string, M>();
  for (const move of moves) {
    const way = JSON.stringify({ ...move, calls: 0 });
    sums.set(way, { ...move, calls: move.calls + (sums.get(way)?.calls ?? 0) });
  }
  return [...sums.values()].sort((a, b) => b.calls - a.calls);
}

/** Merges the reports of two periods. */
export function joinReports(one: DryRunReport, more: DryRunReport): DryRunReport {
  return {
    calls: one.calls + more.calls,
    same: one.same + more.same,
    changed: [...one.changed, ...more.changed].slice(0, EXAMPLES_MAX),
    moves: sumMoves([...one.moves, ...more.moves]),
    emergenciesLost: [...one.emergenciesLost, ...more.emergenciesLost],
  };
}

export function dryRun(
  active: RoutingConfig,
  proposed: RoutingConfig,
  calls: readonly PastCall[],
): DryRunReport {
  const changed = calls.flatMap((call) => {
    const [before, after] = [decideRoute(active, call), decideRoute(proposed, call)];
    return isSame(before, after) ? [] : [{ callId: call.callId, before, after }];
  });
  return {
    calls: calls.length,
    same: calls.length - changed.length,
    changed: changed.slice(0, EXAMPLES_MAX),
    moves: sumMoves(
      changed.map(({ before, after }) => ({ from: outcomeOf(before), to: outcomeOf(after), calls: 1 })),
    ),
    emergenciesLost: changed
      .filter(({ before, after }) => isEmergency(before) && !isEmergency(after))
      .map(({ callId }) => callId),
  };
}
