/**
 * Finds the days and times in a text, as patients say them. A week starts on Monday. A day without a week, month or year is
 * the next one that fits. docs/developer/assistant.md says why this is not a library.
 */
import { addDays, isDay, listDays, weekdayOf } from '../../../base/calendar.js';
import { CHINESE_DIGITS } from '../../speech/model/spoken-numbers.js';
import { anyOf, anyWord, pattern, type Span } from './patterns.js';
import type { When } from './understanding.js';

/** What one expression says. `resolveTime` makes days of `week` and `weekday`. */
export interface TimeParts extends When {
  /** 0 is this week, and 1 the next. */
  readonly week?: number;
  /** 0 is Monday, and `WEEKEND` stands for Saturday and Sunday. */
  readonly weekday?: number;
}

export type TimeMention = Span & { readonly parts: TimeParts };

const WEEKEND = 7;

const ENGLISH_NUMBERS = 'one two three four five six seven eight nine ten eleven twelve'.split(' ');
const ORDINALS = [
  'first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth',
  'fifteenth sixteenth seventeenth eighteenth nineteenth twentieth',
].flatMap((line) => line.split(' '));
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const WEEKDAYS = 'mon tue wed thu fri sat sun'.split(' ');

const NUMERAL = '[\\d零一二两三四五六七八九十廿]';
const NUMBER = `(\\d{1,2}|[二三四五]?[十廿][一二三四五六七八九]?|零?[一二两三四五六七八九])`;
const WEEK = '(?:周|星期|礼拜)';
const COUNT = `(\\d{1,2}|a|a couple of|${ENGLISH_NUMBERS.join('|')})`;
const ORDINAL = `(?:(?:twenty|thirty)[ -])?${anyOf(...ORDINALS)}|thirtieth`;
const DAY_OF_MONTH = `(\\d{1,2}(?:st|nd|rd|th)?|${ORDINAL})`;
const MONTH =
  '(jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)';
/** What makes 3号 a place, a ticket or a size. */
const NOT_A_DATE = '(?![楼线窗床厅馆柜台]|门(?!诊)|诊[室区]|病[房床区]|房间|[出入]?口(?!腔)|电梯)';

/** Reads `15`, `十五`, `廿三`, `15th`, `three` or `twenty-first`. */
export function numberOf(text = ''): number {
  if (/^\d/.test(text)) return Number.parseInt(text, 10);
  if (/^[a-z]/.test(text)) {
    const tens = Number(text.startsWith('twenty')) * 20 + Number(/^thirt[yi]/.test(text)) * 30;
    const last = text.split(/[ -]/).at(-1) ?? '';
    const units = Math.max(ENGLISH_NUMBERS.indexOf(last), ORDINALS.indexOf(last)) + 1;
    return { a: 1, 'a couple of': 2 }[text] ?? tens + units;
  }
  const [before = '', after] = text.replace('廿', '二十').replace('两', '二').replace('零', '').split('十');
  const first = CHINESE_DIGITS.indexOf(before);
  return after === undefined ? first : Math.max(1, first) * 10 + CHINESE_DIGITS.indexOf(after);
}

const twoDigits = (value: number): string => String(value).padStart(2, '0');
const oneDay = (day: string): TimeParts => ({ from: day, to: day });
const daysAhead = (today: string, first: number, last = first): TimeParts => ({
  from: addDays(today, first),
  to: addDays(today, last),
});

/** Returns `YYYY-MM` of the month that is `count` months after today's. */
function monthAfter(today: string, count: number): string {
  const months = Number(today.slice(0, 4)) * 12 + Number(today.slice(5, 7)) - 1 + count;
  return `${String(Math.floor(months / 12))}-${twoDigits((months % 12) + 1)}`;
}

const monthsUntil = (today: string, month: string | undefined): number =>
  (numberOf(month) - Number(today.slice(5, 7)) + 12) % 12;

