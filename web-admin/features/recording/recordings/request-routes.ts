/** Routes that create, list and decide requests for recordings. */
import Type from 'typebox';
import { frozen } from '#appliance/business/base/schemas.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { BREAK_GLASS_LIFETIME_MS_MAX, type Grant } from '#cluster/contracts/key-vault.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { routeWith } from '#web-admin/http/route.js';
import { enforce, findVisible, getVisible, requestViewer } from './access-rules.js';
import { decideRequest, saveRequest } from './decide-request.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { covers, KINDS } from './model/access-request.js';
import type { Recording } from './recording-index.js';
import { listRequests } from './request-store.js';
import { Asked, Decided, INVOLVED_ROLES, requestParams, RequestQuery, RequestView } from './schemas.js';

/** The calls are listed in the grant, which the panels exchange continuously while it is recent. */
const LISTED_CALLS_MAX = 500;
/** How often each vault opens a recording under one grant. */
const USES_MAX = { oneCall: 20, range: 1000 } as const;
/** A grant is valid from slightly before the request, so that a vault whose clock is behind accepts it. */
const CLOCK_SKEW_MS = 60_000;

interface Scope {
  readonly range: Pick<Grant, 'callIds' | 'fromWallMs' | 'toWallMs'>;
  readonly departments: readonly string[];
  readonly recordedWallMs?: number;
}

async function scopeOfCall(
  parts: Parts,
  account: AccountRecord,
  callId: string,
  { from = 0, to = Math.floor(parts.clock.wallMs()) + 24 * HOUR_MS }: Asked,
): Promise<Scope> {
  const recording = await getVisible(parts, account, callId);
  const range = { callIds: [callId], fromWallMs: from, toWallMs: to };
  if (!covers(range, recording))
    throw badField('from', 'the range is outside the recording', hints.rangeInRecording.en);
  return { range, departments: recording.departments, recordedWallMs: recording.startedWallMs };
}

async function scopeOfCalls(parts: Parts, account: AccountRecord, callIds: string[]): Promise<Scope> {
  const recordings: Recording[] = [];
  for (const callId of callIds) recordings.push(await getVisible(parts, account, callId));
  const fromWallMs = Math.min(...recordings.map(({ startedWallMs }) => startedWallMs));
  const toWallMs = Math.max(...recordings.map(({ endedWallMs }) => endedWallMs));
  const departments = [...new Set(recordings.flatMap((recording) => recording.departments))];
  return { range: { callIds, fromWallMs, toWallMs }, departments };
}

/** A vault knows no departments, so a request for one department lists its calls. */
async function scopeOfRange(parts: Parts, account: AccountRecord, asked: Asked): Promise<Scope> {
  const { from, department } = asked;
  if (from === undefined || asked.to === undefined || asked.breakGlass === true)
    throw badField('callId', 'no recording was named', requestHints.callId.en);
  // A grant must not include calls that have not happened yet.
  const to = Math.min(asked.to, Math.floor(parts.clock.wallMs()));
  const limit = department === undefined ? 1 : LISTED_CALLS_MAX + 1;
  const found = await findVisible(parts, account, { from, to, department, limit });
  if (found.length === 0 || from >= to)
    throw badField('from', 'the range has no recordings', hints.emptyRange.en);
  if (department === undefined) return { range: { fromWallMs: from, toWallMs: to }, departments: [] };
  if (found.length > LISTED_CALLS_MAX)
    throw badField('from', 'the range has too many calls', hints.rangeTooLarge.en);
  const callIds = found.map(({ callId }) => callId);
  return { range: { callIds, fromWallMs: from, toWallMs: to }, departments: [department] };
}

function scopeOf(parts: Parts, account: AccountRecord, asked: Asked): Promise<Scope> {
  if (asked.callIds !== undefined) return scopeOfCalls(parts, account, asked.callIds);
  if (asked.callId !== undefined) return scopeOfCall(parts, account, asked.callId, asked);
  return scopeOfRange(parts, account, asked);
}

