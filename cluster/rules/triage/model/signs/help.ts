/** Requests for help, in Chinese. They count without a symptom. vocabulary.ts explains the notation. */
import { anyOf, HURRY, type Signs } from './vocabulary.js';

/** The number of the ambulance service, unless it is a measurement, a price or an address. */
const NUMBER_120 = [
  '(?<![\\d./:-]|(?:压|率|跳|搏|重|糖|高|蛋白|板|酶|值|费|价|花了|收了|交了)[^,.;!?]{0,4})',
  '120(?![\\d/%a-z-]|\\.\\d|多?[块元斤公克毫厘次天分号室房路岁左以]|[多到和至比]\\d?\\d|的?车?费|急救中心的)',
  // Read digit by digit, unless within a telephone number.
  '|(?<![零〇一幺二三四五六七八九])[一幺妖腰][二两][零〇0](?![零〇一幺二三四五六七八九]{2}|[号室房])',
].join('');
const AMBULANCE = anyOf(NUMBER_120, '[救急][护救]车|白车|急救电话');
const SEND = '(?:叫|喊|派|打|拨|呼|要|来|联系|安排|找|求|请|麻烦|帮|快|赶紧|马上)';
const AT_ONCE = `(?:${HURRY}点?儿?|快啲|(?<!我们?)(?:赶[紧快]|马上|立[刻即马])|火速)`;
const HELPER = '(?:人|医生|大夫|车|辆)';
const PATIENT = '(?:我|俺|人|他|她|佢|爸|爹|妈|娘|爷|奶|婆|公|老[伴头太]子?|孩子|娃)';
/** All that may stand between the patient and "is dying": 我记性不行了 is about something else. */
const SEEMS =
  '(?:[快要就都也真是这回次,.]|觉[得着]|感觉|就嚟|恐?怕|好像|可能|估计|眼看着?|看着|已经|马上|自己|实在)';
const DYING = '(?:不[行中得][了啦咧]|不得行|唔得|死[了啦掉]|要完了|没命|[撑挺熬扛活]不过|活不了|不成了)';
/** A vehicle that is not the caller's own, or public transport. */
const VEHICLE = '(?<![停班租交火动汽单打开坐晕骑货马推的])车(?![位库费站牌场票祸间])';
const COME = '(?:(?<![出起下以原本后将未越])[来嚟](?![月例得不电])|上门)';

export const HELP: Signs = {
  sure: [
    '救命|救救|救人|出人命|救(?:一?下)?[我他她]|奄奄一息',
    `${SEND}~${AMBULANCE}|${AMBULANCE}~,?~${AT_ONCE}`,
    `${AT_ONCE}~派~${HELPER}|派[个辆台]?车`,
    `(?<!周.|[上下]午|[明后]天|点)${PATIENT}${SEEMS}{1,6}${DYING}|(?:人|他|她|爸|妈|爷|奶|老伴)不[行中]了`,
  ],
  unsure: [
    `${AMBULANCE}|(?<!周.|[上下]午|[明后]天|点)${PATIENT}不[行中][了啦咧]|(?<!机|电|牙)[快要]不[行中]了|[快要]死了|(?<!药水?|素|片|膏|号)快没了$|${PATIENT}快没了|要过去了|遭不住|不过今[天晚夜]|[撑挺熬扛活]不[过到]|淹死|犯急?病了`,
    `${AT_ONCE} & (?<![出起下以原本后将未越])过?来(?![月例得不])|[叫派喊]~${HELPER}|急诊|送医院|帮帮`,
    '你们快(?![上下]班)|还不来|很紧?急|紧急(?!避孕|联系)|十万火急|[叫要排]~[台辆]?车$|[台辆]车|[的们]车到哪|来[个几]?个?(?:人|医生|大夫)|来一?[辆台]|派~(?:人|医生|大夫)|求求|[急重]病|都病[了倒]|病[得的][很太好挺]?(?:重|厉害|凶)|病危|危重|生命危险|出[大]?事了|等不[起及了]|要出事',
    // The vehicle or the doctor may come before the verb, after it, or without one.
    `[出弄搞调来要叫喊][一个辆台趟部]{0,2}${VEHICLE}|${VEHICLE}(?:能不能)?~(?:${COME}|快)|担架(?!员)|[推抬]~(?:床|人)~(?:出来|下楼|,)`,
    `(?:大夫|医生|你们|谁)[能得可以快]+[上到]?家?里?${COME}|[叫喊找]个(?:医生|大夫)(?![看瞧瞅问开咨])|[需想]?要(?:医生|大夫)(?:,|$|现在|马上)|报个?警`,
    `${AT_ONCE}~${COME}|快快|^赶[紧快]|(?:再[不晚]|晚了)~就~(?:晚|迟|来不及|完|没)|(?:人|车)呢?,?~还[没不][到来]|(?<!不是?)(?:[挺很好特]|比较|非常|特别)急的?(?:,|$)|(?:帮|扶|拉)我一把|[抢急]救~(?:准备|等)|准备[抢急]救`,
    // Understatements, and the callers' own fear of dying.
    `${PATIENT}~(?:看着|瞅着|怕是|情况|样子)不[大太怎么]*[好妙对]|情况不[妙好](?!说)|[顶捱撑]唔[顺住]|不得行了|勿来[赛三事]|命~[没休]了|要死人`,
    '(?:这[回次关]|怕是?)~(?:过不去|交代了|完了|要走了)|[见等看]不到(?:明天(?!的号)|天亮)',
  ],
};
