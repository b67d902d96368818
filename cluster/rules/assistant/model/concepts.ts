/**
 * Groups of words that mean the same for a request. The classifier learns what each group and each pair of groups says about
 * the intent, so a word that is listed here works without an example of its own.
 *
 * They apply to masked text, in which `@` is a time, `&` a doctor and `#` a department.
 */
import { anyOf, anyWord, pattern } from './patterns.js';

const FIELDS = anyOf(
  '心血管|心脏|心胸|消化|呼吸|神经|肾脏?病?|血液|内分泌|风湿(?:免疫)?|免疫|普通?外|泌尿|肝胆|胃肠|肛肠|乳腺|甲乳|甲状腺|血管|整形|烧伤',
  '妇产|小儿|新生儿|儿童?保健?|耳鼻咽?喉|五官|口腔|皮肤(?:性病)?|精神|心理|感染|传染|肝病|肿瘤|康复(?:医学)?|中医|针灸|推拿|疼痛|营养',
  '老年(?:医学|病)?|生殖|急诊|发热|放射|影像|检验|超声|病理|麻醉|脊柱|关节|变态反应|理疗|全科(?:医学)?',
);
/** The usual names of departments. Only their place in the sentence matters here; `guide` finds the specialty. */
export const DEPARTMENT = new RegExp(
  anyOf(
    `${FIELDS}[内外]?(?:科室?|门诊|中心)|[心脑胸手肾]?[内外]科|[骨儿妇产眼牙男]科|耳鼻喉|内分泌(?!失|紊)|[心神肾][内外]|消化内|呼吸内|普外`,
    anyWord(
      '(?!pathology)[a-z]{2,}olog(?:y|ists?)|p[ae]+diatric(?:s|ian)?|orthop[ae]+dics?|obstetrics|psychiatr(?:y|ist)|ent|dent(?:al|ist|istry)',
      'ob ?gyn|gastro|cardio|ortho|internal medicine|general surgery|(?:eye|skin|heart) (?:doctor|clinic|department)|rehab(?:ilitation)?',
    ),
  ),
  'g',
);

