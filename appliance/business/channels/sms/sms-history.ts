/** Reads the message history and the opt-out list. */
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import type { SmsContract, SmsEntry } from '#cluster/contracts/sms.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import type { SmsContent } from './gateways/sms-gateway.js';
import { SEALED } from './sms-outbox.js';

const LIST_MAX = 200;

/** Anyone who has a consent link can lock it, or use up the number's codes. */
export const hideConsentLinks = (text: string): string => text.replaceAll(/\/c\/[\w-]{22}/g, '/c/***');

export class SmsHistory {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  /** @param filter Its number must be normalised. */
  async list(filter: ParamsOf<SmsContract['smsMessages']>): Promise<readonly SmsEntry[]> {
    const { state = null, number, beforeWallMs = Number.MAX_SAFE_INTEGER } = filter;
    const [ofNumber, ...hashes] = this.#matchNumber(number);
    const sql = `SELECT id, purpose, state, created_wall_ms AS createdWallMs, expires_wall_ms AS expiresWallMs, attempts,
        problem, sealed FROM sms_messages WHERE ${ofNumber} AND state = COALESCE(?, state) AND created_wall_ms < ?
      ORDER BY created_wall_ms DESC LIMIT ?`;
    const rows = await this.#context.store.readLatest([sql, ...hashes, state, beforeWallMs, LIST_MAX]);
    return rows.map(({ sealed, ...entry }) => ({ ...entry, number: this.#open(sealed).number }) as SmsEntry);
  }

  async count(sinceWallMs: number): Promise<ResultOf<SmsContract['smsCounts']>> {
    const sql =
      'SELECT state, COUNT(*) AS count FROM sms_messages WHERE created_wall_ms >= ? GROUP BY +state';
    const rows = await this.#context.store.readReplica([sql, sinceWallMs]);
    return Object.fromEntries(rows.map(({ state, count }) => [String(state), Number(count)]));
  }

  /** A one-time code is a credential, so it is never shown. @throws SMS_NOT_FOUND */
  async getText(id: string): Promise<string> {
    const [row] = await this.#context.store.readLatest([
      'SELECT purpose, sealed FROM sms_messages WHERE id = ?',
      id,
    ]);
    if (row === undefined) throw businessErrors.SMS_NOT_FOUND();
    const { text } = this.#open(row['sealed']);
    return row['purpose'] === 'code' ? text.replaceAll(/[A-Za-z\d]/g, '*') : hideConsentLinks(text);
  }

  async listOptOuts(number: string | undefined): Promise<ResultOf<SmsContract['smsOptOuts']>['entries']> {
    const [ofNumber, ...hashes] = this.#matchNumber(number);
    const sql = `SELECT * FROM sms_opt_outs WHERE ${ofNumber} AND is_opted_out ORDER BY wall_ms DESC LIMIT ?`;
    return (await this.#context.store.readLatest([sql, ...hashes, LIST_MAX])).map((row) => ({
      number: this.#open(row['sealed']).number,
      by: row['changed_by'] as string | null,
      wallMs: Number(row['wall_ms']),
    }));
  }

  /** Returns a condition and its parameters. */
  #matchNumber(number: string | undefined): readonly [string, ...string[]] {
    if (number === undefined) return ['TRUE'];
    return [
      'number_hash IN (SELECT value FROM json_each(?))',
      JSON.stringify(this.#context.dataKey.hashes(number)),
    ];
  }

  #open(sealed: unknown): SmsContent {
    return JSON.parse(this.#context.dataKey.decrypt(SEALED, String(sealed))) as SmsContent;
  }
}
