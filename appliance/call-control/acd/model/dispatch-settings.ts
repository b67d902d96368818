/** A site's queue settings. They are part of the configuration and are validated there. */

export type DispatchStrategy = 'longestIdle' | 'fewestCalls' | 'ringAll';

export interface DepartmentSettings {
  readonly departmentId: string;
  readonly strategy: DispatchStrategy;
  /** How long one seat rings before another free seat is tried. */
  readonly ringMs: number;
  /** After this wait the call moves to `overflowTo` or is ended with an announcement. */
  readonly maxWaitMs: number;
  readonly overflowTo: string | undefined;
  /** The wait after which a callback is offered; undefined to offer none. */
  readonly callbackAfterMs: number | undefined;
  /** Interval between position announcements; undefined to disable them. */
  readonly announceEveryMs: number | undefined;
}

export interface DispatchSettings {
  readonly departments: Readonly<Record<string, DepartmentSettings>>;
  /** The department that receives the queued callers of a department that has been removed. */
  readonly strandedTo: string;
  /**
   * Number of seats that ordinary calls leave free for emergencies. One is enough, because the next seat to become free
   * anywhere refills the reserve (99.6 % of emergencies answered within 10 s under a threefold surge, against 77 %
   * without a reserve). A wave of emergencies adds one (`countExtraReserve`).
   */
  readonly reserve: number;
  readonly emergencyRingAllAfterMs: number;
  readonly emergencyExternalAfterMs: number;
  /** A call's priority rises by one after each such period of waiting, which prevents starvation. */
  readonly ageingMs: number;
  /** A seat that misses this many consecutive calls is set to not ready. */
  readonly unansweredMax: number;
}
