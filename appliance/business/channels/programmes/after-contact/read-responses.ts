/** Reads single responses. Their figures are in the results of programmes. */
import { surveyTicketId } from '#cluster/schema/survey-types.js';
import type { ServiceContext } from '../../../base/context.js';
import { scopeParameterOf, type Actor } from '../../../base/model/actor.js';
import { findAgent } from '../../../base/model/directory-lookups.js';
import type { SurveyResponse } from './schemas.js';
import { openPersonal } from './survey-responses.js';

const ANSWERED = `SELECT contact_id AS contactId, channel, department, agent, answered_wall_ms AS answeredWallMs /* number */, score /* number */,
  sealed, ticket FROM survey_responses
  WHERE score IS NOT NULL AND agent IS NOT ?1 AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))`;

/**
 * Lists the responses in the actor's departments, without the caller's number. A response leads to its call or chat, so a
 * supervisor who takes calls does not get those that rate them.
 * @param condition SQL whose parameters start at `?3`.
 */
export async function listResponses(
  { store, dataKey, directory }: ServiceContext,
  actor: Actor,
  condition: string,
  ...parameters: readonly (string | number)[]
): Promise<readonly SurveyResponse[]> {
  const ownId = findAgent(directory(), actor.name)?.id ?? '';
  const rows = await store.scan([
    `${ANSWERED} AND ${condition}` as const,
    ownId,
    scopeParameterOf(actor),
    ...parameters,
  ]);
  return rows.map(({ sealed, ticket, ...response }) => ({
    ...response,
    comment: openPersonal(dataKey, sealed).comment ?? '',
    ticketId: ticket === 'opened' ? surveyTicketId(response.contactId) : null,
  }));
}
