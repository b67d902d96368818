/**
 * The scheduled work: starting the transition period, expiry notices and registry checks. It runs in the panel because
 * it needs the directory. Every panel derives the same alarms from the store, so each is alerted once.
 */
import type { FeatureAlarm } from '../../base/alarm.js';
import { dayOf, daysLeftUntil, endOfDay, localTimeOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { decideEligibility, type Qualifications } from '#cluster/rules/qualifications/eligibility.js';
import { NOTICE_DAYS } from '#cluster/schema/qualifications.js';
import { listAgents, type QualificationContext } from './access.js';
import {
  findRecheck,
  readFacts,
  readLicences,
  showDetails,
  TOUCH,
  type LicenceRow,
} from './qualification-store.js';
import { checkWithRegistry, findRegistry } from './registry.js';

const TRANSITION_DAYS = 60;
const TRANSITION_ALARM_DAYS = 30;
/** Notices are sent in these minutes of the day, so that they wake nobody. */
const NOTICE_MINUTES = { from: 9 * 60, to: 18 * 60 };
/** The rest follows in the next run. */
const BATCH = 10;

export class QualificationUpkeep {
  readonly #context: QualificationContext;
  alarms: readonly FeatureAlarm[] = [];

  constructor(context: QualificationContext) {
    this.#context = context;
  }

  /** @param isTaskRunner The other nodes only update their alarms. */
  async run(isTaskRunner: boolean): Promise<void> {
    const context = this.#context;
    const agentIds = new Set(context.directory().agents.map(({ id }) => id));
    const facts = await readFacts(context);
    const licences = (await readLicences(context, ["state IN ('verified', 'revoked')"])).filter((row) =>
      agentIds.has(row.agent_id),
    );
    this.alarms = [...this.#licenceAlarms(facts, licences), ...this.#transitionAlarms(facts)];
    if (!isTaskRunner) return;
    if (facts.policy.transitionEndsWallMs === null) await this.#startTransition(facts);
    await this.#sendNotices(licences);
    await this.#recheck(facts, licences);
  }

  /** The row does not depend on the time of day, so that two sites which both add it do not differ at a failback. */
  async #startTransition({ policy }: Qualifications): Promise<void> {
    const { store, clock, timeZone } = this.#context;
    const lastDay = dayOf(nowOf(clock) + TRANSITION_DAYS * DAY_MS, timeZone);
    const json = JSON.stringify({ ...policy, transitionEndsWallMs: endOfDay(lastDay, timeZone) });
    const sql = "INSERT INTO qualification_settings VALUES ('policy', ?, 1) ON CONFLICT DO NOTHING";
    await store.write([[sql, json]]);
  }

  async #sendNotices(licences: readonly LicenceRow[]): Promise<void> {
    const context = this.#context;
    const nowWallMs = nowOf(context.clock);
    const { minutes } = localTimeOf(nowWallMs, this.#context.timeZone);
    if (minutes < NOTICE_MINUTES.from || minutes >= NOTICE_MINUTES.to) return;
    const due = licences.flatMap((licence) => {
      const daysLeft = daysLeftUntil(licence.expires_wall_ms, nowWallMs);
      const days = NOTICE_DAYS.find((one) => daysLeft <= one) ?? Infinity;
      const isDue = licence.state === 'verified' && daysLeft >= 0 && days < (licence.notice_days ?? Infinity);
      return isDue ? { licence, days } : [];
    });
    for (const { licence, days } of due.slice(0, BATCH)) {
      const noticeSms = await this.#sendSms(licence, days);
      const sql = `UPDATE licences SET notice_days = ?3, notice_wall_ms = ?1, ${TOUCH} WHERE licence_id = ?2`;
      await context.store.write([[sql, nowWallMs, licence.licence_id, days]]);
      const detail = {
        licence: licence.licence_id,
        noticeDays: String(days),
        ...(noticeSms && { noticeSms }),
      };
      context.audit('', 'licenceNoticeSent', licence.agent_id, 'done', detail);
    }
  }

  /**
   * Safe to repeat, because the key prevents a second message.
   * @returns `queued`, an error code, or undefined if the agent has given no mobile number.
   */
  async #sendSms(licence: LicenceRow, days: number): Promise<string | undefined> {
    const { directory, business } = this.#context;
    const { mobile: number } = showDetails(this.#context, licence);
    if (number === undefined) return undefined;
    const value =
      directory().agents.find(({ id }) => id === licence.agent_id)?.language === 'en'
        ? `Your licence expires on ${licence.expires_on}. Upload the renewed certificate to keep taking clinical calls.`
        : `您的执业证书将于 ${licence.expires_on} 到期，请及时上传新证书，以免无法接听临床队列的来电。`;
    const message = {
      key: `licence ${licence.licence_id} ${String(days)}`,
      number,
      values: [{ name: 'text', value }],
    };
    return business('queueSms', { purpose: 'notice', validMs: DAY_MS, messages: [message] }).then(
      () => 'queued',
      (error: unknown) => (isOperatingError(error) ? error.code : 'INTERNAL'),
    );
  }

  /** A licence is asked about again after an hour if the registry failed, and otherwise after a day. */
  async #recheck({ policy }: Qualifications, licences: readonly LicenceRow[]): Promise<void> {
    const context = this.#context;
    const nowWallMs = nowOf(context.clock);
    const due = licences.filter(
      (row) =>
        (findRecheck(row, policy, nowWallMs)?.dueWallMs ?? Infinity) <= nowWallMs &&
        nowWallMs - (row.registry_wall_ms ?? 0) >= (row.registry_result === 'failed' ? HOUR_MS : DAY_MS),
    );
    const registry = due.length === 0 ? undefined : await findRegistry(context);
    if (registry === undefined) return;
    const oldestFirst = due.toSorted((a, b) => (a.registry_wall_ms ?? 0) - (b.registry_wall_ms ?? 0));
    for (const licence of oldestFirst.slice(0, BATCH)) {
      const name = context.directory().agents.find(({ id }) => id === licence.agent_id)?.name ?? '';
      const { result, problem } = await checkWithRegistry(context, registry, licence, name, '');
      if (result !== 'failed') continue;
      context.log.warn({ problem }, 'the licence registry did not give a valid answer');
      return;
    }
  }

  /** Wallboards show alarms, so these name no agent. Those about an event last a day. */
  #licenceAlarms({ policy }: Qualifications, licences: readonly LicenceRow[]): readonly FeatureAlarm[] {
    const nowWallMs = nowOf(this.#context.clock);
    const isRecent = (wallMs: number | null): boolean => wallMs !== null && nowWallMs - wallMs < DAY_MS;
    const expiring = licences
      .filter((row) => row.state === 'verified' && isRecent(row.notice_wall_ms))
      .map((row): FeatureAlarm => ({
        code: 'licenceExpiring',
        severity: 'warning',
        params: { within: String(row.notice_days), date: row.expires_on },
      }));
    const counts = {
      licencesRevoked: licences.filter(
        (row) => row.state === 'revoked' && row.decided_by === '' && isRecent(row.registry_wall_ms),
      ).length,
      // The registry has had a day to confirm them.
      licencesNeedRecheck: licences.filter(
        (row) => (findRecheck(row, policy, nowWallMs)?.dueWallMs ?? Infinity) + DAY_MS <= nowWallMs,
      ).length,
    };
    const counted = Object.entries(counts)
      .filter(([, count]) => count > 0)
      .map(([code, count]): FeatureAlarm => ({
        code,
        severity: 'warning',
        params: { detail: String(count) },
      }));
    return [...expiring, ...counted];
  }

  #transitionAlarms(facts: Qualifications): readonly FeatureAlarm[] {
    const nowWallMs = nowOf(this.#context.clock);
    const endsWallMs = facts.policy.transitionEndsWallMs ?? Infinity;
    if (endsWallMs - nowWallMs > TRANSITION_ALARM_DAYS * DAY_MS) return [];
    const exempt = listAgents(this.#context).filter(({ agentId, queues }) =>
      queues.some((queue) => decideEligibility(facts, agentId, queue, nowWallMs).exemption === 'transition'),
    );
    if (exempt.length === 0) return [];
    const params = { date: dayOf(endsWallMs - 1, this.#context.timeZone), detail: String(exempt.length) };
    return [{ code: 'licenceTransitionEnds', severity: 'warning', params }];
  }
}
