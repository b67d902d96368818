/**
 * Decides which contacts are surveyed, and stores the surveys and their answers. Every write is conditional, so it takes
 * effect once however many nodes send it.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { prove } from '#cluster/store/proofs.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { planOpenTicket, type NewTicket } from '../../../patients/tickets/open-ticket.js';
import { loadParties } from '../../../patients/tickets/parties.js';
import { loadSla } from '../../../patients/tickets/sla.js';
import { surveyTicketId, type SurveyChannel } from '#cluster/schema/survey-types.js';
import { answerText, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Survey, SurveySettings } from '#cluster/schema/surveys.js';
import type { DataContext } from '../../../base/context.js';
import { SURVEY_PREFIX } from '../model/figures.js';
import { LOW_SCORE } from '../model/ticket-texts.js';
import { isSampled } from '../model/decide-enrolments.js';
import type { FeatureContext } from '../../../base/feature.js';
import { isSameNumber } from '../../../base/model/directory-lookups.js';
import { NumberPlanSource } from '../../../base/number-plan-source.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'survey_responses.channel': Contact['channel'];
  }
}

export interface Contact {
  readonly contactId: string;
  readonly channel: SurveyChannel;
  readonly department: string;
  readonly agent: string | null;
  readonly patientRef: string | null;
  /** Empty if unknown. */
  readonly phone: string;
}

export interface Answer {
  readonly question: Pick<Question, 'id' | 'kind'>;
  /** Empty if the question was skipped. */
  readonly value: string;
}

/** The content of `survey_responses.sealed`. */
interface Personal {
  readonly phone: string;
  readonly comment?: string;
}

type LowScore = ResultRow<typeof LOW_SCORES>;

/** Kept small because a write blocks all others. The rest follows in the next run. */
export const BATCH = 50;
const FIELD = 'survey_responses.sealed';
const LOW_SCORES = `SELECT contact_id AS contactId, channel, department, patient_ref AS patientRef, score /* number */, answers /* string */, sealed,
  (SELECT lower(value ->> 'account') FROM config_versions c, json_each(c.json, '$.config.agents')
    WHERE c.kind = 'staff' AND c.is_active = 1 AND value ->> 'id' = agent) AS rated /* string | null */,
  (SELECT content ->> 'questions' FROM follow_up_versions WHERE id = asked_version_id) AS asked /* string | null */,
  questionnaire_id AS questionnaireId FROM survey_responses WHERE ticket = 'due' LIMIT ?`;

export function openPersonal(dataKey: DataKeyPort, encrypted: string | null): Personal {
  return encrypted === null ? { phone: '' } : (JSON.parse(dataKey.decrypt(FIELD, encrypted)) as Personal);
}

/** Records the wording of a survey among the versions of all programmes, so that its answers stay with it after an edit. */
export function planSurveyVersion({ dataKey, clock }: DataContext, { id, questions }: Survey) {
  const content = JSON.stringify({ questions });
  const row = { id: sha256Of(`${id} ${content}`).slice(0, 32), content, approved_by: '' };
  const sql = `INSERT INTO follow_up_versions (id, plan_id, version, content, approved_by, wall_ms, proof)
    SELECT ?1, ?2, COUNT(*) + 1, ?3, '', ?4, ?5 FROM follow_up_versions WHERE plan_id = ?2 ON CONFLICT DO NOTHING`;
  const proof = prove(dataKey, 'follow_up_versions', row);
  const statement: Statement = [sql, row.id, SURVEY_PREFIX + id, content, nowOf(clock), proof];
  return { versionId: row.id, statement };
}

/** Returns the questionnaire if the contact is in the sample. It depends on the ID alone, so all nodes agree. */
export function findSampled(
  { rules, questionnaires }: SurveySettings,
  { contactId, channel, department }: Pick<Contact, 'contactId' | 'channel' | 'department'>,
): Survey | undefined {
  const ofChannel = rules.filter((rule) => rule.channel === channel);
  const rule =
    ofChannel.find(({ departmentId }) => departmentId === department) ??
    ofChannel.find(({ departmentId }) => departmentId === undefined);
  return isSampled({ percent: rule?.percent ?? 0 }, channel, contactId)
    ? questionnaires.find(({ id }) => id === rule?.questionnaireId)
    : undefined;
}

function describeAnswers(questions: readonly Question[], json: string): readonly string[] {
  const values = JSON.parse(json) as Readonly<Record<string, number>>;
  return questions.flatMap((question) => {
    const value = values[question.id];
    if (value === undefined) return [];
    const words =
      question.kind === 'rating' ? `${String(value)}/5` : answerText(question, String(value), 'zh');
    return `${question.texts.zh} ${words}`;
  });
}

export class SurveyResponses {
  readonly #context: FeatureContext;
  readonly #settings: () => SurveySettings;
  readonly #numberPlan: NumberPlanSource;

  constructor(context: FeatureContext, settings: () => SurveySettings) {
    this.#context = context;
    this.#settings = settings;
    this.#numberPlan = new NumberPlanSource(context.store);
  }

