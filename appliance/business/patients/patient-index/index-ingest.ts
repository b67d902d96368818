/**
 * The way into the patient index for feeds, answers to queries and files. Changes that arrive during a commit share the
 * next one, which costs one read and one write however many they are.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import { HisError, IdentityError } from '../connectors/his-adapter.js';
import type { InputCounts } from './review/input-counts.js';
import { planClose } from './review/review-store.js';
import type { IndexKeys } from './index-keys.js';
import { READ_ROWS, type IndexChange, type IndexWriter, type DraftRow } from './index-writer.js';

export interface Submission extends IndexChange {
  readonly interfaceId: string;
  /** A change whose digest is in the message log is a duplicate. An entry of the review list that has it is closed. */
  readonly digest?: string;
  /** Executed in the same transaction, such as the entry of the message log. */
  readonly statements?: readonly Statement[];
  /** Why the change fails, unless it is a duplicate. */
  readonly obstacle?: string;
}

type Result = 'stored' | 'duplicate';

export interface Planned<Of extends Submission> {
  readonly submission: Of;
  readonly result: Result | 'failed';
  readonly error?: unknown;
  readonly statements: readonly Statement[];
}

interface Pending extends Submission {
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

interface Parts {
  readonly keys: IndexKeys;
  readonly writer: IndexWriter;
  readonly counts: InputCounts;
}

const PENDING_MAX = 2000;
const BATCH_REFS = 400;
/** A write blocks all others, and a large Raft entry delays the heartbeats. */
const BATCH_BYTES = 256 * 1024;
const ATTEMPTS_MAX = 8;

const READ = `${READ_ROWS}
  UNION ALL SELECT 'logged ' || digest, NULL, NULL, NULL, NULL FROM his_messages WHERE digest IN (SELECT value FROM json_each(?))
  UNION ALL SELECT 'held ' || id, NULL, NULL, NULL, NULL FROM his_reviews
    WHERE id IN (SELECT value FROM json_each(?)) AND sealed IS NOT NULL
  UNION ALL SELECT 'replaced ' || ref, NULL, wall_ms, NULL, NULL FROM his_removals
    WHERE ref IN (SELECT value FROM json_each(?)) AND person IS NOT NULL`;

export class IndexIngest {
  readonly #context: FeatureContext;
  readonly #parts: Parts;
  readonly #pending: Pending[] = [];
  readonly #task: JobRunner;

  constructor(context: FeatureContext, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
    this.#task = new JobRunner(context, { name: 'write-patient-index', run: () => this.#writeAll() });
  }

