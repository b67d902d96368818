/** Exports CDRs as CSV (RFC 4180), with times in the hospital's time zone. */
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';

/** Spreadsheets treat text with these prefixes as a formula, and callers control their caller ID. */
const FORMULA = /^[=+\-@\t\r]/;
/** The byte order mark makes spreadsheets read the file as UTF-8. */
export const BOM = '\ufeff';

const CUT =
  '已达导出上限，更早的通话未导出，请缩小日期范围。 Export limit reached; older calls are not included. Select a shorter date range.';

function cell(value: string | number | boolean | null): string {
  const text = value === null ? '' : String(value);
  const safe = typeof value === 'string' && FORMULA.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

export function csvLine(cells: readonly Parameters<typeof cell>[0][]): string {
  return `${cells.map(cell).join(',')}\r\n`;
}

type Column = readonly [string, (call: Cdr) => string | number | boolean | null];

function columnsIn(zone: string): readonly Column[] {
  // Use one formatter for the whole file: creating one takes a hundred times as long as using it.
  const format = new Intl.DateTimeFormat('sv-SE', {
    timeZone: zone,
    dateStyle: 'short',
    timeStyle: 'medium',
  });
  /** Formats a time as `2026-11-27 08:30:00`. */
  const time = (wallMs: number | null): string | null => (wallMs === null ? null : format.format(wallMs));
  const seconds = (ms: number | null): number | null => (ms === null ? null : Math.round(ms / 1000));
  return [
    ['Call ID', ({ callId }) => callId],
    ['Node', ({ node }) => node],
    ['Direction', ({ direction }) => direction],
    ['Start time', ({ openedWallMs }) => time(openedWallMs)],
    ['Answer time', ({ answeredWallMs }) => time(answeredWallMs)],
    ['End time', ({ endedWallMs }) => time(endedWallMs)],
    ['Caller', ({ caller }) => caller],
    ['Called number', ({ dialled }) => dialled],
    ['Department', ({ department }) => department],
    ['Emergency', ({ isEmergency }) => isEmergency],
    ['Seat', ({ seat }) => seat],
    ['Agent', ({ agent }) => agent],
    ['Wait time (s)', ({ waitedMs }) => seconds(waitedMs)],
    ['Talk time (s)', ({ talkedMs }) => seconds(talkedMs)],
    ['Result', ({ endReason }) => endReason],
    ['Disposition', ({ disposition }) => disposition],
    ['Diverted from', ({ divertedFrom }) => (divertedFrom === '' ? 'withheld' : divertedFrom)],
    ['End time estimated', ({ isEndEstimated }) => isEndEstimated],
  ];
}

/** Builds the CSV page by page, because formatting all records at once would block other requests. */
export class CallsCsv {
  readonly #columns: readonly Column[];
  #text: string;
  #count = 0;

  constructor(zone: string) {
    this.#columns = columnsIn(zone);
    this.#text = BOM + csvLine(this.#columns.map(([name]) => name));
  }

  /** The number of calls added so far. */
  get count(): number {
    return this.#count;
  }

  add(calls: readonly Cdr[]): void {
    this.#text += calls.map((call) => csvLine(this.#columns.map(([, read]) => read(call)))).join('');
    this.#count += calls.length;
  }

  /**
   * Returns the CSV text.
   * @param isWhole False if older calls were omitted; a final line then says so.
   */
  end(isWhole: boolean): string {
    return isWhole ? this.#text : this.#text + csvLine([CUT]);
  }
}
