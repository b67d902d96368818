/**
 * Who has called before his department closed is served as long as somebody is logged in there. After that nobody would come any
 * more: whoever stands in for the department has him, or he hears that it is closed.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import { planClosing } from '../routing/model/plan-route.js';
import type { DispatchState } from '../acd/model/dispatch-types.js';
import type { LocalTime } from '../routing/model/business-hours.js';
import type { RoutingDocument } from '../routing/model/routing-types.js';
import type { RunningCall } from '../calls/call-session.js';

export interface ClosingTimeOptions {
  readonly routing: () => RoutingDocument;
  readonly now: () => LocalTime;
  readonly queue: () => Pick<DispatchState, 'node' | 'entries' | 'seats'>;
  /** By call id. */
  readonly running: () => ReadonlyMap<string, Pick<RunningCall, 'state' | 'apply'>>;
  readonly clock: Clock;
}

/** Hours are given in minutes. */
const LOOK_EVERY_MS = 60_000;

export class ClosingTime {
  readonly #options: ClosingTimeOptions;
  #timer: Timer | undefined;

  constructor(options: ClosingTimeOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = this.#options.clock.schedule(LOOK_EVERY_MS, () => {
      this.#look();
      this.start();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #look(): void {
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
      const place = call?.state.place;
      if (place === undefined) continue;
      for (const event of planClosing(routing(), place, now())) call?.apply(event);
    }
  }
}
