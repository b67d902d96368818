/**
 * Finds a service that stays away, or comes and goes. A crash is healed in place: it costs less than a move of the addresses. One
 * that is not healed leaves callers before a node that holds an address and answers nobody (docs/adr/0037).
 */
import type { DaemonHealth } from './daemon-probe.js';

/** Without one of them a node serves no call. */
const SERVICES = ['sip-engine', 'rtpengine', 'calls'] as const;
/** Of all looks, one each second, these count. */
const LOOKS = 30;
/** A restart takes one look, on a busy machine up to three: two crashes within half a minute move nothing. */
const AWAY_LOOKS_MAX = 8;
/** A node that has just been switched on gives its services as long as their supervisor does. */
const START_LOOKS_MAX = 60;

/** What was seen of one service so far. */
export interface ServicePast {
  readonly looks: number;
  readonly hasBeenThere: boolean;
  /** Whether it was away, at the last looks. */
  readonly away: readonly boolean[];
  readonly isFailing: boolean;
}

const UNSEEN: ServicePast = { looks: 0, hasBeenThere: false, away: [], isFailing: false };

/** Once it fails it does so until it has been there at every look that counts. Pure. */
export function nextServicePast(past: ServicePast, isAway: boolean): ServicePast {
  const hasBeenThere = past.hasBeenThere || !isAway;
  const counts = isAway && (hasBeenThere || past.looks >= START_LOOKS_MAX);
  const away = [...past.away, counts].slice(-LOOKS);
  const times = away.filter(Boolean).length;
  const isFailing = times >= AWAY_LOOKS_MAX || (past.isFailing && times > 0);
  return { looks: past.looks + 1, hasBeenThere, away, isFailing };
}

export class LastingFailure {
  readonly #pasts = new Map<string, ServicePast>();
  #away: string | undefined;

  /** Call at each look at the daemons. */
  look(daemons: readonly DaemonHealth[]): void {
    this.#away = undefined;
    for (const service of SERVICES) {
      const health = daemons.find(({ name }) => name === service);
      // One that is there and says nothing is ended by its watchdog, or has more to do than it can.
      const isAway = health?.state === 'down' && health.isSilent !== true;
      const past = nextServicePast(this.#pasts.get(service) ?? UNSEEN, isAway);
      this.#pasts.set(service, past);
      if (isAway && past.isFailing) this.#away ??= service;
    }
  }

  /** The service for whose sake the addresses should go: it fails, and is away now. */
  get away(): string | undefined {
    return this.#away;
  }

  /** The service for whose sake none should come: it may be there now. */
  get failing(): string | undefined {
    return SERVICES.find((service) => this.#pasts.get(service)?.isFailing === true);
  }
}
