/**
 * Decides when something happens. Chinese has no tense: a word of time holds for what follows, until the next one.
 * 突然 is no such word, because callers also say it of last year.
 */
import {
  anywhere,
  atEnd,
  atStart,
  CLAUSE_END,
  english,
  everywhere,
  findSpans,
  SOMEBODY,
  WINDOW,
  type Mention,
  type Span,
} from './markers.js';
import { NUMBER } from './vocabulary.js';

/** `recent` is from yesterday to about a week ago. `supposed` is a condition, hearsay or a general question. */
type Tense = 'now' | 'recent' | 'past' | 'habit' | 'supposed';

export interface Time {
  readonly tense: Tense | 'untold';
  /** False if the word of time may belong to another event, as in 去年放了支架胸口疼. */
  readonly isCertain: boolean;
}

const MARKERS: Readonly<Record<Tense, RegExp>> = {
  now: everywhere(
    '现在(?![想要来能]|.{1,3}岁)|这会|此刻|眼下|正在|刚(?![开出满生怀做好])|方才|今[天早晚夜儿]|这[次回]|还在|而家',
    `${NUMBER}个?多?(?:分钟|小时|钟头|刻钟)[以之]?前`,
    english('now|just|today|tonight|this (?:morning|time)|currently|still'),
  ),
  recent: everywhere(
    `昨[天晚夜日儿]|前天|前(?:[几两些]天|晚)|${NUMBER}天[以之]?前|上个?(?:周|星期|礼拜)`,
    english('yesterday|last (?:night|week)'),
  ),
  past: everywhere(
    '[去前那当早头旧]年|年[初前轻](?!人)|上个?月|上[次回]|(?<!分钟|小时|钟头|刻钟|天|饭|觉)[以之]前|曾经|小时候|既往|原[来先]',
    '当时(?!就)|(?<!刚才?)那[次回天时会晚]|(?:岁|生)的?时候|岁时|[初高]中时|生老大(?:的?时候?)?|上一胎|[出头][生胎]时|(?<![眼胸])前(?:一?[阵段](?:时间|子)?|不久|[几两][年个周])',
    `${NUMBER}个?多?(?:年|月|周|星期|礼拜)[以之]?前|${NUMBER}月份|(?:19|20)\\d\\d年|[得有犯患]过(?!敏)|发生过`,
    english(
      'last (?:year|month|time|spring|summer|winter)|used to|previously|history of|(?:years?|months?|weeks?) ago',
    ),
  ),
  habit: everywhere(
    '偶尔|有的?时|平时(?!身体|没|[很挺都]好)|[经时常]常|时不时|每[次回天年逢到当]|容易|动不动|老毛病|反复|总[是会]|老[是爱出流]|长期|从小|最近|近[来期]',
    `这[几半两一]个?[年月]|(?<![孕怀].{0,2}|今)(?:${NUMBER}|[好很许]?多)年|(?<![孕怀宝孩娃].{0,3})${NUMBER}个多?月了`,
    '(?:发作|[发犯]病|[病复]发|犯)(?:的?时|起来)|一(?:犯|发作|发病|到|[劳紧生激].)[^,.]{0,4}就',
    english('sometimes|occasional\\w*|for (?:\\w+ )?(?:months|years)'),
  ),
  supposed: everywhere(
    '(?:如果|(?<![主只])要是)(?!方便|可以|能)|万一|假如|比如说|假设|一旦|倘若|若是|哪天|(?:遇|碰)[到上]有?人|以防|以后再|下次|到时候',
    '会不会(?!是|有事|死)|是否会|有没有可能(?!是)|(?:引起|导致|造成|诱发|引发)(?![了的])|可能会|(?:担心|怕).{0,4}[会得]|什么(?:情况下|样的)|为什么会|(?:是不是|度)容易',
    '听人?说.{0,12}会|(?:如何|怎[么样])(?:学|做|判断|识别|区分|发现|知道)|预防|防止|避免|说明书上?写|同意书|[网书]上[说写]|新闻|电视[上里剧](?!的球)|梦[见到]',
    english(
      '(?<!know |wonder |sure |tell )if|in case|suppose|(?:can|could|does)(?: \\w+){1,3} cause|what are(?! you)|how long can',
      'how (?:do|can|to)(?: \\w+)? (?:recogni[sz]e|tell|spot|prevent|avoid)|prevent\\w*|risk of',
    ),
  ),
};

