/**
 * Scheduled reports. A node claims a due schedule by moving its due time a little ahead, so the report is tried again if
 * the attempt fails or the node dies. A node that dies just after sending causes a duplicate with the same Message-ID.
 */
import { randomUUID } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { claimDue } from '#cluster/store/claim.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import { isProven, prove } from '#cluster/store/proofs.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { ServiceContext } from '../../base/context.js';
import { checkDepartment, type Actor } from '../../base/model/actor.js';
import { callerScopeOf, isInScope, membershipsOf } from '../../base/model/roles.js';
import { REPORT_READERS } from './model/roles.js';
import { coveredDays, nextDueWallMs } from './model/schedule-times.js';
import { readReport } from './read-report.js';
import type { Report, Schedule, ScheduleInput, SendProblem } from './schemas.js';
import { reportHints } from './model/hints.js';

const RETRY_MS = 10 * 60_000;
const SCHEDULES_MAX = 100;

const SELECT = `SELECT schedule_id AS scheduleId, account_id AS accountId, json, due_wall_ms AS dueWallMs,
  sent_wall_ms AS sentWallMs, problem, proof FROM report_schedules`;
type ScheduleRow = ResultRow<typeof SELECT>;

/** Words a report and sends it through one of the site's mail servers. */
export interface ReportMailer {
  listServers(): Promise<readonly { readonly id: string; readonly name: string }[]>;
  send(messageId: string, settings: ScheduleInput, report: Report): Promise<SendProblem | null>;
}

const mayManage = (actor: Actor, { accountId }: ScheduleRow): boolean =>
  accountId === actor.accountId || callerScopeOf(actor).kind === 'all';
const notFound = (id: string): Error => requestErrors.PANEL_NOT_FOUND({ what: 'scheduled report', id });

export class Schedules {
  readonly #context: ServiceContext;
  readonly #mailer: ReportMailer;

  constructor(context: ServiceContext, mailer: ReportMailer) {
    this.#context = context;
    this.#mailer = mailer;
  }

