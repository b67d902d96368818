/**
 * Reads what a reply does to the conversation, apart from giving values: it hesitates, withdraws, objects or states another
 * request. The texts are skeletons, in which `@` is a time, `&` a doctor and `#` a department.
 */
import { anyOf, anyWord, pattern } from './patterns.js';
import type { Intent, Understanding, UnderstandingContext } from './understanding.js';

type Table<Key> = readonly (readonly [NonNullable<Key>, RegExp])[];

function findIn<Key>(table: readonly (readonly [Key, RegExp])[], text: string): Key | undefined {
  return table.find(([, words]) => words.test(text))?.[0];
}

const NEGATED_VERB = new RegExp(
  anyOf(
    '(?:(?<!(?<!还)是|[要用想能可])不(?:是|用|要|想|需要)?|没有?[说让要想]|别)[要想你]?(?:[帮给]我)?(?:取消|退|投诉|转?人工|改|换|动|挂|预?约)',
    anyWord(
      '(?:dont|not|no need)(?: want| need)?(?: to)? (?:cancel|complain|reschedule|move|change|book)(?:l?ing)?',
    ),
  ),
  'g',
);
/** The words without which a request is only the classifier's guess. */
const REQUESTS: Table<Intent> = [
  [
    'agent',
    pattern(
      '人工(?![流关晶授耳智髋膝心瓣泪])|(?<!是)[真活]人|客服|[坐座]席|[接话][线务]员|工作人员|[找来叫转]个?人|[跟和]个?人[说讲聊]',
      anyWord(
        '(?<!you a )human|agent|operator|representative|(?:speak|talk) (?:to|with) (?:some(?:one|body)|a (?:real )?person|staff)',
      ),
    ),
  ],
  ['complaint', pattern('投诉|举报', anyWord('complain\\w*'))],
  [
    'transfer',
    pattern(
      '(?:转接?|接通?|联系)(?:一下|到)?(?:#|药房|住院|收费|护士站|病[房区])',
      anyWord('transfer|connect|put me through'),
    ),
  ],
  [
    'report',
    pattern(
      '(?:查|问|看[看下一])[^,]{0,10}(?:报告|结果)|(?:报告|结果|化验单?|片子)[^,]{0,3}(?:出来?[了没]|好[了没]|有了)|[出有](?:报告|结果)[了没]',
      '\\b(?:my|the) [a-z -]{0,16}(?:results?|reports?) (?:ready|back|out|in)\\b|\\bcheck [a-z ]{0,16}(?:result|report)',
    ),
  ],
  [
    'cancel',
    pattern('取消|(?<![减消衰])退(?![烧热休费款钱出化回不])|撤[销掉了]|作废|[删销]掉', anyWord('cancel\\w*')),
  ],
  [
    'move',
    pattern(
      '改(?!主意|善|天)|换(?!药|季)|挪|调[到整成一]|推[迟到后一两]|延[期后到]|顺延|提前[到一两]|往[前后][推调提延]',
      anyWord('reschedul\\w+|move|change|postpone|push|switch'),
    ),
  ],
  [
    'appointments',
    pattern(
      '(?:查|看[看下一])[^,]{0,8}(?:(?<![以能])预约|[约挂][的了过]|我的号)|我[^,]{0,8}(?:[约挂][的了过]|的预约)[^,]{0,8}(?:几|哪|什么)|我[^,]{0,6}(?:有|哪些)[^,]{0,5}预约|我[^,]{0,4}(?:是不是|有没有)[^,]{0,4}[约挂][了过]',
      anyWord(
        '(?:check|show|list|what are|when is) my [a-z ]{0,10}appointments?|appointments? do i have|do i have (?:an|any) [a-z ]{0,10}appointments?',
      ),
    ),
  ],
  ['guide', pattern('[挂看去找](?:什么|哪一?个?)科', '\\b(?:which|what) department should')],
  [
    'book',
    pattern(
      '(?<![改的])(?:挂|(?<!预)约|预约)(?:一?[个张下]|[@#&]|号(?![费处单]))|[想要再]预?[约挂](?![的了过])',
      anyWord('book|(?:make|need|want|like|get) an? (?:# )?appointment'),
    ),
  ],
];

