/** Calls that were, and orders about those that are. */
import { commonDigits } from '../../../cluster/base/telephone-number.js';
import {
  PLACING_STEPS,
  type CallFilter,
  type CallHistory,
  type CallRecord,
} from '../../../cluster/store/cdr/cdr-read-port.js';
import type { ComplaintAnswer } from './api.js';
import type { Answer } from '../../http/contract.js';
import { panelErrors } from '../../errors.js';
import { callerScopeOf, isInScope } from '../../auth/model/roles.js';
import type { Session } from '../../auth/identity.js';
import type { Directory } from '../../site-state/directory.js';
import { handlersOf } from '../../site-state/model/own-seat.js';
import { CallsCsv } from './calls-csv.js';
import { orderHouse } from '../../http/primary-site-commands.js';
import type { RouteBook, RouteParts } from '../../http/route-registry.js';

const CSV_ROWS_MAX = 10_000;
const PAGE_MAX = 1000;

interface Wanted {
  readonly from: number;
  readonly to: number;
  readonly number?: string;
  readonly department?: string;
  readonly emergency?: boolean;
  readonly open?: boolean;
}

/** Until call control has said how numbers are written here, one is looked for as it was typed. */
function digitsToFind({ numberPlan }: Directory, typed: string): string {
  return numberPlan === undefined ? typed : commonDigits(typed, numberPlan);
}

function filterOf(
  { live }: RouteParts,
  { from, to, number, department, emergency, open }: Wanted,
): Omit<CallFilter, 'limit'> {
  return {
    fromWallMs: from,
    toWallMs: to,
    ...(number === undefined ? {} : { number: digitsToFind(live.directory, number) }),
    ...(department === undefined ? {} : { department }),
    ...(emergency === undefined ? {} : { isEmergency: emergency }),
    ...(open === undefined ? {} : { isOpen: open }),
  };
}

/** What to look for, all at once or one after the other, so that the account finds what it may see. */
function filtersFor({ live }: RouteParts, { account }: Session, filter: CallFilter): readonly CallFilter[] {
  const scope = callerScopeOf(account);
  if (scope.kind === 'all') return [filter];
  if (filter.department !== undefined) return isInScope(scope, filter.department) ? [filter] : [];
  const ofNone = { ...filter, department: null, handlers: handlersOf(live.directory, scope) };
  return [ofNone, ...[...scope.ids].map((department) => ({ ...filter, department }))];
}

function maySee({ live }: RouteParts, { account }: Session, { call, steps }: CallHistory): boolean {
  const scope = callerScopeOf(account);
  const placed = steps.filter(({ kind }) => PLACING_STEPS.includes(kind));
  const departments = [call.department, ...placed.map(({ detail }) => detail['department'])];
  if (departments.some((id) => isInScope(scope, id))) return true;
  if (call.department !== null) return false;
  const { callTakers, seats } = handlersOf(live.directory, scope);
  return callTakers.includes(call.callTaker ?? '') || seats.includes(call.seat ?? '');
}

/** The records that the account may see, the latest first. */
async function findRecords(
  parts: RouteParts,
  session: Session,
  filter: CallFilter,
): Promise<readonly CallRecord[]> {
  const filters = filtersFor(parts, session, filter);
  const lists = await Promise.all(filters.map((one) => parts.records.findCalls(one)));
  // One that has gone on from one of them to another is found in both.
  return [...new Map(lists.flat().map((call) => [call.callId, call])).values()]
    .sort((a, b) => b.openedWallMs - a.openedWallMs || (a.callId < b.callId ? 1 : -1))
    .slice(0, filter.limit);
}

/** All of them, as far as a file takes them. */
async function* findPages(
  parts: RouteParts,
  session: Session,
  filter: Omit<CallFilter, 'limit'>,
): AsyncGenerator<readonly CallRecord[]> {
  let last: CallRecord | undefined;
  for (let found = 0; found < CSV_ROWS_MAX; found += PAGE_MAX) {
    const page = await findRecords(parts, session, {
      ...filter,
      ...(last === undefined ? {} : { before: { openedWallMs: last.openedWallMs, callId: last.callId } }),
      limit: PAGE_MAX,
    });
    yield page;
    last = page.at(-1);
    if (page.length < PAGE_MAX) return;
  }
}

