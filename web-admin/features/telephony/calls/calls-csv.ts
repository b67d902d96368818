/** Exports CDRs as CSV (RFC 4180), with times in the hospital's time zone. */
import { buffer } from 'node:stream/consumers';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import {
  openSheet,
  timeCell,
  type Cell,
  type Column,
  type Pages,
  type SheetWriter,
} from '#cluster/tabular/sheet.js';

export const CSV_ROWS_MAX = 10_000;
const CUT =
  '已达导出上限，更早的通话未导出，请缩小日期范围。 Export limit reached; older calls are not included. Select a shorter date range.';

function columnsIn(zone: string): readonly Column<Cdr>[] {
  const time = (wallMs: number | null): Cell => timeCell(wallMs, zone);
  const seconds = (ms: number | null): Cell => (ms === null ? null : [Math.round(ms / 1000), 'seconds']);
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
    ['Emergency', ({ isEmergency }) => String(isEmergency)],
    ['Seat', ({ seat }) => seat],
    ['Agent', ({ agent }) => agent],
    ['Wait time (s)', ({ waitedMs }) => seconds(waitedMs)],
    ['Talk time (s)', ({ talkedMs }) => seconds(talkedMs)],
    ['Result', ({ diagnosis, endReason }) => diagnosis ?? endReason],
    ['Disposition', ({ disposition }) => disposition],
    ['Diverted from', ({ divertedFrom }) => (divertedFrom === '' ? 'withheld' : divertedFrom)],
    ['End time estimated', ({ isEndEstimated }) => String(isEndEstimated)],
  ];
}

/** Returns the file and the number of calls in it. A final line says so if the row limit was reached. */
export async function exportCalls(
  pages: AsyncIterable<readonly Cdr[]>,
  zone: string,
  writeCsv: SheetWriter,
): Promise<{ readonly file: Buffer; readonly count: number }> {
  let count = 0;
  async function* countPages(): Pages<Cdr> {
    for await (const page of pages) {
      count += page.length;
      yield page;
    }
    if (count >= CSV_ROWS_MAX) yield CUT;
  }
  const file = await buffer(writeCsv([await openSheet('Calls', columnsIn(zone), countPages())]));
  return { file, count };
}
