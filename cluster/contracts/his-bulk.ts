/**
 * Files for the patient index (docs/adr/0149). A file is uploaded a slice at a time, to any node, and waits in the store.
 * Its records reach the index only after a second person has approved the whole file.
 */
import { method } from '../base/contract.js';
import { boolean, integer, object, oneOf, optional, text } from '../base/params.js';

/** The size of every slice but the last, and so the limit for one record. */
export const SLICE_BYTES = 1024 * 1024;
export const SLICE_BASE64_LENGTH = Math.ceil(SLICE_BYTES / 3) * 4;

export const FILE_STATES = ['uploading', 'waiting', 'storing', 'stored', 'discarded'] as const;

/** `details` are those of a known patient that have no kind of their own. */
export const FILE_CHANGE_KINDS = [
  'merge',
  'phone',
  'birthDate',
  'idNumber',
  'name',
  'isDeceased',
  'details',
  'report',
  'appointment',
  'medication',
  'encounter',
  'newPatient',
] as const;
export type FileChangeKind = (typeof FILE_CHANGE_KINDS)[number];

/** Something that a record of a file adds to the index or changes in it. Contains patient data. */
export interface FileChange {
  readonly kind: FileChangeKind;
  /** Whether it adds a patient or an item. A merge is new if the index has neither of its patients. */
  readonly isNew: boolean;
  readonly patientId: string;
  readonly name: string;
  /** The HIS's ID of the item. Empty for a change of the patient. */
  readonly itemId: string;
  /** The values that differ. For a merge, `before` is the duplicate and `after` the record that remains. */
  readonly fields: readonly Readonly<Record<'field' | 'before' | 'after', string>>[];
}

/** Contains no patient data, and before the approval nothing that depends on the index. */
export interface FileSummary {
  readonly id: string;
  readonly interfaceId: string;
  readonly state: (typeof FILE_STATES)[number];
  /** An account ID. */
  readonly loadedBy: string;
  /** An account's name; empty until the file is approved. */
  readonly approverName: string;
  readonly loadedWallMs: number;
  readonly exportedWallMs: number;
  readonly expiresWallMs: number;
  /** The records that could be read. After the approval, each becomes `stored` or `leftOut`. */
  readonly records: number;
  readonly unreadable: number;
  readonly stored: number;
  readonly leftOut: number;
}

export interface FilePreview {
  /** A hash of the records and of their changes. An approval must name it. */
  readonly version: string;
  /** The records that contradict the index, and will be left out. */
  readonly doubts: number;
  readonly counts: readonly (Pick<FileChange, 'kind' | 'isNew'> & { readonly count: number })[];
}

export interface LoadProblem {
  /** Where the record starts. 0 for a record from the review list. */
  readonly line: number;
  /** Names the field, and quotes no patient data. */
  readonly problem: string;
}

export interface LoadedSlice {
  /** Where the next slice starts. */
  readonly next: { readonly offset: number; readonly fileId: string };
  readonly records: number;
  readonly unreadable: number;
}

/** `next` is the `from` of the following page, if there may be one. */
export interface FilePage<Entry> {
  readonly entries: readonly Entry[];
  readonly next: number | null;
}

const id = text(64);

/** A method with the `id` of a file throws HIS_NOT_FOUND if the file has expired, or is not in the state that it needs. */
export const HIS_BULK_CONTRACT = {
  /**
   * Without a `fileId` it starts a file, and discards the account's unfinished uploads. With one, it is safe to repeat.
   * @throws HIS_NO_SUCH_INTERFACE, HIS_BAD_FILE, HIS_FILES_FULL
   */
  loadSlice: method({
    interfaceId: text(),
    /** No record counts as newer than this. */
    exportedWallMs: integer(1),
    position: object({ offset: integer(0), fileId: optional(id) }),
    base64: text(SLICE_BASE64_LENGTH),
    isLast: boolean,
    /** The ID of the account. */
    by: text(200),
  }).returns<LoadedSlice>(),
  /** Lists up to 50 files, the unfinished ones first, or the one with this ID. */
  loadedFiles: method({ id: optional(id) }).returns<{ readonly files: readonly FileSummary[] }>(),
  filePreview: method({ id }).returns<FilePreview>(),
  fileChanges: method({ id, kind: oneOf(...FILE_CHANGE_KINDS), isNew: boolean, from: integer(0) }).returns<
    FilePage<FileChange> & { readonly refs: readonly string[] }
  >(),
  /** `withDoubts` adds the records that contradict the index. */
  fileProblems: method({ id, withDoubts: boolean, from: integer(0) }).returns<FilePage<LoadProblem>>(),
  /** The caller has checked that the approver is a second person. A job then stores the records. */
  approveFile: method({ id, version: id, approverName: text(200) }).returns<{ readonly done: true }>(),
  /** What has been stored stays in the index. */
  discardFile: method({ id }).returns<{ readonly done: true }>(),
};

export type HisBulkContract = typeof HIS_BULK_CONTRACT;
