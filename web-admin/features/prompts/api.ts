/** API contract for audio prompts and the custom recordings that replace them. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '../../auth/model/roles.js';
import { Done, nullable, strict, VIEWERS, type Endpoint } from '../../http/endpoint.js';

export const PromptView = Type.Object({
  language: Type.String(),
  name: Type.String(),
  /** The wording of the built-in prompt; empty for music on hold. */
  text: Type.String(),
  bytes: Type.Integer(),
  ms: Type.Integer(),
  /** The custom recording, or null if the built-in prompt is played. */
  recording: nullable(Type.Object({ by: Type.String(), wallMs: Type.Number() })),
});
export type PromptView = Static<typeof PromptView>;

const params = Type.Object(
  {
    language: Type.String({ pattern: '^[A-Za-z-]{2,10}$', description: 'Enter a language or "music".' }),
    name: Type.String({ pattern: '^[A-Za-z0-9-]{1,64}$', description: 'Enter a prompt name.' }),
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
    summary: 'Replace a prompt with a custom recording: WAV, 8 kHz, mono, 16-bit, at most 120 s',
    access: OPERATOR_ROLES,
    params,
    consumes: 'audio/wav',
    bodyBytesMax: WAV_BYTES_MAX,
    body: Type.Unsafe<Uint8Array>({ description: 'Send the file as audio/wav.' }),
    response: Done,
  },
  'DELETE /api/prompts/:language/:name': {
    summary: 'Restore the built-in prompt',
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
          description: 'Enter the SHA-256 hash in hexadecimal.',
        }),
      },
      strict,
    ),
    response: Type.Object({ base64: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;
