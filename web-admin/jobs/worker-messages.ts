/** What the panel and its worker threads send each other. */
import type { OperatingErrorFields } from '#cluster/base/errors.js';
import type { Rows } from '#cluster/tabular/sheet.js';

export type ToWorker =
  | { readonly kind: 'task'; readonly name: string; readonly input: unknown }
  /** The answer to `read`. Without rows, the sheet is complete. */
  | { readonly kind: 'rows'; readonly rows: Rows | undefined };

export type FromWorker =
  | { readonly kind: 'progress'; readonly done: number; readonly total: number }
  | { readonly kind: 'read'; readonly sheet: number }
  | { readonly kind: 'chunk'; readonly bytes: Uint8Array }
  | { readonly kind: 'result'; readonly value: unknown }
  | { readonly kind: 'error'; readonly error: OperatingErrorFields };

/** A running task's connection to the panel. */
export interface TaskLink {
  readonly report: (done: number, total: number) => void;
  readonly readRows: (sheet: number) => AsyncIterable<Rows>;
  readonly write: (bytes: Uint8Array) => void;
}
