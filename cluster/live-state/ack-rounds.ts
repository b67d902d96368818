/**
 * Batches waits for the partner's acknowledgement into rounds. One round's request is in flight, and all waiters that
 * arrive meanwhile share the next one, so a burst of a thousand calls costs two requests.
 *
 * A round that is not acknowledged within `missMs` of its first waiter counts as one miss, regardless of the number of
 * waiters. A waiter's own deadline ends only that wait.
 */
import type { Clock, Timer } from '../base/clock.js';
import { scheduleReplyTimeout } from './stall-tolerant-timer.js';

/** `ack`: the partner has replicated all earlier writes. `alone`: it has not, or not in time. */
export type HeldOutcome = 'ack' | 'alone';

export interface AckRoundsOptions {
  readonly clock: Clock;
  readonly missMs: number;
  /** Called when a round is acknowledged in time. */
  readonly onAck: () => void;
  readonly onMiss: () => void;
}

interface Waiter {
  readonly resolve: (outcome: HeldOutcome) => void;
  readonly timer: Timer;
}

interface Round {
  readonly waiters: Set<Waiter>;
  readonly missTimer: Timer;
  isMissed: boolean;
}

export class AckRounds {
  readonly #options: AckRoundsOptions;
  /** The round whose request has not been sent yet. */
  #next: Round | undefined;
  #inFlight: Round | undefined;

  constructor(options: AckRoundsOptions) {
    this.#options = options;
  }

  /** Whether there is a round whose request has not been sent yet. */
  get hasPendingRound(): boolean {
    return this.#next !== undefined;
  }

  join(deadlineMs: number): Promise<HeldOutcome> {
    const round = this.#openNext();
    return new Promise((resolve) => {
      const timer = scheduleReplyTimeout(this.#options.clock, deadlineMs, () => {
        // The waiter may have moved to another round meanwhile.
        this.#next?.waiters.delete(waiter);
        this.#inFlight?.waiters.delete(waiter);
        resolve('alone');
      });
      const waiter: Waiter = { resolve, timer };
      round.waiters.add(waiter);
    });
  }

  /** Marks the next round as in flight. Call this when its request is sent. */
  startRound(): void {
    this.#inFlight = this.#next;
    this.#next = undefined;
  }

  /** Completes the round in flight. If it was not acknowledged, waiters with time left move to the next round. */
  finishRound(isHeld: boolean): void {
    const round = this.#inFlight;
    if (round === undefined) return;
    this.#inFlight = undefined;
    round.missTimer.cancel();
    if (isHeld) {
      release(round, 'ack');
      if (!round.isMissed) this.#options.onAck();
      return;
    }
    if (round.waiters.size > 0) {
      const next = this.#openNext();
      for (const waiter of round.waiters) next.waiters.add(waiter);
    }
    if (!round.isMissed) this.#options.onMiss();
  }

  /** Resolves all waiters with `alone`. */
  releaseAll(): void {
    const rounds = [this.#inFlight, this.#next];
    this.#inFlight = undefined;
    this.#next = undefined;
    for (const round of rounds) {
      round?.missTimer.cancel();
      if (round !== undefined) release(round, 'alone');
    }
  }

  #openNext(): Round {
    this.#next ??= this.#openRound();
    return this.#next;
  }

  #openRound(): Round {
    const { clock, missMs, onMiss } = this.#options;
    const round: Round = {
      waiters: new Set(),
      isMissed: false,
      missTimer: scheduleReplyTimeout(clock, missMs, () => {
        round.isMissed = true;
        onMiss();
      }),
    };
    return round;
  }
}

function release(round: Round, outcome: HeldOutcome): void {
  for (const waiter of round.waiters) {
    waiter.timer.cancel();
    waiter.resolve(outcome);
  }
  round.waiters.clear();
}
