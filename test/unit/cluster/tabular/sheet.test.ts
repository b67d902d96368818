import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { unzipSync } from 'fflate';
import Type from 'typebox';
import { decodeText } from '#cluster/base/decode-text.js';
import { readCsv } from '#cluster/tabular/read-csv.js';
import { openSheet, type Column } from '#cluster/tabular/sheet.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { writeXlsx } from '#cluster/tabular/write-xlsx.js';
import { assert, spec } from '#test/support/spec.js';

const Entry = Type.Object({ name: Type.String(), count: Type.Integer() });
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
    const { rows } = await readCsv(decodeText(await fileOf(writeCsv, [entries])), Entry);
    assert.equal(
      rows.map(({ value }) => value),
      entries,
    );
  });

  it('reads GB18030 and reports problems by line', async () => {
    const file = Buffer.from('name,count\n\xd5\xc5,1\nb,many\n', 'latin1');
    const { rows, problems } = await readCsv(decodeText(file), Entry);
    assert.equal(rows, [{ line: 2, value: { name: '张', count: 1 } }]);
    assert.equal(
      problems.map(({ line, column }) => [line, column]),
      [[3, 'count']],
    );
  });
});
