/**
 * Limits the requests that a process works on at once, and refuses the excess before any work is done for it
 * (docs/adr/0105-overload-degrades-in-order.md).
 *
 * Whatever is short, requests take longer and so fill the slots. A client can fill only its own share of them, so one or
 * two users are never refused, however slow the machine is.
 */
import type { Clock, Timer } from './clock.js';

export interface Lane {
  /** How many of the lane's requests run at once. */
  readonly slots: number;
  /** How long a request waits for a slot. With Infinity, only a client that has 200 requests in the lane is refused. */
  readonly waitMs: number;
}

/** Frees a slot. Idempotent. */
export type Release = () => void;

interface Ticket {
  /** The lane's place in the order of precedence. */
  readonly rank: number;
  readonly lane: Lane;
  readonly client: string;
  /** How many requests the client already had in the lane. Its first one goes ahead of another client's tenth. */
  readonly turn: number;
  readonly sinceMs: number;
}

interface Waiter extends Ticket {
  readonly settle: (release: Release | undefined) => void;
  timer: Timer;
}

const CLIENT_SLOTS = 4;
/** Bounds the memory and the work for a client that sends faster than it is served. */
const CLIENT_REQUESTS_MAX = 200;
/**
 * Unless the process is starved, a request that takes longer is waiting for something that is down. It must not keep out
 * those that do not need it.
 */
export const HOLD_MS_MAX = 3000;
/** While requests run, a timer of this length shows whether the process gets the CPU. */
const PROBE_MS = 250;
const STARVED_LAG_MS = 100;
/** A starved process has short good spells, and lists that were let in then would outlast them. */
const STARVED_MS = 2000;
/** More requests at once would only make each of them slower. Two clients still have their full shares. */
const STARVED_SLOTS = 2 * CLIENT_SLOTS;
/** In a starved process, a lane gives way while this many clients have slow requests running in earlier ones. */
const CROWD_CLIENTS = 3;
const SLOW_MS = 1000;
/** After a refusal, the later lanes stay closed for this long. They would otherwise fill every gap in the overload. */
export const CLOSED_MS = 5000;

/** Whether a request that is waiting stays ahead of one that has just arrived. */
function isAhead(one: Ticket, other: Ticket): boolean {
  if (one.rank !== other.rank) return one.rank < other.rank;
  return one.turn <= other.turn || one.client === other.client;
}

function countOf(tickets: readonly Ticket[], { rank, client }: Ticket): number {
  return tickets.filter((one) => one.rank === rank && one.client === client).length;
}

export class LoadShedder<Name extends string> {
  readonly #clock: Clock;
  readonly #lanes: Readonly<Record<Name, Lane>>;
  #running: readonly Ticket[] = [];
  /** In the order in which they will start. */
  #waiting: readonly Waiter[] = [];
  #probe: Timer | undefined;
  #starvedUntilMs = -Infinity;
  /** When each lane last refused a request for lack of slots, by rank. */
  readonly #refusedMs = new Map<number, number>();

  /** @param lanes In order of precedence. A lane starts nothing while an earlier one is short of slots. */
  constructor(clock: Clock, lanes: Readonly<Record<Name, Lane>>) {
    this.#clock = clock;
    this.#lanes = lanes;
  }

  /** Whether a request would start at once. */
  hasRoom(name: Name, client: string): boolean {
    return this.#mayStart(this.#ticketOf(name, client));
  }

