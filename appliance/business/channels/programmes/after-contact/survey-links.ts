/** Creates survey links, and accepts one answer for each. Links are found by the hash of their token. */
import { randomBytes } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { findValidAnswers, hashToken, TOKEN_PATTERN } from '#cluster/rules/surveys/answers.js';
import type { SurveyPage } from '#cluster/rules/surveys/form.js';
import { FORM_KINDS, type FormQuestion } from '#cluster/schema/survey-types.js';
import { textIn } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { DataContext } from '../../../base/context.js';
import type { FeatureContext } from '../../../base/feature.js';
import { BATCH, questionnaireIdOf, type Contact, type SurveyResponses } from './survey-responses.js';
import type { Survey } from './surveys.js';

/** The content of `survey_links.sealed`. It has its own copy of the questions, which later edits do not change. */
interface LinkContent {
  readonly token: string;
  readonly phone: string;
  readonly questions: readonly Question[];
}

export interface Link extends LinkContent {
  readonly contactId: string;
  readonly questionnaireId: string;
  readonly patientRef: string | null;
  readonly expiresWallMs: number;
  readonly isAnswered: boolean;
}

const FIELD = 'survey_links.sealed';
const LINKS = `SELECT contact_id, expires_wall_ms, link.sealed, answered_wall_ms, patient_ref, questionnaire_id
  FROM survey_links link JOIN survey_responses USING (contact_id)`;
const IS_UNSENT = "state = 'new' AND expires_wall_ms > ?";

/** Copies only the fields that a patient sees. */
export function formQuestionsOf({ questions }: Pick<Link, 'questions'>): readonly FormQuestion[] {
  return questions.map(({ kind, texts }) => ({
    kind: FORM_KINDS.find((one) => one === kind) ?? 'comment',
    texts: { zh: texts.zh, en: textIn(texts, 'en') },
  }));
}

export class SurveyLinks {
  readonly #context: FeatureContext;
  readonly #responses: SurveyResponses;

  constructor(context: FeatureContext, responses: SurveyResponses) {
    this.#context = context;
    this.#responses = responses;
  }

  /** Plans a survey with its link, unless the contact has had a survey. */
  planOffer(contact: Contact, survey: Survey): readonly Statement[] {
    const { questions, validDays } = survey.plan;
    const { dataKey, clock } = this.#context;
    const token = randomBytes(16).toString('base64url');
    const link: Statement = [
      `INSERT INTO survey_links (contact_id, token_hash, state, expires_wall_ms, sealed) SELECT ?1, ?2, ?3, ?4, ?5
        WHERE NOT EXISTS (SELECT 1 FROM survey_responses WHERE contact_id = ?1) ON CONFLICT DO NOTHING`,
      contact.contactId,
      hashToken(token),
      contact.channel === 'sms' ? 'new' : 'sent',
      Math.floor((clock.wallMs() + validDays * DAY_MS) / HOUR_MS) * HOUR_MS,
      dataKey.encrypt(
        FIELD,
        JSON.stringify({ token, phone: contact.phone, questions } satisfies LinkContent),
      ),
    ];
    return [link, ...this.#responses.planOffer(contact, survey, clock.wallMs())];
  }

  /** Returns undefined if the values are not valid answers. */
  async planAnswer(link: Link, values: readonly string[]): Promise<Statement | undefined> {
    const valid = findValidAnswers(formQuestionsOf(link), values);
    if (valid === undefined) return undefined;
    const answers = link.questions.map((question, at) => ({ question, value: valid[at] ?? '' }));
    const surveys = await this.#responses.listSurveys();
    const survey = surveys.find(({ id }) => questionnaireIdOf(id) === link.questionnaireId);
    return this.#responses.planAnswer(link, survey, answers, this.#context.clock.wallMs());
  }

  async findOfContact(contactId: string): Promise<Link | undefined> {
    const rows = await this.#context.store.readLatest([`${LINKS} WHERE contact_id = ?`, contactId]);
    return this.#linksOf(rows)[0];
  }

  /** Reads from the leader, because an outside service deletes the answer to a link that is not found. */
  async findByHashes(tokenHashes: readonly string[]): Promise<readonly Link[]> {
    const sql = `${LINKS} WHERE token_hash IN ${LISTED}`;
    return this.#linksOf(await this.#context.store.read([sql, JSON.stringify(tokenHashes)]));
  }

  /** @param values The submitted form; undefined to show it. */
  async visit(token: string, values?: readonly string[]): Promise<SurveyPage> {
    const { store, clock, isServing } = this.#context;
    if (!TOKEN_PATTERN.test(token)) return { state: 'closed' };
    if (!isServing()) return { state: 'unavailable' };
    const [link] = await this.findByHashes([hashToken(token)]);
    if (link === undefined || link.expiresWallMs <= clock.wallMs()) return { state: 'closed' };
    if (link.isAnswered) return { state: 'used' };
    const questions = formQuestionsOf(link);
    if (values === undefined) return { state: 'open', questions };
    const answer = await this.planAnswer(link, values);
    if (answer === undefined) return { state: 'incomplete', questions };
    await store.write([answer]);
    return { state: 'thanks' };
  }

  async listUnsent(): Promise<readonly Link[]> {
    const sql = `${LINKS} WHERE ${IS_UNSENT} ORDER BY expires_wall_ms LIMIT ${String(BATCH)}` as const;
    return this.#linksOf(await this.#context.store.readReplica([sql, nowOf(this.#context.clock)]));
  }

  markSent(links: readonly Link[], isOutside: boolean): Promise<void> {
    const sql = `UPDATE survey_links SET state = 'sent', is_outside = ? WHERE contact_id IN ${LISTED}`;
    const ids = JSON.stringify(links.map(({ contactId }) => contactId));
    return this.#context.store.write([[sql, Number(isOutside), ids]]);
  }

  /** Whether the outside service may have an answer. */
  async hasOutsideLinks(): Promise<boolean> {
    const sql = "SELECT 1 FROM survey_links WHERE state = 'sent' AND is_outside LIMIT 1";
    return (await this.#context.store.readReplica([sql])).length > 0;
  }

  #linksOf(rows: readonly ResultRow<typeof LINKS>[]): readonly Link[] {
    return rows.map((row) => ({
      ...(JSON.parse(this.#context.dataKey.decrypt(FIELD, row.sealed)) as LinkContent),
      contactId: row.contact_id,
      questionnaireId: row.questionnaire_id,
      patientRef: row.patient_ref,
      expiresWallMs: row.expires_wall_ms,
      isAnswered: typeof row.answered_wall_ms === 'number',
    }));
  }
}

/** Counts the site's links that have not been handed to the SMS queue yet. */
export async function countUnsentLinks({ store, clock }: DataContext): Promise<number> {
  const sql = `SELECT COUNT(*) AS count FROM survey_links WHERE ${IS_UNSENT}`;
  const [row] = await store.readReplica([sql, nowOf(clock)]);
  return Number(row?.count);
}
