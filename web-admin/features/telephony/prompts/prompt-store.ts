/**
 * Manages the recordings that replace built-in prompts or add to them (docs/adr/0024). A small configuration in the store says
 * which recording is active, and the audio is transferred between panels. A node keeps playing the previous prompt
 * until it has the complete recording. Playback needs neither the store nor the panel.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { hashedCollection, type FilePeers } from '#cluster/files/hashed-files.js';
import { pullFile } from '#cluster/files/replicate.js';
import { AGAIN, IDLE, JobRunner, type Changes } from '#cluster/jobs/job.js';
import type { ConfigVersionsPort, StoredConfig } from '#cluster/store/config/config-versions-port.js';
import { sayOf } from '#cluster/rules/flows/model/flow-steps.js';
import type { Flow } from '#cluster/rules/flows/model/flow-types.js';
import { allPrompts } from '#cluster/rules/speech/model/prompt-catalogue.js';
import { readWav, wavLengthMs, writeWav } from '#ops/prompts/wav.js';
import { panelErrors } from '#web-admin/errors.js';
import { findAnnouncedKey, keepsEmergencyKey } from '#cluster/rules/speech/model/emergency-key.js';
import type { FindVoice, NaturalPrompts, PromptText } from './natural-prompts.js';
import type { PromptView, VoiceProgress } from './schemas.js';
import {
  findSpokenLanguage,
  isCustomPrompt,
  SPOKEN_LANGUAGES,
  type SpokenLanguage,
} from './model/custom-prompt.js';
import type { PromptFolder } from './prompt-folder.js';
import type { PromptName, PromptsPort, SpokenText } from './prompt-port.js';
import type { RecordingFolderPort } from './recording-folder.js';

interface Recording {
  readonly sha256: string;
  readonly bytes: number;
  readonly by: string;
  readonly wallMs: number;
  /** The text of a typed prompt. */
  readonly text?: string | undefined;
  /** It replaces a prompt that names the emergency key, and names the key too. An older recording was not checked. */
  readonly namesKey?: true | undefined;
}

/** Keyed by prompt, such as `zh-CN/greeting`. */
type Recordings = Readonly<Record<string, Recording>>;

export interface PromptStoreOptions {
  readonly builtIn: Pick<PromptFolder, 'list' | 'find' | 'readCharacters'>;
  readonly speak: PromptsPort['speak'];
  readonly folder: RecordingFolderPort;
  readonly natural: Pick<NaturalPrompts, 'find' | 'update'>;
  readonly configVersions: Pick<ConfigVersionsPort, 'findActive' | 'findActiveAtLeader' | 'change'>;
  readonly peers: FilePeers;
  readonly clock: Clock;
  readonly log: Log;
}

const KIND = 'prompts';
/** Limits the disk space to 300 MB, and the size of each version in the store. */
const RECORDINGS_MAX = 300;
const REPLICA_TIMEOUT_MS = 1500;
const REPLICA_RETRY_MS = 50;
/** How long an unused recording is kept. It may be about to be referenced in the store, or still be playing. */
const UNUSED_MS = 600_000;

const keyOf = ({ language, name }: PromptName): string => `${language}/${name}`;

export class PromptStore implements PromptsPort {
  readonly #options: PromptStoreOptions;
  #version = 0;
  #recordings: Recordings = {};
  /** SHA-256 of the recording that this node plays for each prompt. */
  #index: Readonly<Record<string, string>> = {};
  #awaited: readonly string[] = [];
  readonly #runner: JobRunner;

