/** Interface to the audio prompts: the built-in ones and the custom recordings that replace them. */

export interface PromptName {
  /** The prompt's folder: `zh-CN`, `en` or `music`. */
  readonly language: string;
  readonly name: string;
}

export interface PromptInfo extends PromptName {
  /** The wording of the built-in prompt; empty for music on hold. */
  readonly text: string;
  readonly bytes: number;
  readonly ms: number;
  /** The custom recording, or null if the built-in prompt is played. */
  readonly recording: { readonly by: string; readonly wallMs: number } | null;
}

export interface PromptsPort {
  list(): Promise<readonly PromptInfo[]>;
  /** Returns the audio that this node plays, or undefined if there is no such prompt. */
  find(prompt: PromptName): Promise<Buffer | undefined>;
  /**
   * Replaces a prompt with a recording. On failure the previous prompt stays in use.
   * @throws PROMPT_BAD_WAV, PANEL_NOT_FOUND or a store error.
   */
  replace(prompt: PromptName, wav: Buffer, by: string): Promise<void>;
  /**
   * Restores the built-in prompt.
   * @throws A store error.
   */
  reset(prompt: PromptName, by: string): Promise<void>;
  /** Returns a recording by its hash, for the panel of another node. */
  findRecording(sha256: string): Promise<Buffer | undefined>;
  /** Prompts, such as `zh-CN/greeting`, whose recording this node has not fetched yet. */
  readonly awaited: readonly string[];
}