export const CONCEPTS: Readonly<Record<string, RegExp>> = {
  time: /@/,
  twoTimes: /@.*@/,
  doctor: pattern('&|医生|大夫|专家|主任|教授', anyWord('doctors?|specialist|physician')),
  department: /#/,
  onlyDepartment: pattern(
    '^(?:[嗯呃啊喂,]|那个|请|麻烦|我要|the )*#(?:[吧啊, ]|门诊|谢谢|please|department|clinic)*$',
  ),
  office: pattern(
    '药房|药剂科|住院[部处]|收费[处室]|挂号[处室]|护士站|病[房区]|办公室|医保[办科]|[病档]案[室科]|体检(?:中心|科)|总机|分机|财务|医务[科处]|[a-z超镜术]室',
    anyWord('pharmacy|ward|billing|admissions|lab|office|extension|department|unit'),
  ),
  appointment: pattern(
    '预约|挂号|[的个家通]号|号源|门诊|复[诊查]',
    anyWord('appointments?|bookings?|slots?|visit|reservation|check-?up'),
  ),
  wish: pattern(
    '我?[想要]|[帮给替]我|麻烦|请(?!问)|打算|能不能|能否',
    anyWord('want|need|like|please|can i|can you|could'),
  ),
  book: pattern(
    '(?<![不没取消改的预])(?:挂|预?约|预?[订定])(?:号?[一个张下哈]|[@#&]|[^,]{0,3}(?:专家|门诊|普通))|[想要我来能](?:挂号|预约|约)(?![的了过好费处])|^(?:挂号|预约)$',
    '[加排留抢拿来要弄整][一]?个?[^,]{0,5}(?:号|名额)|安排',
    '(?<!my |the )\\b(?:book|schedule|register|reserve|arrange)\\b',
    anyWord(
      '(?:make|get|need|want|like|set up) an? (?:[a-z#]+ )?(?:appointment|booking)|(?:fit|squeeze|get) me in|sign me up',
    ),
  ),
  visit: pattern(
    '[想要来去]看|看看|看一?下|看病|就诊|瞧|瞅|查查|过[来去]',
    anyWord('see (?:a|an|the|someone)|come in'),
  ),
  vacancy: pattern(
    '有没?有?[^,]{0,6}号|号[^,]{0,2}有|[能可][^,]{0,4}[约挂]|名额|空位|余号|约满',
    anyWord('availab[a-z]+|openings?|any slots?|free'),
  ),
  existing: pattern(
    '[约挂订定](?:的|了|过|好|成了)|我的?(?:那个?|这个?)?(?:预约|号|挂号)|那个(?:号|预约)|原来|原定|本来|之前|已经|我有个',
    `\\bmy (?:[a-z#@]+ ){0,3}${anyWord('appointments?|bookings?|visit|slot|reservation')}`,
    anyWord('i booked|am i'),
  ),
  change: pattern(
    '改(?!主意|善|天再|进)|换(?!药|个?人|乘|一次)|挪|调(?:[到整去早晚成至换]|一下|时间)|推[迟到后一两几]|延[期后到迟]|顺延|提[前早](?![几多预挂约])|往[前后]|变[更动]|另[约外找选]|[早晚][一两几]天|重[新排]',
    anyWord(
      'reschedul[a-z]+|mov(?:e|ing)|change|postpone|push|switch|shift|instead|rebook|delay|rearrange|modify|swap|forward|another (?:day|time|date)|different|earlier|later',
    ),
  ),
  changeTo: pattern(
    '(?:[改换挪调推移延][^,]{0,2}[到成至为在去]|提前到|改约?|换|挪)@',
    '\\b(?:mov(?:e|ing)|change|reschedule|push|switch)\\b.* (?:to|for) @',
  ),
  cancel: pattern(
    '取消|(?<![减消衰])退(?![烧热休费款钱出货化])|撤|作废|[删销消去划停]掉|[删销消](?:了|一下)|注销|解除|终止|销号|放弃',
    anyWord('cancel[a-z]*|call (?:it )?off|remove|delete|drop|scrap|withdraw|get rid'),
  ),
  unable: pattern(
    '[去来到]不[了成到]|过不[去来]|赶不|没空|没时间|有事|出差|加班|开会|冲突|不方便|走不开|[不没][能法][去来]',
    anyWord('cant (?:make|come|attend|do)|cannot|came up|unable|busy'),
  ),
  lookUp: pattern(
    '(?<![复检筛])查|详情|状态|记录|确认|核[实对]|看[看下]我|忘|记不|不记得|来着',
    anyWord('check(?!-?up)|status|confirm(?:ed)?|forg[eo]t|remind|look up|remember'),
  ),
  succeeded: pattern(
    '成功|[约挂]上[了没]|[约挂]没[约挂]|[约挂]好[了没][吗没]|还在|有效|是不是',
    anyWord('go through|still on|do i have'),
  ),
  whatTime: pattern(
    '几点|什么时[候间]|哪一?天|几号|[周期拜]几|多久|好久|几时|多会|几天',
    anyWord('when|what time|(?:what|which) (?:day|date)|how long'),
  ),
  test: pattern(
    '化验|检[查验测]|[抽验查]了?个?的?血|血抽|[验测]的|常规|指标|标本|[尿血便活]检|体检|核磁|磁共振|[彩b]超|[胃肠喉]镜|[拍胸]片|片子|x光|[心脑]电图|病理|穿刺|[肝肾甲]功|核酸|造影|筛|钼靶',
    anyWord(
      'ct|mri|x-?ray|scan|tests?|ultrasound|biopsy|blood ?work|bloods|labs?|pathology|ecg|[a-z]+scopy|tct|hpv',
    ),
  ),
  result: pattern('报告|结果|单子|[验查]单', anyWord('results?|reports?')),
  ready: pattern(
    '出来|动静|消息|信儿|回音|出了|出没|没出|[能可][以]?[取拿出]|好了[吗没么]|好没|有了[吗没]|下来',
    anyWord('ready|back|out|done|in yet'),
  ),
  past: pattern(
    '昨|前天|前[两几]天|上个?(?:周|礼拜|星期|次|回)|[做拍抽查验]的',
    anyWord('yesterday|last|ago|had'),
  ),
  whichDepartment: pattern(
    '(?:什么|哪一?个?|那个|哪种|哪类)(?:科|门诊|诊室|专科)|[挂看找](?:什么|哪[个里]?)(?:号|医生|大夫|[呢啊好?,]|$)|找谁|去哪里?[看治]|#[^,]{0,2}还是[^,]{0,2}#|科室|[导分]诊',
    '\\b(?:which|what)(?: kind of| type of| sort of)? (?:department|clinic|doctor|special[a-z]+)',
    anyWord('who (?:do|should) i see|where (?:do|should) (?:i|we) go'),
  ),
  should: pattern('应?该|还是|对不对|属于|归', anyWord('should')),
  symptom: pattern(
    '[疼痛痒肿晕麻咳吐泻胀闷酸疹炎癌瘤]|发[烧热]|不舒服|难受|拉肚|[出流便尿]血|失眠|睡不|恶心|心慌|没力|乏力|结[节石]|血[压糖脂]|感冒|过敏|疙瘩|月经|[长起]了|症|[尿肝肾心胃肺]病',
    anyWord(
      'pain[a-z]*|hurts?|[a-z]*aches?|sore|fever|cough[a-z]*|rash|itch[a-z]*|dizzy|swollen|bleeding|sick|vomit[a-z]*|lump',
    ),
  ),
  advice: pattern(
    '怎么办|怎么回事|怎[么样]治|如何治|治疗|什么原因|严重|要紧|什么病|治好|引起|症状|[治痊自]愈|遗传|传染|[确诊][诊断]|预防|危害|复发|并发|得了|患[有了者上]|查出|[阴阳]性|偏[高低]|正常吗',
    anyWord('what should i do|serious'),
  ),
  connect: pattern(
    '(?<!好)转(?![氨院诊移账])|接(?![种受着孩])|连线|连(?:一下|到)|联系|[打拨]给|通个?话|[跟和][^,]{1,8}[说讲聊]',
    anyWord('transfer|through to|connect|speak|talk|reach'),
  ),
  seek: pattern('找|叫|喊', anyWord('get me')),
  person: pattern(
    '人工(?![流关晶授耳智髋膝心瓣])|[真活]人|客服|[坐座]席|[接话][线务]员|工作人员|服务[人]?员|[找来叫换喊转要]一?[个位]?人|[跟和]个?人|前台|服务台|专员|同[志事]|值班[的人]|人员',
    anyWord(
      'human|person|agent|operator|representative|some(?:one|body)|staff|customer service|reception(?:ist)?',
    ),
  ),
  machine: pattern(
    '机器|电脑|语音|自动|智能|听不懂|说不[清通明]',
    anyWord('(?:ro|chat)?bot|machines?|automated|ai'),
  ),
  hours: pattern(
    '[上下]班|[开关]门|开诊|营业|休息|放假|节假日|[门诊作放视]时间|开不开|[出坐停]诊|值班|小时的|放号',
    anyWord('open|opening|close[sd]?|hours|holidays?'),
  ),
  place: pattern(
    '哪里|在哪|几楼|几层|地址|位置|怎么[走去]|停车|公交|地铁|路线|院区',
    anyWord('where|floor|address|parking|park|bus|subway|metro|directions'),
  ),
  money: pattern(
    '多少钱|费|价|医保|社保|报销|发票|支付|付款|押金|保险|刷卡|农合',
    anyWord('cost|price|how much|fees?|insurance|pay[a-z]*|invoice'),
  ),
  procedure: pattern(
    '手续|流程|办理|怎么(?:办[^,]|[弄开用打补申挂预])|如何|[要需]带|材料|证[件明]|身份证|复印|病[历案]|[住出]院|探[视望病]|陪[护床]|就诊卡|打印|公众号|小程序',
    anyWord('how (?:do|can|does)|bring|records?|certificate|admission|visiting|policy'),
  ),
  preparation: pattern(
    '空腹|憋尿|准备|注意|禁食|[能可]以?[吃喝][饭水早东]',
    anyWord('fast|fasting|prepare|preparation|eat'),
  ),
  hospital: pattern('你们|医院|贵院', anyWord('do you|are you|your|hospital|is there')),
  medicine: pattern(
    '药(?![房剂])|胶囊|颗粒|冲剂|糖浆|[软乳]膏|口服液|处方|抗生素|激素|胰岛素|维生素|[钙含释溶痛炎]片|[喷栓]剂|滴[眼剂]',
    '头孢|[西匹]林|霉素|沙[星坦]|[地氮]平|他[汀定]|洛[尔芬]|普利|[拉硝康]唑|双胍|[列米尼]松|替丁|格雷|法林|甲乐|美林|泰诺|芬必得|氨酚|叶酸|布洛|司他韦|[丸散]$|黄丸|心丸|鲁肽|[列格]净|[吸贴]入?剂|[眼耳鼻]液|开塞露|硝酸甘油|乐克|钴胺|益生菌|褪黑素|清瘟|板蓝根|疗程|说明书',
    anyWord(
      'medic(?:ines?|ations?)|meds|pills?|tablets?|drugs?|prescri[a-z]+|antibiotics?|insulin|inhaler|drops|cream|painkillers?',
      '(?!april)[a-z]+(?:cillin|mycin|statin|profen|formin|azole|pril|sartan|olol|dipine|amol|pirin|farin)|tylenol',
    ),
  ),
  dosing: pattern(
    '怎么[吃服喝抹涂]|[吃喝]几|漏[了吃]|忘了?吃|[几一两半多][少]?[片粒颗顿滴袋]|几[次回]|[剂用减加]量|用法|服用|[漏停口]服|饭[前后]|睡前|副作用|不良反应|一[起块][吃服用喝]|同时[吃服]|忌口|毫[克升]',
    anyWord('take|taking|dos(?:e|es|age)|side effects?|refill'),
  ),
  swallow: /[吃服喝]/,
  complain: pattern(
    '投诉|举报|反映|反馈|意见|建议|告你|说法|曝光|维权|差评|赔|道歉|领导|院长|卫健|12345|表扬|不满',
    anyWord('complain[a-z]*|feedback|manager|sue|apolog[a-z]+'),
  ),
  blame: pattern(
    '态度|[太很真好特][^,]{0,2}[差烂慢脏乱凶坑黑]|差劲|过分|不像话|不负责|不耐烦|没耐心|骂|吼|[乱多]收|坑|骗|没人[管理接来]|不[管理]|白跑|插队|敷衍|误诊|[开发拿打弄搞]错|离谱|糟糕|气[死人]|失望|凭什么|恶劣|[等排]了[^,]{0,4}(?:小时|钟头|半天)',
    anyWord(
      'rude|terrible|awful|unacceptable|disgust[a-z]+|overcharged|unprofessional|ridiculous|worst|dirty|ignored|unhappy|disappoint[a-z]+|angry|waited|poor',
    ),
  ),
  staff: pattern('护士|保安|窗口|收费员|的人|那个[男女]的', anyWord('nurses?|receptionist|guard')),
  elsewhere: pattern(
    '天气|下[雨雪]吗|笑话|[唱首听]歌|外卖|快递|[车机影彩股]票|酒店|餐厅|饭店|贷款|话费|电影|游戏|球|打错|装修|房[价子]|宽带|银行|你是谁|你叫|聊天',
    anyWord('weather|joke|pizza|flight|hotel|taxi|music|song|movie|game|restaurant|wrong number|stocks?'),
  ),
  givesUp: pattern(
    '不(?:想|用|需?要|打算|准备|能)?(?:[去来看做约挂要用]|过[去来])[^,]{0,4}[了啦咯]|用不[着上]',
    anyWord('no longer|not (?:coming|going)|wont be|dont need|any ?more'),
  ),
  undone: pattern('(?:取消|退|撤|过期)[掉号]?[了过].*(?:[挂约]|重新)', '\\bcancelled\\b.*\\bbook'),
  rules: pattern(
    '会不会|要不要|用不用|需不需|还[用要需][^,]{0,8}[吗么不]|需要[^,]{0,8}[吗么]|最[晚迟多]|提前[几多]|影响|扣[钱费]|黑名单|拉黑|爽约|违约|过号|迟到|限制|区别|一般|规定|代[取领办]|取号|签到|哪些',
    anyWord('do i (?:need|have) to|what happens|usually|referral|walk in|how (?:early|far)'),
  ),
  facility: pattern(
    '轮椅|食堂|厕所|卫生间|电梯|母婴|无线|wifi|充电|床位|护工|自助机|超市|小卖部|开水|救护车|疫苗|三甲|套餐',
    anyWord('wheelchair|cafeteria|toilets?|elevator|lift|entrance|vaccines?|shots?'),
  ),
  grievance: pattern(
    '你们[^,]{0,8}(?:怎么(?:回事|搞|这|能)|什么(?:态度|意思|破)|也?太)|怎么这[么样]|也不[说通管给]|都不[来理管给抬看]|都没[人有]|居然|竟然|害[我得]|还没[人轮叫]|[多两]收|收了?两|破[医系服]|垃圾|[脏臭吵]|生气|火大|恼火|受不了你|不合理|没有?礼貌|不尊重|[凶横冲]得|甩脸|推来推去|踢皮球|红包|事故|起诉|律师|告状|吐槽|不专业|玩意|素质|干什么吃|名堂|交代|干等|晾|不认真|不搭?理|爱[答搭]不理|打不通|挂我电话',
    anyWord(
      'nobody|no one|never|not happy|dissatisfied|furious|filthy|shouted|hung up|charged|wasted?|lost my',
    ),
  ),
  long: /^[^a-z]{30}|.{120}/,
  asks: pattern('[吗么呢没不?],?$|[吗?]|请问|有没有|能不能|可不可以', '^(?:is|are|do|does|can|what|how)\\b'),
};
