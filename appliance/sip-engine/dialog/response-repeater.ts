/**
 * Retransmits a 2xx to an INVITE until the ACK arrives (RFC 3261 13.3.1.4), or a reliable provisional response until
 * the PRACK arrives (RFC 3262 3). The interval starts at T1 and doubles, capped at T2 for a 2xx. Both stop after 64 *
 * T1.
 *
 * This also applies to stream transports, because the connection may break and a proxy may forward over UDP. Error
 * responses are retransmitted the same way to callers whose connection was lost with the previous engine.
 */
import type { TimerTarget, TimerWheel, WheelTimer } from '../transaction/timer-wheel.js';

export interface RepeatedResponse {
  readonly bytes: Buffer;
  /** Maximum interval. If undefined, the interval doubles without limit. */
  readonly intervalMsMax?: number;
  readonly send: (bytes: Buffer) => void;
  readonly onGivenUp: () => void;
}

export class ResponseRepeater implements TimerTarget {
  readonly #wheel: TimerWheel;
  readonly #response: RepeatedResponse;
  readonly #giveUp: WheelTimer;
  #resend: WheelTimer;
  #intervalMs: number;

  /** Starts the timers. The response must already have been sent once. */
  constructor(wheel: TimerWheel, response: RepeatedResponse, t1Ms: number) {
    this.#wheel = wheel;
    this.#response = response;
    this.#intervalMs = t1Ms;
    this.#giveUp = wheel.schedule(64 * t1Ms, this, 'giveUp');
    this.#resend = wheel.schedule(t1Ms, this, 'resend');
  }

  /** Idempotent. */
  stop(): void {
    this.#giveUp.cancel();
    this.#resend.cancel();
  }

  /** Timer wheel callback. */
  onTimer(name: string): void {
    if (name === 'giveUp') {
      this.stop();
      this.#response.onGivenUp();
      return;
    }
    this.#intervalMs = Math.min(this.#intervalMs * 2, this.#response.intervalMsMax ?? Infinity);
    this.#resend = this.#wheel.schedule(this.#intervalMs, this, 'resend');
    this.#response.send(this.#response.bytes);
  }
}
