/** Verifies a stream of entries against signed heads, and locates the first problem. The panel and the CLI share it. Pure. */
import { findJson } from '../base/json.js';
import { findInvalidParam } from '../base/params.js';
import type { AuditReport, FoundEntry, LogProblem, LogReport } from './audit-port.js';
import type {
  AuditEntry,
  EarlierRoot,
  Evidence,
  LogEvidence,
  StoredEntry,
  TreeHead,
} from '../contracts/audit.js';
import { Frontier, hashLeaf } from './merkle.js';
import { EntrySignatureChecker } from './entry-signature.js';
import { entrySchema, findHeadSigners, nodeOfLog, type HeadSigners } from './verify-proof.js';

/**
 * The actions that say who has heard a call, whose ID is their subject. A vault releases no key without the first, and a
 * panel connects no supervisor without the second.
 */
export const ACCESS_ACTIONS: readonly string[] = ['recordingAccessed', 'callMonitored'];

/** Entry signatures are slow to check, so they are checked only where no head matches. The store keeps a head well within this. */
const UNCOVERED_MAX = 10_000;
/** How many entries after a bad one are read to tell the kinds of tampering apart. */
const LOOK_AHEAD = 64;
/** The latest time that a `Date` can hold. */
const WALL_MS_MAX = 8.64e15;

interface Leaf {
  readonly position: number;
  readonly index: number;
  readonly hash: Buffer;
  readonly seal: string;
}

type ValidHead = HeadSigners & { readonly head: TreeHead };

function groupBySize<T>(items: readonly T[], sizeOf: (item: T) => number): ReadonlyMap<number, T[]> {
  const groups = new Map<number, T[]>();
  for (const item of items) groups.set(sizeOf(item), [...(groups.get(sizeOf(item)) ?? []), item]);
  return groups;
}

const at = (kind: LogProblem['kind'], index: number): LogProblem => ({ kind, index, lastIndex: index });

/** A verified log, from which the verification of later entries can continue. */
export interface VerifiedPrefix {
  readonly frontier: Frontier;
  readonly report: LogReport;
}

export class LogVerifier {
  readonly frontier: Frontier;
  readonly #evidence: LogEvidence;
  readonly #heads: ReadonlyMap<number, readonly ValidHead[]>;
  readonly #earlierRoots: ReadonlyMap<number, readonly EarlierRoot[]>;
  readonly #signedSize: number;
  readonly #signatures: EntrySignatureChecker;
  readonly #cosigned: Map<string, LogReport['cosigners'][number]>;
  /** By co-signer: the largest size at which it agrees with the entries, and the smallest at which it does not. */
  readonly #agreed = new Map<string, number>();
  readonly #disagreed = new Map<string, number>();
  #verifiedHead: TreeHead | null;
  #sm2: LogReport['sm2'];
  /** The entries since the last matching head. */
  #uncovered: Leaf[] = [];
  #position: number;
  /** Set once something is wrong: the position up to which further entries are collected. */
  #endPosition: number | undefined;
  #mismatch: ValidHead | undefined;