/** Returns the requests that the text states in so many words. */
export function listStatedRequests(skeleton: string): readonly Intent[] {
  const text = skeleton.replaceAll(NEGATED_VERB, ',');
  return REQUESTS.filter(([, words]) => words.test(text)).map(([intent]) => intent);
}

const OWN_VERBS = { book: '预?约|挂号?|看|去|订', move: '改[约期]?|换|挪|调|动', cancel: '取消|退号?|动' };
const OWN_ENGLISH = { book: 'book', move: 'move|change|reschedule', cancel: 'cancel' };
const CLAUSE_END = '[了啦吧啊哈呗]{0,3}(?:[,?]|$|谢)';
const KEEPS_APPOINTMENT = pattern(
  `(?:留着|保留|照旧|照常去?|[按照]原[来定][^,]{0,4}|还是原来[^,医大]{0,4}|[维保]持(?:原|不变)[^,]{0,4}|还是[要得会]?(?:去|来|过[去来])看?|又能[去来])${CLAUSE_END}`,
  anyWord('keep (?:it|the|my)|leave it'),
);
const GIVES_UP = pattern(
  `(?:改天|回头|下次|以后|过[两几]天|晚点|到时候?|[好定]了)我?再(?:说|[约挂来办改联])|@再说|再见|拜拜|退出|当我没说|放弃|暂不办理`,
  `^(?:[^,]{0,8},)?[那还是就唉哎我先都好行吧]{0,4}(?:(?:算了|不用了|不需要了|不必了|不要了|暂时不[用要]?|先不[用要]?)[了吧啊哈,]{0,3}){1,3}(?:谢谢你?|麻烦了)?[啊,]?$`,
  anyWord('never ?mind|not now|forget (?:it|about)|(?:good)?bye|no thanks|changed my mind,?$'),
);
const withdrawalOf = (task: keyof typeof OWN_VERBS): RegExp =>
  pattern(
    `(?:(?<![能要可挂约改退看去])不(?:想|用|要|打算)?|别)(?:[帮给]我)?(?:${OWN_VERBS[task]}|办理?|弄|折腾)(?:了|${CLAUSE_END})`,
    anyWord(`(?:dont|do not|no need|no longer)(?: want| need)?(?: to)? (?:${OWN_ENGLISH[task]})`),
  );
const WITHDRAWALS = {
  book: withdrawalOf('book'),
  move: withdrawalOf('move'),
  cancel: withdrawalOf('cancel'),
};

/** 不去了 withdraws a booking but explains a cancellation, so only the negation of the task's own verb counts. */
function withdraws(text: string, open: UnderstandingContext['open']): boolean {
  if (/就[这它那]个?[吧了]/.test(text)) return false;
  if (GIVES_UP.test(text)) return true;
  if (open !== 'book' && open !== 'move' && open !== 'cancel') return /不用?[查看问]了/.test(text);
  return WITHDRAWALS[open].test(text) || (open !== 'book' && KEEPS_APPOINTMENT.test(text));
}

