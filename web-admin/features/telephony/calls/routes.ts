/** Routes for CDRs and for commands on active calls. */
import Type from 'typebox';
import { ContactSummary } from '#appliance/business/channels/contacts/schemas.js';
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { AGENT_ROLES, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { findVisibleCall, findVisibleCalls } from '#appliance/business/telephony/call-history/index.js';
import type { ArgsOf, MethodName, ResultOf } from '#cluster/base/contract.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { CallReport } from '#cluster/schema/call-report.js';
import type { CallFilter, CallHistory, Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import type { Session } from '#web-admin/auth/identity.js';
import {
  findExternalNumber,
  findRecordedNumber,
  maskCdr,
  maskHistory,
  mayRevealPastCalls,
  REVEALER_ROLES,
} from '#web-admin/auth/model/mask-numbers.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { routeWith } from '#web-admin/http/route.js';
import { CSV_ROWS_MAX, exportCalls } from './calls-csv.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { CALL_READERS } from './model/roles.js';
import { digitsToFind } from './number-search.js';
import { callFilter, callParams, CallSearch, ComplaintAnswer } from './schemas.js';

const PAGE_MAX = 1000;

const CALL_ROLES = [...CALL_READERS, 'integration'] as const;

/** Longer than a call can ring over several trunks. */
const DIALLED_MS = 300_000;

const CdrView = Type.Object({
  callId: Type.String(),
  node: Type.String({ description: 'Node that last handled the call.' }),
  generation: Type.Number({
    description: 'Ownership generation of the service address that handled the call.',
  }),
  direction: Type.String({ description: 'inbound, internal or outbound' }),
  caller: Type.String({
    description: "Caller's number or seat; empty if withheld. Most roles get masked numbers.",
  }),
  dialled: Type.String(),
  divertedFrom: nullable(
    Type.String({ description: 'The number from which the carrier diverted the call; empty if withheld.' }),
  ),
  department: nullable(Type.String()),
  priority: Type.Number(),
  isEmergency: Type.Boolean(),
  openedWallMs: Type.Number({
    description: 'Time of the first INVITE. All times are Unix times in milliseconds.',
  }),
  answeredWallMs: nullable(Type.Number()),
  endedWallMs: nullable(Type.Number({ description: 'Null while the call is in progress.' })),
  isEndEstimated: Type.Boolean({
    description: 'Whether a failure hid the end, so that the end time and durations are estimates.',
  }),
  waitedMs: nullable(Type.Number()),
  talkedMs: nullable(Type.Number()),
  seat: nullable(Type.String()),
  agent: nullable(Type.String()),
  endReason: nullable(Type.String()),
  diagnosis: ContactSummary.properties.diagnosis,
  recording: nullable(Type.Boolean({ description: 'Whether the call is recorded; null if unknown.' })),
  mos: nullable(Type.Number({ description: 'MOS of the worse leg, from 1.0 to 5.0.' })),
  disposition: nullable(Type.String({ description: 'Disposition code entered by the agent.' })),
});

const CallHistoryView = frozen(
  Type.Object({
    call: CdrView,
    report: Type.Optional(CallReport),
    steps: Type.Array(
      Type.Object({
        kind: Type.String(),
        detail: Type.Record(Type.String(), Type.String()),
        node: Type.String(),
        wallMs: Type.Number(),
      }),
      { description: 'Events from all nodes that handled the call, in time order.' },
    ),
    triggers: Type.Array(
      Type.Object({
        triggerId: Type.String(),
        callId: Type.String(),
        input: Type.String({ description: 'number, key, text, speech, question or hotKey' }),
        word: Type.String({ description: 'The DTMF digit, number or keyword that matched.' }),
        source: Type.String({ description: 'The user or speech recogniser that supplied the input.' }),
        confidence: Type.Number({ description: '0 to 1' }),
        reason: Type.String({ description: 'The rule that matched.' }),
        outcome: Type.String(),
        node: Type.String(),
        wallMs: Type.Number(),
        undoneWallMs: nullable(Type.Number()),
      }),
    ),
  }),
);

const TestCallView = Type.Object({
  number: Type.String(),
  trunkId: Type.String(),
  outcome: Type.Optional(Type.String()),
  status: Type.Optional(
    Type.Number({ description: 'SIP status that ended the call; absent if it was answered.' }),
  ),
  returnedMs: Type.Optional(
    Type.Number({
      description: 'Time from sending the INVITE until the call arrived back, in milliseconds.',
    }),
  ),
  atWallMs: Type.Optional(Type.Number()),
  failuresInARow: Type.Integer(),
  dueWallMs: Type.Number({ description: 'Earliest time of the next test call.' }),
  returnsAs: Type.Optional(
    Type.String({ description: 'The caller ID with which the call came back, if its mark was removed.' }),
  ),
});

function filterOf(
  parts: Pick<RouteParts, 'identity' | 'live'>,
  { account }: Session,
  {
    from,
    to,
    number,
    department,
    agent,
    emergency,
    open,
    outcome,
    recorded,
    poorQuality,
  }: Omit<CallSearch, 'limit'>,
): Omit<CallFilter, 'limit'> {
  return {
    fromWallMs: from,
    toWallMs: to,
    ...(number === undefined ? {} : { number: digitsToFind(parts, account, number), typedNumber: number }),
    ...(department === undefined ? {} : { department }),
    ...(agent === undefined ? {} : { agent }),
    ...(emergency === undefined ? {} : { isEmergency: emergency }),
    ...(open === undefined ? {} : { isOpen: open }),
    ...(outcome === undefined ? {} : { outcome }),
    ...(recorded && { hasRecording: recorded }),
    ...(poorQuality === undefined ? {} : { isPoorQuality: poorQuality }),
  };
}

/** Converts a search request. A search by number is checked against the account's mask, and audited. */
export function pageFilterOf(
  parts: Pick<RouteParts, 'identity' | 'live'>,
  session: Session,
  search: CallSearch,
): CallFilter {
  const { beforeMs, beforeId, limit } = search;
  const before =
    beforeMs === undefined || beforeId === undefined
      ? {}
      : { before: { openedWallMs: beforeMs, callId: beforeId } };
  return { ...filterOf(parts, session, search), ...before, limit };
}

/** Returns the matching CDRs that the account may see, newest first, masked according to its roles. */
async function findRecords(parts: Parts, session: Session, filter: CallFilter): Promise<readonly Cdr[]> {
  const found = await findVisibleCalls(parts, session.account, filter);
  return seesFullNumbers(session.account.roles) ? found : found.map(maskCdr);
}

/** Yields all matching CDRs page by page, up to the CSV row limit. */
async function* findPages(
  parts: Parts,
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
function getLiveCall({ live }: Parts, session: Session, callId: string): { readonly node: string } {
  const call = live.snapshotOf(session.account).calls.find((one) => one.callId === callId);
  if (call === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return call;
}

/** @throws PANEL_NOT_FOUND if there is no such CDR, or it belongs to another department. */
export async function getHistory(
  parts: Pick<RouteParts, 'context' | 'records'>,
  session: Session,
  callId: string,
): Promise<CallHistory> {
  const history = await findVisibleCall(parts, session.account, callId);
  if (history === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return history;
}

/** @throws PANEL_NOT_FOUND if the account may not reveal the number of this call. */
async function getFullNumber(parts: Parts, session: Session, callId: string): Promise<string> {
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
  { commands, peers, identity }: Pick<RouteParts, 'commands' | 'identity' | 'peers'>,
  node: string,
  method: Name,
  ...args: ArgsOf<CallControlContract[Name]>
): Promise<ResultOf<CallControlContract[Name]>> {
  const isHere = node === identity.options.node;
  return isHere ? commands.ask('calls', method, ...args) : peers.command(node, 'calls', method, ...args);
}

const route = routeWith<Parts>();

export const routes = {
  // The search is a POST because it may contain a patient's number, and URLs end up in logs and browser history.
  'POST /api/calls/search': route({
    summary: 'Search CDRs, newest first',
    access: CALL_ROLES,
    body: CallSearch,
    response: frozen(Type.Array(CdrView)),
    isPassThrough: true,
    handle: ({ parts, session, body }) => findRecords(parts, session, pageFilterOf(parts, session, body)),
  }),
  'POST /api/calls/csv': route({
    summary: 'Export CDRs as CSV',
    isJob: true,
    access: CALL_ROLES,
    body: Type.Object(callFilter, strict),
    response: Type.String(),
    produces: 'text/csv',
    async handle({ parts, settings, workers, account, session, body, reply, job, audit }) {
      const pages = findPages(parts, session, filterOf(parts, session, body));
      const { file, count } = await exportCalls(pages, settings.zone, workers.sheetWriter('csv', job));
      const detail = seesFullNumbers(account.roles) ? { fullNumbers: 'true' } : {};
      audit('callsExported', count, detail);
      return reply
        .type('text/csv; charset=utf-8')
        .header('content-disposition', 'attachment; filename="calls.csv"')
        .send(file);
    },
  }),
  'GET /api/dialled-call': route({
    summary:
      "Get the result of the logged-in agent's latest call, if the agent has dialled it and it was not connected",
    access: AGENT_ROLES,
    response: Type.Object({
      call: nullable(Type.Pick(CdrView, ['endedWallMs', 'endReason', 'diagnosis'])),
    }),
    async handle({ live, records, context: { clock }, account }) {
      const agentId = findAgent(live.directory, account.name)?.id;
      if (agentId === undefined) return { call: null };
      const nowWallMs = Math.floor(clock.wallMs());
      const [call] = await records.findCalls({
        fromWallMs: nowWallMs - DIALLED_MS,
        toWallMs: nowWallMs,
        handlers: { agents: [agentId], seats: [] },
        limit: 1,
      });
      if (call === undefined || call.direction === 'inbound' || call.answeredWallMs !== null)
        return { call: null };
      const { endedWallMs, endReason, diagnosis } = call;
      return { call: { endedWallMs, endReason, ...(diagnosis !== undefined && { diagnosis }) } };
    },
  }),
  'GET /api/calls/:callId': route({
    summary: 'Get a CDR with its events, its diagnoses and the audio quality of each leg',
    access: CALL_ROLES,
    params: callParams,
    response: CallHistoryView,
    isPassThrough: true,
    async handle({ parts, account, session, params }) {
      const history = await getHistory(parts, session, params.callId);
      return seesFullNumbers(account.roles) ? history : maskHistory(history);
    },
  }),
  'POST /api/calls/:callId/number': route({
    summary:
      "Reveal the full number of a call's external party; audited, and limited to live calls for agents",
    access: REVEALER_ROLES,
    params: callParams,
    response: Type.Object({ number: Type.String({ description: 'Empty if withheld or internal.' }) }),
    async handle({ parts, session, params: { callId }, audit }) {
      const number = await getFullNumber(parts, session, callId);
      audit('numberRevealed', callId);
      return { number };
    },
  }),
  'POST /api/calls/:callId/complaint': route({
    summary: "Submit the caller's symptoms, typed or from speech recognition, to the keyword rules",
    access: ['dutyManager', 'supervisor', 'agent', 'integration'],
    params: callParams,
    body: Type.Object(
      {
        text: text(500, hints.callerWords.en),
        /** Supplied by speech recognisers. */
        confidence: Type.Optional(
          Type.Number({
            minimum: 0,
            maximum: 1,
            description: hints.confidence.en,
          }),
        ),
      },
      strict,
    ),
    response: ComplaintAnswer,
    isPassThrough: true,
    async handle({ parts, account, session, params, body, audit }) {
      const { node } = getLiveCall(parts, session, params.callId);
      const { accountId } = account;
      const command = {
        call: params.callId,
        text: body.text,
        source: accountId,
        confidence: body.confidence ?? 1,
      };
      const answer = await sendCallCommand(parts, node, 'trigger', command);
      // The patient's words are never audited. The matched keyword is in the CDR.
      audit('complaintTyped', params.callId);
      return answer;
    },
  }),
  'POST /api/calls/:callId/emergency': route({
    summary: 'Escalate a call to an emergency; its agent stays connected until an emergency seat answers',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    response: Type.Object({
      outcome: Type.String({ description: 'done, already, or tooLate if the call cannot be escalated now' }),
    }),
    isPassThrough: true,
    async handle({ parts, session, params: { callId }, audit }) {
      const { node } = getLiveCall(parts, session, callId);
      const result = await sendCallCommand(parts, node, 'escalate', { call: callId });
      if (result.outcome === 'done') audit('callEscalated', callId);
      return result;
    },
  }),
  'POST /api/calls/:callId/keyword-alert/dismiss': route({
    summary:
      'Dismiss a keyword alert, or mark what a spoken phrase did to the call as a false alarm and undo it',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    body: Type.Object({ isFalseAlarm: flag }, strict),
    response: Type.Object({ isDismissed: Type.Boolean() }),
    isPassThrough: true,
    async handle({ parts, session, params: { callId }, body, audit }) {
      const { node } = getLiveCall(parts, session, callId);
      const result = await sendCallCommand(parts, node, 'dismissKeywordAlert', { call: callId, ...body });
      const detail = { falseAlarm: String(body.isFalseAlarm) };
      if (result.isDismissed) audit('keywordAlertDismissed', callId, detail);
      return result;
    },
  }),
  'POST /api/calls/:callId/emergency/undo': route({
    summary: 'Undo an emergency escalation, or a transfer triggered by a DTMF digit or keyword',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    response: Type.Object({ isUndone: Type.Boolean() }),
    isPassThrough: true,
    async handle({ parts, session, params, audit }) {
      const { node } = getLiveCall(parts, session, params.callId);
      const outcome = await sendCallCommand(parts, node, 'undoEmergency', { call: params.callId });
      if (outcome.isUndone) audit('emergencyUndone', params.callId);
      return outcome;
    },
  }),
  'POST /api/calls/:callId/callback/end': route({
    summary: 'Mark a callback request as handled and cancel further attempts',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    response: Type.Object({ isEnded: Type.Boolean() }),
    isPassThrough: true,
    async handle({ parts, session, params, audit }) {
      const { node } = getLiveCall(parts, session, params.callId);
      const command = { call: params.callId };
      const outcome = await sendCallCommand(parts, node, 'endCallback', command);
      if (outcome.isEnded) audit('callbackEnded', params.callId);
      return outcome;
    },
  }),
  'POST /api/test-calls': route({
    summary: "Place a test call to one of the hospital's emergency numbers over a trunk",
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        number: Type.String({
          pattern: '^\\+\\d{3,20}$',
          description: hints.testCallNumber.en,
        }),
        trunk: text(64, requestHints.trunk.en),
      },
      strict,
    ),
    response: TestCallView,
    isPassThrough: true,
    async handle({ parts, body: { number, trunk }, audit }) {
      const result = await commandPrimarySite(parts, 'runTestCall', { number, trunk });
      audit('testCallMade', `${number} ${trunk}`);
      return result;
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
