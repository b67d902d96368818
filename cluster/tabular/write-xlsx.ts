/**
 * Streams sheets as an XLSX workbook (ECMA-376 part 1). The spreadsheet libraries build a workbook in memory in one
 * synchronous step, which would stall the panel for a long list of contacts.
 *
 * Text is always written as an inline string, so no cell can become a formula.
 */
import { Zip, ZipDeflate } from 'fflate';
import { DAY_MS } from '../base/durations.js';
import type { Cell, Rows, Sheet } from './sheet.js';

const XML = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>';
const SCHEMAS = 'http://schemas.openxmlformats.org';
const MAIN = `xmlns="${SCHEMAS}/spreadsheetml/2006/main"`;
const RELATIONSHIPS = `${SCHEMAS}/officeDocument/2006/relationships`;
const TYPES = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
/** The serial number of 1970-01-01. */
const UNIX_EPOCH_DAY = 25_569;
const FIRST_CUSTOM_FORMAT = 164;
/** The cell styles are the default, the header and then these formats. */
const FORMATS = {
  count: '0',
  percent: '0.0%',
  seconds: '0.0&quot; s&quot;',
  hours: '0.0&quot; h&quot;',
  score: '0.00',
  day: 'yyyy\\-mm\\-dd',
  time: 'yyyy\\-mm\\-dd\\ hh:mm:ss',
  text: '@',
  level: '0.0%',
} as const;
const UNITS = Object.keys(FORMATS);
const HEADER_STYLE = 1;
const WIDTH = { min: 12, max: 110, time: 20 } as const;

