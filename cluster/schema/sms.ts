/**
 * Schema of the SMS settings. They are edited in the panel and kept, encrypted, in the store. A field's `description` is
 * the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { strict } from './fields.js';
import { configHints } from './hints.js';
import { requestHints } from '../base/request-hints.js';

const text = (maxLength: number, description: string) =>
  Type.String({ minLength: 1, maxLength, description });

const ascii = (maxLength: number, description: string) =>
  Type.Optional(Type.String({ pattern: '^[!-~]+$', maxLength, description }));

const recipients = Type.Optional(
  Type.Integer({ minimum: 1, maximum: 100_000, description: configHints.upTo100000.en }),
);

const queueName = Type.Optional(
  Type.String({ pattern: '^[A-Za-z0-9-]{1,120}$', description: configHints.smsQueue.en }),
);

const parameterName = Type.Optional(
  Type.String({ pattern: '^[A-Za-z][A-Za-z0-9_-]{0,39}$', description: configHints.smsParameterName.en }),
);

const GatewaySchema = Type.Object(
  {
    kind: Type.Enum(['smpp', 'http', 'aliyun', 'tencent', 'mas', 'cmpp2', 'cmpp3'], {
      description: configHints.smsGatewayType.en,
    }),
    /** SMPP and CMPP. */
    host: Type.Optional(
      Type.String({
        pattern: '^[A-Za-z0-9.-]+$',
        maxLength: 253,
        description: configHints.smppHost.en,
      }),
    ),
    port: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: 65_535,
        description: configHints.smppPort.en,
      }),
    ),
    isTls: Type.Optional(Type.Boolean({ description: configHints.smppTls.en })),
    systemType: ascii(12, configHints.smppSystemType.en),
    /** SMPP's system ID, Aliyun's AccessKey ID or Tencent Cloud's SecretId. */
    account: ascii(128, configHints.smsAccount.en),
    /** The password or secret key. It is never returned. */
    secret: ascii(256, configHints.smsSecret.en),
    /** The number that recipients see. */
    sender: ascii(20, configHints.smsSender.en),
    /** Whether numbers of the hospital's country are sent with the country code. */
    hasCountryCode: Type.Optional(Type.Boolean({ description: configHints.smsNumberFormat.en })),
    /** For `http` it may contain placeholders. For a cloud provider it replaces the public endpoint. */
    url: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s/?#@{}]+([/?][^\\s#]*)?$',
        maxLength: 1000,
        description: configHints.interfaceUrl.en,
      }),
    ),
    /** With a body the request is a POST: JSON if it starts with a bracket, and otherwise a form. */
    body: Type.Optional(text(2000, configHints.smsRequestBody.en)),
    authorization: Type.Optional(
      Type.String({
        pattern: '^[ -~]+$',
        maxLength: 200,
        description: configHints.smsAuthorization.en,
      }),
    ),
    successText: Type.Optional(text(200, configHints.smsSuccessText.en)),
    /** `http` only: where its response has the ID that its receipts name, if that is not Wardline's own. */
    responseIdName: parameterName,
    /** `http` only: the parameters of its callbacks. The defaults are `from`, `text`, `id`, `id` and `status`. */
    replyFromName: parameterName,
    replyTextName: parameterName,
    replyIdName: parameterName,
    receiptIdName: parameterName,
    receiptStatusName: parameterName,
    /** `http` only: values of the status, separated by commas. They replace Kannel's numbers. */
    deliveredStatus: Type.Optional(text(200, configHints.smsStatusValues.en)),
    failedStatus: Type.Optional(text(200, configHints.smsStatusValues.en)),
    /** The addresses from which callbacks are accepted. A wider network would include the staff's desks. */
    callbackSources: Type.Optional(
      Type.Array(
        Type.String({
          pattern:
            '^(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}(/(2[4-9]|3[0-2]))?$',
          description: configHints.smsCallbackSources.en,
        }),
        { maxItems: 32, description: configHints.smsCallbackSources.en },
      ),
    ),
    /** Aliyun and Tencent Cloud: replies and receipts are fetched, and no callback is accepted. */
    isFetched: Type.Optional(Type.Boolean({ description: configHints.smsFetched.en })),
    /** Aliyun's queues for SmsUp and SmsReport. */
    replyQueue: queueName,
    receiptQueue: queueName,
    /** Aliyun and Tencent Cloud: the characters of one variable, if the account has another limit than a new one. */
    valueLengthMax: Type.Optional(
      Type.Integer({ minimum: 1, maximum: 500, description: requestHints.upTo500.en }),
    ),
    /** Tencent Cloud only. */
    appId: ascii(20, configHints.smsAppId.en),
    region: ascii(30, configHints.smsRegion.en),
    /** 云MAS's `ecName`, `sign` and `addSerial`. */
    enterpriseName: Type.Optional(text(100, configHints.smsEnterpriseName.en)),
    signCode: ascii(64, configHints.smsSignCode.en),
    extension: Type.Optional(
      Type.String({ pattern: '^[0-9]{1,12}$', description: configHints.smsExtension.en }),
    ),
    /** CMPP's `Service_Id` and `Msg_src`. The latter defaults to the account. */
    serviceId: ascii(10, configHints.smsServiceId.en),
    enterpriseCode: ascii(6, configHints.smsEnterpriseCode.en),
    /** The provider passes on no replies for this account, although its protocol could. */
    isOneWay: Type.Optional(Type.Boolean({ description: configHints.smsOneWay.en })),
    caCertificate: Type.Optional(text(8000, requestHints.optionalCertificate.en)),
  },
  { ...strict, description: configHints.smsGatewayType.en },
);