  /**
   * Waits for a slot.
   * @param client Whose share the request uses, such as an account or an address.
   * @returns Undefined if the request is refused.
   */
  enter(name: Name, client: string): Promise<Release | undefined> {
    const ticket = this.#ticketOf(name, client);
    if (this.#mayStart(ticket)) return Promise.resolve(this.#start(ticket));
    if (ticket.turn >= CLIENT_REQUESTS_MAX) return Promise.resolve(undefined);
    if (this.#isHopeless(ticket)) {
      this.#refusedMs.set(ticket.rank, ticket.sinceMs);
      return Promise.resolve(undefined);
    }
    return new Promise((settle) => {
      const waiter: Waiter = {
        ...ticket,
        settle,
        timer: this.#clock.schedule(ticket.lane.waitMs, () => {
          this.#expire(waiter);
        }),
      };
      const index = this.#waiting.findLastIndex((one) => isAhead(one, waiter)) + 1;
      this.#waiting = this.#waiting.toSpliced(index, 0, waiter);
    });
  }

  #ticketOf(name: Name, client: string): Ticket {
    const rank = Object.keys(this.#lanes).indexOf(name);
    const ticket = { rank, lane: this.#lanes[name], client, turn: 0, sinceMs: this.#clock.monotonicMs() };
    return { ...ticket, turn: countOf(this.#running, ticket) + countOf(this.#waiting, ticket) };
  }

  #hasShare(ticket: Ticket): boolean {
    return countOf(this.#running, ticket) < CLIENT_SLOTS;
  }

  get #isStarved(): boolean {
    return this.#clock.monotonicMs() < this.#starvedUntilMs;
  }

  /** Whether an earlier lane has just refused a request, or needs the CPU for those that it is running. */
  #isClosed({ rank }: Ticket): boolean {
    const nowMs = this.#clock.monotonicMs();
    if ([...this.#refusedMs].some(([earlier, atMs]) => earlier < rank && nowMs - atMs < CLOSED_MS))
      return true;
    const slowSinceMs = nowMs - SLOW_MS;
    const clients = this.#running.flatMap((one) =>
      one.rank < rank && one.sinceMs <= slowSinceMs ? one.client : [],
    );
    return this.#isStarved && new Set(clients).size >= CROWD_CLIENTS;
  }

  /** Whether the lane is full, or has to give way to an earlier one. */
  #isCrowded(ticket: Ticket): boolean {
    const { rank, lane } = ticket;
    const slots = this.#isStarved ? Math.min(lane.slots, STARVED_SLOTS) : lane.slots;
    if (this.#running.filter((one) => one.rank === rank).length >= slots) return true;
    return this.#isClosed(ticket) || this.#waiting.some((one) => one.rank < rank && this.#hasShare(one));
  }

  #mayStart(ticket: Ticket): boolean {
    return this.#hasShare(ticket) && !this.#isCrowded(ticket);
  }

  /** A burst is over within moments. A queue that has lasted for half of the wait is not worth joining. */
  #isHopeless(ticket: Ticket): boolean {
    const { lane, sinceMs } = ticket;
    if (lane.waitMs === Infinity) return false;
    const isStuck = (one: Ticket): boolean =>
      isAhead(one, ticket) && sinceMs - one.sinceMs > lane.waitMs / 2 && this.#hasShare(one);
    return this.#isClosed(ticket) || this.#waiting.some(isStuck);
  }

  #start(ticket: Ticket): Release {
    const release = (): void => {
      timer.cancel();
      this.#running = this.#running.filter((one) => one !== ticket);
      this.#startWaiting();
      if (this.#running.length === 0) this.#probe?.cancel();
    };
    const hold = (): Timer =>
      this.#clock.schedule(HOLD_MS_MAX, () => {
        if (this.#isStarved) timer = hold();
        else release();
      });
    let timer = hold();
    if (this.#running.length === 0) this.#measureLag();
    this.#running = [...this.#running, ticket];
    return release;
  }

  #measureLag(): void {
    const dueMs = this.#clock.monotonicMs() + PROBE_MS;
    this.#probe?.cancel();
    this.#probe = this.#clock.schedule(PROBE_MS, () => {
      const nowMs = this.#clock.monotonicMs();
      if (nowMs - dueMs > STARVED_LAG_MS) this.#starvedUntilMs = nowMs + STARVED_MS;
      this.#measureLag();
      this.#startWaiting();
    });
  }

  #startWaiting(): void {
    for (const waiter of this.#waiting) if (this.#mayStart(waiter)) this.#leave(waiter, this.#start(waiter));
  }

  /** A request that waits for its own client's requests keeps waiting, because that says nothing about an overload. */
  #expire(waiter: Waiter): void {
    if (!this.#hasShare(waiter)) {
      waiter.timer = this.#clock.schedule(waiter.lane.waitMs, () => {
        this.#expire(waiter);
      });
      return;
    }
    this.#refusedMs.set(waiter.rank, this.#clock.monotonicMs());
    this.#leave(waiter, undefined);
    this.#startWaiting();
  }

  #leave(waiter: Waiter, release: Release | undefined): void {
    waiter.timer.cancel();
    this.#waiting = this.#waiting.filter((one) => one !== waiter);
    waiter.settle(release);
  }
}
