/** A call's transcript, as call control sends it to the agent's page and to the recorder. */
import {
  array,
  boolean,
  integer,
  object,
  oneOf,
  optional,
  string,
  text,
  type Schema,
} from '../base/params.js';

/** `negated`: a keyword that the speaker denies, as in 没有胸痛. */
export const MARK_KINDS = ['emergency', 'intent', 'negated'] as const;

export const transcriptLine = object({
  /** The ID of the utterance. */
  id: text(128),
  speaker: oneOf('caller', 'agent'),
  startWallMs: integer(0),
  durationMs: integer(1),
  text: string,
  /** The keywords, as offsets into `text` in UTF-16 code units. `end` is exclusive. */
  marks: array(object({ start: integer(0), end: integer(0), kind: oneOf(...MARK_KINDS) })),
  /** The speaker said something that was not recognised, because of overload or a failure. `text` is empty. */
  isSkipped: optional(boolean),
});

export type TranscriptLine = typeof transcriptLine extends Schema<infer Line> ? Line : never;

export interface LiveTranscript {
  /** In order of recognition. */
  readonly lines: readonly TranscriptLine[];
  /** The disposition code that the caller's words suggest. */
  readonly disposition?: string;
}
