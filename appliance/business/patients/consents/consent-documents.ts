/**
 * Signs the pending documents and hands them to the HIS outbox. Any serving node claims a document for a while, and one
 * that fails is due again later. A PDF is stored only when it has a valid time stamp.
 */
import { createHash } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import type { SignedPdf } from '#cluster/contracts/consents.js';
import { claimDue } from '#cluster/store/claim.js';
import { AGAIN, IDLE, JobRunner } from '#cluster/jobs/job.js';
import type { FeatureContext } from '../../base/feature.js';
import type { PatientAccess } from '../access/feature.js';
import type { CopyOf } from '../../base/settings.js';
import { getSigningConfig, type ActiveConfig, type consentSettings } from './consent-settings.js';
import { planComplete } from './consent-store.js';
import { readConsent } from './read-consents.js';
import { FIELD, keyOf, readSignedPdf, THIS_ONE, type DocumentKey } from './read-documents.js';
import type { Failure, SignJob } from './signer/jobs.js';
import { runSigner } from './signer/run-signer.js';

interface Parts {
  readonly settings: CopyOf<typeof consentSettings>;
  readonly his: Pick<PatientAccess, 'takesConsents' | 'writeConsent'>;
}

const SIGN_MS = 70_000;
const LEASE_MS = SIGN_MS + 20_000;
const RETRY_MS = { first: 10_000, max: 300_000 };
const ALARM_AFTER_MS = 10 * 60_000;
const BATCH = 20;
const OPEN = 'FROM consent_documents INDEXED BY consent_documents_open WHERE write_id IS NULL';
const PENDING = `${OPEN} AND signed_wall_ms IS NULL`;

export const sha256Of = (base64: string): string =>
  createHash('sha256').update(base64, 'base64').digest('hex');

export class ConsentDocuments {
  readonly #context: FeatureContext;
  readonly #parts: Parts;
  readonly #worker: JobRunner;
  /** The version of the settings whose PIN or password was refused. This process does not try it again. */
  #denied: { readonly version: number; readonly failure: Failure } | undefined;
  #isStopped = false;
  alarms: BusinessStatus['alarms'] = [];

