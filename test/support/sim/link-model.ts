/** The connection between the two call controls (node-link.ts): in order, or lost as a whole. */
import type { FakeClock } from '../../../cluster/base/clock.js';
import { BEAT_MS, SILENT_MS_MAX } from '../../../cluster/node-link/node-link.js';
import type { PartnerMessage } from '../../../appliance/call-control/replication/partner-messages.js';

/** One end of it. Everything is told by the clock of its process. */
export interface LinkEnd {
  readonly isRunning: boolean;
  onUp(): void;
  onDown(): void;
  onMessage(message: Readonly<Record<string, unknown>>): void;
}

interface Letter {
  readonly to: string;
  readonly text: string;
}

const WAY_MS = 1;
/** As long as node-link.ts gathers what nobody waits for. */
const GATHER_MS = 5;

export class LinkModel {
  readonly #clock: FakeClock;
  readonly #isCut: () => boolean;
  readonly #ends = new Map<string, LinkEnd>();
  #letters: Letter[] = [];
  #heardMs = 0;
  #isUp = false;

  constructor(clock: FakeClock, isCut: () => boolean) {
    this.#clock = clock;
    this.#isCut = isCut;
    this.#keepBeat();
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  open(node: string, end: LinkEnd): void {
    this.#ends.set(node, end);
  }

  /** The process has ended, and with it its connection. */
  close(node: string): void {
    this.#ends.delete(node);
    this.#drop();
  }

  send(from: string, message: PartnerMessage, isUrgent: boolean): boolean {
    if (!this.#isUp) return false;
    this.#letters.push({ to: from === 'a' ? 'b' : 'a', text: JSON.stringify(message) });
    if (isUrgent) this.#deliverSoon(WAY_MS);
    else if (this.#letters.length === 1) this.#deliverSoon(GATHER_MS + WAY_MS);
    return true;
  }

  /** What is under way in a short cut arrives later, as TCP has it. */
  #deliverSoon(afterMs: number): void {
    this.#clock.schedule(afterMs, () => {
      if (this.#isCut()) {
        if (this.#letters.length > 0) this.#deliverSoon(20);
        return;
      }
      for (const { to, text } of this.#letters.splice(0))
        this.#ends.get(to)?.onMessage(JSON.parse(text) as Readonly<Record<string, unknown>>);
    });
  }

  #keepBeat(): void {
    this.#clock.schedule(BEAT_MS, () => {
      const nowMs = this.#clock.monotonicMs();
      const ends = [...this.#ends.values()];
      if (ends.length === 2 && ends.every(({ isRunning }) => isRunning) && !this.#isCut()) {
        this.#heardMs = nowMs;
        if (!this.#isUp) {
          this.#isUp = true;
          for (const end of ends) end.onUp();
        }
      } else if (nowMs - this.#heardMs > SILENT_MS_MAX) this.#drop();
      this.#keepBeat();
    });
  }

  #drop(): void {
    this.#letters = [];
    if (!this.#isUp) return;
    this.#isUp = false;
    for (const end of this.#ends.values()) end.onDown();
  }
}