  /** @param prefix Heads that are smaller than it are ignored. */
  constructor(ca: string, evidence: LogEvidence, prefix?: VerifiedPrefix) {
    this.frontier = prefix?.frontier.copy() ?? new Frontier();
    this.#evidence = evidence;
    this.#position = this.frontier.size;
    this.#verifiedHead = prefix?.report.verifiedHead ?? null;
    this.#sm2 = prefix?.report.sm2;
    this.#cosigned = new Map(prefix?.report.cosigners.map((one) => [one.name, one]));
    const heads = evidence.heads
      .filter(({ head }) => head.logId === evidence.logId)
      .map((signed) => ({ head: signed.head, ...findHeadSigners(ca, signed) }))
      .filter(({ ownerCertificate, cosigners }) => ownerCertificate !== undefined || cosigners.length > 0);
    this.#heads = groupBySize(heads, ({ head }) => head.size);
    this.#earlierRoots = groupBySize(evidence.earlierRoots, ({ size }) => size);
    this.#signedSize = Math.max(this.#position, ...this.#heads.keys());
    this.#signatures = new EntrySignatureChecker(
      evidence.logId,
      heads.flatMap(({ ownerCertificate }) => ownerCertificate ?? []),
    );
    this.#compareRoots();
  }

  /** True once further entries cannot change the result. */
  get isDone(): boolean {
    return this.#position >= (this.#endPosition ?? Infinity);
  }

  add({ index, text, seal }: StoredEntry): void {
    if (this.isDone) return;
    const leaf = { position: this.#position, index, hash: hashLeaf(text), seal };
    this.#uncovered.push(leaf);
    this.#position += 1;
    if (index !== leaf.position) this.#stop();
    if (this.#endPosition !== undefined) return;
    this.frontier.append(leaf.hash);
    this.#compareRoots();
    if (this.#uncovered.length < UNCOVERED_MAX) return;
    if (this.#uncovered.every((one) => this.#isInPlace(one))) this.#uncovered = [];
    else this.#stop();
  }

  finish(): LogReport {
    return {
      logId: this.#evidence.logId,
      size: this.#signedSize,
      verifiedHead: this.#verifiedHead,
      ...(this.#sm2 === undefined ? {} : { sm2: this.#sm2 }),
      cosigners: [...this.#cosigned.values()].toSorted((a, b) => a.name.localeCompare(b.name)),
      problem: this.#findProblem() ?? null,
    };
  }

  #stop(): void {
    this.#endPosition ??= this.#position + LOOK_AHEAD;
  }

  #compareRoots(): void {
    const { size } = this.frontier;
    if (!this.#heads.has(size) && !this.#earlierRoots.has(size)) return;
    const root = this.frontier.root.toString('hex');
    for (const { cosigner, rootHash } of this.#earlierRoots.get(size) ?? []) {
      if (rootHash === root) this.#agreed.set(cosigner, size);
      else if (!this.#disagreed.has(cosigner)) this.#disagreed.set(cosigner, size);
    }
    for (const valid of this.#heads.get(size) ?? []) {
      if (valid.head.rootHash === root) this.#accept(valid);
      else this.#mismatch ??= valid;
    }
    if (this.#mismatch !== undefined) this.#stop();
  }

  #accept({ head, ownerCertificate, sm2Key, cosigners }: ValidHead): void {
    for (const name of cosigners) {
      this.#cosigned.set(name, { name, size: head.size, wallMs: head.wallMs });
      this.#agreed.set(name, head.size);
    }
    if (ownerCertificate === undefined) return;
    this.#verifiedHead = head;
    if (sm2Key !== undefined) this.#sm2 = { size: head.size, wallMs: head.wallMs, publicKey: sm2Key };
    this.#uncovered = [];
  }

  #isInPlace({ position, index, seal, hash }: Leaf): boolean {
    return index === position && this.#signatures.findIndex(seal, hash) === position;
  }

  #findProblem(): LogProblem | undefined {
    const first = this.#uncovered.findIndex((leaf) => !this.#isInPlace(leaf));
    const [bad, ...later] = first < 0 ? [] : this.#uncovered.slice(first, first + LOOK_AHEAD);
    const mismatch = this.#mismatch;
    // The node itself has signed every entry up to the head, and also a head with different entries.
    if (mismatch !== undefined && (bad?.position ?? Infinity) >= mismatch.head.size) {
      const { cosigners, head } = mismatch;
      return this.#locateFork(
        cosigners.length > 0 ? cosigners : [`admin.${nodeOfLog(head.logId)}`],
        head.size,
      );
    }
    if (bad !== undefined) return at(this.#classify(bad, later), bad.position);
    return this.#findProblemAtEnd();
  }

  #findProblemAtEnd(): LogProblem | undefined {
    const size = this.#position;
    if (size < this.#signedSize) {
      if (this.#disagreed.size > 0) return this.#locateFork([...this.#disagreed.keys()], size);
      return at(size < this.#evidence.storedSize ? 'truncated' : 'behind', size);
    }
    const covered = this.#verifiedHead?.size ?? 0;
    return covered < size ? at('uncovered', covered) : undefined;
  }

  /** @param cosigners Those who saw the other branch. */
  #locateFork(cosigners: readonly string[], size: number): LogProblem {
    const lastIndex = Math.max(
      0,
      Math.min(size, ...cosigners.map((name) => this.#disagreed.get(name) ?? size)) - 1,
    );
    const agreed = Math.max(0, ...cosigners.map((name) => this.#agreed.get(name) ?? 0));
    return { kind: 'forked', index: Math.min(agreed, lastIndex), lastIndex };
  }

  #classify(bad: Leaf, later: readonly Leaf[]): LogProblem['kind'] {
    const { position } = bad;
    if (this.#heads.size === 0) return 'uncovered';
    const signedAt = this.#signatures.findIndex(bad.seal, bad.hash);
    const laterSignedAt = later.map(({ seal, hash }) => this.#signatures.findIndex(seal, hash));
    const isDisplaced = laterSignedAt.includes(position);
    if (signedAt === undefined) {
      if (isDisplaced || position >= this.#signedSize) return 'inserted';
      return later.some(({ hash }) => this.#signatures.findIndex(bad.seal, hash) === position)
        ? 'reordered'
        : 'edited';
    }
    if (signedAt < position) return 'inserted';
    return signedAt === position || isDisplaced || laterSignedAt[0] === position + 1
      ? 'reordered'
      : 'deleted';
  }
}

/** A vault releases a key only against a head that it remembers, and that the log's panel has on its disk. */
export function summarise({ wallMs, unreachable }: Evidence, logs: readonly LogReport[]): AuditReport {
  const hasAll = (service: string): boolean => !unreachable.some((name) => name.startsWith(`${service}.`));
  const isComplete = logs.every(({ problem }) => problem === null) && (hasAll('vault') || hasAll('admin'));
  return { wallMs, logs, unreachable, isComplete };
}

/** Returns whether the verification has shown that the entry at this index is authentic. */
export function isVerified({ verifiedHead, problem }: LogReport, index: number): boolean {
  return index < Math.min(verifiedHead?.size ?? 0, problem?.index ?? Infinity);
}

/** Parses an entry for display. A row that holds no entry gets the action `unreadableEntry`. */
export function toFoundEntry({ logId, index, text }: StoredEntry, isSigned: boolean): FoundEntry {
  const value = findJson(text);
  const { entryId, node, wallMs, actor, action, subject, outcome, detail }: AuditEntry =
    findInvalidParam(entrySchema, value) === undefined
      ? (value as AuditEntry)
      : {
          entryId: '',
          node: nodeOfLog(logId),
          wallMs: 0,
          actor: '',
          action: 'unreadableEntry',
          subject: '',
          outcome: 'failed',
          detail: {},
        };
  const texts = Object.entries<unknown>(detail).filter(
    (pair): pair is [string, string] => typeof pair[1] === 'string',
  );
  return {
    logId,
    index,
    isSigned,
    entryId,
    node,
    wallMs: Math.min(wallMs, WALL_MS_MAX),
    actor,
    action,
    subject,
    outcome,
    detail: Object.fromEntries(texts),
  };
}
