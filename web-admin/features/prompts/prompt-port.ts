/** What callers hear: prompts that are part of the product, and recordings of the hospital in their place. */

export interface PromptName {
  /** A folder: `zh-CN`, `en`, `music`. */
  readonly language: string;
  readonly name: string;
}

export interface PromptInfo extends PromptName {
  /** What the built-in one says; empty for music. */
  readonly text: string;
  readonly bytes: number;
  readonly ms: number;
  /** Null: the built-in one is heard. */
  readonly recording: { readonly by: string; readonly wallMs: number } | null;
}

export interface PromptsPort {
  list(): Promise<readonly PromptInfo[]>;
  /** As it is heard at this node. Undefined: there is no such prompt. */
  find(prompt: PromptName): Promise<Buffer | undefined>;
  /** @throws PROMPT_BAD_WAV, PANEL_NOT_FOUND, and what the store throws: then the one before is still heard */
  replace(prompt: PromptName, wav: Buffer, by: string): Promise<void>;
  /** The built-in one is heard again. @throws what the store throws */
  reset(prompt: PromptName, by: string): Promise<void>;
  /** For the panel of another node. */
  findRecording(sha256: string): Promise<Buffer | undefined>;
  /** `zh-CN/greeting`: recordings that shall be heard and have not come to this node yet. */
  readonly awaited: readonly string[];
}
