/**
 * Finds an alarm that names no symptom, as in 急得很，老人不舒服 or "dad is going downhill". The signs and cues need a
 * medical topic, and a frightened caller often gives none. Each list below is one ingredient of such a message, and
 * two ingredients in any wording and order have the caller asked. An alarm never escalates (ADR 93).
 */
import type { Clauses } from './clauses.js';
import { ASKING_POINTS, type CueScore } from './cues.js';
import { anywhere, english, everywhere, findSpans, type Span } from './markers.js';
import { ERRAND_WORDS } from './purpose.js';
import { anyOf, HURRY, SUDDENLY } from './vocabulary.js';

export const OTHER_ZH = anyOf(
  '(?<!其)[他她]|[佢爸妈爹娘爷婆娃伢崽叔姨舅姑婶伯哥姐弟妹姥]|奶奶|太公|阿[公嬷]|老[人伴公头汉太爷]|孩子?|宝宝|[儿孙妻]子|[闺孙]女|女儿|媳妇',
  '丈夫|先生|太太|爱人|对象|[父母]亲|岳[父母]|[外公]公|家[里属]?人|[病患伤][人者]|[产孕]妇|同[事学]|[工室朋]友|邻居|学生|[乘顾游]客|客人',
);
const OTHER_EN = anyOf(
  's?he|s?hes|hi[ms]|her|(?:dad(?:dy)?|m[ouau]m(?:my|ma|a)?|papa?|nan(?:n?a|ny)?|gran\\w*|(?:fa|mo|bro)ther|step\\w+|sister|son|daughter)s?',
  'wife|husband|hubby|partner|\\w*friend|\\w*mate|aunt\\w*|uncle|niece|nephew|cousin|neighbou?r|colleague|co.?worker|patient|resident',
  'child|kid\\w*|bairn|baby|toddler|(?:little|wee) one|boy|girl|lad|man|woman|lady|gentleman|guy|guest|passenger',
);
/** Words that describe a patient only if a patient is their subject: 周五不好 and "the line is bad" do not. */
const SUBJECT_ZH = `(?:${OTHER_ZH}|[我俺]|(?<!就诊|没|别)人|身[体子上]|[全浑]身|精神|[状情病][态况情形]|样子|[脸气神]色|看[着起上]|感觉)`;
const SUBJECT_EN = `(?:${OTHER_EN}|i'?m|it'?s|feel\\w*|felt|look\\w*|seem\\w*|condition|things|some(?:thing|one|body)|get(?:s|ting))`;
const saidZh = (...lines: string[]): string => `${SUBJECT_ZH}[^,.;!?的号]{0,8}?${anyOf(...lines)}`;
/** After an article, as in "has a bad cough", the word describes a symptom instead. */
const saidEn = (...lines: string[]): string =>
  english(`${SUBJECT_EN}(?:'\\w+)?(?: [\\w']+){0,4}?(?<! an?| the| day) ${anyOf(...lines)}`);