  /**
   * Resolves once the change is in the store. Changes are applied in the order of the calls.
   * @throws IdentityError, HIS_OVERLOADED, or the errors of the store and the data key.
   */
  async submit(submission: Submission): Promise<Result> {
    if (this.#pending.length >= PENDING_MAX) throw businessErrors.HIS_OVERLOADED({ count: PENDING_MAX });
    return new Promise<Result>((resolve, reject) => {
      this.#pending.push({ ...submission, resolve, reject });
      void this.#task.run();
    });
  }

  /**
   * Reads the index, and plans the first changes, as many as fit into one transaction. The store refuses that
   * transaction if one of the rows or messages has been written since.
   */
  async plan<Of extends Submission>(submissions: readonly Of[]): Promise<readonly Planned<Of>[]> {
    const batch = this.#selectBatch(submissions);
    const refs = JSON.stringify(batch.flatMap((one) => one.refs));
    const digests = JSON.stringify(batch.flatMap(({ submission }) => submission.digest ?? []));
    const found = await this.#context.store.read([READ, refs, refs, refs, refs, digests, digests, refs]);
    const rows = new Map<string, DraftRow>(found.map((row) => [row.ref, row]));
    const planned: Planned<Of>[] = [];
    let bytes = 0;
    for (const { submission, refs: own } of batch) {
      if (bytes >= BATCH_BYTES) break;
      try {
        const [result, statements] = this.#plan(submission, own, rows);
        planned.push({ submission, result, statements });
        bytes += statements.flat().reduce<number>((sum, part) => sum + String(part).length, 0);
      } catch (error) {
        // A file changes nothing before its approval, and another authority's IDs mean other people.
        const isDoubt = error instanceof IdentityError && error.reason !== 'authority' && !submission.file;
        const statements = isDoubt ? this.#parts.writer.planDoubt(submission, rows) : [];
        planned.push({ submission, result: 'failed', error, statements });
        // The same transaction may put it on the review list, and store a repeat of it.
        if (submission.digest !== undefined) rows.set(`held ${submission.digest}`, {});
      }
    }
    return planned;
  }

  /** Counts the unusable phone numbers after a commit. The adapters cannot, because that needs the number plan. */
  tally(planned: readonly Planned<Submission>[]): void {
    const { keys, counts } = this.#parts;
    for (const { submission } of planned.filter(({ result }) => result === 'stored'))
      for (const event of submission.events)
        for (const phone of event.kind === 'patient' ? (event.patient.phones ?? []) : [])
          if (!keys.isUsablePhone(phone)) counts.tallyOf(submission.interfaceId)('phone');
  }

  settle(): Promise<void> {
    return this.#task.settle();
  }

  #selectBatch<Of extends Submission>(submissions: readonly Of[]) {
    const batch: { readonly submission: Of; readonly refs: readonly string[] }[] = [];
    let count = 0;
    for (const submission of submissions) {
      const refs = this.#parts.writer.refsOf(submission);
      batch.push({ submission, refs });
      count += refs.length;
      // A merge changes which rows the later messages must be compared with.
      if (count >= BATCH_REFS || submission.events.some(({ kind }) => kind === 'merge')) break;
    }
    return batch;
  }

  async #writeAll(): Promise<void> {
    // Let the other messages of the same network read join the first one.
    await Promise.resolve();
    while (this.#pending.length > 0) {
      const batch = this.#pending.splice(0, BATCH_REFS);
      try {
        const planned = await this.#write(batch);
        this.#pending.unshift(...batch.slice(planned.length));
        for (const { submission, result, error } of planned)
          if (result === 'failed') submission.reject(error);
          else submission.resolve(result);
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
  }

  async #write(batch: readonly Pending[], attempt = 1): Promise<readonly Planned<Pending>[]> {
    const planned = await this.plan(batch);
    const statements = planned.flatMap((one) => one.statements);
    try {
      if (statements.length > 0) await this.#context.store.write(statements);
    } catch (error) {
      // The other node or the queue's indexer has written one of the rows or messages since the read.
      if (isOperatingError(error, 'STORE_REFUSED') && attempt < ATTEMPTS_MAX)
        return this.#write(batch, attempt + 1);
      throw error;
    }
    this.tally(planned);
    return planned;
  }

  #plan(
    submission: Submission,
    refs: readonly string[],
    rows: Map<string, DraftRow>,
  ): readonly [Result, readonly Statement[]] {
    const { digest = '', statements = [], obstacle, receivedWallMs = Infinity } = submission;
    const closing = rows.has(`held ${digest}`) ? [planClose(digest, this.#context.clock.wallMs())] : [];
    if (rows.has(`logged ${digest}`)) return ['duplicate', closing];
    if (obstacle !== undefined) throw new HisError('refused', obstacle);
    // A message that has only an ID would pass the identity check, and put the former person's data on the card.
    if (refs.some((ref) => Number(rows.get(`replaced ${ref}`)?.event_wall_ms) > receivedWallMs))
      throw new IdentityError('ambiguous', 'the card was given to another person after the message arrived');
    const planned = this.#parts.writer.plan(submission, rows);
    if (digest !== '') rows.set(`logged ${digest}`, {});
    return ['stored', [...planned, ...statements, ...closing]];
  }
}
