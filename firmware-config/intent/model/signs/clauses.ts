/**
 * Decides whether alarming words describe the present. Each mention is judged on its own, so a present sign counts
 * whatever else the text denies or recalls. Where the wording allows both readings, the caller is asked.
 */
import { isNegated } from '../negation.js';
import type { Token } from '../read-tokens.js';
import { findSpans, type Span } from './find-signs.js';
import { anyOf, NUMBER, SEVERELY, SUDDENLY } from './vocabulary.js';

export type Standing = 'present' | 'doubtful' | 'dismissed';

const anywhere = (...lines: string[]): RegExp => new RegExp(anyOf(...lines));
const everywhere = (...lines: string[]): RegExp => new RegExp(anyOf(...lines), 'g');
const atStart = (...lines: string[]): RegExp => new RegExp(`^${anyOf(...lines)}`);
const atEnd = (...lines: string[]): RegExp => new RegExp(`${anyOf(...lines)}$`);
const english = (...lines: string[]): string => `\\b${anyOf(...lines)}\\b`;

const CLAUSE_END = /[,.;!?\n]|但是?|可是|\bbut\b/;
/** How many characters on each side of a mention are examined. */
const WINDOW = 80;
/** Recognisers omit punctuation, so a marker that is more characters or words away may belong to another clause. */
const MARKER_REACH = 7;

const NOW = anywhere(
  '现在|这会|此刻|眼下|正在|刚|今[天早晚儿]|这[次回]|已经|还在|而家|结果(?!出)|真的',
  english('now|just|today|tonight|this (?:morning|time)|currently|still'),
);
const ONSET = anywhere(SUDDENLY, '又|越来越|加重|一直', english('sudden\\w*|again|worse'));
const PLEA = anywhere('快来|快点|赶[紧快]|救救|快救|快[叫派]', english('hurry|quickly|please help'));
const INTENSE = anywhere(SEVERELY, '[冷大]汗|不止|止不住|[好很]多|紫');
const SEVERE = anywhere(INTENSE.source, '喘|晕');
const WORRY = anywhere(
  '[怎咋]么?[办整]|怀疑|好像|可能是|需要(?:救护车|急救|抢救)',
  english('having|need an ambulance'),
);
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

const SOMEBODY =
  '(?:[我他她爸妈爷奶娃]|[孩儿孙妻]子|小孩|宝宝|女儿|老[人伴公婆]|[父母]亲|丈夫|媳妇|有人|同[事学]|朋友|邻居)';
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

const DENIED_BEFORE = atEnd(
  '(?<![用要需])(?:不用|不需要?|不必|无需|用不着|没必要|不要)你?们?[叫派打喊来]?',
  '(?:不至于|[算谈]不上|排除了?|不算|不像是?|从[来没不]{1,2}有?|(?<!有)没有?(?:想过要?|到|说|被|把|见|出|流|发现)|(?<!是)不是(?:[想要说]|那种)|(?<!会)不会去?|不存在|不伴有?|不想|冇|没得|没啥)',
  "\\b(?:no need|(?:don't|dont|not) need|ruled out|not going to)(?: \\w+){0,3} ",
);
/** Only these may stand between a sign and its denial: in 抽搐退烧药倒是没有 the denial is of something else. */
const SYMPTOM =
  '(?:[头胸腹][痛疼闷晕]|发[烧热]|气[短喘]|心[慌悸]|恶心|呕吐|抽搐|出[汗血]|咳嗽|嘴歪|说话不清|昏迷|晕倒|呼吸困难)';
