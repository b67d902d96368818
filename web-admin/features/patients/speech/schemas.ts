/** Shared schemas for live transcripts, and for the state and quality of speech recognition. */
import Type, { type Static } from 'typebox';
import { nullable, type Frozen } from '#appliance/business/base/schemas.js';
import { SPEECH_PRIORITIES } from '#cluster/contracts/speech.js';
import { TranscriptLineView } from '../../recording/recordings/schemas.js';

const count = (description: string) => Type.Number({ description });

export const LiveTranscriptView = Type.Object({
  lines: Type.Array(TranscriptLineView),
  cursor: nullable(
    Type.String({ description: 'The value of `after` for the next request; null if unchanged.' }),
  ),
  disposition: nullable(
    Type.String({ description: "The disposition code that the caller's words suggest." }),
  ),
});
export type LiveTranscriptView = Frozen<Static<typeof LiveTranscriptView>>;

export const SpeechNodeView = Type.Object({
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
      lacksDetector: Type.Boolean({ description: 'The model was installed without a voice detector.' }),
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

export const LoadSample = Type.Object({
  wallMs: Type.Number(),
  loads: Type.Record(Type.String(), Type.Number(), { description: 'The peak load, by node.' }),
  skipped: Type.Object(
    { waiting: Type.Number(), caller: Type.Number(), agent: Type.Number() },
    { description: 'Utterances that were skipped or failed, on all nodes.' },
  ),
});
export type LoadSample = Frozen<Static<typeof LoadSample>>;

const PackView = Type.Object({
  id: Type.String(),
  bytes: Type.Number(),
  models: Type.Array(
    Type.Object({
      part: Type.Enum(['recogniser', 'encoder']),
      name: Type.String(),
      licence: Type.String(),
    }),
  ),
});

export const PackProgress = Type.Object({
  id: Type.String(),
  state: Type.Enum(['waiting', 'copying', 'testing', 'installed', 'failed'], {
    description: 'waiting: no node that can be reached has the pack.',
  }),
  percent: Type.Number(),
  code: Type.Optional(Type.String({ description: 'The error code of a failure.' })),
  problem: Type.Optional(Type.String()),
});
export type PackProgress = Frozen<Static<typeof PackProgress>>;

export const SpeechPackView = Type.Object({
  pack: nullable(PackView),
  isUnsigned: Type.Boolean({
    description: 'No release key has signed the pack. It came with the image or an earlier release.',
  }),
  isDeclined: Type.Boolean(),
  nodes: Type.Array(Type.Object({ nodeId: Type.String(), progress: nullable(PackProgress) })),
  offers: Type.Array(Type.Object({ origin: Type.Enum(['uploaded', 'bundled']), pack: PackView })),
  installation: nullable(PackProgress),
});
export type SpeechPackView = Frozen<Static<typeof SpeechPackView>>;

export const SpeechTestView = Type.Object({
  nodeId: Type.String(),
  result: nullable(Type.Object({ heard: Type.String(), isEmergency: Type.Boolean(), ms: Type.Number() })),
});
export type SpeechTestView = Frozen<Static<typeof SpeechTestView>>;

export const ClipTestView = Type.Object({
  nodeId: Type.String(),
  model: nullable(Type.String({ description: "The node's model, or the URL of its FunASR server." })),
  result: nullable(
    Type.Object({
      heard: Type.String(),
      ms: count('The time that the recognition took.'),
      audioMs: count('The length of the clip.'),
      score: Type.Object({
        characters: count('In the given text, without punctuation.'),
        characterErrors: count('Characters that were added, left out or replaced.'),
        keywords: count('Configured phrases in the given text.'),
        keywordsFound: Type.Number(),
        falseKeywords: count('Configured phrases that were heard but not said.'),
        emergencies: count('1 if the given text is an emergency.'),
        emergenciesFound: count('1 if that was escalated, or the caller would be asked about it.'),
        falseEmergencies: count('1 if a routine text was heard as an emergency.'),
      }),
    }),
  ),
});
export type ClipTestView = Frozen<Static<typeof ClipTestView>>;
