/**
 * Applies the risk rules to new records and opens cases (docs/developer/risk.md). Every serving node
 * does all of it. Each write is conditional, so it takes effect once.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { AGAIN, IDLE, type Job } from '#cluster/jobs/job.js';
import { detect, type Hit } from './detect.js';
import { readAppliedPacks, type AppliedPack } from './applied-packs.js';
import { numberKeys, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { RISK_DEPARTMENT, type Detector, type RiskRule } from '#cluster/schema/risk.js';
import type { Feature, FeatureContext } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';

/** A record that reaches the store this late can still trigger a rule. */
const LATE_MS = 10 * MINUTE_MS;
/** Kept small because a write blocks all others. The rest follows in the next run. */
const BATCH = 100;
/** Forged caller IDs must not bury the staff in tickets. Further events are only listed. */
const CASES_PER_RULE_AND_DAY = 20;

const MISSING_CASES = `FROM risk_events WHERE wall_ms > ?2 AND has_case
  AND NOT EXISTS (SELECT 1 FROM tickets WHERE ticket_id = 'risk-' || event_id)`;
const markOf = (table: string, time = 'wall_ms', value = time): string =>
  `(SELECT COUNT(*) || ' ' || TOTAL(${value} % 1000000) FROM ${table} WHERE ${time} > ?1)`;
/** Each mark changes when its table gets a recent row, and only the rules that read that table are applied. */
const MARKS =
  `SELECT ${markOf('calls', 'opened_wall_ms', 'COALESCE(ended_wall_ms, opened_wall_ms)')} AS calls,
  ${markOf('his_identity_checks')} || ${markOf('call_patients')} AS patients, ${markOf('sip_login_failures')} AS logins,
  ${markOf('audit_entries')} AS audit, EXISTS (SELECT 1 ${MISSING_CASES}) AS cases` as const;
/** A patient may be stored before the call is. */
const MARKS_OF: Readonly<Partial<Record<string, readonly string[]>>> = {
  callFlood: ['calls'],
  manyPatients: ['calls', 'patients'],
  failedIdentity: ['calls', 'patients'],
  tollFraud: ['calls'],
  sipGuessing: ['logins'],
  recordAccess: ['audit'],
  refusedAccess: ['audit'],
} satisfies Record<Detector, readonly string[]>;

/** A rule keeps its events from one pack to the next, but each pack in shadow mode has its own. */
const OF_RULE = 'rule_id = ?1 AND is_shadow = ?2 AND (NOT is_shadow OR pack_id = ?3)';
const QUIET = `SELECT subject, MAX(until_wall_ms) AS until /* number */ FROM risk_events WHERE ${OF_RULE} AND until_wall_ms > ?4 GROUP BY subject`;
const ADD_EVENT = `INSERT INTO risk_events (rule_id, is_shadow, pack_id, wall_ms, subject, event_id, rule, number_key, number,
    count, until_wall_ms, changed_wall_ms, has_case)
  SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?4, ?12 AND (SELECT COUNT(*) FROM risk_events
    WHERE wall_ms > ?4 - ${String(DAY_MS)} AND rule_id = ?1 AND has_case) < ${String(CASES_PER_RULE_AND_DAY)}
  WHERE NOT EXISTS (SELECT 1 FROM risk_events WHERE ${OF_RULE} AND until_wall_ms > ?4 AND subject = ?5)
  ON CONFLICT DO NOTHING`;
const CASES = `SELECT *, (SELECT name FROM accounts WHERE account_id = subject) AS account /* string | null */ ${MISSING_CASES} LIMIT ?1`;

export class RiskFeature implements Feature {
  readonly #context: FeatureContext;
  readonly #numberPlan: NumberPlanSource;
  #marks: Row = {};

  constructor(context: FeatureContext) {
    this.#context = context;
    this.#numberPlan = new NumberPlanSource(context.store);
  }

  get jobs(): readonly Job[] {
    return [
      {
        name: 'risk-rules',
        scope: 'site',
        topics: [
          'calls',
          'call_patients',
          'his_identity_checks',
          'sip_login_failures',
          'audit_entries',
          'risk_events',
        ],
        run: () => this.#detect(),
      },
    ];
  }

