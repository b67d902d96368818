/**
 * Decides which contacts are surveyed, and stores the surveys and their answers. Every write is conditional, so it takes
 * effect once however many nodes send it.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { planOpenTicket, type NewTicket } from '../../../patients/tickets/open-ticket.js';
import { loadParties } from '../../../patients/tickets/parties.js';
import { loadSla } from '../../../patients/tickets/sla.js';
import { surveyTicketId, type SurveyChannel } from '#cluster/schema/survey-types.js';
import { answerText, effectOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { routeLowScore } from '../model/anonymity.js';
import { isComplaint } from '../model/free-text.js';
import { SURVEY_PREFIX } from '../model/survey.js';
import { withCurrentLimits } from '../model/versions.js';
import { LOW_SCORE } from '../model/ticket-texts.js';
import { isSampled } from '../model/decide-enrolments.js';
import type { FeatureContext } from '../../../base/feature.js';
import { isSameNumber } from '../../../base/model/directory-lookups.js';
import { NumberPlanSource } from '../../../base/number-plan-source.js';
import { planInheritedVersion, type Survey } from './surveys.js';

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

interface Answer {
  /** As it was asked. */
  readonly question: Question;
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
const LOW_SCORES =
  `SELECT contact_id AS contactId, channel, department, patient_ref AS patientRef, score /* number */, answers /* string */, sealed,
  (SELECT lower(value ->> 'account') FROM config_versions c, json_each(c.json, '$.config.agents')
    WHERE c.kind = 'staff' AND c.is_active = 1 AND value ->> 'id' = agent) AS rated /* string | null */,
  (SELECT content ->> 'questions' FROM follow_up_versions WHERE id = asked_version_id) AS asked /* string | null */,
  '${SURVEY_PREFIX}' || questionnaire_id AS surveyId /* string */ FROM survey_responses WHERE ticket = 'due' LIMIT ?` as const;

export function openPersonal(dataKey: DataKeyPort, encrypted: string | null): Personal {
  return encrypted === null ? { phone: '' } : (JSON.parse(dataKey.decrypt(FIELD, encrypted)) as Personal);
}

/** Returns the survey whose sample has the contact. That depends on the contact's ID alone, so all nodes agree. */
export function findSampled(
  surveys: readonly Survey[],
  { contactId, channel, department }: Pick<Contact, 'contactId' | 'channel' | 'department'>,
): Survey | undefined {
  const ofChannel = surveys
    .flatMap((survey) =>
      (survey.isRunning ? (survey.plan.rules ?? []) : []).map((rule) => ({ ...rule, survey })),
    )
    .filter((rule) => rule.channel === channel);
  const rule =
    ofChannel.find(({ departmentId }) => departmentId === department) ??
    ofChannel.find(({ departmentId }) => departmentId === undefined);
  return rule !== undefined && isSampled(rule, channel, contactId) ? rule.survey : undefined;
}

