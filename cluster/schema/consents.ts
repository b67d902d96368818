/**
 * Schemas of consent templates and of the signing settings, which are edited in the panel and kept in the store. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { CONSENT_KINDS, SIGNING_PROVIDERS } from './consent-types.js';
import { count, names, strict } from './fields.js';
import { requestHints } from '../base/request-hints.js';
import { configHints } from './hints.js';

const optionalText = (maxLength: number, description: string) =>
  Type.Optional(Type.String({ minLength: 1, maxLength, description }));

const shortText = optionalText(200, requestHints.text200.en);
const smsTemplate = optionalText(64, requestHints.existingTemplate.en);
const certificates = optionalText(65_536, configHints.certificates.en);

const url = (description: string) =>
  Type.String({ pattern: '^https?://[^\\s#@]+$', maxLength: 200, description });

const title = Type.String({
  pattern: '\\S',
  maxLength: 100,
  description: configHints.consentTitle.en,
});
const body = Type.String({
  pattern: '\\S',
  maxLength: 8000,
  description: configHints.consentText.en,
});

export const ConsentTextSchema = Type.Object(
  {
    kind: Type.Enum(CONSENT_KINDS, { description: configHints.consentType.en }),
    titles: Type.Object({ zh: title, en: title }, { ...strict, description: configHints.consentTitles.en }),
    texts: Type.Object({ zh: body, en: body }, { ...strict, description: configHints.consentTexts.en }),
  },
  strict,
);

export const ConsentSettingsSchema = Type.Object(
  {
    /** The legal name that the forms show. */
    hospital: Type.Object(names.properties, {
      ...strict,
      description: configHints.hospitalNames.en,
    }),
    publicUrl: url(configHints.consentUrl.en),
    validHours: count(1, 168),
    signTemplateId: smsTemplate,
    receiptTemplateId: smsTemplate,
    codeTemplateId: smsTemplate,
    provider: Type.Enum(SIGNING_PROVIDERS, { description: configHints.signingProvider.en }),
    /** The module is code, so it must be in a folder that only root can write. */
    module: Type.Optional(
      Type.String({
        pattern: '^/(usr|opt)(/[\\w+-][\\w.+-]*)+$',
        maxLength: 200,
        description: configHints.pkcs11Module.en,
      }),
    ),
    tokenLabel: shortText,
    keyLabel: shortText,
    /** The certificate of the PKCS#11 key, followed by those of the intermediate CAs. */
    certificates,
    serviceUrl: Type.Optional(url(configHints.cscUrl.en)),
    credentialId: shortText,
    username: shortText,
    /** Without a user name, it is sent as a bearer token. */
    password: optionalText(4096, configHints.text4096.en),
    pin: shortText,
    /** Only the demo provider works without it. */
    timeStampUrl: Type.Optional(url(configHints.timeStampUrl.en)),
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
