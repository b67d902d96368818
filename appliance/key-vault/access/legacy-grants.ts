/**
 * Release 1.0 accepted a voicemail grant with one signature. An upgraded vault honours those grants for 30 days, so that
 * departments keep hearing their messages while two people sign the replacements. A new vault never does.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Grant } from '#cluster/contracts/key-vault.js';
import type { Journal } from '../journal/journal.js';

const TRANSITION_MS = 30 * DAY_MS;

export class LegacyGrants {
  readonly #journal: Journal;
  #upgradedWallMs: number | undefined;
  /** The credentials that were enrolled before the upgrade. */
  readonly #credentialIds = new Set<string>();
  /** The departments that have used a grant with two signatures. */
  readonly #replacedMailboxes = new Set<string | undefined>();

  constructor(journal: Journal) {
    this.#journal = journal;
    journal.subscribe((event, wallMs) => {
      if (event.type === 'twoSignaturesRequired') this.#upgradedWallMs ??= wallMs;
      else if (event.type === 'approverEnrolled' && this.#upgradedWallMs === undefined)
        this.#credentialIds.add(event.credential.credentialId);
      else if (event.type === 'accessOpened' && event.signerIds?.length === 2)
        this.#replacedMailboxes.add(event.mailbox);
    });
  }

  /** 0 if the vault has no credential from release 1.0. */
  get endWallMs(): number {
    if (this.#upgradedWallMs === undefined || this.#credentialIds.size === 0) return 0;
    return this.#upgradedWallMs + TRANSITION_MS;
  }

  /**
   * Journals the first start of this release. Idempotent.
   * @throws VAULT_JOURNAL_FAILED
   */
  recordUpgrade(): void {
    if (this.#upgradedWallMs === undefined) this.#journal.append({ type: 'twoSignaturesRequired' });
  }

  accepts(grant: Grant, credentialId: string, nowWallMs: number): boolean {
    return (
      grant.kind === 'voicemail' &&
      grant.listenerIds === undefined &&
      grant.notBeforeWallMs < (this.#upgradedWallMs ?? 0) &&
      nowWallMs < this.endWallMs &&
      this.#credentialIds.has(credentialId) &&
      !this.#replacedMailboxes.has(grant.mailbox)
    );
  }
}
