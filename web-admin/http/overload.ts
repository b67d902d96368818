/** Decides which requests an overloaded panel serves (docs/adr/0105-overload-degrades-in-order.md). */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Clock } from '#cluster/base/clock.js';
import { LoadShedder, type Release } from '#cluster/base/load-shedder.js';
import { panelErrors } from '../errors.js';
import type { Metric } from '../feature.js';
import type { Endpoint, Priority } from './endpoint.js';

const LANES = {
  interactive: { slots: 16, waitMs: 2000, retrySeconds: 1 },
  routine: { slots: 8, waitMs: 1000, retrySeconds: 5 },
} as const;

/** The alarm needs refusals for this long, with no pause as long. The burst after a failover is shorter. */
const ALARM_AFTER_MS = 30_000;

/**
 * Routes that need no role are those of login, of other nodes, of phones and of the SMS gateway. They are essential, and
 * so take no slot: a client that has not logged in cannot make the panel refuse one that has. Pure.
 */
export function priorityOf({ priority, access }: Endpoint): Priority {
  return priority ?? (typeof access === 'string' ? 'essential' : 'routine');
}

interface IdParams {
  readonly callId?: string;
  readonly conversationId?: string;
}

export class Overload {
  /** Each tells whether an ID is that of an emergency call or conversation. It must only read memory. */
  readonly emergencySources = new Set<(id: string) => boolean>();
  readonly #clock: Clock;
  readonly #node: string;
  readonly #shedder: LoadShedder<keyof typeof LANES>;
  readonly #refused = { interactive: 0, routine: 0 };
  #refusing = { sinceMs: -Infinity, lastMs: -Infinity };

  constructor(clock: Clock, node: string) {
    this.#node = node;
    this.#clock = clock;
    this.#shedder = new LoadShedder(clock, LANES);
  }

  get alarms(): readonly FeatureAlarm[] {
    const { sinceMs, lastMs } = this.#refusing;
    const isLasting =
      lastMs - sinceMs >= ALARM_AFTER_MS && this.#clock.monotonicMs() - lastMs < ALARM_AFTER_MS;
    return isLasting ? [{ code: 'panelOverloaded', severity: 'warning', params: { node: this.#node } }] : [];
  }

  get metrics(): readonly Metric[] {
    const samples = Object.entries(this.#refused).map(([priority, count]) => [count, { priority }] as const);
    return [
      ['panel_refused_requests_total', 'Requests that this panel has refused in an overload.', samples],
    ];
  }

  /**
   * Waits for a request's turn. A request about an emergency never waits.
   * @throws PANEL_BUSY
   */
  async admit(lane: keyof typeof LANES, accountId: string, params: IdParams): Promise<Release | undefined> {
    if (!this.#shedder.hasRoom(lane, accountId) && this.#isEmergency(params)) return undefined;
    const release = await this.#shedder.enter(lane, accountId);
    if (release !== undefined) return release;
    const lastMs = this.#clock.monotonicMs();
    const isNew = lastMs - this.#refusing.lastMs >= ALARM_AFTER_MS;
    this.#refusing = { sinceMs: isNew ? lastMs : this.#refusing.sinceMs, lastMs };
    this.#refused[lane] += 1;
    throw panelErrors.PANEL_BUSY({ seconds: LANES[lane].retrySeconds });
  }

  #isEmergency({ callId, conversationId }: IdParams): boolean {
    const ids = [callId, conversationId].filter((id) => id !== undefined);
    return [...this.emergencySources].some((isEmergency) => ids.some(isEmergency));
  }
}
