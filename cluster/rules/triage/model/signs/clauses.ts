/**
 * Decides whether alarming words describe the present: first when they happen, then what the caller wants, and only then
 * what they are. A sure sign is dismissed only if both its time and the caller's purpose speak against an emergency. If
 * one of them does, the caller is asked. Each mention is judged on its own.
 */
import type { Token } from '../read-tokens.js';
import type { TriageCategory } from '../triage-types.js';
import { isDenialInDoubt, isDenied, isUnprecedented } from './denials.js';
import { findFigure, GRIEVANCE, PATIENT } from './figures.js';
import {
  anywhere,
  atStart,
  CLAUSE_END,
  english,
  PLEA,
  SOMEBODY,
  WINDOW,
  type Mention,
  type Span,
} from './markers.js';
import { decidePurpose, withoutCourtesy, withoutRequests, type Purpose } from './purpose.js';
import { Timeline, type Time } from './time.js';
import { NUMBER, SEVERELY, SUDDENLY } from './vocabulary.js';

export type Standing = 'present' | 'doubtful' | 'dismissed';

export interface Sign extends Span {
  /** False for words that are often harmless. They are at most doubtful, and less is needed to dismiss them. */
  readonly isSure: boolean;
  /** False if the characters may belong to other words. Such a sign is at most doubtful too. */
  readonly isWhole: boolean;
  /** Undefined for a phrase that only the hospital lists. */
  readonly category: TriageCategory | undefined;
}

/** From this length, a text that asks for advice is a case history, wherever the request stands. */
const LONG_TOKENS = 45;

const REMOTE = new Set<Time['tense']>(['past', 'habit', 'supposed']);
/** These need a doctor within hours even if they have passed. */
const URGENT_WHEN_OVER = new Set<Sign['category']>([
  'stroke',
  'chest-pain',
  'poisoning',
  'trauma-burn',
  'suicide',
  'obstetric',
  'bleeding',
  'arrest',
]);
/** These name a disease, an event or a service, and say nothing about the patient's state. */
const DIAGNOSIS = atStart(
  '心梗|心肌梗|心绞痛|中风|脑?卒中|脑梗|脑[出溢]?血|偏瘫|半身不遂|车祸|惊厥|羊.[疯风]|癫痫(?!.*犯)|难产|猝死|刀伤|热射病|严重过敏|呼吸衰竭|宫外孕',
  '急救|抢救|救护车|120|心肺复苏|海姆立克|除颤|人工呼吸|stroke|heart attack|ambulance|car accident|cpr',
);
const FAINT = /[晕昏](?:倒|厥|了?过去)|[倒栽]|眼前/;
const NOT_WOKEN = /没有?清?醒|没缓过来/;
const EPILEPSY = /癫|羊.[疯风]|惊厥/;

