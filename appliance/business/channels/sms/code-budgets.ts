/**
 * The budgets of the one-time codes that anyone can request (docs/administrator/self-service-limits.md).
 *
 * `admit` charges the requester. It knows nothing about patients, so its refusal can be shown. `assign` protects a patient's
 * phone from a flood of SMS, and shows nothing: beyond its limits a request accepts the last code that the phone has
 * received, so a stranger cannot leave the owner without one. `admitGuess` bounds the site's chance that any guess hits. Each
 * checks and counts in one statement, so parallel requests and the other node gain nothing.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import { CODE_DIGITS } from '#cluster/rules/sms/model/sms-text.js';
import type { DataContext } from '../../base/context.js';
import type { CodeClaim, CodeRequest } from '../../base/sms-port.js';
import { readSelfServiceLimits } from '../../patients/access/limit-settings.js';
import { smsIdOf } from './sms-rows.js';

type SealedCode = Readonly<Record<'id' | 'phone' | 'code', string>>;

const FIELD = 'code_requests.sealed';
const UNUSED_PER_SOURCE_AND_NUMBER = 5;
const UNUSED_SMS_PER_HOUR = 3;
const UNUSED_SMS_PER_DAY = 5;
const SMS_PER_DAY = 20;
/** With three guesses each, any number of sources have a chance of 0.03% a day to hit a phone's code. */
const UNUSED_PER_PHONE = 100;
const GUESSES_PER_REQUEST = 3;
/** After so many wrong short codes in a day, new codes are long. The rest of the budget is for those already issued. */
const LENGTHEN_AFTER_GUESSES = 100;
/** No further short code is compared, so all strangers together have a chance of 0.02% a day to hit one. */
const SHORT_GUESSES_PER_DAY = 200;

/** In every statement, `?1` is the request's ID and `?2` the time. */
const IN_HOUR = `wall_ms > ?2 - ${String(HOUR_MS)}`;
const IN_DAY = `wall_ms > ?2 - ${String(DAY_MS)}`;

const SHORT_GUESSES = `(SELECT COUNT(*) FROM code_guesses WHERE is_short AND ${IN_DAY})`;
const DIGITS = `iif(${SHORT_GUESSES} < ${String(LENGTHEN_AFTER_GUESSES)}, ${String(CODE_DIGITS.short)}, ${String(CODE_DIGITS.long)})`;
const GUESS = `INSERT INTO code_guesses (request_id, wall_ms, guess_key, is_short) SELECT ?1, ?2, ?3, ?4
  WHERE (SELECT COUNT(*) FROM code_guesses WHERE request_id = ?1) < ${String(GUESSES_PER_REQUEST)}
    AND (NOT ?4 OR ${SHORT_GUESSES} < ${String(SHORT_GUESSES_PER_DAY)}) ON CONFLICT DO NOTHING`;
const GUESSED =
  `SELECT EXISTS (SELECT 1 FROM code_guesses WHERE request_id = ?1 AND guess_key = ?3) AS is_admitted,
  ${DIGITS} AS digits /* number */` as const;

/** Numbers are counted, because a patient whose SMS is late asks again. */
const countNumbers = (where: string): string =>
  `(SELECT COUNT(DISTINCT number_key) FROM code_requests WHERE ${where})`;
const unusedOf = (scope: string): string =>
  countNumbers(`${scope} AND ${IN_HOUR} AND used_by IS NOT id AND number_key <> ?5`);
const usedOf = (scope: string): string => countNumbers(`${scope} AND ${IN_DAY} AND used_by = id`);
const [OF_CHANNEL, OF_SOURCE] = ['channel = ?3', 'source_key = ?4'];

