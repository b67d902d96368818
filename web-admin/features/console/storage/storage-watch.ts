/** Samples this node's disk every hour, and raises the alarm that it will be full. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { dayOf } from '#cluster/base/calendar.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Parts } from './feature.js';
import { ALARM_DAYS, fixOf, forecastStorage, type StorageForecast } from './model/forecast.js';
import { listSamples, measureDisk, saveSample } from './samples.js';

const CRITICAL_DAYS = 7;
/** A forecast that wavers around the limit must not raise a new alert every day. */
const CLEAR_DAYS = ALARM_DAYS + 7;
/** The recorder starts at the same time as the panel. */
const RECORDER_WAIT_MS = MINUTE_MS;
/** After a failure, and while an alarm waits for the operator's fix. */
const RECHECK_MS = 5 * MINUTE_MS;

export class StorageWatch {
  readonly #parts: Parts;
  readonly #startedMs: number;
  #nextMs = -Infinity;
  #alarms: readonly FeatureAlarm[] = [];

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#startedMs = parts.clock.monotonicMs();
  }

  get alarms(): readonly FeatureAlarm[] {
    return this.#alarms;
  }

  /** Call it at least once a minute. The alarm needs no write, so it also works without a quorum. */
  async run(): Promise<number> {
    const { store, archives, settings, clock } = this.#parts;
    const nowMs = clock.monotonicMs();
    if (nowMs < this.#nextMs) return IDLE;
    const hasRecorder = archives.all.some(({ id, status }) => id === settings.node && status !== undefined);
    if (!hasRecorder && nowMs - this.#startedMs < RECORDER_WAIT_MS) return AGAIN;
    const samples = await listSamples(store, settings.node, dayOf(clock.wallMs(), settings.zone));
    this.#nextMs = nowMs + RECHECK_MS;
    const latest = await measureDisk(this.#parts, samples.at(-1));
    const earlier = samples.filter(({ day }) => day < latest.day);
    this.#alarms = this.#decideAlarms(forecastStorage(earlier, latest));
    await saveSample(store, settings.node, latest);
    if (this.#alarms.length === 0) this.#nextMs = nowMs + HOUR_MS;
    return IDLE;
  }

  #decideAlarms({ daysLeft, cause }: StorageForecast): readonly FeatureAlarm[] {
    if (daysLeft === null || daysLeft > (this.#alarms.length > 0 ? CLEAR_DAYS : ALARM_DAYS)) return [];
    const severity = daysLeft <= CRITICAL_DAYS ? 'critical' : 'warning';
    return [{ code: `storageLow.${fixOf(cause)}`, severity, params: { node: this.#parts.settings.node } }];
  }
}