  constructor(context: FeatureContext, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
    this.#worker = new JobRunner(context, {
      name: 'sign-consent-forms',
      run: async () => {
        await this.#signDue();
        await this.#writeToHis();
      },
    });
  }

  /** Updates the alarm and starts the work that is due. Returns when either is due next. */
  async findWork(): Promise<number> {
    const { store, isServing } = this.#context;
    const sql = `SELECT MIN(created_wall_ms) AS oldest /* number | null */, MIN(due_wall_ms) AS due /* number | null */, MAX(problem) AS problem /* string | null */,
      EXISTS (SELECT 1 ${OPEN} AND signed_wall_ms IS NOT NULL) AS is_unwritten ${PENDING}`;
    const [row] = isServing() ? await store.readReplica([sql]) : [];
    const nowWallMs = this.#nowWallMs;
    const lateWallMs = (row?.oldest ?? IDLE) + ALARM_AFTER_MS;
    const isLate = lateWallMs <= nowWallMs;
    this.alarms = isLate ? [{ code: 'consentsPending', detail: row?.problem ?? '' }] : [];
    const isUnwritten = row?.is_unwritten === 1 && this.#parts.his.takesConsents;
    const dueWallMs = isUnwritten ? AGAIN : (row?.due ?? IDLE);
    if (dueWallMs <= nowWallMs) this.wake();
    return Math.min(dueWallMs, isLate ? IDLE : lateWallMs);
  }

  wake(): void {
    void this.#worker.run();
  }

  /** A document that is interrupted is signed again when its claim has expired. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#worker.stop();
  }

  /** Never rejects. */
  async sign(
    config: ActiveConfig,
    job: Pick<SignJob, 'document' | 'isRetry'>,
    deadlineMs: number,
  ): Promise<SignedPdf | Failure> {
    const { connector, clock, timeZone } = this.#context;
    const { policy, onRefused } = connector.options;
    if (this.#denied?.version === config.version) return this.#denied.failure;
    const result = await runSigner(
      { ...job, job: 'sign', config, policy, timeZone, nowWallMs: this.#nowWallMs },
      clock,
      deadlineMs,
    );
    if ('problem' in result && result.refusal !== undefined) onRefused?.(result.refusal);
    if ('problem' in result && result.isDenied) this.#denied = { version: config.version, failure: result };
    return result;
  }

  get #mayWork(): boolean {
    return !this.#isStopped && this.#context.isServing();
  }

  async #signDue(): Promise<void> {
    const sql = `SELECT consent_id, kind, claim, attempts ${PENDING} AND due_wall_ms <= ? ORDER BY due_wall_ms, kind LIMIT ?`;
    for (const row of await this.#context.store.read([sql, this.#nowWallMs, BATCH]))
      if (this.#mayWork) await this.#attempt(keyOf(row), row.claim, row.attempts);
  }

  async #attempt({ id, kind }: DocumentKey, readClaim: string, attempts: number): Promise<void> {
    const { store, dataKey, log } = this.#context;
    const { settings } = this.#parts;
    const update = (columns: string): string =>
      `UPDATE consent_documents SET ${columns} WHERE ${THIS_ONE} AND claim = ? AND signed_wall_ms IS NULL`;
    const work = {
      table: 'consent_documents',
      isPending: 'write_id IS NULL AND signed_wall_ms IS NULL',
      onExpiry: 'retry',
      untilWallMs: this.#nowWallMs + LEASE_MS,
    } as const;
    const { claim, rows } = await claimDue(store, work, this.#nowWallMs, {
      selections: [{ where: [`${THIS_ONE} AND claim = ?`, id, kind, readClaim] }],
      set: ['attempts = attempts + 1'],
    });
    if (rows.length === 0) return;
    const document = { kind, consent: await readConsent(this.#context, id) };
    const result = await this.sign(
      await getSigningConfig(settings),
      { document, isRetry: attempts > 0 },
      SIGN_MS,
    );
    if ('problem' in result) {
      const { problem } = result;
      if (attempts === 0) log.warn({ consent: id, problem }, 'cannot sign a consent form; it stays pending');
      const dueWallMs = this.#nowWallMs + Math.min(RETRY_MS.first * 2 ** attempts, RETRY_MS.max);
      await store.write([[update('due_wall_ms = ?, problem = ?'), dueWallMs, problem, id, kind, claim]]);
      return;
    }
    const encrypted = dataKey.encrypt(FIELD, deflateSync(JSON.stringify(result)).toString('base64'));
    const signed = [result.verification.timeStampWallMs, sha256Of(result.pdf), encrypted];
    await store.write([
      [update('signed_wall_ms = ?, sha256 = ?, sealed = ?, problem = NULL'), ...signed, id, kind, claim],
      planComplete(id, this.#nowWallMs),
    ]);
  }

  /** The write's ID is derived from the document, so this needs no claim. */
  async #writeToHis(): Promise<void> {
    const { store } = this.#context;
    const { his } = this.#parts;
    if (!his.takesConsents) return;
    const sql = `SELECT consent_id, kind ${OPEN} AND signed_wall_ms IS NOT NULL ORDER BY signed_wall_ms LIMIT ?`;
    for (const row of await store.read([sql, BATCH])) {
      if (!this.#mayWork) return;
      const { id, kind } = keyOf(row);
      const [consent, { verification }] = await Promise.all([
        readConsent(this.#context, id),
        readSignedPdf(this.#context, { id, kind }),
      ]);
      const { titles, signature, patientRef, callId, clinician } = consent;
      const isDemo = consent.isDemo || verification.isDemo;
      const title = `${isDemo ? '[DEMO] ' : ''}${kind === 'withdrawal' ? '撤回 Withdrawal: ' : ''}${titles[signature?.language ?? 'zh']}`;
      const writeId = await his.writeConsent(patientRef, {
        id,
        kind,
        consentKind: consent.kind,
        title,
        callId,
        author: clinician.name,
        signedWallMs: verification.timeStampWallMs ?? 0,
        isWithdrawn: consent.state === 'withdrawn',
        isDemo,
      });
      await store.write([[`UPDATE consent_documents SET write_id = ? WHERE ${THIS_ONE}`, writeId, id, kind]]);
    }
  }

  get #nowWallMs(): number {
    return Math.floor(this.#context.clock.wallMs());
  }
}
