/**
 * Which recordings are heard in place of built-in prompts, as the panel of this node has written it down
 * (firmware-config/paths/panel-files.ts). Looked at each second, never while a caller waits for it.
 */
import { readFile } from 'node:fs/promises';
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { PanelFiles } from '../../../firmware-config/paths/panel-files.js';

export interface RecordedPromptsOptions {
  readonly files: Pick<PanelFiles, 'recordings' | 'recordingsIndex'>;
  readonly clock: Clock;
  readonly log: Log;
}

const LOOK_EVERY_MS = 1000;

export class RecordedPrompts {
  readonly #options: RecordedPromptsOptions;
  #text = '';
  #index: ReadonlyMap<string, string> = new Map();
  #isStopped = false;

  private constructor(options: RecordedPromptsOptions) {
    this.#options = options;
  }

  /** The next caller hears what is there now. */
  static async start(options: RecordedPromptsOptions): Promise<RecordedPrompts> {
    const recorded = new RecordedPrompts(options);
    await recorded.#look();
    void recorded.#follow();
    return recorded;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** @param prompt `zh-CN/greeting` @returns its file */
  find(prompt: string): string | undefined {
    return this.#index.get(prompt);
  }

  async #follow(): Promise<void> {
    while (!this.#isStopped) {
      await this.#options.clock.sleep(LOOK_EVERY_MS);
      await this.#look();
    }
  }

  async #look(): Promise<void> {
    const { files, log } = this.#options;
    // Nobody has replaced any yet.
    const text = await readFile(files.recordingsIndex, 'utf8').catch(() => '{}');
    if (text === this.#text) return;
    this.#text = text;
    try {
      const index = Object.entries(JSON.parse(text) as Readonly<Record<string, string>>);
      this.#index = new Map(
        index.map(([prompt, sha256]) => [prompt, `${files.recordings}/${sha256}.wav`] as const),
      );
    } catch (error) {
      log.error({ err: error }, 'the list of recorded prompts cannot be read: those from before are played');
    }
  }
}
