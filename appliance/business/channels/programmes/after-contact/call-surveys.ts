/** Reads the CDRs: it stores the results of keypad surveys, and creates the SMS links for sampled calls. */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { SurveyChannel } from '#cluster/schema/survey-types.js';
import type { FeatureContext } from '../../../base/feature.js';
import { NumberPlanSource } from '../../../base/number-plan-source.js';
import { sendsLinks } from '../model/survey.js';
import type { SurveyLinks } from './survey-links.js';
import {
  BATCH,
  findSampled,
  questionnaireIdOf,
  type Contact,
  type SurveyResponses,
} from './survey-responses.js';
import type { Survey } from './surveys.js';

type CallRow = ResultRow<typeof SERVED_CALLS>;
type KeypadRow = ResultRow<typeof KEYPAD_SURVEYS>;

/** A link is created only for a call that has ended within this time. */
const RECENT_MS = 30 * MINUTE_MS;
const CALL_MS_MAX = 120 * MINUTE_MS;

const PATIENT = `COALESCE((SELECT patient_ref FROM call_patients WHERE call_id = calls.call_id),
  (SELECT patient_ref FROM his_identity_checks WHERE call_id = calls.call_id AND patient_ref IS NOT NULL)) AS patientRef /* string | null */`;
const IS_NEW = 'NOT EXISTS (SELECT 1 FROM survey_responses WHERE contact_id = calls.call_id)';

const KEYPAD_SURVEYS =
  `SELECT calls.call_id AS contactId, caller, agent, survey.wall_ms AS wallMs, survey.detail, ${PATIENT},
    json_extract(survey.detail, '$.department') AS department /* string */
  FROM call_steps survey INDEXED BY call_steps_survey JOIN calls ON calls.call_id = survey.call_id
  WHERE survey.kind = 'surveyExit' AND survey.wall_ms > ? AND calls.revision > 0 AND ${IS_NEW}
    AND json_extract(survey.detail, '$.exit') NOT IN ('emergency', 'fault')
  LIMIT ${String(BATCH)}` as const;

/** The machines that served a call before a restore or a promotion may have sent its link, and this store may not know it. */
const IS_OWN = `ended_wall_ms > IFNULL((SELECT wall_ms FROM his_cursors WHERE feed = 'restored'), 0)
  AND ended_wall_ms > (SELECT IFNULL(MAX(promoted_wall_ms), 0) FROM site_merges WHERE state <> 'merged')`;

/** An emergency phrase during the conversation also excludes a call, unless it was marked as a false alarm. */
const SERVED_CALLS = `SELECT call_id AS contactId, caller, agent, department /* string */, ${PATIENT} FROM calls
  WHERE opened_wall_ms > ? AND ended_wall_ms > ? AND direction = 'inbound' AND end_reason = 'completed'
    AND is_emergency = 0 AND agent IS NOT NULL AND department IS NOT NULL AND ${IS_NEW} AND ${IS_OWN}
    AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind IN ('surveyStarted', 'surveyExit'))
    AND NOT EXISTS (SELECT 1 FROM trigger_log WHERE call_id = calls.call_id AND outcome = 'alerted' AND undone_wall_ms IS NULL)`;

export class CallSurveys {
  readonly #context: FeatureContext;
  readonly #responses: SurveyResponses;
  readonly #links: SurveyLinks;
  readonly #numberPlan: NumberPlanSource;
  /** The recent calls that were sampled, but get no link because of their number. */
  #skipped = new Set<string>();

  constructor(context: FeatureContext, responses: SurveyResponses, links: SurveyLinks) {
    this.#context = context;
    this.#responses = responses;
    this.#links = links;
    this.#numberPlan = new NumberPlanSource(context.store);
  }

  /** Stores the keypad surveys that have ended within the given time. */
  async storeKeypadSurveys(surveys: readonly Survey[], withinMs: number): Promise<void> {
    const { store, clock } = this.#context;
    const rows = await store.readReplica([KEYPAD_SURVEYS, nowOf(clock) - withinMs]);
    const statements = rows.flatMap((row) => this.#planKeypadSurvey(surveys, row));
    if (statements.length > 0) await store.write(statements);
  }

  async createLinks(surveys: readonly Survey[]): Promise<void> {
    if (!surveys.some(({ isRunning, plan }) => isRunning && sendsLinks(plan))) return;
    const { store, clock } = this.#context;
    const sinceWallMs = nowOf(clock) - RECENT_MS;
    const rows = await store.readReplica([SERVED_CALLS, sinceWallMs - CALL_MS_MAX, sinceWallMs]);
    this.#skipped = new Set(rows.map(({ contactId }) => contactId).filter((id) => this.#skipped.has(id)));
    const sampled = rows.filter(
      (row) => !this.#skipped.has(row.contactId) && findSampled(surveys, { ...row, channel: 'sms' }),
    );
    if (sampled.length === 0) return;
    await this.#numberPlan.load();
    const offers = new Map<string, readonly Statement[]>();
    for (const row of sampled.slice(0, BATCH)) {
      const contact = this.#contactOf(row, 'sms');
      // The next run decides about a second call from the same number, when the first one's survey is stored.
      if (offers.has(contact.phone)) continue;
      const isMobile = this.#isMobile(contact.phone);
      const survey = isMobile ? await this.#responses.findSurvey(contact) : undefined;
      if (survey === undefined) this.#skipped.add(contact.contactId);
      else offers.set(contact.phone, this.#links.planOffer(contact, survey));
    }
    if (offers.size > 0) await store.write([...offers.values()].flat());
  }

  #planKeypadSurvey(surveys: readonly Survey[], { wallMs, detail, ...row }: KeypadRow): readonly Statement[] {
    const contact = this.#contactOf(row, 'call');
    const { questionnaire = '', answers = '' } = JSON.parse(detail) as Readonly<Record<string, string>>;
    const survey = surveys.find(({ id }) => questionnaireIdOf(id) === questionnaire);
    if (survey === undefined) return [];
    const offer = this.#responses.planOffer(contact, survey, wallMs);
    if (answers === '') return offer;
    const given = [...new URLSearchParams(answers)].map(([id, value]) => ({
      question: survey.plan.questions.find((one) => one.id === id) ?? {
        id,
        kind: 'rating' as const,
        texts: { zh: '' },
      },
      value,
    }));
    return [...offer, this.#responses.planAnswer(contact, survey, given, wallMs)];
  }

  /** Accepts national numbers. Only in China does the number itself show whether it is a mobile. */
  #isMobile(written: string): boolean {
    const plan = this.#numberPlan.current;
    if (plan === undefined) return false;
    const number = normaliseNumber(written, plan) ?? '';
    return plan.countryCode === '86'
      ? /^\+861[3-9]\d{9}$/.test(number)
      : number.startsWith(`+${plan.countryCode}`);
  }

  #contactOf({ caller, ...row }: CallRow, channel: SurveyChannel): Contact {
    return { ...row, channel, phone: decryptForDisplay(this.#context.dataKey, 'calls.caller', caller) };
  }
}