  async #detect(): Promise<number> {
    const { store, dataKey, clock } = this.#context;
    if (!dataKey.isLoaded) return AGAIN;
    const nowWallMs = nowOf(clock);
    const [row] = await store.readReplica([MARKS, nowWallMs - LATE_MS, nowWallMs - DAY_MS]);
    const marks: Row = row ?? {};
    const changed = Object.keys(marks).filter(
      (name) => name !== 'cases' && marks[name] !== this.#marks[name],
    );
    const added = changed.length === 0 ? 0 : await this.#applyRules(changed, nowWallMs);
    this.#marks = added < BATCH ? marks : {};
    if (added > 0 || row?.cases === 1) await this.#openCases(nowWallMs);
    return added > 0 || row?.cases === 1 ? AGAIN : IDLE;
  }

  /** @returns The number of events written. */
  async #applyRules(changed: readonly string[], nowWallMs: number): Promise<number> {
    const { store, dataKey, log } = this.#context;
    await this.#numberPlan.load();
    const numberPlan = this.#numberPlan.current;
    if (numberPlan === undefined) return 0;
    const statements: Statement[] = [];
    for (const applied of await readAppliedPacks(store)) {
      const fromWallMs = Math.max(nowWallMs - LATE_MS, applied.sinceWallMs);
      for (const rule of applied.pack.rules) {
        if (MARKS_OF[rule.detector]?.some((name) => changed.includes(name)) !== true) continue;
        const quiet = await store.readReplica([QUIET, rule.id, applied.isShadow, applied.packId, fromWallMs]);
        const quietUntil = new Map(quiet.map((row) => [row.subject, row.until]));
        const period = { fromWallMs, nowWallMs, quietUntil };
        const { hits } = await detect({ store, dataKey, numberPlan }, rule, period);
        if (hits.length > 0)
          log.info(
            { rule: rule.id, isShadow: applied.isShadow, hits: hits.length },
            'a risk rule was triggered',
          );
        statements.push(
          ...hits.slice(0, BATCH - statements.length).map((hit) => this.#planEvent(applied, rule, hit)),
        );
      }
    }
    if (statements.length > 0) await store.write(statements);
    return statements.length;
  }

  #planEvent(
    { packId, isShadow }: AppliedPack,
    rule: RiskRule,
    { subject, wallMs, number, count }: Hit,
  ): Statement {
    const { dataKey } = this.#context;
    const identity = [rule.id, isShadow, packId, wallMs, subject] as const;
    return [
      ADD_EVENT,
      ...identity,
      sha256Of(JSON.stringify(identity)).slice(0, 24),
      JSON.stringify(rule),
      number && (numberKeys(dataKey, number)[0] ?? null),
      number && dataKey.encrypt('risk_events.number', number),
      count,
      wallMs + rule.durationMinutes * MINUTE_MS,
      rule.opensCase === true && !isShadow,
    ];
  }

  async #openCases(nowWallMs: number): Promise<void> {
    const { store, dataKey } = this.#context;
    const events = await store.read([CASES, BATCH, nowWallMs - DAY_MS]);
    if (events.length === 0) return;
    const findDueTimes = await loadSla(this.#context);
    const statements = events.map((row) => {
      const { names, windowMinutes } = JSON.parse(row.rule) as RiskRule;
      const { number, account, subject } = row;
      const [count, minutes] = [String(row.count), String(windowMinutes)];
      const who = typeof number === 'string' ? '' : `: ${account ?? subject}`;
      return planOpenTicket(dataKey, findDueTimes, {
        ticketId: `risk-${row.event_id}`,
        type: 'riskCase',
        priority: 'high',
        department: RISK_DEPARTMENT,
        channel: 'risk',
        rated: account ?? undefined,
        phone: typeof number === 'string' ? decryptForDisplay(dataKey, 'risk_events.number', number) : '',
        subject: `${names.zh} ${names.en}${who}`,
        description: `${minutes} 分钟内计数达到 ${count}，详见“风险防控”页面。\nCounted ${count} within ${minutes} minutes. See the Fraud and risk page.`,
        createdBy: '',
        createdWallMs: row.wall_ms,
      });
    });
    await store.write(statements);
  }
}
