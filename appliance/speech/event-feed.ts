/** Keeps the latest events in memory for a client that polls with a cursor. */
import type { Clock } from '#cluster/base/clock.js';
import { SPEECH_LISTEN_MS, type SpeechEvent, type SpeechEvents } from '#cluster/contracts/speech.js';

const KEPT_MS = 30_000;

export class EventFeed {
  readonly #processId: string;
  readonly #clock: Clock;
  /** Keyed by sequence number, oldest first. */
  readonly #events = new Map<number, SpeechEvent>();
  readonly #waiters = new Set<() => void>();
  #sequence = 0;

  constructor(processId: string, clock: Clock) {
    this.#processId = processId;
    this.#clock = clock;
  }

  add(event: SpeechEvent): void {
    const sequence = this.#sequence;
    this.#events.set(sequence, event);
    this.#clock.schedule(KEPT_MS, () => this.#events.delete(sequence));
    this.wake();
  }

  /** Ends the wait of every client, including one that is between two requests. */
  wake(): void {
    this.#sequence += 1;
    for (const waiter of this.#waiters) waiter();
  }

  async read(after: string | undefined): Promise<Omit<SpeechEvents, 'status'>> {
    if (after === this.#cursor) await this.#wait();
    const [processId, sequence] = (after ?? this.#cursor).split(' ');
    const first = processId === this.#processId ? Number(sequence) : 0;
    const events = [...this.#events].flatMap(([at, event]) => (at >= first ? event : []));
    return { cursor: this.#cursor, events };
  }

  get #cursor(): string {
    return `${this.#processId} ${String(this.#sequence)}`;
  }

  #wait(): Promise<void> {
    return new Promise((resolve) => {
      const waiter = (): void => {
        timer.cancel();
        this.#waiters.delete(waiter);
        resolve();
      };
      const timer = this.#clock.schedule(SPEECH_LISTEN_MS, waiter);
      this.#waiters.add(waiter);
    });
  }
}