const INTENSE = anywhere(SEVERELY.replace('|严重', ''), '[冷大]汗|不止|止不住|紫');
const ONSET = anywhere(SUDDENLY, '又(?!没|不想)|越来越|加重', english('sudden\\w*|again|worse'));
const JUST_NOW = anywhere(SUDDENLY, '刚[才刚]|方才|今[天早晚夜儿]|这[回会]|(?<!没)犯了');
const LATELY = /最近|近[来期]/;
const WORRY = /[怎咋]么?[办整]/;
const SUSPECTED = anywhere('怀疑|好像|可能是|是不是|怕是');
const RECURS = anywhere(
  '(?:今[天早晚]|现在|突然).{0,4}(?:加重|更厉害)|(?:今[天早晚]|现在|这会|刚).{0,6}又(?:犯|发作|来了|这样|开始|不行)',
  '[跟和][上那]一?[次回]一[样模]|(?:现在|他|她)就是?这样',
  english('happening (?:again|now)'),
);
/** After a history, a condition or a name, these bring it into the present. */
const GOES_ON = anywhere(
  '今[天早晚](?![想要来能该去]|.{0,4}(?:复查|出院))|这[会次回](?!想)|刚(?![开出满生怀做好])|还没[醒停好]|还在(?![吃用喝住医])|又(?:犯|发|抽|来|这样|开始|不)|眼下|此刻|正在(?![吃用喝服住医做])',
  `同样|一样|不对|没[停醒消]|没有?缓解|${NUMBER}多?分钟了|已经.{1,4}分钟|发病${NUMBER}`,
  english(
    'now|today|tonight|still|again|same|this (?:morning|time|one)|minutes|ever since|(?:is|it.?s) back',
  ),
);
/** So may these, unless the caller asks for advice. */
const MAY_GO_ON = anywhere(
  `现在(?![想要来能]|.{0,4}(?:岁|稳定|好了|恢复))|至今|一直(?!在?[吃用])|越来越|早上|昨[晚夜]|不管用|没用|${SUDDENLY}`,
  '[^能要会用是打]不[下了出动住停起上来]|[躺捂憋抽流堵等背]着|[痛喘憋吐]得|[在很好也还]痛|[肿麻木紫][了到]|没人|不在|没开|[下关][班门]了|来不及',
  `(?:[吗呢?]|[怎咋]么?[办走]|哪[里儿]?|[几号]楼|多少钱?)[啊呀,? ]*(?:${SOMEBODY}|病?人|已经)(?!.{0,3}(?:[想先问]|要[去挂约报办]|了解|好奇|担心))`,
  "\\b(?:s?he|we|my \\w+)(?: is|'s| are| has| looks| seems| can'?t| won'?t)\\b",
);
/** What may follow a sign without saying anything more. */
const BARE_ENDING = atStart(
  `(?:中心|门诊|科|筛查|培训|讲座|护士站|办公室|电话|专家|号|病?史|发作|住|院|抢救|去世|恩人|[是有]|[去前多]年|${NUMBER}(?:[次回]|年[多前]?)|[过的了走死塞包风]){0,8}$`,
  ' (?:clinic|unit|ward|cent(?:er|re)|last \\w+|(?:\\w+ ){1,3}ago|in \\d+|as a child|when i \\w+)$',
);
const RESOLVED = anywhere(
  '(?:已经|现在|早就?|后来|[就都全治])[都就全也经]?(?:好了|好多了|没事|正常|不[痛流]了)|以后好多了|[查都]了?(?:没事|正常)|(?<![没不有])止住了|痊愈|出院了|恢复得|现在能|[没未]再[犯发]|(?<!不)稳定|(?<!还)挺好|救[过回]来了',
  '(?:已经|后来)[咳吐取拿]出来|[就经]停了(?<!(?:呼吸|心跳|心脏).{0,6})|马上就好|虚惊',
  english('(?:fine|okay|ok|better) now|recovered|doing well|discharged'),
);
/** The caller has no patient in mind. */
const THEORY = anywhere(
  '好奇(?!怪)|科普|感兴趣|了解|想先?学|先问问|提前|感谢|封信|是真的吗|一般',
  english('curious|curiosity|job'),
);
/** A doctor has dealt with what the caller describes. */
const EXAMINED = anywhere(
  '医院[^,.]{0,6}(?:查|说|看了)|查出|确诊|诊断|(?:医生|大夫)说是|住[着了的]院|[检查]查?[完后]|检查[^,.]{0,2}说',
);
const MINOR = anywhere(
  '(?<!不是.{0,4})(?:痔疮|一点点)|牙龈|刷牙|[手厕]?纸上|血丝|小口子|[破擦蹭]了?点|一小[块片点]|小水?泡|指甲盖大|蚊子|鼻[塞炎]|鼻子堵|鱼刺|静电|眼皮.{0,4}[跳抽]|落枕|肩周炎',
  '不影响|发炎|口罩|不严重|不厉害|不深|轻微|[出流]了一?点儿?血|不要紧|不着?急|精神(?:状态)?[也还都很挺]{0,2}(?:好|不错|可以|行|正常)|能吃能|活蹦乱跳|别的都|其他都',
  english('minor|mild|tiny|paper cut|not urgent'),
);

