/**
 * The net under the signs. Lay descriptions vary too much to be listed, but they share a shape: something has just
 * happened to a vital part of a person, and the caller has no errand. No cue means much alone, so their points are added.
 */
import type { TriageCategory } from '../triage-types.js';
import type { Clauses } from './clauses.js';
import { findSpans, type Span } from './markers.js';
import { ERRAND_WORDS, QUESTION_WORDS, type Purpose } from './purpose.js';
import { anyOf, BABY, BLOOD, ONE_SIDE, POISON, PREGNANT, SEVERELY, SUDDENLY } from './vocabulary.js';
import { Words } from './words.js';

interface Cue {
  /** Different words of one cue count twice at most. */
  readonly points: number;
  readonly pattern: RegExp;
}

/** The last line is English. */
function cue(points: number, ...lines: readonly string[]): Cue {
  return {
    points,
    pattern: new RegExp(anyOf(...lines.slice(0, -1), `\\b(?:${lines.at(-1) ?? ''})\\b`), 'g'),
  };
}

/** What the text is about. At least one of these must occur. */
const TOPICS: Readonly<Record<Exclude<TriageCategory, 'help'>, Cue>> = {
  suicide: cue(
    4,
    '活[着不起得到下]|这辈子|世[界上]|人[间世生]|遗[体嘱]|已经决定了?,?就是|火车[过来]|分给|用不着了|收[尸一]|上路|了[结断]|痛快|到此为止|再也[不别](?!来)|不会再(?!来)|没有?我(?!的)|永远|不想再(?![等排跑来吃])|熬不|的错|(?<!医生|大夫)交代|写好.{0,6}信|放不下|睡过去|往下跳|消失|尽头',
    '[数封]好了|信.{0,3}[写留]|留了.{0,2}[信条]|最后.?[几听说看句]|[桥楼].{0,2}(?:中间|边)|够数|[飞跳]下|去[找陪见][他她]|一起走|[我想该要备]走了|太累了|[锁关].{0,2}[屋房]|控制不住|负担|原谅|绳|[江河湖海]边|送人|不治了',
    "i'm gone|better off|letters|being here|ending|forever|no way out|last night alive|done with|stop for good|(?:take it|do this) any ?more|rope|jump",
  ),
  obstetric: cue(
    2,
    '胎|要出来|先出来|[看摸][见到].{0,4}头|头.{0,3}[下出]来|见红|生了|顺着腿|裤子|下[面身]|肚子?里|[要没在]生(?![病活])|落地|[药人]流(?![感量])|[例月][假经].{0,4}没来',
    'fluid|push|kick\\w*|cord',
  ),
  infant: cue(2, '[吃喝吸食吐]完?奶|哭[声也得]|不哭|奶也|果酱|尿不湿|眼窝|头顶|安静', 'cry'),
  choking: cue(
    2,
    '喉|嗓子[眼里]|气管|脖子|[哽鲠噎呛]|卡[住着了在]|堵[住着](?!呢)|果冻|汤圆|年糕|硬币|[吸滑]进|拍.{0,2}背|抠|套[在住头]',
    'throat|stuck|back blows',
  ),
  anaphylaxis: cue(
    2,
    '蜂|蚂蚁|虾|蟹|花生|坚果|头孢|霉素|西林|过敏|[全都][红肿]|疹|消炎药|[肿胀][成得起到]|风团|荨麻疹|红斑',
    'swollen|swelling|welts|nuts?|antibiotic',
  ),
  poisoning: cue(
    2,
    POISON,
    '毒|耗子|蟑螂|蛇|菌子|蘑菇|[吃啃嚼]了.{0,4}[片粒颗]|当成?.{1,3}[吃喝啃]|熏|煤|炭|瓶|樽|[吞舔]|灌(?![注肠])|[喝吃]光|[喷打]完?药|咬[了伤]|酒(?!精[肝性])',
    'pills|chewed|drank|swallowed|bottle|boiler|gas',
  ),
  arrest: cue(
    3,
    '心[跳都]|脉搏|鼻[子孔][底下]|声息|[是都]凉的|直线|沉[底下]|潜下|卷走|上岸|捞|扑下|浴缸|水[下里]|摸不|没在?[喘气]|在[压按]|瞳孔',
    'lifeless|pulse|rising',
  ),
  'trauma-burn': cue(
    2,
    '[摔撞砸捅砍轧碾炸崩戳割划烫泼撕折]|[掉滚翻跌][下出]|一跤|[压夹][住扁碎烂]|[顶弹]飞|[断扁瘪焦]了|翻.?沟|火(?![车锅])|机器|冲床|插座|踩空|(?<![息肌骨])肉|窗|刀(?!口)|钢筋|铁[皮棍]|玻璃|轮子|摩托|[货叉卡动轿汽]车|电[闸线门锯]|切割|[牛马猪狗].{0,2}[顶踢咬]|挨了|打[架出飞]|动不得|沟|骨头|口子|个[洞口]|窟窿|墙|开的?水',
    'fell|knocked|cut|car|bike|bent|motorbike|knife|crash|broken|wound',
  ),
  seizure: cue(
    2,
    '抽(?![了筋]|[的完]血)|[抖颤僵蹬]|哆嗦|打挺|后仰|反弓|沫|咬[破紧着]|翻眼|尿了|四肢|手脚|直直|瞪',
    'fitting|spasm\\w*|drooling|twitching|shaking|stiff',
  ),
  stroke: cue(
    2,
    ONE_SIDE,
    '舌头?|嘴(?!唇)|口水|[说讲问]的?话|筷子|看东西|不.?听话|迈不|[歪斜]|[发全都也][麻木]|呜|啊啊',
    'face|smile|mouth|tongue|speech|numb|arm|nonsense',
  ),
  'chest-pain': cue(
    2,
    '胸(?![部肌])|心[口窝里脏慌]|后背|肩胛|下巴|冠心病|闷|支架|救心丸|速效|硝酸甘油|[压堵闷]得慌|[勒捆绞]',
    'chest|breastbone|jaw|heart|tight\\w*',
  ),
  bleeding: cue(
    2,
    BLOOD,
    '(?<!红)红色?的|华法林|床单|鲜[的红]|往外|[淌涌渗喷]|还在流|毛巾|纱布|沥青|破了|[一半]大?[摊滩盆碗]',
    'blood|pouring|bleeding|soaked|towel',
  ),
  breathing: cue(
    2,
    '呼吸|哮喘|[喘憋齁]|(?<![客力运暖语])气(?![得死人])|吸|氧|呼哧|呼噜.{0,4}[怪停没]|哨',
    'breath\\w*|air|smothered|voice|ribs|sucking|lips',
  ),
  unconscious: cue(
    2,
    '倒(?![是数])|[栽瘫躺趴懵昏晕]|地[上板]|[睁闭]|眼[皮珠神]|眼睛?[^,.]{0,3}[定直翻转花]|人中|[喊推摇晃掐]|叫[他她都也不]|醒|回[应答]|反应|动静|知觉|[认理]人|认得|(?<!马上|[我就])过去了|没个?声|不知道[事了]|睡死|[吱吭出]声|不晓得|哼|[滑坐蹲]到?.{0,3}下去',
    'floor|lying|react|keeled|wake|dropped|answering|eyes|dizzy|faint\\w*',
  ),
  other: cue(
    2,
    '捂着|鼓|硬邦邦|寒[战颤]|摆子|流脓|怕光|酱油|冻[僵了]|[蜇蛰叼]|蜱|引流|瘘|脸(?!上)|唇|汗|[浑全满周一]身|整个人|身子|[软蔫呆]|[发全]乌|冰凉|紫|青(?![年少春光菜])|变色|吐(?!出来)|四十.?度',
    'sweat\\w*|pale|gr[ae]y|ashen|sick|wrong',
  ),
};