/** Also removes the characters that XML does not allow. */
function escape(text: string): string {
  return text
    .replace(/[^\t\n\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '')
    .replace(/[&<>"]/g, (character) => `&#${String(character.charCodeAt(0))};`);
}

function cellXml(cell: Cell, textStyle: number): string {
  if (cell === null || cell === '') return '<c/>';
  if (typeof cell === 'string')
    return `<c s="${String(textStyle)}" t="inlineStr"><is><t>${escape(cell)}</t></is></c>`;
  const [value, unit] = cell;
  if (value === undefined) return '<c/>';
  const number =
    unit === 'day' || unit === 'time'
      ? UNIX_EPOCH_DAY + value / DAY_MS
      : unit === 'percent' || unit === 'level'
        ? value / 100
        : value;
  return `<c s="${String(HEADER_STYLE + 1 + UNITS.indexOf(unit))}"><v>${String(number)}</v></c>`;
}

function rowsXml(rows: Rows, textStyle = 0): string {
  return rows.map((row) => `<row>${row.map((cell) => cellXml(cell, textStyle)).join('')}</row>`).join('');
}

/** A Chinese character is twice as wide as a digit. */
function widthOf(cell: Cell = ''): number {
  if (typeof cell !== 'string') return cell?.[1] === 'time' ? WIDTH.time : 0;
  return Math.min(WIDTH.max, 2 + (cell.length + Buffer.byteLength(cell)) / 2);
}

async function* sheetXml({ header, rows, more }: Sheet): AsyncGenerator<string> {
  // What is typed into an empty sheet, such as the template of an import, keeps its leading zeros and all its digits.
  const style = rows.length === 0 ? ` style="${String(HEADER_STYLE + 1 + UNITS.indexOf('text'))}"` : '';
  const columns = header.map((title, at) => {
    const width = Math.max(WIDTH.min, widthOf(title), ...rows.map((row) => widthOf(row[at])));
    return `<col min="${String(at + 1)}" max="${String(at + 1)}" width="${String(width)}" customWidth="1"${style}/>`;
  });
  const frozen = '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>';
  yield `${XML}<worksheet ${MAIN}><sheetViews><sheetView workbookViewId="0">${frozen}</sheetView></sheetViews>`;
  yield `<cols>${columns.join('')}</cols><sheetData>${rowsXml([header], HEADER_STYLE)}${rowsXml(rows)}`;
  for await (const page of more ?? []) yield rowsXml(page);
  yield '</sheetData></worksheet>';
}

function stylesXml(): string {
  const list = (tag: string, items: readonly string[]): string =>
    `<${tag} count="${String(items.length)}">${items.join('')}</${tag}>`;
  const idOf = (at: number): string => `numFmtId="${String(FIRST_CUSTOM_FORMAT + at)}"`;
  const font = '<sz val="11"/><name val="Calibri"/></font>';
  const parts = [
    list(
      'numFmts',
      Object.values(FORMATS).map((code, at) => `<numFmt ${idOf(at)} formatCode="${code}"/>`),
    ),
    list('fonts', [`<font>${font}`, `<font><b/>${font}`]),
    list(
      'fills',
      ['none', 'gray125'].map((pattern) => `<fill><patternFill patternType="${pattern}"/></fill>`),
    ),
    list('borders', ['<border/>']),
    list('cellStyleXfs', ['<xf/>']),
    list('cellXfs', [
      '<xf/>',
      '<xf fontId="1" applyFont="1"/>',
      ...UNITS.map((_, at) => `<xf ${idOf(at)} applyNumberFormat="1"/>`),
    ]),
  ];
  return `${XML}<styleSheet ${MAIN}>${parts.join('')}</styleSheet>`;
}

function relationshipsXml(targets: readonly (readonly [type: string, path: string])[]): string {
  const items = targets.map(
    ([type, path], at) =>
      `<Relationship Id="r${String(at + 1)}" Type="${RELATIONSHIPS}/${type}" Target="${path}"/>`,
  );
  return `${XML}<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${items.join('')}</Relationships>`;
}

function listFiles(
  sheets: readonly Sheet[],
): readonly (readonly [string, Iterable<string> | AsyncIterable<string>])[] {
  const pathOf = (at: number): string => `worksheets/sheet${String(at + 1)}.xml`;
  const parts = [
    ...sheets.map((_, at) => ['worksheet', pathOf(at)] as const),
    ['styles', 'styles.xml'] as const,
  ];
  const types = [['sheet.main', 'workbook.xml'] as const, ...parts].map(
    ([type, path]) => `<Override PartName="/xl/${path}" ContentType="${TYPES}.${type}+xml"/>`,
  );
  const names = sheets.map(
    ({ title }, at) =>
      `<sheet name="${escape(title)}" sheetId="${String(at + 1)}" r:id="r${String(at + 1)}"/>`,
  );
  const defaults =
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>';
  return [
    [
      '[Content_Types].xml',
      [`${XML}<Types xmlns="${SCHEMAS}/package/2006/content-types">${defaults}${types.join('')}</Types>`],
    ],
    ['_rels/.rels', [relationshipsXml([['officeDocument', 'xl/workbook.xml']])]],
    [
      'xl/workbook.xml',
      [`${XML}<workbook ${MAIN} xmlns:r="${RELATIONSHIPS}"><sheets>${names.join('')}</sheets></workbook>`],
    ],
    ['xl/_rels/workbook.xml.rels', [relationshipsXml(parts)]],
    ['xl/styles.xml', [stylesXml()]],
    ...sheets.map((sheet, at) => [`xl/${pathOf(at)}`, sheetXml(sheet)] as const),
  ];
}

/** A sheet's title must have at most 31 characters. */
export async function* writeXlsx(sheets: readonly Sheet[]): AsyncGenerator<Uint8Array> {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    chunks.push(chunk);
  });
  for (const [path, texts] of listFiles(sheets)) {
    const file = new ZipDeflate(path, { level: 1 });
    zip.add(file);
    for await (const text of texts) {
      file.push(Buffer.from(text));
      yield* chunks.splice(0);
    }
    file.push(new Uint8Array(), true);
  }
  zip.end();
  yield* chunks;
}