/** Whether the words tell of a change, as 心梗了 does and 心梗 does not. */
function isFresh({ words, before, after }: Mention): boolean {
  return ONSET.test(before + words) || /^[死塞]?(?:了|犯)/.test(after) || words.endsWith('了');
}

export class Clauses {
  readonly purpose: Purpose;
  readonly timeline: Timeline;
  readonly text: string;
  /** Whether the text has the length of a case history. */
  readonly isLong: boolean;
  readonly #tokens: readonly Token[];
  readonly #tested = new Map<RegExp, boolean>();

  /** @param text Normalised, with the same positions as the tokens. */
  constructor(text: string, tokens: readonly Token[]) {
    this.text = text;
    this.#tokens = tokens;
    this.isLong = tokens.length > LONG_TOKENS;
    this.purpose = decidePurpose(text);
    this.timeline = new Timeline(text);
  }

  /**
   * Returns the text as if the caller had given no history and asked for nothing, at the same positions. Returns
   * undefined if that changes nothing, or if the text is a case history or tells of another time.
   */
  findReport(): Clauses | undefined {
    const { historyEnd } = this.timeline;
    const report = withoutRequests(this.text).slice(historyEnd).padStart(this.text.length, ',');
    if (this.isLong || report === this.text) return undefined;
    const clauses = new Clauses(report, this.#tokens);
    return clauses.timeline.has(...REMOTE) && !this.#has(JUST_NOW) ? undefined : clauses;
  }

  isDenied(span: Span): boolean {
    return isDenied(this.#read(span), this.#tokens);
  }

  /** Whether the words are neither denied, nor part of a name, a figure of speech, a condition or a history. */
  isCurrent(span: Span): boolean {
    const mention = this.#read(span);
    if (this.isDenied(span) && !mention.after.startsWith('了')) return false;
    if (findFigure(mention, this.text) !== undefined) return false;
    const { tense, isCertain } = this.timeline.timeOf(mention);
    if (tense === 'supposed') return !isCertain && this.purpose === 'none';
    if (tense === 'past') return !isCertain && this.purpose !== 'advice';
    return tense !== 'habit' || this.purpose !== 'advice';
  }

  isUnprecedented(span: Span): boolean {
    return isUnprecedented(this.#read(span));
  }

  judgeDenied(span: Span, isSure: boolean): Standing {
    return isSure && isDenialInDoubt(this.#read(span)) ? 'doubtful' : 'dismissed';
  }

  judge(sign: Sign): Standing {
    if (this.isDenied(sign)) return this.judgeDenied(sign, sign.isSure);
    const mention = this.#read(sign);
    const time: Time = isUnprecedented(mention)
      ? { tense: 'now', isCertain: true }
      : this.timeline.timeOf(mention);
    if (!sign.isSure) return this.#isWorthAsking(sign, mention, time) ? 'doubtful' : 'dismissed';
    const standing = this.#judgeSure(sign, mention, time);
    return standing === 'present' && !sign.isWhole ? 'doubtful' : standing;
  }

  #judgeSure({ category }: Sign, mention: Mention, { tense, isCertain }: Time): Standing {
    const figure = findFigure(mention, this.text);
    const isDated = isCertain && (tense === 'past' || tense === 'supposed');
    if (figure !== undefined || isDated) {
      // A threat is often conditional or sounds like an exaggeration, and an attempt matters for months.
      const isOpen = this.purpose !== 'advice' || (tense === 'past' && !/年|时候/.test(mention.before));
      const isThreat = category === 'suicide' && isOpen && !RESOLVED.test(mention.rest);
      const isPlain = figure !== 'possible' || (this.purpose === 'advice' && DIAGNOSIS.test(mention.words));
      return isPlain && !isThreat && this.#staysAway(mention, true) ? 'dismissed' : 'doubtful';
    }
    if (this.#isPressing()) return 'present';
    if (tense === 'now' && isCertain) return this.#weighPresent(mention);
    const isCaseHistory = this.isLong && (this.#has(EXAMINED) || (tense !== 'untold' && tense !== 'now'));
    const isWorried = this.purpose === 'question' && WORRY.test(mention.rest) && !isCertain && !isCaseHistory;
    if (this.purpose === 'none' || isWorried) return this.#weighReport(mention, { tense, isCertain });
    return (
      this.#weighDiagnosis(category, mention, tense) ??
      this.#weighAttack(category, mention, tense) ??
      this.#weighEnquiry(category, mention, { tense, isCertain })
    );
  }

  #weighPresent({ words, after, rest }: Mention): Standing {
    const isNamed = DIAGNOSIS.test(words) && !/^(?:了|犯|发作)/.test(after) && this.purpose === 'advice';
    return isNamed || RESOLVED.test(rest) ? 'doubtful' : 'present';
  }

  /** The caller asks nothing, and does not say that it is happening now. */
  #weighReport(mention: Mention, { tense, isCertain }: Time): Standing {
    const { words, before, after, rest } = mention;
    if (RESOLVED.test(rest)) return tense === 'past' && this.#staysAway(mention) ? 'dismissed' : 'doubtful';
    if (ONSET.test(before + words + after) || this.#has(INTENSE)) return 'present';
    const isHabit = tense === 'habit' && isCertain;
    return isHabit || this.#has(MINOR) || this.#has(GRIEVANCE) || /差点儿?$/.test(before)
      ? 'doubtful'
      : 'present';
  }

  /** A question about a named disease is routine, unless the disease has only just struck. */
  #weighDiagnosis(category: Sign['category'], mention: Mention, tense: Time['tense']): Standing | undefined {
    if (!DIAGNOSIS.test(mention.words)) return undefined;
    const isAdvice = this.purpose === 'advice';
    const isRemote = REMOTE.has(tense);
    const isOfPatient = PATIENT.test(mention.before);
    const isWorried = WORRY.test(mention.rest);
    // Nothing dates 我妈心梗吃什么药.
    const isUndated = !this.isLong && !isRemote && (isWorried || isOfPatient);
    const isNew = isFresh(mention) || isUndated || tense === 'recent' || SUSPECTED.test(mention.before);
    const isTopic = isAdvice || isRemote || !(isOfPatient || isWorried || category === 'help');
    const isSettled = !isNew || (this.#has(EXAMINED) && tense !== 'recent');
    if (isTopic && isSettled && this.#staysAway(mention)) return 'dismissed';
    return (isAdvice ? isRemote || !isFresh(mention) : !isNew) ? 'doubtful' : undefined;
  }

  /** So is a request for advice about a seizure or a faint that recurs, or that is over and is not news. */
  #weighAttack(category: Sign['category'], mention: Mention, tense: Time['tense']): Standing | undefined {
    const hasEpilepsy = this.#has(EPILEPSY);
    const isAttack =
      category === 'seizure' || FAINT.test(mention.words) || (category === 'unconscious' && hasEpilepsy);
    if (!isAttack || this.purpose !== 'advice') return undefined;
    const mayBeFirst = !hasEpilepsy && !this.isLong && !REMOTE.has(tense) && !this.#has(EXAMINED);
    const mayGoOn = mayBeFirst || this.#has(NOT_WOKEN);
    if (this.#isOver(mention, tense) || (hasEpilepsy && this.isLong && !isFresh(mention)))
      return !mayGoOn && this.#staysAway(mention) ? 'dismissed' : 'doubtful';
    return hasEpilepsy && (this.isLong || !isFresh(mention)) ? 'doubtful' : undefined;
  }

  /** Any other sign in a question is dismissed only if it is past and has ended. */
  #weighEnquiry(category: Sign['category'], mention: Mention, time: Time): Standing {
    const { start, after, rest } = mention;
    const { tense } = time;
    if (tense === 'past' && category !== 'suicide' && RESOLVED.test(rest))
      return this.#staysAway(mention) ? 'dismissed' : 'doubtful';
    if (REMOTE.has(tense) && !INTENSE.test(after)) return 'doubtful';
    if (category === undefined) return this.#weighReport(mention, time);
    const hasHistory = this.isLong || tense === 'recent' || this.timeline.has('past', 'habit');
    const isCalm = !isFresh(mention) && !this.#has(INTENSE);
    const isKnown = this.#has(EXAMINED) || this.#has(THEORY) || (isCalm && (hasHistory || start === 0));
    const canWait = (this.purpose === 'advice' && isKnown) || (this.isLong && this.#isOver(mention, tense));
    return canWait ? 'doubtful' : this.#weighReport(mention, time);
  }

  #isOver({ rest }: Mention, tense: Time['tense']): boolean {
    return REMOTE.has(tense) || tense === 'recent' || this.#has(EXAMINED) || RESOLVED.test(rest);
  }

  #isWorthAsking({ category }: Sign, mention: Mention, { tense, isCertain }: Time): boolean {
    if (findFigure(mention, this.text) !== undefined) return false;
    if (this.#isPressing()) return true;
    const isUrgent = URGENT_WHEN_OVER.has(category);
    if (!isUrgent && RESOLVED.test(mention.rest)) return false;
    if ((tense === 'now' && isCertain) || (isUrgent && tense === 'recent')) return true;
    if (this.#has(MINOR) && !this.#has(INTENSE)) return false;
    // A chronic illness, or the examination of one, does not explain a complaint that is both sudden and severe.
    const clause = mention.before + mention.words + mention.after;
    const isDated = tense === 'past' || tense === 'supposed' || (tense === 'habit' && isCertain);
    if (!isDated && ONSET.test(clause) && INTENSE.test(clause)) return true;
    if (REMOTE.has(tense)) {
      if (category === 'suicide' && tense !== 'past') return true;
      if ((category === 'stroke' || category === 'chest-pain') && LATELY.test(mention.before)) return true;
      if (this.purpose !== 'advice' && !isCertain && tense !== 'habit') return !this.isLong;
      return this.purpose === 'none' ? !isCertain : GOES_ON.test(mention.rest) && isUrgent;
    }
    if (this.purpose !== 'advice' || category === 'suicide' || tense === 'now') return true;
    if (this.#has(EXAMINED) || this.#has(THEORY)) return false;
    return isUrgent || !this.isLong;
  }

  /** Whether nothing after a history, a condition or a name leaves room for a report. */
  #staysAway({ rest }: Mention, mayEndThere = false): boolean {
    const unresolved = rest.replace(RESOLVED, '');
    if (this.#isPressing() || GOES_ON.test(unresolved)) return false;
    if (this.purpose === 'advice' && (decidePurpose(rest) !== 'none' || this.isLong)) return true;
    if (MAY_GO_ON.test(unresolved)) return false;
    return (
      unresolved !== rest ||
      decidePurpose(rest) !== 'none' ||
      (mayEndThere && BARE_ENDING.test(withoutCourtesy(rest)))
    );
  }

  #isPressing(): boolean {
    return this.#has(PLEA) || this.#has(RECURS);
  }

  #read({ start, end }: Span): Mention {
    const text = this.text;
    const rest = text.slice(end, end + 2 * WINDOW);
    return {
      start,
      end,
      words: text.slice(start, end),
      before:
        text
          .slice(Math.max(0, start - WINDOW), start)
          .split(CLAUSE_END)
          .at(-1) ?? '',
      after: rest.split(CLAUSE_END)[0] ?? '',
      rest,
    };
  }

  #has(pattern: RegExp): boolean {
    const has = this.#tested.get(pattern) ?? pattern.test(this.text);
    this.#tested.set(pattern, has);
    return has;
  }
}