/** Patients who fall ill quickly. They count once, however often the text names them. */
const AT_RISK: Readonly<Partial<Record<TriageCategory, Cue>>> = {
  obstetric: cue(2, PREGNANT, '[七八九]个多?月了|[三四]十.周', 'pregnant|[23]\\d weeks'),
  infant: cue(2, BABY, '(?<![\\da-z])bb(?![a-z])|早产|个月大|半岁', 'baby|newborn'),
};

/** The caller speaks of somebody else. */
const BYSTANDER = cue(
  1,
  '[他她佢爸妈爹娘爷婆娃]|奶奶|老[人伴公头汉太]|孩|儿子|[闺孙]女|女儿|媳妇|孙子|同[事学]|[工室朋]友|[叔姨舅哥姐弟妹姥]|[公外]公|学生|(?<![没本别])人(?!工)',
  'he|she|his|her|dad|mum|mom|wife|husband|son|daughter',
);

/** How it is told. */
const MANNERS: readonly Cue[] = [
  // It has just begun.
  cue(
    2,
    SUDDENLY,
    '刚|现在|一转眼|到一半|越来越|这[回会]|今晚|半夜|发现',
    'sudden\\w*|just|now|tonight|found',
  ),
  // Something no longer works.
  cue(
    2,
    '(?<![对睡查找收去付记])[不唔][了出起住动上进来下开够清到](?!班)|[都也][不没]|不[会能敢]|[不没].{1,2}了|没了|不管用|不对|没缓',
    "can'?t|won'?t|isn'?t|aren'?t|haven'?t|doesn'?t",
  ),
  // It is extreme, or the caller reaches for a comparison.
  cue(
    1,
    SEVERELY,
    '像|似的|一样|怎么[都也]|一直|不停|分钟|小时|钟头|[好太]多|[好很]大|一大|整个|得很|使劲|全是|全[都湿]|一(?:阵|股|下|口)一|还[是在]|半天|好几|痛',
    'like|keeps|really|badly|all over|huge',
  ),
  // Something has changed.
  cue(1, '了(?=[,.!啊呀]|$)', 'gone|turned'),
  BYSTANDER,
  // The caller wants help.
  cue(
    2,
    '快[点来啲]|赶紧|帮帮|[咋怎]么?[办整]|害怕|求求|来不及|派车|地址|多久能?到|[去送]医院',
    'hurry|send|quick|scared',
  ),
];

