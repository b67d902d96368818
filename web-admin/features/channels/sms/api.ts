/** API contract for SMS. */
import Type from 'typebox';
import { editedSettings, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { SMS_PURPOSES, SMS_STATES } from '#cluster/schema/sms-states.js';
import { SmsSettingsSchema } from '#cluster/schema/sms.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { smsHints } from '#appliance/business/channels/sms/model/hints.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { CONFIG_BYTES_MAX, Done, IdParams, type Endpoint } from '#web-admin/http/endpoint.js';
import { SMS_READERS, SMS_SENDERS, SMS_VIEWERS } from './model/roles.js';
import { hints } from './messages.js';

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
      health: Type.Enum(['up', 'down', 'unknown', 'disabled', 'standby']),
      problem: nullable(Type.String()),
      waiting: Type.Integer(),
      oldestWallMs: nullable(Type.Number()),
      lastCallback: Type.Optional(
        Type.Object({ source: Type.String(), wallMs: Type.Number(), hasEarlierToken: Type.Boolean() }),
      ),
      unreadable: Type.Optional(
        Type.Integer({ description: 'Malformed SMPP messages since the node started.' }),
      ),
    }),
  ),
});

export const SMS_API = {
  'GET /api/sms/settings': {
    summary:
      'Get the SMS settings and templates; only operators get the gateway, and nobody its secret or token',
    access: SMS_VIEWERS,
    response: Type.Object({
      version: Type.Integer(),
      settings: SmsSettingsSchema,
      hasSecret: Type.Boolean(),
      hasPortalKey: Type.Optional(Type.Boolean()),
      callback: Type.Object({
        token: Type.Enum(['none', 'exposed', 'secret']),
        earlierTokens: Type.Integer(),
      }),
    }),
  },
  'POST /api/sms/settings': {
    summary: "Replace the SMS settings; an omitted secret is kept unless the gateway's address changes",
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(SmsSettingsSchema),
    response: Done,
  },
  'POST /api/sms/callback-token': {
    summary:
      "Create a token for an HTTP gateway's callbacks; it is shown once, and the earlier ones stay valid",
    access: OPERATOR_ROLES,
    response: Type.Object({ token: Type.String() }),
  },
  'DELETE /api/sms/callback-token/earlier': {
    summary: 'Retire every callback token but the newest',
    access: OPERATOR_ROLES,
    response: Done,
  },
  'GET /api/sms/status': {
    summary: "Get the gateway's state on every node, and the message counts of the last 24 hours",
    access: [...SMS_VIEWERS, 'integration'],
    response: Type.Object({
      nodes: Type.Array(NodeStatus),
      counts: Type.Record(Type.String(), Type.Integer()),
    }),
  },
  'POST /api/sms/test': {
    summary: 'Send a test message at once, and return the answer of the gateway',
    access: OPERATOR_ROLES,
    body: Type.Object(DRAFT, strict),
    response: Type.Object({
      state: Type.Enum(['sent', 'failed', 'unknown']),
      problem: nullable(Type.String()),
    }),
  },
  'POST /api/sms/messages': {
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
  },
  'POST /api/sms/messages/search': {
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
  },
  'GET /api/sms/messages/:id': {
    summary: 'Read the text of a message; audited',
    access: SMS_READERS,
    params: IdParams,
    response: Type.Object({ text: Type.String() }),
  },
  'DELETE /api/sms/messages/:id': {
    summary: 'Cancel a message if it is still waiting',
    access: SMS_SENDERS,
    params: IdParams,
    response: Done,
  },
  'POST /api/sms/opt-outs/search': {
    summary: 'List up to 200 numbers that have opted out, most recent first',
    access: SMS_VIEWERS,
    body: Type.Object({ number: Type.Optional(number) }, strict),
    response: frozen(
      Type.Array(Type.Object({ number: Type.String(), by: nullable(Type.String()), wallMs: Type.Number() })),
    ),
  },
  'POST /api/sms/opt-outs': {
    summary: "Record a patient's wish to opt out or in",
    access: SMS_SENDERS,
    body: Type.Object({ number, isOptedOut: Type.Boolean({ description: hints.optOut.en }) }, strict),
    response: Done,
  },
  'GET /api/sms/callback': {
    summary:
      'For an HTTP gateway: report a reply (from, text and optionally id) or a receipt (id and status)',
    access: 'public',
    query: Type.Object({
      token: Type.String({ minLength: 1, maxLength: 100 }),
      id: Type.Optional(Type.String({ minLength: 1, maxLength: 100 })),
      status: Type.Optional(Type.String({ minLength: 1, maxLength: 40 })),
      from: Type.Optional(number),
      text: Type.Optional(Type.String({ maxLength: 2000 })),
    }),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SMS_API> {}
}