/** A channel has its budget a second time for the sources that have left no other code unused. */
const REFUSAL = `CASE
  WHEN EXISTS (SELECT 1 FROM code_requests WHERE id = ?1) THEN NULL
  WHEN ${unusedOf(OF_SOURCE)} >= ?6 + ${usedOf(OF_SOURCE)} THEN 'source'
  WHEN ${unusedOf(OF_CHANNEL)} >= (?7 + ${usedOf(OF_CHANNEL)}) * iif(${unusedOf(OF_SOURCE)} = 0, 2, 1) THEN 'channel'
  WHEN (SELECT COUNT(*) FROM code_requests
    WHERE ${OF_SOURCE} AND ${IN_DAY} AND used_by IS NOT id AND number_key = ?5) >= ?8 THEN 'repeated' END`;
const ADMIT = `INSERT INTO code_requests (id, wall_ms, channel, source_key, number_key, digits)
  SELECT ?1, ?2, ?3, ?4, ?5, ${DIGITS} WHERE ${REFUSAL} IS NULL ON CONFLICT (id) DO NOTHING`;
const ADMISSION = `SELECT (SELECT digits FROM code_requests WHERE id = ?1) AS digits /* number | null */,
  ${REFUSAL} AS refusal /* string | null */` as const;

/** Short codes do not count against a long one, because they may no longer be accepted. */
const OF_PHONE = `FROM code_requests other WHERE phone_key = ?3 AND channel = code_requests.channel AND ${IN_DAY}
  AND digits >= code_requests.digits`;
/** An SMS that expired during an outage of the gateway has neither cost anything nor reached the owner. */
const SENT = `${OF_PHONE} AND code_id = id
  AND NOT EXISTS (SELECT 1 FROM sms_messages sms WHERE sms.id = other.id AND +state = 'expired')`;
const ASSIGN = `UPDATE code_requests SET phone_key = ?3, is_decoy = ?4, sealed = ?5, code_id = CASE
    WHEN (SELECT TOTAL(used_by IS NULL AND ${IN_HOUR}) < ${String(UNUSED_SMS_PER_HOUR)}
      AND TOTAL(used_by IS NULL) < ${String(UNUSED_SMS_PER_DAY)} AND COUNT(*) < ${String(SMS_PER_DAY)} ${SENT}) THEN id
    WHEN (SELECT COUNT(*) ${OF_PHONE} AND code_id IS NOT NULL AND used_by IS NULL AND NOT is_decoy) < ${String(UNUSED_PER_PHONE)}
      THEN (SELECT id ${SENT} ORDER BY wall_ms DESC, rowid DESC LIMIT 1) END
  WHERE id = ?1 AND phone_key IS NULL`;
const ASSIGNED = `SELECT own.sealed AS own /* string */, sent.sealed AS sent /* string */, sent.id AS id /* string */,
    sent.used_by AS used_by /* string | null */
  FROM code_requests own JOIN code_requests sent ON sent.id = own.code_id WHERE own.id = ?`;
const USE = `UPDATE code_requests SET used_by = ?1
  WHERE id IN (?1, (SELECT code_id FROM code_requests WHERE id = ?1)) AND used_by IS NULL`;

export class CodeBudgets {
  readonly #context: DataContext;
  /** This node's last refusal of each kind, keyed by the alarm's code. */
  readonly #refusals = new Map<string, { readonly detail: string; readonly atMs: number }>();

  constructor(context: DataContext) {
    this.#context = context;
  }

  get alarms(): BusinessStatus['alarms'] {
    const sinceMs = this.#context.clock.monotonicMs() - HOUR_MS;
    return [...this.#refusals].flatMap(([code, { detail, atMs }]) =>
      atMs > sinceMs ? { code, detail } : [],
    );
  }