/** The lunar New Year. ICU's Chinese calendar is not used, because it is a day off in some years. */
const NEW_YEARS =
  '2027-02-06 2028-01-26 2029-02-13 2030-02-03 2031-01-23 2032-02-11 2033-01-31 2034-02-19 2035-02-08 2036-01-28'.split(
    ' ',
  );

/** Returns no day if the New Year is more than three months away. */
function afterNewYear(today: string, first: number, last = first): TimeParts {
  const newYear = NEW_YEARS.find((day) => addDays(day, last) >= today && day < addDays(today, 90));
  return newYear === undefined ? {} : daysAhead(newYear, first, last);
}

function firstExisting(days: readonly string[], earliest = ''): TimeParts | undefined {
  const day = days.find((one) => isDay(one) && one >= earliest);
  return day === undefined ? undefined : oneDay(day);
}

/** A date of the last two months stays in the past: it is that of a test or of a missed visit. */
function dateOf(today: string, month: number, day: number, year?: string): TimeParts | undefined {
  const thisYear = Number(today.slice(0, 4));
  const years = year === undefined ? [thisYear - 1, thisYear, thisYear + 1] : [Number(year)];
  const days = years.map((one) => `${String(one)}-${twoDigits(month)}-${twoDigits(day)}`);
  return firstExisting(days, year === undefined ? addDays(today, -60) : '');
}

function dayOfMonth(today: string, day: number, monthsAhead?: number): TimeParts | undefined {
  const months = monthsAhead === undefined ? [0, 1, 2] : [monthsAhead];
  const days = months.map((count) => `${monthAfter(today, count)}-${twoDigits(day)}`);
  return firstExisting(days, monthsAhead === undefined ? today : '');
}

/** @param part 初, 中 or 底 and their synonyms; empty for the whole month. */
function partOfMonth(today: string, monthsAhead: number, part = ''): TimeParts {
  const month = monthAfter(today, monthsAhead);
  const last = addDays(`${monthAfter(today, monthsAhead + 1)}-01`, -1);
  if (/初|上|early|beginning|start/.test(part)) return { from: `${month}-01`, to: `${month}-10` };
  if (/中|mid/.test(part)) return { from: `${month}-11`, to: `${month}-20` };
  return { from: part === '' ? `${month}-01` : `${month}-21`, to: last };
}

/** Reads 上, 这, 下 and 下下, and their English counterparts. */
function offsetOf(word: string): number {
  if (/^(?:上|last)/.test(word)) return -1;
  if (/下.?下|再下|大下|after next/.test(word)) return word.startsWith('下下下') ? 3 : 2;
  return /[下来]|next|following/.test(word) ? 1 : 0;
}

function weekdayNumberOf(word = ''): number {
  if (word === '末') return WEEKEND;
  return '日天'.includes(word) ? 6 : numberOf(word) - 1;
}

function clockTime(hour: number, minutes: number): TimeParts | undefined {
  return hour > 23 || minutes > 59 ? undefined : { time: `${twoDigits(hour)}:${twoDigits(minutes)}` };
}

type Reader = (groups: readonly (string | undefined)[], today: string) => TimeParts | undefined;

const MONTH_PART = '(初|中旬?|底|末|上旬|下旬)';
/** In 挂一下周五的号 and 挂上周五的号, 下 and 上 belong to the verb. */
const WHICH = `((?:再|大)?(?:(?<![^周期拜]一|^一)下一?个?){1,3}|(?<![马晚早挂约赶排])上个?|这一?个?|本|今个)`;
const WEEKDAY =
  '([1-7](?!\\d)|一(?![直定起般共样些点]|下(?![午班]))|[二三四五六日末]|天(?![气天]))(?![次个遍]|十[^点一二]|月)';

