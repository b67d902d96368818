/** Reads the message history and the opt-out list. */
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import type { SmsContract, SmsEntry } from '#cluster/contracts/sms.js';
import { LISTED } from '#cluster/store/store.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { DataContext } from '../../base/context.js';
import { businessErrors } from '../../errors.js';
import type { SmsContent } from './gateways/sms-gateway.js';
import { SEALED } from './sms-outbox.js';

const LIST_MAX = 200;

/** Anyone who has a consent link or a follow-up link can lock it, or use up the number's codes. */
export const hideConsentLinks = (text: string): string => text.replaceAll(/\/([cf])\/[\w-]{22}/g, '/$1/***');

/** @param filter Its number must be normalised. */
export async function listMessages(
  context: DataContext,
  filter: ParamsOf<SmsContract['smsMessages']>,
): Promise<readonly SmsEntry[]> {
  const { state = null, number, beforeWallMs = Number.MAX_SAFE_INTEGER } = filter;
  const [ofNumber, ...hashes] = matchNumber(context, number);
  const sql = `SELECT id, purpose, state, created_wall_ms AS createdWallMs, expires_wall_ms AS expiresWallMs, attempts,
        problem, sealed FROM sms_messages WHERE ${ofNumber} AND state = COALESCE(?, state) AND created_wall_ms < ?
      ORDER BY created_wall_ms DESC LIMIT ?`;
  const rows = await context.store.readLatest([sql, ...hashes, state, beforeWallMs, LIST_MAX]);
  return openGenuine(
    rows,
    ({ sealed, ...entry }) => ({ ...entry, number: open(context, sealed).number }) as SmsEntry,
  );
}

export async function countMessages(
  context: DataContext,
  sinceWallMs: number,
): Promise<ResultOf<SmsContract['smsCounts']>> {
  const sql = 'SELECT state, COUNT(*) AS count FROM sms_messages WHERE created_wall_ms >= ? GROUP BY +state';
  const rows = await context.store.readReplica([sql, sinceWallMs]);
  return Object.fromEntries(rows.map(({ state, count }) => [String(state), Number(count)]));
}

/** A one-time code is a credential, so it is never shown. @throws SMS_NOT_FOUND */
export async function getText(context: DataContext, id: string): Promise<string> {
  const [row] = await context.store.readLatest(['SELECT purpose, sealed FROM sms_messages WHERE id = ?', id]);
  if (row === undefined) throw businessErrors.SMS_NOT_FOUND();
  const { text } = open(context, row['sealed']);
  return row['purpose'] === 'code' ? text.replaceAll(/[A-Za-z\d]/g, '*') : hideConsentLinks(text);
}

export async function listOptOuts(
  context: DataContext,
  number: string | undefined,
): Promise<ResultOf<SmsContract['smsOptOuts']>['entries']> {
  const [ofNumber, ...hashes] = matchNumber(context, number);
  const sql = `SELECT * FROM sms_opt_outs WHERE ${ofNumber} AND is_opted_out ORDER BY wall_ms DESC LIMIT ?`;
  return (await context.store.readLatest([sql, ...hashes, LIST_MAX])).map((row) => ({
    number: open(context, row['sealed']).number,
    by: row['changed_by'] as string | null,
    wallMs: Number(row['wall_ms']),
  }));
}

/** Returns a condition and its parameters. */
function matchNumber(context: DataContext, number: string | undefined): readonly [string, ...string[]] {
  if (number === undefined) return ['TRUE'];
  return [`number_hash IN ${LISTED}`, JSON.stringify(context.dataKey.hashes(number))];
}

function open(context: DataContext, sealed: unknown): SmsContent {
  return JSON.parse(context.dataKey.decrypt(SEALED, String(sealed))) as SmsContent;
}
