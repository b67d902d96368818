/** The list of numbers that have opted out. It also applies to the calls of campaigns, so it includes landlines. */
import { nowOf } from '#cluster/base/clock.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';
import { readNumberPlan } from '../../base/number-plan-source.js';
import { getAnyNumber } from './compose-sms.js';
import type { OptOut } from './schemas.js';
import { LIST_MAX, matchNumber, openContent, OPTIONAL_PRIORITY, SMS_FIELD } from './sms-rows.js';

/** A gateway may repeat a reply after the patient has sent another. Without a reply's ID, this is true. */
const IS_NEW = 'NOT EXISTS (SELECT 1 FROM sms_messages reply WHERE reply.id = ?)';
const OPT_OUT = `INSERT OR REPLACE INTO sms_opt_outs (number_hash, is_opted_out, changed_by, wall_ms, sealed)
  SELECT ?, ?, ?, ?, ? WHERE ${IS_NEW}`;
const DROP_ENTRY = `DELETE FROM sms_opt_outs WHERE number_hash = ? AND ${IS_NEW}`;
const DROP_WAITING = `UPDATE sms_messages SET state = 'optedOut'
  WHERE number_hash IN ${LISTED} AND +state = 'waiting' AND priority >= ? AND ${IS_NEW}`;

/**
 * Lists up to 200 entries, most recent first.
 * @throws SMS_INVALID
 */
export async function listOptOuts(
  context: DataContext,
  filter: { readonly number?: string } = {},
): Promise<readonly OptOut[]> {
  const number = filter.number && getAnyNumber(await readNumberPlan(context.store), filter.number);
  const [ofNumber, ...hashes] = matchNumber(context, number);
  const sql =
    `SELECT * FROM sms_opt_outs WHERE ${ofNumber} AND is_opted_out ORDER BY wall_ms DESC LIMIT ?` as const;
  return (await context.store.readLatest([sql, ...hashes, LIST_MAX])).map((row) => ({
    number: openContent(context, row.sealed).number,
    by: row.changed_by,
    wallMs: row.wall_ms,
  }));
}

/**
 * Records a wish that a patient has told a user.
 * @throws SMS_INVALID
 */
export async function setOptOut(
  context: DataContext,
  wish: { readonly number: string; readonly isOptedOut: boolean; readonly by: string },
): Promise<void> {
  const number = getAnyNumber(await readNumberPlan(context.store), wish.number);
  await context.store.write(planOptOut(context, number, wish.isOptedOut, { by: wish.by }));
}

/**
 * @param number In E.164 form.
 * @param source The user who records the wish, or the patient's own reply. Store the reply after these statements.
 */
export function planOptOut(
  { dataKey, clock }: DataContext,
  number: string,
  isOptedOut: boolean,
  source: { readonly by?: string; readonly replyId?: string },
): readonly Statement[] {
  const { by = null, replyId = null } = source;
  const hashes = dataKey.hashes(number);
  const encrypted = dataKey.encrypt(SMS_FIELD, JSON.stringify({ number }));
  // An entry under another data key must not outlive its replacement.
  const changes: readonly Statement[] = [
    [OPT_OUT, hashes[0] ?? '', Number(isOptedOut), by, nowOf(clock), encrypted, replyId],
    ...hashes.slice(1).map((hash): Statement => [DROP_ENTRY, hash, replyId]),
  ];
  return isOptedOut
    ? [...changes, [DROP_WAITING, JSON.stringify(hashes), OPTIONAL_PRIORITY, replyId]]
    : changes;
}
