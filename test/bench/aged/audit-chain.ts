/** An audit log of node A, with the Merkle tree and the co-signed heads that the panels would have stored. */
import { Frontier, hashLeaf } from '#cluster/audit/merkle.js';
import { signHead } from '#cluster/audit/verify-proof.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import type { Statement } from '#cluster/store/store-port.js';

/** The store keeps one head for each block of this many entries (cluster/audit/audit-store.ts). */
const BLOCK_SIZE = 4096;
/**
 * The seals are a filler of the right length, because signing each entry would take longer than the rest of the seeding. A
 * verification reads them only where no head matches.
 */
const INSERT_ENTRIES = `INSERT INTO audit_entries (log_id, idx, entry, seal)
  SELECT ?1, ?2 + key, value, (?2 + key) || '.${'A'.repeat(96)}' FROM json_each(?3)`;

export class AuditChain {
  readonly #logId: string;
  readonly #panels: readonly Credentials[];
  readonly #frontier = new Frontier();

  /** @param panels The credentials of node A's panel, and then those of the co-signers. */
  constructor(logId: string, panels: readonly Credentials[]) {
    this.#logId = logId;
    this.#panels = panels;
  }

  /** @param entries Their keys must be in alphabetical order, so that the JSON is canonical. */
  planAppend(entries: readonly AuditEntry[]): readonly Statement[] {
    const start = this.#frontier.size;
    const heads: Statement[] = [];
    const texts = entries.map((entry) => {
      const text = JSON.stringify(entry);
      this.#frontier.append(hashLeaf(text));
      if (this.#frontier.size % BLOCK_SIZE === BLOCK_SIZE - 1) heads.push(this.planHead(entry.wallMs));
      return text;
    });
    return [[INSERT_ENTRIES, this.#logId, start, `[${texts.join(',')}]`], ...heads];
  }

  planHead(wallMs: number): Statement {
    const { size, root } = this.#frontier;
    const head = { logId: this.#logId, size, rootHash: root.toString('hex'), wallMs };
    const [signature, ...cosignatures] = this.#panels.map((panel) => signHead(panel, head));
    return [
      'INSERT INTO audit_heads (log_id, size, root_hash, cosignatures, head) VALUES (?, ?, ?, ?, ?)',
      head.logId,
      size,
      head.rootHash,
      cosignatures.length,
      JSON.stringify({ head, signature, cosignatures }),
    ];
  }
}
