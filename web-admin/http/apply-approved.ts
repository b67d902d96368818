/** Connects the routes to the changes that wait for a second person (../auth/pending-changes.ts). */
import type { FastifyInstance, FastifyReply, InjectOptions } from 'fastify';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Change, PendingChanges, SendChange } from '../auth/pending-changes.js';
import { panelErrors } from '../errors.js';

export const PASS_HEADER = 'x-wardline-approved';

export function sendTo(server: FastifyInstance): SendChange {
  return async ({ method, url, body, revision, host }, pass) => {
    const headers = {
      host,
      'x-wardline': '1',
      [PASS_HEADER]: pass,
      ...(revision !== undefined && { 'x-wardline-revision': revision }),
    };
    const response = await server.inject({ method, url, headers, payload: body } as InjectOptions);
    return { status: response.statusCode, body: response.body };
  };
}

/** Runs the handler of a logged-in user's write, and keeps the request if it needs an approval. */
export async function handleWrite(
  changes: PendingChanges,
  accountId: string,
  reply: FastifyReply,
  handle: () => unknown,
): Promise<unknown> {
  const { method, url, body, headers, host } = reply.request;
  const change: Change = { method, url, body, revision: headers['x-wardline-revision']?.toString() };
  const response = await changes.takeResponse(accountId, change);
  if (response !== undefined) return reply.type('application/json').send(response);
  try {
    const result = await handle();
    changes.noteWrite(url);
    return result;
  } catch (error) {
    if (!isOperatingError(error, 'PANEL_APPROVAL_REQUIRED')) throw error;
    const details = error.details as Record<'approvalId' | 'roles', string>;
    const [page = ''] = /^[\w-]{1,40}$/.exec(String(headers['x-wardline-page'] ?? '')) ?? [];
    const isKept = await changes.keep(details.approvalId, change, { host, page });
    throw panelErrors.PANEL_APPROVAL_REQUIRED({ ...details, isKept });
  }
}
