/** What callers hear, and recordings of the hospital in its place. */
import Type, { type Static } from 'typebox';
import { RUNS_SITE } from '../../auth/model/roles.js';
import { Done, nullable, strict, VIEWERS, type Endpoint } from '../../http/endpoint.js';

export const PromptView = Type.Object({
  language: Type.String(),
  name: Type.String(),
  /** What the built-in one says; empty for music. */
  text: Type.String(),
  bytes: Type.Integer(),
  ms: Type.Integer(),
  /** Null: the built-in one is heard. */
  recording: nullable(Type.Object({ by: Type.String(), wallMs: Type.Number() })),
});
export type PromptView = Static<typeof PromptView>;

const params = Type.Object(
  {
    language: Type.String({ pattern: '^[A-Za-z-]{2,10}$', description: 'Give a language or "music".' }),
    name: Type.String({ pattern: '^[A-Za-z0-9-]{1,64}$', description: 'Give the name of a prompt.' }),
  },
  strict,
);
/** Two minutes as the relay plays them, and the head of the file. */
const WAV_BYTES_MAX = 1_921_000;

export const PROMPTS_API = {
  'GET /api/prompts': { summary: 'What callers hear', access: VIEWERS, response: Type.Array(PromptView) },
  'GET /api/prompts/:language/:name': {
    summary: 'One prompt as WAV, as it is heard now',
    access: VIEWERS,
    params,
    response: Type.String(),
    produces: 'audio/wav',
  },
  'POST /api/prompts/:language/:name': {
    summary: 'Let a recording be heard in place of a prompt: WAV, 8 kHz, one channel, 16 bit, at most 120 s',
    access: RUNS_SITE,
    params,
    consumes: 'audio/wav',
    bodyBytesMax: WAV_BYTES_MAX,
    body: Type.Unsafe<Uint8Array>({ description: 'Send the file as audio/wav.' }),
    response: Done,
  },
  'DELETE /api/prompts/:language/:name': {
    summary: 'Let the built-in prompt be heard again',
    access: RUNS_SITE,
    params,
    response: Done,
  },
  'GET /api/peer/recordings/:sha256': {
    summary: 'A recording, for the panel of another node',
    access: 'peer',
    params: Type.Object(
      { sha256: Type.String({ pattern: '^[0-9a-f]{64}$', description: 'Give the SHA-256 in hexadecimal.' }) },
      strict,
    ),
    response: Type.Object({ base64: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;
