import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { CallsCsv } from '#web-admin/features/telephony/calls/calls-csv.js';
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

function renderCsv(calls: readonly Cdr[], zone: string, isWhole = true): string {
  const csv = new CallsCsv(zone);
  csv.add(calls);
  return csv.end(isWhole);
}

const rowOf = (call: Partial<Cdr>): string =>
  renderCsv([{ ...CALL, ...call }], 'Asia/Shanghai').split('\r\n')[1] ?? '';

spec('CDR CSV export', (it) => {
  it("uses the hospital's time zone and whole seconds", () => {
    assert.is(rowOf({}), 'c1,a,inbound,2027-01-15 16:00:00,,,139,010,reception,false,,,1,,,,,false');
  });

  it('starts with a byte order mark and the column names, and notes truncation', () => {
    assert.match(renderCsv([], 'UTC'), /^\ufeffCall ID,Node,Direction,Start time,/);
    assert.match(
      renderCsv([CALL], 'UTC', false),
      /older calls are not included\. Select a shorter date range\.\r\n$/,
    );
  });

  it('creates the expensive time zone formatter only once per file', (t) => {
    const { DateTimeFormat } = Intl;
    let made = 0;
    Intl.DateTimeFormat = new Proxy(DateTimeFormat, {
      construct: (target, words: ConstructorParameters<typeof DateTimeFormat>) => {
        made += 1;
        return new target(...words);
      },
    });
    t.defer(() => {
      Intl.DateTimeFormat = DateTimeFormat;
    });
    renderCsv([CALL, CALL, CALL], 'Asia/Shanghai');
    assert.is(made, 1);
  });

  it('neutralises spreadsheet formulas in the caller ID', () => {
    for (const caller of ['=1+1', '+8613900000000', '-1', '@x', '\tx'])
      assert.ok(rowOf({ caller }).includes(`'${caller}`), caller);
  });

  it('quotes commas, quotation marks and line breaks', () => {
    const text = renderCsv([{ ...CALL, disposition: 'a,"b"\nc' }], 'UTC');
    assert.ok(text.includes('"a,""b""\nc"'));
  });
});
