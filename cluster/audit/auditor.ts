/**
 * Verifies this node's replica of the store. It remembers the verified recording accesses, so that "never accessed" needs
 * only the new entries to be read, and does not depend on a query that the store could answer falsely.
 */
import { describeErrorChain } from '../base/errors.js';
import type { Credentials } from '../pki/credentials.js';
import type { AuditReport, FoundEntry, LogReport, VerificationState } from './audit-port.js';
import type { SignedHead, StoredEntry } from '../contracts/audit.js';
import { collectEvidence, type CollectedLog, type EvidenceSources } from './collect-evidence.js';
import {
  ACCESS_ACTIONS,
  isVerified,
  LogVerifier,
  summarise,
  toFoundEntry,
  type VerifiedPrefix,
} from './verify-log.js';

export interface AuditorOptions extends EvidenceSources {
  readonly getCredentials: () => Promise<Credentials>;
}

interface ReadLog extends VerifiedPrefix {
  /** The heads that have been compared with the entries. */
  readonly compared: ReadonlySet<string>;
  /** The verified accesses and acknowledgements. */
  readonly kept: readonly StoredEntry[];
  /** When a damaged log is read again without being asked for. */
  readonly rereadAtMs: number;
}

const ACKNOWLEDGE_ACTION = 'auditProblemAcknowledged';
/** A damaged log must be read from its start, which may take only this share of the time. */
const REREAD_SHARE = 0.02;

/** Canonical JSON sorts the keys, so the action comes first. */
const hasAction = (text: string, action: string): boolean => text.startsWith(`{"action":"${action}"`);
const keyOf = ({ head }: SignedHead): string => `${String(head.size)} ${head.rootHash}`;

/** Entries that are merely not replicated yet are no damage. */
export function isDamaged({ problem }: LogReport): boolean {
  return problem !== null && problem.kind !== 'behind';
}

/** Returns whether the new evidence can be checked without reading the verified entries again. */
function canContinue({ frontier, report, compared }: ReadLog, { heads, end }: CollectedLog): boolean {
  return (
    !isDamaged(report) &&
    frontier.size === (report.verifiedHead?.size ?? 0) &&
    frontier.size <= end &&
    heads.every((signed) => signed.head.size >= frontier.size || compared.has(keyOf(signed)))
  );
}

export class Auditor {
  readonly #options: AuditorOptions;
  readonly #logs = new Map<string, ReadLog>();
  /** The passes that have not started yet. */
  readonly #queued = new Map<'all' | 'new', Promise<AuditReport>>();
  #last: Promise<unknown> = Promise.resolve();
  #fullPasses = 0;
  #progress = { done: 0, total: 0 };
  #report: AuditReport | null = null;
  #acknowledged: readonly string[] = [];
  #failure: string | null = null;

  constructor(options: AuditorOptions) {
    this.#options = options;
  }

  get state(): VerificationState {
    return {
      progress: this.#fullPasses > 0 ? { ...this.#progress } : null,
      report: this.#report,
      acknowledged: this.#acknowledged,
      failure: this.#failure,
    };
  }

