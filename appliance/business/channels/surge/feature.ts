/**
 * Starts and ends the surge plan (docs/administrator/surge.md). Both nodes see the load of the whole site and decide on
 * their own. The store lets only one run be open, and makes the second node's decision a no-op.
 */
import { randomUUID } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import { DONE, type Handlers } from '#cluster/base/contract.js';
import {
  LOAD_CONTRACT,
  SURGE_CONTRACT,
  type LoadContract,
  type SurgeContract,
} from '#cluster/contracts/surge.js';
import { JobRunner, type Job } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import { serve, type Feature, type FeatureRpc } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import { decideSurge, followLoad, type LoadTrend } from './model/decide-surge.js';
import { dismissAgents, summonAgents, type SurgeContext } from './reserve-agents.js';
import type { Surge } from './schemas.js';
import type { CopyOf } from '../../base/settings.js';
import { surgePlan } from './surge-plan-store.js';
import { NEWEST } from './surge-status.js';

/** Call control reports every 5 s. */
const REPORT_VALID_MS = 20_000;
const DECISION_PAUSE_MS = 2000;

/** The last condition refuses an automatic start that was decided before the newest run was known. */
const START = `INSERT INTO surges (id, cause, wait_seconds, trunk_percent, started_wall_ms, until_wall_ms, started_by)
  SELECT ?, ?, ?, ?, MAX(?, COALESCE((SELECT MAX(started_wall_ms) + 1 FROM surges), 0)), ?, ?
  WHERE NOT EXISTS (SELECT 1 FROM surges WHERE ended_wall_ms IS NULL OR started_wall_ms > ?)
  ON CONFLICT (id) DO NOTHING`;
const EXTEND = 'UPDATE surges SET until_wall_ms = MAX(until_wall_ms, ?) WHERE ended_wall_ms IS NULL';
const END = 'UPDATE surges SET ended_wall_ms = ?, ended_by = ? WHERE ended_wall_ms IS NULL';

export class SurgeFeature implements Feature {
  readonly #context: SurgeContext;
  readonly #plans: CopyOf<typeof surgePlan>;
  readonly #decider: JobRunner;
  #trend: LoadTrend | undefined;
  #latest: Surge | undefined;

  constructor(context: SurgeContext) {
    this.#context = context;
    this.#plans = surgePlan.follow(context);
    this.#decider = new JobRunner(context, {
      name: 'decide-surge',
      pauseMs: DECISION_PAUSE_MS,
      run: () => this.#decide(),
    });
  }

  get rpc(): FeatureRpc {
    return { panel: serve(SURGE_CONTRACT, this.panel), calls: serve(LOAD_CONTRACT, this.callMethods) };
  }

  get jobs(): readonly Job[] {
    return [
      { name: 'surge', scope: 'site', topics: ['config_versions', 'surges'], run: () => this.#decider.run() },
    ];
  }

  get alarms(): BusinessStatus['alarms'] {
    return this.#isRunning ? [{ code: 'surgeRunning', detail: '' }] : [];
  }

  get callMethods(): Handlers<LoadContract> {
    return {
      reportLoad: (report) => {
        const plan = this.#plans.active.settings;
        this.#trend = followLoad(this.#recentTrend, report, plan, this.#context.clock.monotonicMs());
        if (decideSurge(plan, this.#latest, this.#trend, nowOf(this.#context.clock)) !== undefined)
          this.#decider.trigger();
        const { trunkIds, callbackAfterSeconds, announcement } = plan;
        return { measures: this.#isRunning ? { trunkIds, callbackAfterSeconds, announcement } : null };
      },
    };
  }

  get panel(): Handlers<SurgeContract> {
    return {
      surgeLoad: () => ({ load: this.#recentTrend?.load ?? null }),
      startSurge: async ({ minutes, by }) => {
        const untilWallMs = nowOf(this.#context.clock) + minutes * 60_000;
        await this.#change([this.#planStart('manual', untilWallMs, by), [EXTEND, untilWallMs]]);
        return DONE;
      },
      endSurge: ({ by }) => this.#change([[END, nowOf(this.#context.clock), by]]).then(() => DONE),
    };
  }

  reloadSettings(): Promise<void> {
    return this.#plans.readAtLeader();
  }

  stop(): Promise<void> {
    return this.#decider.stop();
  }

  async #decide(): Promise<void> {
    const { store, isServing, log } = this.#context;
    if (!isServing()) return;
    await this.#plans.load();
    const [row] = await store.readReplica([NEWEST, 1]);
    this.#latest = row;
    const [trend, now] = [this.#recentTrend, nowOf(this.#context.clock)];
    const decision = trend && decideSurge(this.#plans.active.settings, this.#latest, trend, now);
    if (decision !== undefined) {
      log.info({ ...decision, ...trend?.load }, 'the load starts or ends the surge plan');
      await this.#change([
        decision.kind === 'start'
          ? this.#planStart(decision.cause, now, null)
          : [`${END} AND until_wall_ms <= ?`, now, null, now],
      ]);
    }
    if (decision !== undefined || (row !== undefined && row.notified !== this.#dueNotice))
      await this.#notify();
  }

  get #isRunning(): boolean {
    return this.#latest?.endedWallMs === null && this.#context.isServing();
  }

  get #dueNotice(): 'start' | 'end' {
    return this.#latest?.endedWallMs === null ? 'start' : 'end';
  }

  get #recentTrend(): LoadTrend | undefined {
    const ageMs = this.#context.clock.monotonicMs() - (this.#trend?.untilMs ?? -Infinity);
    return ageMs <= REPORT_VALID_MS ? this.#trend : undefined;
  }

  #planStart(cause: Surge['cause'], untilWallMs: number, by: string | null): Statement {
    const { waitSeconds = 0, trunkPercent = 0 } = this.#recentTrend?.load ?? {};
    const knownWallMs = by === null ? (this.#latest?.startedWallMs ?? 0) : null;
    const now = nowOf(this.#context.clock);
    return [START, randomUUID(), cause, waitSeconds, trunkPercent, now, untilWallMs, by, knownWallMs];
  }

  /** @throws SURGE_NOT_SERVING */
  async #change(statements: readonly Statement[]): Promise<void> {
    const { store, isServing } = this.#context;
    if (!isServing()) throw businessErrors.SURGE_NOT_SERVING();
    await store.write(statements);
    const [row] = await store.read([NEWEST, 1]);
    this.#latest = row;
  }

  /** Reads from the leader, because an outdated replica could summon the agents to a surge that is over. */
  async #notify(): Promise<void> {
    const { store } = this.#context;
    const [row] = await store.read([NEWEST, 1]);
    this.#latest = row;
    const notice = this.#dueNotice;
    if (row === undefined || row.notified === notice) return;
    await this.#plans.readAtLeader();
    const [{ id }, plan] = [row, this.#plans.active.settings];
    if (notice === 'start') await summonAgents(this.#context, id, plan);
    else if (row.notified === 'start') await dismissAgents(this.#context, id, plan);
    await store.write([["UPDATE surges SET notified = ? WHERE id = ? AND notified <> 'end'", notice, id]]);
  }
}