  /**
   * Charges a request to its source and channel, if both have room. Safe to repeat.
   * @returns The length of its code, or undefined if it is refused.
   */
  async admit({ key, channel, source, number }: CodeClaim): Promise<number | undefined> {
    const { store, clock } = this.#context;
    const { codesPerSource, codesPerChannel } = await readSelfServiceLimits(this.#context);
    const values = [
      smsIdOf(key),
      nowOf(clock),
      channel,
      this.#keyOf(`${channel} ${source ?? `own ${number}`}`),
      this.#keyOf(number),
      codesPerSource,
      codesPerChannel,
      source === undefined ? null : UNUSED_PER_SOURCE_AND_NUMBER,
    ];
    await store.write([[ADMIT, ...values]]);
    const [row] = await store.read([ADMISSION, ...values]);
    const kind = channel === 'chat' ? 'chat' : 'phone';
    if (row?.refusal === 'source') this.#raise(`${kind}CodeSource`, kind === 'chat' ? source : '');
    if (row?.refusal === 'channel') this.#raise(`${kind}CodeBudget`);
    this.#noteDigits(row?.digits);
    return row?.digits ?? undefined;
  }

  /** Returns the length of a code that is issued now. */
  async readDigits(): Promise<number> {
    const { store, clock } = this.#context;
    const [row] = await store.read([`SELECT ${DIGITS} AS digits /* number */` as const, '', nowOf(clock)]);
    return row?.digits ?? CODE_DIGITS.long;
  }

  /** Returns the length of the code of an admitted request. */
  async findRequestDigits(key: string): Promise<number | undefined> {
    const sql = 'SELECT digits FROM code_requests WHERE id = ?';
    return (await this.#context.store.read([sql, smsIdOf(key)]))[0]?.digits;
  }

  /**
   * Charges an entered code to its request and to the site before it is compared, whether or not a code was sent. `markUsed`
   * takes the charge back. Safe to repeat.
   * @returns False if it must not be compared.
   */
  async admitGuess(key: string, entered: string): Promise<boolean> {
    const { store, clock } = this.#context;
    const guess = [smsIdOf(key), nowOf(clock), this.#keyOf(`guess ${key} ${entered}`)];
    await store.write([[GUESS, ...guess, entered.length < CODE_DIGITS.long]]);
    const [row] = await store.read([GUESSED, ...guess]);
    this.#noteDigits(row?.digits);
    return row?.is_admitted === 1;
  }

  /**
   * Decides which code an admitted request accepts. Safe to repeat.
   * @returns The ID of the SMS with that code. If it is the request's own, the SMS is still to be queued.
   */
  async assign({ key, phone, code, isDecoy = false }: CodeRequest): Promise<string | undefined> {
    const { store, dataKey, clock } = this.#context;
    const id = smsIdOf(key);
    const sealed = dataKey.encrypt(FIELD, JSON.stringify({ id, phone, code } satisfies SealedCode));
    await store.write([[ASSIGN, id, nowOf(clock), this.#keyOf(phone), isDecoy, sealed]]);
    const [row] = await store.read([ASSIGNED, id]);
    if (row === undefined) this.#raise('codeGuessing');
    return row?.id;
  }

  /** Returns the code that a request accepts and the ID of its SMS, unless another request has used it. */
  async findAccepted(key: string): Promise<SealedCode | undefined> {
    const { store, dataKey } = this.#context;
    const id = smsIdOf(key);
    const [row] = await store.read([ASSIGNED, id]);
    if (row === undefined || (row.used_by ?? id) !== id) return undefined;
    const open = (sealed: string) => JSON.parse(dataKey.decrypt(FIELD, sealed)) as SealedCode;
    const [own, sent] = [open(row.own), open(row.sent)];
    // A row that was changed in the store must not make one phone's code count for another.
    return own.id === id && own.phone === sent.phone ? sent : undefined;
  }

  /** Spends the request's code, and takes the request and its typing errors off the budgets. Safe to repeat. */
  markUsed(key: string): Promise<void> {
    const id = smsIdOf(key);
    return this.#context.store.write([
      [USE, id],
      ['DELETE FROM code_guesses WHERE request_id = ?', id],
    ]);
  }

  #keyOf(text: string): string {
    return this.#context.dataKey.hashes(`code budget ${text}`)[0] ?? '';
  }

  #noteDigits(digits: number | null | undefined): void {
    if (digits === CODE_DIGITS.long) this.#raise('codeGuessingSite');
  }

  #raise(code: string, detail = ''): void {
    this.#refusals.set(code, { detail, atMs: this.#context.clock.monotonicMs() });
  }
}
