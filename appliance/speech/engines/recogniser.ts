/** What the speech process needs from a recognition engine. */
import type { Heard } from '#cluster/rules/speech/model/heard.js';

/** The words to favour, the most important first. */
export interface Bias {
  readonly keywords: readonly string[];
  readonly expected: readonly string[];
}

export const NO_BIAS: Bias = { keywords: [], expected: [] };

export interface Recogniser {
  /** How many utterances it can work on at once. */
  readonly concurrency: number;
  /**
   * @param samples One utterance at 16 kHz, from -1 to 1.
   * @throws An error whose message contains nothing that was said.
   */
  recognise(samples: Float32Array, bias: Bias): Promise<Heard>;
}
