/** Shared schemas for alerts: their history, acknowledgement and delivery channels. */
import Type, { type Static } from 'typebox';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

const Severity = Type.Enum(['critical', 'warning'], { description: hints.severity.en });

/** Why a message was not accepted. `kind` has a text `alertProblem.<kind>`. */
export const ProblemView = Type.Object({
  kind: Type.Enum([
    'connection',
    'timeout',
    'tls',
    'login',
    'rejected',
    'template',
    'keyword',
    'source',
    'signature',
    'rate',
    'partial',
    'secret',
    'node',
  ]),
  detail: Type.String(),
});

export const AlertView = frozen(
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
  name: Type.String({ pattern: '\\S', maxLength: 60, description: hints.channelName.en }),
  kind: Type.Enum(['email', 'sms', 'webhook', 'wecom', 'dingtalk'], {
    description: hints.channelType.en,
  }),
  language: Type.Enum(['zh', 'en'], { description: hints.channelLanguage.en }),
  severity: Severity,
  sendsApprovals: Type.Optional(flag),
  /** The channel then gets only the new and the overdue tickets of this department. */
  department: Type.Optional(text(64, requestHints.listedValue.en)),
  isEnabled: Type.Boolean({ description: hints.channelEnabled.en }),
};

const PUBLIC_SETTINGS = {
  host: Type.Optional(
    Type.String({
      pattern: '^[A-Za-z0-9.-]+$',
      maxLength: 253,
      description: hints.mailHost.en,
    }),
  ),
  port: Type.Optional(Type.Integer({ minimum: 1, maximum: 65_535, description: hints.mailPort.en })),
  security: Type.Optional(Type.Enum(['starttls', 'tls', 'none'], { description: hints.mailEncryption.en })),
  username: Type.Optional(text(200, hints.mailUser.en)),
  from: Type.Optional(address(hints.mailSender.en)),
  to: Type.Optional(
    Type.Array(address(requestHints.mailRecipients.en), {
      minItems: 1,
      maxItems: 20,
      description: requestHints.mailRecipients.en,
    }),
  ),
  numbers: Type.Optional(
    Type.Array(Type.String({ pattern: '^\\+?\\d{8,15}$', description: hints.mobileNumbers.en }), {
      minItems: 1,
      maxItems: 20,
      description: hints.mobileNumbers.en,
    }),
  ),
  caCertificate: Type.Optional(text(8000, requestHints.optionalCertificate.en)),
};

export const ChannelInput = Type.Object(
  {
    ...COMMON_FIELDS,
    ...PUBLIC_SETTINGS,
    password: Type.Optional(text(200, hints.mailPassword.en)),
    url: Type.Optional(text(1000, hints.webhookUrl.en)),
    secret: Type.Optional(text(200, hints.webhookSecret.en, 16)),
  },
  strict,
);

export type ChannelInput = Static<typeof ChannelInput>;

/** The fields that are stored without encryption. */
export interface ChannelSummary extends Pick<ChannelInput, keyof typeof COMMON_FIELDS> {
  readonly channelId: string;
  readonly updatedWallMs: number;
}

export const ChannelView = Type.Object({
  channelId: Type.String(),
  revision: Type.String(),
  ...COMMON_FIELDS,
  ...PUBLIC_SETTINGS,
  /** The rest of a webhook's address often contains a key. */
  origin: Type.Optional(Type.String()),
  pending: Type.Integer(),
  problem: nullable(ProblemView),
  lastSentWallMs: nullable(Type.Number()),
});

export type ChannelView = Static<typeof ChannelView>;

export const AlertQuery = Type.Object(
  {
    text: Type.Optional(text(100, hints.searchText.en)),
    severity: Type.Optional(Severity),
    from: Type.Optional(Type.Integer({ minimum: 0 })),
    to: Type.Optional(Type.Integer({ minimum: 0 })),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 500 })),
  },
  strict,
);

export type AlertQuery = Static<typeof AlertQuery>;

export const PeerAlerts = Type.Object({
  /** False while the panel is starting and cannot send. */
  isReady: Type.Boolean(),
  revision: Type.String(),
  /** Empty if the requester already has this revision. */
  alerts: Type.Array(AlertView),
});

export type PeerAlerts = Static<typeof PeerAlerts>;
