/**
 * Recordings in the place of built-in prompts (docs/adr/0020). Which one is heard stands in the store, as a small document;
 * the sound itself goes from panel to panel. A node plays a recording once it has all of it, and until then what it played
 * before. What is here is played with no store and no panel.
 */
import { createHash } from 'node:crypto';
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import { LastingTrouble } from '../../../cluster/base/persistent-error-log.js';
import type { Log } from '../../../cluster/base/log.js';
import type { ConfigurationDocumentsPort } from '../../../cluster/store/config/config-versions-port.js';
import { readWav, wavLengthMs, writeWav } from '../../../ops/prompts/wav.js';
import { panelErrors } from '../../errors.js';
import type { PromptFolder } from './prompt-folder.js';
import type { PromptInfo, PromptName, PromptsPort } from './prompt-port.js';
import type { RecordingFolderPort } from './recording-folder.js';

interface Recording {
  readonly sha256: string;
  readonly bytes: number;
  readonly by: string;
  readonly wallMs: number;
}

/** By `zh-CN/greeting`. */
type Recordings = Readonly<Record<string, Recording>>;

export interface PromptBookOptions {
  readonly builtIn: Pick<PromptFolder, 'list' | 'find'>;
  readonly folder: RecordingFolderPort;
  readonly documents: Pick<ConfigurationDocumentsPort, 'findActive' | 'change'>;
  /** Of another panel of the site, whichever has it. Undefined: none. */
  readonly fetch: (sha256: string) => Promise<Buffer | undefined>;
  readonly clock: Clock;
  readonly log: Log;
}

const KIND = 'prompts';
const LOOK_EVERY_MS = 1000;
const REACH_MS_MAX = 1500;
const REACH_AGAIN_MS = 50;
/** Somebody may be about to name it in the store, or be heard with it. */
const UNUSED_MS = 600_000;

const keyOf = ({ language, name }: PromptName): string => `${language}/${name}`;
const sha256Of = (wav: Buffer): string => createHash('sha256').update(wav).digest('hex');

export class PromptBook implements PromptsPort {
  readonly #options: PromptBookOptions;
  #version = 0;
  #recordings: Recordings = {};
  /** What is played here. */
  #index: Readonly<Record<string, string>> = {};
  #awaited: readonly string[] = [];
  #timer: Timer | undefined;
  #isStopped = false;
  #isFailing = false;
  readonly #trouble: LastingTrouble;
  /** One look at a time. */
  #looking: Promise<void> = Promise.resolve();

  constructor(options: PromptBookOptions) {
    this.#options = options;
    this.#trouble = new LastingTrouble(options.clock);
  }

  async start(): Promise<void> {
    this.#index = await this.#options.folder.readIndex();
    void this.#follow();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  get awaited(): readonly string[] {
    return this.#awaited;
  }

  async list(): Promise<readonly PromptInfo[]> {
    const prompts = await this.#options.builtIn.list();
    return prompts.map((prompt) => {
      const recording = this.#recordings[keyOf(prompt)];
      if (recording === undefined) return prompt;
      const { bytes, by, wallMs } = recording;
      return { ...prompt, bytes, ms: wavLengthMs(bytes), recording: { by, wallMs } };
    });
  }

  async find(prompt: PromptName): Promise<Buffer | undefined> {
    const { folder, builtIn } = this.#options;
    const sha256 = this.#index[keyOf(prompt)];
    const recorded = sha256 === undefined ? undefined : await folder.find(sha256);
    return recorded ?? builtIn.find(prompt);
  }

  async replace(prompt: PromptName, given: Buffer, by: string): Promise<void> {
    const { builtIn, folder, clock } = this.#options;
    if ((await builtIn.find(prompt)) === undefined)
      throw panelErrors.PANEL_NOT_FOUND({ what: 'prompt', id: keyOf(prompt) });
    const wav = writeWav(readWav(given));
    const sha256 = sha256Of(wav);
    await folder.put(sha256, wav);
    const recording = { sha256, bytes: wav.length, by, wallMs: Math.floor(clock.wallMs()) };
    await this.#change((before) => ({ ...before, [keyOf(prompt)]: recording }), by);
  }

