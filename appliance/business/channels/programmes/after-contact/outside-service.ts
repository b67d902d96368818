/** The client of an outside survey service. This file builds everything that is sent to it. */
import { array, findInvalidParam, object, text } from '#cluster/base/params.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { findJsonBody, sendHttp } from '#cluster/outbound/http.js';
import { hashToken, type FetchedAnswers } from '#cluster/rules/surveys/answers.js';
import type { OutboundRequest } from '#cluster/schema/survey-types.js';
import { businessErrors } from '../../../errors.js';
import { formQuestionsOf, type Link } from './survey-links.js';
import type { ActiveSurveySettings } from './survey-settings.js';

const DEADLINE_MS = 8000;
const RESPONSE = object({ answers: array(object({ tokenHash: text(64), sealed: text(65_536) })) });
const REFUSAL = object({ error: text(300) });

export function withoutTrailingSlash(url = ''): string {
  return url.replace(/\/+$/, '');
}

/**
 * Publishes links and confirms stored answers. Safe to repeat.
 * @returns Some of the answers that are waiting.
 * @throws SURVEY_SERVICE_FAILED, or HttpError if the service cannot be reached.
 */
export async function exchange(
  connector: Connector,
  { settings, answerKeys }: ActiveSurveySettings,
  links: readonly Link[],
  received: readonly string[],
): Promise<FetchedAnswers['answers']> {
  const { isOutside, url, key = '', caCertificate } = settings.links;
  if (!isOutside || answerKeys === undefined)
    throw businessErrors.SURVEY_SERVICE_FAILED({ problem: 'no outside service is configured' });
  const request: OutboundRequest = {
    publicKey: answerKeys.publicKey,
    invitations: links.map((link) => ({
      tokenHash: hashToken(link.token),
      expiresWallMs: link.expiresWallMs,
      questions: formQuestionsOf(link),
    })),
    received,
  };
  const { status, body } = await sendHttp(connector, {
    method: 'POST',
    url: new URL(`${withoutTrailingSlash(url)}/exchange`),
    headers: { authorization: `Bearer ${key}`, 'content-type': 'application/json' },
    body: JSON.stringify(request),
    tls: { ca: caCertificate },
    signal: AbortSignal.timeout(DEADLINE_MS),
  });
  const json = findJsonBody(body.toString());
  if (status === 200 && findInvalidParam(RESPONSE, json) === undefined)
    return (json as FetchedAnswers).answers;
  const reason =
    findInvalidParam(REFUSAL, json) === undefined ? (json as { error: string }).error : 'unexpected response';
  throw businessErrors.SURVEY_SERVICE_FAILED({ problem: `HTTP ${String(status)}, ${reason}` });
}
