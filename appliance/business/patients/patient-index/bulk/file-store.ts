/**
 * The tables of loaded files. Everything that decides is inside `sealed`, with the file's ID, so that a writer without the
 * data key can neither approve a file nor move records into an approved one. The other columns only select rows.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { DAY_MS } from '#cluster/base/durations.js';
import type { FileChange, FileSummary, LoadProblem } from '#cluster/contracts/his-bulk.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import type { HisEvent } from '../../connectors/his-adapter.js';
import type { FileFormat, FilePosition } from './split-records.js';

export interface LoadedFile extends FileSummary {
  readonly revision: number;
  /** `review`: it collects the records that release 1.3.0 has left in the review list. */
  readonly format: FileFormat | 'review';
  /** See `Known.fileTag`. */
  readonly tag: number;
  readonly position: FilePosition;
  readonly version: string;
  /** Keyed by `listOf`. */
  readonly counts: Readonly<Record<string, number>>;
  readonly partCount: number;
  /** The first part that is not in the index yet, and the node that is storing it. */
  readonly nextPart: number;
  readonly nodeId: string;
}

/** It has the events rather than the message, so that no later setting changes what has been approved. */
export interface ReadRecord {
  readonly line: number;
  readonly events: readonly HisEvent[];
  readonly eventWallMs: number | undefined;
  /** See `Submission.digest`. */
  readonly digest: string;
}

export interface Part {
  readonly fileId: string;
  readonly position: number;
  readonly checkedWallMs: number;
  readonly records: readonly (ReadRecord & { readonly changes: readonly FileChange[] })[];
  readonly unreadable: readonly LoadProblem[];
  readonly doubts: readonly LoadProblem[];
}

/** As in the table's retention rule. */
const KEPT_MS = 7 * DAY_MS;
const OPEN_FILES_MAX = 10;
const STORED_MIB_MAX = 256;
const FIELD = 'his_files.sealed';
const PART_FIELD = 'his_file_parts.sealed';

const IS_OPEN = "state IN ('uploading', 'waiting', 'storing')";
/** Violates NOT NULL, and so fails the transaction, unless the row is the one that was read. */
const PUT = `INSERT INTO his_files (id, state, revision, expires_wall_ms, sealed) VALUES (?, ?, ?, ?, ?)
  ON CONFLICT (id) DO UPDATE SET state = excluded.state, revision = excluded.revision,
    expires_wall_ms = excluded.expires_wall_ms, sealed = iif(revision + 1 = excluded.revision, excluded.sealed, NULL)`;

export const listOf = ({ kind, isNew }: Pick<FileChange, 'kind' | 'isNew'>): string =>
  `${kind} ${isNew ? 'added' : 'changed'}`;

export const isOpen = ({ state }: LoadedFile): boolean => state !== 'stored' && state !== 'discarded';

export class FileStore {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  /** Returns the file as it will be, and a statement that fails if another writer has changed it since it was read. */
  planPut(changed: LoadedFile): readonly [LoadedFile, Statement] {
    const { dataKey, clock } = this.#context;
    const file = {
      ...changed,
      revision: changed.revision + 1,
      expiresWallMs: Math.floor(clock.wallMs()) + KEPT_MS,
    };
    const { id, state, revision, expiresWallMs } = file;
    return [file, [PUT, id, state, revision, expiresWallMs, dataKey.encrypt(FIELD, JSON.stringify(file))]];
  }

  /** The retention job deletes the further parts of a large file. */
  planDiscard(file: LoadedFile): readonly Statement[] {
    return [
      this.planPut({ ...file, state: 'discarded' })[1],
      [
        'DELETE FROM his_file_parts WHERE rowid IN (SELECT rowid FROM his_file_parts WHERE file_id = ? LIMIT 500)',
        file.id,
      ],
    ];
  }