/** What speaks against an emergency. */
const ERRAND = cue(
  -4,
  ERRAND_WORDS,
  'appointment|book|results?|bill|insurance|refill|clinic|records|scan|vaccin\\w+|see someone|website|visit\\w*|complain\\w*',
);
const QUESTION = cue(-2, QUESTION_WORDS, 'can i|do you|how|what|when|where');
/** These two are background, and do not count, once the caller has turned to the present. */
const BACKGROUND: readonly Cue[] = [
  // An everyday complaint.
  cue(
    -2,
    '发[烧热]|疹子|一次(?!性)|感冒|鼻涕|鼻[塞炎屎]|喷嚏|咳嗽|湿疹|痱子|痘|斑(?!块)|落枕|晕车|蚊子|便秘|大便|乳[头房腺]|腹泻|拉肚子|拉稀|辅食|奶粉|母乳|长牙|缺钙|黄疸|打嗝|溃疡|口臭|失眠|[掉脱]头?发',
    '月经|白带|痔疮|结[石节]|囊肿|增生|椎|关节|膝盖|近视|[胃肠咽肝道腔管]炎|乙肝|[大小]三阳|胃[胀酸]|反酸|食欲|胃口|肿块|硬块|长了',
    'cold sore|runny|constipat\\w+',
  ),
  // A mild or lasting complaint.
  cue(
    -3,
    '有[点些]|少少|偶尔|有时|最近|平时|经常|[老总][是觉流]|容易|这[两几]天|[两三几]天了|[半一两几]年|星期|(?<!不)正常(?!吗)|(?<!不)清楚|[挺很就]好|还行|,就是|没问题|很清醒|了一?点|一.{1,3}就[痛痒酸这]|也[没不](?:憋|吐|痛|发烧)|没事|照样|能[吃走]|只是|小[口包]',
    'a bit|a little|grazed?|slight\\w*|only|fine|normally|for \\w+ days|sore',
  ),
];

/** A caller who asks for nothing has called because of what has happened. */
const PURPOSE_POINTS: Readonly<Record<Purpose, number>> = { none: 1, question: 0, advice: -4 };
const COUNT_MAX = 2;
/** Cues add up only within this many Chinese characters. Otherwise every long text would be alarming. */
const PASSAGE = 36;
/** From these points the caller is asked. */
export const ASKING_POINTS = 4;

export interface CueScore {
  readonly points: number;
  readonly category: TriageCategory;
  /** Whether the points are for both a topic and the manner of telling. A list of topics tells of no event. */
  readonly isEvent: boolean;
  readonly spans: readonly Span[];
}

interface Found {
  readonly points: number;
  readonly spans: readonly Span[];
}

function total(found: readonly Found[]): number {
  return found.reduce((sum, { points, spans }) => sum + points * spans.length, 0);
}

