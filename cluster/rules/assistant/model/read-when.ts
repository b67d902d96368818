/** Decides which of the times in an utterance the patient wants, and which is that of an existing appointment. */
import { addDays } from '../../../base/calendar.js';
import { numberOf, resolveTime, type TimeMention, type TimeParts } from './find-times.js';
import { anyOf, anyWord, pattern } from './patterns.js';
import type { Intent, Understanding, When } from './understanding.js';

const UNABLE = anyOf(
  '不行(?!的话)|不得行|不可以|不方便|不在|不能|[去来到]不[了成到]|赶不|过不[去来]|走不开',
  '没空|[没不]得空|没有?时间|没法|有[事课]|有会(?!诊)|[要得]上[班课学]|出差|开会|加班|考试|没号|满了|停诊',
);
/** These are tested on the text between a mention and its neighbour. */
const BEFORE = {
  rejected: pattern(
    '(?:(?<![是哦啊呃])不是|(?<!要)不要|不想要?|(?<![分特])别|除了|不用|不能是)(?:约|挂|排|在|改到|取消|退)?$',
    `${anyWord('not|except|instead of|(?:rather|better) than')}(?: on| for)? $`,
  ),
  unavailable: pattern(`${anyWord('cant|cannot|wont|unable|busy|away')}[a-z ]{0,24}$`),
  target: pattern(
    '(?:[改换挪调推移延放转][^,]{0,3}[到成至为在去]|提前到?|改约?|换个?|挪|重新?[约挂]个?)(?:那个|嗯|呃)?$',
    `${anyWord('to|until|till|for|make it|do|about')} $`,
  ),
  old: pattern(
    '(?:原来|原本|本来|原定|之前|从|把|[约挂订定][的了]是?)[^,改换]{0,4}$',
    `${anyWord('from|my')} $`,
  ),
  wanted: pattern(
    '(?:[挂约订要排看查退]|取消|那就|还是|只能|只有|就|是)(?:一?个|一下|在|到)?$',
    `${anyWord('for|on|book|cancel')} $`,
  ),
};
const AFTER = {
  corrected: pattern(
    '^[^,]{0,6},?(?:不对|说错了?|错了|搞错|哦不|啊不|不不|算了|我是说|应该是)',
    '^的?,?[哦呃额],?$',
    '^的?[号吧]?,?[哦啊呃嗯]?(?:不是?,|不是?$)',
    `^[ ,]*${anyWord('no|sorry|i mean|wait|actually|oh no|scratch that')}`,
  ),
  kept: pattern('^[^,]{0,4}(?:保留|留着|不动|不变|不要?退|不要?取消|别退|别取消|照常|照旧)'),
  unavailable: pattern(
    // 能不能 and 有没有 ask, and so does any of these before 吗.
    `^[^,改换]{0,5}(?<![行能可在方便得有])${UNABLE}(?![吗么没])`,
    '^都?上[班课学](?![吗么不没])',
    `^ ${anyWord('doesnt|does not|wont|isnt|is not|is no good|is bad|im busy|i cant|i work')}`,
  ),
  old: pattern('^(?:的|那个|那天|约的|挂的)', '^ (?:appointment|booking|slot|visit)'),
  wanted: pattern('^(?:的|吧|就|可以|行|有空|方便|还?有没?有?号|[想要能再]?[去来过看挂约])'),
  /** The time of an earlier event. */
  narrated: pattern(
    '^(?:就?开始(?![有能可])|起来|早起|一直|突然|刚(?!好))',
    '^[^,挂约看号]{0,5}(?:[摔扭崴做抽拍查吃]了|[做抽拍查验]的)',
  ),
  symptom: pattern(
    '^(?![^,]{0,4}(?:科|门诊))[^,挂约看号]{0,5}(?:[疼痛烧咳吐晕痒肿]|拉肚|睡不|失眠|起夜|看不清|不舒服|难受)',
  ),
};
const RANGE = pattern('^(?:到|至|-| to | through | till )$');
const ALTERNATIVE = pattern('^[ ,]*(?:或者?是?|还是|和|跟|or|and)?[ ,]*$');
const FALLBACK = pattern('不行|没有?号?的话|没号就|要不|otherwise|if not');
const ANY_TIME = pattern(
  '最早|尽[快早]|越[快早]越好|随便|都(?:行|可以)|无所谓',
  anyWord('any ?(?:day|time)|earliest|soonest|asap|as soon as|whenever'),
);
const SHIFT = new RegExp(
  '(?:(提前|往前[挪调提移改]?|(?:^|[就换到再])[前早])|(?:^|[就换到再])后|推迟|延后|推后|延期|顺延|[往向]后[推挪延调移改]?|[推延晚])个?([\\d一两二三四五六七八九十]{1,2})个?(天|周|星期|礼拜)',
);
const ENGLISH_SHIFT =
  /\b(?:by|back|forward) (\d+|a|one|two|three|four|five) (day|week)|\b(\d+|a|one|two|three) (day|week)s? (?:later|earlier)/;

