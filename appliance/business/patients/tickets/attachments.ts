/** Attachments. Each file has its own key, which is stored encrypted with the site data key. */
import { randomBytes } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { decryptFile, encryptFile, toOtherProfile } from './attachment-cipher.js';
import { ticketErrors } from './errors.js';
import { ATTACHMENT_BYTES_MAX, ATTACHMENTS_MAX, isAllowedAttachment } from './model/attachment-types.js';
import { planEvent, type TicketRow } from './ticket-store.js';
import { ticketHints } from './model/hints.js';

/** Keeps the encrypted files on all nodes, named by their SHA-256. */
export interface Files {
  distribute(content: Buffer): Promise<void>;
  find(sha256: string): Promise<Buffer | undefined>;
}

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
  context: DataContext,
  files: Files,
  ownerId: string,
  accountId: string,
  { name, content }: { readonly name: string; readonly content: Buffer },
): Promise<{ readonly sha256: string; readonly add: Statement }> {
  const key = randomBytes(32);
  const encrypted = context.dataKey.encrypt(
    'ticket_attachments.sealed',
    JSON.stringify({ name, key: key.toString('base64') }),
  );
  const file = encryptFile(key, content, context.dataKey.profile);
  const sha256 = sha256Of(file);
  await files.distribute(file);
  return {
    sha256,
    add: [ADD, sha256, ownerId, content.length, accountId, nowOf(context.clock), encrypted],
  };
}

/** @throws TICKET_ATTACHMENT_UNAVAILABLE */
export async function openAttachment(files: Files, { sha256, key }: Attachment): Promise<Buffer> {
  const file = await files.find(sha256);
  if (file === undefined || key === '') throw ticketErrors.TICKET_ATTACHMENT_UNAVAILABLE();
  return decryptFile(Buffer.from(key, 'base64'), file);
}

/** An attachment whose key cannot be decrypted is named after the error, so that it does not hide the ticket. */
export async function readAttachments(
  context: DataContext,
  ticketId: string,
): Promise<readonly Attachment[]> {
  const sql =
    'SELECT * FROM ticket_attachments WHERE ticket_id = ? AND removed_wall_ms IS NULL ORDER BY wall_ms';
  return (await context.store.readLatest([sql, ticketId])).map((row) => {
    const file = { sha256: row.sha256, bytes: row.bytes };
    try {
      const json = context.dataKey.decrypt('ticket_attachments.sealed', row.sealed);
      return { ...file, ...(JSON.parse(json) as Pick<Attachment, 'name' | 'key'>) };
    } catch (error) {
      if (!isOperatingError(error)) throw error;
      return { ...file, name: `(${error.code})`, key: '' };
    }
  });
}

/** @throws PANEL_NOT_FOUND */
export async function getAttachment(
  context: DataContext,
  ticketId: string,
  sha256: string,
): Promise<Attachment> {
  const found = (await readAttachments(context, ticketId)).find((one) => one.sha256 === sha256);
  if (found === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'attachment', id: sha256 });
  return found;
}

/**
 * @returns The name of the encrypted file.
 * @throws PANEL_BAD_REQUEST
 */
export async function attachFile(
  context: DataContext,
  files: Files,
  { accountId: actor }: Actor,
  { ticket_id: ticketId }: TicketRow,
  { name, base64 }: { readonly name: string; readonly base64: string },
): Promise<string> {
  const content = Buffer.from(base64, 'base64');
  if (content.length === 0 || content.length > ATTACHMENT_BYTES_MAX)
    throw badField('base64', 'the file is empty or too large', ticketHints.attachmentSize.en);
  if (!isAllowedAttachment(name, content.toString('latin1')))
    throw badField(
      'name',
      'the file type is not allowed, or does not match the content',
      ticketHints.attachmentType.en,
    );
  if ((await readAttachments(context, ticketId)).length >= ATTACHMENTS_MAX)
    throw badField('name', 'the ticket has too many attachments', ticketHints.attachmentCount.en);
  const { sha256, add } = await storeAttachment(context, files, ticketId, actor, { name, content });
  await context.store.write([
    add,
    planEvent(context, ticketId, { eventId: `attached-${sha256}`, actor, kind: 'attached', text: name }),
  ]);
  return sha256;
}

/** Erases the file's key. Each node then deletes its copy. */
export async function detachFile(
  context: DataContext,
  { accountId: actor }: Actor,
  { ticket_id: ticketId }: TicketRow,
  sha256: string,
): Promise<void> {
  const { name } = await getAttachment(context, ticketId, sha256);
  const remove = "UPDATE ticket_attachments SET removed_wall_ms = ?, sealed = '' WHERE sha256 = ?";
  await context.store.write([
    [remove, nowOf(context.clock), sha256],
    planEvent(context, ticketId, { eventId: `detached-${sha256}`, actor, kind: 'detached', text: name }),
  ]);
}

/** Lists the files that each node must have, or must have deleted. */
export function listFiles({ store }: DataContext) {
  return store.readReplica(['SELECT sha256, wall_ms, removed_wall_ms FROM ticket_attachments']);
}

/** Lists the files whose name starts with a hexadecimal digit, including the removed ones. */
export function listFilesOfDigit({ store }: DataContext, digit: string) {
  return store.scan([
    `SELECT sha256, bytes, wall_ms AS addedWallMs, removed_wall_ms AS removedWallMs FROM ticket_attachments
      WHERE sha256 BETWEEN ?1 AND ?1 || 'g'`,
    digit,
  ]);
}

/** Returns a text that changes whenever a file is added or removed. */
export async function summariseFiles({ store }: DataContext): Promise<string> {
  return JSON.stringify(
    await store.readReplica(['SELECT COUNT(*), COUNT(removed_wall_ms) FROM ticket_attachments']),
  );
}

/**
 * Returns an encrypted file in the other cryptography profile.
 * @throws Error if the file is damaged, or its key cannot be read.
 */
export async function convertProfile(
  { store, dataKey }: DataContext,
  sha256: string,
  file: Buffer,
): Promise<Buffer> {
  const sql = 'SELECT sealed FROM ticket_attachments WHERE sha256 = ?';
  const [row] = await store.readReplica([sql, sha256]);
  const json = dataKey.decrypt('ticket_attachments.sealed', String(row?.sealed));
  return toOtherProfile(Buffer.from((JSON.parse(json) as { key: string }).key, 'base64'), file);
}
