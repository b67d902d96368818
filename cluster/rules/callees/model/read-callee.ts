/**
 * Reads what the callee of an automated call says about the call itself, instead of answering its question. Every result
 * is only a reading of recognised words: a claim must be confirmed before it is acted on (ADR 173). Pure.
 */
import { readAnswer } from '../../assistant/model/read-answer.js';
import { anyWord, pattern } from '../../assistant/model/patterns.js';
import { findSpokenKey, isOneSyllable } from '../../speech/model/spoken-keys.js';

/** What ends all contact with a patient or a number, once it is confirmed. */
export const CLAIMS = ['died', 'wrongNumber', 'doNotCall'] as const;
export type Claim = (typeof CLAIMS)[number];

/**
 * - `machine`: a mailbox, a call-screening assistant or a carrier's announcement.
 * - `mayHaveDied`: words such as 他走了, which may also mean that the patient has gone out.
 * - `absent`: the patient is not there. `relative` says only that the speaker is another person.
 */
export type CalleeRemark = Claim | 'machine' | 'mayHaveDied' | 'absent' | 'relative' | 'person' | 'later';

export const YES_KEY = '1';
export const NO_KEY = '2';

const CHARACTERS_MAX = 500;
/** A person who asks whether Wardline is a machine, or who says that the number is theirs. */
const HUMAN = /[你您]们?是[^,]{0,8}(?:机器人|助[理手]|人工|真人)|我就?是机主(?![的人])/g;
const KIN =
  '家属|家里?人|亲戚|朋友|护工|保姆|儿子|女儿|闺女|儿媳|女婿|孙[子女]|老伴|爱人|老[公婆]|丈夫|妻子|媳妇|[爸妈哥姐弟妹]|[父母]亲';
const THIRD_PERSON =
  '[人他她爸妈]|[父母]亲|老伴|老[公婆]|爱人|爷爷|奶奶|患者|老太太?|老爷子|老头[子儿]?|姥[姥爷]|孩子';
const SOME_TIME_AGO = '(?:已经|早就|[上前去][^,]{1,3}|[^,]{1,4}前)[就都]?';
const AFTER_A_WHILE =
  '[等过待]一?[会下]儿?|一会儿?|[晚迟]一?[点些]儿?|回头|改天|稍后|[明后]天|[上中下]午|晚上|[换改另]个?时间|过?[半\\d一两二三四五十几]{1,3}个?(?:小时|钟头|分钟|天)[以之]?后?';
/** A reason for not talking is an activity or a place. */
const OCCUPIED = '开[会车]|[骑坐]车|上[班课]|[吃做]饭|买菜|干活|排队|接孩子|地铁|公交|车上|外[面边头]';

/** The first that matches counts, so the graver reading of 他去世了，别再打了 wins. */
const REMARKS: readonly (readonly [CalleeRemark, RegExp])[] = [
  [
    'machine',
    pattern(
      '语音[留流]言|语音信箱|提示音|[嘀滴嘟哔]的?一?声|请留言|留言后|录制留言|录音完成',
      '(?:我是|这里是)[^,]{0,10}(?:助[理手]|秘书)|(?:电话|来电|通话|漏话|通信|智能|语音|接听|ai)(?:助[理手]|秘书)|小[爱艾]同学',
      '[你您](?:所?拨[打叫]|呼叫|尝试联系)的(?:用户|电话|号码)|[你您]的呼叫[^,]{0,4}无法',
      '(?:机主|主人|此人)[^,]{0,5}(?:不方便|[无没]法|不能|在忙)|(?:转[告达给到]|通知|告知|告诉)给?(?:机主|主人)',
      '(?:留下|提供|说[出明]|录下)[^,]{0,8}(?:来电|致电)的?(?:原因|事由|目的)|是否方便接听',
      anyWord(
        'voice ?mail|leave (?:a|your) message|after the (?:tone|beep)|screening service|reason for calling',
        'the (?:subscriber|number|person) you',
      ),
    ),
  ],
  [
    'died',
    pattern(
      '(?<![没有未])[去过离逝]世|病[逝故]|身故|往生|不在(?:人世|世了)',
      `(?:^|,|${THIRD_PERSON})(?:已经|都|早就)?死了`,
      `(?:${THIRD_PERSON})(?:${SOME_TIME_AGO}){1,2}没[了的]`,
    ),
  ],
  ['mayHaveDied', pattern(`(?:${THIRD_PERSON})(?:已经|都|早就|[上前去][^,]{1,3}){0,2}(?:走了|没了|不在了)`)],
  [
    'wrongNumber',
    pattern(
      '(?<![没有])[打拨找]错(?![针药])|号码[^,]{0,2}(?:不对|错了)|没有?这个?人|不认识(?:[他她]|这个?人|,|$)|不是[他她]的(?:号|电话|手机)',
    ),
  ],
  [
    'doNotCall',
    pattern(
      '(?:别|不要|不用|不许|不准)(?:再|老|总)?是?(?:给我们?|跟我)?(?:打(?:(?:这[个种类])?电话|来|过来|了|扰|,|$)|联系|骚扰|来电)|退订|拒绝(?:随访|回访|联系)|不(?:接受|需要|参加)(?:随访|回访|调查)',
    ),
  ],
  [
    'absent',
    pattern(
      `(?:${THIRD_PERSON})(?:现在|这会儿?|今天|刚)?(?:不在(?![乎意])家?|出[去门]了|上班去?了|在?睡[觉着了]|[不没][能法方]便?接|接不了)`,
    ),
  ],
  [
    'relative',
    pattern(`我是[^,]{0,5}(?:${KIN})|^,?(?:${KIN}),?$|不是(?:[他她]|患者)?本人|[替代帮][他她][接回答说]`),
  ],
  [
    'person',
    pattern(
      '人工(?![流关晶授耳智髋膝心瓣泪])|真人|客服|[找转要]个?(?:人|护士|医生|大夫)(?:[,来跟和给吧]|$)|[跟和](?:护士|医生|大夫)[说讲聊]',
    ),
  ],
  [
    'later',
    pattern(
      '不太?方便|没有?(?:空|时间)|忙着|[在很正]忙|走不开',
      `(?:在|正在?)(?:${OCCUPIED})|我(?:${OCCUPIED})[^,]?呢`,
      `(?:${AFTER_A_WHILE})[你您]?(?:再(?:给我)?)?(?:[打说聊](?![针完了过的])|联系)`,
    ),
  ],
];

