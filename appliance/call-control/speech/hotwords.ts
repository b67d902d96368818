/** The words that the recogniser should favour: the routing phrases, and the assistant's vocabulary. */
import type { Clock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import type { AssistantContract } from '#cluster/contracts/assistant.js';

const REFRESH_MS = 60_000;
/** With clinics alone in its prompt, Whisper writes 胸外科 for 胸痛. 腹痛 is here so that it does not become 胸痛 in turn. */
const SYMPTOMS = ['胸痛', '昏迷', '抽搐', '呼吸困难', '腹痛'];
const LEADING_PHRASES = 4;

/** Puts the most important words first, because Whisper's prompt has room for only about 25. */
export function orderHotwords(phrases: readonly string[], vocabulary: readonly string[]): readonly string[] {
  // Triage takes 疼 for 痛, so the phrases list only one of them.
  const variants = phrases.map((phrase) => phrase.replace('痛', '疼'));
  return [
    ...new Set([...SYMPTOMS, ...phrases.slice(0, LEADING_PHRASES), ...vocabulary, ...phrases, ...variants]),
  ];
}

export class Hotwords {
  readonly #phrases: () => readonly string[];
  readonly #business: Client<AssistantContract>;
  readonly #clock: Clock;
  #vocabulary: readonly string[] = [];
  #dueMs = -Infinity;

  constructor(phrases: () => readonly string[], business: Client<AssistantContract>, clock: Clock) {
    this.#phrases = phrases;
    this.#business = business;
    this.#clock = clock;
  }

  list(): readonly string[] {
    return orderHotwords(this.#phrases(), this.#vocabulary);
  }

  /** Asks for the vocabulary at most once a minute. Never rejects. */
  async refresh(): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + REFRESH_MS;
    // While the business process is down, the last vocabulary serves.
    const reply = await this.#business('assistantVocabulary', {}).catch(() => undefined);
    this.#vocabulary = reply?.words ?? this.#vocabulary;
  }
}
