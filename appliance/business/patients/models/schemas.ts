/** The settings of the hospital's own models (docs/administrator/speech.md). */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { filled, flag, strict, text } from '../../base/schemas.js';
import { modelHints } from './model/hints.js';

/** A turn has five seconds, and the dialogue keeps half of them for the HIS. */
const DEADLINE_MS = { min: 200, max: 2000 };

const SERVER = {
  url: Type.String({
    pattern: '^https?://[^\\s?#@]+$',
    maxLength: 200,
    description: modelHints.serverUrl.en,
  }),
  model: filled(100, modelHints.modelName.en),
  apiKey: Type.Optional(
    Type.String({ pattern: '^[!-~]+$', maxLength: 500, description: modelHints.apiKey.en }),
  ),
  caCertificate: Type.Optional(text(16_384, requestHints.optionalCertificate.en)),
};

const asServer = { ...strict, description: modelHints.server.en };

const LanguageServer = Type.Object(SERVER, asServer);
export type ModelServer = Static<typeof LanguageServer>;

const voiceName = Type.Optional(filled(100, modelHints.voiceName.en));
const VoiceServer = Type.Object({ ...SERVER, chineseVoice: voiceName, englishVoice: voiceName }, asServer);
export type VoiceServer = Static<typeof VoiceServer>;

export const ModelSettings = Type.Object(
  {
    language: Type.Optional(LanguageServer),
    voice: Type.Optional(VoiceServer),
    uses: Type.Object(
      { understanding: flag, notes: flag, voice: flag },
      { ...strict, description: modelHints.uses.en },
    ),
    understandingDeadlineMs: Type.Integer({
      minimum: DEADLINE_MS.min,
      maximum: DEADLINE_MS.max,
      description: fillHint(requestHints.numberRange, DEADLINE_MS),
    }),
  },
  strict,
);
export type ModelSettings = Static<typeof ModelSettings>;
export type ModelUse = keyof ModelSettings['uses'];

export const ModelSettingsView = Type.Object({
  version: Type.Integer(),
  settings: ModelSettings,
  hasKey: Type.Object({ language: Type.Boolean(), voice: Type.Boolean() }),
});
export type ModelSettingsView = Static<typeof ModelSettingsView>;

export const ModelTest = Type.Object({
  durationMs: Type.Number(),
  /** The invented sentence or call that was sent. */
  input: Type.String(),
  /** False if the server has answered in the right form, but wrongly. */
  isCorrect: Type.Boolean(),
  /** The command, or the draft note. */
  output: Type.String(),
  /** A WAV file in base64 for each voice. */
  audio: Type.Array(Type.String()),
});
export type ModelTest = Static<typeof ModelTest>;