/** Where two expressions overlap, the one that is listed first counts. */
const EXPRESSIONS: readonly (readonly [source: string, read: Reader])[] = [
  [
    `(?:正月初?|大?年初(?=[一二三四五六七八九十](?!月)))${NUMBER}`,
    ([day], today) => afterNewYear(today, numberOf(day) - 1),
  ],
  ['除夕|大年三十', (_groups, today) => afterNewYear(today, -1)],
  ['元宵节?', (_groups, today) => afterNewYear(today, 14)],
  [
    `(?:春节|过完?年|(?<!${NUMERAL}|[半几多])年)[以之]?后|过完年`,
    (_groups, today) => afterNewYear(today, 7, 21),
  ],
  // Other lunar dates give no day, so that the patient is asked and not offered the solar one.
  [`(?:[农阴]历的?${NUMBER}|腊|冬)月初?${NUMBER}[日号]?`, () => ({})],
  [
    `(?:${WHICH}月|${NUMBER}月)份?的?(?:第${NUMBER}|最后一)个${WEEK}${WEEKDAY}`,
    ([which = '', month, place, weekday], today) => {
      const { from = today, to = today } = partOfMonth(
        today,
        month === undefined ? offsetOf(which) : monthsUntil(today, month),
      );
      const days = listDays([from, to]).filter((day) => weekdayOf(day) === weekdayNumberOf(weekday));
      return firstExisting(days.slice(place === undefined ? -1 : numberOf(place) - 1));
    },
  ],
  [
    `\\b${COUNT} weeks? (?:from|on) (mon|tue|wed|thu|fri|sat|sun)[a-z]*`,
    ([count, name = ''], today) =>
      daysAhead(today, 7 * numberOf(count) + ((WEEKDAYS.indexOf(name) - weekdayOf(today) + 7) % 7)),
  ],
  [
    '(?<!\\d)(20\\d\\d)[-/.年](\\d\\d?)[-/.月](\\d\\d?)[日号]?',
    ([year, month, day], today) => dateOf(today, numberOf(month), numberOf(day), year),
  ],
  [
    `(?<![\\d十])${NUMBER}月份?的?${NUMBER}(?:[日号]|(?![\\d点个天周岁]))`,
    ([month, day], today) => dateOf(today, numberOf(month), numberOf(day)) ?? {},
  ],
  [`元月${NUMBER}[日号]?`, ([day], today) => dateOf(today, 1, numberOf(day))],
  [
    `${WHICH}月份?的?${NUMBER}(?:[日号]|(?![\\d点个天周次下]))`,
    ([which = '', day], today) => dayOfMonth(today, numberOf(day), offsetOf(which)),
  ],
  [
    `\\b${MONTH} (?:the )?${DAY_OF_MONTH}\\b(?!:| ?[ap]m)`,
    ([month = '', day], today) => dateOf(today, MONTHS.indexOf(month.slice(0, 3)) + 1, numberOf(day)),
  ],
  [
    `\\b(?:the )?${DAY_OF_MONTH} (?:of )?${MONTH}\\b`,
    ([day, month = ''], today) => dateOf(today, MONTHS.indexOf(month.slice(0, 3)) + 1, numberOf(day)),
  ],
  [
    `\\b(?:the )?${DAY_OF_MONTH} (?:of )?(this|next) month`,
    ([day, which = ''], today) => dayOfMonth(today, numberOf(day), offsetOf(which)),
  ],
  [
    // 38.5度, 血糖7.8 and 1/2片 are no dates.
    '(?<![\\d.:/-]|[糖压温烧值到了吃]|at )(\\d\\d?)[/.-](\\d\\d?)(?:[日号]|(?![\\d./度片粒克天次个岁点周年%]| ?(?:m[glm]|cm|[ap]m|days|times)))',
    ([first, second], today) =>
      dateOf(today, numberOf(first), numberOf(second)) ?? dateOf(today, numberOf(second), numberOf(first)),
  ],
  [
    '(?<![周期拜月])([一二三])([零一二三四五六七八九])号(?![楼线窗床房])',
    ([tens, units], today) => dayOfMonth(today, 10 * numberOf(tens) + numberOf(units)),
  ],
  [
    `(?<![\\d十第])${NUMBER}(?:号${NOT_A_DATE}|日(?!${NUMERAL}次|[后内]))`,
    ([day], today) => dayOfMonth(today, numberOf(day)),
  ],
  [
    `\\b(?:the )?(\\d{1,2}(?:st|nd|rd|th)|(?<=the )(?:${ORDINAL}))\\b(?! (?:one|floor|time|option|choice|dose|available|slot|appointment))`,
    ([day], today) => dayOfMonth(today, numberOf(day)),
  ],
  [
    `(?:${WHICH}月底?|月[底末])的?最后一天`,
    ([which = ''], today) => oneDay(addDays(`${monthAfter(today, offsetOf(which) + 1)}-01`, -1)),
  ],
  [
    `${WHICH}${WEEK}的?([今明])天`,
    ([which = '', day], today) => daysAhead(today, 7 * offsetOf(which) + Number(day === '明')),
  ],
  [`${NUMBER}个?${WEEK}[以之]?后的今天`, ([count], today) => daysAhead(today, 7 * numberOf(count))],
  ['明后两?天', (_groups, today) => daysAhead(today, 1, 2)],
  ['今明两?天', (_groups, today) => daysAhead(today, 0, 1)],
  [
    '(?<![然之最]|(?<!可)以)(大{0,2})后(?:天(?!性)|日|儿个?|个(?!月))',
    ([further = ''], today) => daysAhead(today, 2 + further.length),
  ],
  ['(?:the )?day after (?:tomorrow|next)', (_groups, today) => daysAhead(today, 2)],
  [
    `\\b${COUNT} (day|week)s? (?:from|after) (now|today|tomorrow)`,
    ([count, unit, base], today) =>
      daysAhead(today, numberOf(count) * (unit === 'day' ? 1 : 7) + Number(base === 'tomorrow')),
  ],
  ['明(?:天|日|儿个?|个儿?|(?=[早晚]))|明朝|\\btomorrows?\\b', (_groups, today) => daysAhead(today, 1)],
  [
    '今(?:天|日|儿个?|个儿?(?![星礼月])|(?=[早晚]))|今朝|\\btodays?\\b|\\bthis(?= (?:morning|afternoon|evening))|\\bto(?=night)',
    (_groups, today) => oneDay(today),
  ],
  [
    '昨(?:天|日|儿个?|(?=晚))|(?<![提之以])前天|\\byesterdays?\\b|\\blast(?= night)',
    (_groups, today) => daysAhead(today, -1),
  ],
  [`${NUMBER}个?${WEEK}[以之]?后(?=的?${WEEK})`, ([count]) => ({ week: numberOf(count) })],
  [
    `(?:[过隔]个?${NUMBER}个?(天|${WEEK})[以之]?后?|${NUMBER}个?(天|日|${WEEK})[以之过]?后)`,
    ([first, firstUnit, count = first, unit = firstUnit], today) =>
      daysAhead(today, numberOf(count) * (/[天日]/.test(unit ?? '') ? 1 : 7)),
  ],
  ['半个?月[以之]?后', (_groups, today) => daysAhead(today, 15)],
  [`${NUMBER}个月[以之]?后`, ([count], today) => dayOfMonth(today, Number(today.slice(8)), numberOf(count))],
  [
    `\\bin ${COUNT} (day|week)s?\\b(?: time)?`,
    ([count, unit], today) => daysAhead(today, numberOf(count) * (unit === 'day' ? 1 : 7)),
  ],
  [
    `${WHICH}${WEEK}的?(?:${WEEK}?${WEEKDAY})?`,
    ([which = '', weekday]) => ({
      week: offsetOf(which),
      ...(weekday === undefined ? {} : { weekday: weekdayNumberOf(weekday) }),
    }),
  ],
  [
    // 怀孕六周三天 and 一周两次 are no weekdays, unlike the second half of 周一周二.
    `(?:(?<!${NUMERAL})|(?<=${WEEK}${NUMERAL}))${WEEK}${WEEKDAY}`,
    ([weekday]) => ({ weekday: weekdayNumberOf(weekday) }),
  ],
  [
    '\\b(?:the )?(week after next|(?:this|next|last|following) week)s?\\b',
    ([which = '']) => ({ week: offsetOf(which) }),
  ],
  [
    '\\b(?:(this|next|last) )?(?:coming )?(mon|tues?|wed(?:nes|s)?|thu(?:rs?)?|fri|(?<!i )sat(?:ur)?|sun(?=day)|weekend)(?:days?)?\\b( after next)?',
    ([which, name = '', afterNext]) => ({
      weekday: name === 'weekend' ? WEEKEND : WEEKDAYS.indexOf(name.slice(0, 3)),
      ...(which === undefined && afterNext === undefined ? {} : { week: offsetOf(afterNext ?? which ?? '') }),
    }),
  ],
  [`${WHICH}月份?${MONTH_PART}?`, ([which = '', part], today) => partOfMonth(today, offsetOf(which), part)],
  [
    `(?<![\\d十])${NUMBER}月(?:份${MONTH_PART}?|${MONTH_PART})`,
    ([month, first, part = first], today) => partOfMonth(today, monthsUntil(today, month), part),
  ],
  ['月([底末])', ([part], today) => partOfMonth(today, 0, part)],
  [
    '\\b(?:(early|mid|late|end|beginning|start|middle)(?: of)? )?(this|next|(?<=of )the) month\\b',
    ([part, which = ''], today) => partOfMonth(today, offsetOf(which), part),
  ],
  [
    // 有两点 and 那三点 may count things, unlike 有两点的吗 and 那三点吧.
    `(?<![\\d十差]|[提推][早迟]|[有这那](?!${NUMERAL}{1,2}点[的半钟左多以之前后到吗吧呢]))${NUMBER}[点时]钟?(?:(半)|([一三])刻|${NUMBER}分?(?![号个]))?(?![点儿]|\\d)`,
    ([hour, half, quarters, minutes]) =>
      // A bare 一点 nearly always means "a little".
      hour === '一' && (half ?? quarters ?? minutes) === undefined
        ? undefined
        : clockTime(numberOf(hour), half === undefined ? numberOf(quarters) * 15 + numberOf(minutes) : 30),
  ],
  ['(?<=午)一点', () => clockTime(13, 0)],
  [
    `\\b(\\d\\d?|${ENGLISH_NUMBERS.join('|')})(?:[:.](\\d\\d))? ?(am|pm|oclock)\\b`,
    ([hour, minutes, half]) =>
      clockTime((numberOf(hour) % 12) + (half === 'pm' || numberOf(hour) === 12 ? 12 : 0), numberOf(minutes)),
  ],
  ['(?<![\\d:])(\\d\\d?):(\\d\\d)(?!\\d)', ([hour, minutes]) => clockTime(numberOf(hour), numberOf(minutes))],
  [`\\bat (\\d\\d?|${ENGLISH_NUMBERS.join('|')})\\b`, ([hour]) => clockTime(numberOf(hour), 0)],
  [
    anyOf(
      '上午|早上|早晨|(?<![周期拜])一大?早|(?<=[周期拜].)早(?=[\\d六七八九十])|头晌|前晌|上昼|上半天|(?<=[明今])早',
      `(?<!good )${anyWord('mornings?')}`,
    ),
    () => ({ period: 'morning' }),
  ],
  [
    anyOf('下午|中午|午后|后晌|下晌|下昼|下半天', `(?<!good )${anyWord('afternoons?')}`),
    () => ({ period: 'afternoon' }),
  ],
  [
    anyOf('晚上|傍晚|晚间|夜间|(?<=[明今昨])晚', `(?<!good )${anyWord('evenings?')}|night\\b`),
    () => ({ period: 'evening' }),
  ],
];

