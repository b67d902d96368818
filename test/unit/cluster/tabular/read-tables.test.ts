import { readFileSync } from 'node:fs';
import { stringify } from 'csv-stringify/sync';
import { zipSync } from 'fflate';
import iconv from 'iconv-lite';
import { isOperatingError } from '#cluster/base/errors.js';
import { readTables } from '#cluster/tabular/read-tables.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const SAMPLE = readFileSync(`${projectRoot}/test/support/tabular/recipients.xlsx`);

const read = (file: string | Buffer) => readTables(Buffer.from(file).toString('base64'));
const cellsOf = (file: string | Buffer) => read(file).flatMap(({ rows }) => rows.map(({ cells }) => cells));
const text = (content: string): string => `<c t="inlineStr"><is><t>${content}</t></is></c>`;

function refusalOf(file: string | Buffer): string {
  try {
    read(file);
    return 'accepted';
  } catch (error) {
    if (!isOperatingError(error, 'PANEL_BAD_REQUEST')) throw error;
    return JSON.stringify(error.details['problems']);
  }
}

function workbook(sheet: string, { strings = '', styles = '<styleSheet/>', book = '' } = {}): Buffer {
  const files = {
    'xl/workbook.xml': `<workbook>${book}<sheet name="名单" r:id="worksheet"/></workbook>`,
    'xl/_rels/workbook.xml.rels': ['worksheet', 'sharedStrings', 'styles']
      .map((part) => `<Relationship Id="${part}" Type="t/${part}" Target="/xl/${part}.xml"/>`)
      .join(''),
    'xl/worksheet.xml': sheet,
    'xl\\SharedStrings.xml': strings,
    'xl/styles.xml': styles,
  };
  const entries = Object.entries(files).map(([path, xml]) => [path, Buffer.from(xml)] as const);
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 1 }));
}

spec('an uploaded CSV file', (it) => {
  it('is read in each encoding and with each delimiter that Excel and WPS save', () => {
    const rows = [
      ['姓名', '科室', '电话'],
      ['王珅', '', '010'],
    ];
    for (const [encoding, addBOM] of [
      ['gbk', false],
      ['utf8', false],
      ['utf8', true],
      ['utf16le', true],
    ] as const)
      for (const delimiter of ',;\t')
        for (const end of ['\r\n', '\n', '\r']) {
          const file = rows.map((row) => row.join(delimiter) + end).join('');
          assert.equal(cellsOf(iconv.encode(file, encoding, { addBOM })), rows);
        }
  });

  it('numbers its rows as a spreadsheet does, and drops what protects a number', () => {
    assert.equal(read('sep=,\n"a\nb", "c,d"\n\n,,\n="010",139\t,5" screen')[0]?.rows, [
      { line: 1, cells: ['a\nb', 'c,d'] },
      { line: 4, cells: ['010', '139', '5" screen'] },
    ]);
    assert.match(refusalOf('a\nb\n"c\nd\n'), 'in row 3');
    assert.match(refusalOf('a\n"b\nc\n"d\n'), 'in row 2');
  });

  it('gives back any cells that another writer has quoted', (t) => {
    const cell = (): string =>
      Array.from({ length: 4 }, () => t.rng.pick(['', '"', ',', '\n', ' ', '王']))
        .join('')
        .trim();
    const rows = Array.from({ length: 500 }, () => [cell(), 'a', cell()]);
    assert.equal(cellsOf(stringify(rows)), rows);
  });
});

