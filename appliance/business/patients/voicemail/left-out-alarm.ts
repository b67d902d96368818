/**
 * The alarm for emergency callers for whose callback the queue had no room (ADR 122). It comes from the store, so it
 * outlasts a restart and the loss of the node that took the calls.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { IDLE } from '#cluster/jobs/job.js';
import type { FeatureAlarm } from '../../base/alarm.js';
import type { DataContext } from '../../base/context.js';

const SHOWN_MS = HOUR_MS;
/** The arrival time only narrows the search, by the index. */
const LEFT_OUT = `SELECT COUNT(*) AS count /* number */, MIN(changed_wall_ms) AS first /* number | null */ FROM queue_entries
  WHERE state = 'leftOut' AND arrived_wall_ms > ? AND changed_wall_ms > ?`;

export class LeftOutAlarm {
  readonly #context: Pick<DataContext, 'store' | 'clock'>;
  alarms: readonly FeatureAlarm[] = [];

  constructor(context: Pick<DataContext, 'store' | 'clock'>) {
    this.#context = context;
  }

  /** @returns The time at which the oldest caller stops counting. */
  async refresh(): Promise<number> {
    const { store, clock } = this.#context;
    const nowWallMs = nowOf(clock);
    const [row] = await store.readReplica([LEFT_OUT, nowWallMs - DAY_MS, nowWallMs - SHOWN_MS]);
    const { count = 0, first = null } = row ?? {};
    const params = { detail: String(count) };
    this.alarms = first === null ? [] : [{ code: 'emergencyCallbacksFull', severity: 'critical', params }];
    return first === null ? IDLE : first + SHOWN_MS;
  }
}
