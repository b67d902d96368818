/**
 * Decides whether alarming words describe the present. Each mention is judged on its own, so a present sign counts
 * whatever else the text denies or recalls. Where the wording allows both readings, the caller is asked.
 */
import type { Token } from '../read-tokens.js';
import { isDenialInDoubt, isDenied, isUnprecedented } from './denials.js';
import { findSpans, type Span } from './find-signs.js';
import {
  anywhere,
  atEnd,
  atStart,
  DEVICE_NAME,
  english,
  everywhere,
  NOW,
  ONSET,
  PERSON,
  PLEA,
  SOMEBODY,
  WORRY,
  type Mention,
} from './markers.js';
import {
  endsPlainly,
  followsPerson,
  isCalm,
  isCompared,
  isPlainCondition,
  isPlainFigure,
  isPlainHistory,
  isPlainName,
  isPlainTopic,
  leadsToPresent,
  precedesErrand,
  precedesQuestion,
  SET_PHRASES,
  type Figure,
} from './plain-forms.js';
import { NUMBER, SEVERELY, SUDDENLY } from './vocabulary.js';

export type Standing = 'present' | 'doubtful' | 'dismissed';

const CLAUSE_END = /[,.;!?\n]|但是?|可是|\bbut\b/;
/** How many characters on each side of a mention are examined. */
const WINDOW = 80;
/** Recognisers omit punctuation, so a marker that is more characters or words away may belong to another clause. */
const MARKER_REACH = 7;

const INTENSE = anywhere(SEVERELY, '[冷大]汗|不止|止不住|[好很]多|紫');
const SEVERE = anywhere(INTENSE.source, '喘|晕');
const CURIOSITY = anywhere(
  '多少下|一定是|了解|教一下|科普|好奇|想先?[学买]|程度|一回事|常备|应对|的人|部门|课|资料|一般|哪些|有必要|区[分别]|叫什么|你们(?:医院)?有|想.{0,2}查|当时的',
);
/** The caller says that the question is theoretical. */
const THEORY = anywhere(
  '好奇|科普|提前(?:知道|了解|问|学)|想先?学|到时候|是真的吗|随便问|以备',
  english('curious|curiosity'),
);
const RECURS = anywhere(
  '(?:今[天早晚]|现在|突然).{0,4}(?:加重|更厉害)|又(?:犯|发作|来了|这样|开始|不行)|[跟和][上那]一?[次回]一[样模]|(?:现在|他|她)就是?这样',
  english('happening (?:again|now)'),
);

/** After a condition or a general question, these show that it is complete and that a report follows. */
const NEW_REPORT = atEnd(
  `(?:[了啊呀吧吗呢,.!?]|的时候|(?:就|也得).{1,6})${SOMEBODY}{1,3}${SUDDENLY}?`,
  "\\byou\\b.* (?:s?he|i|my \\w+)(?: is| am| has|'[sm]) (?:having )?(?:an? )?",
);
const PRESENT_TENSE = atEnd("(?:\\b(?:is|am|has)|'m) (?:having )?(?:an? )?");
/** An event to which a date belongs, so that the date says nothing about a sign after it. */
const DATED_EVENT =
  /(?:出的?院|手术|支架|搭桥|化疗|^出?生?的|好好的|没事|没.{0,2}过|病人?|血压)(?!.*[时中后因])/;
const SELF_HARM = /自杀|轻生|不想活|活不下去|跳[楼河江]|割腕|上吊|kill myself|end my life/;

