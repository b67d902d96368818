/** Routes for CDRs and for commands on active calls. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { ArgsOf, MethodName, ResultOf } from '#cluster/base/contract.js';
import { type CallFilter, type CallHistory, type Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import type { Session } from '#web-admin/auth/identity.js';
import { CSV_ROWS_MAX, exportCalls } from './calls-csv.js';
import {
  findExternalNumber,
  findRecordedNumber,
  maskCdr,
  maskHistory,
  mayRevealPastCalls,
} from '#web-admin/auth/model/mask-numbers.js';
import { digitsToFind } from './number-search.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';
import { findVisibleCall, findVisibleCalls } from '#appliance/business/telephony/call-history/index.js';
import type { CallSearch } from './api.js';

const PAGE_MAX = 1000;

function filterOf(
  parts: RouteParts,
  { account }: Session,
  { from, to, number, department, agent, emergency, open }: Omit<CallSearch, 'limit'>,
): Omit<CallFilter, 'limit'> {
  return {
    fromWallMs: from,
    toWallMs: to,
    ...(number === undefined ? {} : { number: digitsToFind(parts, account, number), typedNumber: number }),
    ...(department === undefined ? {} : { department }),
    ...(agent === undefined ? {} : { agent }),
    ...(emergency === undefined ? {} : { isEmergency: emergency }),
    ...(open === undefined ? {} : { isOpen: open }),
  };
}

/** Converts a search request. A search by number is checked against the account's mask, and audited. */
export function pageFilterOf(parts: RouteParts, session: Session, search: CallSearch): CallFilter {
  const { beforeMs, beforeId, limit } = search;
  const before =
    beforeMs === undefined || beforeId === undefined
      ? {}
      : { before: { openedWallMs: beforeMs, callId: beforeId } };
  return { ...filterOf(parts, session, search), ...before, limit };
}

/** Returns the matching CDRs that the account may see, newest first, masked according to its roles. */
async function findRecords(parts: RouteParts, session: Session, filter: CallFilter): Promise<readonly Cdr[]> {
  const found = await findVisibleCalls(parts, session.account, filter);
  return seesFullNumbers(session.account.roles) ? found : found.map(maskCdr);
}