const RIGHT_NOW = /(?:现在|马上|这会儿?|[一待等]会儿?)(?:就|还)?(?:能[挂看]|可以[挂看]|过[去来]|[去来]看)/;
const OPEN_RANGE_DAYS = 14;

interface Candidate {
  readonly when: When;
  readonly before: string;
  readonly after: string;
  readonly isToday: boolean;
}

/** Completes a mention from the one before it: in 下周二，不对，周三 the week stays, and in 明天上午改到下午 the day. */
function inherit(parts: TimeParts, previous: TimeParts | undefined): TimeParts {
  if (previous === undefined || parts.from !== undefined || parts.week !== undefined) return parts;
  if (parts.weekday !== undefined)
    return (previous.week ?? 0) > 0 ? { week: previous.week ?? 0, ...parts } : parts;
  const { period: _period, time: _time, ...days } = previous;
  return { ...days, ...parts };
}

/** Reads 周五的前一天, and makes a range of 周五之前 and of 周四以后. */
function applySuffix(when: When, after: string, today: string): When {
  if (when.to === undefined || when.to < today || (when.period ?? when.time) !== undefined) return when;
  const [, neighbour] = /^的?(前一|后一|第二)天/.exec(after) ?? [];
  if (neighbour !== undefined) {
    const day = addDays(when.to, neighbour === '前一' ? -1 : 1);
    return { from: day, to: day };
  }
  if (/^[以之]前(?!看过|那)/.test(after)) return { from: today, to: when.to };
  return /^[以之]后/.test(after) ? { ...when, to: addDays(when.to, OPEN_RANGE_DAYS) } : when;
}

function toCandidates(text: string, mentions: readonly TimeMention[], today: string): readonly Candidate[] {
  let previous: TimeParts | undefined;
  return mentions
    .map(({ start, end, parts }, at) => {
      const completed = inherit(parts, previous);
      const after = text.slice(end, mentions[at + 1]?.start);
      const when = applySuffix(resolveTime(completed, today), after, today);
      const isOver = (when.to ?? today) < today;
      const isWholeDayOut = (parts.period ?? parts.time) === undefined && AFTER.unavailable.test(after);
      previous = isOver || isWholeDayOut ? undefined : completed;
      return {
        when,
        before: text.slice(mentions[at - 1]?.end ?? 0, start),
        after,
        isToday: (when.from ?? today) === today,
      };
    })
    .filter(({ when }) => Object.keys(when).length > 0 && (when.to ?? today) >= today)
    .filter(({ before, after }, at, all) => {
      const isReplaced = at < all.length - 1 && AFTER.corrected.test(after) && !BEFORE.rejected.test(after);
      return !isReplaced && !BEFORE.rejected.test(before) && !AFTER.kept.test(after);
    });
}

/** In 周二周三都要上班 the remark after the second day also applies to the first. */
function isUnavailable({ before, after }: Candidate, at: number, all: readonly Candidate[]): boolean {
  const next = all[at + 1];
  if (BEFORE.unavailable.test(before) || AFTER.unavailable.test(after)) return true;
  return next !== undefined && /^(?:和|跟|)$/.test(after) && isUnavailable(next, at + 1, all);
}

function tellsStory({ before, after, isToday }: Omit<Candidate, 'when'>): boolean {
  return AFTER.narrated.test(after) || (isToday && AFTER.symptom.test(after)) || before.endsWith('since ');
}

/** Returns whether a time is that of a symptom or of an earlier event, and is not asked for. */
export function isNarrated(candidate: Omit<Candidate, 'when'>): boolean {
  return pointsOf(candidate) < 0;
}

function pointsOf(candidate: Omit<Candidate, 'when'>): number {
  const { before, after } = candidate;
  const isWanted = BEFORE.wanted.test(before) || BEFORE.target.test(before);
  return 2 * Number(isWanted) + Number(AFTER.wanted.test(after)) - 2 * Number(tellsStory(candidate));
}

