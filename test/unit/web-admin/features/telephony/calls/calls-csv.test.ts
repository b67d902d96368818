import { Readable } from 'node:stream';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { CSV_ROWS_MAX, exportCalls } from '#web-admin/features/telephony/calls/calls-csv.js';
import { assert, spec } from '#test/support/spec.js';

const CALL: Cdr = {
  callId: 'c1',
  node: 'a',
  generation: 1,
  direction: 'inbound',
  caller: '139',
  dialled: '010',
  department: 'reception',
  priority: 0,
  isEmergency: false,
  openedWallMs: 1_800_000_000_000,
  answeredWallMs: null,
  isEndEstimated: false,
  divertedFrom: null,
  endedWallMs: null,
  waitedMs: 1499,
  talkedMs: null,
  seat: null,
  agent: null,
  endReason: null,
  mos: null,
  recording: null,
  disposition: null,
};

async function renderCsv(calls: readonly Cdr[], zone: string): Promise<string> {
  return (await exportCalls(Readable.from([calls]), zone, writeCsv)).file.toString();
}

const rowOf = async (call: Partial<Cdr>): Promise<string> =>
  (await renderCsv([{ ...CALL, ...call }], 'Asia/Shanghai')).split('\r\n')[1] ?? '';

spec('CDR CSV export', (it) => {
  it("uses the hospital's time zone and whole seconds", async () => {
    assert.is(await rowOf({}), 'c1,a,inbound,2027-01-15 16:00:00,,,139,010,reception,false,,,1,,,,,false');
  });

  it('starts with a byte order mark and the column names, and notes truncation', async () => {
    assert.match(await renderCsv([], 'UTC'), /^\ufeffCall ID,Node,Direction,Start time,/);
    assert.match(
      await renderCsv(
        Array.from({ length: CSV_ROWS_MAX }, () => CALL),
        'UTC',
      ),
      /older calls are not included\. Select a shorter date range\.\r\n$/,
    );
  });

  it('neutralises spreadsheet formulas in the caller ID', async () => {
    for (const caller of ['=1+1', '+8613900000000', '-1', '@x', '\tx'])
      assert.ok((await rowOf({ caller })).includes(`'${caller}`), caller);
  });

  it('quotes commas, quotation marks and line breaks', async () => {
    const text = await renderCsv([{ ...CALL, disposition: 'a,"b"\nc' }], 'UTC');
    assert.ok(text.includes('"a,""b""\nc"'));
  });
});