  async reset(prompt: PromptName, by: string): Promise<void> {
    const key = keyOf(prompt);
    await this.#change(
      (before) => Object.fromEntries(Object.entries(before).filter(([one]) => one !== key)),
      by,
    );
  }

  findRecording(sha256: string): Promise<Buffer | undefined> {
    return this.#options.folder.find(sha256);
  }

  /** Brings this node to what the store says, as far as it can. Never rejects. */
  look(): Promise<void> {
    this.#looking = this.#looking.then(async () => {
      try {
        await this.#look();
        this.#isFailing = false;
        this.#trouble.end();
      } catch (error) {
        if (this.#trouble.isDue())
          this.#options.log.warn({ err: error }, 'recordings of prompts are not followed');
        this.#isFailing = true;
      }
    });
    return this.#looking;
  }

  async #follow(): Promise<void> {
    await this.look();
    if (this.#isStopped) return;
    this.#timer = this.#options.clock.schedule(LOOK_EVERY_MS, () => void this.#follow());
  }

  async #change(change: (before: Recordings) => Recordings, by: string): Promise<void> {
    const { documents, clock } = this.#options;
    const { version } = await documents.change(
      KIND,
      (json) => JSON.stringify(change(readRecordings(json))),
      by,
    );
    // This node's copy of the store is a moment behind, and whoever has changed it looks now.
    const untilMs = clock.monotonicMs() + REACH_MS_MAX;
    for (;;) {
      await this.look();
      if (this.#version === version || this.#isFailing || clock.monotonicMs() >= untilMs) return;
      await clock.sleep(REACH_AGAIN_MS);
    }
  }

  async #look(): Promise<void> {
    const { documents, folder, log } = this.#options;
    const active = await documents.findActive(KIND);
    // A store that is empty, or not there yet, takes no recording away.
    if (active === undefined) return;
    this.#version = active.version;
    this.#recordings = readRecordings(active.json);
    const here = new Set(await folder.list());
    const wanted = Object.entries(this.#recordings);
    for (const { sha256 } of Object.values(this.#recordings))
      if (!here.has(sha256) && (await this.#fetch(sha256))) here.add(sha256);
    this.#awaited = wanted.flatMap(([key, { sha256 }]) => (here.has(sha256) ? [] : [key]));
    const index = Object.fromEntries(
      wanted.flatMap(([key, { sha256 }]) => {
        const played = here.has(sha256) ? sha256 : this.#index[key];
        return played !== undefined && here.has(played) ? [[key, played]] : [];
      }),
    );
    if (JSON.stringify(index) !== JSON.stringify(this.#index)) {
      await folder.writeIndex(index);
      this.#index = index;
      log.info({ recordings: Object.keys(index).length }, 'callers hear these recordings from now on');
    }
    await this.#tidy(here);
  }

  /** @returns whether it is here now */
  async #fetch(sha256: string): Promise<boolean> {
    const wav = await this.#options.fetch(sha256);
    if (wav === undefined || sha256Of(wav) !== sha256) return false;
    await this.#options.folder.put(sha256, wav);
    return true;
  }

  async #tidy(here: ReadonlySet<string>): Promise<void> {
    const { folder, clock } = this.#options;
    const used = new Set([
      ...Object.values(this.#index),
      ...Object.values(this.#recordings).map(({ sha256 }) => sha256),
    ]);
    for (const sha256 of here)
      if (!used.has(sha256) && clock.wallMs() - (await folder.cameAtMs(sha256)) > UNUSED_MS)
        await folder.remove(sha256);
  }
}

function readRecordings(json: string | undefined): Recordings {
  return json === undefined ? {} : (JSON.parse(json) as Recordings);
}
