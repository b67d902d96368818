/**
 * The closed forms in which a sure sign cannot be read as a report. Every word between a marker and the sign must be
 * known, because a marker further away may belong to another clause, and so must the way in which the text ends.
 * A form that is missing here costs only a question.
 */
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
  SOMEBODY,
  WORRY,
  type Mention,
} from './markers.js';
import { NUMBER, SUDDENLY } from './vocabulary.js';

export type Figure = 'idiom' | 'exaggeration' | 'device';
/** Tests the whole text. */
type HasMarker = (pattern: RegExp) => boolean;

const PATIENT = atEnd(SOMEBODY, '[人者位床客婆公哥姐弟妹叔姨]');
const FILLER = `(?:${SOMEBODY}|${SUDDENLY}|家里?|人|病人|半夜|晚上|夜里|在家|以后|再次?|[出发][现生]|[遇碰][到上]|急性|严重|高热|过敏性?|煤气|食物|青霉素|发烧|被|需要|脑|是不是|[得犯有]过?|了|一次|因为?|的?时候|[春夏秋冬]天)*`;
const FILLER_EN =
  '(?: (?:s?he|i|you|my \\w+|some\\w+|an?|the|has|have|had|having|is|gets?|starts?|becomes?|ever))* ';
const PLAIN_CONDITION = atEnd(
  `(?:如果|(?<![主只])要是|万一|假如|假设|一旦|哪天|以防|下次|[会能易否](?:引起|导致|造成|诱发)|会不会|可能会|为什么会|[是度]容易|比如说|[遇碰]到有人|情况下才?需?要?叫?|预防|防止|避免|识别|判断|梦[见到])${FILLER}`,
  `\\b(?:if|in case|cause|prevent|avoid|recogni[sz]e|spot|risk of)${FILLER_EN}`,
);
const PLAIN_HISTORY = atEnd(
  `(?:[去前那]年|年[初前]|上个?(?:月|星期|礼拜)|上[周次回]|(?<!分钟|小时|钟头|刻钟|会儿?|天)以前|(?:19|20)\\d\\d年|生老大|曾经|小时候|年轻的?时|(?:年|月|周|星期)[以之]?前|月份|前几年|上一胎|[得有犯患]过)${FILLER}`,
  `\\b(?:history of|used to|(?:years?|months?|weeks?) ago|last (?:year|month))${FILLER_EN}`,
);
const PLAIN_HISTORY_AFTER = atStart(
  `(?:发作|住院?|抢救)?过(?:$|院|${NUMBER}[次回])|后遗症|恢复期|去世|多年(?:$|[了想])|[走没]的$|治好|史$|是[去前]年|那[次回年]|(?:已经|都|有)?${NUMBER}多?年多?了|是${NUMBER}年前`,
  // A date that a subject follows may open the next clause.
  ' (?:last (?:year|month|spring|summer|winter)|(?:was )?(?:about |over |a )?\\w+ (?:years?|months?) ago|in (?:19|20)\\d\\d|as a child)(?! (?:s?he|i) (?:had|was|got))',
);
const PLAIN_THEORY_AFTER = atStart(
  '的(?:[几概]率|黄金时间|区别)|是什么感觉|到什么程度|和.{2,4}(?:是一回事|有什么区别)',
);
/** Names that hospitals really use, unlike 吐血门诊. */
const PLAIN_NAME = atStart(
  '(?:胸痛|脑?卒中|急救|中毒|晕厥|癫痫|烧伤|自杀)(?:中心(?![小医广路])|门诊(?!大|门口|.?楼)|科(?!室)|筛查|干预|调度|包)|.{2,5}(?:培训(?![班教中机])|讲座|宣传)',
);
const NAME_START = atEnd('[在给到去是的接防脑谢们卖买级聘]|药[房店]有');
/** Nobody follows a report of an emergency with one of these. */
const LATER_ERRAND = anywhere(
  '(?:发票|证明|复[印查诊]|鉴定|理赔|报销|补打|锦旗|感谢|建档|体检|拆线|饮食|康复|随访|志愿者|证书|想再?[做办查配约借开])[^,.;!?不没了着先]{0,8}$',
);
/** After a history or a condition, these may bring it into the present. */
const STILL = anywhere(
  '(?:现在|今[天早晚])(?![想要来能]|在.{0,3}康复)|这[会次回]|刚|至今|还[没在]|一直(?!在?[吃用])|又|越来越',
  '眼下|此刻|正在|(?<!是几|每|多少)分钟|早上|昨[晚夜]|同样|一样|(?<![防会免止])复发|不对|不管用|没[好停醒]|没有?缓解',
  SUDDENLY,
  english('now|today|tonight|still|again|same|this (?:morning|time)|minutes|ever since|(?:is|it.?s) back'),
);
/** A history that something is compared with, or has lasted since, describes the present. */
const COMPARED = anywhere(
  '(?:[跟和像比同从]|类似)[他她我]?(?:[上那去前以]|.{1,3}年)',
  english('(?<!would |d )like|same|than|since'),
);
/** A question after which the caller goes on about somebody, and not about an errand: 在哪里我背着人呢. */
const THEN_REPORT = anywhere(
  `(?:[吗呢?]|[怎咋]么?[办走]|处理|哪[里儿]?|[几号]楼|多少钱?|症状|表现|前兆|个?科)[啊呀,? ]*(?:${SOMEBODY}|病?人|已经)(?!.{0,3}(?:[想先问]|要[去挂约报办]|了解|好奇|复查|担心))`,
  "\\b(?:s?he|my \\w+)(?: is|'s| has| looks| seems| can'?t| won'?t)\\b",
);
/** What precedes the topic of a question: the start of the clause, or a word that takes a noun. */
const TOPIC_START = atEnd(
  '^ ?|你好|问问?|一下|咨询|你们的?|医院的?|院的|有没有|[们院]有|[挂找转约]个?|[想要][做学买看]个?|参加|报名|关于|擅长|那个|^(?:治疗?|看|做|小儿|儿童|脑)',
  '\\b(?:the|your|for|about|book|signs of)(?: an?)? ',
);
const REQUEST = anywhere(
  '[吗?]|(?:[什怎]么|哪)(?!.{0,3}[都也])|几[点楼号层]|周几|多[少久]|如何|有没有|能不能|[想要请][问挂约做学买查开找]|预约|报[名销]|复[查诊印]|咨询|发票|感谢',
  english('where|when|what|how|which|do you|can i|book|appointment|like to'),
);
const TROUBLE = anywhere('没人|不在|没开|[下关][班门]了|不管用|不行|来不及|不[止住了]|急诊|马上|厉害');

