/** Reads survey results from the local replica. A survey belongs to the period in which it was offered. */
import type { Row, Statement } from '#cluster/store/store-port.js';
import { surveyTicketId, type SurveyChannel } from '#firmware-config/schema/survey-types.js';
import type { CallerScope } from '#appliance/business/base/model/roles.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { SurveyFilter, SurveyResponse, SurveyResults, Tally } from './api.js';

type Parts = Pick<RouteParts, 'store' | 'dataKey'>;

const SCORES = ['1', '2', '3', '4', '5'];
const MATCHES = `offered_wall_ms BETWEEN ?1 AND ?2 AND (?3 IS NULL OR department = ?3) AND (?4 IS NULL OR channel = ?4)
  AND (?5 IS NULL OR agent = ?5) AND (?6 IS NULL OR department IN (SELECT value FROM json_each(?6)))`;

function read(
  { store }: Parts,
  sql: string,
  filter: SurveyFilter,
  scope: CallerScope,
): Promise<readonly Row[]> {
  const { from, to, department = null, channel = null, agent = null } = filter;
  const visible = scope.kind === 'all' ? null : JSON.stringify([...scope.ids]);
  const statement: Statement = [sql, from, to, department, channel, agent, visible];
  return store.scan(statement);
}

export async function readResults(
  parts: Parts,
  filter: SurveyFilter,
  scope: CallerScope,
): Promise<SurveyResults> {
  const tally = async (key: string): Promise<readonly Tally[]> => {
    const counts = SCORES.map((score) => `SUM(score IS ${score}) AS score${score}`).join(', ');
    const sql = `SELECT ${key} AS name, COUNT(*) AS offered, ${counts} FROM survey_responses WHERE ${MATCHES} GROUP BY 1`;
    return (await read(parts, sql, filter, scope)).map((row) => ({
      key: String(row['name']),
      offered: Number(row['offered']),
      scores: SCORES.map((score) => Number(row[`score${score}`])),
    }));
  };
  const byQuestion = `SELECT questionnaire_id, answer.key AS question, COUNT(*) AS count, AVG(answer.value) AS average
    FROM survey_responses, json_each(answers) answer WHERE ${MATCHES} GROUP BY 1, 2`;
  const [days, departments, agents, channels, questions] = await Promise.all([
    tally('CAST((offered_wall_ms - ?1) / 86400000 AS INTEGER)'),
    tally('department'),
    tally("COALESCE(agent, '')"),
    tally('channel'),
    read(parts, byQuestion, filter, scope),
  ]);
  return {
    days,
    departments,
    agents,
    channels,
    questions: questions.map((row) => ({
      questionnaireId: String(row['questionnaire_id']),
      questionId: String(row['question']),
      answers: Number(row['count']),
      average: Number(row['average']),
    })),
  };
}

/** The caller's number is left out. A ticket has it for the follow-up. */
export async function listResponses(
  parts: Parts,
  filter: SurveyFilter,
  scope: CallerScope,
): Promise<readonly SurveyResponse[]> {
  const sql = `SELECT * FROM survey_responses WHERE ${MATCHES} AND score IS NOT NULL ORDER BY offered_wall_ms DESC LIMIT 200`;
  return (await read(parts, sql, filter, scope)).map((row) => {
    const { sealed, agent } = row;
    const contactId = String(row['contact_id']);
    const json = typeof sealed === 'string' ? parts.dataKey.decrypt('survey_responses.sealed', sealed) : '{}';
    return {
      contactId,
      channel: row['channel'] as SurveyChannel,
      department: String(row['department']),
      agent: typeof agent === 'string' ? agent : null,
      answeredWallMs: Number(row['answered_wall_ms']),
      score: Number(row['score']),
      comment: (JSON.parse(json) as { readonly comment?: string }).comment ?? '',
      ticketId: row['ticket'] === 'opened' ? surveyTicketId(contactId) : null,
    };
  });
}
