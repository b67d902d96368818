/** Lets the hospital's own models improve understanding and speak values. Without them, it does nothing. */
import type { BusinessStatus } from '#cluster/contracts/business.js';
import { VALUE_DEADLINE_MS, VOICE_CONTRACT } from '#cluster/contracts/models.js';
import type { Job } from '#cluster/jobs/job.js';
import type { Understanding, UnderstandingContext } from '#cluster/rules/assistant/model/understanding.js';
import type { SpeechLanguage } from '#cluster/rules/speech/model/speech-segment.js';
import type { NaturalVoice } from '#cluster/rules/speech/natural-voice-port.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import type { Understander } from '../assistant/understander.js';
import { modelErrors } from './errors.js';
import { HospitalModels } from './hospital-models.js';
import type { CopyOf } from '../../base/settings.js';
import { modelSettings } from './model-settings.js';
import { isReply } from './model/commands.js';
import { ServerGuard } from './server-guard.js';

export class ModelsFeature implements Feature {
  readonly rpc: FeatureRpc;
  readonly jobs: readonly Job[];
  readonly #context: FeatureContext;
  readonly #settings: CopyOf<typeof modelSettings>;
  #guards:
    | { readonly version: number; readonly understanding: ServerGuard; readonly voice: ServerGuard }
    | undefined;

  constructor(context: FeatureContext) {
    this.#context = context;
    this.#settings = modelSettings.follow(context);
    this.jobs = [this.#settings.job];
    this.rpc = {
      calls: serve(VOICE_CONTRACT, {
        naturalVoices: () => ({
          zh: this.#findVoice('zh')?.id ?? null,
          en: this.#findVoice('en')?.id ?? null,
        }),
        speakNaturally: async ({ language, text }) => {
          const voice = this.#findVoice(language);
          if (voice === undefined) throw modelErrors.MODEL_OFF();
          const wav = await this.#currentGuards().voice.run(() => voice.speak(text));
          return { voiceId: voice.id, base64: wav.toString('base64') };
        },
      }),
    };
  }

  get alarms(): BusinessStatus['alarms'] {
    const { understanding, voice } = this.#currentGuards();
    const problems = [understanding, voice].flatMap(({ isDown, counts }) => (isDown ? [counts.problem] : []));
    return problems.length === 0 ? [] : [{ code: 'modelServerDown', detail: problems.join('; ') }];
  }

  get statusFields(): Partial<BusinessStatus> {
    const { understanding, voice } = this.#currentGuards();
    return { models: { understanding: understanding.counts, voice: voice.counts } };
  }

  reloadSettings(): Promise<void> {
    return this.#settings.readAtLeader();
  }

  /** Adds the language model. If it is off, fails or misses its deadline, the result is that of `builtIn`. */
  improve(builtIn: Understander): Understander {
    return {
      understand: async (text, context) => this.#ask(text, context, await builtIn.understand(text, context)),
      readByRules: (text, context) => builtIn.readByRules(text, context),
    };
  }

  async #ask(text: string, context: UnderstandingContext, rules: Understanding): Promise<Understanding> {
    const { connector, isServing } = this.#context;
    const { settings } = this.#settings.active;
    if (!settings.uses.understanding || !isServing() || isReply(rules, context) || text.trim() === '')
      return rules;
    const models = new HospitalModels(connector, settings);
    return this.#currentGuards()
      .understanding.run(() => models.understand(text, context, rules))
      .catch(() => rules);
  }

  #findVoice(language: SpeechLanguage): NaturalVoice | undefined {
    const { connector, isServing } = this.#context;
    const { settings } = this.#settings.active;
    if (!settings.uses.voice || !isServing()) return undefined;
    return new HospitalModels(connector, settings).findVoice(language, VALUE_DEADLINE_MS);
  }

  /** New settings start afresh, so that a corrected address is tried at once and its alarm ends. */
  #currentGuards() {
    const { version } = this.#settings.active;
    const { clock } = this.#context;
    if (this.#guards?.version !== version)
      this.#guards = { version, understanding: new ServerGuard(clock), voice: new ServerGuard(clock) };
    return this.#guards;
  }
}
