/**
 * Scheduled reports. A node claims a due schedule by moving its due time a little ahead, so the report is tried again if
 * the attempt fails or the node dies. A node that dies just after sending causes a duplicate with the same Message-ID.
 */
import { randomUUID } from 'node:crypto';
import { describeErrorChain } from '#cluster/base/errors.js';
import { claimDue } from '#cluster/store/claim.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { sendMessage } from '../../platform/alerts/send-message.js';
import type { Schedule, ScheduleInput, SendProblem } from './api.js';
import { exportReport, fileNameOf, MEDIA_TYPES, wordsOf } from './export-files.js';
import { BREAKDOWNS } from './model/metrics.js';
import { REPORT_READERS } from './model/roles.js';
import { coveredDays, nextDueWallMs } from './model/schedule-times.js';
import { readReport } from './read-report.js';

const RETRY_MS = 10 * 60_000;

export class Schedules {
  readonly #parts: RouteParts;

  constructor(parts: RouteParts) {
    this.#parts = parts;
  }

  async list(): Promise<readonly Schedule[]> {
    const rows = await this.#parts.store.readLatest(['SELECT * FROM report_schedules ORDER BY rowid']);
    return rows.map((row) => this.#scheduleOf(row));
  }

  save(scheduleId: string, accountId: string, settings: ScheduleInput): Promise<void> {
    const sql = `INSERT INTO report_schedules (schedule_id, account_id, json, due_wall_ms) VALUES (?1, ?2, ?3, ?4)
      ON CONFLICT DO UPDATE SET account_id = ?2, json = ?3, due_wall_ms = ?4, claim = '', problem = NULL`;
    return this.#write([sql, scheduleId, accountId, JSON.stringify(settings), this.#nextDue(settings)]);
  }

  remove(scheduleId: string): Promise<void> {
    return this.#write(['DELETE FROM report_schedules WHERE schedule_id = ?', scheduleId]);
  }

  /**
   * Sends the reports that are due. After a long outage only the latest edition of each is sent.
   * @param rollUp Brings the figures up to date before a report is sent.
   * @returns The time at which the next one is due.
   */
  async sendDue(rollUp?: () => Promise<unknown>): Promise<number> {
    const { store, clock, live } = this.#parts;
    // A report names the departments, which are unknown until call control has answered.
    if (live.directory.departments.length === 0) return AGAIN;
    const due = 'SELECT * FROM report_schedules WHERE due_wall_ms <= ?';
    for (const row of await store.scan([due, Math.floor(clock.wallMs())])) {
      const schedule = this.#scheduleOf(row);
      const { scheduleId, settings, dueWallMs } = schedule;
      const nextWallMs = this.#nextDue(settings);
      // A schedule that was restored from a backup has no due time, and must not send its last report again.
      const isRestored = dueWallMs === 0;
      const retryWallMs = isRestored
        ? nextWallMs
        : Math.min(nextWallMs, Math.floor(clock.wallMs()) + RETRY_MS);
      const work = { table: 'report_schedules', onExpiry: 'retry', untilWallMs: retryWallMs } as const;
      const { claim, rows } = await claimDue(store, work, Math.floor(clock.wallMs()), {
        selections: [{ where: ['schedule_id = ? AND due_wall_ms = ?', scheduleId, dueWallMs] }],
      });
      if (isRestored || rows.length === 0) continue;
      await rollUp?.();
      const problem = await this.send(schedule, '');
      // Another attempt would only repeat the message for the recipients whom the server has accepted.
      if (problem === null || problem.kind === 'partial')
        await this.#write(['UPDATE report_schedules SET due_wall_ms = ? WHERE claim = ?', nextWallMs, claim]);
    }
    const [next] = await store.scan(['SELECT MIN(due_wall_ms) AS due FROM report_schedules']);
    return Number(next?.['due'] ?? IDLE);
  }

  /**
   * Sends the latest edition and records the result.
   * @param actor The account that asked for it, or empty if it was due.
   * @throws The store's errors, if the result cannot be recorded.
   */
  async send(schedule: Schedule, actor: string): Promise<SendProblem | null> {
    const { identity, clock, log } = this.#parts;
    const { scheduleId, settings } = schedule;
    const problem = await this.#deliver(schedule, actor !== '').catch((error: unknown) => ({
      kind: 'report',
      detail: describeErrorChain(error).slice(0, 200),
    }));
    const isSent = problem === null || problem.kind === 'partial';
    if (isSent)
      identity.audit(actor, 'reportMailed', settings.name, 'done', { mailTo: settings.to.join(', ') });
    if (problem !== null) log.warn({ scheduleId, problem }, 'cannot send a scheduled report');
    await this.#write([
      'UPDATE report_schedules SET sent_wall_ms = COALESCE(?, sent_wall_ms), problem = ? WHERE schedule_id = ?',
      isSent ? Math.floor(clock.wallMs()) : null,
      problem === null ? null : JSON.stringify(problem),
      scheduleId,
    ]);
    return problem;
  }

  async #deliver(
    { scheduleId, accountId, settings }: Schedule,
    isByHand: boolean,
  ): Promise<SendProblem | null> {
    const parts = this.#parts;
    const { identity, alerts, clock } = parts;
    const { name, department, format, language, to, mailServerId } = settings;
    const owner = identity.options.cache.findAccount(accountId);
    if (owner === undefined || owner.isDisabled || !REPORT_READERS.some((role) => owner.roles.includes(role)))
      return { kind: 'owner', detail: '' };
    const scope = callerScopeOf(owner);
    if (department !== undefined && !isInScope(scope, department)) return { kind: 'owner', detail: '' };
    await alerts.channels.refresh();
    const channel = alerts.channels.all.find(
      ({ channelId, kind }) => channelId === mailServerId && kind === 'email',
    );
    const server = channel && alerts.channels.findSettings(channel);
    if (server === undefined) return { kind: 'mailServer', detail: '' };
    const [first, last] = coveredDays(settings, clock.wallMs(), parts.settings.zone);
    const report = await readReport(parts, { ...settings, first, last }, scope);
    const words = wordsOf(parts, language);
    const period = first === last ? first : `${first} – ${last}`;
    const figures = BREAKDOWNS.trend.map(
      (metric) => `${words.t(`kpi.${metric}`)}: ${words.metric(metric, report.totals)}`,
    );
    const attachment = {
      filename: fileNameOf('report', report.filter, format),
      contentType: MEDIA_TYPES[format],
      content: await exportReport(parts, report, format, words),
    };
    const message = {
      // A mail system may drop a message whose ID it has seen.
      id: `report-${isByHand ? randomUUID() : `${encodeURIComponent(scheduleId)}-${first}-${last}`}`,
      subject: `${name} ${period}`,
      text: [
        words.title,
        `${period} · ${words.selection(settings)}`,
        ...words.notices(report),
        '',
        ...figures,
      ].join('\n'),
      json: {},
      attachments: [attachment],
    };
    return sendMessage(this.#parts.connector, { ...server, to: [...to] }, message, clock.wallMs());
  }

  #nextDue(settings: ScheduleInput): number {
    return nextDueWallMs(settings, this.#parts.clock.wallMs(), this.#parts.settings.zone);
  }

  #scheduleOf(row: Row): Schedule {
    const accountId = String(row['account_id']);
    const problem = row['problem'] as string | null;
    return {
      scheduleId: String(row['schedule_id']),
      accountId,
      owner: this.#parts.identity.options.cache.findAccount(accountId)?.displayName ?? accountId,
      settings: JSON.parse(String(row['json'])) as ScheduleInput,
      dueWallMs: Number(row['due_wall_ms']),
      sentWallMs: row['sent_wall_ms'] as number | null,
      problem: problem === null ? null : (JSON.parse(problem) as SendProblem),
    };
  }

  #write(statement: Statement): Promise<void> {
    return this.#parts.store.writeOnce([statement]);
  }
}
