/** Sends the newest audio and the state of every call to the partner's recorder. */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Client } from '#cluster/base/contract.js';
import type { CaptureAlarmCode, ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { CallUpdate } from '../capture/call-capture.js';
import type { MirrorContract } from './mirror-contract.js';

/** After the last call, a heartbeat tells the partner that this recorder is alive. It is also the retry interval. */
const HEARTBEAT_MS = 500;
/** The partner has discarded the last call's audio by then. From then on the heartbeat only serves the alarm. */
const IDLE_AFTER_MS = 15_000;
const IDLE_HEARTBEAT_MS = 20_000;
const IDLE_RETRY_MS = 5000;
/** Counted from the partner's last answer. */
const ALARM_MS = 30_000;

export interface MirrorSenderOptions {
  /** Undefined without a partner or a cluster certificate. The updates are then discarded. */
  readonly partner: Client<MirrorContract> | undefined;
  readonly takeUpdates: () => readonly CallUpdate[];
  readonly processId: string;
  readonly clock: Clock;
}

export class MirrorSender {
  readonly #options: MirrorSenderOptions;
  #isSending = false;
  #isDue = false;
  #sentAtMs = -Infinity;
  #updatedAtMs = -Infinity;
  #answeredAtMs: number;
  #failure: string | undefined;

  constructor(options: MirrorSenderOptions) {
    this.#options = options;
    this.#answeredAtMs = options.clock.monotonicMs();
  }

  get alarms(): readonly ServiceAlarm<CaptureAlarmCode>[] {
    const failure = this.#failure;
    if (failure === undefined || this.#options.clock.monotonicMs() - this.#answeredAtMs < ALARM_MS) return [];
    return [{ code: 'recordingMirrorDown', detail: failure }];
  }

  /** Call it at each tick. If a message is in flight, the next one follows as soon as that has been answered. */
  tick(): void {
    this.#isDue = this.#isSending;
    if (this.#isSending) return;
    this.#isSending = true;
    void this.#send(this.#options.clock.monotonicMs()).finally(() => {
      this.#isSending = false;
      if (this.#isDue) this.tick();
    });
  }

  /** A failed update is not repeated: its audio is stored anyway unless this recorder fails within seconds too. */
  async #send(nowMs: number): Promise<void> {
    const { partner, takeUpdates, processId } = this.#options;
    const updates = takeUpdates();
    const isUrgent = updates.length > 0 && this.#failure === undefined;
    if (updates.length > 0) this.#updatedAtMs = nowMs;
    const idleIntervalMs = this.#failure === undefined ? IDLE_HEARTBEAT_MS : IDLE_RETRY_MS;
    const intervalMs = nowMs - this.#updatedAtMs < IDLE_AFTER_MS ? HEARTBEAT_MS : idleIntervalMs;
    if (partner === undefined || (!isUrgent && nowMs - this.#sentAtMs < intervalMs)) return;
    this.#sentAtMs = nowMs;
    try {
      await partner('mirror', { processId, updates });
      this.#failure = undefined;
      this.#answeredAtMs = nowMs;
    } catch (error) {
      this.#failure = describeErrorChain(error);
    }
  }
}
