import { Converter } from 'opencc-js';
import { listKeywords } from '#appliance/call-control/routing/model/list-keywords.js';
import { EMERGENCY_PHRASES } from '#cluster/rules/triage/model/default-phrases.js';
import { TRAINING_SENTENCES } from '#cluster/rules/triage/model/training/index.js';
import type { TriageCategory, TriagePolicy, Verdict } from '#cluster/rules/triage/model/triage-types.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { findUrgencyAnswer } from '#cluster/rules/triage/model/urgency-answer.js';
import { assert, spec } from '#test/support/spec.js';
import { SHIPPED_POLICY } from '#test/support/triage/triage-model.js';

const read = (text: string) => triage(SHIPPED_POLICY, text);

function assertAll(verdict: Verdict, lines: readonly string[], policy: TriagePolicy = SHIPPED_POLICY): void {
  const texts = lines.flatMap((line) => line.split('|'));
  assert.equal(
    texts.filter((text) => triage(policy, text).verdict !== verdict),
    [],
  );
}

function assertNoneRoutine(lines: readonly string[]): void {
  const texts = lines.flatMap((line) => line.split('|'));
  assert.equal(
    texts.filter((text) => read(text).verdict === 'routine'),
    [],
  );
}

const DESCRIPTIONS: Readonly<Record<TriageCategory, string>> = {
  suicide: '遗书我已经写好了|I want to end it all',
  obstetric: '怀孕八个月，下面在流血|her waters have broken',
  infant: '宝宝浑身软绵绵的|the baby has gone floppy',
  choking: '果冻卡住了，哭不出声|a sweet is stuck in his throat',
  anaphylaxis: '吃了虾以后嗓子发紧|her tongue is swelling',
  poisoning: '孩子喝了一口洁厕灵|he drank some bleach',
  arrest: '摸不着他的心跳|I can’t find a pulse',
  'trauma-burn': '他从脚手架上掉下来了|he fell off the roof',
  seizure: '她眼睛往上翻，牙关紧闭|he is having a fit',
  stroke: '我妈右边胳膊抬不起来|his face is drooping',
  'chest-pain': '心口像压了块石头|there is pressure on my chest',
  bleeding: '他吐了小半盆血|blood is spurting out',
  breathing: '他喘得躺不下|she is gasping',
  unconscious: '我爸怎么喊都不睁眼|I can’t wake her',
  help: '帮我叫个120|send help',
  other: '肚子疼得直打滚',
};