  async list(actor: Actor): Promise<readonly Schedule[]> {
    const rows = await this.#context.store.readLatest([`${SELECT} ORDER BY rowid`]);
    return rows
      .filter((row) => mayManage(actor, row) && this.#isProven(row))
      .map((row) => this.#scheduleOf(row));
  }

  async get(actor: Actor, scheduleId: string): Promise<Schedule> {
    const schedule = (await this.list(actor)).find((one) => one.scheduleId === scheduleId);
    if (schedule === undefined) throw notFound(scheduleId);
    return schedule;
  }

  async save(actor: Actor, scheduleId: string, settings: ScheduleInput): Promise<void> {
    const all = await this.#context.store.readLatest([SELECT]);
    const before = all.find((one) => one.scheduleId === scheduleId);
    if (before !== undefined && !mayManage(actor, before)) throw notFound(scheduleId);
    if (before === undefined && all.length >= SCHEDULES_MAX)
      throw badField('name', 'is not valid', reportHints.tooManySchedules.en);
    checkDepartment(settings.department, callerScopeOf(actor));
    if (!(await this.#mailer.listServers()).some(({ id }) => id === settings.mailServerId))
      throw badField('mailServerId', 'is not valid', reportHints.mailServer.en);
    const sql = `INSERT INTO report_schedules (schedule_id, account_id, json, due_wall_ms, proof) VALUES (?1, ?2, ?3, ?4, ?5)
      ON CONFLICT DO UPDATE SET account_id = ?2, json = ?3, due_wall_ms = ?4, proof = ?5, claim = '', problem = NULL`;
    const row = { schedule_id: scheduleId, account_id: actor.accountId, json: JSON.stringify(settings) };
    const proof = prove(this.#context.dataKey, 'report_schedules', row);
    return this.#write([sql, scheduleId, actor.accountId, row.json, this.#nextDue(settings), proof]);
  }

  remove({ scheduleId }: Schedule): Promise<void> {
    return this.#write(['DELETE FROM report_schedules WHERE schedule_id = ?', scheduleId]);
  }

  /**
   * Sends the reports that are due. After a long outage only the latest edition of each is sent.
   * @param rollUp Brings the figures up to date before a report is sent.
   * @returns The time at which the next one is due.
   */
  async sendDue(rollUp: () => Promise<unknown>): Promise<number> {
    const { store, clock, directory, log } = this.#context;
    // A report names the departments, which are unknown until call control has answered.
    if (directory().departments.length === 0) return AGAIN;
    for (const row of await store.scan([`${SELECT} WHERE due_wall_ms <= ?`, nowOf(clock)])) {
      if (!this.#isProven(row)) continue;
      const schedule = this.#scheduleOf(row);
      const { scheduleId, settings, dueWallMs } = schedule;
      const nextWallMs = this.#nextDue(settings);
      // A schedule that was restored from a backup has no due time, and must not send its last report again.
      const isRestored = dueWallMs === 0;
      const retryWallMs = isRestored ? nextWallMs : Math.min(nextWallMs, nowOf(clock) + RETRY_MS);
      const work = { table: 'report_schedules', onExpiry: 'retry', untilWallMs: retryWallMs } as const;
      const { claim, rows } = await claimDue(store, work, nowOf(clock), {
        selections: [{ where: ['schedule_id = ? AND due_wall_ms = ?', scheduleId, dueWallMs] }],
      });
      if (isRestored || rows.length === 0) continue;
      await rollUp().catch((error: unknown) => {
        log.warn(
          { err: error, scheduleId },
          'cannot update the figures; sending the report with the last ones',
        );
      });
      const problem = await this.send(schedule, '');
      // Another attempt would only repeat the message for the recipients whom the server has accepted.
      if (problem === null || problem.kind === 'partial')
        await this.#write(['UPDATE report_schedules SET due_wall_ms = ? WHERE claim = ?', nextWallMs, claim]);
    }
    const [next] = await store.scan([
      'SELECT MIN(due_wall_ms) AS due /* number | null */ FROM report_schedules',
    ]);
    return next?.due ?? IDLE;
  }

  /**
   * Sends the latest edition and records the result.
   * @param actor The account that asked for it, or empty if it was due.
   * @throws The store's errors, if the result cannot be recorded.
   */
  async send(schedule: Schedule, actor: string): Promise<SendProblem | null> {
    const { audit, clock, log } = this.#context;
    const { scheduleId, settings } = schedule;
    const problem = await this.#deliver(schedule, actor !== '').catch((error: unknown) => ({
      kind: 'report',
      detail: describeErrorChain(error).slice(0, 200),
    }));
    const isSent = problem === null || problem.kind === 'partial';
    if (isSent) audit(actor, 'reportMailed', settings.name, 'done', { mailTo: settings.to.join(', ') });
    if (problem !== null) log.warn({ scheduleId, problem }, 'cannot send a scheduled report');
    await this.#write([
      'UPDATE report_schedules SET sent_wall_ms = COALESCE(?, sent_wall_ms), problem = ? WHERE schedule_id = ?',
      isSent ? nowOf(clock) : null,
      problem === null ? null : JSON.stringify(problem),
      scheduleId,
    ]);
    return problem;
  }

  async #deliver(
    { scheduleId, accountId, settings }: Schedule,
    isByHand: boolean,
  ): Promise<SendProblem | null> {
    const { accounts, clock, timeZone } = this.#context;
    const { department } = settings;
    const owner = accounts.findAccount(accountId);
    if (owner === undefined || owner.isDisabled || !REPORT_READERS.some((role) => owner.roles.includes(role)))
      return { kind: 'owner', detail: '' };
    const scope = callerScopeOf(owner);
    if (department !== undefined && !isInScope(scope, department)) return { kind: 'owner', detail: '' };
    const [first, last] = coveredDays(settings, clock.wallMs(), timeZone);
    const report = await readReport(this.#context, { ...settings, first, last }, scope, membershipsOf(owner));
    // A mail system may drop a message whose ID it has seen.
    const edition = isByHand ? randomUUID() : `${encodeURIComponent(scheduleId)}-${first}-${last}`;
    return this.#mailer.send(`report-${edition}`, settings, report);
  }

  #nextDue(settings: ScheduleInput): number {
    return nextDueWallMs(settings, this.#context.clock.wallMs(), this.#context.timeZone);
  }

  #isProven({ scheduleId, accountId, json, proof }: ScheduleRow): boolean {
    return isProven(this.#context.dataKey, 'report_schedules', {
      schedule_id: scheduleId,
      account_id: accountId,
      json,
      proof,
    });
  }

  #scheduleOf({ json, problem, proof, ...row }: ScheduleRow): Schedule {
    return {
      ...row,
      owner: this.#context.accounts.nameOf(row.accountId),
      settings: JSON.parse(json) as ScheduleInput,
      revision: revisionOf([row.accountId, json]),
      problem: problem === null ? null : (JSON.parse(problem) as SendProblem),
    };
  }

  #write(statement: Statement): Promise<void> {
    return this.#context.store.writeOnce([statement]);
  }
}
