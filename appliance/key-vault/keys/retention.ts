/** The retention periods, and the destruction of keys whose period has ended. */
import type { Clock } from '#cluster/base/clock.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type {
  Approval,
  DestructionCertificate,
  RetentionChange,
  VaultKey,
} from '#cluster/contracts/key-vault.js';
import type { Approvers } from '../access/approvers.js';
import { refusal, vaultErrors } from '../errors.js';
import type { Journal } from '../journal/journal.js';
import { isEncryptionKey, periodExpiryWallMs } from './key-plan.js';
import type { Keyring } from './keyring.js';

type Years = RetentionChange['years'];

const DEFAULT_YEARS: Years = { emergency: 2, outpatient: 15, inpatient: 30 };
const YEARS_MAX = 100;
/** A change dated further ahead would block all changes until that date. */
const CLOCK_SKEW_MS_MAX = 5 * 60_000;

export interface RetentionOptions {
  readonly siteId: string;
  readonly vaultId: string;
  readonly keyring: Keyring;
  readonly approvers: Approvers;
  readonly journal: Journal;
  readonly clock: Clock;
}

export class Retention {
  readonly #options: RetentionOptions;
  #years = DEFAULT_YEARS;
  #changedWallMs = -1;

  constructor(options: RetentionOptions) {
    this.#options = options;
    options.journal.subscribe((event) => {
      if (event.type !== 'retentionChanged') return;
      this.#years = event.change.years;
      this.#changedWallMs = event.change.wallMs;
    });
  }

  get years(): Years {
    return this.#years;
  }

  /** Lists the encryption subkeys, oldest first. Retention counts from a key's expiry, the last time it is used. */
  listKeys(): readonly VaultKey[] {
    return this.#options.keyring.keys.filter(isEncryptionKey).map((key) => ({
      fingerprint: key.fingerprint,
      retentionClass: key.certificate,
      period: key.role,
      createdWallMs: key.createdWallMs,
      expiresWallMs: periodExpiryWallMs(key.role),
      destroyableWallMs: periodExpiryWallMs(key.role, this.#years[key.certificate]),
      destroyedWallMs: key.destroyed?.wallMs ?? null,
      ...(key.isFormer && { isInFormerToken: true }),
    }));
  }

  /** Idempotent. */
  change(change: RetentionChange, approvals: readonly Approval[]): void {
    const { siteId, approvers, journal, clock } = this.#options;
    const { kind, wallMs } = change;
    const { emergency, outpatient, inpatient } = change.years;
    const years = { emergency, outpatient, inpatient };
    const tooLong = RETENTION_CLASSES.find((name) => years[name] > YEARS_MAX);
    if (tooLong !== undefined)
      throw vaultErrors.VAULT_BAD_REQUEST({
        field: `change.years.${tooLong}`,
        expected: `at most ${String(YEARS_MAX)}`,
      });
    if (change.siteId !== siteId) throw refusal('the change is for another site');
    const isSame = RETENTION_CLASSES.every((name) => years[name] === this.#years[name]);
    if (isSame && wallMs === this.#changedWallMs) return;
    if (wallMs <= this.#changedWallMs) throw refusal('the vault has already accepted a newer change');
    if (wallMs > clock.wallMs() + CLOCK_SKEW_MS_MAX) throw refusal('the change is dated in the future');
    const approvedBy = [
      ...new Set(approvers.findSigners(change, approvals).map(({ accountId }) => accountId)),
    ];
    if (approvedBy.length < 2 && RETENTION_CLASSES.some((name) => years[name] < this.#years[name]))
      throw refusal('shortening a retention period needs the signatures of two pinned people');
    journal.append({ type: 'retentionChanged', change: { kind, siteId, wallMs, years }, approvedBy });
  }

  /** Idempotent: a repeated request returns the first certificate. */
  destroyKey(
    peer: string,
    fingerprint: string,
    recordings: { readonly count: number; readonly sha256: string },
  ): DestructionCertificate {
    const { siteId, vaultId, keyring, journal, clock } = this.#options;
    const key = this.listKeys().find((candidate) => candidate.fingerprint === fingerprint);
    const stored = keyring.keys.find((candidate) => candidate.fingerprint === fingerprint);
    if (key === undefined || stored === undefined) throw refusal('the vault has no such encryption key');
    if (stored.destroyed !== undefined) return stored.destroyed.certificate;
    const retainedUntil = new Date(key.destroyableWallMs).toISOString();
    if (clock.wallMs() < key.destroyableWallMs) throw refusal(`the key must be kept until ${retainedUntil}`);
    journal.append({ type: 'destructionStarted', peer, fingerprint });
    const statement = {
      kind: 'keyDestruction',
      siteId,
      vaultId,
      fingerprint,
      retentionClass: key.retentionClass,
      period: key.period,
      retainedUntil,
      destroyedAt: new Date(clock.wallMs()).toISOString(),
      recordings: { count: recordings.count, sha256: recordings.sha256 },
      journal: journal.head,
    };
    return keyring.destroy(stored, `${JSON.stringify(statement, null, 2)}\n`);
  }
}
