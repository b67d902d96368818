/** Turns sums of answers into figures and rankings, and withholds those that could show one patient's answer. Pure. */
import { sum } from '#cluster/base/lists.js';
import type { QuestionKind } from '#cluster/schema/questionnaire-codes.js';
import type { Ranking } from '../results/schemas.js';

export const RATED = ['department', 'ward', 'doctor', 'agent'] as const;
export type Rated = (typeof RATED)[number];

/** A group with fewer answers has no figure and no rank. */
export const ANSWERS_MIN = 5;

export const monthOf = (day: string): string => `${day.slice(0, 'YYYY-MM'.length)}-01`;

export interface Sums {
  readonly answers: number;
  /** The sum of what the answers are worth. */
  readonly worth: number;
  /** The answers with a value of 4 or more. */
  readonly high: number;
  /** Any figure that would include these answers is withheld. */
  readonly isWithheld?: boolean;
}

/** The answers of one month that have the same department, ward and doctor. */
export type Cell = Sums & Readonly<Partial<Record<Rated, string | null>>>;

const idOf = (party: string | null | undefined): string => party?.split('^')[0] ?? '';
const countOf = (rows: readonly Sums[]): number => sum(rows.map(({ answers }) => answers));

/** Marks the rows of a month that has too few answers, which two overlapping periods would otherwise reveal. */
export function withholdFew<Row extends Sums>(month: readonly Row[]): readonly Row[] {
  const isWithheld = countOf(month) < ANSWERS_MIN;
  return month.map((row) => ({ ...row, isWithheld }));
}

/**
 * Decides which groups of one month get a figure. Subtracting the groups that lie within the total, or within another
 * group, must not leave a few answers. If it would, the smallest of them is withheld too (complementary suppression).
 * @returns Whether a cell's group of one kind is shown.
 */
export function decideShown(
  rated: readonly Rated[],
  month: readonly Cell[],
): (by: Rated, cell: Cell) => boolean {
  const split = (cells: readonly Cell[], by: Rated) => [
    ...Map.groupBy(cells, (cell) => `${by} ${idOf(cell[by])}`),
  ];
  const shown = new Map(
    rated.flatMap((by) => split(month, by)).filter(([, cells]) => countOf(cells) >= ANSWERS_MIN),
  );
  const protect = (whole: readonly Cell[]): void => {
    for (const by of rated) {
      const within = split(whole, by).filter(([key, cells]) => shown.get(key)?.length === cells.length);
      const rest = countOf(whole) - countOf(within.flatMap(([, cells]) => cells));
      const [smallest] = within.toSorted((a, b) => countOf(a[1]) - countOf(b[1]) || a[0].localeCompare(b[0]));
      if (rest > 0 && rest < ANSWERS_MIN && smallest !== undefined) shown.delete(smallest[0]);
    }
  };
  // Withholding a group adds at least five answers to any other remainder, so one pass is enough.
  for (const whole of shown.values()) protect(whole);
  protect(month);
  return (by, cell) => shown.has(`${by} ${idOf(cell[by])}`);
}

export function figuresOf(kind: QuestionKind, rows: readonly Sums[]) {
  const total = (name: 'answers' | 'worth' | 'high'): number => sum(rows.map((row) => row[name]));
  const answers = total('answers');
  const isShown = answers >= ANSWERS_MIN && !rows.some(({ isWithheld }) => isWithheld);
  return {
    answers,
    average: isShown ? total('worth') / answers : null,
    satisfied: isShown && kind === 'rating' ? total('high') / answers : null,
  };
}

/**
 * Ranks by the average: a rating and a yes from the highest, and a number and a choice's score from the lowest. Equal
 * averages share a rank.
 * @param rows Each `party` is an ID or `ID^name`, or null if it is not known.
 */
export function rank(
  kind: QuestionKind,
  rows: readonly (Sums & { readonly party: string | null })[],
): Ranking['rows'] {
  const sign = kind === 'rating' || kind === 'yesNo' ? -1 : 1;
  const groups = [...Map.groupBy(rows, ({ party }) => idOf(party))].map(([id, own]) => {
    const names = own.map(({ party }) => party?.slice(id.length + 1) ?? '');
    // A source that lacks the name gives the ID in its place.
    const name = names.find((one) => one !== '' && one !== id) ?? names.find(Boolean) ?? '';
    const figures = figuresOf(kind, own);
    return {
      id,
      name,
      ...figures,
      order: id === '' || figures.average === null ? Infinity : sign * figures.average,
    };
  });
  const sorted = groups.toSorted(
    (a, b) => a.order - b.order || b.answers - a.answers || a.id.localeCompare(b.id),
  );
  return sorted.map(({ order, ...row }) => ({
    ...row,
    rank: order === Infinity ? null : sorted.findIndex((other) => other.order === order) + 1,
  }));
}
