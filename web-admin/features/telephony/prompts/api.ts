/** API contract for audio prompts: the built-in ones, and those that the hospital types or uploads. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';
import { SPOKEN_LANGUAGES, TEXT_LENGTH_MAX } from './model/custom-prompt.js';
import { hints } from './messages.js';

export const PromptView = Type.Object({
  language: Type.String(),
  name: Type.String(),
  /** The typed text, or else the wording of the built-in prompt; empty if there is neither. */
  text: Type.String(),
  bytes: Type.Integer(),
  ms: Type.Integer(),
  /** The custom recording, or null if the built-in prompt is played. */
  recording: nullable(Type.Object({ by: Type.String(), wallMs: Type.Number(), isTyped: Type.Boolean() })),
});
export type PromptView = Static<typeof PromptView>;

/** How one character, number or punctuation mark of a text is read. */
const ReadingView = Type.Object({
  source: Type.String(),
  /** Pinyin with tone numbers. */
  reading: Type.String(),
  /** All readings of a character. */
  choices: Type.Array(Type.String()),
  isUnreadable: Type.Boolean(),
});
export type ReadingView = Static<typeof ReadingView>;

const PromptText = text(TEXT_LENGTH_MAX, hints.text.en);

const params = Type.Object(
  {
    language: Type.String({ pattern: '^[A-Za-z0-9-]{1,10}$', description: hints.promptLanguage.en }),
    name: Type.String({ pattern: '^[A-Za-z0-9-]{1,64}$', description: hints.promptName.en }),
  },
  strict,
);
/** Two minutes of audio in the format that rtpengine plays, plus the WAV header. */
const WAV_BYTES_MAX = 1_921_000;

export const PROMPTS_API = {
  'GET /api/prompts': { summary: 'List prompts', access: VIEWERS, response: Type.Array(PromptView) },
  'GET /api/prompts/:language/:name': {
    summary: 'Download the active audio of a prompt as WAV',
    access: VIEWERS,
    params,
    response: Type.String(),
    produces: 'audio/wav',
  },
  'POST /api/prompts/:language/:name': {
    summary:
      'Replace a prompt, or create one named custom-…, from a recording: WAV, 8 kHz, mono, 16-bit, at most 120 s',
    access: OPERATOR_ROLES,
    params,
    consumes: 'audio/wav',
    bodyBytesMax: WAV_BYTES_MAX,
    body: Type.Unsafe<Uint8Array>({ description: hints.wavFile.en }),
    response: Done,
  },
  'PUT /api/prompts/:language/:name': {
    summary: 'Replace a prompt, or create one named custom-…, from a text',
    access: OPERATOR_ROLES,
    params,
    body: Type.Object({ text: PromptText }, strict),
    response: Done,
  },
  'GET /api/character-readings': {
    summary:
      'List the Chinese characters by their most common reading, which phrases use to match homophones',
    access: VIEWERS,
    response: Type.Record(Type.String(), Type.String()),
  },
  'POST /api/prompt-previews': {
    summary: 'Speak a text without saving it, and list its readings',
    access: OPERATOR_ROLES,
    body: Type.Object(
      { language: Type.Enum(SPOKEN_LANGUAGES, { description: hints.voiceLanguage.en }), text: PromptText },
      strict,
    ),
    response: Type.Object({ base64: Type.String(), readings: Type.Array(ReadingView) }),
  },
  'DELETE /api/prompts/:language/:name': {
    summary: 'Restore the built-in prompt, or delete a custom prompt that no active flow uses',
    access: OPERATOR_ROLES,
    params,
    response: Done,
  },
  'GET /api/peer/recordings/:sha256': {
    summary: 'Download a custom recording (node to node)',
    access: 'peer',
    params: Type.Object(
      {
        sha256: Type.String({
          pattern: '^[0-9a-f]{64}$',
          description: requestHints.sha256.en,
        }),
      },
      strict,
    ),
    response: Type.Object({ base64: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof PROMPTS_API> {}
}