spec('an uploaded workbook', (it) => {
  it('is read as openpyxl writes it', () => {
    assert.equal(cellsOf(SAMPLE)[1], ['13911113001', '测甲', '2099-01-02', '09:30']);
  });

  it('gives dates, times and numbers as they are shown', () => {
    const styles = `<numFmts><numFmt numFmtId="176" formatCode="0_);[Red]\\(0\\)"/><numFmt numFmtId="177" formatCode="000000"/></numFmts>
      <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs>
      <cellXfs>${[0, 58, 32, 176, 177].map((id) => `<xf numFmtId="${id}"/>`).join('')}</cellXfs>`;
    const cells = [
      [0, '1.3911113001E10', '13911113001'],
      [0, '8100.9999999999991', '8101'],
      [0, '110101199003070000', '1.10101E+17'],
      [1, '46389', '2027-01-02'],
      [1, '46389.395833333299', '2027-01-02 09:30'],
      [2, '0.395833333333333', '09:30'],
      [3, '8101', '8101'],
      [4, '42', '000042'],
    ] as const;
    const row = `<row>${cells.map(([style, value]) => `<c s="${style}"><v>${value}</v></c>`).join('')}</row>`;
    assert.equal(cellsOf(workbook(row, { styles })), [cells.map(([, , shown]) => shown)]);
    assert.is(cellsOf(workbook(row, { styles, book: '<workbookPr date1904="1"/>' }))[0]?.[3], '2031-01-03');
  });

  it('joins rich text, and gives the saved results of formulas', () => {
    const strings = '<si><r><t>总</t></r><r><t>机_x0026_&amp;</t></r><rPh><t>zong</t></rPh></si>';
    const row =
      '<x:row><x:c r="B1" t="s"><x:v>0</x:v></x:c><c><f>1+1</f><v>2</v></c><c><f>A1</f><v/></c></x:row>';
    assert.equal(cellsOf(workbook(row, { strings })), [['', '总机&&', '2', '#N/A']]);
  });

  it('gives the text of an inline string that has a value too', () => {
    const cells = [
      '<v>1.0</v><is><t>1.</t></is>',
      '<is><r><t>0</t></r><r><t>10</t></r></is><v>10</v>',
      '<v>2</v>',
    ];
    const row = `<row>${cells.map((cell) => `<c t="inlineStr">${cell}</c>`).join('')}</row>`;
    assert.equal(cellsOf(workbook(row)), [['1.', '010', '2']]);
  });

  it('leaves out hidden sheets and filtered rows, and fills merged cells', () => {
    const sheet = `<row r="2" hidden="1">${text('总机')}</row><row r="3"><c/>${text('b')}</row><mergeCell ref="A2:A9"/>`;
    assert.equal(read(workbook(sheet, { book: '<sheet name="x" state="veryHidden" r:id="worksheet"/>' })), [
      { name: '名单', rows: [{ line: 3, cells: ['总机', 'b'] }], hiddenRows: 1 },
    ]);
  });
});

spec('a hostile or foreign file', { deadlineMs: 60_000 }, (it) => {
  it('is refused with the way to convert it', () => {
    assert.match(refusalOf(Buffer.from('d0cf11e0a1b11ae1', 'hex')), 'without a password');
    for (const file of ['<html><table>', '%PDF-1.7', 'MZ\0', Buffer.from(zipSync({ a: new Uint8Array(1) }))])
      assert.match(refusalOf(file), 'save it as .xlsx');
  });

  it('cannot multiply its size', () => {
    const bomb = workbook(`<a>${' '.repeat(1021)}</a>`.repeat(50_000));
    // The central directory claims one byte.
    bomb.writeUInt32LE(1, bomb.lastIndexOf('xl/worksheet.xml') - 22);
    const files = {
      bomb,
      sharedString: workbook('<row><c t="s"><v>0</v></c></row>'.repeat(800), {
        strings: `<si><t>${'a'.repeat(30_000)}</t></si>`,
      }),
      gaps: workbook('<row><c r="IV1"><v>1</v></c></row>'.repeat(7000)),
      merge: workbook(`<row>${text('a')}</row><mergeCell ref="A1:A9999999"/>`),
      tag: workbook(`<row ${'a="" '.repeat(300_000)}/>`),
      sheets: workbook('', { book: '<sheet r:id="worksheet"/>'.repeat(200) }),
      commas: ','.repeat(2_000_000),
      lines: '\n'.repeat(200_001),
    };
    for (const [name, file] of Object.entries(files)) assert.match(refusalOf(file), 'holds too much', name);
    assert.match(refusalOf(workbook('<a>'.repeat(100))), 'damaged');
  });

  it('cannot define entities', () => {
    const doctype = '<!DOCTYPE a [<!ENTITY x SYSTEM "file:///etc/passwd"><!ENTITY y "z">]>';
    assert.equal(cellsOf(workbook(`${doctype}<row>${text('&x;&y;')}</row>`)), [['&x;&y;']]);
  });

  it('is refused, or read unchanged, wherever it is damaged', () => {
    const whole = cellsOf(SAMPLE);
    for (let at = 4; at < SAMPLE.length; at += 7) {
      const file = Buffer.from(SAMPLE);
      file[at]! ^= 0x11;
      for (const damaged of [file, SAMPLE.subarray(0, at)])
        if (refusalOf(damaged) === 'accepted') assert.equal(cellsOf(damaged), whole, `byte ${at}`);
    }
  });
});
