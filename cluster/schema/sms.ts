/**
 * Schema of the SMS settings. They are edited in the panel and kept, encrypted, in the store. A field's `description` is
 * the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { strict } from './fields.js';

const text = (maxLength: number, description: string) =>
  Type.String({ minLength: 1, maxLength, description });

const ascii = (maxLength: number, description: string) =>
  Type.Optional(Type.String({ pattern: '^[!-~]+$', maxLength, description }));

const SOURCES_FIX = 'Enter up to 32 IPv4 addresses, or networks no larger than 10.20.0.0/24.';
const PREFIXES_FIX = 'Enter up to 50 country codes or longer prefixes, such as +852.';

const recipients = Type.Optional(
  Type.Integer({ minimum: 1, maximum: 100_000, description: 'Enter a number from 1 to 100000.' }),
);

const GatewaySchema = Type.Object(
  {
    kind: Type.Enum(['smpp', 'http', 'aliyun', 'tencent'], { description: 'Choose a gateway type.' }),
    /** SMPP only. */
    host: Type.Optional(
      Type.String({
        pattern: '^[A-Za-z0-9.-]+$',
        maxLength: 253,
        description: "Enter the SMS centre's host name or IP address, without a port.",
      }),
    ),
    port: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: 65_535,
        description: "Enter the SMS centre's port, such as 2775.",
      }),
    ),
    isTls: Type.Optional(Type.Boolean({ description: 'Choose whether the connection uses TLS.' })),
    systemType: ascii(12, 'Enter the system type from the provider, or leave it empty.'),
    /** SMPP's system ID, Aliyun's AccessKey ID or Tencent Cloud's SecretId. */
    account: ascii(128, 'Enter the account name or key ID from the provider.'),
    /** The password or secret key. It is never returned. */
    secret: ascii(
      256,
      'Enter the password or secret key. It must be entered again when the address changes.',
    ),
    /** The number that recipients see. */
    sender: ascii(20, 'Enter the sending number from the provider, or leave it empty.'),
    /** Whether numbers of the hospital's country are sent with the country code. */
    hasCountryCode: Type.Optional(Type.Boolean({ description: 'Choose the number format.' })),
    /** For `http` it may contain placeholders. For a cloud provider it replaces the public endpoint. */
    url: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s/?#@{}]+([/?][^\\s#]*)?$',
        maxLength: 1000,
        description: 'Enter a URL that starts with https:// or http://, without a user name.',
      }),
    ),
    /** With a body the request is a POST: JSON if it starts with a bracket, and otherwise a form. */
    body: Type.Optional(text(2000, 'Enter the request body, or leave it empty for a GET request.')),
    authorization: Type.Optional(
      Type.String({
        pattern: '^[ -~]+$',
        maxLength: 200,
        description: 'Enter the Authorization header, such as "Bearer {secret}", or leave it empty.',
      }),
    ),
    successText: Type.Optional(
      text(200, 'Enter the text that a successful response contains, or leave it empty.'),
    ),
    /** `http` only: the addresses from which callbacks are accepted. A wider network would include the staff's desks. */
    callbackSources: Type.Optional(
      Type.Array(
        Type.String({
          pattern:
            '^(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}(/(2[4-9]|3[0-2]))?$',
          description: SOURCES_FIX,
        }),
        { maxItems: 32, description: SOURCES_FIX },
      ),
    ),
    /** Tencent Cloud only. */
    appId: ascii(20, 'Enter the SDKAppID of the SMS application.'),
    region: ascii(30, 'Enter the region, such as ap-guangzhou.'),
    caCertificate: Type.Optional(text(8000, 'Paste a certificate in PEM format, or leave it empty.')),
  },
  { ...strict, description: 'Choose a gateway type.' },
);

const TemplateSchema = Type.Object(
  {
    id: Type.String({
      pattern: '^[a-z][A-Za-z0-9-]{0,31}$',
      description: 'Enter a unique ID of letters, digits and hyphens that starts with a lower-case letter.',
    }),
    name: text(60, 'Enter a name for the template.'),
    /** May contain variables, such as `{date}`. */
    text: text(500, 'Enter a text of at most 500 characters.'),
    /** Cloud providers send only the templates that they have approved. */
    providerId: ascii(64, "Enter the provider's template code, or leave it empty."),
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
        description: 'Enter a URL that starts with https:// and contains {token}.',
      }),
    ),
    /** Encrypts the token. It is never returned. */
    key: Type.Optional(
      Type.String({
        pattern: '^[0-9a-fA-F]{64}$',
        description:
          "Enter the portal's key of 64 hex digits. It must be entered again when the URL changes.",
      }),
    ),
    validMinutes: Type.Optional(
      Type.Integer({ minimum: 5, maximum: 1440, description: 'Enter a number from 5 to 1440.' }),
    ),
    templateId: Type.Optional(
      text(32, 'Choose a template that uses {link}, and no other variable than {minutes}.'),
    ),
  },
  { ...strict, description: 'Enter a URL that starts with https:// and contains {token}.' },
);

export const SmsSettingsSchema = Type.Object(
  {
    /** While it is false, new messages are refused and waiting ones are not sent. */
    isEnabled: Type.Boolean({ description: 'Choose whether SMS is enabled.' }),
    gateway: GatewaySchema,
    /** The registered sender name, which starts each message in 【】. */
    signature: Type.Optional(text(20, 'Enter the registered sender name, without brackets.')),
    /** For the whole site. A long message counts once. */
    perSecond: Type.Integer({ minimum: 1, maximum: 500, description: 'Enter a number from 1 to 500.' }),
    perNumberPerDay: Type.Integer({ minimum: 1, maximum: 100, description: 'Enter a number from 1 to 100.' }),
    /** The numbers that one user may write to in 24 hours. If omitted, the saved limit stays. */
    recipientsPerUser: recipients,
    /** Likewise for an API key's free text. The settings of release 1.1 have no limit. */
    freeTextRecipientsPerKey: recipients,
    /** The numbers outside the hospital's country that get SMS. */
    foreignPrefixes: Type.Optional(
      Type.Array(Type.String({ pattern: '^\\+[1-9]\\d{0,14}$', description: PREFIXES_FIX }), {
        maxItems: 50,
        description: PREFIXES_FIX,
      }),
    ),
    reportPortal: Type.Optional(ReportPortalSchema),
    templates: Type.Array(TemplateSchema, { maxItems: 100, description: 'Keep at most 100 templates.' }),
  },
  strict,
);

export type SmsSettings = Static<typeof SmsSettingsSchema>;
export type SmsGatewaySettings = SmsSettings['gateway'];