/**
 * @param text Normalised.
 * @param dismissed The signs that the clause rules have dismissed, whose words are no cues either.
 */
export function scoreCues(text: string, clauses: Clauses, dismissed: readonly Span[] = []): CueScore {
  const words = new Words(text);
  // In a bare report, a character that may belong to another word still tells what the report is about.
  const isWord = (span: Span): boolean =>
    words.fit([span]) === 'whole' || (clauses.purpose === 'none' && words.fit([span]) === 'unclear');
  const isDismissed = ({ start, end }: Span): boolean =>
    dismissed.some((one) => one.start < end && start < one.end);
  const findAll = ({ points, pattern }: Cue): Found => ({ points, spans: findSpans(pattern, text) });
  const findCurrent = (one: Cue): Found => ({
    points: one.points,
    spans: findAll(one).spans.filter((span) => isWord(span) && !isDismissed(span) && clauses.isCurrent(span)),
  });
  const findEach = (cues: Readonly<Partial<Record<TriageCategory, Cue>>>) =>
    Object.entries(cues).map(([category, one]) => ({
      ...findCurrent(one),
      category: category as TriageCategory,
    }));
  const within = <T extends Found>(found: T, from: number, to = Infinity): T => {
    const spans = found.spans.filter(({ start }) => from <= start && start < to);
    const byWord = new Map(spans.map((span) => [text.slice(span.start, span.end), span]));
    return { ...found, spans: [...byWord.values()].slice(0, COUNT_MAX) };
  };
  const topics = findEach(TOPICS);
  const patients = findEach(AT_RISK).map((found) => ({ ...found, spans: found.spans.slice(0, 1) }));
  const manners = MANNERS.map(findCurrent);
  // One question or errand has several of these words, so only the strongest kind counts.
  const purpose = Math.min(
    PURPOSE_POINTS[clauses.purpose],
    ...[ERRAND, QUESTION].map((one) => total([within(findAll(one), 0)]) || Infinity),
  );
  const { presentFrom } = clauses.timeline;
  // A request for advice counts for less after a short report of the present, and for more in a case history.
  const weightByLength = text.length > PASSAGE ? 1.5 : presentFrom >= 0 ? 0.5 : 1;
  const adviceWeight = clauses.purpose === 'advice' ? weightByLength : 1;
  const calm = purpose * adviceWeight + total(BACKGROUND.map((one) => within(findAll(one), presentFrom)));
  const length = /\p{Script=Han}/u.test(text) ? PASSAGE : Infinity;
  // Without a topic, the manner of a short report about somebody can have the caller asked, and no more.
  const isReport = text.length <= PASSAGE && !clauses.timeline.has('habit', 'past');
  const topiclessMax = isReport && findAll(BYSTANDER).spans.length > 0 ? ASKING_POINTS : 0;
  const scoreFrom = (from: number): CueScore => {
    const told = topics.map((found) => within(found, from, from + length));
    const about = [...told, ...patients]
      .filter(({ spans }) => spans.length > 0)
      .sort((a, b) => total([b]) - total([a]));
    const manner = total(manners.map((found) => within(found, from, from + length)));
    return {
      points: (about.length > 0 ? total(about) + manner : Math.min(manner, topiclessMax)) + calm,
      category: about[0]?.category ?? 'other',
      isEvent: total(told) > 0 && manner > 0,
      spans: about.length > 0 ? about.flatMap(({ spans }) => spans) : [{ start: from, end: from + length }],
    };
  };
  let best = scoreFrom(0);
  for (let from = PASSAGE / 3; from + length < text.length + PASSAGE / 3; from += PASSAGE / 3) {
    const score = scoreFrom(from);
    if (score.points > best.points) best = score;
  }
  // In a long text with a question, cues have the caller asked and no more.
  const isEnquiry = text.length > 2 * PASSAGE && clauses.purpose !== 'none';
  return isEnquiry ? { ...best, points: Math.min(best.points, ASKING_POINTS) } : best;
}

/**
 * Scores what the caller reports between a history and a request, which both lower the points of the whole text.
 * Returns undefined unless the report would have the caller asked if it stood alone. It never scores higher than that.
 */
export function scoreReport(clauses: Clauses): CueScore | undefined {
  const report = clauses.findReport();
  const score = report && scoreCues(report.text, report);
  return score?.isEvent && score.points >= ASKING_POINTS ? { ...score, points: ASKING_POINTS } : undefined;
}
