/** A table to export, independent of the file format. */
import { localMsOf } from '../base/calendar.js';

/** A `day` or `time` is a local time, written as if it were a UTC timestamp. */
type Unit = 'count' | 'percent' | 'level' | 'seconds' | 'hours' | 'score' | 'day' | 'time';

/** Text, a number with its unit, or nothing. */
export type Cell = string | readonly [value: number | undefined, unit: Unit] | null;
export type Rows = readonly (readonly Cell[])[];

export interface Sheet {
  readonly title: string;
  readonly header: readonly string[];
  readonly rows: Rows;
  /** Further rows, for a table that is too long to be formatted in one step. */
  readonly more?: AsyncIterable<Rows>;
}

export type SheetWriter = (sheets: readonly Sheet[]) => AsyncIterable<Uint8Array>;

export type Column<T> = readonly [title: string, cellOf: (record: T) => Cell];

/** Records in pages, between which the process serves other requests. A string is a note on a row of its own. */
export type Pages<T> = AsyncIterable<readonly T[] | string>;

export function timeCell(wallMs: number | null, zone: string): Cell {
  return wallMs === null ? null : [localMsOf(wallMs, zone), 'time'];
}

/** Reads the first page at once, so that its failure precedes any output. The others are read as the file is written. */
export async function openSheet<T>(
  title: string,
  columns: readonly Column<T>[],
  pages: Pages<T>,
): Promise<Sheet> {
  async function* readRows(): AsyncGenerator<Rows, undefined> {
    for await (const page of pages)
      yield typeof page === 'string'
        ? [[page]]
        : page.map((record) => columns.map(([, cellOf]) => cellOf(record)));
  }
  const more = readRows();
  const { value: rows = [] } = await more.next();
  return { title, header: columns.map(([name]) => name), rows, more };
}
