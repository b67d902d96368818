/** Routes for the live transcript and the Speech page. The stored transcript is served with its recording. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import type { AgentCall } from '#appliance/business/patients/access/index.js';
import { readKeywordQuality } from '#appliance/business/patients/speech/index.js';
import { KeywordQuality } from '#appliance/business/patients/speech/schemas.js';
import { method } from '#cluster/base/contract.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { LiveTranscript } from '#cluster/contracts/transcript.js';
import { mayBeHeldBySponsor } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { panelErrors } from '#web-admin/errors.js';
import { routeWith } from '#web-admin/http/route.js';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.js';
import { servingNodesOf } from '#web-admin/site-state/model/serving-site.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';
import { getAnsweredCall } from '../screen-pop/call-access.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { SPEECH_VIEWERS } from './model/roles.js';
import { PackKeeper } from './pack-keeper.js';
import { LiveTranscriptView, LoadSample, SpeechNodeView, type PackProgress } from './schemas.js';
import { SpeechMonitor } from './speech-monitor.js';

/** The number of recent views that are remembered, so that each is audited once. */
const VIEWS_MAX = 2000;

/**
 * The agent logs in at the phone, so the person who created or reset the account could follow every call.
 * @throws PANEL_NOT_CONFIRMED
 */
export function checkTranscriptReader(
  context: Parts['context'],
  account: AccountRecord,
  callId: string,
): void {
  if (!mayBeHeldBySponsor(account)) return;
  context.audit(account.accountId, 'transcriptViewed', callId, 'refused', { why: 'unconfirmed' });
  throw panelErrors.PANEL_NOT_CONFIRMED();
}

export async function readTranscript(
  parts: Pick<Parts, 'commands' | 'identity' | 'live' | 'peers' | 'settings'>,
  { account, callId }: AgentCall,
  after: string | undefined,
): Promise<LiveTranscriptView> {
  const { live } = parts;
  const snapshot = live.siteSnapshot();
  const seat = findOwnSeat(live.directory, snapshot, account.name)?.seatId ?? '';
  const request = { call: callId, seat, ...(after === undefined ? {} : { after }) };
  const read = (node: string): Promise<LiveTranscript> => sendCallCommand(parts, node, 'transcript', request);
  const callNode = snapshot.calls.find((call) => call.callId === callId)?.node;
  // Another node has the lines from before a planned move, or all of them once the call has ended.
  const others = servingNodesOf(snapshot.nodes).filter(
    ({ nodeId, speech }) =>
      nodeId !== callNode && speech !== undefined && (after === undefined || callNode === undefined),
  );
  const transcripts = await Promise.all([
    ...others.map(({ nodeId }) => read(nodeId).catch((): LiveTranscript => ({ lines: [] }))),
    ...(callNode === undefined ? [] : [read(callNode)]),
  ]);
  const lines = transcripts.flatMap((one) => one.lines);
  return {
    lines,
    cursor: lines.at(-1)?.id ?? null,
    disposition: transcripts.findLast(({ disposition }) => disposition !== undefined)?.disposition ?? null,
  };
}

const PEER_CONTRACT = { speechPackProgress: method({}).returns<PackProgress | null>() };

export function setUp(parts: Parts) {
  const { live, schedule } = parts;
  const monitor = new SpeechMonitor(parts);
  live.addAlarms(() => monitor.alarms);
  schedule({
    name: 'speech load',
    cron: '* * * * *',
    run: () => {
      monitor.sample();
      return Promise.resolve();
    },
  });
  const views: string[] = [];
  const keeper = new PackKeeper(parts);
  live.addAlarms(() => keeper.alarms());
  schedule(keeper.job);
  parts.operations.addCommands(PEER_CONTRACT, { speechPackProgress: () => keeper.progress });
  return { views, monitor, keeper };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/calls/:callId/transcript': route({
    summary: 'Get the live transcript of the call that this agent has answered, until wrap-up ends',
    // The other roles that take calls can link any agent to their own account.
    access: ['agent'],
    priority: 'interactive',
    params: Type.Object({ callId: text(64, requestHints.callId.en) }, strict),
    query: Type.Object({ after: Type.Optional(text(128, hints.cursor.en)) }, strict),
    response: frozen(LiveTranscriptView),
    async handle({ parts, views, account, params: { callId }, query, audit }) {
      checkTranscriptReader(parts.context, account, callId);
      const transcript = await readTranscript(
        parts,
        await getAnsweredCall(parts, account, callId),
        query.after,
      );
      const view = `${account.accountId} ${callId}`;
      if (transcript.lines.length > 0 && !views.includes(view)) {
        audit('transcriptViewed', callId);
        if (views.push(view) > VIEWS_MAX) views.shift();
      }
      return transcript;
    },
  }),
  'GET /api/speech': route({
    summary:
      "Get each node's speech recognition, and its load in the last 24 hours or since this panel started",
    access: SPEECH_VIEWERS,
    response: frozen(Type.Object({ nodes: Type.Array(SpeechNodeView), history: Type.Array(LoadSample) })),
    handle: ({ monitor }) => ({ nodes: monitor.describeNodes(), history: monitor.history }),
  }),
  'GET /api/speech/keywords': route({
    summary: "Get the hits of spoken emergency keywords in the last days, in the hospital's time zone",
    access: SPEECH_VIEWERS,
    query: Type.Object(
      {
        days: Type.Integer({
          minimum: 1,
          maximum: 90,
          default: 7,
          description: fillHint(requestHints.numberRange, { min: 1, max: 90 }),
        }),
      },
      strict,
    ),
    response: frozen(KeywordQuality),
    handle: ({ context, query }) => readKeywordQuality(context, query.days),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

declare module '#web-admin/site-state/commands-port.js' {
  interface FeatureCommands extends Readonly<typeof PEER_CONTRACT> {}
}
