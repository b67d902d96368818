/** Routes for attachments. Each file has its own key, which is stored encrypted with the site data key. */
import { randomBytes } from 'node:crypto';
import { isOperatingError } from '#cluster/base/errors.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { decryptFile, encryptFile } from './attachment-cipher.js';
import { AttachmentFiles } from './attachment-files.js';
import { ticketErrors } from './errors.js';
import {
  ATTACHMENT_BYTES_MAX,
  ATTACHMENTS_MAX,
  isAllowedAttachment,
  SIZE_FIX,
  TYPE_FIX,
} from './model/attachment-types.js';
import { getTicket, planEvent } from './ticket-store.js';

interface Attachment {
  readonly sha256: string;
  readonly bytes: number;
  readonly name: string;
  /** In base64. */
  readonly key: string;
}

const ADD = `INSERT INTO ticket_attachments (sha256, ticket_id, bytes, added_by, wall_ms, sealed)
  VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;

/**
 * Encrypts a file and copies it to the other nodes.
 * @param ownerId The ID of a ticket, or of another record with a prefix that no ticket ID has.
 * @returns The name of the encrypted file, and the statement that records it with its key.
 */
export async function storeAttachment(
  parts: RouteParts,
  ownerId: string,
  accountId: string,
  name: string,
  content: Buffer,
): Promise<{ readonly sha256: string; readonly add: Statement }> {
  const key = randomBytes(32);
  const sealed = parts.dataKey.encrypt(
    'ticket_attachments.sealed',
    JSON.stringify({ name, key: key.toString('base64') }),
  );
  const file = encryptFile(key, content, parts.dataKey.profile);
  const sha256 = sha256Of(file);
  await new AttachmentFiles(parts).distribute(file);
  return {
    sha256,
    add: [ADD, sha256, ownerId, content.length, accountId, Math.floor(parts.clock.wallMs()), sealed],
  };
}

/** @throws TICKET_ATTACHMENT_UNAVAILABLE */
export async function openAttachment(parts: RouteParts, { sha256, key }: Attachment): Promise<Buffer> {
  const file = await new AttachmentFiles(parts).find(sha256);
  if (file === undefined || key === '') throw ticketErrors.TICKET_ATTACHMENT_UNAVAILABLE();
  return decryptFile(Buffer.from(key, 'base64'), file);
}

/** An attachment whose key cannot be decrypted is named after the error, so that it does not hide the ticket. */
export async function readAttachments(parts: RouteParts, ticketId: string): Promise<readonly Attachment[]> {
  const sql =
    'SELECT * FROM ticket_attachments WHERE ticket_id = ? AND removed_wall_ms IS NULL ORDER BY wall_ms';
  return (await parts.store.readLatest([sql, ticketId])).map((row) => {
    const file = { sha256: String(row['sha256']), bytes: Number(row['bytes']) };
    try {
      const json = parts.dataKey.decrypt('ticket_attachments.sealed', String(row['sealed']));
      return { ...file, ...(JSON.parse(json) as Pick<Attachment, 'name' | 'key'>) };
    } catch (error) {
      if (!isOperatingError(error)) throw error;
      return { ...file, name: `(${error.code})`, key: '' };
    }
  });
}

async function getAttachment(parts: RouteParts, ticketId: string, sha256: string): Promise<Attachment> {
  const found = (await readAttachments(parts, ticketId)).find((one) => one.sha256 === sha256);
  if (found === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'attachment', id: sha256 });
  return found;
}

export function addAttachmentRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live, schedule, clock } = parts;
  const files = new AttachmentFiles(parts);
  schedule({ name: 'attachments', cron: '* * * * *', run: () => files.sync() });
  live.addAlarms(() => files.alarms());

  routes.add('POST /api/tickets/:ticketId/attachments', async ({ params: { ticketId }, body, session }) => {
    const { accountId } = session.account;
    const ticket = await getTicket(parts, session.account, ticketId);
    const { name } = body;
    const content = Buffer.from(body.base64, 'base64');
    if (content.length === 0 || content.length > ATTACHMENT_BYTES_MAX)
      throw badField('base64', 'the file is empty or too large', SIZE_FIX);
    if (!isAllowedAttachment(name, content.toString('latin1')))
      throw badField('name', 'the file type is not allowed, or does not match the content', TYPE_FIX);
    if ((await readAttachments(parts, ticketId)).length >= ATTACHMENTS_MAX)
      throw badField(
        'name',
        'the ticket has too many attachments',
        'Remove an attachment; a ticket can have 20.',
      );
    const { sha256, add } = await storeAttachment(parts, ticketId, accountId, name, content);
    await parts.store.write([
      add,
      planEvent(parts, ticketId, {
        eventId: `attached-${sha256}`,
        actor: accountId,
        kind: 'attached',
        text: name,
      }),
    ]);
    identity.audit(accountId, 'ticketFileAdded', String(ticket.number), 'done', { attachment: sha256 });
    return { done: true };
  });

  routes.add(
    'GET /api/tickets/:ticketId/attachments/:sha256',
    async ({ params, session: { account }, reply }) => {
      const { ticketId, sha256 } = params;
      const ticket = await getTicket(parts, account, ticketId);
      const attachment = await getAttachment(parts, ticketId, sha256);
      const { name } = attachment;
      const file = await openAttachment(parts, attachment);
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
      const ticket = await getTicket(parts, account, ticketId);
      const { name } = await getAttachment(parts, ticketId, sha256);
      const remove = "UPDATE ticket_attachments SET removed_wall_ms = ?, sealed = '' WHERE sha256 = ?";
      await parts.store.write([
        [remove, Math.floor(clock.wallMs()), sha256],
        planEvent(parts, ticketId, { eventId: `detached-${sha256}`, actor, kind: 'detached', text: name }),
      ]);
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
