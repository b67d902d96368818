/** Routes for the SMS settings, messages and opt-outs. */
import { numberFor, type Actor } from '#appliance/business/base/model/actor.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { LoadShedder } from '#cluster/base/load-shedder.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { maskNumber } from '#cluster/base/masks.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { isApiClient, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import {
  addCallbackToken,
  cancelMessages,
  countMessages,
  findNewSmsDestination,
  getMessageText,
  listMessages,
  listOptOuts,
  readSmsSettings,
  retireCallbackTokens,
  saveSmsSettings,
  setOptOut,
} from '#appliance/business/channels/sms/index.js';
import { panelErrors } from '#web-admin/errors.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { askEveryNode } from '../../patients/his/business-nodes.js';
import { auditNumberSearch } from '../../telephony/calls/number-search.js';

const DAY_MINUTES = 1440;

function masked<Entry extends { readonly number: string }>(entries: readonly Entry[], actor: Actor) {
  return entries.map((one) => ({ ...one, number: numberFor(actor, one.number) }));
}

/** Returns a handler for a rejected send, which audits the refusal by a rule and throws the error again. */
function auditRefusal(
  { context }: RouteParts,
  actor: Actor,
  action: 'smsQueued' | 'smsTested',
  number: string,
) {
  return (error: unknown): never => {
    if (isOperatingError(error) && ['SMS_FOREIGN_NUMBER', 'SMS_RECIPIENT_LIMIT'].includes(error.code))
      context.audit(actor.accountId, action, maskNumber(number), 'refused', { why: error.code });
    throw error;
  };
}

function addCallbackRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  const { business, audit, clock } = context;
  routes.add('POST /api/sms/callback-token', async ({ session: { account } }) => {
    const token = await addCallbackToken(context, account.name);
    audit(account.accountId, 'smsTokenMade', '', 'done', {});
    return { token };
  });

  routes.add('DELETE /api/sms/callback-token/earlier', async ({ session: { account } }) => {
    await retireCallbackTokens(context, account.name);
    audit(account.accountId, 'smsTokensRetired', '', 'done', {});
    return { done: true };
  });

  // A gateway that has moved sends a receipt for every message, so a source is audited once a minute.
  let audited = { source: '', atMs: 0 };
  // A reply may be an emergency, so it waits for as long as it takes. Anyone can send requests, so the business process gets a few at a time.
  const turns = new LoadShedder(clock, { callback: { slots: 8, waitMs: Infinity } });
  routes.add('GET /api/sms/callback', async ({ query, request: { ip: source } }) => {
    const release = await turns.enter('callback', source);
    if (release === undefined) throw panelErrors.PANEL_BUSY({ seconds: 1 });
    try {
      return await business('smsCallback', { ...query, source });
    } catch (error) {
      const atMs = clock.monotonicMs();
      const isNews = source !== audited.source || atMs - audited.atMs >= MINUTE_MS;
      if (isOperatingError(error, 'SMS_CALLBACK_SOURCE') && isNews) {
        audited = { source, atMs };
        audit('', 'smsCallback', source, 'refused', { why: error.code });
      }
      throw error;
    } finally {
      release();
    }
  });
}

function addSettingsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  const { business, audit, clock } = context;

  routes.add('GET /api/sms/settings', async ({ session: { account } }) => {
    const view = await readSmsSettings(context);
    if (OPERATOR_ROLES.some((role) => account.roles.includes(role))) return view;
    // A gateway's URL may contain a key.
    return {
      ...view,
      settings: { ...view.settings, gateway: { kind: view.settings.gateway.kind } },
    };
  });

  routes.add('POST /api/sms/settings', async ({ body: { version, ...settings }, session: { account } }) => {
    const { kind, host, url = '' } = settings.gateway;
    if (settings.isEnabled)
      await checkDestinations(parts, account, { 'gateway.host': settings.gateway, 'gateway.url': url });
    const edit = { settings, version, by: account.name };
    const subject = await findNewSmsDestination(context, edit);
    const save = () => saveSmsSettings(context, edit);
    await (subject === null
      ? save()
      : withApproval(parts.identity, account, { kind: 'smsDestination', subject }, save));
    const portal = settings.reportPortal?.url;
    audit(account.accountId, 'smsSettingsSaved', settings.isEnabled ? 'enabled' : 'disabled', 'done', {
      destination: `${kind} ${host ?? (URL.canParse(url) ? new URL(url).origin : '')}`.trim(),
      ...(portal !== undefined && { reportPortal: portal }),
    });
    return { done: true };
  });

  routes.add('GET /api/sms/status', async () => {
    const sinceWallMs = Math.floor(clock.wallMs()) - DAY_MINUTES * MINUTE_MS;
    const [nodes, counts] = await Promise.all([
      askEveryNode(parts, async (ask) => (await ask('status')).sms ?? null),
      countMessages(context, sinceWallMs),
    ]);
    return { nodes, counts };
  });

  routes.add('POST /api/sms/test', async ({ body, session: { account } }) => {
    const result = await business('sendSmsNow', {
      ...draftSms(body.number, body.values, body.templateId),
      purpose: 'test',
    }).catch(auditRefusal(parts, account, 'smsTested', body.number));
    audit(
      account.accountId,
      'smsTested',
      maskNumber(body.number),
      result.state === 'sent' ? 'done' : 'failed',
      {},
    );
    return result;
  });
}

function addMessageRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  const { business, audit } = context;

  routes.add('POST /api/sms/messages', async ({ body, session: { account } }) => {
    const { key, validMinutes = DAY_MINUTES, number, values, templateId } = body;
    const {
      ids: [id = ''],
    } = await business('queueSms', {
      author: { accountId: account.accountId, isApiClient: isApiClient(account.roles) },
      purpose: 'notice',
      validMs: validMinutes * MINUTE_MS,
      messages: [{ key: `${account.accountId} ${key}`, ...draftSms(number, values, templateId) }],
    }).catch(auditRefusal(parts, account, 'smsQueued', number));
    audit(account.accountId, 'smsQueued', id, 'done', { destination: maskNumber(number) });
    return { id };
  });

  routes.add('POST /api/sms/messages/search', async ({ body, session: { account } }) => {
    auditNumberSearch(parts, account, body.number);
    return masked(await listMessages(context, body), account);
  });

  routes.add('GET /api/sms/messages/:id', async ({ params, session: { account } }) => {
    const text = await getMessageText(context, params.id);
    audit(account.accountId, 'smsRead', params.id, 'done', {});
    return { text };
  });

  routes.add('DELETE /api/sms/messages/:id', async ({ params, session: { account } }) => {
    await cancelMessages(context, [params.id]);
    audit(account.accountId, 'smsCancelled', params.id, 'done', {});
    return { done: true };
  });

  routes.add('POST /api/sms/opt-outs/search', async ({ body, session: { account } }) => {
    auditNumberSearch(parts, account, body.number);
    return masked(await listOptOuts(context, body), account);
  });

  routes.add('POST /api/sms/opt-outs', async ({ body, session: { account } }) => {
    await setOptOut(context, { ...body, by: account.name });
    audit(
      account.accountId,
      body.isOptedOut ? 'smsOptedOut' : 'smsOptedIn',
      maskNumber(body.number),
      'done',
      {},
    );
    return { done: true };
  });
}

export function addSmsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addSettingsRoutes(routes, parts);
  addMessageRoutes(routes, parts);
  addCallbackRoutes(routes, parts);
}
