/** Follows each node's audit log, so that a key is released only for an entry that can no longer be removed unnoticed. */
import type { AuditProof, TreeHead } from '#cluster/contracts/audit.js';
import { nodeOfLog, signHead, verifyAuditProof } from '#cluster/audit/verify-proof.js';
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import { withoutRetiredCas } from '#cluster/base/ca-file.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { refusal, vaultErrors } from '../errors.js';
import type { AccessOpened } from '../journal/events.js';
import type { Journal } from '../journal/journal.js';

const MISMATCH_ALARM_MS = 7 * DAY_MS;
const PROBLEMS = {
  malformed: 'the audit proof is missing or malformed',
  badSignature: "the audit log's head is not signed by its node",
  notIncluded: 'the audit entry is not in the log',
  forked: 'the audit log does not extend the one that the vault saw before',
} as const;

export interface AuditWitnessOptions {
  readonly nodeIds: readonly string[];
  readonly credentials: Credentials;
  readonly journal: Journal;
  readonly clock: Clock;
}

export class AuditWitness {
  readonly #options: AuditWitnessOptions;
  /** Keyed by log ID. */
  readonly #heads = new Map<string, TreeHead>();
  readonly #usedEntryIds = new Set<string>();
  /** The time of the last mismatch, keyed by log ID. */
  readonly #mismatches = new Map<string, number>();

  constructor(options: AuditWitnessOptions) {
    this.#options = options;
    options.journal.subscribe((event, wallMs) => {
      if (event.type === 'auditMismatch') this.#mismatches.set(event.head.logId, wallMs);
      if (event.type !== 'accessOpened') return;
      const { logId } = event.head;
      // A node with a new disk starts a new log, but so could a panel that wants to hide an access.
      const replaced = [...this.#heads.keys()].findLast((known) => nodeOfLog(known) === nodeOfLog(logId));
      if (replaced !== undefined && !this.#heads.has(logId)) this.#mismatches.set(replaced, wallMs);
      this.#heads.set(logId, event.head);
      this.#usedEntryIds.add(event.entryId);
    });
  }

  /** The newest head of each log, with the vault's co-signature. */
  get heads(): VaultStatus['auditHeads'] {
    return [...this.#heads.values()].map((head) => ({
      head,
      signature: signHead(this.#options.credentials, head),
    }));
  }

  get mismatchedLogIds(): readonly string[] {
    const sinceWallMs = this.#options.clock.wallMs() - MISMATCH_ALARM_MS;
    return [...this.#mismatches].filter(([, wallMs]) => wallMs >= sinceWallMs).map(([logId]) => logId);
  }

  sizeOf(logId: string): number {
    return this.#heads.get(logId)?.size ?? 0;
  }

  /**
   * Verifies a proof. The entry counts as used, and the head as seen, once the result is in the journal.
   * @throws VAULT_REFUSED, VAULT_AUDIT_STALE
   */
  check(proof: AuditProof): Pick<AccessOpened, 'entryId' | 'entryIndex' | 'head' | 'cosignedBy'> {
    const { nodeIds, credentials, journal } = this.#options;
    const verdict = verifyAuditProof(proof, {
      ca: withoutRetiredCas(credentials.ca),
      findLastHead: (logId) => this.#heads.get(logId),
    });
    if (!verdict.isValid && verdict.problem !== 'stale' && verdict.problem !== 'forked')
      throw refusal(PROBLEMS[verdict.problem]);
    const { entry, index, signedHead, consistency } = proof;
    const { head } = signedHead;
    if (!nodeIds.includes(nodeOfLog(head.logId)))
      throw refusal('the audit log belongs to no node of this site');
    if (this.#usedEntryIds.has(entry.entryId)) throw refusal('the audit entry has already been used');
    if (verdict.isValid) {
      const cosignedBy = verdict.cosigners.filter((name) => name.startsWith('admin.'));
      return { entryId: entry.entryId, entryIndex: index, head, cosignedBy };
    }
    if (verdict.problem === 'stale')
      throw vaultErrors.VAULT_AUDIT_STALE({ fromSize: consistency.fromSize, size: this.sizeOf(head.logId) });
    journal.append({ type: 'auditMismatch', head });
    throw refusal(PROBLEMS.forked);
  }
}