  /** Like `findSampled`, but leaves out a number that was asked recently. */
  async findQuestionnaire(contact: Omit<Contact, 'agent' | 'patientRef'>): Promise<Survey | undefined> {
    const { store, dataKey, clock } = this.#context;
    const settings = this.#settings();
    const questionnaire = findSampled(settings, contact);
    const hashes = partyHashes(dataKey, contact.phone);
    if (questionnaire === undefined || hashes.length === 0 || settings.repeatAfterDays === 0)
      return questionnaire;
    const recent = await store.readReplica([
      `SELECT sealed /* string */ FROM survey_responses WHERE phone_hash IN (${hashes.map(() => '?').join(', ')})
        AND offered_wall_ms > ? AND contact_id <> ?`,
      ...hashes,
      nowOf(clock) - settings.repeatAfterDays * DAY_MS,
      contact.contactId,
    ]);
    if (recent.length > 0) await this.#numberPlan.load();
    const site = { numberPlan: this.#numberPlan.current };
    const wasAsked = recent.some(({ sealed }) =>
      isSameNumber(site, contact.phone, openPersonal(dataKey, sealed).phone),
    );
    return wasAsked ? undefined : questionnaire;
  }

  planOffer(contact: Contact, questionnaireId: string, wallMs: number): readonly Statement[] {
    const { dataKey } = this.#context;
    const survey = this.#settings().questionnaires.find(({ id }) => id === questionnaireId);
    const version = survey && planSurveyVersion(this.#context, survey);
    const { contactId, channel, department, agent, patientRef, phone } = contact;
    const offer: Statement = [
      `INSERT INTO survey_responses
        (contact_id, channel, department, agent, questionnaire_id, offered_wall_ms, phone_hash, patient_ref, sealed, asked_version_id)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
      contactId,
      channel,
      department,
      agent,
      questionnaireId,
      Math.floor(wallMs),
      partyHashes(dataKey, phone)[0] ?? null,
      patientRef,
      dataKey.encrypt(FIELD, JSON.stringify({ phone } satisfies Personal)),
      version?.versionId ?? null,
    ];
    return version === undefined ? [offer] : [version.statement, offer];
  }

  /** Only the first answer to a survey is stored. */
  planAnswer(
    { contactId, phone }: Pick<Contact, 'contactId' | 'phone'>,
    answers: readonly Answer[],
    wallMs: number,
  ): Statement {
    const given = answers.filter(({ value }) => value !== '');
    const numbers = given.filter(({ question }) => kindOf(question) !== 'comment');
    const comments = given.filter(({ question }) => kindOf(question) === 'comment');
    const comment = comments.map(({ value }) => value).join('\n');
    const score = Number(answers[0]?.value);
    return [
      `UPDATE survey_responses SET answered_wall_ms = ?, score = ?, answers = ?, ticket = ?, sealed = ?
        WHERE contact_id = ? AND answered_wall_ms IS NULL`,
      Math.floor(wallMs),
      score,
      JSON.stringify(Object.fromEntries(numbers.map(({ question, value }) => [question.id, Number(value)]))),
      score <= this.#settings().lowScoreMax ? 'due' : null,
      this.#context.dataKey.encrypt(FIELD, JSON.stringify({ phone, comment } satisfies Personal)),
      contactId,
    ];
  }

  /** Opens a ticket for each low score. */
  async openTickets(): Promise<void> {
    const { store, dataKey } = this.#context;
    const rows = await store.readReplica([LOW_SCORES, BATCH]);
    if (rows.length === 0) return;
    const findDueTimes = await loadSla(this.#context);
    const { partiesOf } = await loadParties(this.#context);
    await store.write(
      rows.flatMap((row): Statement[] => {
        const ticket = this.#ticketOf(row);
        return [
          planOpenTicket(dataKey, findDueTimes, { ...ticket, ...partiesOf(ticket) }),
          ["UPDATE survey_responses SET ticket = 'opened' WHERE contact_id = ?", row.contactId],
        ];
      }),
    );
  }

  #ticketOf({ contactId, ...row }: LowScore): NewTicket {
    const { dataKey, clock } = this.#context;
    const { questionnaires, ticketDepartmentId } = this.#settings();
    const { phone, comment = '' } = openPersonal(dataKey, row.sealed);
    const current = questionnaires.find(({ id }) => id === row.questionnaireId)?.questions ?? [];
    const questions = row.asked === null ? current : (JSON.parse(row.asked) as Question[]);
    return {
      ticketId: surveyTicketId(contactId),
      type: 'complaint',
      priority: row.score === 1 ? 'high' : 'normal',
      department: ticketDepartmentId ?? row.department,
      channel: row.channel === 'chat' ? 'chatSurvey' : 'callSurvey',
      contactId,
      rated: row.rated ?? undefined,
      patientRef: row.patientRef ?? undefined,
      phone,
      subject: `${LOW_SCORE}: ${String(row.score)}/5`,
      description: [...describeAnswers(questions, row.answers), comment].join('\n').trim(),
      createdBy: '',
      createdWallMs: clock.wallMs(),
    };
  }
}