const DENIED_AFTER = atStart(
  `(?:[、和]?${SYMPTOM})*(?:什么的|之类的|这些|的(?:情况|症状|感觉|想法|念头))?[都也倒是]{0,3}(?:没有|(?<=[都也倒是])(?:没|不会)|不至于)[过的了啊]?$`,
  '[就是倒先]?不(?:用|需要|必)[来派叫]?了?(?:$|谢|我们?自己)|[谈算]不上(?:$|[就只])|(?:已经)?排除了?$',
);
/** "Never this bad" denies only the past. */
const UNPRECEDENTED = anywhere(
  '从来?[没未]有?(?:这么|这样)',
  `没.{0,2}过${SUDDENLY}`,
  '\\bnever\\b.{0,40}\\b(?:this bad|like this)',
);
const DENIED_LIST = new RegExp(`(?<!有)(?:没有?|无|否认)(?:${SYMPTOM}[、和或]者?){1,4}$`);
/** Without punctuation, 没有发烧胸痛 may deny one sign or both. */
const DENIED_RUN =
  /(?<!有)(?:没有?|无|否认)(?:发[烧热]|胸[痛闷]|头[晕痛]|恶心|呕吐|心慌|昏迷|抽搐|出血){1,3}$/;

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
  `[去前]年|[那当早]年|年[初前轻]|上个?(?:月|星期|礼拜)|上[周次回]|以前|(?<!分钟|小时)之前|曾经|小时候|当时(?!就)|(?<!刚才?)那[次回天时会]|既往|那晚|(?:岁|生|年轻)的?时候|[初高]中时|原[来先]|头年|旧年|早些年|生老大|上一胎|[出头][生胎]时|前(?:阵|段|些|[几两][年天个周])`,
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
const DEVICE =
  /(?:系统|网[站页络]|程序|软件|公众号|[手助号费印]机|电脑|页面|屏幕|按[钮键]|血[压糖][计仪]|轮胎|信号|点了|扫码|刷卡|\bapp\b|website|portal|system)[^我他她人爸妈爷奶孩娃着]{0,14}$/;
const PERSON = anywhere(
  '[他她爸妈爷奶孩娃]|老[人伴公婆]|儿子|女儿|同[事学]|邻居|朋友|[玩看]',
  english('he|she'),
);
const MALFUNCTION = anywhere('反应|动静|抽|瘫|中毒|没气|不[动能行]|卡|黑|休克|抢救|respond|crash|collapse');
const MINOR = anywhere(
  '牙龈|刷牙|痔疮|[手厕]?纸上|血丝|小口子|[破擦蹭]了?点|一小[块片点]|一点点|小水?泡|指甲盖大|蚊子|鼻[塞炎]|鼻子堵|鱼刺|静电|眼皮.{0,4}[跳抽]|落枕|肩周炎',
  '不影响|发炎|口罩|不严重|不厉害|不深|轻微|[出流]了一?点儿?血|不要紧|不着?急|精神[也还都很挺]{1,2}(?:好|不错|可以)|能吃能|活蹦乱跳|别的都|其他都',
  english('minor|mild|tiny|paper cut|not urgent'),
);

const PATIENT = atEnd(SOMEBODY, '[人者位床客婆公哥姐弟妹叔姨]');
const FILLER = `(?:${SOMEBODY}|${SUDDENLY}|家里?|人|病人|半夜|晚上|夜里|在家|以后|再次?|[出发][现生]|[遇碰][到上]|急性|严重|高热|过敏性?|煤气|脑|是不是|[得犯有]过?|了|一次|因为?|的?时候|[春夏秋冬]天)*`;
const FILLER_EN =
  '(?: (?:s?he|i|you|my \\w+|some\\w+|an?|the|has|have|had|having|is|gets?|starts?|becomes?|ever))* ';
