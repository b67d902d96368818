/** Keeps the local mixer informed of the conferences, and detects that it has died or stalled. */
import type { Clock, Timer } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { Client } from '#cluster/base/contract.js';
import type { MixerConference, MixerContract } from '#cluster/contracts/mixer.js';

export interface MixerLinkOptions {
  readonly client: Client<MixerContract>;
  readonly conferences: () => readonly MixerConference[];
  /** Called after every request, with the source ports of the recordings. */
  readonly onSynced: (recordingPorts: Readonly<Record<string, number>>) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** With the heartbeat interval, this is the longest silence that a stalled mixer causes. */
export const MIXER_DEADLINE_MS = 500;
const HEARTBEAT_MS = 200;
/** Without a conference, requests continue only until the alarm can be cleared. */
const IDLE_RETRY_MS = 5000;
/** How long a mixer must respond after a failure before calls depend on it again. */
const RECOVERY_MS = 1000;

export class MixerLink {
  readonly #options: MixerLinkOptions;
  #isUp = false;
  #failure: { readonly atMs: number; readonly problem: string } | undefined;
  #running: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: MixerLinkOptions) {
    this.#options = options;
  }

  /** False until the first response. */
  get isUp(): boolean {
    return this.#isUp;
  }

  /** Why the mixer counts as down; undefined if no request has failed since it was last up. */
  get problem(): string | undefined {
    return this.#failure?.problem;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Sends the current conferences. Concurrent requests share one message. Never rejects. */
  sync(): Promise<void> {
    this.#next ??= this.#running.then(() => {
      this.#next = undefined;
      this.#running = this.#send().catch((error: unknown) => {
        this.#options.log.error({ err: error }, 'failed to update the conferences; calls continue');
      });
      return this.#running;
    });
    return this.#next;
  }

  async #send(): Promise<void> {
    const { client, onSynced, clock, log } = this.#options;
    this.#timer?.cancel();
    const conferences = this.#options.conferences();
    let recordingPorts = {};
    try {
      ({ recordingPorts } = await client('sync', { conferences }));
      if (clock.monotonicMs() - (this.#failure?.atMs ?? -Infinity) >= RECOVERY_MS) this.#failure = undefined;
    } catch (error) {
      if (this.#failure === undefined)
        log.warn({ err: error }, 'the mixer is unreachable; calls continue without their guests');
      this.#failure = { atMs: clock.monotonicMs(), problem: describeErrorChain(error) };
    }
    this.#isUp = this.#failure === undefined;
    if (this.#isStopped) return;
    if (conferences.length > 0 || !this.#isUp)
      this.#timer = clock.schedule(
        conferences.length > 0 ? HEARTBEAT_MS : IDLE_RETRY_MS,
        () => void this.sync(),
      );
    onSynced(recordingPorts);
  }
}