const INGREDIENTS = {
  /** The patient is not the caller. */
  other: everywhere(OTHER_ZH, english(OTHER_EN)),
  /** The patient is ill, in no particular way. After a part of the body, as in 胃不舒服, the words are a symptom. */
  unwell: everywhere(
    `(?<=^|[^一-鿿]|${SUBJECT_ZH}|[很好太挺常别也都还又在点些然么样越得着直下劲分])` +
      '(?:不[太大很]?(?:舒服|舒坦|得劲|对[劲头]|好受|安逸)|唔(?:舒服|妥|对路)|难受|不适(?![合应用])|痛苦|遭罪)',
    saidZh(
      '不[太大很怎么]*(?:好(?![意说挂约找请好])|对|妙|正常|乐观|ok)|差(?![不点])|糟|虚弱?|蔫|奇怪|[反异]常|好辛苦',
      '病[了得势]|[犯发]病|出了?点?(?:问题|毛病)',
    ),
    '[跟和不][^,.]{0,2}平[时常]|有病人',
    english(
      "unwel+|poorly|(?<!i )ill|(?:not|n't) (?:\\w+ ){0,2}(?:well|(?:him|her|my)self)|suffering(?! from)",
    ),
    saidEn(
      'bad(?:ly)?|sick(?! note| leave| of)|awful|terrible|dreadful|horr\\w+|rough|wrong|the matter|weak|frail|crook|struggling(?! to| with)',
      'strange\\w*|weird|odd|funny|off(?! work)|in (?:\\w+ ){0,3}(?:trouble|state|pain|distress)',
      "(?:not|\\w+n'?t) (?:\\w+ )?(?:good|great|right|ok|okay|alright|normal)",
    ),
  ),
  /** The patient is declining or in danger. */
  grave: everywhere(
    '恶化|急转直下|断崖|往下[走掉]|垮了?[下掉]|[重差]了[好很许]多|(?:[重糟差凶]|厉害)太?多了|越来?越[糟差]|[一比][天阵会时]不如|比一个?.{1,2}[差重]',
    '突发(?:状况|情况)|(?:情况|病情)[突有]变|出了?[点大]?(?:状况|意外)|出大事|要坏事|病大发|不妙|不好了,|^[急救]+[.!]?$|再[拖等].{0,4}来不及',
    '人命|性命|生死|凶险|凶多吉少|有救|我要完了|[撑挺扛顶熬][不唔][住了下]',
    saidZh(
      '(?:危[险急]|严重|要紧)(?![吗么不])|加重|(?:越来?越|更|变)加?[差糟坏重虚不]|垮|够呛|[挺很太好点][悬凶猛]|都凶',
      '有事(?=!)|不对[劲头]|从来?没有?.{0,3}这[么样]',
    ),
    english(
      'deteriorat\\w+|(?:way|much|far) worse|sicker|slipping away|nose.?dived|los(?:e|ing) (?:him|her)|(?:ta(?:ke[ns]?|king)|took) a (?:\\w+ )?turn',
      'life (?:or|and) death|life.threatening|touch and go|in (?:\\w+ )?danger|bad (?:way|shape)|(?:might|may|could)(?: be)? d(?:ie|ying)',
      "(?:(?:had|been|in) an accident|(?<!i'?m |i |we )(?:not going to|won'?t) make it|do(?:n'?t| not) think (?!i |we )(?:[\\w']+ ){1,4}make it)(?=[,.!]|$)",
      'every (?:minute|second) counts|(?:make it|last) (?:through )?(?:the night|till morning)|^(?:911|999)$|how much longer \\w+ can',
      '(?:hold|hang)(?:ing)? on (?:much|any) longer|take (?:any|much) ?more|never (?:seen|felt|been) (?:\\w+ )?(?:like this|this \\w+|so \\w+)',
      "something(?:'s| is| has)? (?:\\w+ )?(?:happen\\w+|wrong with (?:me|him|her))",
    ),
    saidEn(
      'worse(?:n\\w+)?|weaker|fading|sinking|failing|declin\\w+|crashing|down(?:hill|ward)|(?:going|gone|went) south',
      'critical|serious|grave|dangerous',
    ),
  ),
  /** It has only just begun, or finds the caller alone or at night. */
  onset: everywhere(
    SUDDENLY,
    '刚[才刚]?还|这会|眼下|今[晚夜]|半夜|眼看着|一个人|(?:身|旁)边没',
    english(
      'sudden\\w*|rapid\\w*|tonight|this evening|out of (?:nowhere|the blue)|(?:minutes|mins|hour) ago|on my own|alone',
    ),
  ),
  /** It is extreme. This counts only beside `unwell`. */
  degree: everywhere(
    '非常|特别|十分|极|[很好太][难不差]|得[很慌不要厉]|厉害|实在|[这那]么|说不出',
    english(
      'very|real+y|real|(?:so|this) (?:bad|ill|sick|unwell|poorly|weak)|extremely|absolutely|terribly|awfully|alarming\\w*',
    ),
  ),
  haste: everywhere(
    `(?<!性)急(?![性诊救]|着[要用])|${HURRY}(?![速到要])|马上|立[刻即马]|即刻|赶[紧快]|麻溜|速[回来速]|现在就`,
    '[拖耽等][误搁]?不[得了起]|不能再?[拖等耽]|来不及|没时间|在线等',
    english(
      'asap|as (?:soon|fast) as|immediate\\w*|(?:right|straight) (?:now|away)|at once|this (?:second|minute|instant)|quick\\w*|fast|hurry\\w*',
      "pressing|no time|(?:can'?t|cannot) wait|too late|(?<=(?:one|body|help|doctor|nurse|me|here),? )now",
    ),
  ),
  plea: everywhere(
    '(?<=有)人(?=[吗么在没啊呀,?!]|$)|要人|来个?人|回我|[回理]一?下我|[接叫]个?(?:护士|医生|大夫)|帮帮|帮忙|求你|拜托|想想办法|谁[能来]',
    english(
      'help(?! (?:me )?(?:with|to|find|book))|(?:some|any) ?(?:one|body)|answer me|pick up|tell me what to do',
      '(?:get|needs?) (?:me )?(?:an? |the )?(?:doctor|dr|doc|nurse|medic)',
    ),
  ),
  fright: everywhere(
    '害怕|[好很太真]怕|怕.{0,2}出事|吓[死坏人得哭到]|(?<![心得])慌|发毛|急[死疯哭坏得]|天[哪啊呐]|老天|完了完了|糟了|坏了坏了',
    '不知道?该?[怎咋]么?[办整]|^[咋怎]么?[办整][啊呀咋怎]',
    english(
      'scar(?:ed|ing|y)|frighten\\w*|(?<!m )afraid|afraid for|alarmed|terrif[yi](?:ed|ing)|panic\\w*|freak\\w*|desperate|in tears',
      'worried sick|(?:so|very|really) worried|(?:bad|horrible|awful) feeling|(?:oh|my|dear|please|love of) god|omg',
      "(?:don'?t|do not) know what to do|what (?:do|should) (?:i|we) do",
      // These pleas are not used for business, unlike "can anyone help".
      '^(?:please )?help(?: me| us| help)*(?=,? please|[.!]|$)|sos|save my|begging|do something|please,? please',
      'need (?:some ?(?:one|body)|help) (?:in )?here',
    ),
  ),
};
type Ingredient = keyof typeof INGREDIENTS;

