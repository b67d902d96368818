/**
 * The contract of the speech process (docs/developer/speech.md). Call control says which RTP streams to recognise, and
 * subscribes to the results. The process runs only where speech is enabled.
 *
 * Spoken text is patient data. It must not reach a log, a CDR, the audit log, a metric or Redis.
 */
import { method } from '../base/contract.js';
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
import type { Heard } from '../rules/speech/model/heard.js';

/**
 * In the order in which they are served under overload.
 * - `waiting`: a caller in the IVR or in a queue, to whom no person is listening.
 * - `caller`: the patient's side of a conversation.
 * - `agent`: the agent's side of a conversation, which only the transcript needs.
 */
export const SPEECH_PRIORITIES = ['waiting', 'caller', 'agent'] as const;
export type SpeechPriority = (typeof SPEECH_PRIORITIES)[number];

/** `agent` is a party on a seat. `caller` is any other party, even one whom the agent has dialled. */
export type Speaker = 'caller' | 'agent';

/** A party has begun to speak. An utterance with the same ID follows, unless the speech process fails. */
export interface SpeechStart {
  /** Unique across nodes and restarts. */
  readonly id: string;
  readonly callId: string;
  readonly legId: string;
  readonly speaker: Speaker;
  /** The priority of the stream when the speech began. */
  readonly priority: SpeechPriority;
  readonly startWallMs: number;
}

/** What one party said between two pauses. Longer speech is cut into utterances of a few seconds. */
export interface Utterance extends SpeechStart, Heard {
  readonly endWallMs: number;
  /** Why the audio was not recognised. The text is then empty. */
  readonly skipped?: 'overload' | 'failed';
}

export type SpeechEvent =
  | ({ readonly kind: 'started' } & SpeechStart)
  | ({ readonly kind: 'utterance' } & Utterance);

export interface SpeechEvents {
  /** The value of `after` for the next request. */
  readonly cursor: string;
  /** A change of its `state` ends the wait. */
  readonly status: SpeechStatus;
  readonly events: readonly SpeechEvent[];
}

/** Counts since the process started. */
export interface SpeechCounts {
  readonly recognised: number;
  /** Utterances that were dropped because the recogniser was overloaded. */
  readonly skipped: number;
  readonly skippedAudioMs: number;
  /** Utterances for which the recogniser returned an error. */
  readonly failed: number;
}

export interface SpeechStatus {
  /** `failed`: the model cannot be loaded or the FunASR server does not answer; `problem` has the reason. */
  readonly state: 'loading' | 'ready' | 'failed';
  readonly problem?: string;
  readonly engine: 'local' | 'funasr';
  /** The name of the model, or the URL of the FunASR server. */
  readonly model: string;
  /** What tells speech from other sound. */
  readonly detector?: 'silero' | 'level';
  readonly startedWallMs: number;
  readonly streams: Readonly<Record<SpeechPriority, number>>;
  /** The share of the last minute, from 0 to 1, during which the recogniser was busy. */
  readonly load: number;
  /** Utterances that are waiting for the recogniser. */
  readonly backlog: number;
  readonly counts: Readonly<Record<SpeechPriority, SpeechCounts>>;
  readonly lastSkippedWallMs?: number;
  readonly rssBytes: number;
}

/** How long `listen` waits for an event. The client's deadline must be longer. */
export const SPEECH_LISTEN_MS = 10_000;

const speechStream = object({
  callId: text(64),
  legId: text(80),
  speaker: oneOf<Speaker>('caller', 'agent'),
  priority: oneOf(...SPEECH_PRIORITIES),
  /** The source of the RTP copy, which carries PCMA or PCMU. */
  address: text(15),
  port: integer(1),
  /** The replies that the open question expects, the likeliest first. None may be a yes. */
  expected: optional(array(string)),
  /** The callee of an automated call. It counts as `waiting`, but is served after every incoming caller. */
  isCallee: optional(boolean),
});

export type SpeechStream = typeof speechStream extends Schema<infer Stream> ? Stream : never;

/** Twelve seconds of A-law in base64. */
export const TEST_AUDIO_LENGTH_MAX = 128_000;

export const SPEECH_CONTRACT = {
  /**
   * Replaces the set of streams. Idempotent.
   * @param keywords The phrases that every caller's speech is searched for, the most important first. Absent if they have not changed.
   */
  sync: method({ streams: array(speechStream), keywords: optional(array(string)) }).returns<null>(),
  /**
   * Hears A-law audio in base64 as if a waiting caller had said it, but at the lowest priority.
   * @throws SPEECH_TEST_SKIPPED
   */
  recognise: method({ audio: text(TEST_AUDIO_LENGTH_MAX) }).returns<{ readonly text: string }>(),
  /**
   * Returns the events after a cursor, waiting for one if there is none. It returns at once without `after`, and with
   * the cursor of a previous process. Events are kept for 30 s.
   */
  listen: method({ after: optional(text(64)) }).returns<SpeechEvents>(),
};

export type SpeechContract = typeof SPEECH_CONTRACT;
