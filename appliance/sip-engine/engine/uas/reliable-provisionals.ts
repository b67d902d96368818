/**
 * Sends the reliable provisional responses of one INVITE (RFC 3262 3). Only one is outstanding at a time, and it is
 * retransmitted until its PRACK arrives. Later responses are queued, including a 2xx if the outstanding response
 * carries SDP.
 */
import type { RAck } from '../../message/header-values.js';
import { ResponseRepeater } from '../../dialog/response-repeater.js';
import type { TimerWheel } from '../../transaction/timer-wheel.js';

interface Unacknowledged {
  readonly rseq: number;
  readonly hasBody: boolean;
  readonly repeater: ResponseRepeater;
}

export interface ReliableProvisionalsOptions {
  readonly wheel: TimerWheel;
  readonly t1Ms: number;
  readonly firstRSeq: number;
  readonly inviteSeq: number;
  readonly send: (bytes: Buffer) => void;
  /** Called if no PRACK arrives. The INVITE must then be rejected with a 5xx. */
  readonly onGivenUp: () => void;
}

export class ReliableProvisionals {
  readonly #options: ReliableProvisionalsOptions;
  readonly #waiting: (() => void)[] = [];
  /** The deferred 2xx. */
  #held: (() => void) | undefined;
  #nextRSeq: number;
  #unacknowledged: Unacknowledged | undefined;

  constructor(options: ReliableProvisionalsOptions) {
    this.#options = options;
    this.#nextRSeq = options.firstRSeq;
  }

  /** True while a 2xx would overtake an offer or answer. */
  get holdsSuccess(): boolean {
    return this.#unacknowledged?.hasBody === true || this.#waiting.length > 0;
  }

  /**
   * Sends a reliable provisional response now, or queues it behind an unacknowledged one.
   * @param begin Builds and sends the response with the given RSeq. Returns undefined if it sent nothing.
   */
  provide(begin: (rseq: number) => { readonly bytes: Buffer; readonly hasBody: boolean } | undefined): void {
    const run = (): void => {
      const rseq = this.#nextRSeq;
      const sent = begin(rseq);
      if (sent === undefined) return;
      this.#nextRSeq += 1;
      this.#watch(rseq, sent.bytes, sent.hasBody);
    };
    this.#inTurn(run);
  }

  /** Calls `run` once no response with SDP awaits its PRACK, or when another final response has been sent first. */
  afterPrack(run: () => void): void {
    this.#held = run;
    if (!this.holdsSuccess) this.#release();
  }

  /** @returns Whether the PRACK matches the outstanding response. Any other PRACK gets 481. */
  acknowledge(rack: RAck): boolean {
    const pending = this.#unacknowledged;
    const isRight =
      rack.rseq === pending?.rseq && rack.cseq === this.#options.inviteSeq && rack.method === 'INVITE';
    if (!isRight) return false;
    pending.repeater.stop();
    this.#unacknowledged = undefined;
    return true;
  }

  /** Sends the queued responses. Call it after the PRACK has been processed. */
  runWaiting(): void {
    while (this.#unacknowledged === undefined && this.#waiting.length > 0) this.#waiting.shift()?.();
    if (!this.holdsSuccess) this.#release();
  }

  /** Stops retransmitting once the INVITE has its final response. A PRACK in flight is still accepted. */
  stop(): void {
    this.#unacknowledged?.repeater.stop();
    this.#waiting.length = 0;
    this.#release();
  }

  #release(): void {
    const held = this.#held;
    this.#held = undefined;
    held?.();
  }

  #inTurn(run: () => void): void {
    if (this.#unacknowledged === undefined && this.#waiting.length === 0) run();
    else this.#waiting.push(run);
  }

  #watch(rseq: number, bytes: Buffer, hasBody: boolean): void {
    const { wheel, t1Ms, send, onGivenUp } = this.#options;
    const repeater = new ResponseRepeater(wheel, { bytes, send, onGivenUp }, t1Ms);
    this.#unacknowledged = { rseq, hasBody, repeater };
  }
}
