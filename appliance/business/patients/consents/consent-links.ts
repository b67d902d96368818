/**
 * The links that patients get by SMS, and the one-time codes that open them. A signing link serves one decision. The
 * receipt link, which follows the signature, serves the PDF and the withdrawal. The table has only hashes.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { HOUR_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Consent } from '#cluster/contracts/consents.js';
import type { Statement } from '#cluster/store/store-port.js';
import { isProven, prove } from '#cluster/store/proofs.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import type { FeatureContext } from '../../base/feature.js';
import { CODE_VALID_MS, drawCode, type CodesPort, type SmsPort } from '../../base/sms-port.js';
import { CONSENT_CODE_TEXT } from './model/code-text.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'consent_links.purpose': Link['purpose'];
  }
}

export interface Link {
  readonly token: string;
  readonly consentId: string;
  readonly purpose: 'sign' | 'receipt';
  readonly isLocked: boolean;
  /** A code has been sent and can still be entered. */
  readonly hasCode: boolean;
  /** When the code was entered, if the request's session is valid. */
  readonly verifiedWallMs: number | undefined;
}

const RECEIPT_VALID_MS = 365 * 24 * HOUR_MS;
const SESSION_MS = HOUR_MS;
/** This many wrong codes in a row lock a link for good. */
const FAILURES_MAX = 5;

/** One statement counts the attempt and uses up the code, so parallel guesses gain nothing. */
const ENTER_CODE = `UPDATE consent_links SET failures = iif(code_hash = ?1, 0, failures + 1),
    session_hash = iif(code_hash = ?1, ?2, session_hash), verified_wall_ms = iif(code_hash = ?1, ?3, verified_wall_ms),
    code_expires_wall_ms = iif(code_hash = ?1, 0, code_expires_wall_ms)
  WHERE token_hash = ?4 AND failures < ?5 AND code_expires_wall_ms > ?3`;

const hashOf = (...parts: readonly string[]): string => sha256Of(parts.join(' '));
const createSecret = (): string => randomBytes(16).toString('base64url');

export class ConsentLinks {
  readonly #context: FeatureContext;
  readonly #sms: SmsPort;
  readonly #codes: CodesPort;

  constructor(context: FeatureContext, sms: SmsPort, codes: CodesPort) {
    this.#context = context;
    this.#sms = sms;
    this.#codes = codes;
  }

  /**
   * Sends a link, which replaces the earlier one. The message names neither the patient nor the form.
   * @param others Statements for the same transaction.
   * @throws SMS_DISABLED, SMS_INVALID
   */
  async send(consent: Consent, settings: ConsentSettings, others: readonly Statement[] = []): Promise<void> {
    const isToSign = consent.signature === null;
    const token = createSecret();
    const link = `${settings.publicUrl.replace(/\/$/, '')}/c/${token}`;
    const text = isToSign
      ? `您有一份文件待阅读并签署，请勿转发。Please read and sign a form: ${link}`
      : `签署已提交。请保留此短信，以便下载文件或撤回同意。Your copy, and withdrawal: ${link}`;
    const templateId = isToSign ? settings.signTemplateId : settings.receiptTemplateId;
    const values = Object.entries({ link, token, text }).map(([name, value]) => ({ name, value }));
    const message = {
      key: randomUUID(),
      number: consent.phone,
      values,
      ...(templateId !== undefined && { templateId }),
    };
    const columns = {
      consent_id: consent.id,
      purpose: isToSign ? 'sign' : 'receipt',
      token_hash: hashOf(token),
      expires_wall_ms: isToSign ? consent.expiresWallMs : this.#nowWallMs + RECEIPT_VALID_MS,
    };
    const row: Statement = [
      'INSERT OR REPLACE INTO consent_links (consent_id, purpose, token_hash, expires_wall_ms, proof) VALUES (?, ?, ?, ?, ?)',
      ...Object.values(columns),
      prove(this.#context.dataKey, 'consent_links', columns),
    ];
    // The patient expects the message, so an opt-out of notices does not apply.
    await this.#sms.queue(
      { purpose: 'reply', validMs: settings.validHours * HOUR_MS, messages: [message] },
      () => [...others, row],
    );
  }

  /** Returns undefined for an unknown or expired link. */
  async find(token: string, session: string): Promise<Link | undefined> {
    const nowWallMs = this.#nowWallMs;
    const sql = 'SELECT * FROM consent_links WHERE token_hash = ? AND expires_wall_ms > ?';
    const [row] = await this.#context.store.read([sql, hashOf(token), nowWallMs]);
    if (row === undefined || !isProven(this.#context.dataKey, 'consent_links', row)) return undefined;
    const verifiedWallMs = Number(row.verified_wall_ms);
    const isVerified = row.session_hash === hashOf(session) && nowWallMs - verifiedWallMs < SESSION_MS;
    return {
      token,
      consentId: row.consent_id,
      purpose: row.purpose,
      isLocked: row.failures >= FAILURES_MAX,
      hasCode: Number(row.code_expires_wall_ms) > nowWallMs,
      verifiedWallMs: isVerified ? verifiedWallMs : undefined,
    };
  }

  /** @returns False if the number has had too many codes, or the provider cannot send the long code that is needed. */
  async sendCode({ token }: Link, phone: string, templateId: string | undefined): Promise<boolean> {
    const digits = await this.#codes.findDigits();
    if (digits === undefined) return false;
    const code = drawCode(digits);
    const text = CONSENT_CODE_TEXT;
    if (!(await this.#codes.queue({ key: randomUUID(), phone, code, text, templateId }))) return false;
    const sql = 'UPDATE consent_links SET code_hash = ?, code_expires_wall_ms = ? WHERE token_hash = ?';
    await this.#context.store.write([
      [sql, hashOf(token, code), this.#nowWallMs + CODE_VALID_MS, hashOf(token)],
    ]);
    return true;
  }

  /** Returns a session, which `find` accepts only if the code was right. */
  async enterCode({ token }: Link, code: string): Promise<string> {
    const [session, guessKey] = [createSecret(), randomUUID()];
    if (!(await this.#codes.admitGuess(guessKey, code))) return session;
    await this.#context.store.write([
      [ENTER_CODE, hashOf(token, code), hashOf(session), this.#nowWallMs, hashOf(token), FAILURES_MAX],
    ]);
    if ((await this.find(token, session))?.verifiedWallMs !== undefined) await this.#codes.markUsed(guessKey);
    return session;
  }

  get #nowWallMs(): number {
    return Math.floor(this.#context.clock.wallMs());
  }
}