const NAME_AFTER = atStart(
  '[性症病]?的?(?:中心|门诊|专[科病家]|[内外]?科|病[房区]|单元|绿色?通|筛查|风险|高危|预防|防治|干预|热线|促醒|整形|介入|睡眠监测|咨询(?:门诊|电话)|康复|后遗|恢复期|病?史|手术|术后)',
  '[法术仪]?的?(?:培训|课|讲座|知识|常识|技能|演练|宣[传教]|科普|手册|证|[收车]?费(?![劲力])|发票|票据|记录|保险|理赔|鉴定|疤|[包箱膏室](?![友扎])|站(?![不都也着])|转运|调度|办公室|微创|三项|基因|检测|通道|(?:怎么|如何)收费)',
  ' (?:cent(?:er|re)|clinic|unit|ward|department|rehab|prevention|screening|risk|training|class|course|bill|fees?\\b|medic|specialist|awareness|survivor|hazard)',
);
const NAME_BEFORE = atEnd(
  '(?:预防|防止|避免|防|治疗?|筛查|学习?|关于|了解|擅长|抗)(?:一下|老人|小儿|孩子)?',
  '\\b(?:prevent\\w*|risk of|learn|history of|signs of) (?:an? )?',
);
/** These name a disease, an event or a service, and so also occur in talk about paperwork. */
const TERM = atStart(
  '心梗|心肌梗|心绞痛|中风|脑?卒中|脑梗|脑[出溢]?血|偏瘫|半身不遂|车祸|中毒|惊厥|羊.[疯风]|难产|猝死|刀伤|热射病|严重过敏',
  '急救|抢救|救护车|救命|救人|心肺复苏|海姆立克|除颤|人工呼吸|stroke|heart attack|ambulance|car accident|cpr',
);
const PAPERWORK = anywhere(
  '复[查诊印]|随访|康复|理疗|病[历案]|报销|医保|发票|证明|理赔|鉴定|费用|收费|多少钱|价格|结[算账]|[开配续][点个]?.{0,2}药(?![瓶盒])|拆线|换药|探[视望]',
  '感谢|锦旗|表扬|报名|培训|讲座|招聘|饮食|忌口|注意(?:什么|些|事项)|转院|出院|保险|盖章|建档|送饭|护工|残疾证|普通病房|后遗症|志愿者|停车(?!场)|(?<!在.{0,4})体检|疤',
  english(
    'follow.up|check.?up|records?|insurance|bill|invoice|refill|rehab\\w*|cost|certificate|visiting|job',
  ),
);
const ENQUIRY = anywhere(
  '挂.{0,6}[号科]|[哪么啥]个?科|预约|[想要]约|门诊|专家|几点|几楼|报告|调理|主任|化验|针灸|封信|租|想挂|投诉|想.{0,2}[查看]|[能以].{1,8}吗|[什么啥]药',
  english('appointment|book|which department'),
);

const PAST = everywhere(
  `[去前]年|[那当早]年|年[初前轻]|上个?(?:月|星期|礼拜)|上[周次回]|(?<!分钟|小时|钟头|刻钟)[以之]前|曾经|小时候|当时(?!就)|(?<!刚才?)那[次回天时会]|既往|那晚|(?:岁|生|年轻)的?时候|[初高]中时|原[来先]|头年|旧年|早些年|生老大|上一胎|[出头][生胎]时|前(?:阵|段|些|[几两][年天个周])`,
  `${NUMBER}个?多?(?:年|月|周|星期|礼拜|天)[以之]?前|${NUMBER}月份|(?:19|20)\\d\\d年|[得有犯患]过(?!敏)|发生过`,
  english(
    'last (?:year|month|week|time|spring|summer|winter)|used to|previously|(?:years?|months?|weeks?) ago',
  ),
);
const PAST_AFTER = atStart(
  `过(?![去来敏量]|了?${NUMBER}个?(?:分钟|小时|会))|(?:发作|住院|住|抢救)过|[以之]?后(?:遗|留|恢复|的|${NUMBER}个?[年月])|那[次回年]|来?是.{0,6}(?:年|以前)|.{0,3}(?:治好|救[回过]来)|老病号|多年|住在你们|住的?院|[走没]的|出院|去世|(?:已经|都|有)?${NUMBER}个?多?[年月](?!大|的[宝孩婴娃])`,
  '[\\w ]{0,30}\\b(?:last (?:year|month|week|spring|summer|winter)|(?:years?|months?|weeks?) (?:ago|back)|in (?:19|20)\\d\\d|as a child|in (?:january|february|march|april|may|june|july|august|\\w+ber))',
);
const ONGOING = anywhere('开始|以来|到现在|起就', english('since'));
const RESOLVED = anywhere(
  '(?:已经|现在|早就?|后来|[就都全治])[都就全也经]?(?:好了|好多了|没事|正常|不[痛流]了)|(?<![没不有])止住了|痊愈|出院了|恢复得|现在能|[没未]再[犯发]|(?<!不)稳定|(?<!还)挺好|救[过回]来了',
  '(?:已经|后来)[咳吐取拿]出来|[就经]停了(?<!(?:呼吸|心跳|心脏).{0,6})|马上就好|虚惊',
  english('(?:fine|okay|ok|better) now|recovered|doing well|discharged'),
);
const HABITUAL = anywhere(
  `偶尔|有时|平时(?!身体|没|[很挺都]好)|经常|时不时|每次|容易|老毛病|这[几半两一]个?[年月]|最近[老总]|(?<![孕怀].{0,2})${NUMBER}个?多?[年月]多?了|[爬上]楼`,
  english('sometimes|occasional\\w*|for (?:\\w+ )?(?:months|years)'),
);