  /**
   * Verifies all entries, or only those that are new. Passes run one at a time.
   * @throws STORE_..., PKI_UNREADABLE
   */
  verify(scope: 'all' | 'new'): Promise<AuditReport> {
    const queued = this.#queued.get(scope);
    if (queued !== undefined) return queued;
    if (scope === 'all') this.#fullPasses += 1;
    const pass = this.#last.then(async () => {
      this.#queued.delete(scope);
      try {
        return await this.#pass(scope);
      } catch (error) {
        this.#failure = describeErrorChain(error);
        throw error;
      } finally {
        this.#progress = { done: 0, total: 0 };
        if (scope === 'all') this.#fullPasses -= 1;
      }
    });
    this.#queued.set(scope, pass);
    this.#last = pass.catch(() => undefined);
    return pass;
  }

  findAccesses(callId: string): readonly FoundEntry[] {
    return ACCESS_ACTIONS.flatMap((action) => this.#findKept(action, callId));
  }

  #findKept(action: string, subject: string): readonly FoundEntry[] {
    const quoted = JSON.stringify(subject);
    return [...this.#logs.values()]
      .flatMap(({ kept }) => kept.filter(({ text }) => hasAction(text, action) && text.includes(quoted)))
      .map((stored) => toFoundEntry(stored, true))
      .filter((entry) => entry.subject === subject);
  }

  #isAcknowledged({ logId, problem }: LogReport): boolean {
    return this.#findKept(ACKNOWLEDGE_ACTION, logId).some(
      ({ detail }) =>
        detail['importedFrom'] === undefined &&
        detail['problem'] === problem?.kind &&
        detail['index'] === String(problem?.index),
    );
  }

  async #pass(scope: 'all' | 'new'): Promise<AuditReport> {
    const { getCredentials, clock } = this.#options;
    const { ca } = await getCredentials();
    const findKnown = (logId: string): ReadLog | undefined =>
      scope === 'all' ? undefined : this.#logs.get(logId);
    const evidence = await collectEvidence(this.#options, (logId) => findKnown(logId)?.frontier.size ?? 0);
    this.#progress = { done: 0, total: evidence.logs.reduce((sum, { end }) => sum + end, 0) };
    const reports: LogReport[] = [];
    for (const log of evidence.logs) {
      const known = findKnown(log.logId);
      if (known !== undefined && isDamaged(known.report) && clock.monotonicMs() < known.rereadAtMs)
        reports.push(known.report);
      else reports.push(await this.#read(ca, log, known));
    }
    this.#report = summarise(evidence, reports);
    this.#acknowledged = reports.flatMap((one) =>
      isDamaged(one) && this.#isAcknowledged(one) ? one.logId : [],
    );
    this.#failure = null;
    return this.#report;
  }

  /** Returns the heads that were not collected because the verification was expected to continue. */
  async #readOlderHeads(logId: string, known: ReadLog | undefined): Promise<readonly SignedHead[]> {
    const heads = await this.#options.store.readHeads(logId, 0);
    return heads.filter(({ head }) => head.size < (known?.frontier.size ?? 0));
  }

  async #read(ca: string, log: CollectedLog, known: ReadLog | undefined): Promise<LogReport> {
    const { store, clock } = this.#options;
    const { logId, end } = log;
    const startMs = clock.monotonicMs();
    const prefix = known !== undefined && canContinue(known, log) ? known : undefined;
    const heads =
      known === prefix ? log.heads : [...(await this.#readOlderHeads(logId, known)), ...log.heads];
    const verifier = new LogVerifier(ca, { ...log, heads }, prefix);
    const kept: StoredEntry[] = [];
    for await (const page of store.readEntries(logId, verifier.frontier.size, end)) {
      for (const entry of page) verifier.add(entry);
      kept.push(
        ...page.filter(
          ({ text }) =>
            ACCESS_ACTIONS.some((action) => hasAction(text, action)) || hasAction(text, ACKNOWLEDGE_ACTION),
        ),
      );
      this.#progress.done += page.length;
      if (verifier.isDone) break;
    }
    const report = verifier.finish();
    if (prefix !== undefined && isDamaged(report))
      // Locating the damage needs the earlier heads.
      return this.#read(ca, log, { ...prefix, report });
    // An entry that was verified once stays known, even if it is deleted from the store later.
    const all = [
      ...(this.#logs.get(logId)?.kept ?? []),
      ...kept.filter(({ index }) => isVerified(report, index)),
    ];
    const endMs = clock.monotonicMs();
    this.#logs.set(logId, {
      frontier: verifier.frontier,
      report,
      compared: new Set([
        ...(prefix?.compared ?? []),
        ...heads.filter(({ head }) => head.size <= verifier.frontier.size).map(keyOf),
      ]),
      kept: [...new Map(all.map((entry) => [entry.index, entry])).values()],
      rereadAtMs: endMs + (endMs - startMs) / REREAD_SHARE,
    });
    return report;
  }
}