const ANY = '(?:都|也)(?:行|可以|成|好|一样|没问题|ok)|随[便意]|无所谓|不限|没有?(?:要求|所谓)';
const REPAIRS: Table<Understanding['repair']> = [
  ['restart', pattern('重新?来|从头|重新开始|主菜单', anyWord('start (?:over|again)|restart|main menu'))],
  ['back', pattern('上一[步页]|返回|退回去|重新?选|[选点按]错', anyWord('go back|previous'))],
  [
    'wait',
    pattern(
      '稍等|稍候|等一?[等下会]|等我|[别先]急|慢着|考虑|商量|犹豫|琢磨|没想好|想一?[想下]',
      '(?<![帮给替])我[得要]?[先再去来]{0,2}(?:([看查问找翻瞅算])(?:一?\\1|一?下|一眼)|(?:确认|核对)一?下)',
      anyWord(
        'wait|(?:hold|hang) on|let me (?:think|check|see|ask|look)|(?:a|one) (?:moment|minute|sec(?:ond)?)',
      ),
    ),
  ],
  [
    'any',
    pattern(
      ANY,
      '不挑|不指定|[你您](?:看着|来?定|安排|推荐|决定|帮我[选挑定])|听[你您]的|有号?就行|[哪谁][^,]{0,3}有[^,]{0,3}[哪谁]',
      anyWord(
        'any(?:one|body| one| of them| doctor|thing is)|either|whichever|whoever|whatever|(?:doesnt|dont) (?:matter|mind|care)|no preference|up to you|you (?:choose|pick)',
      ),
    ),
  ],
  [
    'unsure',
    pattern(
      '不(?:太|大)?(?:知道|清楚|确定|记得|晓得|懂)|记不[清得住]|忘了|说不[好准清]',
      anyWord('dont (?:know|remember)|not sure|no idea|forg[eo]t'),
    ),
  ],
  [
    'continue',
    pattern(
      '继续|接着|(?:知道|明白|了解|懂|回来)了|这样啊|还在[吗么]|然后呢|[说办]到哪|^[嗯哦噢呃额唔,]+$',
      anyWord('continue|(?:go|carry) on|i see|got it|im back|still there|^(?:hm+|um+)$'),
    ),
  ],
];

export function readRepair(skeleton: string, open: UnderstandingContext['open']): Understanding['repair'] {
  return withdraws(skeleton, open) ? 'withdraw' : findIn(REPAIRS, skeleton);
}

/** Matches "another X" and "this X is wrong". */
function objectionTo(noun: string, english: string): RegExp {
  return pattern(
    `(?:(?<![不别])[换改]一?[个下位]?|别的|其[他它]的?|另外?一?[个位]?的?|不[是要][这那][个位]?|[选挂搞弄说]错了?)(?:${noun})`,
    `(?:${noun})我?(?:可能|好像)?(?:不太?(?:对|行|合适|方便)|[选挂搞弄说]?错|没空|有事|[去来]不了|[换改]一?[个下])`,
    anyWord(
      `(?:another|different|other|wrong|change the|not th(?:is|at)) (?:${english})s?|(?:${english}) (?:is wrong|doesnt|wont)`,
    ),
  );
}
const OBJECTIONS: Table<Understanding['objectsTo']> = [
  ['department', objectionTo('科室?', 'department|clinic')],
  ['day', objectionTo('[这那]?天|日[子期]', 'day|date')],
  ['time', objectionTo('时[间段]|这个点儿?', 'time|slot')],
  ['doctor', objectionTo('医生|大夫', 'doctor')],
  [
    'choice',
    pattern(
      '另外?那?一?个|不[是要][这那]一?[个条]|[换改]一?个|[搞弄]错|不对|^不是|^错了',
      anyWord('(?:other|another|wrong|not th(?:is|at)) (?:one|appointment)'),
    ),
  ],
];

export function readObjection(skeleton: string): Understanding['objectsTo'] {
  return findIn(OBJECTIONS, skeleton);
}

const VALUE_NOUNS = [
  ['day', '天|日[子期]', 'day|date'],
  ['time', '时[间段候]|点儿?|上下午', 'time'],
  ['doctor', '医生|大夫', 'doctor'],
] as const;
const SAME = VALUE_NOUNS.map(
  ([value, noun, english]) =>
    [
      value,
      pattern(
        `(?:同一?个?|同样的?|一样的|相同的?|还[是要找](?:原来的?)?[这那]?[个位]?|原来的|老|当)(?:${noun})(?!不[行合方对])|(?:${noun})(?:[和跟]?(?:时间|医生|大夫|日期|科室)){0,2}都?(?:不用?[变换动改]|别[变换动]|照旧|一样|还是原)`,
        `@的?这个?(?:${noun})(?=[吧呢]|有号?[吗没]|行吗|可以吗|,?$)`,
        `\\bsame (?:${english})`,
      ),
    ] as const,
);
const OPEN = VALUE_NOUNS.map(
  ([value, noun, english]) =>
    [
      value,
      pattern(
        `(?:${noun})的?(?:${ANY})|(?:随便|不挑|不限|不指定|任何)(?:哪一?[个位]?|什么|几)?(?:${noun})`,
        `\\bany ?(?:${english})`,
      ),
    ] as const,
);