/** The tables and the CDRs name a survey without the prefix. */
export const questionnaireIdOf = (surveyId: string): string => surveyId.slice(SURVEY_PREFIX.length);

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
  readonly #numberPlan: NumberPlanSource;
  readonly listSurveys: () => Promise<readonly Survey[]>;

  constructor(context: FeatureContext, listSurveys: () => Promise<readonly Survey[]>) {
    this.#context = context;
    this.listSurveys = listSurveys;
    this.#numberPlan = new NumberPlanSource(context.store);
  }

  /** Like `findSampled`, but leaves out a number that was asked recently. */
  async findSurvey(contact: Omit<Contact, 'agent' | 'patientRef'>): Promise<Survey | undefined> {
    const { store, dataKey, clock } = this.#context;
    const survey = findSampled(await this.listSurveys(), contact);
    const restDays = survey?.plan.restDays;
    const hashes = partyHashes(dataKey, contact.phone);
    if (restDays === undefined || hashes.length === 0) return survey;
    const recent = await store.readReplica([
      `SELECT sealed /* string */ FROM survey_responses WHERE phone_hash IN (${hashes.map(() => '?').join(', ')})
        AND offered_wall_ms > ? AND contact_id <> ?`,
      ...hashes,
      nowOf(clock) - restDays * DAY_MS,
      contact.contactId,
    ]);
    if (recent.length > 0) await this.#numberPlan.load();
    const site = { numberPlan: this.#numberPlan.current };
    const wasAsked = recent.some(({ sealed }) =>
      isSameNumber(site, contact.phone, openPersonal(dataKey, sealed).phone),
    );
    return wasAsked ? undefined : survey;
  }

  planOffer(contact: Contact, survey: Survey, wallMs: number): readonly Statement[] {
    const { dataKey } = this.#context;
    const { contactId, channel, department, agent, patientRef, phone } = contact;
    const offer: Statement = [
      `INSERT INTO survey_responses
        (contact_id, channel, department, agent, questionnaire_id, offered_wall_ms, phone_hash, patient_ref, sealed, asked_version_id)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
      contactId,
      channel,
      department,
      agent,
      questionnaireIdOf(survey.id),
      Math.floor(wallMs),
      partyHashes(dataKey, phone)[0] ?? null,
      patientRef,
      dataKey.encrypt(FIELD, JSON.stringify({ phone } satisfies Personal)),
      survey.versionId,
    ];
    return survey.isInherited ? [planInheritedVersion(this.#context, survey), offer] : [offer];
  }

  /** Only the first answer to a survey is stored. The limits in force judge it. */
  planAnswer(
    { contactId, phone }: Pick<Contact, 'contactId' | 'phone'>,
    survey: Survey | undefined,
    answers: readonly Answer[],
    wallMs: number,
  ): Statement {
    const given = answers.filter(({ value }) => value !== '');
    const numbers = given.filter(({ question }) => kindOf(question) !== 'comment');
    const comments = given.filter(({ question }) => kindOf(question) === 'comment');
    const comment = comments.map(({ value }) => value).join('\n');
    const asked = { questions: numbers.map(({ question }) => question) };
    const isFlagged = withCurrentLimits(asked, survey?.plan ?? asked).questions.some(
      (question, at) => effectOf(question, numbers[at]?.value ?? '').level !== 'normal',
    );
    return [
      `UPDATE survey_responses SET answered_wall_ms = ?, score = ?, answers = ?, ticket = ?, sealed = ?
        WHERE contact_id = ? AND answered_wall_ms IS NULL`,
      Math.floor(wallMs),
      Number(answers[0]?.value),
      JSON.stringify(Object.fromEntries(numbers.map(({ question, value }) => [question.id, Number(value)]))),
      isFlagged || isComplaint(comment) ? 'due' : null,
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
    const { office, partiesOf } = await loadParties(this.#context);
    const surveys = await this.listSurveys();
    await store.write(
      rows.flatMap((row): Statement[] => {
        const ticket = this.#ticketOf(
          row,
          office,
          surveys.find(({ id }) => id === row.surveyId),
        );
        return [
          planOpenTicket(dataKey, findDueTimes, { ...ticket, ...partiesOf(ticket) }),
          ["UPDATE survey_responses SET ticket = 'opened' WHERE contact_id = ?", row.contactId],
        ];
      }),
    );
  }

  #ticketOf({ contactId, ...row }: LowScore, office: string, survey: Survey | undefined): NewTicket {
    const { dataKey, clock } = this.#context;
    const { phone, comment = '' } = openPersonal(dataKey, row.sealed);
    const questions =
      row.asked === null ? (survey?.plan.questions ?? []) : (JSON.parse(row.asked) as Question[]);
    return {
      ticketId: surveyTicketId(contactId),
      ...routeLowScore(row.department, survey?.plan.lowScoreDepartment, office),
      priority: row.score === 1 ? 'high' : 'normal',
      channel: row.channel === 'chat' ? 'chatSurvey' : 'callSurvey',
      contactId,
      rated: row.rated ?? undefined,
      ratedDepartments: [row.department],
      patientRef: row.patientRef ?? undefined,
      phone,
      subject: `${LOW_SCORE}: ${String(row.score)}/5`,
      description: [...describeAnswers(questions, row.answers), comment].join('\n').trim(),
      createdBy: '',
      createdWallMs: clock.wallMs(),
    };
  }
}