/** What may follow a sign without saying anything more. */
const SUFFIX = `(?:中心|门诊|科|筛查|培训|讲座|护士站|办公室|电话|专家|号|转运|调度|价格|费用|丢|病?史|后遗症|恢复期|发作|住|院|抢救|去世|恩人|[是有]|[去前多]年|${NUMBER}(?:[次回]|年[多前]?)|[过的了走死塞包风]){0,8}`;
const BARE_ENDING = atStart(
  `${SUFFIX}$`,
  ' (?:clinic|unit|ward|cent(?:er|re)|bill|rehab\\w*|last \\w+|(?:\\w+ ){1,3}ago|in \\d+|as a child)$',
);
/** Free words within an errand. A negation or a completed action would start a report. */
const OBJECT = '[^,.;!?不没了着]';
const ERRAND_ENDING = atEnd(
  `(?:想|[要来去]|帮我)(?:[再先给带].{0,3}|早点|提前)?(?:了解|咨询|申请|知道|[问挂约做学买查开找办配借看送调报打写换拿取租请])${OBJECT}{0,12}`,
  `(?:复[查诊印]|预约|挂号|报[名销]|证明|病历|鉴定|理赔|锦旗|建档|体检|拆线|康复|随访|感谢|表扬|投诉|了解|好奇|问问)${OBJECT}{0,5}|发票|(?:发票|收据)丢了`,
  "\\b(?:follow.up|check.?up|records?|letter|certificate|billing|visiting|refill|appointment|physio\\w*|rehab\\w*|review|prescription|insurance|book|open|cost|number)(?: [\\w']+){0,3}",
);
const QUESTION_ENDING = atEnd(
  `(?:什么|啥|哪[个些天位家栋]?|几|怎么(?!办)|如何|多[少久大长高])${OBJECT}{0,4}|(?:能不能|要不要|有没有|可不可以)${OBJECT}{0,6}`,
  '吗|开不开|大不大|贵不贵|[怎咋]么?办|谁|出来了?没有?|回事',
);
/** A question must follow the sign closely or be about paperwork, or there is room for a report before it. */
const QUESTION_START = anywhere(
  `^${SUFFIX},?[^,吗]{0,4}(?:[能要该会是有挂怎什啥哪几多周]|可以|如何|影响|[开大贵]不|[吗谁]$)`,
  '发票|病历|报告|结果|记录|费|医保|报销|复查|主任|探视|饮食|疫苗|体检|核磁',
);
const COURTESY = /(?:[啊呀呢啦,.!?\s]|谢谢你?们?|请问|please|thanks|thank you){1,8}$/;
/** These report how somebody is, even on the way to a question. */
const COMPLAINT = anywhere(
  '没用|[^能要会用是]不[下了出动住停起上来]|[躺捂憋抽流堵]着|[痛喘憋吐]得|一天比一天|这么[重久]',
  '[在很好也还]痛|[肿麻木紫][了到]|发病|去医院吗',
);
const DISEASE = '(?:心梗|心肌梗[死塞]|心绞痛|中风|脑?卒中|脑梗[死塞]?|脑[出溢]血|惊厥|晕厥|猝死|严重过敏)';
/** Fixed expressions that contain a sign and do not report it. */
export const SET_PHRASES = everywhere(
  `(?:陈旧|腔隙)性${DISEASE}|有${DISEASE}的?(?:家族|病)?史|${DISEASE}(?:风险|高危)?筛查|${DISEASE}[和跟与]${DISEASE}(?:有?(?:什么|啥|的)区别|是一回事)`,
  '(?:救护车|急救|抢救|车祸)费?的?(?:发票|票据|收据)|救命恩人|蛇咬伤(?:门诊|专?科)(?=在|的|电话)',
  '(?:眼皮|眼角)(?:[老总]是?|经常|有点)?抽搐|(?:要|用)憋气(?:吗|多久)|从小就?口齿不清',
  english(
    '(?:receipt for|invoice for|bill for|insurance cover) (?:the|an|my) ambulance',
    '(?:website|portal|app) (?:is|was) unresponsive(?: when i \\w+)?',
  ),
);
/** The words with which people exaggerate. Nobody says 忙得我胸痛 for effect. */
const STOCK_EXAGGERATION = /血|[晕昏死疯炸]|断气|心梗|心肌梗|心脏病|脑梗|中风|不行|不醒|heart attack|stroke/;
const BURDEN = atEnd('(?:压|笑)得我?[都快]{0,2}');
const FAULTY_DEVICE = new RegExp(
  `${DEVICE_NAME}(?:[又都也就快还老总是了]|一直|突然|怎么|好像|是不是|彻底|[点按]了?|半天|\\b(?:is|has|keeps)\\b| )*$`,
);

