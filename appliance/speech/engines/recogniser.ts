/** What the speech process needs from a recognition engine. */
export interface Recogniser {
  /** How many utterances it can work on at once. */
  readonly concurrency: number;
  /**
   * @param samples One utterance at 16 kHz, from -1 to 1.
   * @param hotwords The most important first.
   * @throws An error whose message contains nothing that was said.
   */
  recognise(samples: Float32Array, hotwords: readonly string[]): Promise<string>;
}
