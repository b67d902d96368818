/**
 * The net under the signs. Lay descriptions vary too much to be listed, but they share a shape: something has just
 * happened to a vital part of a person, and the caller has no errand. No cue means much alone, so their points are added.
 */
import type { TriageCategory } from '../triage-types.js';
import type { Clauses } from './clauses.js';
import { findSpans, type Span } from './find-signs.js';
import { anyOf, BABY, BLOOD, ONE_SIDE, POISON, PREGNANT, SEVERELY, SUDDENLY } from './vocabulary.js';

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
const TOPICS: Readonly<Record<TriageCategory, Cue>> = {
  suicide: cue(
    4,
    '活[着不起得到下]|这辈子|世[界上]|人[间世生]|遗[体嘱]|上路|了[结断]|痛快|到此为止|再也[不别](?!来)|不会再(?!来)|没有?我(?!的)|永远|不想再(?![等排跑来吃])|熬不|的错|(?<!医生|大夫)交代|写好.{0,6}信|放不下|睡过去|往下跳|消失|尽头',
    '[数封]好了|信.{0,3}[写留]|留了.{0,2}[信条]|最后.?[几听说看句]|[桥楼].{0,2}(?:中间|边)|分给|够数|[飞跳]下|去[找陪见][他她]|一起走|[我想该要备]走了|太累了|[锁关].{0,2}[屋房]|控制不住|负担|原谅|绳|[江河湖海]边|送人|不治了',
    "i'm gone|better off|letters|being here|ending|forever|no way out|last night alive|done with|stop for good|(?:take it|do this) any ?more|rope|jump",
  ),
  obstetric: cue(
    2,
    PREGNANT,
    '胎|要出来|见红|[三四]十.周|生了|顺着腿|[七八九]个多?月|下[面身]|肚子?里|[要没在]生(?![病活])|落地|[药人]流|[例月][假经].{0,4}没来',
    'pregnant|[23]\\d weeks|fluid|push|kick\\w*|cord',
  ),
  infant: cue(
    2,
    BABY,
    '[吃喝吸食吐]完?奶|哭[声也得]|不哭|奶也|果酱|bb|尿不湿|眼窝|头顶|早产|个月大',
    'baby|newborn|cry',
  ),
  choking: cue(
    2,
    '喉|嗓子[眼里]|气管|脖子|[哽鲠噎呛]|卡[住着了在]|堵[住着]|果冻|汤圆|年糕|硬币|[吸滑]进|拍.{0,2}背|抠',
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
    '(?<![病消])毒|耗子|蟑螂|蛇|菌子|蘑菇|[吃啃嚼]了.{0,4}[片粒颗]|当成?.{1,3}[吃喝啃]|熏|煤|炭|瓶|樽|[吞灌]|[喝吃]光|[喷打]完?药|咬[了伤]|酒',
    'pills|chewed|drank|swallowed|bottle|boiler|gas',
  ),
  arrest: cue(
    3,
    '心[跳都]|脉搏|鼻[子孔][底下]|声息|[是都]凉的|直线|沉底|上岸|捞|浴缸|水[下里]|摸不|没在?[喘气]|在[压按]|瞳孔',
    'lifeless|pulse|rising',
  ),
  'trauma-burn': cue(
    2,
    '[摔撞砸捅砍轧碾炸崩戳割划烫泼撕折]|[掉滚翻跌][下出]|一跤|[压夹][住扁碎烂]|[顶弹]飞|[断扁瘪焦]了|翻.?沟|火(?![车气龙])|机器|冲床|插座|踩空|肉|窗|刀(?!口)|钢筋|铁[皮棍]|玻璃|轮子|摩托|[货叉卡动轿汽]车|电[闸线门]|骨头|口子|个[洞口]|窟窿|墙|开的?水',
    'fell|knocked|cut|car|bike|bent|motorbike|knife|crash|broken|wound',
  ),
  seizure: cue(
    2,
    '抽(?![血烟空了筋])|[抖颤僵蹬]|哆嗦|打挺|后仰|反弓|沫|咬[破紧着]|翻眼|尿了|四肢|手脚|直直|瞪',
    'fitting|spasm\\w*|drooling|twitching|shaking|stiff',
  ),
  stroke: cue(
    2,
    ONE_SIDE,
    '舌(?!苔)|嘴|口水|[说讲问]的?话|筷子|看东西|不.?听话|迈不|[歪斜]|[发全都也][麻木]|呜|啊啊',
    'face|smile|mouth|tongue|speech|numb|arm|nonsense',
  ),
  'chest-pain': cue(
    2,
    '胸(?![片部外肌])|心[口窝里脏慌]|后背|肩胛|下巴|冠心病|闷|支架|救心丸|速效|硝酸甘油|[压堵闷]得慌|[勒捆绞]',
    'chest|breastbone|jaw|heart|tight\\w*',
  ),
  bleeding: cue(
    2,
    BLOOD,
    '(?<!红)红色?的|鲜[的红]|往外|[淌涌渗喷]|还在流|毛巾|纱布|沥青|破了|[一半]大?[摊滩盆碗]',
    'blood|pouring|bleeding|soaked|towel',
  ),
  breathing: cue(
    2,
    '呼吸(?![科内道])|[喘憋齁]|(?<![天生脾客力运脚胀暖语])气(?![得死人])|吸|氧|呼[哧噜]|哨',
    'breath\\w*|air|smothered|voice|ribs|lips',
  ),
  unconscious: cue(
    2,
    '倒(?![是数])|[栽瘫躺趴懵昏晕]|地[上板]|[睁闭]|眼[皮珠神]|人中|[喊推摇晃掐]|叫[他她都也不]|醒|回[应答]|反应|动静|知觉|[认理]人|认得|过去了|没个?声|不知道[事了]|睡死|[吱吭出]声|不晓得|哼|[滑坐蹲]到?.{0,3}下去',
    'floor|lying|react|keeled|wake|dropped|answering|eyes|dizzy|faint\\w*',
  ),
  other: cue(
    2,
    '眼睛|鼓|脸(?!上)|唇|汗|[浑全满周一]身|整个人|身子|[软蔫呆]|[发全]乌|冰凉|[紫青]|变色|吐|四十.?度',
    'sweat\\w*|pale|gr[ae]y|ashen|sick|wrong',
  ),
};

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
  // A bystander speaks.
  cue(
    1,
    '[他她佢爸妈爹娘爷婆娃]|奶奶|老[人伴公头汉太]|孩|儿子|[闺孙]女|女儿|媳妇|孙子|同[事学]|[工室朋]友|[叔姨舅哥姐弟妹姥]|[公外]公|学生|(?<![没本别])人(?!工)',
    'he|she|his|her|dad|mum|mom|wife|husband|son|daughter',
  ),
  // The caller wants help.
  cue(2, '快[点来啲]|赶紧|帮帮|[咋怎]么?[办整]|害怕|求求|来不及|派车', 'hurry|send|quick|scared'),
];