  constructor(options: PromptStoreOptions) {
    this.#options = options;
    this.#runner = new JobRunner(options, {
      name: 'prompts',
      topics: ['config_versions'],
      pauseMs: 1000,
      run: () => this.#sync().then(() => (this.#awaited.length > 0 ? AGAIN : IDLE)),
    });
  }

  async start(changes: Changes): Promise<void> {
    this.#index = await this.#options.folder.readIndex();
    void this.#runner.follow(changes);
  }

  stop(): void {
    void this.#runner.stop();
  }

  get awaited(): readonly string[] {
    return this.#awaited;
  }

  async list(): Promise<readonly PromptView[]> {
    const custom = Object.keys(this.#recordings)
      .toSorted()
      .flatMap((key) => {
        const [language = '', name = ''] = key.split('/');
        return isCustomPrompt(name) ? { language, name, text: '', bytes: 0, ms: 0, recording: null } : [];
      });
    return [...custom, ...(await this.#options.builtIn.list())].map((prompt) => {
      const recording = this.#recordings[keyOf(prompt)];
      if (recording === undefined) return prompt;
      const { bytes, by, wallMs, text, namesKey = keepsEmergencyKey(prompt.name, text ?? '') } = recording;
      return {
        ...prompt,
        text: text ?? prompt.text,
        bytes,
        ms: wavLengthMs(bytes),
        recording: { by, wallMs, isTyped: text !== undefined },
        ...(namesKey ? {} : { mayLackEmergencyKey: true }),
      };
    });
  }

  speak(language: SpokenLanguage, text: string): Promise<SpokenText> {
    return this.#options.speak(language, text);
  }

  readCharacters(): Promise<Record<string, string>> {
    return this.#options.builtIn.readCharacters();
  }

  async find(prompt: PromptName): Promise<Buffer | undefined> {
    const { folder, builtIn, natural } = this.#options;
    const sha256 = this.#index[keyOf(prompt)];
    const recorded = sha256 === undefined ? undefined : await folder.find(sha256);
    return (await natural.find(sha256 ?? keyOf(prompt))) ?? recorded ?? builtIn.find(prompt);
  }

  async useNaturalVoice(findVoice: FindVoice, maySpeak: boolean): Promise<VoiceProgress> {
    const { configVersions, natural } = this.#options;
    const recordings = readRecordings((await configVersions.findActive(KIND))?.json);
    const typed = Object.entries(recordings).flatMap<PromptText>(([key, { sha256, text }]) =>
      text === undefined ? [] : { key: sha256, language: key.startsWith('en/') ? 'en' : 'zh', text },
    );
    const builtIn = Object.entries(allPrompts()).flatMap<PromptText>(([name, { zh, en }]) => [
      { key: `zh-CN/${name}`, language: 'zh', text: zh },
      { key: `en/${name}`, language: 'en', text: en },
    ]);
    return natural.update(
      [...typed, ...builtIn.filter(({ key }) => !(key in recordings))],
      findVoice,
      maySpeak,
    );
  }

  async replace(prompt: PromptName, given: Buffer, by: string, text?: string): Promise<void> {
    const { builtIn, folder, clock } = this.#options;
    const isCustom = isCustomPrompt(prompt.name) && findSpokenLanguage(prompt.language) !== undefined;
    if (!isCustom && (await builtIn.find(prompt)) === undefined)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'prompt', id: keyOf(prompt) });
    if (!(keyOf(prompt) in this.#recordings) && Object.keys(this.#recordings).length >= RECORDINGS_MAX)
      throw panelErrors.PANEL_TOO_MANY_PROMPTS({ count: RECORDINGS_MAX });
    const wav = writeWav(readWav(given));
    const sha256 = sha256Of(wav);
    await folder.put(sha256, wav);
    const namesKey = findAnnouncedKey(prompt.name) === undefined ? undefined : true;
    const recording: Recording = {
      sha256,
      bytes: wav.length,
      by,
      wallMs: Math.floor(clock.wallMs()),
      text,
      namesKey,
    };
    await this.#change((before) => ({ ...before, [keyOf(prompt)]: recording }), by);
  }

  async reset(prompt: PromptName, by: string): Promise<void> {
    const key = keyOf(prompt);
    const isInOtherLanguage = SPOKEN_LANGUAGES.some(
      (language) => language !== prompt.language && keyOf({ ...prompt, language }) in this.#recordings,
    );
    if (isCustomPrompt(prompt.name) && !isInOtherLanguage) await this.#refuseIfUsed(prompt.name);
    await this.#change(
      (before) => Object.fromEntries(Object.entries(before).filter(([one]) => one !== key)),
      by,
    );
  }

  findRecording(sha256: string): Promise<Buffer | undefined> {
    return this.#options.folder.find(sha256);
  }

  /** Synchronises this node's recordings with the store as far as possible. Never rejects. */
  sync(): Promise<void> {
    return this.#runner.run();
  }

  async #refuseIfUsed(name: string): Promise<void> {
    const active = await this.#options.configVersions.findActive('flows');
    if (active === undefined) return;
    const { flows } = JSON.parse(active.json) as { readonly flows: readonly Flow[] };
    for (const flow of flows)
      for (const step of flow.steps)
        if (sayOf(step).some((part) => part.kind === 'prompt' && part.prompt === name))
          throw panelErrors.PANEL_PROMPT_IN_USE({ prompt: name, flow: flow.id, step: step.id });
  }

  async #change(change: (before: Recordings) => Recordings, by: string): Promise<void> {
    const { configVersions, clock } = this.#options;
    const { version } = await configVersions.change(
      KIND,
      (json) => JSON.stringify(change(readRecordings(json))),
      by,
    );
    // The local replica of the store lags slightly. Wait for it, so that the user sees the change at once.
    const untilMs = clock.monotonicMs() + REPLICA_TIMEOUT_MS;
    for (;;) {
      await this.sync();
      if (
        this.#version === version ||
        this.#runner.findFailure() !== undefined ||
        clock.monotonicMs() >= untilMs
      )
        return;
      await clock.sleep(REPLICA_RETRY_MS);
    }
  }

  /** A replica that restarts without a leader shows its last snapshot, so only the leader can withdraw a recording. */
  async #findActive(): Promise<StoredConfig | undefined> {
    const { configVersions } = this.#options;
    const local = await configVersions.findActive(KIND);
    if (local === undefined) return undefined;
    const recordings = readRecordings(local.json);
    const keepsAll = Object.entries(this.#index).every(([key, sha256]) => recordings[key]?.sha256 === sha256);
    return keepsAll || local.version === this.#version ? local : configVersions.findActiveAtLeader(KIND);
  }

  async #sync(): Promise<void> {
    const { folder, log } = this.#options;
    const active = await this.#findActive();
    // An empty or uninitialised store must not remove any recording.
    if (active === undefined) return;
    this.#version = active.version;
    this.#recordings = readRecordings(active.json);
    const files = hashedCollection(folder, this.#options.peers);
    const here = new Set(await folder.list());
    const wanted = Object.entries(this.#recordings);
    for (const { sha256 } of Object.values(this.#recordings))
      if (!here.has(sha256) && (await pullFile(files, sha256))) here.add(sha256);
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
      log.info({ recordings: Object.keys(index).length }, 'custom prompt recordings updated');
    }
    await this.#removeUnused(here);
  }

  async #removeUnused(here: ReadonlySet<string>): Promise<void> {
    const { folder, clock } = this.#options;
    const used = new Set([
      ...Object.values(this.#index),
      ...Object.values(this.#recordings).map(({ sha256 }) => sha256),
    ]);
    for (const sha256 of here)
      if (!used.has(sha256) && clock.wallMs() - (await folder.storedAtMs(sha256)) > UNUSED_MS)
        await folder.remove(sha256);
  }
}

function readRecordings(json: string | undefined): Recordings {
  return json === undefined ? {} : (JSON.parse(json) as Recordings);
}