const COMPILED = EXPRESSIONS.map(([source, read]) => ({ expression: new RegExp(source, 'g'), read }));
/** What may stand between the parts of one mention: 下周的周三, "Friday in the morning". */
const JOINT = pattern('^[ ,(]*(?:的|那天|也?就是|那个|嗯|呃|啊|on|at|of|in the|around|the)?[ ,]*$');

/** Whether the second part adds to the first and does not replace it. 1月8号周五 is one day. */
function complements(first: TimeParts, second: TimeParts): boolean {
  if (Object.keys(second).some((key) => key in first)) return false;
  const hasDay = (first.from ?? first.weekday) !== undefined;
  const startsAnother =
    (second.from ?? second.weekday) !== undefined && (first.period ?? first.time) !== undefined;
  return !(hasDay && startsAnother) && !(first.from !== undefined && second.week !== undefined);
}

/** Returns the mentions in the order of the text. Neighbouring parts such as 下周, 周三 and 上午 form one mention. */
export function findTimes(text: string, today: string): readonly TimeMention[] {
  const found: TimeMention[] = [];
  for (const { expression, read } of COMPILED) {
    // `matchAll` copies the expression, which takes far longer than a search.
    if (text.search(expression) < 0) continue;
    for (const match of text.matchAll(expression)) {
      const [start, end] = [match.index, match.index + match[0].length];
      if (found.some((one) => one.start < end && start < one.end)) continue;
      const parts = read(match.slice(1), today);
      if (parts !== undefined) found.push({ start, end, parts });
    }
  }
  const mentions: TimeMention[] = [];
  for (const next of found.sort((a, b) => a.start - b.start)) {
    const last = mentions.at(-1);
    if (
      last !== undefined &&
      JOINT.test(text.slice(last.end, next.start)) &&
      complements(last.parts, next.parts)
    )
      mentions.splice(-1, 1, { start: last.start, end: next.end, parts: { ...last.parts, ...next.parts } });
    else mentions.push(next);
  }
  return mentions;
}

