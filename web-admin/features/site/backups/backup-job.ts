/** Keeps the backup schedule in a sealed row, starts due backups on one node, and raises the alarms on every node. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { AGAIN, type Job } from '#cluster/jobs/job.js';
import { findTimeBeforeJump } from '#cluster/store/clock-guard.js';
import type { BackupCopies } from '#ops/backup/backup-copies.js';
import type { Retention } from '#ops/backup/decide-kept.js';
import type { Keyring, OwnKeyState } from '#ops/backup/keyring.js';
import type { Operation } from '#ops/runner/plan.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { decideStanding, type DrillStanding } from '../drills/model/drill-schedule.js';
import type { BackupSchedule } from './schemas.js';

type Parts = Pick<
  RouteParts,
  'store' | 'seals' | 'operations' | 'settings' | 'isTaskRunner' | 'clock' | 'log'
>;

interface State {
  readonly schedule: BackupSchedule;
  readonly sinceWallMs: number;
  readonly isStored: boolean;
  readonly key: OwnKeyState | undefined;
  /** The site's latest backup operations. */
  readonly runs: readonly Operation[];
}

const KIND = 'backup';
const RECENT_COUNT = 10;
/** A backup that was made under a wrong clock must not suspend the schedule until its date. */
const CLOCK_TOLERANCE_MS = 3_600_000;
const DEFAULT_SCHEDULE: BackupSchedule = { every: 'day', time: '01:30', keepDays: 7, keepMonths: 3 };
/** The default schedule starts a day after the installation, when the site is complete. */
const FIRST_DELAY_MS = 86_400_000;

export class BackupJob implements Job {
  readonly name = 'backup';
  readonly topics = ['backup_schedule', 'backup_keys', 'operations'];
  readonly #parts: Parts;
  readonly #keyring: Keyring;
  readonly #copies: BackupCopies;
  /** The last state that could be read. With it, a backup is attempted and fails while the store is down. */
  #state: State;
  #alarms: readonly FeatureAlarm[] = [];

  constructor(parts: Parts, keyring: Keyring, copies: BackupCopies) {
    this.#parts = parts;
    this.#keyring = keyring;
    this.#copies = copies;
    const sinceWallMs = parts.clock.wallMs();
    this.#state = { schedule: DEFAULT_SCHEDULE, sinceWallMs, isStored: true, key: undefined, runs: [] };
    parts.operations.onFinished(() => {
      this.#updateAlarms();
    });
  }