/** The caller has other business, which explains the haste and the plea. A day is the answer to an offer. */
const ERRAND = everywhere(
  ERRAND_WORDS,
  '(?<!别)挂|退[款费]|密码|登录|验证码|网|短信|[周期拜][一二三四五六日天末]|[明后]天|下个?[周月]|人工|客服',
  english(
    'appointments?|appt|(?:re)?book\\w*|slots?|cancel\\w*|reschedul\\w+|results?|reports?|bill\\w*|invoice|receipt|refund\\w*|charged?|pay\\w*|insur\\w+',
    'refill|prescription|referral|records?|letter|note|certificate|forms?|copy|clinic|department|specialist|check.?up|scan|tests?|vaccin\\w+|visit\\w*',
    'website|app|portal|password|(?:sur)?name|log ?in|code|parking|complain\\w*|staff|reception\\w*|service|agent|tomorrow|next week|(?:mon|tues|wednes|thurs|fri|satur|sun)day',
  ),
);
/** The caller plays the illness down, or has lived with it. */
const MILD = anywhere(
  '有[点些]|不太?着?急|不严重|最近|经常|[老总]是|[天月年周]了|[这好][两几]天',
  english(
    'a (?:bit|little)|slight\\w*|mild\\w*|no (?:rush|hurry)|not urgent|nothing \\w+|lately|for (?:\\w+ ){0,3}(?:day|week|month|year)s?|(?:was|were)(?! fine| ok)',
  ),
);

function isAlarm(found: ReadonlySet<Ingredient>, clauses: Clauses): boolean {
  const { text } = clauses;
  const count = (...kinds: Ingredient[]): number => kinds.filter((kind) => found.has(kind)).length;
  const isIll = count('unwell', 'grave') > 0;
  if (isIll && count('haste', 'fright', 'onset') > 0) return true;
  if (MILD.test(text) || clauses.purpose === 'advice') return false;
  if (findSpans(ERRAND, text).some((span) => !clauses.isDenied(span)))
    return found.has('grave') || count('unwell', 'other', 'degree') === 3;
  if (isIll) return count('grave', 'other', 'degree', 'plea') > 0;
  const pressure = count('haste', 'plea', 'fright');
  return found.has('fright') || (pressure > 0 && pressure + count('other', 'onset') > 1);
}

/** Returns undefined unless the text is an alarm. A case history is left to the signs. */
export function scoreAlarm(clauses: Clauses): CueScore | undefined {
  if (clauses.isLong) return undefined;
  const found = new Map<Ingredient, readonly Span[]>();
  for (const [kind, pattern] of Object.entries(INGREDIENTS)) {
    const spans = findSpans(pattern, clauses.text).filter((span) => clauses.isCurrent(span));
    if (spans.length > 0) found.set(kind as Ingredient, spans);
  }
  if (!isAlarm(new Set(found.keys()), clauses)) return undefined;
  return { points: ASKING_POINTS, category: 'other', isEvent: true, spans: [...found.values()].flat() };
}
