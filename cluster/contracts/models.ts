/** The methods of the business process for the hospital's own models (docs/administrator/speech.md). */
import { method } from '../base/contract.js';
import { oneOf, text } from '../base/params.js';

/** What one node has asked of a server since the settings were saved or its business process started. */
export interface ModelCounts {
  readonly answered: number;
  /** The requests for which the built-in way was used instead. */
  readonly failed: number;
  /** The median duration of the last hundred answers. */
  readonly medianMs: number | null;
  /** Null if the last request has succeeded. */
  readonly problem: string | null;
}

export interface ModelsStatus {
  readonly understanding: ModelCounts;
  readonly voice: ModelCounts;
}

/** Served to call control, which asks only in the background. */
export const VOICE_CONTRACT = {
  /** Returns the ID of each language's natural voice, or null for the built-in one. */
  naturalVoices: method({}).returns<{ readonly zh: string | null; readonly en: string | null }>(),
  /**
   * @returns An A-law WAV file, and the ID of the voice that has spoken it.
   * @throws MODEL_OFF, MODEL_BUSY, MODEL_FAILED, MODEL_BAD_REPLY
   */
  speakNaturally: method({ language: oneOf('zh', 'en'), text: text(200) }).returns<{
    readonly voiceId: string;
    readonly base64: string;
  }>(),
};

export type VoiceContract = typeof VOICE_CONTRACT;

/** The time that the speech server has for a value. */
export const VALUE_DEADLINE_MS = 10_000;
