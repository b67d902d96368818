/** Routes for alerts and their channels. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { nullable, strict, text } from '#appliance/business/base/schemas.js';
import { method } from '#cluster/base/contract.js';
import * as rpc from '#cluster/base/params.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { revisionOf } from '#cluster/base/sha256.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { VIEWERS_AND_API_CLIENTS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { AlertService } from './alert-service.js';
import type { Channel } from './channels.js';
import { alertErrors } from './errors.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { isNotice, isSent, sendsAlarms, tellsApprovers } from './model/alerts.js';
import { ALERT_ACKNOWLEDGERS, CHANNEL_VIEWERS } from './model/roles.js';
import {
  AlertQuery,
  AlertView,
  ChannelInput,
  ChannelView,
  PeerAlerts,
  ProblemView,
  type Delivery,
  type DeliveryProblem,
} from './schemas.js';

const SHOWN: readonly string[] = ['host', 'port', 'security', 'username', 'from', 'to', 'caCertificate'];

const ChannelParams = Type.Object({ channelId: Type.String({ maxLength: 64 }) });
const TestResult = Type.Object({ nodeId: Type.String(), problem: nullable(ProblemView) });

function describeDelivery(
  alerts: AlertService,
  channel: Channel,
): Pick<ChannelView, 'pending' | 'problem' | 'lastSentWallMs'> {
  const newestFirst = (a: Delivery, b: Delivery): number => b.wallMs - a.wallMs;
  const pending = alerts.listPending(channel);
  const [failure] = pending.flatMap((one) => one.failure ?? []).sort(newestFirst);
  const [sent] = alerts.history.recent
    .flatMap(({ deliveries }) => deliveries)
    .filter((one) => one.channelId === channel.channelId && isSent(one))
    .sort(newestFirst);
  return {
    pending: pending.length,
    problem: (failure ?? sent)?.problem ?? null,
    lastSentWallMs: sent?.wallMs ?? null,
  };
}

function describeChannel(alerts: AlertService, channel: Channel): ChannelView {
  const { channelId, name, kind, language, severity, department, isEnabled } = channel;
  const view = {
    channelId,
    name,
    kind,
    language,
    severity,
    sendsApprovals: tellsApprovers(channel),
    ...(department !== undefined && { department }),
    isEnabled,
    revision: revisionOf(channel),
    ...describeDelivery(alerts, channel),
  };
  const settings = alerts.channels.findSettings(channel);
  if (settings === undefined) return { ...view, problem: { kind: 'secret', detail: '' } };
  return {
    ...view,
    ...Object.fromEntries(Object.entries(settings).filter(([field]) => SHOWN.includes(field))),
    ...(settings.url === undefined ? {} : { origin: new URL(settings.url).origin }),
  };
}

function auditDetailOf({
  kind,
  severity,
  department,
  isEnabled,
  to,
  url,
}: ChannelInput): Record<string, string> {
  const destination = to?.join(', ') ?? (url === undefined ? '' : new URL(url).origin);
  return {
    channelType: kind,
    destination,
    ...(department === undefined ? { minimumSeverity: severity } : { ticketDepartment: department }),
    state: isEnabled ? 'enabled' : 'disabled',
  };
}

function addressesOf(input: ChannelInput) {
  return input.isEnabled ? { host: input, url: input.url } : {};
}

/** Runs work after which a channel gets no alarms. If no other channel gets them, it needs a second person. */
async function silence(
  { alerts, identity }: Parts,
  account: AccountRecord,
  channel: Channel,
  work: () => Promise<unknown>,
): Promise<unknown> {
  await alerts.channels.refresh();
  const hasOther = alerts.channels.all.some((one) => one.channelId !== channel.channelId && sendsAlarms(one));
  if (hasOther || !sendsAlarms(channel)) return work();
  return withApproval(identity, account, { kind: 'lastAlertChannel', subject: channel.name }, work);
}

const PEER_CONTRACT = {
  /** @param known The revision that the requester has, or empty. */
  recentAlerts: method({ known: rpc.matching(/^.{0,64}$/, 'a revision') }).returns<PeerAlerts>(),
  /** Sends a test message from this node. */
  testAlertChannel: method({ channelId: rpc.text(64) }).returns<DeliveryProblem | null>(),
};

