/**
 * Models the link between the two call-control processes (node-link.ts). Messages arrive in order, or the whole
 * connection is lost.
 */
import type { FakeClock } from '#cluster/base/clock.js';
import { HEARTBEAT_INTERVAL_MS, LINK_TIMEOUT_MS } from '#cluster/node-link/node-link.js';
import type { PartnerMessage } from '#appliance/call-control/replication/partner-messages.js';

/** One end of the link. It delivers events on the clock of its own process. */
export interface LinkEnd {
  readonly isRunning: boolean;
  onUp(): void;
  onDown(): void;
  onMessage(message: Readonly<Record<string, unknown>>, hasMore: boolean): void;
}

interface LinkMessage {
  readonly to: string;
  readonly text: string;
}

const LATENCY_MS = 1;
/** How long node-link.ts batches non-urgent messages. */
const BATCH_MS = 5;

export class LinkModel {
  readonly #clock: FakeClock;
  readonly #isCut: () => boolean;
  readonly #ends = new Map<string, LinkEnd>();
  #inFlight: LinkMessage[] = [];
  #heardMs = 0;
  #isUp = false;

  constructor(clock: FakeClock, isCut: () => boolean) {
    this.#clock = clock;
    this.#isCut = isCut;
    this.#scheduleHeartbeat();
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  open(node: string, end: LinkEnd): void {
    this.#ends.set(node, end);
  }

  /** Closes the connection of a process that has exited. */
  close(node: string): void {
    this.#ends.delete(node);
    this.#drop();
  }

  send(from: string, message: PartnerMessage, isUrgent: boolean): boolean {
    if (!this.#isUp) return false;
    this.#inFlight.push({ to: from === 'a' ? 'b' : 'a', text: JSON.stringify(message) });
    if (isUrgent) this.#deliverSoon(LATENCY_MS);
    else if (this.#inFlight.length === 1) this.#deliverSoon(BATCH_MS + LATENCY_MS);
    return true;
  }

  /** Messages in flight during a short partition are delayed rather than lost, as with TCP. */
  #deliverSoon(afterMs: number): void {
    this.#clock.schedule(afterMs, () => {
      if (this.#isCut()) {
        if (this.#inFlight.length > 0) this.#deliverSoon(20);
        return;
      }
      const arrived = this.#inFlight.splice(0);
      for (const [index, { to, text }] of arrived.entries()) {
        const hasMore = arrived[index + 1]?.to === to;
        this.#ends.get(to)?.onMessage(JSON.parse(text) as Readonly<Record<string, unknown>>, hasMore);
      }
    });
  }

  #scheduleHeartbeat(): void {
    this.#clock.schedule(HEARTBEAT_INTERVAL_MS, () => {
      const nowMs = this.#clock.monotonicMs();
      const ends = [...this.#ends.values()];
      if (ends.length === 2 && ends.every(({ isRunning }) => isRunning) && !this.#isCut()) {
        this.#heardMs = nowMs;
        if (!this.#isUp) {
          this.#isUp = true;
          for (const end of ends) end.onUp();
        }
      } else if (nowMs - this.#heardMs > LINK_TIMEOUT_MS) this.#drop();
      this.#scheduleHeartbeat();
    });
  }

  #drop(): void {
    this.#inFlight = [];
    if (!this.#isUp) return;
    this.#isUp = false;
    for (const end of this.#ends.values()) end.onDown();
  }
}
