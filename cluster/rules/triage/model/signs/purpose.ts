/** Decides what the caller wants. Emergencies are told in countless ways, but routine contacts have few purposes. */
import { anywhere, atEnd, english, everywhere } from './markers.js';
import { anyOf } from './vocabulary.js';

/**
 * - `advice`: treatment, diet, prognosis, knowledge or paperwork, which nobody asks about during an emergency.
 * - `question`: the text ends in another question or errand. Callers do that in an emergency too.
 */
export type Purpose = 'advice' | 'question' | 'none';

const ADVICE = anywhere(
  // Treatment and where to get it.
  '(?:怎[么样]|如何|咋)[^,.?]{0,4}(?:治|调[理养]|护理|保养|锻炼|恢复|控制|改善|补|断根)|[能可会好][^,.?不]{0,3}(?:治[好愈疗得]|根治|[自痊]愈|除根)|好治|能治',
  '治疗?的?(?:方[法案式]|效果|费)|(?:什么|啥|哪些|好的?|好点的)(?:中?药(?![都也瓶])|偏方|疗法|治疗|检查|手术|康复)|偏方|中[药医]|针灸|理疗|康复|调[理养]|[做动]手术[吗好能]|(?:要不要|能不能|可以|需要)[做动]?手术',
  '哪[家个些里儿][^,.?]{0,6}(?:医院|治|好)|医院[^,.?]{0,4}(?:哪|比?较好|最好)|(?:好的|专科|正规)医院',
  // Daily life and the future.
  '饮食|忌[口嘴]|食疗|(?:注意|留意)点?(?:什么|些|啥|事项|哪)|[吃喝补]点?些?(?:什么|啥)(?![都也吐])|(?:能|可以|能不能)[吃喝](?![了饭下])[^,.?]{1,8}[吗么]|不能吃',
  '遗传|传染|寿命|活多[久长]|后遗症|危害|并发症|副作用|诱因|病因|伤害[?吗]|哪些伤害|[会有][^,.?]{0,4}(?:影响|复发|病发)|多久能?[好恢]|(?:能|可以)[^,.?]{0,3}(?:怀孕|要孩子|生育|结婚|顺产|喂奶|母乳|同房)',
  // Knowledge.
  '作用|功效|好处|临床表现|方法治|怎么解决|为什么会|哪个病|有害吗|脑电图|主要(?:症状|表现)|表现主要|(?:症状|表现|原因|因素|方法)[^,.?]{0,2}(?:哪些|是什么|有什么)|(?:哪些|什么)[^,.?]{0,3}(?:症状|表现|区别)|(?:怎[么样]|如何)(?:区分|确诊|诊断|预防)|什么[是叫算]',
  '好奇(?!怪)|科普|提前(?:知道|了解|问|学)|想先?学|先问问|是真的吗|随便问|了解一?下|想了解|常见吗',
);
/** Treatment and paperwork. They are the purpose only at the end of the text. Earlier, they may be background. */
const BUSINESS = anywhere(
  '(?<![不没救])治(?![不了的过])',
  '复[查诊印]|随访|病[历案]|报销|发票|票据|收据|证明|理赔|鉴定|费用|收费|结[算账]|[开配续][点个]?.{0,2}药(?![瓶盒])|拆线|换药|探[视望]|[走用]医保',
  '感谢(?!你|您|医生)|锦旗|表扬|报名|讲座|招聘|转运|封信|想学|应聘|保险(?!金)|盖章|建档|送饭|护工|残疾证|志愿者|(?<!在.{0,4})体检|疤|评估|快递|材料',
  english(
    'follow.up|check.?up|records?|bill\\w*|invoice|receipt|refill|rehab\\w*|physio\\w*|cost|certificate|visiting|job|curious|curiosity',
  ),
);