const CONDITION = everywhere(
  '(?:如果|(?<![主只])要是)(?!方便|可以|能)|万一|假如|比如说|假设|一旦|倘若|若是|哪天|(?:遇|碰)[到上]有?人|以防|以后再|下次',
  english('(?<!know |wonder |sure |tell )if|in case|suppose'),
);
/** Unlike a condition, a general question or hearsay reaches only to the end of its clause. */
const GENERAL = anywhere(
  '会不会(?!是)|是否会|有没有可能(?!是)|(?:是不是|度)容易|哪些|[会能易](?:引起|导致|造成|诱发)|可能会|(?:担心|怕).{0,4}[会得]|什么(?:情况下|样的)|为什么会|听人?说.{0,12}会|(?:如何|怎么)[学做]|(?:怎[么样]|如何)(?:判断|识别|区分|预防|避免|防止|发现|知道)',
  '说明书|同意书|[网书]上(?![买购])|新闻|电视[上里剧]|梦[见到]',
  english(
    '(?:can|could|does)(?: \\w+){1,3} cause|how (?:do|can|to)(?: \\w+)? (?:recogni[sz]e|tell|spot|prevent|avoid)|what are|how long can',
  ),
);
/** In speech without punctuation, these words show that the condition has ended. */
const CONDITION_OVER = anywhere('[怎咋]么?办[啊呀]?[他她我]', '就.{1,8}(?:已经|正在)');
const CONDITION_AFTER = atStart(
  '.{0,2}(?<![说讲])的话|.{0,6}(?:发作前|是什么感觉|多久算|黄金|方法|什么程度|怎么区分|前兆|先兆|征兆|早期|有哪些|什么(?:症状|表现|区别|意思)|的区别|遗传|[几概]率|(?:怎么|如何)预防)|的?(?:病人|患者|人)?(?:一般|通常|平时(?!身体|没|[很挺都]好))',
);

const HYPERBOLE_BEFORE = atEnd(
  '(?:笑|(?<![月岁天周]|肚子)大|苦|困|饿|贵|等|排|忙|挤|绕|烦|吵|慢|热闹|尴尬|无聊|折腾)[得的到][我人让都快要想简直真差点]{0,6}',
  '[气吓急累愁][得的到]?[我人]?(?:都?快要?|都要|差点儿?|简直)|[气吓急][出成]|(?:房贷|工作|生活|费用?)压得我?|赖床|句话|简直[是要让人]{0,3}',
  '\\b(?:nearly|almost) (?:had|gave me) an? |\\bgiv\\w+ me an? ',
);
const IDIOM =
  /[气累][得到]?我?[都要想快直]{0,2}吐血|(?:钱包|荷包).{0,3}出血|心.{0,2}滴血|救命(?:恩|钱|药|稻草)|跳楼价|[对冲朝给]我.?翻白眼|压力.{0,6}喘不过气|气得.{0,5}[都快]要?犯|抢救一下|stroke of/g;
