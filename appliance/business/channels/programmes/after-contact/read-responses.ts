/** Reads single responses. Their figures are in the results of programmes. */
import { surveyTicketId } from '#cluster/schema/survey-types.js';
import type { ServiceContext } from '../../../base/context.js';
import { scopeParameterOf, type Actor } from '../../../base/model/actor.js';
import { findAgent } from '../../../base/model/directory-lookups.js';
import type { SurveyResponse } from './schemas.js';
import { openPersonal } from './survey-responses.js';

const ANSWERED = `SELECT contact_id AS contactId, channel, department, agent, answered_wall_ms AS answeredWallMs /* number */, score /* number */,
  offered_wall_ms AS offeredWallMs, sealed, ticket FROM survey_responses
  WHERE score IS NOT NULL AND agent IS NOT ?1 AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))`;

/**
 * Lists the responses in the actor's scope, without the caller's number, and without those that rate the actor.
 * @param condition SQL whose parameters start at `?3`.
 */
export async function listResponses(
  { store, dataKey, directory }: ServiceContext,
  actor: Actor,
  condition: string,
  ...parameters: readonly (string | number)[]
): Promise<readonly (SurveyResponse & { readonly offeredWallMs: number })[]> {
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

/** A response leads to its caller, so a member of the department that it rates does not get it. */
export async function findResponse(
  context: ServiceContext,
  actor: Actor,
  contactId: string,
): Promise<SurveyResponse | undefined> {
  const responses = await listResponses(context, actor, 'contact_id = ?3', contactId);
  return responses.find(({ department }) => !actor.departments.includes(department));
}