const PLAIN_CONDITION = atEnd(
  `(?:如果|(?<![主只])要是|万一|假如|假设|一旦|哪天|以防|下次|引起|导致|造成|诱发|会不会|可能会|情况下才?需?要?叫?|预防|防止|避免|识别|判断|梦[见到])${FILLER}`,
  `\\b(?:if|in case|cause|prevent|avoid|recogni[sz]e|spot|risk of)${FILLER_EN}`,
);
const PLAIN_HISTORY = atEnd(
  `(?:[去前那]年|年[初前]|上个?(?:月|星期|礼拜)|上[周次回]|以前|曾经|小时候|年轻的?时|(?:年|月|周|星期)[以之]?前|月份|前几年|上一胎|[得有犯患]过)${FILLER}`,
  `\\b(?:history of|used to|ago|last (?:year|month))${FILLER_EN}`,
);
const PLAIN_HISTORY_AFTER = atStart(
  `(?:发作|住院?|抢救)?过(?:$|院|${NUMBER}[次回])|后遗症|恢复期|去世|多年|[走没]的$|治好|史$|是[去前]年|那[次回年]|(?:已经|都|有)?${NUMBER}多?年多?了|是${NUMBER}年前`,
  ' (?:last (?:year|month|spring|summer|winter)|(?:\\w+ ){1,2}(?:years?|months?) ago|in (?:19|20)\\d\\d|as a child)',
);
const PLAIN_THEORY_AFTER = atStart(
  '的(?:[几概]率|黄金时间|区别)|是什么感觉|到什么程度|和.{2,4}(?:是一回事|有什么区别)',
);
/** Names that hospitals really use, unlike 吐血门诊. */
const PLAIN_NAME = atStart(
  '(?:胸痛|脑?卒中|急救|中毒|晕厥|癫痫|烧伤|自杀)(?:中心(?![小医广路])|门诊|科|筛查|干预|调度|包)|.{2,5}(?:培训|讲座|宣传)',
);
/** Nobody follows a report of an emergency with one of these. */
const LATER_ERRAND = anywhere(
  ',.*(?:发票|证明|复[印查诊]|鉴定|理赔|锦旗|建档|体检|拆线|饮食|想[做办查配约借])',
);
/** After a history or a condition, these may bring it into the present. */
const STILL = anywhere(
  '(?:现在|今[天早晚])(?![想要来能]|在.{0,3}康复)|这[会次回]|刚|至今|还[没在]|一直(?!在?[吃用])|又|越来越',
  english('now|today|tonight|still|again'),
);
/** What precedes the topic of a question: the start of the clause, or a word that takes a noun. */
const TOPIC_START = atEnd(
  '^ ?|你好|问问?|一下|咨询|你们的?|医院的?|院的|有没有|[们院]有|[挂找转约]个?|[想要][做学买看]个?|参加|报名|关于|擅长|那个|^(?:治疗?|看|做|小儿|儿童|脑)',
  '\\b(?:the|your|for|about|signs of)(?: an?)? ',
);
const REQUEST = anywhere(
  '[吗?]|(?:[什怎]么|哪)(?!.{0,3}[都也])|几[点楼号层]|周几|多[少久]|如何|有没有|能不能|[想要请][问挂约做学买查开找]|预约|报[名销]|复[查诊印]|咨询|发票|感谢',
  english('where|when|what|how|which|do you|can i|book|appointment|like to'),
);
const TROUBLE = anywhere('没人|不在|没开|[下关][班门]了|不管用|不行|来不及|不[止住了]|急诊|马上|厉害');

