/** A write to settings names the revision that it replaces, so that it cannot undo a colleague's change unnoticed. */
import type { FastifyRequest } from 'fastify';
import { requestErrors } from '#cluster/base/request-errors.js';

/**
 * Returns undefined if the client has sent `*`, which stands for any revision, as in If-Match (RFC 9110 section 13.1.1).
 * @param inBody For a route that also takes the revision in its body.
 * @throws PANEL_REVISION_REQUIRED
 */
export function findEditedRevision({ headers }: FastifyRequest, inBody?: string): string | undefined {
  const edited = inBody ?? headers['x-wardline-revision'];
  if (typeof edited !== 'string') throw requestErrors.PANEL_REVISION_REQUIRED();
  return edited === '*' ? undefined : edited;
}