const GRIEVANCE = anywhere(
  '排.{0,6}队|[排等]了.{0,4}(?:小时|钟头|午)|[挂抢].{0,4}号|号.{0,3}难|价[格钱]|账单|[收药查]费|太贵|这么贵|态度|效率|流程|系统|停车|电话.{0,4}不通|房贷|作业|加班',
);
const GRIEVANCE_TOPIC = anywhere(
  '验证码|密码|账单|缴费单|就诊卡|这么多人|顺便|太贵|这么贵|态度|效率|流程|小程序|公众号|网站|难[挂抢约]',
);
const ALMOST = atEnd('(?:快要?|都要|真[要是想]|差点儿?|[让令]人|都想|[看听气急][得的]我)[都给就]?');
const DEVICE = new RegExp(`${DEVICE_NAME}[^我他她人爸妈爷奶孩娃着]{0,14}$`);
const MALFUNCTION = anywhere('反应|动静|抽|瘫|中毒|没气|不[动能行]|卡|黑|休克|抢救|respond|crash|collapse');
const MINOR = anywhere(
  '牙龈|刷牙|痔疮|[手厕]?纸上|血丝|小口子|[破擦蹭]了?点|一小[块片点]|一点点|小水?泡|指甲盖大|蚊子|鼻[塞炎]|鼻子堵|鱼刺|静电|眼皮.{0,4}[跳抽]|落枕|肩周炎',
  '不影响|发炎|口罩|不严重|不厉害|不深|轻微|[出流]了一?点儿?血|不要紧|不着?急|精神[也还都很挺]{1,2}(?:好|不错|可以)|能吃能|活蹦乱跳|别的都|其他都',
  english('minor|mild|tiny|paper cut|not urgent'),
);

export class Clauses {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  readonly #tested = new Map<RegExp, boolean>();
  readonly #found = new Map<RegExp, readonly Span[]>();

  /** @param text Normalised, with the same positions as the tokens. */
  constructor(text: string, tokens: readonly Token[]) {
    this.#text = text;
    this.#tokens = tokens;
  }