/** Joins 周三到周五 and 明天或者后天 into a range. Of other alternatives it returns the first. */
function widen(first: Candidate, second: Candidate): When | undefined {
  const isRange = RANGE.test(first.after);
  if (!isRange && !ALTERNATIVE.test(first.after)) return FALLBACK.test(first.after) ? first.when : undefined;
  const [{ to: end }, { from: start, to }] = [first.when, second.when];
  if (end === undefined || start === undefined || to === undefined) return first.when;
  // In 下周，周三 the second narrows the first.
  if (first.when.from !== end && start <= end) return second.when;
  return start > end && (isRange || start === addDays(end, 1)) ? { ...first.when, to } : first.when;
}

/** Returns the mention that is most clearly asked for. Of equal ones the last counts, because people correct themselves. */
function chooseWanted(candidates: readonly Candidate[]): When | undefined {
  const [first, second] = candidates;
  const widened =
    first !== undefined && second !== undefined && pointsOf(first) >= 0 ? widen(first, second) : undefined;
  if (widened !== undefined && candidates.length === 2) return widened;
  const ranked = candidates.filter((one) => pointsOf(one) >= 0).sort((a, b) => pointsOf(a) - pointsOf(b));
  const best = ranked.at(-1)?.when;
  // In 周三的号，最好是上午 the later mention completes the earlier one.
  const fuller = ranked.findLast(({ when }) => when.period !== undefined && when.from === best?.from)?.when;
  const narrower = ranked.find(({ when }) => isWithin(when, best))?.when;
  return narrower ?? (best?.period === undefined ? (fuller ?? best) : best);
}

function isWithin({ from, to }: When, range: When | undefined): boolean {
  if (from === undefined || from !== to || range?.from === undefined || range.from === range.to) return false;
  return range.from <= from && from <= (range.to ?? '');
}

export function findShiftDays(text: string): number | undefined {
  const [, earlier, count, unit] = SHIFT.exec(text) ?? [];
  if (count !== undefined)
    return numberOf(count) * (unit === '天' ? 1 : 7) * (earlier === undefined ? 1 : -1);
  const [, first, firstUnit, amount = first, name = firstUnit] = ENGLISH_SHIFT.exec(text) ?? [];
  if (amount === undefined) return undefined;
  return numberOf(amount) * (name === 'day' ? 1 : 7) * (/earlier|forward/.test(text) ? -1 : 1);
}

type Times = { readonly [Key in 'when' | 'oldWhen' | 'shiftDays']?: Understanding[Key] | undefined };

function readMove(text: string, candidates: readonly Candidate[]): Times {
  const available = candidates.filter((one, at, all) => !isUnavailable(one, at, all));
  const isOld = ({ before, after }: Candidate): boolean => BEFORE.old.test(before) || AFTER.old.test(after);
  const shiftDays = findShiftDays(text);
  const marked = available.findLast(
    ({ before }) => BEFORE.target.test(before) && !/\b(?:appointment|booked) for $/.test(before),
  );
  const unmarked = available.findLast((one) => !isOld(one)) ?? available.find((one) => one !== candidates[0]);
  const target = marked ?? (shiftDays === undefined ? unmarked : undefined);
  const others = candidates.filter((one) => one !== target);
  const oldWhen = (others.find(isOld) ?? others.find(isUnavailable) ?? others[0])?.when;
  if (target !== undefined) {
    // What follows the target without a mark of its own is an alternative or a detail: 改到下周，周三吧.
    const later = available.slice(available.indexOf(target)).filter((one) => one === target || !isOld(one));
    return {
      when: chooseWanted(later) ?? target.when,
      oldWhen: later.some(({ when }) => when === oldWhen) ? undefined : oldWhen,
    };
  }
  if (shiftDays === undefined || oldWhen?.from === undefined) return { oldWhen, shiftDays };
  const day = addDays(oldWhen.from, shiftDays);
  return { when: { from: day, to: day }, oldWhen };
}

/** @param mentions The result of `findTimes` for the text. Those in the past are ignored. */
export function readWhen(
  text: string,
  mentions: readonly TimeMention[],
  intent: Intent,
  today: string,
): Times {
  const candidates = toCandidates(text, mentions, today);
  if (intent === 'move') return readMove(text, candidates);
  // 明天去不了 names the appointment to cancel, but a day to avoid in any other request.
  const when = chooseWanted(
    intent === 'cancel' ? candidates : candidates.filter((one, at, all) => !isUnavailable(one, at, all)),
  );
  if (when === undefined && intent === 'book' && RIGHT_NOW.test(text))
    return { when: { from: today, to: today } };
  return { when: when ?? (ANY_TIME.test(text) ? {} : undefined) };
}
