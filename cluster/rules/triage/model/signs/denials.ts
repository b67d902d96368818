/** Decides whether a sign is denied, and whether the denial can be trusted. */
import { isNegated } from '../negation.js';
import type { Token } from '../read-tokens.js';
import { anywhere, atEnd, atStart, english, PLEA, type Mention } from './markers.js';
import { SUDDENLY } from './vocabulary.js';

const DENIED_BEFORE = atEnd(
  '(?<![用要需])(?:不用|不需要?|不必|无需|用不着|没必要|不要)你?们?[叫派打喊来]?',
  '(?:不至于|[算谈]不上|排除了?|不算|不像是?|从[来没不]{1,2}有?|(?<!有)没有?(?:想过要?|到|说|被|把|见|出|流|发现)|(?<!是)不是(?:[想要]叫?|说|那种)|(?<!会)不会去?|不存在|不伴有?|不想|冇|没得|没啥)',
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
const LISTED = atStart(SYMPTOM, '也');
/** Callers often rule out a fever before they say what is wrong. */
const NO_FEVER = /没有发[烧热]$/;

/** The negation may end a question, as in 听到没有昏迷了. */
const QUESTION_TAG = atEnd(
  '(?:[听看收][得到见清懂]{1,2}|明白|知道|[来到在通]了?|[上下]班了?|[车发]了|(?:你们|医院|那[里边儿]).{0,3}有.{1,6}|有.{0,3}(?:[人车床位空]|医生|大夫|护士|办法))(?<!现在|从来|[本后原起]来)(?:没有?|不)',
  // After a symptom, as in 有咳嗽没有胸痛, it is a denial.
  '(?<!没)有[^点些咳痰烧热痛晕吐泻涕血病闷慌心炎痒肿]{1,4}没有',
  '(?:能.{1,4}|可以|[行好对是要这])不',
);
/** The denial is itself denied, hoped for or supposed. */
const UNCONFIRMED = atEnd(
  '(?:[不没未难待要想法][能有以]?(?:完全)?)排除',
  '(?:谁说|哪能|以为|希望|但愿|可别|(?<!应)该|[莫怕]|不敢说|不一定|不见得|未必|[硬非]说|不确定|不可能|不信|没说|没有?一[刻天会]|无时无刻)[他她我这]?(?:没有?|不是?)',
  "(?:\\bnot|n't)(?: \\w+)? ruled out(?: an?)? ",
  "\\b(?:hope|thought|not sure|no no)\\b[\\w' ]{0,25} ",
);
/** A rhetorical question, or a denial that the caller quotes and contradicts. */
const CONTRADICTED = anywhere(
  '不是.{2,5}(?:还能)?是(?:什么|啥)(?![原病问])|才怪|说[没不].{2,12}(?:但|可是|不过|(?<![让叫])我看)',
  '\\b(?:says?|said|denies)\\b.{0,50}\\bbut\\b',
);
/** Help that is missing is still needed. */
const HELP_MISSING = /(?:没[有见到]{0,2}|\bno )(?:救护车|急救|抢救|ambulance)$/;
const EARLIER = anywhere(
  '早[上晨]|[上中下]午|[昨前白][天晚]|刚才|[之以先]前|[本原][来先本]|开始|起初|平时|当时|那会|的时候|还没',
  english('earlier|before|yesterday|this morning|at first|until|did ?n.?t|was ?n.?t|had no'),
);
const LATER = anywhere(
  '(?:现在|今[天早晚]|这[会次回]|后来)(?![想要来能]|[也都还][没不])',
  SUDDENLY,
  english('now|today|tonight|until'),
);
/** What follows shows that the sign has begun, has given way to another, or was not what is denied. */
const RETRACTED = anywhere(
  '^了,?(?:但|可(?!以)|不过)|^的药',
  '(?:[就又也才]|现在)(?:有|开始|出现|犯)了',
  english('(?:do|does|is|has) now|having (?:one|it)'),
);

export function isUnprecedented({ before, words, after }: Mention): boolean {
  return UNPRECEDENTED.test(before + words + after);
}

export function isDenied(mention: Mention, tokens: readonly Token[]): boolean {
  const { words, before, after } = mention;
  if (isUnprecedented(mention)) return false;
  if (DENIED_AFTER.test(after) || /(?:困难|什么的|之类的|倒是)[都也]?没有?$/.test(words)) return true;
  // In 没有没有呼吸了 the first negation is a stammer.
  if (/^(?:[没无]|不(?!想)|not? )/.test(words)) return false;
  const from = tokens.findIndex(({ end }) => end > mention.start);
  const to = tokens.findLastIndex(({ start }) => start < mention.end) + 1;
  const isInRun =
    DENIED_RUN.test(before) &&
    LISTED.test(words) &&
    !/没[^有]{2}$/.test(before) &&
    !/^[了得]/.test(after) &&
    !words.endsWith('了');
  const isListed = (isInRun || DENIED_LIST.test(before)) && !/力|劲|精神|反应/.test(before);
  return isListed || (DENIED_BEFORE.test(before) && !/[吧吗]/.test(after)) || isNegated(tokens, from, to);
}

/** Whether a denied sign may be present all the same. */
export function isDenialInDoubt({ before, words, after, rest }: Mention): boolean {
  return (
    QUESTION_TAG.test(before) ||
    NO_FEVER.test(before) ||
    UNCONFIRMED.test(before) ||
    CONTRADICTED.test(before + words + rest) ||
    HELP_MISSING.test(before + words) ||
    (EARLIER.test(before + after) && LATER.test(rest)) ||
    RETRACTED.test(rest) ||
    PLEA.test(rest)
  );
}