  /** Deletes a part that has nothing left. */
  planPart(part: Part): Statement {
    const { fileId, position, records, unreadable, doubts } = part;
    if (records.length + unreadable.length + doubts.length === 0)
      return ['DELETE FROM his_file_parts WHERE file_id = ? AND position = ?', fileId, position];
    const lists = new Set(records.flatMap(({ changes }) => changes.map(listOf)));
    if (unreadable.length > 0) lists.add('unreadable');
    if (unreadable.length + doubts.length > 0) lists.add('problems');
    const packed = deflateRawSync(JSON.stringify(part)).toString('base64');
    const sealed = this.#context.dataKey.encrypt(PART_FIELD, packed);
    const sql = 'INSERT OR REPLACE INTO his_file_parts VALUES (?, ?, ?, ?, ?)';
    return [sql, fileId, position, sealed.length, [...lists].join(), sealed];
  }

  /** Returns the first part from a position on that has an entry of this list. An empty name selects any part. */
  async findPart(fileId: string, from: number, list = ''): Promise<Part | undefined> {
    const { store, dataKey } = this.#context;
    const [row] = await store.read([
      `SELECT position, sealed FROM his_file_parts WHERE file_id = ? AND position >= ? AND instr(lists, ?)
        ORDER BY position LIMIT 1`,
      fileId,
      from,
      list,
    ]);
    if (row === undefined) return undefined;
    const packed = Buffer.from(dataKey.decrypt(PART_FIELD, row.sealed), 'base64');
    const part = JSON.parse(inflateRawSync(packed).toString()) as Part;
    if (part.fileId === fileId && part.position === row.position) return part;
    dataKey.noteRefusal({ table: 'his_file_parts', id: fileId });
    throw businessErrors.HIS_NOT_FOUND({ what: 'part of the file' });
  }

  /** Lists the unfinished files first, and otherwise the most recently changed. */
  async list(): Promise<readonly LoadedFile[]> {
    return this.#open(
      await this.#context.store.readLatest([
        `SELECT sealed FROM his_files ORDER BY ${IS_OPEN} DESC, expires_wall_ms DESC LIMIT 50`,
      ]),
    );
  }

  /** Returns the earliest of the approved files that are not in the index yet. */
  async findStoring(): Promise<LoadedFile | undefined> {
    const { store } = this.#context;
    const sql = "SELECT sealed FROM his_files WHERE state = 'storing' ORDER BY rowid";
    if ((await store.readReplica([sql])).length === 0) return undefined;
    return this.#open(await store.read([sql])).find(({ state }) => state === 'storing');
  }

  /** @throws HIS_NOT_FOUND, also if a state is given and the file is in another. */
  async get(id: string, state?: LoadedFile['state']): Promise<LoadedFile> {
    const [file] = this.#open(
      await this.#context.store.read(['SELECT sealed FROM his_files WHERE id = ?', id]),
    );
    if (file?.id !== id || (state ?? file.state) !== file.state)
      throw businessErrors.HIS_NOT_FOUND({ what: 'file' });
    return file;
  }

  /** @throws HIS_FILES_FULL unless there is room for another slice of this file. */
  async checkRoom({ id }: LoadedFile): Promise<void> {
    const [used] = await this.#context.store.read([
      `SELECT (SELECT COUNT(*) FROM his_files WHERE ${IS_OPEN} AND id <> ?) AS files /* number */,
        (SELECT TOTAL(bytes) FROM his_file_parts) AS bytes /* number */`,
      id,
    ]);
    if (Number(used?.files) >= OPEN_FILES_MAX || Number(used?.bytes) >= STORED_MIB_MAX * 2 ** 20)
      throw businessErrors.HIS_FILES_FULL({ files: OPEN_FILES_MAX, mebibytes: STORED_MIB_MAX });
  }

  /** A file expires even while the retention job is paused. */
  #open(rows: readonly { readonly sealed: string }[]): readonly LoadedFile[] {
    const { dataKey, clock } = this.#context;
    return openGenuine(rows, ({ sealed }) => JSON.parse(dataKey.decrypt(FIELD, sealed)) as LoadedFile).filter(
      ({ expiresWallMs }) => expiresWallMs > clock.wallMs(),
    );
  }
}
