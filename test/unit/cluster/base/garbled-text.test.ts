import iconv from 'iconv-lite';
import { isGarbled } from '#cluster/base/garbled-text.js';
import { cases } from '#test/support/cases.js';

const garble = (text: string, stored = 'gbk', read = 'win1252'): string =>
  iconv.decode(iconv.encode(text, stored), read);

cases('a text', (text: string) => isGarbled(text), [
  ['is garbled as GBK in latin1', '²â¼×', true],
  ['is garbled with replacement characters read as GBK', '三锟斤拷', true],
  ['is garbled as question marks', '??', true],
  ['is garbled with second bytes in ASCII', garble('葉珅', 'gbk', 'latin1'), true],
  ['is garbled as one character', garble('男'), true],
  ['is garbled after capitals', garble('CT室'), true],
  ['is garbled beside Chinese', `${garble('陈明')}医生`, true],
  ['is garbled as UTF-8 in latin1', garble('王珅', 'utf8'), true],
  ['is garbled with a replacement character', '测\uFFFD', true],
  ['is garbled as UTF-8 in GBK', '涓夋ゼ', true],
  ['is garbled as UTF-8 in GBK with Chinese characters only', '蹇冨唴浜屽尯', true],
  ...['心内科', '王医生', '门诊楼302', 'CT检查室'].map(
    (text) => [`${text} is garbled as UTF-8 in GBK`, garble(text, 'utf8', 'gbk'), true] as const,
  ),
  ...[
    '鐘峰华',
    '鐘峰华医生',
    '甯峰，',
    '濮峰喆',
    '璩锋玥',
    '閻峰華',
    '王涓涓',
    '涓涓',
    '葉珅堃',
    'José Müller',
    'Conceição',
    'MÜLLER',
    '37°C',
    '5µg',
    '××',
    '——',
    '阿依·买买提',
    '画“×”处',
    '王?',
    '?',
    '??号',
    '几楼??',
  ].map((text) => [`${text} is not garbled`, text, false] as const),
]);