/** Returns the values that are to stay as they are (时间不变), and those that the patient leaves open (哪个医生都行). */
export function readUnnamedValues(skeleton: string): Required<Pick<Understanding, 'keeps' | 'leavesOpen'>> {
  const listIn = (table: typeof SAME) =>
    table.filter(([, words]) => words.test(skeleton)).map(([value]) => value);
  return { keeps: listIn(SAME), leavesOpen: listIn(OPEN) };
}

const EXTREMES: Table<Understanding['extreme']> = [
  [
    'first',
    pattern(
      '最(?:早|快|靠前|近的)(?![也只得要能]{0,3}@|.{0,4}[哪几什])|@的?(?:第一|头一?)个|[早近]的那一?个',
      '\\b(?:earliest|first available)\\b',
    ),
  ],
  [
    'last',
    pattern(
      '最(?:[晚迟]|靠后)(?!到?@|不|别|.{0,4}[哪几什])|@的?最后|最后一个号|越[晚迟]越好|尽[量可]能?[晚迟靠往]后?(?!前)|比?较?晚的?那一?个',
      '(?<!at the )\\blatest\\b|\\blast slot',
    ),
  ],
];

export function readExtreme(skeleton: string): Understanding['extreme'] {
  return /[不别][^,]{0,2}最/.test(skeleton) ? undefined : findIn(EXTREMES, skeleton);
}

const REFERENCES: Table<Understanding['refersTo']> = [
  ['recent', pattern('刚[才刚]?[^,]{0,3}(?:[约挂改]的|那个|的)', anyWord('just (?:booked|made)'))],
  [
    'earlier',
    pattern(
      '(?:原[来先本有]|[之以]前|已经|已有|上次)[^,改换挪推]{0,12}(?:号|预约|[约挂][的了好])',
      anyWord('(?:existing|old|other|original) (?:appointment|booking)'),
    ),
  ],
  [
    'named',
    pattern(
      '#[^,改换挪推]{0,4}(?:号|预约|那个)[^,]{0,5}[改换挪推调退取]|(?:取消|退)[^,]{0,6}#',
      anyWord('my (?:@ )?# (?:appointment|booking)'),
    ),
  ],
  [
    'own',
    pattern(
      '我[^,改换挪推]{0,6}(?:的号|预约)|改[约期签],?$|#[^,改换挪推#]{0,3}[改换挪推调][^,#]{0,2}@',
      anyWord('my (?:@ )?(?:appointment|booking|visit)|reschedule'),
    ),
  ],
];

export function readReference(skeleton: string): Understanding['refersTo'] {
  return findIn(REFERENCES, skeleton.replaceAll(/@[以之]前|[帮给]我/g, ''));
}

/** Matches words that are about who the patient is. Others only mention a person: 我儿子上午没空送我. */
export const ABOUT_PATIENT = pattern(
  '[给替帮为代带陪](?![我你您忙什@]|(?<=带)[^,]{0,4}的(?:片子|报告|病历|单子|药)|医生|大夫|专家|自己|本人)[^,]{1,6}(?:挂|约|办|问|看|查|退|取消|改|的)|[给替帮为代带陪]我[^,挂约改换退取查看把]{1,3}(?:挂|约|办|问|看|查|退|取消|改|的)',
  '(?:不是|并非|不给)[给帮替]?(?:我|本人|自己|咱)|名字|姓名|就诊人|病人|患者|看病的|[别他]人|人不对|错人',
  '(?:^|,)(?:其实)?是[^,@#&的]{2,4}(?:要?看|的|,|$)',
  '(?:^|,)[^,我@#&想还就只都不需也得主是那先再好定要]{2,4}[要想](?:[挂约看]|@)',
  anyWord(
    'for (?!me|myself|a|an|the|that|this|now|you)[a-z]+|(?:not|isnt) (?:for )?(?:me|mine|my)|name|patient|his|her|he|she|my [a-z]+ (?:needs|wants)',
  ),
);
