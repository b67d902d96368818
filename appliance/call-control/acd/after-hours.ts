/**
 * Handles callers who are still queued when their department closes. They keep waiting while any agent is logged in
 * there. After that they move to the covering department or hear the closed announcement.
 */
import type { LocalTime } from '#cluster/base/calendar.js';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import { planClosing } from '../routing/model/plan-route.js';
import type { DispatchState } from './model/dispatch-types.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';
import type { CallSession } from '../calls/call-session.js';

export interface AfterHoursOptions {
  readonly routing: () => RoutingConfig;
  readonly now: () => LocalTime;
  readonly queue: () => Pick<DispatchState, 'node' | 'entries' | 'seats'>;
  /** Active calls, keyed by call ID. */
  readonly running: () => ReadonlyMap<string, Pick<CallSession, 'state' | 'apply'>>;
  readonly clock: Clock;
}

/** Business hours have a resolution of one minute. */
const POLL_INTERVAL_MS = 60_000;

export class AfterHours {
  readonly #options: AfterHoursOptions;
  readonly #stopping = new AbortController();

  constructor(options: AfterHoursOptions) {
    this.#options = options;
  }

  start(): void {
    every(POLL_INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => {
      this.#poll();
    });
  }

  stop(): void {
    this.#stopping.abort();
  }

  #poll(): void {
    const { routing, now, queue, running } = this.#options;
    const { node, entries, seats } = queue();
    const staffed = new Set(
      Object.values(seats).flatMap(({ state, departmentIds }) =>
        state === 'loggedOut' ? [] : departmentIds,
      ),
    );
    for (const { callId, departmentId, mediaNode, emergency } of Object.values(entries)) {
      if (mediaNode !== node || emergency !== undefined || staffed.has(departmentId)) continue;
      const call = running().get(callId);
      const queuePosition = call?.state.queuePosition;
      if (queuePosition === undefined) continue;
      for (const event of planClosing(routing(), queuePosition, now())) call?.apply(event);
    }
  }
}
