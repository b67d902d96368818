import { findKind, readMark, worstOf } from '#appliance/business/patients/connectors/report-marks.js';
import { cases } from '#test/support/cases.js';

const padded = (code: string): readonly string[] => [`x${code}`, `${code}x`];

function listMisread([table, mark, codes]: readonly [Parameters<typeof readMark>[0], string, string]) {
  const isRead = (code: string): boolean =>
    readMark(table, [code]) === mark && padded(code).every((other) => readMark(table, [other]) === 'unknown');
  return codes.split(' ').filter((code) => !isRead(code));
}

cases('the codes of a mark, and no longer word,', listMisread, [
  ['are critical', ['interpretation', 'yes', 'HH LL AA HU LU < > ↑↑ ↓↓ 危急 危急值 hh ＨＨ'], []],
  [
    'are not critical',
    ['interpretation', 'no', 'N H L A S R I ↑ ↓ NEG POS ND DET NR 正常 高 偏低 阴性 阳性'],
    [],
  ],
  [
    'are sensitive',
    ['confidentiality', 'yes', 'R V AID HIV PSY ETH STD SDV SEX GDIS EMP UWM VIP NOPAT PHY TBOO'],
    [],
  ],
  ['are not sensitive', ['confidentiality', 'no', 'U N L M'], []],
  ['say yes', ['flag', 'yes', '是 Y yes TRUE'], []],
  ['say no', ['flag', 'no', '否 N no False'], []],
  ['are no digits', ['flag', 'unknown', '0 1'], []],
]);

cases('several flags of a value', (codes: readonly string[]) => readMark('interpretation', codes), [
  ['are empty if they are blank', ['', ' '], 'empty'],
  ['are critical if one is', ['N', '?', 'HH'], 'yes'],
  ['are unknown if one is', ['N', '?'], 'unknown'],
  ['are not critical if each says so', ['N', ' H ', ''], 'no'],
]);

cases('the mark of several parts', worstOf, [
  ['is yes before all', ['no', 'empty', 'unknown', 'yes'], 'yes'],
  ['is unknown before empty', ['no', 'empty', 'unknown'], 'unknown'],
  ['is empty before no', ['no', 'empty'], 'empty'],
  ['is no only if each says so', ['no', 'no'], 'no'],
  ['is empty without parts', [], 'empty'],
]);

cases(
  'the kind of a report',
  (codes: string) => [
    ...new Set(codes.split(' ').map((code) => findKind(code.replaceAll('_', ' ').split('+')))),
  ],
  [
    ['is pathology, also beside LAB', 'SP CP PAT LP7839-6 Pathology 病理 LAB+SP', ['pathology']],
    [
      'is imaging',
      'RAD RX CT NMR NMS XRC CUS OUS RUS VUS LP29684-5 imaging 影像 放射 超声 LAB+CT',
      ['imaging'],
    ],
    ['is functional', 'EC EN PF AU functional 功能检查 心电', ['functional']],
    [
      'is laboratory',
      'LAB CH HM BG BLB IMM MB MCB MYC SR TX VR laboratory 检验 化验 _lab_ OTH+CH',
      ['laboratory'],
    ],
    ['is not guessed', ['OTH', ...['SP', 'CT', 'EC', 'LAB'].flatMap(padded)].join(' '), [undefined]],
  ],
);
