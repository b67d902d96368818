/**
 * Keeps loaded files until a second person has approved them, and then stores their records (docs/adr/0149). `#storeBatch`
 * is the only way from a file into the index. The records stay out of the message log, from which one file would push every
 * live message, and out of the review list, where one person could change them.
 */
import { randomInt, randomUUID } from 'node:crypto';
import { DONE, type Handlers } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import {
  FILE_CHANGE_KINDS,
  type FileChange,
  type FileSummary,
  type HisBulkContract,
  type LoadProblem,
} from '#cluster/contracts/his-bulk.js';
import { AGAIN, IDLE, type Job } from '#cluster/jobs/job.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import { IdentityError } from '../../connectors/his-adapter.js';
import { describeRefusal } from '../../connectors/hl7/refusals.js';
import type { IndexIngest } from '../index-ingest.js';
import type { IndexKeys } from '../index-keys.js';
import { FileStore, isOpen, listOf, type LoadedFile, type Part, type ReadRecord } from './file-store.js';
import { RecordCheck } from './record-check.js';

type Origin = Pick<LoadedFile, 'interfaceId' | 'format' | 'loadedBy' | 'exportedWallMs'>;

/** The panel waits 10 s for a result, and a process that stops waits for its jobs. */
export const WORK_MS = 3000;
/** The other node continues to store a file that has made no progress for so long. */
const TAKEOVER_MS = 15_000;
const ATTEMPTS_MAX = 8;
const PAGE_CHARACTERS = 50_000;

function summaryOf(file: LoadedFile): FileSummary {
  const { revision, format, tag, position, version, counts, partCount, nextPart, nodeId, ...summary } = file;
  return summary;
}

/** Runs `work` again if the other node or the feed has written a row between its read and its write. */
async function retryOnConflict<T>(work: () => Promise<T>, attempt = 1): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isOperatingError(error, 'STORE_REFUSED') || attempt === ATTEMPTS_MAX) throw error;
    return retryOnConflict(work, attempt + 1);
  }
}

export class LoadedFiles {
  readonly table: FileStore;
  readonly #context: FeatureContext;
  readonly #keys: IndexKeys;
  readonly #ingest: IndexIngest;
  /** The last revision that another node was seen to write, and since when. */
  #watched = { revision: '', sinceMs: 0 };

  constructor(context: FeatureContext, keys: IndexKeys, ingest: IndexIngest) {
    this.table = new FileStore(context);
    this.#context = context;
    this.#keys = keys;
    this.#ingest = ingest;
  }

  get job(): Job {
    return { name: 'his-files', scope: 'site', topics: ['his_files'], pauseMs: 200, run: () => this.#run() };
  }

  get handlers(): Omit<Handlers<HisBulkContract>, 'loadSlice'> {
    const { table } = this;
    const { store, nodeId } = this.#context;
    return {
      loadedFiles: async ({ id }) => ({
        files: (id === undefined ? await table.list() : [await table.get(id)]).map(summaryOf),
      }),
      filePreview: async ({ id }) => {
        const { version, counts } = await table.get(id, 'waiting');
        const lists = [false, true].flatMap((isNew) => FILE_CHANGE_KINDS.map((kind) => ({ kind, isNew })));
        return {
          version,
          doubts: counts['doubts'] ?? 0,
          counts: lists
            .map((one) => ({ ...one, count: counts[listOf(one)] ?? 0 }))
            .filter(({ count }) => count > 0),
        };
      },
      fileChanges: async ({ id, from, ...list }) => {
        await table.get(id, 'waiting');
        const page = await this.#readPage(id, from, listOf(list), ({ records }) =>
          records.flatMap(({ changes }) => changes.filter((one) => listOf(one) === listOf(list))),
        );
        return { ...page, refs: this.#refsOf(page.entries) };
      },
      fileProblems: ({ id, from, withDoubts }) =>
        this.#readPage(id, from, withDoubts ? 'problems' : 'unreadable', ({ unreadable, doubts }) =>
          [...unreadable, ...(withDoubts ? doubts : [])].toSorted((a, b) => a.line - b.line),
        ),
      approveFile: async ({ id, version, approverName }) => {
        await retryOnConflict(async () => {
          const file = await table.get(id, 'waiting');
          if (file.version !== version) throw businessErrors.HIS_NOT_FOUND({ what: 'version of the file' });
          const leftOut = file.counts['doubts'] ?? 0;
          await store.write([table.planPut({ ...file, state: 'storing', approverName, leftOut, nodeId })[1]]);
        });
        return DONE;
      },
      discardFile: async ({ id }) => {
        await retryOnConflict(async () => {
          const file = await table.get(id);
          if (!isOpen(file)) throw businessErrors.HIS_NOT_FOUND({ what: 'file' });
          await store.write(table.planDiscard(file));
        });
        return DONE;
      },
    };
  }

