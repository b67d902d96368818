/** Routes for attachments. */
import {
  attachFile,
  detachFile,
  getAttachment,
  getTicket,
  openAttachment,
} from '#appliance/business/patients/tickets/index.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { AttachmentFiles } from './attachment-files.js';

export function addAttachmentRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity, live, schedule } = parts;
  const files = new AttachmentFiles(parts);
  schedule({ name: 'attachments', topics: ['ticket_attachments'], pauseMs: 30_000, run: () => files.sync() });
  live.addAlarms(() => files.alarms());

  routes.add('POST /api/tickets/:ticketId/attachments', async ({ params: { ticketId }, body, session }) => {
    const { accountId } = session.account;
    const ticket = await getTicket(context, session.account, ticketId);
    const sha256 = await attachFile(context, files, session.account, ticket, body);
    identity.audit(accountId, 'ticketFileAdded', String(ticket.number), 'done', { attachment: sha256 });
    return { done: true };
  });

  routes.add(
    'GET /api/tickets/:ticketId/attachments/:sha256',
    async ({ params, session: { account }, reply }) => {
      const { ticketId, sha256 } = params;
      const ticket = await getTicket(context, account, ticketId);
      const attachment = await getAttachment(context, ticketId, sha256);
      const { name } = attachment;
      const file = await openAttachment(files, attachment);
      identity.audit(account.accountId, 'ticketFileDownloaded', String(ticket.number), 'done', {
        attachment: sha256,
      });
      return reply
        .type('application/octet-stream')
        .header(
          'content-disposition',
          `attachment; filename*=UTF-8''${encodeURIComponent(name).replaceAll("'", '%27')}`,
        )
        .send(file);
    },
  );

  routes.add(
    'DELETE /api/tickets/:ticketId/attachments/:sha256',
    async ({ params, session: { account } }) => {
      const { ticketId, sha256 } = params;
      const { accountId: actor } = account;
      const ticket = await getTicket(context, account, ticketId);
      await detachFile(context, account, ticket, sha256);
      identity.audit(actor, 'ticketFileRemoved', String(ticket.number), 'done', { attachment: sha256 });
      return { done: true };
    },
  );

  routes.add('GET /api/peer/attachments/:sha256', async ({ params: { sha256 } }) => {
    const file = await files.findLocal(sha256);
    if (file === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'attachment', id: sha256 });
    return { base64: file.toString('base64') };
  });
  routes.add('POST /api/peer/attachments', async ({ body }) => {
    await files.put(Buffer.from(body.base64, 'base64'));
    return { done: true };
  });
}
