/** API contract for live transcripts, and for the state and quality of speech recognition. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { KeywordQuality } from '#appliance/business/patients/speech/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { SPEECH_PRIORITIES } from '#cluster/contracts/speech.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { SPEECH_VIEWERS } from './model/roles.js';
import { TranscriptLineView } from '../../recording/recordings/api.js';
import { hints } from './messages.js';

const count = (description: string) => Type.Number({ description });

const LiveTranscriptView = Type.Object({
  lines: Type.Array(TranscriptLineView),
  cursor: nullable(
    Type.String({ description: 'The value of `after` for the next request; null if unchanged.' }),
  ),
  disposition: nullable(
    Type.String({ description: "The disposition code that the caller's words suggest." }),
  ),
});
export type LiveTranscriptView = Frozen<Static<typeof LiveTranscriptView>>;

const SpeechNodeView = Type.Object({
  nodeId: Type.String(),
  location: Type.String(),
  state: Type.Enum(['ready', 'loading', 'failed', 'off', 'unknown'], {
    description: "off: speech is not enabled on the node. unknown: the node's call control does not respond.",
  }),
  problem: nullable(Type.String()),
  recogniser: nullable(
    Type.Object({
      engine: Type.Enum(['local', 'funasr']),
      model: Type.String(),
      startedWallMs: Type.Number(),
      load: count('The share of the last minute, from 0 to 1, during which it was busy.'),
      backlog: count('Utterances that wait for it.'),
      rssBytes: Type.Number(),
      priorities: Type.Array(
        Type.Object({
          priority: Type.Enum([...SPEECH_PRIORITIES]),
          streams: count('Parties that are being listened to.'),
          recognised: count('Utterances since it started.'),
          skipped: count('Utterances dropped under overload since it started.'),
          failed: count('Utterances for which it returned an error since it started.'),
        }),
        { description: 'In the order in which they are served.' },
      ),
    }),
  ),
});
export type SpeechNodeView = Frozen<Static<typeof SpeechNodeView>>;

const LoadSample = Type.Object({
  wallMs: Type.Number(),
  loads: Type.Record(Type.String(), Type.Number(), { description: 'The peak load, by node.' }),
  skipped: Type.Object(
    { waiting: Type.Number(), caller: Type.Number(), agent: Type.Number() },
    { description: 'Utterances that were skipped or failed, on all nodes.' },
  ),
});
export type LoadSample = Frozen<Static<typeof LoadSample>>;

export const SPEECH_API = {
  'GET /api/calls/:callId/transcript': {
    summary: 'Get the live transcript of the call that this agent has answered, until wrap-up ends',
    // The other roles that take calls can link any agent to their own account.
    access: ['agent'],
    priority: 'interactive',
    params: Type.Object({ callId: text(64, requestHints.callId.en) }, strict),
    query: Type.Object({ after: Type.Optional(text(128, hints.cursor.en)) }, strict),
    response: frozen(LiveTranscriptView),
  },
  'GET /api/speech': {
    summary:
      "Get each node's speech recognition, and its load in the last 24 hours or since this panel started",
    access: SPEECH_VIEWERS,
    response: frozen(Type.Object({ nodes: Type.Array(SpeechNodeView), history: Type.Array(LoadSample) })),
  },
  'GET /api/speech/keywords': {
    summary: "Get the hits of spoken emergency keywords in the last days, in the hospital's time zone",
    access: SPEECH_VIEWERS,
    query: Type.Object(
      {
        days: Type.Integer({
          minimum: 1,
          maximum: 90,
          default: 7,
          description: fillHint(requestHints.numberRange, { min: 1, max: 90 }),
        }),
      },
      strict,
    ),
    response: frozen(KeywordQuality),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SPEECH_API> {}
}