  alarms(): readonly FeatureAlarm[] {
    const { problem: detail } = this.#copies;
    if (detail === null) return this.#alarms;
    const params = { node: this.#parts.settings.node, detail };
    return [...this.#alarms, { code: 'backupNotCopied', severity: 'warning', params }];
  }

  /** Returns undefined while the store is unavailable. */
  async find(): Promise<(State & DrillStanding) | undefined> {
    try {
      this.#state = await this.#read();
      return { ...this.#state, ...this.#decide() };
    } catch (error) {
      if (!isOperatingError(error)) throw error;
      return undefined;
    }
  }

  /** Returns undefined, which keeps every backup, while the store is unavailable or the clock has jumped. */
  async findRetention(): Promise<Retention | undefined> {
    const { store, clock } = this.#parts;
    const state = await this.find();
    const nowWallMs = clock.wallMs();
    if (state === undefined || (await findTimeBeforeJump(store, clock)) !== undefined) return undefined;
    return { ...state.schedule, keyId: state.key?.keyId, formerKeyIds: state.key?.formerKeyIds, nowWallMs };
  }

  /** @throws STORE_... */
  async getSchedule(): Promise<BackupSchedule> {
    return (await this.#findStored('latest'))?.schedule ?? DEFAULT_SCHEDULE;
  }

  /**
   * A running schedule keeps its start. Otherwise, one operator could put off every backup by changing the time each day.
   * @throws STORE_...
   */
  async save(schedule: BackupSchedule): Promise<void> {
    const stored = await this.#findStored('latest');
    const nowWallMs = this.#parts.clock.wallMs();
    const isRunning = stored?.schedule.every === 'day' && schedule.every === 'day';
    await this.#write('put', schedule, isRunning ? Math.min(stored.sinceWallMs, nowWallMs) : nowWallMs);
  }

  readonly run = async (): Promise<number> => {
    const { operations, isTaskRunner } = this.#parts;
    await this.find();
    const { isStored } = this.#state;
    const { isDue, missedWallMs, changesWallMs } = this.#decide();
    this.#updateAlarms();
    const isOwed = isDue || missedWallMs !== undefined;
    if (isOwed && isTaskRunner()) {
      // Another node may have made the backup a moment ago.
      await this.#copies.list();
      const now = this.#decide();
      if (now.isDue || now.missedWallMs !== undefined)
        await operations
          .start({ kind: KIND, params: { origin: 'scheduled' }, participants: [], actor: '' })
          .catch((error: unknown) => {
            // Another operation may be running, or this backup itself.
            if (!isOperatingError(error)) throw error;
            this.#parts.log.debug({ err: error }, 'cannot start the scheduled backup now');
          });
    }
    if (!isStored && isTaskRunner()) await this.#write('add', DEFAULT_SCHEDULE, this.#state.sinceWallMs);
    return isOwed ? AGAIN : changesWallMs;
  };

  #updateAlarms(): void {
    const { key, schedule, sinceWallMs: startWallMs } = this.#state;
    const { missedWallMs, failedWallMs } = this.#decide();
    const alarm = (code: string, sinceWallMs: number | undefined): FeatureAlarm[] =>
      sinceWallMs === undefined ? [] : [{ code, severity: 'warning', sinceWallMs }];
    this.#alarms = [
      ...alarm('backupsOff', schedule.every === 'never' ? startWallMs : undefined),
      ...alarm('backupFailed', failedWallMs),
      ...alarm('backupOverdue', missedWallMs),
      ...alarm('recoveryKitMissing', key?.kitWallMs === null ? key.createdWallMs : undefined),
    ];
  }

  /** An unfinished operation does not count, because its node may have failed. */
  #decide(): DrillStanding {
    const { operations, clock, settings } = this.#parts;
    const { schedule, sinceWallMs, runs } = this.#state;
    const finished = [...operations.own, ...runs].filter(
      ({ kind, endedWallMs }) => kind === KIND && endedWallMs !== undefined,
    );
    // The files count too, because an operation cannot be shared while the store is down. A file without a copy does not.
    const files = this.#copies.known
      .filter(({ origin, nodeIds }) => origin !== 'uploaded' && nodeIds.length > 1)
      .map(({ createdWallMs }) => ({ state: 'passed' as const, startedWallMs: createdWallMs }));
    const nowWallMs = clock.wallMs();
    const recent = [...finished, ...files]
      .filter(({ startedWallMs }) => startedWallMs <= nowWallMs + CLOCK_TOLERANCE_MS)
      .toSorted((a, b) => b.startedWallMs - a.startedWallMs);
    return decideStanding({ ...schedule, day: 1, sinceWallMs }, recent, nowWallMs, settings.zone);
  }

  async #findStored(level: 'none' | 'latest'): Promise<Pick<State, 'schedule' | 'sinceWallMs'> | undefined> {
    const [row] = await this.#parts.seals.read('backup_schedule', level);
    return (
      row && {
        schedule: JSON.parse(row.schedule) as BackupSchedule,
        sinceWallMs: row.since_wall_ms,
      }
    );
  }

  async #read(): Promise<State> {
    const { operations, clock } = this.#parts;
    const stored = await this.#findStored('none');
    return {
      ...(stored ?? { schedule: DEFAULT_SCHEDULE, sinceWallMs: clock.wallMs() + FIRST_DELAY_MS }),
      isStored: stored !== undefined,
      key: await this.#keyring.findOwnState(),
      runs: await operations.list({ kind: KIND, limit: RECENT_COUNT }),
    };
  }

  async #write(method: 'put' | 'add', schedule: BackupSchedule, sinceWallMs: number): Promise<void> {
    const { seals } = this.#parts;
    await seals[method]('backup_schedule', {
      name: 'schedule',
      schedule: JSON.stringify(schedule),
      since_wall_ms: Math.floor(sinceWallMs),
    });
  }
}