/** These follow the words that they date. */
const PAST_AFTER = atStart(
  `[死塞]?过(?![去来敏量]|了?${NUMBER}个?(?:分钟|小时|会))|(?:发作|住院|住|抢救)过|[以之]?后(?:遗|留|恢复|的|${NUMBER}个?[年月])|那[次回年]`,
  `来?是.{0,6}(?:年|以前)|.{0,3}(?:治好|救[回过]来)|老病号|住的院|[走没]的|去世|(?:已经|都|有)?(?:${NUMBER}|[好很]多)个?多?[年月](?!大|的[宝孩婴娃])多?了`,
  // A date that a subject follows opens the next clause.
  ' (?:was )?(?:last (?:year|month|spring|summer|winter)|(?:about |over |a )?(?:\\w+ )?(?:years?|months?) (?:ago|back)|in (?:19|20)\\d\\d|as a child|in (?:january|february|march|april|may|june|july|august|\\w+ber))(?! (?:s?he|i) (?:had|was|got))',
);
/** After these words, 过 marks a recent event. They are not markers, because the sign may still be present. */
const THESE_DAYS = /这[两几]天|这[周星礼]|早[上晨]|[上中下]午/;
const SUPPOSED_AFTER = atStart(
  '.{0,2}(?<![说讲])的话|.{0,6}(?:发作前|是什么感觉|多久算|黄金|什么程度|怎么区分|前兆|先兆|征兆|早期|有哪些|什么(?:症状|表现|区别|意思)|的区别|一回事|遗传|[几概]率|(?:怎么|如何)预防)',
);

/** All that may stand between a word of time and what it certainly dates. */
const LINK = atStart(
  `(?:${SOMEBODY}|[突忽]然|在?家里?|人|病人|半夜|[晚早]上|夜里|在家|以后|再次?|[出发][现生]|[遇碰][到上]|急性|严重|高[热烧]|发烧|过敏性?|煤气|食物|青霉素|被|才|需|要|叫|脑|是不是|[得犯有]过?|[了就都会是也还]|一次|因为?|的?时候?|[春夏秋冬]天|产后){0,8}$`,
  '(?: (?:s?he|i|you|my \\w+|some\\w+|an?|the|has|have|had|having|is|gets?|starts?|becomes?|ever))* $',
);
/** What began in the past and has lasted, or is compared with the past, is of the present. */
const LASTING = anywhere('开始|以来|到现在|至今|起就|从(?!小|来)', english('since'));
const COMPARED = anywhere(
  '(?:[跟和像比同]|类似)[他她我]?(?:[上那去前以]|.{1,3}年)',
  english('(?<!would |d )like|same|than'),
);
/** A clause that gives the patient's background is complete, so its time does not hold for the next one. */
const BACKGROUND = anywhere(
  '^[^去前那]{1,4}年(?![以之]?前)|个多?月了|^平时|^最近|^从小|[^不难]过|手术|支架|出院|复查|[病史]',
);
/** So is such an opening, even if no punctuation ends it. */
const HISTORY = atStart(
  `[^,.]{0,6}(?:高血压|血压高|[病炎癌症衰喘]|透析)(?:都|有|已经)?(?:${NUMBER}|[好很]多)[多来个]?[年月]多?了?`,
  '[^,.]{0,8}(?:做|动|放|装)[过了]的?[^,.]{0,3}(?:手术|支架|搭桥)',
  '[^,.]{0,3}(?:平时|一直)[^,.]{0,2}(?:高血压|血压高|..病)(?:一直|在|都)*(?:吃着?药)?',
  '[^,.]{0,3}(?:最近|这[两几]天)(?:有点)?(?:感冒|咳嗽)',
  '[^,.]{0,3}(?:以前|平时|一直)身体.?好的?|[^,.]{0,6}出的?院',
  '(?:也?(?:没有?|不)(?:发[烧热]|咳嗽|拉肚子)){1,3}',
);
const EPISODE = anywhere('[突忽]然|发作|[发犯]病|[病复]发|犯|抽|倒');
const PRESENT_TENSE = atEnd("(?:\\b(?:is|am|has|are)|'m) (?:having )?(?:an? )?");

