/** The messages, as staff list, read and cancel them. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import { LISTED } from '#cluster/store/store.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { SmsState } from '#cluster/schema/sms-states.js';
import type { DataContext } from '../../base/context.js';
import { readNumberPlan } from '../../base/number-plan-source.js';
import { businessErrors } from '../../errors.js';
import { getMobileNumber } from './compose-sms.js';
import type { SmsEntry } from './schemas.js';
import { LIST_MAX, matchNumber, openContent } from './sms-rows.js';

interface MessageFilter {
  readonly state?: SmsState;
  readonly number?: string;
  readonly beforeWallMs?: number;
}

const TEST_REPLY_MS = 15 * MINUTE_MS;
const TEST_ANSWER = /^(?:收到|测试|ok|test)[。.！!]?$/i;
const TEST = `SELECT test.state, test.problem, reply.created_wall_ms AS wallMs /* number | null */, reply.sealed AS sealed /* string | null */
  FROM sms_messages test LEFT JOIN sms_messages reply ON reply.number_hash = test.number_hash AND +reply.state = 'received'
    AND reply.created_wall_ms BETWEEN test.claimed_wall_ms AND test.claimed_wall_ms + ?
  WHERE test.id = ? AND test.purpose = 'test' ORDER BY reply.created_wall_ms DESC LIMIT 1`;

/** Anyone who has a consent link or a follow-up link can lock it, or use up the number's codes. */
export const hideConsentLinks = (text: string): string =>
  text.replaceAll(/\/([cf])\/[\w-]{8,22}/g, '/$1/***');

/**
 * Lists up to 200 messages, newest first.
 * @throws SMS_INVALID
 */
export async function listMessages(
  context: DataContext,
  filter: MessageFilter = {},
): Promise<readonly SmsEntry[]> {
  const { state = null, beforeWallMs = Number.MAX_SAFE_INTEGER } = filter;
  const number = filter.number && getMobileNumber(await readNumberPlan(context.store), filter.number);
  const [ofNumber, ...hashes] = matchNumber(context, number);
  const sql =
    `SELECT id, purpose, state, created_wall_ms AS createdWallMs, expires_wall_ms AS expiresWallMs, attempts,
        problem, sealed FROM sms_messages WHERE ${ofNumber} AND state = COALESCE(?, state) AND created_wall_ms < ?
      ORDER BY created_wall_ms DESC LIMIT ?` as const;
  const rows = await context.store.readLatest([sql, ...hashes, state, beforeWallMs, LIST_MAX]);
  return openGenuine(
    rows,
    ({ sealed, ...entry }) => ({ ...entry, number: openContent(context, sealed).number }) as SmsEntry,
  );
}

/** Counts the messages since a time, by state. */
export async function countMessages(
  context: DataContext,
  sinceWallMs: number,
): Promise<Partial<Record<SmsState, number>>> {
  const sql = 'SELECT state, COUNT(*) AS count FROM sms_messages WHERE created_wall_ms >= ? GROUP BY +state';
  const rows = await context.store.readReplica([sql, sinceWallMs]);
  return Object.fromEntries(rows.map(({ state, count }) => [state, count]));
}

/** A one-time code is a credential, so it is never shown. @throws SMS_NOT_FOUND */
export async function getMessageText(context: DataContext, id: string): Promise<string> {
  const [row] = await context.store.readLatest(['SELECT purpose, sealed FROM sms_messages WHERE id = ?', id]);
  if (row === undefined) throw businessErrors.SMS_NOT_FOUND();
  const { text } = openContent(context, row.sealed);
  return row.purpose === 'code' ? text.replaceAll(/[A-Za-z\d]/g, '*') : hideConsentLinks(text);
}

/**
 * Returns what has become of a test message; the state is null until it is recorded. Operators may not read patients'
 * texts and can test any number, so a reply has its text only if that is the word that the page asks for.
 */
export async function readTest(context: DataContext, id: string) {
  const [row] = await context.store.readLatest([TEST, TEST_REPLY_MS, id]);
  if (row === undefined) return { state: null, problem: null, reply: null };
  const { state, problem, wallMs, sealed } = row;
  const text = sealed === null ? '' : openContent(context, sealed).text.trim();
  const reply = wallMs === null ? null : { wallMs, text: TEST_ANSWER.test(text) ? text : null };
  return { state: state as SmsState, problem, reply };
}

/** Cancels those of the messages that are still waiting. */
export function cancelMessages({ store }: DataContext, ids: readonly string[]): Promise<void> {
  const sql = `UPDATE sms_messages SET state = 'cancelled' WHERE id IN ${LISTED} AND +state = 'waiting'`;
  return store.write([[sql, JSON.stringify(ids)]]);
}
