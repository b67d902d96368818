/**
 * Schemas of consent templates and of the signing settings, which are edited in the panel and kept in the store. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { CONSENT_KINDS, SIGNING_PROVIDERS } from './consent-types.js';
import { count, names, strict } from './fields.js';

const optionalText = (maxLength: number, description: string) =>
  Type.Optional(Type.String({ minLength: 1, maxLength, description }));

const shortText = optionalText(200, 'Enter at most 200 characters.');
const smsTemplate = optionalText(64, 'Choose an existing template.');
const certificates = optionalText(65_536, 'Paste one or more certificates in PEM format.');

const url = (description: string) =>
  Type.String({ pattern: '^https?://[^\\s#@]+$', maxLength: 200, description });

const title = Type.String({
  pattern: '\\S',
  maxLength: 100,
  description: 'Enter a title of at most 100 characters.',
});
const body = Type.String({
  pattern: '\\S',
  maxLength: 8000,
  description: 'Enter a text of at most 8,000 characters.',
});

export const ConsentTextSchema = Type.Object(
  {
    kind: Type.Enum(CONSENT_KINDS, { description: 'Choose the type of the form.' }),
    titles: Type.Object(
      { zh: title, en: title },
      { ...strict, description: 'Enter the title in both languages.' },
    ),
    texts: Type.Object(
      { zh: body, en: body },
      { ...strict, description: 'Enter the text in both languages.' },
    ),
  },
  strict,
);

export const ConsentSettingsSchema = Type.Object(
  {
    /** The legal name that the forms show. */
    hospital: Type.Object(names.properties, {
      ...strict,
      description: "Enter the hospital's name in both languages.",
    }),
    publicUrl: url('Enter the address of the public listener, such as https://chat.example.org.'),
    validHours: count(1, 168),
    signTemplateId: smsTemplate,
    receiptTemplateId: smsTemplate,
    codeTemplateId: smsTemplate,
    provider: Type.Enum(SIGNING_PROVIDERS, { description: 'Choose a signing provider.' }),
    /** The module is code, so it must be in a folder that only root can write. */
    module: Type.Optional(
      Type.String({
        pattern: '^/(usr|opt)(/[\\w+-][\\w.+-]*)+$',
        maxLength: 200,
        description: 'Enter the path of a PKCS#11 module below /usr or /opt.',
      }),
    ),
    tokenLabel: shortText,
    keyLabel: shortText,
    /** The certificate of the PKCS#11 key, followed by those of the intermediate CAs. */
    certificates,
    serviceUrl: Type.Optional(
      url('Enter the https address of the CSC API, such as https://ca.example/csc/v1.'),
    ),
    credentialId: shortText,
    username: shortText,
    /** Without a user name, it is sent as a bearer token. */
    password: optionalText(4096, 'Enter at most 4,096 characters.'),
    pin: shortText,
    /** Only the demo provider works without it. */
    timeStampUrl: Type.Optional(url('Enter the address of an RFC 3161 time-stamp service.')),
    timeStampUsername: shortText,
    timeStampPassword: shortText,
    /** The root CAs of the signing certificate and of the time-stamp service. */
    trustedRoots: certificates,
    /** For the TLS connections to both services, if the system does not trust their CAs. */
    caCertificate: certificates,
  },
  strict,
);

export type ConsentText = Static<typeof ConsentTextSchema>;
export type ConsentSettings = Static<typeof ConsentSettingsSchema>;
