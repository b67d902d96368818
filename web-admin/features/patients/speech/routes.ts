/** Routes for the live transcript and the Speech page. The stored transcript is served with its recording. */
import type { AgentCall } from '#appliance/business/patients/access/index.js';
import { readKeywordQuality } from '#appliance/business/patients/speech/index.js';
import type { LiveTranscript } from '#cluster/contracts/transcript.js';
import { mayBeHeldBySponsor } from '#cluster/store/identity/account-trust.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.js';
import { servingNodesOf } from '#web-admin/site-state/model/serving-site.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';
import { getAnsweredCall } from '../screen-pop/call-access.js';
import type { LiveTranscriptView } from './api.js';
import { SpeechMonitor } from './speech-monitor.js';

/** The number of recent views that are remembered, so that each is audited once. */
const VIEWS_MAX = 2000;

async function readTranscript(
  parts: RouteParts,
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

export function addSpeechRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live, schedule } = parts;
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
  routes.add(
    'GET /api/calls/:callId/transcript',
    async ({ params: { callId }, query, session: { account } }) => {
      // The agent logs in at the phone, so the person who created or reset the account could follow every call.
      if (mayBeHeldBySponsor(account)) {
        identity.audit(account.accountId, 'transcriptViewed', callId, 'refused', { why: 'unconfirmed' });
        throw panelErrors.PANEL_NOT_CONFIRMED();
      }
      const transcript = await readTranscript(
        parts,
        await getAnsweredCall(parts, account, callId),
        query.after,
      );
      const view = `${account.accountId} ${callId}`;
      if (transcript.lines.length > 0 && !views.includes(view)) {
        identity.audit(account.accountId, 'transcriptViewed', callId, 'done', {});
        if (views.push(view) > VIEWS_MAX) views.shift();
      }
      return transcript;
    },
  );
  routes.add('GET /api/speech', () => ({ nodes: monitor.describeNodes(), history: monitor.history }));
  routes.add('GET /api/speech/keywords', ({ query }) => readKeywordQuality(parts.context, query.days));
}
