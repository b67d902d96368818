/** Keeps the SIP engine's users, trunk sources and emergency fallback in step with the active configuration. */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Client, ParamsOf } from '#cluster/base/contract.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';

type Request = ParamsOf<SipEngineContract['setPeers']>;

export interface EnginePeersOptions {
  readonly peers: () => Omit<Request, 'revision'>;
  readonly engine: Client<SipEngineContract>;
  readonly clock: Clock;
  readonly log: Log;
}

const RETRY_MS = 1000;
/** How soon an engine that has lost its file gets the peers again. */
const CHECK_INTERVAL_MS = 10_000;
/** An engine restarts well within this many attempts. */
const FAILURES_BEFORE_ALARM = 15;

export class EnginePeers {
  readonly #options: EnginePeersOptions;
  #wanted: Request | undefined;
  #applied: string | undefined;
  #failures = 0;
  #problem = '';
  #timer: Timer | undefined;
  #isStopped = false;
  #sending: Promise<void> = Promise.resolve();

  constructor(options: EnginePeersOptions) {
    this.#options = options;
  }

  /** Why the engine has not had the current peers for some time. */
  get problem(): string | undefined {
    return this.#failures >= FAILURES_BEFORE_ALARM ? this.#problem : undefined;
  }

  get isApplied(): boolean {
    return this.#wanted !== undefined && this.#applied === this.#wanted.revision;
  }

  /** Resolves when the attempts begun so far have ended. */
  get settled(): Promise<void> {
    return this.#sending;
  }

  /** Sends the current peers. Call it at start-up and after each change. */
  start(): void {
    const peers = this.#options.peers();
    this.#wanted = { ...peers, revision: sha256Of(JSON.stringify(peers)) };
    this.#enqueue();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #enqueue(): void {
    this.#sending = this.#sending.then(() => this.#send());
  }

  async #send(): Promise<void> {
    const { engine, clock, log } = this.#options;
    const wanted = this.#wanted;
    if (wanted === undefined) return;
    try {
      if ((await engine('status')).peersRevision !== wanted.revision) await engine('setPeers', wanted);
      this.#applied = wanted.revision;
      this.#failures = 0;
    } catch (error) {
      this.#failures += 1;
      this.#problem = (error as Error).message;
      if (this.#failures === FAILURES_BEFORE_ALARM)
        log.error({ err: error }, 'cannot send the phones and trunks to the SIP engine');
    }
    this.#timer?.cancel();
    if (this.#isStopped) return;
    this.#timer = clock.schedule(this.#failures > 0 ? RETRY_MS : CHECK_INTERVAL_MS, () => {
      this.#enqueue();
    });
  }
}