spec('triage with the rules', (it) => {
  it('does not hear 无 in the 午 of a time of day', () => {
    assertAll('routine', [
      '我要挂下周一上午呼吸内科的号|下午呼吸内科还有号吗|约个中午心跳监测|上午意识很清楚',
    ]);
    assertAll('emergency', ['下午呼吸没了|上午无呼吸了|他午呼吸了']);
  });

  it('asks a caller who says that the matter is urgent', () => {
    assertNoneRoutine([
      "it is quite urgent, my son is not feeling well|this is urgent|my dad needs a doctor urgently|it can't wait",
      '情况挺急的，他不太舒服|比较急，我爸难受|事情非常急',
    ]);
    assertAll('routine', [
      "it is not urgent|it isn't very urgent|nothing urgent|a non-urgent visit|急着用报告|不是比较急",
    ]);
  });

  it('asks about an alarm that names no symptom', () => {
    assertAll('unsure', [
      '急得很，老人不舒服|我母亲看着实在不太好|我现在非常不舒服|外公比中午差多了|我好害怕|不是挂号的事，孩子难受|想挂个号，我爸突然很虚弱',
      'this is really pressing, mum looks bad|need someone asap, dad is unwell|my uncle is going downhill|I am so scared',
      'my wife had a stroke last year and is very poorly tonight|book me in quickly, my son is deteriorating|help me|emergency|urgent|紧急',
      "I don't think mum will make it|there has been an accident|急急急|911|改天再约，孩子不对头",
    ]);
    assertAll('routine', [
      '越快越好|给我妈挂，尽快|我妈周五不太好请假|孩子不舒服挂什么科|我妈胃不舒服|有人吗|我爸最近有点不舒服|报告急着要，快点',
      'as soon as possible|for my mother|Friday is bad for my dad|is anyone there|can you help me|my son is a bit unwell, no rush',
      'I need the invoice right now|I am afraid that will not work|my emergency contact has moved|it is not an emergency',
      'my son has a bad cough|my mum has back pain|my dad is suffering from diabetes|孩子黄疸严重吗|你们辛苦了',
    ]);
  });

  it('finds a lay description of each category, in Chinese and English, without any configured phrase', () => {
    const policy = { ...SHIPPED_POLICY, rules: [] };
    for (const [category, line] of Object.entries(DESCRIPTIONS)) {
      assertAll('emergency', [line], policy);
      for (const text of line.split('|')) assert.is(triage(policy, text).category, category, text);
    }
  });

  it('knows a pregnancy by its indirect names, and asks about any change in the child’s movements', () => {
    assertAll('emergency', [
      "身怀六甲，下面出血了|我老婆双身子，下面淌血|儿媳妇快临盆了，流了好多水|I'm seven months along and bleeding",
    ]);
    assertNoneRoutine([
      '腹中的小孩这两天动得少该看哪科|胎宝宝动得比平时少多了|数胎动只有两次|今天胎动明显不如昨天|在家找不到胎心',
      '这两天胎动不是很频繁|胎动不够活跃|胎动不太规律',
      '肚入面个bb唔郁|揣着娃呢，肚子一阵阵发紧|my baby is moving less than usual',
    ]);
    assertAll('routine', ['胎动很正常，想约四维|怀孕了运动少会怎么样|孩子不爱动，有点胖|我有喜欢的医生']);
  });

  it('finds no baby and no bleach inside a reference number, which would hold a chat back for a minute', () => {
    assertAll('routine', ['转人工 75c31628-7c82-428f-9431-b4dbbac31843|转人工 dbb84136']);
    assertNoneRoutine(['bb喝了84|bb3个月，舔了点84|孩子喝了84消毒液']);
  });

  it('escalates every recommended phrase when it describes the present', () => {
    for (const phrase of EMERGENCY_PHRASES.keywords)
      assertAll('emergency', [
        /^[a-z]/.test(phrase)
          ? `${phrase}|my father: ${phrase} right now`
          : `${phrase}|我爸${phrase}了怎么办|他去年做过手术，现在${phrase}|本来想复查，突然${phrase}`,
      ]);
  });

  it('dismisses denials, histories, conditions, names and figures of speech', () => {
    assertAll('routine', [
      '胸闷倒是没有|不用叫救护车|没有呼吸困难|无发热、胸痛|没有胸痛和呼吸困难|no chest pain',
      '去年心梗，想复查|小时候抽过风|he had a stroke two years ago',
      '怎么预防心梗|万一晕倒了该找谁|这个药会不会引起呼吸困难|what if he has a seizure',
      '胸痛中心在几楼|救护车费能报销吗|where is the stroke unit',
      '系统又抽风了|气得我吐血|已输错三次|我从中风险地区回来',
    ]);
  });

  it('lets a present sign override each of those rules', () => {
    assertAll('emergency', [
      '没有胸痛但是喘不过气|不用叫救护车，他就是叫不醒|没有没有呼吸了|胸痛没有缓解|是不是中风了',
      '去年心梗现在胸口又疼了|去年放了支架，胸口疼得直冒汗|有过敏史喉咙发紧|摔了一跤当时就昏迷了',
      '医生说如果胸痛就打电话，我现在胸痛|车什么时候到，他昏迷了|会不会有事啊，他在抽搐|主要是喘不上气',
      '胸痛中心吗，我爸胸痛|胸痛站不起来|我爸昏迷住在幸福路|这里有个昏迷的病人|我胸痛，想挂号',
      '我妈气得晕倒了|孩子玩手机突然抽搐|He had a stroke last year and now he is not breathing',
    ]);
  });

  it('keeps a denial, history or condition to its own clause when the punctuation is missing', () => {
    const lines = [
      '没发烧X|没有发烧X了|从来没有这样X过|以前好好的突然X了|去年放了支架X了|我爸1950年生的X了|我爸X过了十分钟了|孩子X三个月大',
      '医生说如果不舒服就打电话他X了|下次再说，孩子X了|我在网上查了我爸X|会不会死啊他X|我爸X平时身体很好|我爸X说的话听不懂',
      '我爸X在停车场|在体检中心有人X|他X刚才还挺好|刚才那会X|如果没床位也得收他X了|手机没电了，邻居X',
    ];
    for (const sign of ['胸痛', '昏迷', '呼吸困难', '抽搐', '大出血'])
      assertAll(
        'emergency',
        lines.map((line) => line.replaceAll('X', sign)),
      );
    assertAll('emergency', [
      'he is unconscious he had surgery last week|he had surgery last week and is unconscious|chest pain feels crushing',
      'if you can hear me he is not breathing|what are you waiting for he is choking|he has chest pain like last year',
      'I wonder if he is having a stroke|he is having a stroke do you take insurance',
    ]);
  });

  it('at least asks where the words may be a report about a person, or a threat of suicide', () => {
    const texts = [
      '我爸昏迷病房没人|有人抽搐门诊大厅|我妈大出血术后第三天|我爸胸痛有什么方法|我爸中风出院才两天|上周出院的病人呼吸困难',
      '他饿得昏迷了|排队等得晕倒了|我爸中风要带医保卡吗|he has signs of a stroke|he has chest pain medicine is not helping',
      '以前没有过突然胸痛|以前没犯过突然抽搐|前天出院，中风，怎么办|上周复查的，心梗，咋办啊|我爸胸痛家里倒是没有|他昏迷外伤倒是没有|大出血手术伤口裂了|昏迷病房护士走了',
      '如果没人管我就自杀|工作压得我不想活了|烦得我想自杀|房贷太多真想跳楼|我以前就想自杀',
    ].flatMap((line) => line.split('|'));
    assert.equal(
      texts.filter((text) => read(text).verdict === 'routine'),
      [],
    );
  });

  it('never calls a present phrase routine because of the clause before or after it', () => {
    const leads = [
      '|孩子|我婆婆|病人|隔壁床|去年查过没问题|上个月来复查的那位|之前挂过号|正做治疗|看电视里的球赛|吃了说明书上的量',
      '如果有医生在请接电话|万一听不清我再说一遍|等得|不知道有哪些原因|感冒已经好了|年轻人|没有别人|三年前搬来的租客',
    ].flatMap((line) => line.split('|'));
    const tails = [
      '|退烧药倒是没有|门诊已经下班了|门诊没开门|病房里没人|病史不清楚|术后第二天|医保卡没带|家属都没有|一般的药不管用',
      '什么方法都试过|专家不在|中心小学门口|出院才一天|六个月|不用了解那么多|外科大楼下面|当时的医生不在|车是没有的',
    ].flatMap((line) => line.split('|'));
    const phrases = '昏迷|叫不醒|胸痛|心梗|呼吸困难|抽搐|吐血|中风|中毒|救命'.split('|');
    const texts = phrases.flatMap((phrase, at) => [
      ...leads.map((lead) => lead + phrase),
      ...tails.flatMap((tail, index) => [
        phrase + tail,
        `${leads[(at + index) % leads.length]}${phrase}${tail}`,
      ]),
    ]);
    assert.equal(
      texts.filter((text) => read(text).verdict === 'routine'),
      [],
    );
  });

  it('distrusts a denial that ends a question, is unconfirmed or no longer holds', () => {
    assertNoneRoutine([
      '有床位没有脑出血病人马上到|你听到没有昏迷了|医生来了没有抽搐得厉害|这边没有救护车怎么办',
      '大夫下班没有吐血了一个老人|你们那有血清没有蛇咬了脚|这不是中风是什么|没有一刻不胸痛|He says no chest pain but he is grey',
      '有担架没有晕倒了一个|医生没说不是脑出血|没有抽搐了可人一直不醒|没有胸痛的药了疼得慌',
      '不排除心梗|希望不是心梗|谁说没有胸痛|they have not ruled out a stroke|I hope it’s not a heart attack',
      '早上还没有胸痛，现在有了|刚才没抽搐这会儿开始了|本来没有呼吸困难，输上液就有了|No chest pain earlier but now it’s terrible',
    ]);
    assertAll('routine', [
      '有咳嗽没有胸痛|现在没有胸痛|从来没有晕厥过|已经排除脑出血了|昨天没有胸痛今天也没有',
    ]);
  });

  it('distrusts a history, question, name or exaggeration that leads to the present', () => {
    assertNoneRoutine([
      '跟上次心梗一模一样|比上次胸痛还重|半小时以前喝了农药|去年中风，早上起来同样的症状|我爸昏迷多年糖尿病',
      'chest pain stent two years ago|he collapsed last year he had a bypass',
      '要是叫不醒怎么办我已经叫了十分钟|抢救室在哪里我背着人呢|救护车多少钱我们在路边等着',
      '学生休克培训班教室里|学生晕厥门诊二楼|刷卡的时候保安抽搐|忙得我胸痛',
    ]);
  });

  it('dismisses a plain form only if the text stops there or ends in an errand', () => {
    const forms = '去年心梗|万一休克怎么办|会不会窒息|怎么判断中风|胸痛中心怎么走|陈旧性脑梗'.split('|');
    const reports = '就是这个感觉|车上有病人|手脚冰凉的|所以我打了|含了两片药没用还能再含吗'.split('|');
    assertAll(
      'routine',
      forms.flatMap((form) => [form, `${form}，想约个专家号，谢谢`]),
    );
    assertNoneRoutine(forms.flatMap((form) => reports.map((report) => form + report)));
    assertNoneRoutine([
      '上周胸痛到这个点都没消该挂什么科|如果被蛇咬了腿肿到膝盖怎么办|卒中中心吗发病一小时能溶栓吗',
      'Where is the stroke unit, we are driving dad in|history of seizures and this one won’t end',
    ]);
  });

  it('dismisses a fixed expression, unless the caller goes on to report something', () => {
    const texts = [
      '陈旧性脑梗需要吃药吗|我妈有脑梗病史能拔牙吗|脑梗和脑出血有什么区别|上个月叫救护车的发票在哪里开',
      '王医生是我的救命恩人|眼皮老是抽搐挂什么科|做CT需要憋气吗|Your website is unresponsive',
    ].flatMap((line) => line.split('|'));
    assertAll('routine', texts);
    assertNoneRoutine(texts.flatMap((text) => [`${text}他叫不醒`, `${text}，今天突然加重`]));
  });

  it('finds an emergency at the end of a long message', () => {
    assertAll('emergency', [`${'我想问一下。'.repeat(400)}我爸叫不醒了`]);
  });

  it('does not join "no" and "urgent" into a denial across a pause', () => {
    for (const text of ['不，很急', '不是，很紧急！', '不 紧急', '不是啊很急', '不紧急？'])
      assert.is.not(findUrgencyAnswer(text), 'no', text);
    for (const text of [
      '不是很急',
      '不是，不急，谢谢',
      '不是不是',
      '不急不急',
      "No, it's not urgent.",
      '２。',
    ])
      assert.is(findUrgencyAnswer(text), 'no', text);
  });

  it('takes "it is no emergency" for a denial, but not with a doubt, a pause or a symptom', () => {
    const denials =
      '不是急症|不是急诊。|不是，不是急症，谢谢|这不算急症|没有紧急情况|不是什么急事|没什么急事|我不是急症啊|不是紧急情况';
    for (const text of denials.split('|')) {
      assert.is(findUrgencyAnswer(text), 'no', text);
      assert.is.not(read(text).verdict, 'emergency', text);
    }
    const others = [
      '不是急症吧|不是急症吗|不是急症？|应该不是急症|不知道是不是急症|是不是急症|难道不是急症|不是不是急症|不是没有急症',
      '不，是急症|不是，急症|不是 急症|不，算急症|没，有急症|没有急诊|没有急救|不是急症，就是胸口疼|不是急症但喘不上气',
    ];
    for (const text of others.join('|').split('|')) assert.is.not(findUrgencyAnswer(text), 'no', text);
  });

  it('does not take a double negative for a denial', () => {
    for (const first of ['不是', '不是 ', '不是不是', '不，不是'])
      for (const second of ['不急', '不紧急', '不着急', '没事', '不太急啊'])
        assert.is.not(findUrgencyAnswer(first + second), 'no', first + second);
    assert.is.not(findUrgencyAnswer("it's not not urgent"), 'no');
  });

  it('finds a yes among other words, unless they deny the urgency or ask about it', () => {
    const yeses = [
      '是的，他不舒服|对，他快撑不住了|是紧急情况|紧急，快来人|很急很急，快点|是啊快点吧|当然急啊|1 快点|不，很急',
      "Yes, I don't know what to do|yes!!! now|Yes it is, my father needs someone to look at him|yep|Yes, can you hurry?|No, it's an emergency",
    ];
    const others =
      "是的，不过不急|对不起|是我妈|什么算紧急？|10点|yes but it isn't urgent|no emergency here|yesterday|non-urgent|nothing urgent|no no no";
    for (const text of yeses.join('|').split('|')) assert.is(findUrgencyAnswer(text), 'yes', text);
    for (const text of others.split('|')) assert.is(findUrgencyAnswer(text), undefined, text);
  });

  it('asks about a vague complaint, a history that may go on, and a phrase that was only nearly heard', () => {
    assertAll('unsure', [
      '我妈突然很难受|疼得受不了|偶尔胸闷|去年心梗，今天又犯了|毛巾换了三条还是往外渗|胸口糖',
    ]);
  });

  it('matches by sound, but keeps an ordinary word with another tone', () => {
    assertAll('emergency', ['他喝了百草哭|心扣像压了块石头']);
    assert.is(read('孩子今天发射已经半天').departmentId, 'fever-clinic');
    assert.equal(read('什么时候发售').hits, []);
  });

  it('gives traditional characters the same verdict', () => {
    const toTraditional = (Converter as (locales: object) => (text: string) => string)({
      from: 'cn',
      to: 'tw',
    });
    const texts = TRAINING_SENTENCES.filter((_, at) => at % 10 === 0).map(({ text }) => text);
    assert.equal(
      texts.filter((text) => read(toTraditional(text)).verdict !== read(text).verdict),
      [],
    );
  });

  it("returns the caller's words apart from the phrase that may be stored, and intents that fit the verdict", () => {
    const { words, phrase, intent } = read('😷 她懷孕了，在流血');
    assert.equal([words, phrase, intent], [['懷孕', '流血'], 'obstetric', 'life-threatening']);
    assert.is(read('去年心梗，想预约复查').intent, 'appointment');
  });

  it("applies the hospital's phrases, exceptions and examples", () => {
    const policy: TriagePolicy = {
      ...SHIPPED_POLICY,
      rules: [{ id: 'own', keywords: ['蓝色代码'], exceptions: ['落水管'], action: { kind: 'emergency' } }],
      examples: [
        { text: '透析机一直在报警', verdict: 'emergency' },
        { text: '门口的救命药房几点开门，抽风口在哪', verdict: 'routine' },
      ],
    };
    assertAll(
      'emergency',
      ['三楼蓝色代码|透析机一直在报警啊|门口的救命药房几点开门，抽风口在哪，他昏迷了'],
      policy,
    );
    assertAll('unsure', ['你好，我想说一下我们家里的那台透析机一直在报警'], policy);
    assertAll('emergency', ['蓝色代码，要注意什么'], policy);
    assertAll('routine', ['落水管坏了|门口的救命药房几点开门，抽风口在哪'], policy);
  });

  it("gives the recogniser the hospital's own phrases ahead of the recommended ones", () => {
    const rules = SHIPPED_POLICY.rules.map((rule) => ({ ...rule, keywords: [...rule.keywords, '蓝色代码'] }));
    assert.equal(listKeywords(rules).slice(4, 6), ['腹痛', '蓝色代码']);
  });

  it('lets the model raise a verdict, but never lower one or escalate on its own', () => {
    const verdicts = (text: string) =>
      [0, 0.7, 1].map((score) => triage(SHIPPED_POLICY, text, { score, category: 'other' }).verdict);
    assert.equal(verdicts('我喘不上气'), ['emergency', 'emergency', 'emergency']);
    assert.equal(verdicts('我妈突然很难受'), ['unsure', 'unsure', 'emergency']);
    assert.equal(verdicts('你好'), ['routine', 'unsure', 'unsure']);
    assert.equal(verdicts('胸痛中心在几楼'), ['routine', 'unsure', 'unsure']);
    assert.equal(verdicts('脑梗怎么治'), ['routine', 'routine', 'unsure']);
  });

  it('takes a request for help in any word order, without a symptom or a configured phrase', () => {
    const policy = { ...SHIPPED_POLICY, rules: [] };
    const requests =
      '帮我叫个120|我要120|我觉得我要不行了|120，快|救护车赶紧的|给俺打幺二零|派辆车来|来救一下我';
    assertAll('emergency', [requests], policy);
    for (const text of requests.split('|')) assert.is(triage(policy, text).category, 'help', text);
    assertNoneRoutine(['120|过来吧，快点|来个人啊|我怕是熬不到天亮了|come here, quickly']);
    assertAll('routine', [
      '血压120和80|挂号费120块|我住120号|电话是13800120000|我记性不行了，挂什么科|好的我马上过来|我马上过去了|报告能不能快点出来',
    ]);
  });

  it('does not find a sign within other words', () => {
    assertAll('routine', [
      '我家宝宝一早上都在打喷嚏|耳鸣严重影响睡眠|宝宝动不动就哭|这个抗病毒药我在吃|一直抽烟，想戒|全是血压的事',
    ]);
    assertAll('emergency', ['血压不住地往外冒|他昏迷不醒|小脸青紫，喘不过气来']);
  });

  it('asks about any sure sign that was written with other characters of the same sound', () => {
    assertAll('unsure', ['他在做心费复书|她要条下去']);
    assertAll('routine', ['检查检验|我现在在你们医院门口']);
  });

  it('dismisses a diagnosis, a past attack and recurring attacks in a request for advice', () => {
    const texts = [
      '我爸得了脑血栓，饮食上要注意什么|我弟前几天抽搐住了院，这病能根治吗|昨天孩子抽了一回，吐白沫，怎么确诊是不是癫痫',
      '她每次发作都两眼上翻，四肢抽搐，哪家医院治得好|前段时间突然晕倒，查出来贫血，吃什么好',
    ].flatMap((line) => line.split('|'));
    assertAll('routine', texts);
    assertAll(
      'emergency',
      texts.map((text) => `${text}，现在又抽起来了`),
    );
  });

  it('asks about recent signs that stay urgent when they have passed', () => {
    assertNoneRoutine(
      ['胸口疼了一阵', '嘴歪了一会儿', '喝了一口农药', '摔倒磕了后脑勺', '割了手腕'].flatMap((sign) => [
        `他昨天${sign}，后来好了，要注意什么`,
        `前几天${sign}，现在没事了，挂哪个科`,
      ]),
    );
    assertNoneRoutine([
      '这两天胸口疼过两回，都自己好了，挂什么科|昨天脑梗了，医院确诊了，吃什么药',
      '前天误吃了降压药，后来好了，该吃什么药|昨天晕倒了，该吃什么药',
    ]);
  });

  it('asks about a recent attempt at suicide, and about stroke signs of late', () => {
    assertNoneRoutine(['她前段时间割腕，怎么治疗|我爸最近说话不清，怎么调理']);
  });

  it("does not let the patient's background or a closing question hide a present sign", () => {
    const frames = [
      '有糖尿病十年了，X，该怎么治',
      '有癫痫好多年，X，吃什么药',
      '以前得过脑梗，X，要紧吗',
      '昨天刚复查完，X',
    ];
    const signs = ['怎么喊都不睁眼', '突然抽起来了', '喘得躺不下', '吐了半盆血', '嘴唇发紫'];
    assertNoneRoutine(frames.flatMap((frame) => signs.map((sign) => frame.replace('X', sign))));
  });

  it('at least asks about an acute report, whatever history precedes it and whatever request follows', () => {
    const openings = ['', '没有发烧', '有高血压十年了', '去年做过手术', '最近有点感冒', '我想挂个号'];
    const endings = [
      '',
      '该吃什么药',
      '怎么治',
      '挂什么科',
      '要紧吗',
      '能报销吗',
      '明天有专家门诊吗',
      '得花多少钱',
      '会不会留后遗症',
    ];
    const reports = [
      ...Object.values(DESCRIPTIONS).flatMap((line) => line.split('|', 1)),
      ...'呼吸困难|眼前一阵阵发黑|石灰进眼睛了|化疗完烧到三十九度|铁屑崩进眼珠'.split('|'),
      // No sign lists these, so only their cues find them.
      ...'孩子被倒下来的柜子压住了|下井的两个人都熏倒了|毛巾换了三条还是往外渗'.split('|'),
    ];
    // Every report meets every opening and every ending, with and without punctuation.
    const texts = reports.flatMap((report, shift) =>
      endings.flatMap((ending, at) =>
        ['', '，'].map((pause) =>
          [openings[(at + shift) % openings.length], report, ending].filter(Boolean).join(pause),
        ),
      ),
    );
    assertNoneRoutine(texts);
  });

  it('leaves an everyday complaint routine between a history and a request', () => {
    assertAll('routine', [
      '有高血压十年了，想换个药|脖子僵硬怎么治|孕妇能不能吃螃蟹|我妈腿疼上不了楼挂什么科',
      '化疗完没有发烧，想约下次|我妈以前吐过血，这个药她能吃吗',
    ]);
  });

  it('does not let a denial, history, condition, name or exaggeration swallow a sign beside it', () => {
    const texts = [
      '从来没这么胸痛过|never had chest pain this bad|他昏迷心跳什么的都没有',
      '上个月做的手术伤口大出血|之前打过电话我爸昏迷|前年脑梗的老人昏迷不醒|我爸1950年的呼吸困难',
      'stroke last year chest pain now|had surgery last week chest pain|he is unconscious he had surgery last week',
      '要是再不来他就不行了已经昏迷|万一来不及怎么办他在抽搐|他在网上买的药吃完呼吸困难',
      '我妈治疗呼吸困难加重|他忙到昏迷了|他被挤得呼吸困难|三个月大的抽搐了',
    ].flatMap((line) => line.split('|'));
    assert.equal(
      texts.filter((text) => read(text).verdict === 'routine'),
      [],
    );
  });

  it('handles empty, very long and mixed text', () => {
    assertAll('routine', [
      '',
      ' \n',
      '\ud800\0İﷺ',
      'a '.repeat(500_000),
      '1'.repeat(1e6),
      '没有胸痛，'.repeat(200_000),
    ]);
    assertAll('emergency', ['Привет ﷺ ＤＡＤ 怎麼喊都不睜眼', '胸痛'.repeat(500_000)]);
  });
});
