/** API contract for alerts: their history, acknowledgement and delivery channels. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { Done, VIEWERS_AND_API_CLIENTS, type Endpoint } from '#web-admin/http/endpoint.js';
import { ALERT_ACKNOWLEDGERS, CHANNEL_VIEWERS } from './model/roles.js';

const Severity = Type.Enum(['critical', 'warning'], { description: 'Choose critical or warning.' });

/** Why a message was not accepted. `kind` has a text `alertProblem.<kind>`. */
const ProblemView = Type.Object({
  kind: Type.Enum(['connection', 'timeout', 'tls', 'login', 'rejected', 'partial', 'secret', 'node']),
  detail: Type.String(),
});

const AlertView = frozen(
  Type.Object({
    alertId: Type.String(),
    code: Type.String(),
    severity: Severity,
    params: Type.Record(Type.String(), Type.String()),
    raisedBy: Type.String({ description: 'The node that raised the alert.' }),
    raisedWallMs: Type.Number(),
    clearedWallMs: nullable(Type.Number()),
    acknowledgement: nullable(Type.Object({ by: Type.String(), wallMs: Type.Number(), note: Type.String() })),
    deliveries: Type.Array(
      Type.Object({
        channelId: Type.String(),
        channelName: Type.String(),
        event: Type.Enum(['critical', 'warning', 'cleared']),
        attempts: Type.Integer(),
        wallMs: Type.Number({ description: 'Time of the last attempt.' }),
        problem: nullable(ProblemView),
      }),
    ),
  }),
);

export type Alert = Static<typeof AlertView>;
export type Delivery = Alert['deliveries'][number];
export type DeliveryProblem = Static<typeof ProblemView>;

const address = (description: string) =>
  Type.String({ pattern: '^[\\w.+=-]+@[A-Za-z0-9.-]+$', maxLength: 200, description });

const COMMON_FIELDS = {
  name: Type.String({ pattern: '\\S', maxLength: 60, description: 'Enter a name for the channel.' }),
  kind: Type.Enum(['email', 'sms', 'webhook', 'wecom', 'dingtalk'], {
    description: 'Choose a channel type.',
  }),
  language: Type.Enum(['zh', 'en'], { description: 'Choose the language of the messages.' }),
  severity: Severity,
  isEnabled: Type.Boolean({ description: 'Choose whether the channel is enabled.' }),
};

const PUBLIC_SETTINGS = {
  host: Type.Optional(
    Type.String({
      pattern: '^[A-Za-z0-9.-]+$',
      maxLength: 253,
      description: "Enter the mail server's host name or IP address, without a port.",
    }),
  ),
  port: Type.Optional(
    Type.Integer({ minimum: 1, maximum: 65_535, description: "Enter the mail server's port, such as 587." }),
  ),
  security: Type.Optional(
    Type.Enum(['starttls', 'tls', 'none'], { description: 'Choose STARTTLS, TLS or no encryption.' }),
  ),
  username: Type.Optional(text(200, 'Enter the user name for the mail server, or leave it empty.')),
  from: Type.Optional(address("Enter the sender's e-mail address.")),
  to: Type.Optional(
    Type.Array(address('Enter 1 to 20 e-mail addresses.'), {
      minItems: 1,
      maxItems: 20,
      description: 'Enter 1 to 20 e-mail addresses.',
    }),
  ),
  numbers: Type.Optional(
    Type.Array(Type.String({ pattern: '^\\+?\\d{8,15}$', description: 'Enter 1 to 20 mobile numbers.' }), {
      minItems: 1,
      maxItems: 20,
      description: 'Enter 1 to 20 mobile numbers.',
    }),
  ),
  caCertificate: Type.Optional(text(8000, 'Paste a certificate in PEM format, or leave it empty.')),
};

export const ChannelInput = Type.Object(
  {
    ...COMMON_FIELDS,
    ...PUBLIC_SETTINGS,
    password: Type.Optional(text(200, 'Enter the password for this mail server and user name.')),
    url: Type.Optional(
      text(1000, 'Enter an address that starts with https:// or http://, without a user name.'),
    ),
    secret: Type.Optional(
      text(200, 'Enter a signing secret of at least 16 characters, the same as at the receiver.', 16),
    ),
  },
  strict,
);

