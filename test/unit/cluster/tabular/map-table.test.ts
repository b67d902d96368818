import Type from 'typebox';
import { decideLayout } from '#cluster/tabular/map-table.js';
import { cases } from '#test/support/cases.js';

const FORMAT = {
  schema: Type.Object({ number: Type.String() }),
  fields: { number: { title: { en: 'Number', zh: '号码' } } },
};

cases(
  'the last row of a list',
  (row: string) => {
    const rows = ['号码|姓名', '13911113001|测甲', row].map((text, at) => ({
      line: at + 1,
      cells: text.split('|'),
    }));
    const { entries, totalLines } = decideLayout([{ name: '', rows, hiddenRows: 0 }], FORMAT);
    return [entries.length, totalLines];
  },
  [
    ...[
      '合计：2人',
      '合  计|2',
      '|总计|2人|-',
      '共 2 条记录',
      '以上共计6人',
      '以上合计：6',
      '小计（2人）',
      'Total: 2 patients',
      '制表人：王芳|打印时间：2027-01-05',
    ].map((row) => [`is left out as ${row}`, row, [1, [3]]] as const),
    ...['13911113002|合计', '合计|测乙', '合计13911113002', '|测乙', '8001|', 'Total Care|8001'].map(
      (row) => [`is an entry as ${row}`, row, [2, []]] as const,
    ),
  ],
);