/** Free words within a question. A negation or a completed action would start a report. */
const OBJECT = '[^,.;!?不没了着]';
const QUESTION = atEnd(
  `(?:想|[要来去]|帮我)(?:[再先给带].{0,3}|早点|提前)?(?:咨询|申请|知道|[问挂约做学买查开找办配借看送调报写换拿取租请])${OBJECT}{0,12}`,
  `(?:预约|挂号|投诉|问问|电话|报告)${OBJECT}{0,5}|(?:什么|啥|哪[个些天位家栋]?|几(?![次回口下十])|怎[么样](?![办走].)|咋|如何|多[少久大长高])(?!.{0,4}[都也])${OBJECT}{0,6}`,
  `(?:(.)不\\1|有没有|是否)${OBJECT}{0,10}|[吗么谁]|症状|好还是.{1,4}好|(?:是|属于)${OBJECT}{1,8}还是${OBJECT}{1,6}|求解|价格|出来了?没有?`,
  "\\b(?:letter|appointment|review|prescription|insurance|book|open|number)(?: [\\w']+){0,3}",
  "(?:^|[,.] )(?:what|when|where|which|how|can|could|do|does|should|is it)\\b[\\w' ]*",
);
/** How many characters from the end such business is what the caller has come to. */
const ENDING = 20;
/** An errand that is done, or that an event has overtaken. */
const ABANDONED = /(?:本来|原本|正[要准在做])[^,.;!?]{0,8}|(?:复查|体检|换药|拆线)(?:完|过|回来)/g;
const COURTESY = /(?:[啊呀呢啦,.!?\s]|谢谢(?:你们?|医生|大夫)?|请问|please|thanks|thank you){1,8}$/;

export function withoutCourtesy(text: string): string {
  return text.replace(COURTESY, '');
}

export function decidePurpose(text: string): Purpose {
  const open = withoutCourtesy(text.replace(ABANDONED, ''));
  const ending = /[a-z]$/.test(open) ? open : open.slice(-ENDING);
  if (ADVICE.test(open) || BUSINESS.test(ending)) return 'advice';
  return BUSINESS.test(open) || QUESTION.test(open.slice(-200)) ? 'question' : 'none';
}

/** Single words of an errand and of a question. They do not decide the purpose, but weigh against the cues. */
export const ERRAND_WORDS =
  '挂.{0,4}号|[的个]号|科|门诊|专家|约|复[查诊印](?!完)|体检|检查|报告|化验|[b彩]超|病[历房]|医保|报销|发票|费(?![劲力])|钱|证明|手续|投诉|态度|护士(?!你|您)|道歉|安排|价|窗口|排队|系统|几[点楼]|[开配续拿取]点?.{0,2}药|调理|中医|咨询|出院|建档|谢谢|^好的|再见(?!了)|[上下]班|迟到|晚到|取消|改天|去不了|来不了|没人接|听不[清见]你|结果|疫苗|停车';
export const QUESTION_WORDS =
  '(?<!要紧|危险|有事)吗|想[问查看做了配给学办买请]|问[一下问]|哪|多[久少](?!能?到)|能不能|要不要(?!去|送)|是不是|可以|[用吃做带是意有]什么(?!都)|(?<![不没])怎[么样](?![办都也叫喊推拍摇弄吸回做了])|如何';

/** The words that lead up to a request. */
const LEAD =
  '(?:[我想要该能不用再先给帮有是挂做开约个]|约了|可以|应该|需要|请问|麻烦|顺便|本来|[明后]天|问问|一下)';
const REQUEST = anyOf(
  ADVICE.source,
  BUSINESS.source,
  ERRAND_WORDS,
  QUESTION_WORDS,
  '什么|啥|咋回事|要紧|[行好会用]不[行好会用]',
);
/** A request in the middle of a text stays, because the words around it are probably part of it. */
const OUTER_REQUESTS = everywhere(
  `^[^,.]{0,4}(?:想|问|帮我|本来|一直在)[^,.]{0,6}${REQUEST}(?:一下)?`,
  `^[^,.]{0,7}${REQUEST}[^,.]{0,6},`,
  `(?<=.{5})${LEAD}{0,8}?${REQUEST}[^,.]{0,9}[.?]?$`,
);

/** Overwrites an opening and a closing request with commas, which leaves what the caller reports at the same positions. */
export function withoutRequests(text: string): string {
  return text.replace(OUTER_REQUESTS, (request) => ','.repeat(request.length));
}
