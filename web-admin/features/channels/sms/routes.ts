/** Routes for the SMS settings, messages and opt-outs. */
import { maxHeaderSize } from 'node:http';
import Type from 'typebox';
import { numberFor, type Actor } from '#appliance/business/base/model/actor.js';
import { isApiClient, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import {
  editedSettings,
  frozen,
  nullable,
  SavedVersion,
  strict,
  text,
} from '#appliance/business/base/schemas.js';
import { readProgrammeSettings } from '#appliance/business/channels/programmes/index.js';
import {
  addCallbackToken,
  cancelMessages,
  countMessages,
  describeCallbackGateway,
  describeCatalogue,
  findNewSmsDestination,
  getMessageText,
  listMessages,
  listOptOuts,
  readRefusedTemplates,
  readSmsSettings,
  readTest,
  retireCallbackTokens,
  saveSmsSettings,
  setOptOut,
  smsSettings,
  takeSecondHalf,
} from '#appliance/business/channels/sms/index.js';
import { SMS_ABILITIES } from '#appliance/business/channels/sms/model/abilities.js';
import { smsHints } from '#appliance/business/channels/sms/model/hints.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import { CatalogueRow } from '#appliance/business/channels/sms/schemas.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { SMS_PURPOSES, SMS_STATES } from '#cluster/schema/sms-states.js';
import { SmsSettingsSchema } from '#cluster/schema/sms.js';
import { assertSecondPerson, withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { CONFIG_BYTES_MAX, IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { readWebhookBody } from '#web-admin/http/webhook.js';
import { askEveryNode } from '../../patients/his/business-nodes.js';
import { auditNumberSearch } from '../../telephony/calls/number-search.js';
import { CallbackGate } from './callback-gate.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { SMS_APPROVALS } from './model/approvals.js';
import { SMS_READERS, SMS_SENDERS, SMS_VIEWERS } from './model/roles.js';

const DAY_MINUTES = 1440;

const number = text(40, requestHints.mobileNumber.en);
const State = Type.Enum(SMS_STATES, { description: hints.messageState.en });

const DRAFT = {
  number,
  templateId: Type.Optional(text(32, requestHints.existingTemplate.en)),
  values: Type.Record(Type.String(), text(670, hints.variableValue.en), {
    maxProperties: 20,
    propertyNames: text(40, smsHints.allVariables.en),
    description: smsHints.allVariables.en,
  }),
};

const Message = Type.Object({
  id: Type.String(),
  number: Type.String({ description: 'Masked, except for a duty manager or a compliance officer.' }),
  purpose: nullable(Type.Enum(SMS_PURPOSES)),
  state: State,
  createdWallMs: Type.Number(),
  expiresWallMs: Type.Number(),
  attempts: Type.Integer(),
  problem: nullable(Type.String()),
});

const NodeStatus = Type.Object({
  nodeId: Type.String(),
  result: nullable(
    Type.Object({
      health: Type.Enum(['up', 'degraded', 'down', 'unknown', 'disabled', 'standby']),
      problem: nullable(Type.String()),
      waiting: Type.Integer(),
      oldestWallMs: nullable(Type.Number()),
      lastCallback: Type.Optional(
        Type.Object({ source: Type.String(), wallMs: Type.Number(), hasEarlierToken: Type.Boolean() }),
      ),
      unreadable: Type.Optional(
        Type.Integer({ description: 'Malformed receipts and replies since the node started.' }),
      ),
    }),
  ),
});

/** A reply is cut later. Refusing a long or odd field here would lose it without an alarm. */
const callbackField = Type.Optional(Type.String({ maxLength: maxHeaderSize }));
const CallbackQuery = Type.Object(
  {
    token: Type.String({ minLength: 1, maxLength: 100 }),
    id: callbackField,
    status: callbackField,
    from: callbackField,
    text: callbackField,
  },
  { additionalProperties: true },
);
const Acknowledgement = Type.Record(
  Type.String(),
  Type.Union([Type.String(), Type.Number(), Type.Boolean()]),
);

function masked<Entry extends { readonly number: string }>(entries: readonly Entry[], actor: Actor) {
  return entries.map((one) => ({ ...one, number: numberFor(actor, one.number) }));
}

/** Returns a handler for a rejected send, which audits the refusal by a rule and throws the error again. */
function auditRefusal({ context }: Parts, actor: Actor, action: 'smsQueued' | 'smsTested', number: string) {
  return (error: unknown): never => {
    if (isOperatingError(error) && ['SMS_FOREIGN_NUMBER', 'SMS_RECIPIENT_LIMIT'].includes(error.code))
      context.audit(actor.accountId, action, maskNumber(number), 'refused', { why: error.code });
    throw error;
  };
}

export function setUp(parts: Parts) {
  return { gate: new CallbackGate(parts) };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/sms/settings': route({
    summary:
      'Get the SMS settings and templates; only operators get the gateway, and nobody its secret or token',
    access: SMS_VIEWERS,
    response: Type.Object({
      version: Type.Integer(),
      settings: SmsSettingsSchema,
      abilities: frozen(Type.Array(Type.Enum(SMS_ABILITIES))),
      catalogue: Type.Array(CatalogueRow, {
        description: 'The templates that a cloud provider must approve.',
      }),
      hasSecret: Type.Boolean(),
      hasPortalKey: Type.Optional(Type.Boolean()),
      callback: Type.Object({
        token: Type.Enum(['none', 'exposed', 'secret']),
        earlierTokens: Type.Integer(),
        secondHalf: Type.Optional(Type.Enum(['yours', 'waiting'])),
      }),
    }),
    async handle({ context, account }) {
      const [active, link, refusals] = await Promise.all([
        smsSettings.read(context),
        readProgrammeSettings(context),
        readRefusedTemplates(context),
      ]);
      const view = {
        ...(await readSmsSettings(context, account.accountId)),
        catalogue: describeCatalogue(active, link, refusals),
      };
      if (OPERATOR_ROLES.some((role) => account.roles.includes(role))) return view;
      // A gateway's URL may contain a key.
      return {
        ...view,
        settings: { ...view.settings, gateway: { kind: view.settings.gateway.kind } },
      };
    },
  }),
  'POST /api/sms/settings': route({
    summary: "Replace the SMS settings; an omitted secret is kept unless the gateway's address changes",
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(SmsSettingsSchema),
    response: SavedVersion,
    async handle({ parts, context, identity, account, body: { version, ...settings }, audit }) {
      const { kind, host, url = '' } = settings.gateway;
      if (settings.isEnabled)
        await checkDestinations(parts, account, { 'gateway.host': settings.gateway, 'gateway.url': url });
      const edit = { settings, version, by: account.name };
      const subject = await findNewSmsDestination(context, edit);
      const save = () => saveSmsSettings(context, edit);
      const saved = await (subject === null
        ? save()
        : withApproval(identity, account, { kind: 'smsDestination', subject }, save));
      const portal = settings.reportPortal?.url;
      audit('smsSettingsSaved', settings.isEnabled ? 'enabled' : 'disabled', {
        destination: `${kind} ${host ?? (URL.canParse(url) ? new URL(url).origin : '')}`.trim(),
        ...(portal !== undefined && { reportPortal: portal }),
      });
      return { version: saved };
    },
  }),
  'POST /api/sms/callback-token': route({
    summary:
      "Create a token for the provider's callbacks, once approved, and get its first half; earlier ones stay valid",
    access: OPERATOR_ROLES,
    response: Type.Object({ firstHalf: Type.String() }),
    async handle({ context, identity, account, audit }) {
      const subject = describeCallbackGateway(await readSmsSettings(context));
      const firstHalf = await withApproval(
        identity,
        account,
        { kind: 'smsToken', subject },
        (approverId = '') =>
          addCallbackToken(context, account.name, { requesterId: account.accountId, approverId }),
      );
      audit('smsTokenMade');
      return { firstHalf };
    },
  }),
  'POST /api/sms/callback-token/second-half': route({
    summary: 'Get the second half of the callback token that you have approved; it is shown once',
    access: SMS_APPROVALS.smsToken.approvers,
    response: Type.Object({ secondHalf: Type.String() }),
    async handle({ context, identity, account, audit }) {
      const secondHalf = await takeSecondHalf(context, account, ({ requesterId, approverId }) => {
        const people = { decision: 'approval', approverId, requesterIds: [requesterId] } as const;
        assertSecondPerson(identity, { ...people, subject: '', action: 'smsTokenHalfRead' });
      });
      audit('smsTokenHalfRead');
      return { secondHalf };
    },
  }),
  'DELETE /api/sms/callback-token/earlier': route({
    summary: 'Retire every callback token but the newest',
    access: OPERATOR_ROLES,
    async handle({ context, account, audit }) {
      await retireCallbackTokens(context, account.name);
      audit('smsTokensRetired');
    },
  }),
  'GET /api/sms/status': route({
    summary: "Get the gateway's state on every node, and the message counts of the last 24 hours",
    access: [...SMS_VIEWERS, 'integration'],
    response: Type.Object({
      nodes: Type.Array(NodeStatus),
      counts: Type.Record(Type.String(), Type.Integer()),
    }),
    async handle({ parts, context }) {
      const sinceWallMs = Math.floor(context.clock.wallMs()) - DAY_MINUTES * MINUTE_MS;
      const [nodes, counts] = await Promise.all([
        askEveryNode(parts, async (ask) => (await ask('status')).sms ?? null),
        countMessages(context, sinceWallMs),
      ]);
      return { nodes, counts };
    },
  }),
  'POST /api/sms/test': route({
    summary: 'Send a test message at once, and return the answer of the gateway',
    access: OPERATOR_ROLES,
    body: Type.Object(DRAFT, strict),
    response: Type.Object({
      id: Type.String(),
      state: Type.Enum(['sent', 'failed', 'unknown']),
      problem: nullable(Type.String()),
    }),
    async handle({ parts, context, account, body, audit }) {
      const result = await context
        .business('sendSmsNow', {
          ...draftSms(body.number, body.values, body.templateId),
          purpose: 'test',
        })
        .catch(auditRefusal(parts, account, 'smsTested', body.number));
      audit('smsTested', maskNumber(body.number), {}, result.state === 'sent' ? 'done' : 'failed');
      return result;
    },
  }),
  'GET /api/sms/test/:id': route({
    summary: 'Get the receipt of a test message, and the last reply from its number within 15 minutes',
    access: OPERATOR_ROLES,
    params: IdParams,
    response: Type.Object({
      state: nullable(State),
      problem: nullable(Type.String()),
      reply: nullable(Type.Object({ wallMs: Type.Number(), text: nullable(Type.String()) })),
    }),
    handle: ({ context, params }) => readTest(context, params.id),
  }),
  'POST /api/sms/messages': route({
    summary: 'Queue a notice to a patient; a repeated request with the same key sends nothing more',
    access: [...SMS_SENDERS, 'integration'],
    priority: 'interactive',
    body: Type.Object(
      {
        ...DRAFT,
        key: text(100, hints.uniqueKey.en),
        validMinutes: Type.Optional(
          Type.Integer({
            minimum: 1,
            maximum: 4320,
            description: hints.validityMinutes.en,
          }),
        ),
      },
      strict,
    ),
    response: Type.Object({ id: Type.String() }),
    async handle({ parts, context, account, body, audit }) {
      const { key, validMinutes = DAY_MINUTES, number, values, templateId } = body;
      const {
        ids: [id = ''],
      } = await context
        .business('queueSms', {
          author: { accountId: account.accountId, isApiClient: isApiClient(account.roles) },
          purpose: 'notice',
          validMs: validMinutes * MINUTE_MS,
          messages: [{ key: `${account.accountId} ${key}`, ...draftSms(number, values, templateId) }],
        })
        .catch(auditRefusal(parts, account, 'smsQueued', number));
      audit('smsQueued', id, { destination: maskNumber(number) });
      return { id };
    },
  }),
  'POST /api/sms/messages/search': route({
    summary: 'List up to 200 messages without their texts, newest first',
    access: SMS_VIEWERS,
    body: Type.Object(
      {
        state: Type.Optional(State),
        number: Type.Optional(number),
        beforeWallMs: Type.Optional(Type.Integer({ minimum: 0, description: hints.messageCursor.en })),
      },
      strict,
    ),
    response: frozen(Type.Array(Message)),
    async handle({ parts, context, account, body }) {
      auditNumberSearch(parts, account, body.number);
      return masked(await listMessages(context, body), account);
    },
  }),
  'GET /api/sms/messages/:id': route({
    summary: 'Read the text of a message; audited',
    access: SMS_READERS,
    params: IdParams,
    response: Type.Object({ text: Type.String() }),
    async handle({ context, params, audit }) {
      const text = await getMessageText(context, params.id);
      audit('smsRead', params.id);
      return { text };
    },
  }),
  'DELETE /api/sms/messages/:id': route({
    summary: 'Cancel a message if it is still waiting',
    access: SMS_SENDERS,
    params: IdParams,
    async handle({ context, params, audit }) {
      await cancelMessages(context, [params.id]);
      audit('smsCancelled', params.id);
    },
  }),
  'POST /api/sms/opt-outs/search': route({
    summary: 'List up to 200 numbers that have opted out, most recent first',
    access: SMS_VIEWERS,
    body: Type.Object({ number: Type.Optional(number) }, strict),
    response: frozen(
      Type.Array(Type.Object({ number: Type.String(), by: nullable(Type.String()), wallMs: Type.Number() })),
    ),
    async handle({ parts, context, account, body }) {
      auditNumberSearch(parts, account, body.number);
      return masked(await listOptOuts(context, body), account);
    },
  }),
  'POST /api/sms/opt-outs': route({
    summary: "Record a patient's wish to opt out or in",
    access: SMS_SENDERS,
    body: Type.Object({ number, isOptedOut: Type.Boolean({ description: hints.optOut.en }) }, strict),
    async handle({ context, account, body, audit }) {
      await setOptOut(context, { ...body, by: account.name });
      audit(body.isOptedOut ? 'smsOptedOut' : 'smsOptedIn', maskNumber(body.number));
    },
  }),
  'GET /api/sms/callback': route({
    summary:
      'For an HTTP gateway: report a reply (from, text and optionally id) or a receipt (id and status); the settings can name other parameters',
    access: 'public',
    isWebhook: true,
    query: CallbackQuery,
    response: Acknowledgement,
    handle: ({ gate, query: { token, ...fields }, request }) =>
      gate.pass(token, request.ip, () => JSON.stringify(fields)),
  }),
  'POST /api/sms/callback': route({
    summary:
      "For an SMS provider: report receipts and replies in the provider's own format, as JSON or a form",
    access: 'public',
    isWebhook: true,
    query: CallbackQuery,
    response: Acknowledgement,
    handle: ({ gate, query: { token, ...fields }, request: { ip, raw } }) =>
      gate.pass(token, ip, async () => (await readWebhookBody(raw)) || JSON.stringify(fields)),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
