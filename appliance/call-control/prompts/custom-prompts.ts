/**
 * Tracks which custom recordings replace built-in prompts, from the index that this node's panel writes
 * (firmware-config/paths/panel-files.ts). The index is polled every second and never read on the call path.
 */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import type { PanelFiles } from '#firmware-config/paths/panel-files.js';

export interface CustomPromptsOptions {
  readonly files: Pick<PanelFiles, 'recordings' | 'recordingsIndex'>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 1000;

export class CustomPrompts {
  readonly #options: CustomPromptsOptions;
  #text = '';
  #index: ReadonlyMap<string, string> = new Map();
  readonly #stopping = new AbortController();

  private constructor(options: CustomPromptsOptions) {
    this.#options = options;
  }

  /** Loads the index before returning, so that the first caller already hears the custom recordings. */
  static async start(options: CustomPromptsOptions): Promise<CustomPrompts> {
    const recorded = new CustomPrompts(options);
    await recorded.#poll();
    every(POLL_INTERVAL_MS, { clock: options.clock, signal: recorded.#stopping.signal }, () =>
      recorded.#poll(),
    );
    return recorded;
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** Returns the file of the custom recording for a prompt such as `zh-CN/greeting`, if there is one. */
  find(prompt: string): string | undefined {
    return this.#index.get(prompt);
  }

  async #poll(): Promise<void> {
    const { files, log } = this.#options;
    // The index does not exist until a prompt has been replaced.
    const text = await readFile(files.recordingsIndex, 'utf8').catch(() => '{}');
    if (text === this.#text) return;
    this.#text = text;
    try {
      const index = Object.entries(JSON.parse(text) as Readonly<Record<string, string>>);
      this.#index = new Map(
        index.map(([prompt, sha256]) => [prompt, `${files.recordings}/${sha256}.wav`] as const),
      );
    } catch (error) {
      log.error({ err: error }, 'failed to read the list of custom prompts; keeping the previous list');
    }
  }
}
