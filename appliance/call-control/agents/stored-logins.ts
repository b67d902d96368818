/** Keeps the seats in step with the logins in the store, which outlive a power cut and follow a promotion or failback. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { TelephonyAgent } from '#cluster/schema/telephony.js';
import type { LoginRecord } from '../ports/site-recovery-port.js';
import { openSeat, type AgentEvent } from './model/agent-state.js';
import { loginOf, stateOfLogin } from './model/login.js';
import type { SeatEntry } from './seat-entry.js';
import type { SeatListener } from './seat-listener.js';
import { isReachable } from './seat-registrar.js';

interface StoredLoginsOptions {
  /** By seat ID. */
  readonly entries: ReadonlyMap<string, SeatEntry>;
  /** Whether this node dispatches the seat. */
  readonly isOurs: (entry: SeatEntry) => boolean;
  readonly isBusy: (seatId: string) => boolean;
  readonly findAgent: (agentId: string) => TelephonyAgent | undefined;
  readonly apply: (entry: SeatEntry, event: AgentEvent) => void;
  readonly leaveOtherSeats: (entry: SeatEntry, agentId: string) => void;
  readonly persist: (entry: SeatEntry) => void;
  readonly notifyAcd: (entry: SeatEntry) => void;
  readonly listener: Pick<SeatListener, 'onLogin'>;
  readonly clock: Clock;
  readonly log: Log;
}

export class StoredLogins {
  readonly #options: StoredLoginsOptions;

  constructor(options: StoredLoginsOptions) {
    this.#options = options;
  }

  /**
   * Applies a login from the store, unless the seat has a newer one.
   * @returns `later` while the seat is in a call or dispatched by the partner, or its phone is not registered.
   */
  restore(login: LoginRecord): 'loggedIn' | 'done' | 'later' {
    const { entries, isOurs, isBusy, findAgent, apply, leaveOtherSeats } = this.#options;
    const { persist, notifyAcd, listener, clock, log } = this.#options;
    const { seatId, agentId, revision } = login;
    const entry = entries.get(seatId);
    if (entry === undefined || revision <= loginOf(entry.state).revision) return 'done';
    if (!isOurs(entry)) return 'later';
    if (isBusy(seatId) || entry.state.name === 'wrapUp') {
      // On a busy site the next caller would ring the seat before it is seen to be free.
      if (agentId === null) apply(entry, { kind: 'logout' });
      return 'later';
    }
    const hasMoved = [...entries.values()].some(
      ({ state }) => state.agentId === agentId && loginOf(state).revision > revision,
    );
    if (agentId !== null && (hasMoved || findAgent(agentId) === undefined)) {
      const logout = { seatId, agentId: null, notReadyReason: null, revision: revision + 1 };
      listener.onLogin(logout);
      return this.restore(logout);
    }
    if (agentId !== null && !isReachable(entry, clock.wallMs())) return 'later';
    entry.state = stateOfLogin(login, clock.wallMs());
    if (agentId !== null) leaveOtherSeats(entry, agentId);
    persist(entry);
    notifyAcd(entry);
    log.info({ seat: seatId, state: entry.state.name }, 'seat restored from the store');
    return agentId === null ? 'done' : 'loggedIn';
  }

  /** On promotion, writes the logins made on standby to the store. A logout made on standby ends no other login. */
  publish(): void {
    const { entries, isOurs, listener } = this.#options;
    for (const entry of entries.values())
      if (entry.state.name === 'loggedOut') this.#forget(entry);
      else if (isOurs(entry)) listener.onLogin(loginOf(entry.state));
  }

  /** After failback, logs the agents out here without changing the store. */
  forgetAll(): void {
    for (const entry of this.#options.entries.values()) this.#forget(entry);
  }

  #forget(entry: SeatEntry): void {
    const { isOurs, persist, notifyAcd, clock } = this.#options;
    if (!isOurs(entry)) return;
    entry.state = openSeat(entry.seat.id, clock.wallMs());
    persist(entry);
    notifyAcd(entry);
  }
}
