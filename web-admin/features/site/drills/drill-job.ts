/** Keeps the drill schedule in the store, starts due drills on one node, and raises the alarms on every node. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { AGAIN, IDLE, type Job } from '#cluster/jobs/job.js';
import type { ReadLevel } from '#cluster/store/store-port.js';
import type { Operation } from '#ops/runner/plan.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { DRILLS, type Drill } from './drills.js';
import {
  decideStanding,
  type ActiveSchedule,
  type DrillSchedule,
  type DrillStanding,
} from './model/drill-schedule.js';

type Parts = Pick<
  RouteParts,
  'seals' | 'operations' | 'live' | 'settings' | 'isTaskRunner' | 'clock' | 'log'
>;

interface DrillState extends DrillStanding {
  readonly schedule: DrillSchedule;
  readonly isStored: boolean;
  readonly recent: readonly Operation[];
}

const RECENT_COUNT = 10;
/** The default schedule starts a day after the installation, when the site is complete. */
const FIRST_DELAY_MS = 86_400_000;

export class DrillJob implements Job {
  readonly name = 'drills';
  readonly topics = ['drill_schedules', 'operations'];
  readonly #parts: Parts;
  readonly #alarms = new Map<string, readonly FeatureAlarm[]>();

  constructor(parts: Parts) {
    this.#parts = parts;
    // A drill that fails may leave no quorum, and then changes no topic. If this read fails, the next run repeats it.
    parts.operations.onFinished(() => {
      for (const [kind, drill] of Object.entries(DRILLS))
        this.#updateAlarms(kind, drill).catch(() => undefined);
    });
  }

  alarms(): readonly FeatureAlarm[] {
    return [...this.#alarms.values()].flat();
  }

  /** @throws STORE_... */
  async read(kind: string, drill: Drill, level: ReadLevel = 'none'): Promise<DrillState> {
    const { seals, operations, clock, settings } = this.#parts;
    const row = (await seals.read('drill_schedules', level)).find((one) => one.kind === kind);
    const nowWallMs = clock.wallMs();
    const schedule = row === undefined ? drill.defaultSchedule : (JSON.parse(row.schedule) as DrillSchedule);
    const active: ActiveSchedule = {
      ...schedule,
      sinceWallMs: row?.since_wall_ms ?? nowWallMs + FIRST_DELAY_MS,
    };
    const recent = await operations.list({ kind, limit: RECENT_COUNT });
    return {
      ...decideStanding(active, recent, nowWallMs, settings.zone),
      schedule,
      isStored: row !== undefined,
      recent,
    };
  }

  /** @throws STORE_... */
  save(kind: string, schedule: DrillSchedule): Promise<void> {
    return this.#write('put', kind, schedule, 0);
  }

  /** Never rejects for a store that is unavailable: that has its own alarm, and the last alarms stay as they are. */
  readonly run = async (): Promise<number> => {
    let dueWallMs = IDLE;
    for (const [kind, drill] of Object.entries(DRILLS)) {
      try {
        dueWallMs = Math.min(dueWallMs, await this.#follow(kind, drill));
      } catch (error) {
        if (!isOperatingError(error)) throw error;
        this.#parts.log.debug({ err: error, kind }, 'cannot follow the drill schedule now');
        dueWallMs = AGAIN;
      }
    }
    return dueWallMs;
  };

  async #updateAlarms(kind: string, drill: Drill): Promise<DrillState> {
    const state = await this.read(kind, drill);
    const { missedWallMs, failedWallMs, recent } = state;
    const alarm = (code: string, sinceWallMs: number | undefined): FeatureAlarm[] =>
      sinceWallMs === undefined ? [] : [{ code, severity: 'warning', params: { drill: kind }, sinceWallMs }];
    const running = recent.find(({ endedWallMs }) => endedWallMs === undefined);
    this.#alarms.set(kind, [
      ...alarm('drillAnnounced', drill.steps === undefined ? running?.startedWallMs : undefined),
      ...alarm('drillFailed', failedWallMs),
      ...alarm('drillOverdue', missedWallMs),
    ]);
    return state;
  }

  async #follow(kind: string, drill: Drill): Promise<number> {
    const { operations, live, isTaskRunner } = this.#parts;
    const { isStored, isDue, recent, changesWallMs } = await this.#updateAlarms(kind, drill);
    if (!isTaskRunner()) return changesWallMs;
    if (!isStored) await this.#write('add', kind, drill.defaultSchedule, FIRST_DELAY_MS);
    // Reading from the leader keeps a node without a quorum from starting a drill that another node has started.
    if (drill.steps === undefined || !isDue || !(await this.read(kind, drill, 'strong')).isDue)
      return changesWallMs;
    const choices = drill.choices(live.siteSnapshot());
    const last = choices.findIndex(({ node }) => node === recent[0]?.params['node']);
    const params = choices[(last + 1) % choices.length];
    if (params !== undefined) await operations.start({ kind, params, participants: [], actor: '' });
    return AGAIN;
  }

  async #write(method: 'put' | 'add', kind: string, schedule: DrillSchedule, delayMs: number): Promise<void> {
    const { seals, clock } = this.#parts;
    const sinceWallMs = Math.floor(clock.wallMs()) + delayMs;
    await seals[method]('drill_schedules', {
      kind,
      schedule: JSON.stringify(schedule),
      since_wall_ms: sinceWallMs,
    });
  }
}