function resolveDays({ from, to, week, weekday }: TimeParts, today: string): When {
  if (from !== undefined && to !== undefined) return { from, to };
  if (week === undefined && weekday === undefined) return {};
  const [first, last] = weekday === WEEKEND ? [5, 6] : [weekday ?? 0, weekday ?? 6];
  // On a Monday, 周一 is the next one: the patient would have said 今天. A day of "this week" that has passed is the next too.
  const hasPassed = last < weekdayOf(today) + Number(week === undefined && first === last);
  const monday = 7 * (week === undefined || week === 0 ? Number(hasPassed) : week) - weekdayOf(today);
  return daysAhead(today, monday + first, monday + last);
}

function resolveClock({ time, period }: TimeParts): When {
  if (time === undefined) return period === undefined ? {} : { period };
  const said = Number(time.slice(0, 2));
  // Clinics are closed at three in the morning, and 中午十一点 is before noon.
  const isLater = period === 'evening' ? said < 12 : said < (period === 'afternoon' ? 10 : 7);
  const hour = isLater && period !== 'morning' ? said + 12 : said;
  const afterNoon = hour < 18 ? 'afternoon' : 'evening';
  return { period: hour < 12 ? 'morning' : afterNoon, time: twoDigits(hour) + time.slice(2) };
}

/** A range that has begun starts today. */
export function resolveTime(parts: TimeParts, today: string): When {
  const days = resolveDays(parts, today);
  const hasBegun = (days.from ?? today) < today && (days.to ?? '') >= today;
  return { ...days, ...(hasBegun ? { from: today } : {}), ...resolveClock(parts) };
}
