/**
 * The way into the patient index for feeds, answers to queries and files. Changes that arrive during a commit share the
 * next one, which costs one read and one write however many they are.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import type { InputCounts } from '../review/input-counts.js';
import { planClose } from '../review/review-store.js';
import type { IndexKeys } from './index-keys.js';
import { READ_ROWS, type IndexChange, type IndexWriter } from './index-writer.js';

export interface Submission extends IndexChange {
  readonly interfaceId: string;
  /** A change whose digest is in the message log is a duplicate. An entry of the review list that has it is closed. */
  readonly digest?: string;
  /** Executed in the same transaction, such as the entry of the message log. */
  readonly statements?: readonly Statement[];
}

type Result = 'stored' | 'duplicate';

interface Pending {
  readonly submission: Submission;
  readonly refs: readonly string[];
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
    WHERE id IN (SELECT value FROM json_each(?)) AND sealed IS NOT NULL`;
/** Violates NOT NULL, and so fails the transaction, if `READ` would have returned a row. */
const ASSERT_UNKNOWN = `INSERT INTO his_lookup (key, ref) SELECT NULL, ref FROM (${READ})`;
/** After so many commits in a row with only new patients, the HIS is taken to be sending its whole register. */
const NEW_STREAK_MIN = 8;

export class IndexIngest {
  readonly #context: FeatureContext;
  readonly #parts: Parts;
  readonly #pending: Pending[] = [];
  readonly #task: JobRunner;
  #newStreak = 0;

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
    const { keys, writer, counts } = this.#parts;
    const { events, interfaceId } = submission;
    if (this.#pending.length >= PENDING_MAX) throw businessErrors.HIS_OVERLOADED({ count: PENDING_MAX });
    const result = await new Promise<Result>((resolve, reject) => {
      this.#pending.push({ submission, refs: writer.refsOf(events), resolve, reject });
      void this.#task.run();
    });
    // The adapters cannot judge a number, because that needs the number plan.
    const phones = events.flatMap((event) => (event.kind === 'patient' ? (event.patient.phones ?? []) : []));
    for (const phone of phones)
      if (result === 'stored' && !keys.isUsablePhone(phone)) counts.tallyOf(interfaceId)('phone');
    return result;
  }

  settle(): Promise<void> {
    return this.#task.settle();
  }

  async #writeAll(): Promise<void> {
    // Let the other messages of the same network read join the first one.
    await Promise.resolve();
    while (this.#pending.length > 0) {
      let count = 0;
      // A merge changes which rows the later messages must be compared with.
      const last = this.#pending.findIndex(
        ({ refs, submission }) =>
          (count += refs.length) >= BATCH_REFS || submission.events.some(({ kind }) => kind === 'merge'),
      );
      const batch = this.#pending.splice(0, last < 0 ? Infinity : last + 1);
      try {
        const answered = await this.#write(batch);
        this.#pending.unshift(...batch.slice(answered));
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
  }

  /** @returns How many of the changes fitted into the transaction. */
  async #write(batch: readonly Pending[], attempt = 1): Promise<number> {
    const { store } = this.#context;
    const refs = JSON.stringify(batch.flatMap((one) => one.refs));
    const digests = JSON.stringify(batch.flatMap(({ submission }) => submission.digest ?? []));
    const values = [refs, refs, refs, refs, digests, digests];
    // The write then checks that there was nothing to read, which saves a round trip.
    const skipsRead = attempt === 1 && this.#newStreak >= NEW_STREAK_MIN;
    const found = skipsRead ? [] : await store.read([READ, ...values]);
    this.#newStreak = found.length === 0 ? this.#newStreak + 1 : 0;
    const rows = new Map(found.map((row) => [String(row['ref']), row]));
    const statements: Statement[] = skipsRead ? [[ASSERT_UNKNOWN, ...values]] : [];
    const answers: (() => void)[] = [];
    let bytes = 0;
    for (const { submission, resolve, reject } of batch) {
      if (bytes >= BATCH_BYTES) break;
      try {
        const [result, planned] = this.#plan(submission, rows);
        statements.push(...planned);
        bytes += planned.flat().reduce<number>((sum, part) => sum + String(part).length, 0);
        answers.push(() => {
          resolve(result);
        });
      } catch (error) {
        answers.push(() => {
          reject(error);
        });
      }
    }
    try {
      if (statements.length > 0) await store.write(statements);
    } catch (error) {
      // The other node has written one of the rows or messages since the read.
      if (isOperatingError(error, 'STORE_REFUSED') && attempt < ATTEMPTS_MAX)
        return this.#write(batch, attempt + 1);
      throw error;
    }
    for (const answer of answers) answer();
    return answers.length;
  }

  #plan(submission: Submission, rows: Map<string, Row>): readonly [Result, readonly Statement[]] {
    const { digest = '', statements = [] } = submission;
    const closing = rows.has(`held ${digest}`) ? [planClose(digest, this.#context.clock.wallMs())] : [];
    if (rows.has(`logged ${digest}`)) return ['duplicate', closing];
    const planned = this.#parts.writer.plan(submission, rows);
    if (digest !== '') rows.set(`logged ${digest}`, {});
    return ['stored', [...planned, ...statements, ...closing]];
  }
}