export function isCalm(has: HasMarker): boolean {
  return ![NOW, ONSET, WORRY, TROUBLE].some(has);
}

/** Whether what follows a history, a condition or a name may bring it into the present. */
export function leadsToPresent(rest: string): boolean {
  return [STILL, THEN_REPORT, COMPLAINT].some((pattern) => pattern.test(rest));
}

/** Reports cannot be listed, so the text must stop after the sign or end in a question or an errand. */
export function endsPlainly(rest: string): boolean {
  const ending = rest.replace(COURTESY, '');
  return (
    BARE_ENDING.test(ending) ||
    ERRAND_ENDING.test(ending) ||
    (QUESTION_START.test(ending) && QUESTION_ENDING.test(ending))
  );
}

/** People exaggerate about themselves; said of somebody else, or as a fact, the words may be literal. */
export function isPlainFigure({ before, words }: Mention, kind: Figure): boolean {
  if (PERSON.test(before) || /[得的到成出]$/.test(before)) return false;
  if (kind === 'device') return FAULTY_DEVICE.test(before);
  return kind === 'idiom' || STOCK_EXAGGERATION.test(words) || BURDEN.test(before);
}

export function isPlainName({ before, words, after }: Mention): boolean {
  if (PATIENT.test(before)) return false;
  const isNoun = TOPIC_START.test(before) || NAME_START.test(before);
  return (isNoun && PLAIN_NAME.test(words + after)) || PLAIN_THEORY_AFTER.test(after);
}

export function isPlainCondition({ before, rest }: Mention): boolean {
  return (
    PLAIN_CONDITION.test(before) ||
    (/(?<![不这那开一])会$|容易$/.test(before) && /^(?:吗|,?是真的吗)/.test(rest))
  );
}

export function isPlainHistory({ before, after }: Mention): boolean {
  return PLAIN_HISTORY.test(before) || PLAIN_HISTORY_AFTER.test(after);
}

export function isCompared({ before }: Mention): boolean {
  return COMPARED.test(before);
}

/** Whether the text ends with an errand that can wait, and tells of no change on the way. */
export function precedesErrand(mention: Mention): boolean {
  const { before, rest } = mention;
  const isOfSomebody = PATIENT.test(before) && !isPlainHistory(mention);
  const isTroubled = [ONSET, WORRY, TROUBLE, COMPLAINT].some((pattern) => pattern.test(rest));
  return LATER_ERRAND.test(rest.replace(COURTESY, '')) && !isOfSomebody && !isTroubled;
}

/** Whether all that follows is one short question, which leaves no room for a report. */
export function precedesQuestion({ rest }: Mention): boolean {
  const ending = rest.replace(COURTESY, '').replace(/^了?,?/, '');
  const isQuestion = QUESTION_ENDING.test(ending) || /(.)不\1.{0,3}$|还是.{2,6}$/.test(ending);
  return isQuestion && /^[^,.;!?没了着吗]{0,16}吗?$/.test(ending);
}

export function followsPerson({ before }: Mention): boolean {
  return PATIENT.test(before);
}

/** Whether the sign is the topic of a question or an errand, and not said of anybody. */
export function isPlainTopic({ before, after }: Mention, has: HasMarker): boolean {
  return TOPIC_START.test(before) && has(REQUEST) && !after.startsWith('了');
}