export type ChannelInput = Static<typeof ChannelInput>;

/** The fields that are stored without encryption. */
export interface ChannelSummary extends Pick<ChannelInput, keyof typeof COMMON_FIELDS> {
  readonly channelId: string;
  readonly updatedWallMs: number;
}

const ChannelView = Type.Object({
  channelId: Type.String(),
  ...COMMON_FIELDS,
  ...PUBLIC_SETTINGS,
  /** The rest of a webhook's address often contains a key. */
  origin: Type.Optional(Type.String()),
  pending: Type.Integer(),
  problem: nullable(ProblemView),
  lastSentWallMs: nullable(Type.Number()),
});

export type ChannelView = Static<typeof ChannelView>;

const AlertQuery = Type.Object(
  {
    text: Type.Optional(text(100, 'Enter up to 100 characters to search for.')),
    severity: Type.Optional(Severity),
    from: Type.Optional(Type.Integer({ minimum: 0 })),
    to: Type.Optional(Type.Integer({ minimum: 0 })),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 500 })),
  },
  strict,
);

export type AlertQuery = Static<typeof AlertQuery>;

const ChannelParams = Type.Object({ channelId: Type.String({ maxLength: 64 }) });
const TestResult = Type.Object({ nodeId: Type.String(), problem: nullable(ProblemView) });

const PeerAlerts = Type.Object({
  /** False while the panel is starting and cannot send. */
  isReady: Type.Boolean(),
  revision: Type.String(),
  /** Empty if the requester already has this revision. */
  alerts: Type.Array(AlertView),
});

export type PeerAlerts = Static<typeof PeerAlerts>;

export const ALERTS_API = {
  'GET /api/alerts': {
    summary: 'Search the alert history by the time raised, newest first',
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    query: AlertQuery,
    response: Type.Array(AlertView),
  },
  'GET /api/alerts/open': {
    summary: 'List the alerts that have not cleared',
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    response: Type.Array(AlertView),
  },
  'POST /api/alerts/:alertId/acknowledgement': {
    summary: 'Acknowledge an alert; works without a quorum',
    access: ALERT_ACKNOWLEDGERS,
    priority: 'essential',
    params: Type.Object({ alertId: Type.String({ maxLength: 64 }) }),
    body: Type.Object({ note: Type.Optional(text(200, 'Enter a note of up to 200 characters.', 0)) }, strict),
    response: Done,
  },
  'GET /api/alert-channels': {
    summary: 'List the alert channels, without their secrets',
    access: CHANNEL_VIEWERS,
    response: Type.Array(ChannelView),
  },
  'POST /api/alert-channels': {
    summary: 'Add an alert channel',
    access: OPERATOR_ROLES,
    body: ChannelInput,
    response: Type.Object({ channelId: Type.String() }),
  },
  'POST /api/alert-channels/:channelId': {
    summary: 'Replace an alert channel; omitted secrets are kept',
    access: OPERATOR_ROLES,
    params: ChannelParams,
    body: ChannelInput,
    response: Done,
  },
  'DELETE /api/alert-channels/:channelId': {
    summary: 'Delete an alert channel',
    access: OPERATOR_ROLES,
    params: ChannelParams,
    response: Done,
  },
  'POST /api/alert-channels/:channelId/test': {
    summary: 'Send a test message from every node',
    access: OPERATOR_ROLES,
    params: ChannelParams,
    response: Type.Array(TestResult),
  },
  'GET /api/peer/alerts': {
    summary: "Get this node's recent alerts (node to node)",
    access: 'peer',
    query: Type.Object({ known: Type.String({ maxLength: 64 }) }),
    response: PeerAlerts,
  },
  'POST /api/peer/alert-channels/:channelId/test': {
    summary: 'Send a test message from this node (node to node)',
    access: 'peer',
    params: ChannelParams,
    response: TestResult,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof ALERTS_API> {}
}