function checkFields(asked: Asked): void {
  const { callId, callIds, from, to, caseNumber = '', breakGlass, export: isExport } = asked;
  if (
    callIds !== undefined &&
    ((callId ?? from ?? to ?? asked.department) !== undefined || breakGlass === true)
  )
    throw badField(
      'callIds',
      'it cannot be combined with another scope or with break-glass',
      requestHints.remove.en,
    );
  if (from !== undefined && to !== undefined && from >= to)
    throw badField('to', 'the range is empty', hints.endAfterStart.en);
  if (breakGlass === true && isExport === true)
    throw badField('export', 'break-glass access cannot export', requestHints.remove.en);
  if (breakGlass !== true && caseNumber.trim() === '')
    throw badField('caseNumber', 'it is missing', requestHints.caseNumber.en);
}

function actionOf(asked: Asked): 'request' | 'requestExport' | 'breakGlass' {
  if (asked.breakGlass === true) return 'breakGlass';
  if (asked.export === true) return 'requestExport';
  return 'request';
}

function planRecord(parts: Parts, account: AccountRecord, asked: Asked, scope: Scope): ApprovalRecord {
  const { nextId, siteId } = parts.identity.options;
  const nowWallMs = Math.floor(parts.clock.wallMs());
  const isBreakGlass = asked.breakGlass === true;
  const notBeforeWallMs = nowWallMs - CLOCK_SKEW_MS;
  const grant: Grant = {
    kind: 'grant',
    grantId: nextId(),
    siteId,
    requesterId: account.accountId,
    ...scope.range,
    actions: asked.export === true ? ['play', 'export'] : ['play'],
    reason: asked.reason.trim(),
    caseNumber: asked.caseNumber?.trim() ?? '-',
    notBeforeWallMs,
    expiresWallMs: isBreakGlass
      ? notBeforeWallMs + BREAK_GLASS_LIFETIME_MS_MAX
      : nowWallMs + asked.hours * HOUR_MS,
    usesMax: asked.callId === undefined ? USES_MAX.range : USES_MAX.oneCall,
    isBreakGlass,
  };
  return {
    approvalId: grant.grantId,
    revision: 1,
    kind: isBreakGlass ? KINDS.breakGlass : KINDS.request,
    summary: asked.callId ?? 'time range',
    // The reason is only in the grant, because operators can read the general list of approvals.
    reason: '',
    details: {
      grant: JSON.stringify(grant),
      departments: JSON.stringify(scope.departments),
      ...(scope.recordedWallMs === undefined ? {} : { recordedWallMs: String(scope.recordedWallMs) }),
    },
    requestedBy: account.accountId,
    requestedWallMs: nowWallMs,
    expiresWallMs: grant.expiresWallMs,
    state: 'pending',
    decidedBy: null,
    decidedWallMs: null,
    decisionNote: null,
  };
}

const route = routeWith<Parts>();

export const requestRoutes = {
  'POST /api/recording-requests': route({
    summary:
      'Request one recording (callId), a part of it (callId, from, to), several (callIds) or a time range (from, to)',
    access: REQUESTER_ROLES,
    body: Asked,
    response: frozen(RequestView),
    async handle({ parts, account, body }) {
      checkFields(body);
      const scope = await scopeOf(parts, account, body);
      const record = planRecord(parts, account, body, scope);
      await enforce(parts, account, record.summary, {
        action: actionOf(body),
        departments: scope.departments,
      });
      const view = await requestViewer(parts, account);
      return view(saveRequest(parts, record, account.accountId, 'recordingRequested'));
    },
  }),
  'GET /api/recording-requests': route({
    summary: "List requests for recordings, newest first; a supervisor sees only the supervisor's own",
    access: INVOLVED_ROLES,
    query: RequestQuery,
    response: frozen(Type.Array(RequestView)),
    handle: async ({ parts, account, query }) =>
      (await listRequests(parts, account, query)).map(await requestViewer(parts, account)),
  }),
  'POST /api/recording-requests/:requestId/decision': route({
    summary:
      "Sign one's own request or approve another's, with a signature over its grant; or refuse, withdraw or revoke it",
    access: [...REQUESTER_ROLES, 'securityAdministrator'],
    params: requestParams,
    body: Decided,
    response: frozen(RequestView),
    async handle({ parts, account, params, body }) {
      const view = await requestViewer(parts, account);
      return view(await decideRequest(parts, account, params.requestId, body));
    },
  }),
};