/** Recognisers omit punctuation, so a word for the present that is more characters away may be in another clause. */
const NOW_REACH = 16;

export class Timeline {
  /** Where the patient's history ends, if the text opens with one; otherwise 0. */
  readonly historyEnd: number;
  readonly #text: string;
  /** In the order of the text. */
  readonly #markers: readonly (Span & { readonly tense: Tense })[];

  constructor(text: string) {
    this.#text = text;
    this.historyEnd = HISTORY.exec(text)?.[0].length ?? 0;
    this.#markers = Object.entries(MARKERS)
      .flatMap(([tense, pattern]) =>
        findSpans(pattern, text).map((span) => ({ ...span, tense: tense as Tense })),
      )
      .sort((a, b) => a.end - b.end || b.start - a.start);
  }

  /** Where the caller last turns to the present; -1 if nowhere. What precedes it is background. */
  get presentFrom(): number {
    const now = this.#markers.findLast(({ tense }) => tense === 'now')?.start ?? -1;
    return Math.max(now, this.#text.search(/[突忽]然/));
  }

  has(...tenses: readonly Time['tense'][]): boolean {
    return this.#markers.some(({ tense }) => tenses.includes(tense));
  }

  timeOf({ start, end, before, after, rest }: Mention): Time {
    const marker = this.#markers.findLast((one) => one.start < end && one.end > start - WINDOW);
    const between = this.#text.slice(marker?.end ?? start, start);
    const isInClause = !CLAUSE_END.test(between);
    if (marker?.tense === 'now' && isInClause && between.length <= NOW_REACH)
      return { tense: 'now', isCertain: true };
    if (marker?.tense !== 'supposed' && PRESENT_TENSE.test(before)) return { tense: 'now', isCertain: true };
    if (COMPARED.test(before)) return { tense: 'untold', isCertain: false };
    if (PAST_AFTER.test(after) && marker?.tense !== 'recent' && !LASTING.test(after))
      return { tense: THESE_DAYS.test(before) ? 'recent' : 'past', isCertain: true };
    const isAskedAbout = before.endsWith('会') && /^.{0,4}[吗么]/.test(rest);
    if (isAskedAbout || (SUPPOSED_AFTER.test(after) && !/是不是/.test(before + after)))
      return { tense: 'supposed', isCertain: true };
    const followsHistory = marker !== undefined && marker.end <= this.historyEnd && this.historyEnd <= start;
    if (marker === undefined || followsHistory || (!isInClause && this.#isBackground(marker)))
      return { tense: 'untold', isCertain: false };
    const hasLasted = LASTING.test(this.#text.slice(marker.start - 1, start) + after);
    if (hasLasted && marker.tense === 'recent') return { tense: 'now', isCertain: false };
    return { tense: marker.tense, isCertain: !hasLasted && LINK.test(between) };
  }

  #isBackground({ start, tense }: Span & { readonly tense: Tense }): boolean {
    const [clause = ''] = this.#text.slice(start, start + WINDOW).split(CLAUSE_END);
    return tense !== 'now' && tense !== 'supposed' && BACKGROUND.test(clause) && !EPISODE.test(clause);
  }
}
