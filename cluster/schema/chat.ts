/**
 * Schema of the web chat's settings. They are edited in the panel and kept in the store. A field's `description` is the
 * fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { strict } from './fields.js';

const ORIGIN = '^https?://[A-Za-z0-9.-]+(:\\d{1,5})?/?$';
const ORIGIN_FIX = 'Enter an address without a path, such as https://www.hospital.example.';
const PROXY_FIX = 'Enter up to 20 IPv4 addresses of reverse proxies.';

function inBothLanguages(maxLength: number, description: string) {
  const text = Type.String({ pattern: '\\S', maxLength, description });
  return Type.Object({ zh: text, en: text }, { ...strict, description });
}

export const ChatSettingsSchema = Type.Object(
  {
    /** While it is false, the widget is hidden and no chat starts. Open chats continue. */
    isEnabled: Type.Boolean({ description: 'Choose whether web chat is enabled.' }),
    /** Where patients' browsers reach the public listener. */
    publicUrl: Type.Optional(Type.String({ pattern: ORIGIN, maxLength: 200, description: ORIGIN_FIX })),
    /** The websites that may embed the widget. */
    allowedOrigins: Type.Array(Type.String({ pattern: ORIGIN, maxLength: 200, description: ORIGIN_FIX }), {
      maxItems: 20,
      description: 'Enter up to 20 websites.',
    }),
    /** For requests from these, the rate limits apply to the last address in X-Forwarded-For. */
    trustedProxies: Type.Array(Type.String({ maxLength: 15, description: PROXY_FIX }), {
      maxItems: 20,
      description: PROXY_FIX,
    }),
    title: inBothLanguages(40, 'Enter a title of at most 40 characters.'),
    greeting: inBothLanguages(300, 'Enter a greeting of at most 300 characters.'),
    colour: Type.String({ pattern: '^#[0-9a-fA-F]{6}$', description: 'Enter a colour such as #0b6b74.' }),
    /** Whether the bot offers appointments and report status. They also need SMS and a HIS interface. */
    hasLookups: Type.Boolean({ description: 'Choose whether the bot offers personal lookups.' }),
    /** An SMS template with the variable `{code}`. Without it, the code is sent as free text. */
    codeTemplateId: Type.Optional(
      Type.String({ minLength: 1, maxLength: 32, description: 'Choose an existing template.' }),
    ),
    openChatsMax: Type.Integer({ minimum: 1, maximum: 2000, description: 'Enter a number from 1 to 2000.' }),
    /** For chats and SMS conversations, counted from the last message. */
    retentionDays: Type.Integer({
      minimum: 1,
      maximum: 36_500,
      description: 'Enter a number of days from 1 to 36500.',
    }),
  },
  strict,
);

export type ChatSettings = Static<typeof ChatSettingsSchema>;
