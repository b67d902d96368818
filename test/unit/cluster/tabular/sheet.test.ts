import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { unzipSync } from 'fflate';
import { readTables } from '#cluster/tabular/read-tables.js';
import { openSheet, type Column } from '#cluster/tabular/sheet.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { writeXlsx } from '#cluster/tabular/write-xlsx.js';
import { assert, spec } from '#test/support/spec.js';

const COLUMNS: readonly Column<{ name: string | null; count: number }>[] = [
  ['name', ({ name }) => name],
  ['count', ({ count }) => [count, 'count']],
];
const PAGES = [[{ name: '=1+1', count: -1 }], [{ name: null, count: 2 }], [], 'cut'];

async function fileOf(write: typeof writeCsv, pages: readonly unknown[]): Promise<Buffer> {
  return buffer(write([await openSheet('Entries', COLUMNS, Readable.from(pages))]));
}

spec('tabular files', (it) => {
  it('writes every page as CSV, and escapes formulas but not negative numbers', async () => {
    assert.is(String(await fileOf(writeCsv, PAGES)), "\ufeffname,count\r\n'=1+1,-1\r\n,2\r\ncut\r\n");
  });

  it('writes the same columns as XLSX, with formulas as text', async () => {
    const { 'xl/worksheets/sheet1.xml': xml } = unzipSync(await fileOf(writeXlsx, PAGES));
    assert.match(new TextDecoder().decode(xml), /<t>=1\+1<\/t>.*<v>-1<\/v>.*<row><c\/>.*<t>cut<\/t>/);
  });

  it('reads back what it wrote', async () => {
    const entries = ['张三', 'a\nb', 'a,"b"'].map((name, count) => ({ name, count }));
    for (const write of [writeCsv, writeXlsx]) {
      const [table] = readTables((await fileOf(write, [entries])).toString('base64'));
      assert.equal(
        table?.rows.slice(1).map(({ cells: [name, count] }) => ({ name, count: Number(count) })),
        entries,
      );
    }
  });
});
