/** What the importer says about a file, a column or a cell. */
import { defineHints } from '../base/text-table.js';

export const importHints = defineHints('import', {
  importFile: {
    en: 'Choose an .xlsx or .csv file of at most 8 MB.',
    zh: '请选择 .xlsx 或 .csv 文件，最大 8 MB。',
  },
  unreadableFile: {
    en: 'This file is damaged, or of another type. Open it in Excel or WPS, and save it as .xlsx.',
    zh: '文件已损坏或格式不受支持。请用 Excel 或 WPS 打开，另存为 .xlsx 文件。',
  },
  binaryWorkbook: {
    en: 'This is an .xls or .et file, or it has a password. Save it as .xlsx without a password.',
    zh: '这是 .xls、.et 文件或已加密的文件。请另存为不带密码的 .xlsx 文件。',
  },
  oversizedFile: {
    en: 'This file holds too much. Copy only the rows and columns that you need into a new file.',
    zh: '文件内容过多。请只把需要的行和列复制到新文件中。',
  },
  openQuote: {
    en: 'A quotation mark in row {line} is not closed. Remove it, or save the file as .xlsx.',
    zh: '第 {line} 行的引号不成对。请删除该引号，或另存为 .xlsx 文件。',
  },
  rowCount: {
    en: 'The sheet must have 1 to {max} rows below its headings.',
    zh: '表头下方须有 1 至 {max} 行数据。',
  },
  missingColumn: {
    en: 'This column is required. Choose the column of your file that has it, or add one.',
    zh: '缺少此必填列。请指定文件中对应的列，或在文件中添加。',
  },
  unclearColumn: {
    en: 'What the column “{name}” holds is not certain. Choose its field, or leave it out.',
    zh: '无法确定“{name}”列的含义。请选择对应项，或不导入该列。',
  },
  repeatedColumn: {
    en: 'Several columns are imported as this one. Keep one of them.',
    zh: '有多列对应此项，请只保留一列。',
  },
  surplusCells: {
    en: 'This row has more cells than there are headings. Put text with a comma in quotation marks.',
    zh: '此行的单元格比表头多。含逗号的内容请加上英文双引号。',
  },
  emptyCell: { en: 'Fill in this cell.', zh: '此项必填，请补充。' },
  longCell: { en: 'Shorten this cell.', zh: '此单元格内容过长，请缩短。' },
  formulaError: {
    en: 'The formula in this cell has no result. Enter the value itself.',
    zh: '此单元格的公式没有有效结果，请直接填写内容。',
  },
  roundedNumber: {
    en: 'The spreadsheet has rounded this number. Format the column as text, and enter it again.',
    zh: '该数字已被表格软件舍入。请将此列设为“文本”格式后重新填写。',
  },
  yesOrNo: { en: 'Enter yes or no.', zh: '请填写“是”或“否”。' },
  unknownName: { en: '“{name}” is not one of the choices.', zh: '“{name}”不在可选范围内。' },
  ambiguousName: {
    en: 'Several are called “{name}”. Enter one of these IDs instead: {ids}',
    zh: '有多项名为“{name}”，请改填以下编号之一：{ids}',
  },
  repeatedCell: {
    en: 'Row {line} has the same value. Change or remove one of them.',
    zh: '与第 {line} 行重复，请修改或删除其中一行。',
  },
  headingRow: {
    en: 'Enter the number of the row with the headings, or 0 if there is none.',
    zh: '请填写表头所在的行号，没有表头时填 0。',
  },
  columnMapping: {
    en: 'List a field for each column of the file, or an empty text to leave it out.',
    zh: '请为文件的每一列指定对应项，不导入的列留空。',
  },
  previewDigest: { en: 'Give the digest of the preview that you accept.', zh: '请提供所确认预览的摘要。' },
});
