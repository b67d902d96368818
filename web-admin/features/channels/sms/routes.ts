/** Routes for the SMS settings, messages and opt-outs. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { maskNumber } from '#cluster/base/masks.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { askEveryNode } from '../../patients/his/business-nodes.js';

const DAY_MINUTES = 1440;

const listOf = (values: Readonly<Record<string, string>>) =>
  Object.entries(values).map(([name, value]) => ({ name, value }));

function masked<Entry extends { readonly number: string }>(
  entries: readonly Entry[],
  roles: readonly string[],
): readonly Entry[] {
  return seesFullNumbers(roles)
    ? entries
    : entries.map((one) => ({ ...one, number: maskNumber(one.number) }));
}

function addSettingsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity, clock } = parts;

  routes.add('GET /api/sms/settings', async ({ session: { account } }) => {
    const view = await commands.ask('business', 'smsSettings');
    if (OPERATOR_ROLES.some((role) => account.roles.includes(role))) return view;
    // A gateway's URL may contain a key.
    return {
      ...view,
      settings: { ...view.settings, gateway: { kind: view.settings.gateway.kind } },
      callbackToken: '',
    };
  });

  routes.add('POST /api/sms/settings', async ({ body: { version, ...settings }, session: { account } }) => {
    const { kind, host, url = '' } = settings.gateway;
    if (settings.isEnabled)
      await checkDestinations(parts, account, { 'gateway.host': settings.gateway, 'gateway.url': url });
    const { newDestination: subject } = await commands.ask('business', 'checkSmsSettings', {
      settings,
      version,
    });
    const save = () => commands.ask('business', 'putSmsSettings', { settings, version, by: account.name });
    await (subject === null
      ? save()
      : withApproval(identity, account, { kind: 'smsDestination', subject }, save));
    const portal = settings.reportPortal?.url;
    identity.audit(
      account.accountId,
      'smsSettingsSaved',
      settings.isEnabled ? 'enabled' : 'disabled',
      'done',
      {
        destination: `${kind} ${host ?? (URL.canParse(url) ? new URL(url).origin : '')}`.trim(),
        ...(portal !== undefined && { reportPortal: portal }),
      },
    );
    return { done: true };
  });

  routes.add('GET /api/sms/status', async () => {
    const sinceWallMs = Math.floor(clock.wallMs()) - DAY_MINUTES * MINUTE_MS;
    const [nodes, counts] = await Promise.all([
      askEveryNode(parts, async (ask) => (await ask('status')).sms ?? null),
      commands.ask('business', 'smsCounts', { sinceWallMs }),
    ]);
    return { nodes, counts };
  });

  routes.add('POST /api/sms/test', async ({ body, session: { account } }) => {
    const result = await commands.ask('business', 'sendSmsNow', {
      ...body,
      values: listOf(body.values),
      purpose: 'test',
    });
    identity.audit(
      account.accountId,
      'smsTested',
      maskNumber(body.number),
      result.state === 'sent' ? 'done' : 'failed',
      {},
    );
    return result;
  });
}

function addMessageRoutes(routes: RouteRegistry, { commands, identity }: RouteParts): void {
  routes.add('POST /api/sms/messages', async ({ body, session: { account } }) => {
    const { key, validMinutes = DAY_MINUTES, values, ...draft } = body;
    const {
      ids: [id = ''],
    } = await commands.ask('business', 'queueSms', {
      purpose: 'notice',
      validMs: validMinutes * MINUTE_MS,
      messages: [{ ...draft, key: `${account.accountId} ${key}`, values: listOf(values) }],
    });
    identity.audit(account.accountId, 'smsQueued', id, 'done', { destination: maskNumber(draft.number) });
    return { id };
  });

  routes.add('POST /api/sms/messages/search', async ({ body, session: { account } }) =>
    masked((await commands.ask('business', 'smsMessages', body)).entries, account.roles),
  );

  routes.add('GET /api/sms/messages/:id', async ({ params, session: { account } }) => {
    const content = await commands.ask('business', 'smsText', params);
    identity.audit(account.accountId, 'smsRead', params.id, 'done', {});
    return content;
  });

  routes.add('DELETE /api/sms/messages/:id', async ({ params, session: { account } }) => {
    await commands.ask('business', 'cancelSms', { ids: [params.id] });
    identity.audit(account.accountId, 'smsCancelled', params.id, 'done', {});
    return { done: true };
  });

  routes.add('POST /api/sms/opt-outs/search', async ({ body, session: { account } }) =>
    masked((await commands.ask('business', 'smsOptOuts', body)).entries, account.roles),
  );

  routes.add('POST /api/sms/opt-outs', async ({ body, session: { account } }) => {
    await commands.ask('business', 'setSmsOptOut', { ...body, by: account.name });
    identity.audit(
      account.accountId,
      body.isOptedOut ? 'smsOptedOut' : 'smsOptedIn',
      maskNumber(body.number),
      'done',
      {},
    );
    return { done: true };
  });

  routes.add('GET /api/sms/callback', ({ query }) => commands.ask('business', 'smsCallback', query));
}

export function addSmsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addSettingsRoutes(routes, parts);
  addMessageRoutes(routes, parts);
}