  /** Returns an empty file, which the first `append` saves. */
  create(origin: Origin): LoadedFile {
    return {
      ...origin,
      id: randomUUID(),
      state: 'uploading',
      approverName: '',
      loadedWallMs: Math.floor(this.#context.clock.wallMs()),
      expiresWallMs: 0,
      records: 0,
      unreadable: 0,
      stored: 0,
      leftOut: 0,
      revision: 0,
      tag: randomInt(2 ** 47),
      position: { offset: 0, line: 1 },
      version: '',
      counts: {},
      partCount: 0,
      nextPart: 0,
      nodeId: '',
    };
  }

  /** Works out what the records would do to the index, and saves them with the file as its next part. */
  async append(
    file: LoadedFile,
    read: readonly ReadRecord[],
    unreadable: readonly LoadProblem[],
  ): Promise<LoadedFile> {
    const { store, clock } = this.#context;
    const checkedWallMs = Math.floor(clock.wallMs());
    const records: Part['records'][number][] = [];
    const doubts: LoadProblem[] = [];
    while (records.length + doubts.length < read.length) {
      const checked = await this.#plan(file, read.slice(records.length + doubts.length), checkedWallMs);
      records.push(...checked.records);
      doubts.push(...checked.doubts);
    }
    const part = { fileId: file.id, position: file.partCount, checkedWallMs, records, unreadable, doubts };
    const counts: Record<string, number> = {
      ...file.counts,
      doubts: (file.counts['doubts'] ?? 0) + doubts.length,
    };
    for (const list of records.flatMap(({ changes }) => changes.map(listOf)))
      counts[list] = (counts[list] ?? 0) + 1;
    const [saved, statement] = this.table.planPut({
      ...file,
      records: file.records + read.length,
      unreadable: file.unreadable + unreadable.length,
      version: this.#keys.hash('file', file.version, JSON.stringify(part)),
      counts,
      partCount: file.partCount + 1,
    });
    await store.write([statement, this.table.planPart(part)]);
    return saved;
  }

  /**
   * Adds a record that release 1.3.0 has left in the review list to the waiting file of such records from the same person.
   * @throws HIS_FILES_FULL
   */
  adopt(origin: Omit<Origin, 'format'>, record: ReadRecord): Promise<unknown> {
    return retryOnConflict(async () => {
      const file =
        (await this.table.list()).find(
          ({ format, state, loadedBy, interfaceId }) =>
            format === 'review' &&
            state === 'waiting' &&
            loadedBy === origin.loadedBy &&
            interfaceId === origin.interfaceId,
        ) ?? this.create({ ...origin, format: 'review' });
      await this.table.checkRoom(file);
      return this.append({ ...file, state: 'waiting' }, [record], []);
    });
  }

  /** Plans the first records, as many as fit into one transaction. Those that have `changes` must keep to them. */
  async #plan(
    { interfaceId, format, tag }: LoadedFile,
    records: readonly (ReadRecord & { readonly changes?: readonly FileChange[] })[],
    receivedWallMs: number,
  ) {
    const planned = await this.#ingest.plan(
      records.map((record) => {
        const { events, eventWallMs, digest, changes } = record;
        const file = new RecordCheck(tag, changes);
        return { interfaceId, events, eventWallMs, digest, receivedWallMs, file, record };
      }),
    );
    const problemOf = (error: unknown): string => {
      if (error instanceof IdentityError)
        return (format === 'hl7' && error.reason !== 'fileChange' ? describeRefusal(error).error : error)
          .message;
      this.#context.log.error({ err: error }, 'cannot plan a record of a loaded file');
      return 'the record cannot be compared with the index; see the log of the business process';
    };
    return {
      planned,
      records: planned.flatMap(({ result, submission: { record, file } }) =>
        result === 'failed' ? [] : { ...record, changes: file.changes },
      ),
      doubts: planned.flatMap(({ result, error, submission: { record } }) =>
        result === 'failed' ? { line: record.line, problem: problemOf(error) } : [],
      ),
    };
  }

  async #run(): Promise<number> {
    const { clock, isServing, nodeId, dataKey } = this.#context;
    const endMs = clock.monotonicMs() + WORK_MS;
    let file = await this.table.findStoring();
    if (file === undefined) return IDLE;
    const revision = `${file.id} ${String(file.revision)}`;
    if (this.#watched.revision !== revision) this.#watched = { revision, sinceMs: clock.monotonicMs() };
    const waitMs = file.nodeId === nodeId ? 0 : this.#watched.sinceMs + TAKEOVER_MS - clock.monotonicMs();
    if (waitMs > 0) return clock.wallMs() + waitMs;
    if (!this.#keys.isReady || !dataKey.isLoaded) return AGAIN;
    const { id } = file;
    while (file.state === 'storing' && isServing() && clock.monotonicMs() < endMs)
      file = await retryOnConflict(async () => this.#storeBatch(await this.table.get(id)));
    return AGAIN;
  }

  /** One transaction has the records, their entries in the access reports and the file's progress. */
  async #storeBatch(file: LoadedFile): Promise<LoadedFile> {
    if (file.state !== 'storing') return file;
    const { store, nodeId } = this.#context;
    const part = await this.table.findPart(file.id, file.nextPart);
    if (part === undefined || part.position >= file.partCount) {
      const [stored, statement] = this.table.planPut({ ...file, state: 'stored' });
      await store.write([statement]);
      return stored;
    }
    const { planned, records, doubts } = await this.#plan(file, part.records, part.checkedWallMs);
    const rest = part.records.slice(planned.length);
    const [saved, statement] = this.table.planPut({
      ...file,
      stored: file.stored + records.length,
      leftOut: file.leftOut + doubts.length,
      nextPart: part.position + (rest.length === 0 ? 1 : 0),
      nodeId,
    });
    await store.write([
      statement,
      this.table.planPart({ ...part, records: rest, doubts: [...part.doubts, ...doubts] }),
      ...planned.flatMap((one) => one.statements),
      ...this.#planAudit(
        file,
        records.flatMap(({ changes }) => changes),
      ),
    ]);
    this.#ingest.tally(planned);
    return saved;
  }

  /** One entry names all patients with a kind of change, so that a register of patients does not flood the audit log. */
  #planAudit(
    { id, loadedBy, approverName }: LoadedFile,
    changes: readonly FileChange[],
  ): readonly Statement[] {
    const { nodeId, clock } = this.#context;
    return [...Map.groupBy(changes, ({ kind }) => kind)].map(([changedDetail, own]) =>
      auditStatement({
        entryId: randomUUID(),
        node: nodeId,
        wallMs: clock.wallMs(),
        actor: loadedBy,
        action: 'patientDetailsLoaded',
        subject: id,
        outcome: 'done',
        detail: { candidates: this.#refsOf(own).join(', '), changedDetail, fileApprover: approverName },
      }),
    );
  }

  #refsOf(changes: readonly FileChange[]): readonly string[] {
    const ids = changes.flatMap(({ patientId, fields }) => [
      patientId,
      // Only a merge has this field, which names the record that remains.
      ...fields.flatMap(({ field, after }) => (field === 'id' ? after : [])),
    ]);
    return [...new Set(ids)].map((one) => this.#keys.patientRef(one));
  }

  async #readPage<Entry>(id: string, from: number, list: string, select: (part: Part) => readonly Entry[]) {
    const { clock } = this.#context;
    const endMs = clock.monotonicMs() + WORK_MS;
    const entries: Entry[] = [];
    let next = from;
    while (JSON.stringify(entries).length < PAGE_CHARACTERS && clock.monotonicMs() < endMs) {
      const part = await this.table.findPart(id, next, list);
      if (part === undefined) return { entries, next: null };
      entries.push(...select(part));
      next = part.position + 1;
    }
    return { entries, next };
  }
}