/** Yields all matching CDRs page by page, up to the CSV row limit. */
async function* findPages(
  parts: RouteParts,
  session: Session,
  filter: Omit<CallFilter, 'limit'>,
): AsyncGenerator<readonly Cdr[]> {
  let last: Cdr | undefined;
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

/**
 * Finds an active call that the account may see.
 * @throws PANEL_NOT_FOUND if the call has ended or belongs to another department.
 */
function getLiveCall({ live }: RouteParts, session: Session, callId: string): { readonly node: string } {
  const call = live.snapshotOf(session.account).calls.find((one) => one.callId === callId);
  if (call === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return call;
}

/** @throws PANEL_NOT_FOUND if there is no such CDR, or it belongs to another department. */
export async function getHistory(parts: RouteParts, session: Session, callId: string): Promise<CallHistory> {
  const history = await findVisibleCall(parts, session.account, callId);
  if (history === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return history;
}

/** @throws PANEL_NOT_FOUND if the account may not reveal the number of this call. */
async function getFullNumber(parts: RouteParts, session: Session, callId: string): Promise<string> {
  const { live } = parts;
  const isCall = (one: { readonly callId: string }): boolean => one.callId === callId;
  const site = live.siteSnapshot();
  const call = live.snapshotOf(session.account, site).calls.some(isCall)
    ? site.calls.find(isCall)
    : undefined;
  if (call !== undefined) return findExternalNumber(call) ?? '';
  if (!mayRevealPastCalls(session.account.roles))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return findRecordedNumber((await getHistory(parts, session, callId)).call) ?? '';
}

export function sendCallCommand<Name extends MethodName<CallControlContract>>(
  { commands, peers, identity }: RouteParts,
  node: string,
  method: Name,
  ...args: ArgsOf<CallControlContract[Name]>
): Promise<ResultOf<CallControlContract[Name]>> {
  const isHere = node === identity.options.node;
  return isHere ? commands.ask('calls', method, ...args) : peers.command(node, 'calls', method, ...args);
}

function addCommands(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  routes.add('POST /api/calls/:callId/complaint', async ({ params, body, session }) => {
    const { node } = getLiveCall(parts, session, params.callId);
    const { accountId } = session.account;
    const command = {
      call: params.callId,
      text: body.text,
      source: accountId,
      confidence: body.confidence ?? 1,
    };
    const answer = await sendCallCommand(parts, node, 'trigger', command);
    // The patient's words are never audited. The matched keyword is in the CDR.
    identity.audit(accountId, 'complaintTyped', params.callId, 'done', {});
    return answer;
  });
  routes.add('POST /api/calls/:callId/emergency', async ({ params: { callId }, session }) => {
    const { node } = getLiveCall(parts, session, callId);
    const result = await sendCallCommand(parts, node, 'escalate', { call: callId });
    if (result.outcome === 'done')
      identity.audit(session.account.accountId, 'callEscalated', callId, 'done', {});
    return result;
  });
  routes.add(
    'POST /api/calls/:callId/keyword-alert/dismiss',
    async ({ params: { callId }, body, session }) => {
      const { node } = getLiveCall(parts, session, callId);
      const result = await sendCallCommand(parts, node, 'dismissKeywordAlert', { call: callId, ...body });
      const detail = { falseAlarm: String(body.isFalseAlarm) };
      if (result.isDismissed)
        identity.audit(session.account.accountId, 'keywordAlertDismissed', callId, 'done', detail);
      return result;
    },
  );
  routes.add('POST /api/calls/:callId/emergency/undo', async ({ params, session }) => {
    const { node } = getLiveCall(parts, session, params.callId);
    const outcome = await sendCallCommand(parts, node, 'undoEmergency', { call: params.callId });
    if (outcome.isUndone)
      identity.audit(session.account.accountId, 'emergencyUndone', params.callId, 'done', {});
    return outcome;
  });
  routes.add('POST /api/calls/:callId/callback/end', async ({ params, session }) => {
    const { node } = getLiveCall(parts, session, params.callId);
    const command = { call: params.callId };
    const outcome = await sendCallCommand(parts, node, 'endCallback', command);
    if (outcome.isEnded)
      identity.audit(session.account.accountId, 'callbackEnded', params.callId, 'done', {});
    return outcome;
  });
}

function addTestCalls(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('POST /api/test-calls', async ({ body: { number, trunk }, session }) => {
    const result = await commandPrimarySite(parts, 'runTestCall', { number, trunk });
    parts.identity.audit(session.account.accountId, 'testCallMade', `${number} ${trunk}`, 'done', {});
    return result;
  });
}

export function addCallRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  routes.add('POST /api/calls/search', ({ body, session }) =>
    findRecords(parts, session, pageFilterOf(parts, session, body)),
  );
  routes.add('POST /api/calls/csv', async ({ body, session, reply, job }) => {
    const pages = findPages(parts, session, filterOf(parts, session, body));
    const { file, count } = await exportCalls(
      pages,
      parts.settings.zone,
      parts.workers.sheetWriter('csv', job),
    );
    const detail = seesFullNumbers(session.account.roles) ? { fullNumbers: 'true' } : {};
    identity.audit(session.account.accountId, 'callsExported', String(count), 'done', detail);
    return reply
      .type('text/csv; charset=utf-8')
      .header('content-disposition', 'attachment; filename="calls.csv"')
      .send(file);
  });
  routes.add('GET /api/calls/:callId', async ({ params, session }) => {
    const history = await getHistory(parts, session, params.callId);
    return seesFullNumbers(session.account.roles) ? history : maskHistory(history);
  });
  routes.add('POST /api/calls/:callId/number', async ({ params: { callId }, session }) => {
    const number = await getFullNumber(parts, session, callId);
    identity.audit(session.account.accountId, 'numberRevealed', callId, 'done', {});
    return { number };
  });
  addCommands(routes, parts);
  addTestCalls(routes, parts);
}
