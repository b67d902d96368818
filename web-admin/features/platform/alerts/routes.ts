/** Routes for alerts and their channels. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { AlertService } from './alert-service.js';
import type { ChannelInput, ChannelView, Delivery } from './api.js';
import type { Channel } from './channels.js';
import { alertErrors } from './errors.js';
import { isSent } from './model/alerts.js';

const SHOWN: readonly string[] = ['host', 'port', 'security', 'username', 'from', 'to', 'caCertificate'];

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
  const { channelId, name, kind, language, severity, isEnabled } = channel;
  const view = { channelId, name, kind, language, severity, isEnabled, ...describeDelivery(alerts, channel) };
  const settings = alerts.channels.findSettings(channel);
  if (settings === undefined) return { ...view, problem: { kind: 'secret', detail: '' } };
  return {
    ...view,
    ...Object.fromEntries(Object.entries(settings).filter(([field]) => SHOWN.includes(field))),
    ...(settings.url === undefined ? {} : { origin: new URL(settings.url).origin }),
  };
}

function auditDetailOf({ kind, severity, isEnabled, to, url }: ChannelInput): Record<string, string> {
  const destination = to?.join(', ') ?? (url === undefined ? '' : new URL(url).origin);
  return {
    channelType: kind,
    destination,
    minimumSeverity: severity,
    state: isEnabled ? 'enabled' : 'disabled',
  };
}

function addChannelRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { alerts, identity, settings } = parts;
  const { channels } = alerts;
  const addressesOf = (input: ChannelInput) => (input.isEnabled ? { host: input, url: input.url } : {});

  routes.add('GET /api/alert-channels', async () => {
    await channels.refresh();
    return channels.all.map((channel) => describeChannel(alerts, channel));
  });

  routes.add('POST /api/alert-channels', async ({ body, session }) => {
    await checkDestinations(parts, session.account, addressesOf(body));
    const channelId = await channels.save(body);
    identity.audit(session.account.accountId, 'alertChannelSaved', body.name, 'done', auditDetailOf(body));
    return { channelId };
  });

  routes.add('POST /api/alert-channels/:channelId', async ({ params, body, session }) => {
    await checkDestinations(parts, session.account, addressesOf(body));
    await channels.save(body, await channels.get(params.channelId));
    identity.audit(session.account.accountId, 'alertChannelSaved', body.name, 'done', auditDetailOf(body));
    return { done: true };
  });

  routes.add('DELETE /api/alert-channels/:channelId', async ({ params, session }) => {
    const channel = await channels.get(params.channelId);
    await channels.remove(channel);
    identity.audit(session.account.accountId, 'alertChannelDeleted', channel.name, 'done', {});
    return { done: true };
  });

  routes.add('POST /api/alert-channels/:channelId/test', async ({ params, session }) => {
    const channel = await channels.get(params.channelId);
    const results = await alerts.testFromEveryPanel(channel);
    const outcome = results.every(({ problem }) => problem === null) ? 'done' : 'failed';
    identity.audit(session.account.accountId, 'alertChannelTested', channel.name, outcome, {});
    return results;
  });

  routes.add('POST /api/peer/alert-channels/:channelId/test', async ({ params }) => ({
    nodeId: settings.node,
    problem: await alerts.sendTest(await channels.get(params.channelId)),
  }));
}

export function addAlertRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { alerts, identity, clock } = parts;
  const { history } = alerts;
  addChannelRoutes(routes, parts);

  routes.add('GET /api/alerts', async ({ query }) => [...(await history.search(query))]);
  routes.add('GET /api/alerts/open', () => [...history.open]);
  routes.add('GET /api/peer/alerts', ({ query }) => alerts.describeForPeer(query.known));

  routes.add('POST /api/alerts/:alertId/acknowledgement', ({ params, body, session: { account } }) => {
    const alert = history.recent.find(({ alertId }) => alertId === params.alertId);
    if (alert === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'alert', id: params.alertId });
    if (alert.acknowledgement !== null)
      throw alertErrors.ALERT_ACKNOWLEDGED({ by: alert.acknowledgement.by });
    const note = body.note?.trim() ?? '';
    const by = `${account.displayName} (${account.name})`;
    history.merge([{ ...alert, acknowledgement: { by, wallMs: Math.floor(clock.wallMs()), note } }]);
    const detail = note === '' ? {} : { reason: note };
    identity.audit(account.accountId, 'alertAcknowledged', `${alert.code} ${alert.alertId}`, 'done', detail);
    return { done: true };
  });
}