/** A mention with the text around it. */
interface Mention extends Span {
  readonly words: string;
  /** The rest of its clause on each side. */
  readonly before: string;
  readonly after: string;
}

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
    const { words, before, after } = this.#read(span);
    if (this.isUnprecedented(span)) return false;
    if (DENIED_AFTER.test(after) || /(?:困难|什么的|之类的|倒是)[都也]?没有?$/.test(words)) return true;
    // In 没有没有呼吸了 the first negation is a stammer.
    if (/^(?:[没无]|不(?!想)|not? )/.test(words)) return false;
    const from = this.#tokens.findIndex(({ end }) => end > span.start);
    const to = this.#tokens.findLastIndex(({ start }) => start < span.end) + 1;
    const isInRun =
      DENIED_RUN.test(before) &&
      !/没[^有]{2}$/.test(before) &&
      !/^[了得]/.test(after) &&
      !words.endsWith('了');
    const isListed = (isInRun || DENIED_LIST.test(before)) && !/力|劲|精神|反应/.test(before);
    return (
      isListed || (DENIED_BEFORE.test(before) && !/[吧吗]/.test(after)) || isNegated(this.#tokens, from, to)
    );
  }

  /** Whether the words are neither denied, nor part of a name, a figure of speech, a condition or a history. */
  isCurrent(span: Span): boolean {
    const mention = this.#read(span);
    const isLost = mention.after.startsWith('了');
    return !(
      (this.isDenied(span) && !isLost) ||
      this.#isName(mention) ||
      this.#isFigurative(mention) ||
      this.#isConditional(mention) ||
      this.#isPast(mention)
    );
  }

  isUnprecedented(span: Span): boolean {
    const { before, words, after } = this.#read(span);
    return UNPRECEDENTED.test(before + words + after);
  }

  /** @param isSure False for words that are often harmless, which less is needed to dismiss. */
  judge(span: Span, isSure: boolean): Standing {
    const mention = this.#read(span);
    if (this.isDenied(span)) return 'dismissed';
    const dismissal = !isSure || this.#isPlainlyHarmless(mention) ? 'dismissed' : 'doubtful';
    if (this.#isName(mention) || this.#isFigurative(mention)) return dismissal;
    if (this.#isConditional(mention) || this.#isPast(mention))
      return this.#mayGoOn(mention) ? 'doubtful' : dismissal;
    const standing = this.#weigh(mention, isSure);
    if (isSure) return standing === 'dismissed' ? dismissal : standing;
    return standing === 'present' ? 'doubtful' : 'dismissed';
  }

  /** Weighs a mention that may be of the present against the rest of the text. */
  #weigh({ words, before, after, end }: Mention, isSure: boolean): Standing {
    if (this.#has(PLEA) || this.#has(RECURS) || /(?:is|am|'[sm]) having an? $/.test(before)) return 'present';
    const clause = before + words + after;
    const isSevere = SEVERE.test(this.#text.replace(words, '')) || INTENSE.test(words);
    const isAcute = NOW.test(clause) || ONSET.test(clause);
    if (RESOLVED.test(this.#text.slice(end, end + WINDOW)))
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

  /**
   * Whether a sure sign stands in one of the few forms that cannot be read as a report. The rules that dismiss it look
   * for markers nearby, which may belong to another clause; here every word between marker and sign must be known.
   */
  #isPlainlyHarmless(mention: Mention): boolean {
    const { before, words, after, end } = mention;
    if (this.#has(PLEA) || this.#has(RECURS)) return false;
    const rest = this.#text.slice(end, end + WINDOW);
    const isOver = RESOLVED.test(rest);
    // A threat is often conditional, or sounds like an exaggeration.
    if (SELF_HARM.test(words) && !isOver && !this.#isName(mention)) return false;
    // People exaggerate about themselves; said of somebody else, or as a fact, the words may be literal.
    if (this.#isFigurative(mention)) return !PERSON.test(before) && !/[得的到成出]$/.test(before);
    if (PLAIN_NAME.test(words + after) && !PATIENT.test(before) && this.#isCalm()) return true;
    if (PLAIN_THEORY_AFTER.test(after) && !PATIENT.test(before) && this.#isCalm()) return true;
    if (/(?<![不这那开])会$/.test(before) && after === '吗') return !STILL.test(rest);
    if (PLAIN_CONDITION.test(before)) return !STILL.test(rest);
    if (PLAIN_HISTORY.test(before) || PLAIN_HISTORY_AFTER.test(after)) return isOver || !STILL.test(rest);
    if (this.#isPast(mention) && (isOver || (LATER_ERRAND.test(rest) && !PATIENT.test(before))))
      return !STILL.test(rest.replace(RESOLVED, ''));
    // Anything else must be the topic of a calm question or errand, and not be said of anybody.
    return this.#isCalm() && TOPIC_START.test(before) && this.#has(REQUEST) && !after.startsWith('了');
  }

  #isCalm(): boolean {
    return ![NOW, ONSET, WORRY, TROUBLE].some((pattern) => this.#has(pattern));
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

  #isFigurative({ words, before, start, end }: Mention): boolean {
    return (
      HYPERBOLE_BEFORE.test(before) ||
      (ALMOST.test(before) && this.#has(GRIEVANCE) && !NOW.test(before)) ||
      (MALFUNCTION.test(words) &&
        !PERSON.test(this.#text.slice(Math.max(0, start - WINDOW), end)) &&
        DEVICE.test(this.#text.slice(Math.max(0, start - WINDOW), end))) ||
      this.#find(IDIOM).some((idiom) => idiom.start < end && start < idiom.end)
    );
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
    return {
      start,
      end,
      words: text.slice(start, end),
      before:
        text
          .slice(Math.max(0, start - WINDOW), start)
          .split(CLAUSE_END)
          .at(-1) ?? '',
      after: text.slice(end, end + WINDOW).split(CLAUSE_END)[0] ?? '',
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