/** What speaks against an emergency. */
const CALM: readonly Cue[] = [
  // An errand.
  cue(
    -4,
    '挂.{0,4}号|的号|科|门诊|专家|约|复[查诊印]|体检|检查|报告|化验|[b彩]超|病[历房]|医保|报销|发票|费|钱|证明|手续|投诉|态度|护士(?!你|您)|道歉|安排|价|窗口|排队|系统|几[点楼]|[开配续拿取]点?药|调理|中医|咨询|出院|建档',
    'appointment|book|results?|bill|insurance|refill|clinic|records|scan|website|visit\\w*|complain\\w*',
  ),
  // A question of knowledge.
  cue(
    -3,
    '吗|想[问查看做了配给学办买请]|问[一下问]|哪|多[久少]|能不能|可以|[用吃做带是意]什么(?!都)|(?<![不没])怎[么样](?![办都也叫喊推拍摇弄吸回做了])|如何',
    'can i|do you|how|what|when|where',
  ),
  // A mild or lasting complaint.
  cue(
    -3,
    '有[点些]|少少|偶尔|有时|最近|平时|经常|[老总][是觉流]|容易|这[两几]天|[两三几]天了|[半一两几]年|星期|(?<!不)正常(?!吗)|(?<!不)清楚|[挺很就]好|还行|,就是|没问题|很清醒|了一?点|也[没不](?:憋|吐|痛|发烧)|没事|照样|能[吃走]|只是|小[口包]|感冒|鼻涕|湿疹|痘|落枕|晕车|蚊子',
    'a bit|a little|slight\\w*|only|fine|normally|for \\w+ days|sore',
  ),
];

const COUNT_MAX = 2;

export interface CueScore {
  readonly points: number;
  readonly category: TriageCategory;
  readonly spans: readonly Span[];
}

/** @param text Normalised. */
export function scoreCues(text: string, clauses: Clauses): CueScore {
  const weigh = ({ points, pattern }: Cue): Omit<CueScore, 'category'> => {
    const byWord = new Map(findSpans(pattern, text).map((span) => [text.slice(span.start, span.end), span]));
    const spans = [...byWord.values()]
      .filter((span) => points < 0 || clauses.isCurrent(span))
      .slice(0, COUNT_MAX);
    return { points: points * spans.length, spans };
  };
  const topics = Object.entries(TOPICS)
    .map(([category, topic]) => ({ ...weigh(topic), category: category as TriageCategory }))
    .filter(({ points }) => points > 0)
    .sort((a, b) => b.points - a.points);
  const total = (scores: readonly { readonly points: number }[]): number =>
    scores.reduce((sum, { points }) => sum + points, 0);
  const manner = topics.length > 0 ? total(MANNERS.map(weigh)) : 0;
  return {
    points: total(topics) + manner + total(CALM.map(weigh)),
    category: topics[0]?.category ?? 'other',
    spans: topics.flatMap(({ spans }) => spans),
  };
}