  isDenied(span: Span): boolean {
    return isDenied(this.#read(span), this.#tokens);
  }

  /** Whether the words are neither denied, nor part of a name, a figure of speech, a condition or a history. */
  isCurrent(span: Span): boolean {
    const mention = this.#read(span);
    const isLost = mention.after.startsWith('了');
    return !(
      (this.isDenied(span) && !isLost) ||
      this.#isName(mention) ||
      this.#findFigure(mention) !== undefined ||
      this.#isConditional(mention) ||
      this.#isPast(mention)
    );
  }

  isUnprecedented(span: Span): boolean {
    return isUnprecedented(this.#read(span));
  }

  judgeDenied(span: Span, isSure: boolean): Standing {
    return isSure && isDenialInDoubt(this.#read(span)) ? 'doubtful' : 'dismissed';
  }

  /** @param isSure False for words that are often harmless, which less is needed to dismiss. */
  judge(span: Span, isSure: boolean): Standing {
    const mention = this.#read(span);
    if (this.isDenied(span)) return this.judgeDenied(span, isSure);
    if (this.#isSetPhrase(mention)) return 'dismissed';
    const dismissal = !isSure || this.#isPlainlyHarmless(mention) ? 'dismissed' : 'doubtful';
    if (this.#isName(mention) || this.#findFigure(mention) !== undefined) return dismissal;
    if (this.#isConditional(mention) || this.#isPast(mention))
      return this.#mayGoOn(mention) ? 'doubtful' : dismissal;
    const standing = this.#weigh(mention, isSure);
    if (isSure) return standing === 'dismissed' ? dismissal : standing;
    return standing === 'present' ? 'doubtful' : 'dismissed';
  }

  /** Weighs a mention that may be of the present against the rest of the text. */
  #weigh({ words, before, after, rest }: Mention, isSure: boolean): Standing {
    if (this.#has(PLEA) || this.#has(RECURS) || /(?:is|am|'[sm]) having an? $/.test(before)) return 'present';
    const clause = before + words + after;
    const isSevere = SEVERE.test(this.#text.replace(words, '')) || INTENSE.test(words);
    const isAcute = NOW.test(clause) || ONSET.test(clause);
    if (RESOLVED.test(rest))
      return !isAcute && (this.#has(PAPERWORK) || this.#has(MINOR)) ? 'dismissed' : 'doubtful';
    if (TERM.test(words) && this.#has(PAPERWORK) && !/^(?:了|犯|发作)/.test(after) && !ONSET.test(clause))
      return isAcute ? 'doubtful' : 'dismissed';
    if (TERM.test(words) && /^[以之]?后/.test(after) && !this.#has(NOW) && !this.#has(SEVERE))
      return 'doubtful';
    if (this.#has(THEORY) && !isAcute) return 'doubtful';
    if (isAcute && isSure) return 'present';
    if (this.#has(MINOR) && !isSevere) return 'doubtful';
    const isErrand = this.#has(PAPERWORK) || this.#has(ENQUIRY);
    const isUrgent = [NOW, ONSET, WORRY].some((pattern) => this.#has(pattern)) || isSevere;
    const isTalkedAbout = this.#has(PAPERWORK) || this.#has(CURIOSITY) || (isErrand && TERM.test(words));
    if (isTalkedAbout && !isUrgent && !/了/.test(words + after.charAt(0)))
      return TERM.test(words) && this.#has(CURIOSITY) ? 'dismissed' : 'doubtful';
    if (!isUrgent && (/差点儿?$/.test(before) || this.#has(GRIEVANCE_TOPIC))) return 'doubtful';
    if (isSure) return HABITUAL.test(clause) && (isErrand || !this.#has(SEVERE)) ? 'doubtful' : 'present';
    return !isAcute && (isErrand || HABITUAL.test(clause)) ? 'doubtful' : 'present';
  }

  /** Whether a sure sign stands in one of the few forms that cannot be read as a report. */
  #isPlainlyHarmless(mention: Mention): boolean {
    const { words, rest } = mention;
    if (this.#has(PLEA) || this.#has(RECURS) || isCompared(mention)) return false;
    const isOver = RESOLVED.test(rest);
    // A threat is often conditional, or sounds like an exaggeration.
    if (SELF_HARM.test(words) && !isOver && !this.#isName(mention)) return false;
    const figure = this.#findFigure(mention);
    if (figure !== undefined) return isPlainFigure(mention, figure);
    if (precedesErrand(mention)) return true;
    if (leadsToPresent(rest.replace(RESOLVED, ''))) return false;
    if (isOver && this.#isPast(mention)) return true;
    return (isOver || endsPlainly(rest) || precedesQuestion(mention)) && this.#hasPlainMarker(mention);
  }

  #hasPlainMarker(mention: Mention): boolean {
    if (isPlainCondition(mention) || isPlainHistory(mention)) return true;
    const has = (pattern: RegExp): boolean => this.#has(pattern);
    const isAskedAbout = this.#isName(mention) && precedesQuestion(mention) && !followsPerson(mention);
    return isCalm(has) && (isAskedAbout || isPlainName(mention) || isPlainTopic(mention, has));
  }

  #isSetPhrase({ start, end, rest }: Mention): boolean {
    const phrase = this.#find(SET_PHRASES).find((one) => one.start <= start && end <= one.end);
    return (
      phrase !== undefined &&
      endsPlainly(rest.slice(phrase.end - end)) &&
      ![PLEA, RECURS, NOW, WORRY, INTENSE].some((pattern) => this.#has(pattern)) &&
      !leadsToPresent(rest)
    );
  }

  /** Whether something that is told as a history or a condition may be happening all the same. */
  #mayGoOn(mention: Mention): boolean {
    const { start, before, words, after } = mention;
    if (this.#has(RECURS) || this.#has(PLEA) || this.isUnprecedented(mention)) return true;
    if (
      this.#find(CONDITION).length > 0 ||
      [PAPERWORK, ENQUIRY, RESOLVED].some((pattern) => this.#has(pattern))
    )
      return false;
    // Without punctuation, a date may belong to another event, as in 上个月做的手术伤口大出血.
    const between = this.#findSince(PAST, mention);
    if (between !== undefined && !PAST_AFTER.test(after) && /[的过了]|^[\w ]+$/.test(between)) return true;
    if (/\b(?:is|am|are) $/.test(before)) return true;
    const isFresh = /刚|今[天早晚]/.test(this.#text.slice(Math.max(0, start - WINDOW), start));
    return isFresh || SEVERE.test(after) || (!/[年月]/.test(before) && (words + after).endsWith('了'));
  }

  #isName({ before, after }: Mention): boolean {
    return (
      NAME_AFTER.test(after) ||
      (NAME_BEFORE.test(before) &&
        !/同学$|[放上]学$|showing/.test(before) &&
        !/^(?:了|加重|越来越)/.test(after))
    );
  }

  #findFigure({ words, before, start, end }: Mention): Figure | undefined {
    if (this.#find(IDIOM).some((idiom) => idiom.start < end && start < idiom.end)) return 'idiom';
    if (HYPERBOLE_BEFORE.test(before) || (ALMOST.test(before) && this.#has(GRIEVANCE) && !NOW.test(before)))
      return 'exaggeration';
    const lead = this.#text.slice(Math.max(0, start - WINDOW), end);
    return MALFUNCTION.test(words) && !PERSON.test(lead) && DEVICE.test(lead) ? 'device' : undefined;
  }

  #isConditional(mention: Mention): boolean {
    const { before, words, after } = mention;
    if (CONDITION_AFTER.test(after) && !NOW.test(before) && !/是不是/.test(before + after)) return true;
    const isFact = NOW.test(before) || NEW_REPORT.test(before) || (words + after).endsWith('了');
    if (GENERAL.test(before + words) && !isFact) return true;
    if (/会$/.test(before) && /吗|么/.test(after)) return true;
    const between = this.#findSince(CONDITION, mention);
    if (between === undefined) return false;
    if (CONDITION_OVER.test(between)) return false;
    if (NEW_REPORT.test(between) && /了|[a-z]/.test(words + after.charAt(0))) return false;
    // A later clause that names a relative reports a fact.
    const later = (between + words).split(CLAUSE_END).slice(1).join();
    return (
      !NOW.test(later) && !/现在|\bnow\b/.test(between + after) && !/我[爸妈爷奶老儿女家]|\bmy /.test(later)
    );
  }

  #isPast(mention: Mention): boolean {
    const { before, words, after } = mention;
    if (PRESENT_TENSE.test(before) || this.isUnprecedented(mention)) return false;
    if (PAST_AFTER.test(after) && !NOW.test(before) && !ONGOING.test(after)) return true;
    const between = this.#findSince(PAST, mention);
    if (between === undefined || NOW.test(between + words) || ONGOING.test(between + after)) return false;
    const isNew = (words + after.charAt(0)).includes('了') || ONSET.test(between + words);
    if (DATED_EVENT.test(between) && isNew && !this.#has(RESOLVED)) return false;
    const isNear = !CLAUSE_END.test(between) && between.replaceAll(/\w+ ?/g, 'w').length <= MARKER_REACH;
    if (isNear) return !between.includes('又');
    return (
      !ONSET.test(before + words) && (this.#has(PAPERWORK) || RESOLVED.test(this.#text.slice(mention.end)))
    );
  }

  /** Returns the text from the last marker that starts before the mention ends, up to the mention. */
  #findSince(markers: RegExp, { start, end }: Span): string | undefined {
    const marker = this.#find(markers).findLast((one) => one.start < end && one.end > start - WINDOW);
    return marker === undefined ? undefined : this.#text.slice(marker.end, start);
  }

  #read({ start, end }: Span): Mention {
    const text = this.#text;
    const rest = text.slice(end, end + WINDOW);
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
    const has = this.#tested.get(pattern) ?? pattern.test(this.#text);
    this.#tested.set(pattern, has);
    return has;
  }

  #find(pattern: RegExp): readonly Span[] {
    const spans = this.#found.get(pattern) ?? findSpans(pattern, this.#text);
    this.#found.set(pattern, spans);
    return spans;
  }
}
