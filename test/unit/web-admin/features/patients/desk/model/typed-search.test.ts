import { parseSearch } from '#web-admin/features/patients/desk/model/typed-search.js';
import { cases } from '#test/support/cases.js';

/** A Monday. */
const TODAY = '2027-01-04';

cases<readonly [string, (readonly string[])?]>(
  "the desk's search, as words|day|campus",
  ([typed, campuses = ['本部', '东院区']]) => {
    const { words, day, campus } = parseSearch(typed, TODAY, campuses);
    return [words, day, campus].join('|');
  },
  [
    ['reads a campus', ['东院区 xnk'], 'xnk||东院区'],
    ['reads its short name', ['xnk 东院'], 'xnk||东院区'],
    ['leaves a campus out until the campuses are known', ['东院区 xnk', []], 'xnk||'],
    ['keeps an unknown campus, which then finds nothing', ['西院区 xnk'], '西院区 xnk||'],
    ['reads a day in words', ['xnk 明天'], 'xnk|2027-01-05|'],
    ['needs no spaces around pinyin', ['本部xnk下周三'], 'xnk|2027-01-13|本部'],
    ['reads a day in digits', ['ｘｎｋ　０３１２'], 'xnk|2027-03-12|'],
    ["takes no doctor's name for a day", ['周一鸣'], '周一鸣||'],
  ],
);
