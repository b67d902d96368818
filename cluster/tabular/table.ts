/** An uploaded sheet as text, independent of the file format, and the limits that keep a hostile file cheap. */
import { badField } from '../base/request-errors.js';
import { importHints } from './hints.js';

export interface TableRow {
  /** The number that a spreadsheet shows beside the row. */
  readonly line: number;
  readonly cells: readonly string[];
}

export interface Table {
  /** Empty for a CSV file. */
  readonly name: string;
  /** The visible rows that are not empty. */
  readonly rows: readonly TableRow[];
  readonly hiddenRows: number;
}

export const COLUMNS_MAX = 256;

/** For a whole file. The longest list, 100,000 blocked numbers, needs about half of each. */
const LIMITS = {
  unpackedBytes: 48 * 2 ** 20,
  nodes: 3_000_000,
  rows: 200_000,
  cells: 1_500_000,
  characters: 20_000_000,
};

export function badFile(fix: string): Error {
  return badField('fileBase64', 'the file cannot be read', fix);
}

export class FileBudget {
  readonly left = { ...LIMITS };

  /** @throws PANEL_BAD_REQUEST once the file has exceeded the limit. */
  spend(what: keyof typeof LIMITS, amount: number): void {
    this.left[what] -= amount;
    if (this.left[what] < 0) throw badFile(importHints.oversizedFile.en);
  }
}