export function setUp({ alerts, operations }: Parts): void {
  operations.addCommands(PEER_CONTRACT, {
    recentAlerts: ({ known }) => alerts.describeForPeer(known),
    testAlertChannel: async ({ channelId }) => alerts.sendTest(await alerts.channels.get(channelId)),
  });
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/alerts': route({
    summary: 'Search the alert history by the time raised, newest first',
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    query: AlertQuery,
    response: Type.Array(AlertView),
    handle: async ({ alerts, query }) => [...(await alerts.history.search(query))],
  }),
  'GET /api/alerts/open': route({
    summary: 'List the alerts that have not cleared',
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    response: Type.Array(AlertView),
    handle: ({ alerts }) => alerts.history.open.filter((alert) => !isNotice(alert)),
  }),
  'POST /api/alerts/:alertId/acknowledgement': route({
    summary: 'Acknowledge an alert; works without a quorum',
    access: ALERT_ACKNOWLEDGERS,
    priority: 'essential',
    params: Type.Object({ alertId: Type.String({ maxLength: 64 }) }),
    body: Type.Object({ note: Type.Optional(text(200, hints.note200.en, 0)) }, strict),
    handle({ alerts, clock, account, params, body, audit }) {
      const alert = alerts.history.recent.find(({ alertId }) => alertId === params.alertId);
      if (alert === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'alert', id: params.alertId });
      if (alert.acknowledgement !== null)
        throw alertErrors.ALERT_ACKNOWLEDGED({ by: alert.acknowledgement.by });
      const note = body.note?.trim() ?? '';
      const by = `${account.displayName} (${account.name})`;
      alerts.history.merge([{ ...alert, acknowledgement: { by, wallMs: Math.floor(clock.wallMs()), note } }]);
      const detail = note === '' ? {} : { reason: note };
      audit('alertAcknowledged', `${alert.code} ${alert.alertId}`, detail);
    },
  }),
  'GET /api/alert-channels': route({
    summary: 'List the alert channels, without their secrets',
    access: CHANNEL_VIEWERS,
    response: Type.Array(ChannelView),
    async handle({ alerts }) {
      await alerts.channels.refresh();
      return alerts.channels.all.map((channel) => describeChannel(alerts, channel));
    },
  }),
  'POST /api/alert-channels': route({
    summary: 'Add an alert channel',
    access: OPERATOR_ROLES,
    body: ChannelInput,
    response: Type.Object({ channelId: Type.String() }),
    async handle({ parts, alerts, account, body, audit }) {
      await checkDestinations(parts, account, addressesOf(body));
      const channelId = await alerts.channels.save(body);
      audit('alertChannelSaved', body.name, auditDetailOf(body));
      return { channelId };
    },
  }),
  'POST /api/alert-channels/:channelId': route({
    summary: 'Replace an alert channel; omitted secrets are kept',
    access: OPERATOR_ROLES,
    params: ChannelParams,
    body: ChannelInput,
    revision: ({ alerts, params }) => alerts.channels.get(params.channelId).then(revisionOf),
    async handle({ parts, alerts, account, params, body, audit }) {
      await checkDestinations(parts, account, addressesOf(body));
      const channel = await alerts.channels.get(params.channelId);
      const save = () => alerts.channels.save(body, channel);
      await (sendsAlarms(body) ? save() : silence(parts, account, channel, save));
      audit('alertChannelSaved', body.name, auditDetailOf(body));
    },
  }),
  'DELETE /api/alert-channels/:channelId': route({
    summary: 'Delete an alert channel; the last one that gets alarms needs the approval `lastAlertChannel`',
    access: OPERATOR_ROLES,
    params: ChannelParams,
    async handle({ parts, alerts, account, params, audit }) {
      const channel = await alerts.channels.get(params.channelId);
      await silence(parts, account, channel, () => alerts.channels.remove(channel));
      audit('alertChannelDeleted', channel.name);
    },
  }),
  'POST /api/alert-channels/:channelId/test': route({
    summary: 'Send a test message from every node',
    access: OPERATOR_ROLES,
    params: ChannelParams,
    response: Type.Array(TestResult),
    async handle({ alerts, params, audit }) {
      const channel = await alerts.channels.get(params.channelId);
      const results = await alerts.testFromEveryPanel(channel);
      const outcome = results.every(({ problem }) => problem === null) ? 'done' : 'failed';
      audit('alertChannelTested', channel.name, {}, outcome);
      return results;
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

declare module '#web-admin/site-state/commands-port.js' {
  interface FeatureCommands extends Readonly<typeof PEER_CONTRACT> {}
}