const TemplateSchema = Type.Object(
  {
    id: Type.String({
      pattern: '^[a-z][A-Za-z0-9-]{0,31}$',
      description: configHints.smsTemplateId.en,
    }),
    name: text(60, configHints.smsTemplateName.en),
    /** May contain variables, such as `{date}`. */
    text: text(500, configHints.smsTemplateText.en),
    /** Cloud providers send only the templates that they have approved. */
    providerId: ascii(64, configHints.smsProviderTemplate.en),
  },
  strict,
);

/** Without a URL, callers cannot get the link. */
const ReportPortalSchema = Type.Object(
  {
    url: Type.Optional(
      Type.String({
        pattern: '^https://[^\\s/?#@{}]+[/?#][^\\s{}]*\\{token\\}[^\\s{}]*$',
        maxLength: 200,
        description: configHints.portalUrl.en,
      }),
    ),
    /** Encrypts the token. It is never returned. */
    key: Type.Optional(
      Type.String({
        pattern: '^[0-9a-fA-F]{64}$',
        description: configHints.portalKey.en,
      }),
    ),
    validMinutes: Type.Optional(
      Type.Integer({ minimum: 5, maximum: 1440, description: configHints.portalMinutes.en }),
    ),
    templateId: Type.Optional(text(32, configHints.portalTemplate.en)),
  },
  { ...strict, description: configHints.portalUrl.en },
);

export const SmsSettingsSchema = Type.Object(
  {
    /** While it is false, new messages are refused and waiting ones are not sent. */
    isEnabled: Type.Boolean({ description: configHints.smsEnabled.en }),
    gateway: GatewaySchema,
    /** The registered sender name, which starts each message in 【】. */
    signature: Type.Optional(text(20, configHints.smsSignature.en)),
    /** For the whole site. A long message counts once. */
    perSecond: Type.Integer({ minimum: 1, maximum: 500, description: requestHints.upTo500.en }),
    perNumberPerDay: Type.Integer({ minimum: 1, maximum: 100, description: configHints.upTo100.en }),
    /** The numbers that one user may write to in 24 hours. If omitted, the saved limit stays. */
    recipientsPerUser: recipients,
    /** Likewise for an API key's free text. Older settings have no limit. */
    freeTextRecipientsPerKey: recipients,
    /** The numbers outside the hospital's country that get SMS. */
    foreignPrefixes: Type.Optional(
      Type.Array(
        Type.String({ pattern: '^\\+[1-9]\\d{0,14}$', description: configHints.smsCountryCodes.en }),
        {
          maxItems: 50,
          description: configHints.smsCountryCodes.en,
        },
      ),
    ),
    reportPortal: Type.Optional(ReportPortalSchema),
    templates: Type.Array(TemplateSchema, { maxItems: 100, description: configHints.smsTemplates.en }),
  },
  strict,
);

export type SmsSettings = Static<typeof SmsSettingsSchema>;
export type SmsGatewaySettings = SmsSettings['gateway'];