/** @throws PANEL_NOT_FOUND for a call that is over, or of another department */
function getLiveCall({ live }: RouteParts, session: Session, callId: string): { readonly node: string } {
  const call = live.pictureOf(session.account).calls.find((one) => one.callId === callId);
  if (call === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return call;
}

function orderCall(
  { orders, peers, identity }: RouteParts,
  node: string,
  method: string,
  params: Readonly<Record<string, unknown>>,
): Promise<unknown> {
  const isHere = node === identity.options.node;
  return isHere ? orders.ask('calls', method, params) : peers.order(node, 'calls', method, params);
}

function addOrders(book: RouteBook, parts: RouteParts): void {
  const { identity } = parts;
  book.add('POST /api/calls/:callId/complaint', async ({ params, body, session }) => {
    const { node } = getLiveCall(parts, session, params.callId);
    const { accountId } = session.account;
    const order = {
      call: params.callId,
      text: body.text,
      source: accountId,
      confidence: body.confidence ?? 1,
    };
    const answer = (await orderCall(parts, node, 'trigger', order)) as ComplaintAnswer;
    // What the patient said is in no audit entry; the word that matched is in the record of the call.
    identity.audit(accountId, 'complaintTyped', params.callId, 'done', {});
    return answer;
  });
  book.add('POST /api/calls/:callId/emergency/undo', async ({ params, session }) => {
    const { node } = getLiveCall(parts, session, params.callId);
    const outcome = await orderCall(parts, node, 'undoEmergency', { call: params.callId });
    identity.audit(session.account.accountId, 'emergencyUndone', params.callId, 'done', {});
    return outcome as { isUndone: boolean };
  });
  book.add('POST /api/calls/:callId/callback/end', async ({ params, session }) => {
    const { node } = getLiveCall(parts, session, params.callId);
    const order = { call: params.callId };
    const outcome = (await orderCall(parts, node, 'endCallback', order)) as { isEnded: boolean };
    if (outcome.isEnded)
      identity.audit(session.account.accountId, 'callbackEnded', params.callId, 'done', {});
    return outcome;
  });
}

function addTestCalls(book: RouteBook, parts: RouteParts): void {
  book.add('POST /api/test-calls', async ({ body: { number, trunk }, session }) => {
    const result = await orderHouse(parts, 'runTestCall', { number, trunk });
    parts.identity.audit(session.account.accountId, 'testCallMade', `${number} ${trunk}`, 'done', {});
    return result as Answer<'POST /api/test-calls'>;
  });
}

export function addCallRoutes(book: RouteBook, parts: RouteParts): void {
  const { records, identity } = parts;
  book.add('POST /api/calls/search', ({ body, session }) => {
    const { beforeMs, beforeId, limit, ...wanted } = body;
    const before =
      beforeMs === undefined || beforeId === undefined
        ? {}
        : { before: { openedWallMs: beforeMs, callId: beforeId } };
    return findRecords(parts, session, { ...filterOf(parts, wanted), ...before, limit });
  });
  book.add('POST /api/calls/csv', async ({ body, session, reply }) => {
    const csv = new CallsCsv(parts.settings.zone);
    for await (const page of findPages(parts, session, filterOf(parts, body))) csv.add(page);
    identity.audit(session.account.accountId, 'callsExported', String(csv.count), 'done', {});
    return reply
      .type('text/csv; charset=utf-8')
      .header('content-disposition', 'attachment; filename="calls.csv"')
      .send(csv.end(csv.count < CSV_ROWS_MAX));
  });
  book.add('GET /api/calls/:callId', async ({ params, session }) => {
    const history = await records.findCall(params.callId);
    if (history === undefined || !maySee(parts, session, history))
      throw panelErrors.PANEL_NOT_FOUND({ what: 'call', id: params.callId });
    return history;
  });
  addOrders(book, parts);
  addTestCalls(book, parts);
}
