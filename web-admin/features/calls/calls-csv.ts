/** Records of calls for a spreadsheet (RFC 4180), times in the hospital's zone. */
import type { CallRecord } from '../../../cluster/store/cdr/cdr-read-port.js';

/** Spreadsheets take what begins so for a formula, and a caller decides what his number is. */
const FORMULA = /^[=+\-@\t\r]/;
/** A number of the world is none: it is kept as a text all the same. */
const BOM = '\ufeff';

const CUT =
  '已达导出上限，更早的通话未导出，请缩小日期范围。 Export limit reached; older calls are not included. Select a shorter date range.';

function cell(value: string | number | boolean | null): string {
  const text = value === null ? '' : String(value);
  const safe = typeof value === 'string' && FORMULA.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

function line(cells: readonly Parameters<typeof cell>[0][]): string {
  return `${cells.map(cell).join(',')}\r\n`;
}

type Column = readonly [string, (call: CallRecord) => string | number | boolean | null];

function columnsIn(zone: string): readonly Column[] {
  // One for the whole file: to make one takes a hundred times as long as to use it.
  const format = new Intl.DateTimeFormat('sv-SE', {
    timeZone: zone,
    dateStyle: 'short',
    timeStyle: 'medium',
  });
  /** `2026-11-27 08:30:00` */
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
    ['Agent', ({ callTaker }) => callTaker],
    ['Wait time (s)', ({ waitedMs }) => seconds(waitedMs)],
    ['Talk time (s)', ({ talkedMs }) => seconds(talkedMs)],
    ['Result', ({ endReason }) => endReason],
    ['Disposition', ({ disposition }) => disposition],
  ];
}

/** Made page by page, as the records come: all at once would keep everybody else waiting. */
export class CallsCsv {
  readonly #columns: readonly Column[];
  #text: string;
  #count = 0;

  constructor(zone: string) {
    this.#columns = columnsIn(zone);
    this.#text = BOM + line(this.#columns.map(([name]) => name));
  }

  /** Of calls. */
  get count(): number {
    return this.#count;
  }

  add(calls: readonly CallRecord[]): void {
    this.#text += calls.map((call) => line(this.#columns.map(([, read]) => read(call)))).join('');
    this.#count += calls.length;
  }

  /** @param isWhole false: there are older calls, and the last line says so */
  end(isWhole: boolean): string {
    return isWhole ? this.#text : this.#text + line([CUT]);
  }
}
