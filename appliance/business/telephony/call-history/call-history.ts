/** Reads the CDRs that an account may see. Their numbers are not masked yet. */
import {
  QUEUEING_STEPS,
  type CallFilter,
  type CallHistory,
  type Cdr,
  type CdrReadPort,
} from '#cluster/store/cdr/cdr-read-port.js';
import type { ServiceContext } from '../../base/context.js';
import type { Directory } from '../../base/directory.js';
import type { Actor } from '../../base/model/actor.js';
import { fitsSearch, handlersOf } from '../../base/model/directory-lookups.js';
import { callerScopeOf, isInScope } from '../../base/model/roles.js';
import { fillPage } from '#cluster/base/fill-page.js';

export interface HistorySources {
  readonly context: ServiceContext;
  readonly records: CdrReadPort;
}

/**
 * Returns the queries that together find the CDRs that the account may see: a single one, or one per department in its
 * scope plus one for its outbound calls.
 */
function filtersFor(directory: Directory, account: Actor, filter: CallFilter): readonly CallFilter[] {
  const scope = callerScopeOf(account);
  if (scope.kind === 'all') return [filter];
  if (filter.department !== undefined) return isInScope(scope, filter.department) ? [filter] : [];
  const ofNone = { ...filter, department: null, handlers: handlersOf(directory, scope) };
  return [ofNone, ...[...scope.ids].map((department) => ({ ...filter, department }))];
}

function maySee(directory: Directory, account: Actor, { call, steps }: CallHistory): boolean {
  const scope = callerScopeOf(account);
  const placed = steps.filter(({ kind }) => QUEUEING_STEPS.includes(kind));
  const departments = [call.department, ...placed.map(({ detail }) => detail['department'])];
  if (departments.some((id) => isInScope(scope, id))) return true;
  if (call.department !== null) return false;
  const { agents, seats } = handlersOf(directory, scope);
  return agents.includes(call.agent ?? '') || seats.includes(call.seat ?? '');
}

/** Returns the matching CDRs, newest first. */
export async function findVisibleCalls(
  { context, records }: HistorySources,
  account: Actor,
  filter: CallFilter,
): Promise<readonly Cdr[]> {
  const filters = filtersFor(context.directory(), account, filter);
  const { typedNumber, limit } = filter;
  const find = (one: CallFilter): Promise<readonly Cdr[]> =>
    fillPage<Cdr>(
      limit,
      (before) => records.findCalls(before === undefined ? one : { ...one, before }),
      (call) => typedNumber === undefined || fitsSearch(context.directory(), typedNumber, call),
    );
  const lists = await Promise.all(filters.map(find));
  // Remove duplicates: a call that moved between two of the departments is found in both.
  return [...new Map(lists.flat().map((call) => [call.callId, call])).values()]
    .sort((a, b) => b.openedWallMs - a.openedWallMs || (a.callId < b.callId ? 1 : -1))
    .slice(0, limit);
}

/** Returns undefined if there is no such CDR, or it belongs to another department. */
export async function findVisibleCall(
  { context, records }: HistorySources,
  account: Actor,
  callId: string,
): Promise<CallHistory | undefined> {
  const history = await records.findCall(callId);
  if (history === undefined || !maySee(context.directory(), account, history)) return undefined;
  // Agents read CDRs, and must not see how a caller has rated them.
  const steps = history.steps.map((step) => (step.kind === 'surveyExit' ? { ...step, detail: {} } : step));
  return { ...history, steps };
}
