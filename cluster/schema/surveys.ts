/**
 * Schema of the settings for the links of surveys after a call. They are kept, encrypted, in the store. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { count, strict } from './fields.js';
import { requestHints } from '../base/request-hints.js';
import { configHints } from './hints.js';

const LinksSchema = Type.Object(
  {
    isOutside: Type.Boolean({ description: configHints.surveyHosting.en }),
    /** The public address of the chat listener, or the hospital's address at the outside service. */
    url: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s?#@]+$',
        maxLength: 200,
        description: configHints.surveyUrl.en,
      }),
    ),
    key: Type.Optional(
      Type.String({
        pattern: '^[!-~]{20,100}$',
        description: configHints.surveyAccessKey.en,
      }),
    ),
    caCertificate: Type.Optional(
      Type.String({
        maxLength: 16_384,
        description: requestHints.optionalCertificate.en,
      }),
    ),
    templateId: Type.Optional(
      Type.String({ minLength: 1, maxLength: 64, description: requestHints.existingTemplate.en }),
    ),
    fromHour: count(0, 23),
    toHour: count(1, 24),
  },
  { ...strict, description: configHints.surveyLinks.en },
);

export const SurveySettingsSchema = Type.Object({ links: LinksSchema }, strict);

export type SurveySettings = Static<typeof SurveySettingsSchema>;