/**
 * A recogniser writes homophones into a machine's formal sentences, as in 请再提示因后路至留言, but keeps their length. These
 * are found with a third of their characters wrong, so none may resemble what a person says: 电话正在通话中 is also a complaint.
 */
const MACHINE_SENTENCES = [
  '尝试联系的用户无法接听',
  '请在提示音后录制留言',
  '请在提示音后留言',
  '请在嘀一声后留言',
  '通话已转至语音留言',
  '请留下姓名和来电原因',
  '我是机主的智能助理',
];

function containsRoughly(words: string, sentence: string): boolean {
  const wanted = sentence.split('');
  return words
    .split('')
    .some((_, from) => 3 * wanted.filter((one, at) => words[from + at] !== one).length <= wanted.length);
}

/** Returns recognised words in lower case, with a comma for each pause. */
export function spokenWords(text: string): string {
  return text
    .slice(0, CHARACTERS_MAX)
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[。、;!~]+|\.+(?!\d)|(?<=\p{Script=Han}) +/gu, ',');
}

export function readCallee(text: string): CalleeRemark | undefined {
  const words = spokenWords(text).replaceAll(HUMAN, ',');
  const remark = REMARKS.find(([, wording]) => wording.test(words))?.[0];
  return remark ?? (MACHINE_SENTENCES.some((one) => containsRoughly(words, one)) ? 'machine' : undefined);
}

/** The answer to a question about a symptom. Other denials, such as 没有反应, are signs themselves. */
const NO_SYMPTOM =
  /(?<=^|,)[我也都还]*(?:头?(?:没有?|不)怎?么?(?:头?[晕痛疼]|发[烧热]|胸[闷痛]|心慌|咳嗽?|恶心|气短|肿|不舒服)[也都]?)+[了啊呀的]?(?=,|$)/g;
/** The callee wants to get on with the call, or says when the patient is back. */
const ABOUT_THE_CALL = /(?:赶紧|快点?儿?)[说问讲]吧?(?=,|$|我)|(?<=^|,)[^,不没]{2,4}才?回来(?=,|$)/g;
const wordingsOf = (...wanted: readonly CalleeRemark[]): readonly RegExp[] =>
  REMARKS.flatMap(([remark, wording]) => (wanted.includes(remark) ? new RegExp(wording, 'g') : []));
const IMPERSONAL = [NO_SYMPTOM, ABOUT_THE_CALL, ...wordingsOf('later', 'doNotCall', 'wrongNumber')];
const PERSONAL = wordingsOf('absent', 'relative');
const NOTHING_MORE = /^(?:[,我你您的了啊呀呢吧嗯哦喂说]|现在|电话|不好意思|你好)*$/;

const without = (words: string, wordings: readonly RegExp[]): string =>
  wordings.reduce((left, wording) => left.replaceAll(wording, ','), words);

/**
 * Removes the words that tell of no illness, such as 过半个小时再打. Triage knows only callers, for whom a relative and
 * "half an hour" are reasons to worry. Returns undefined if the reply has no such words.
 */
export function withoutHarmlessWords(text: string): string | undefined {
  const words = spokenWords(text);
  const personal = without(words, IMPERSONAL);
  // In 我爸睡着了，怎么也不动, the first clause names the patient of the second.
  const rest = NOTHING_MORE.test(without(personal, PERSONAL)) ? '' : personal;
  return rest === words || text.length > CHARACTERS_MAX ? undefined : rest;
}

/**
 * Whether words that triage is only unsure about need no question about urgency. A mailbox would not answer it, and a
 * bereaved family should not hear it. A death that may be happening now still gets it.
 */
export function needsNoUrgencyQuestion(text: string): boolean {
  const remark = readCallee(text);
  return (
    remark === 'machine' || (remark === 'died' && !/死|刚|快|好像|可能|是不是|突然|救|[吗?？]/.test(text))
  );
}

export function isClaim(remark: CalleeRemark | undefined): remark is Claim {
  return CLAIMS.some((claim) => claim === remark);
}

/**
 * Reads the reply to a yes-or-no question as its key.
 * @param isWrite A yes changes a record, so one syllable is not enough (ADR 111).
 */
export function readYesOrNo(text: string, isWrite: boolean): typeof YES_KEY | typeof NO_KEY | undefined {
  const answer = readAnswer(spokenWords(text), { today: '' });
  const key = findSpokenKey(text);
  if (answer === 'no' || key === NO_KEY) return NO_KEY;
  return (answer === 'yes' || key === YES_KEY) && !(isWrite && isOneSyllable(text)) ? YES_KEY : undefined;
}
