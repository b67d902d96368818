/** Understands an utterance with the hospital's approved words and, where it is installed, the sentence encoder. */
import { understandReply } from '#cluster/rules/assistant/model/understand-reply.js';
import type { Understanding, UnderstandingContext } from '#cluster/rules/assistant/model/understanding.js';
import type { GuidancePolicy } from '#cluster/rules/specialties/model/guide.js';
import { askModelInTime, type ModelAccess } from '#cluster/rules/triage/triage-client.js';

export interface Understander {
  /** Never rejects. If a model is late or missing, the rules decide. */
  understand(text: string, context: UnderstandingContext): Promise<Understanding>;
  /** The reading without any model. Only its `yes` may cause a write. */
  readByRules(text: string, context: UnderstandingContext): Understanding;
}

export class BuiltInUnderstander implements Understander {
  readonly #policy: () => GuidancePolicy;
  readonly #model: ModelAccess;

  constructor(policy: () => GuidancePolicy, model: ModelAccess) {
    this.#policy = policy;
    this.#model = model;
  }

  async understand(text: string, context: UnderstandingContext): Promise<Understanding> {
    const opinion = await askModelInTime(this.#model, text);
    return understandReply(text, context, this.#policy(), opinion?.intents);
  }

  readByRules(text: string, context: UnderstandingContext): Understanding {
    return understandReply(text, context, this.#policy());
  }
}
