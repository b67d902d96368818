/** What the assistant makes of an utterance. Today is Monday 2027-01-04 unless a test says otherwise. */
import { TRAINING_EXAMPLES } from '#cluster/rules/assistant/model/training/index.js';
import { understand } from '#cluster/rules/assistant/model/understand.js';
import type {
  Understanding,
  UnderstandingContext,
  When,
} from '#cluster/rules/assistant/model/understanding.js';
import { readRequests, SAMPLE_TODAY } from '#ops/assistant/request-file.js';
import { checkRequest } from '#ops/assistant/check-request.js';
import { shareOf } from '#ops/assistant/measures.js';
import { REQUESTS_FILE } from '#test/support/assistant/request-files.js';
import { readings } from '#test/support/readings.js';
import { assert, spec } from '#test/support/spec.js';

const DOCTORS = ['陈明', '王建华', '王芳', '周思敏', '曾小丽', '林华 主任医师'];

function read(text: string, context: Partial<UnderstandingContext> = {}): Understanding {
  return understand(text, { today: SAMPLE_TODAY, doctors: DOCTORS, ...context }, { readings });
}

/** Compares a whole table, so that a failure shows every wrong line. */
function assertTable(table: Readonly<Record<string, unknown>>, judge: (text: string) => unknown): void {
  assert.equal(Object.fromEntries(Object.keys(table).map((text) => [text, judge(text)])), table);
}

function describeWhen({ from, to, period, time }: When = {}): string {
  const days = [...new Set([from, to])].map((day) => day?.slice(5)).join('..');
  return `${days} ${time ?? period ?? ''}`.trim();
}

spec('understanding an utterance', { deadlineMs: 60_000 }, (it) => {
  it('reaches the targets on the labelled requests', async () => {
    const requests = await readRequests(REQUESTS_FILE);
    const checks = requests.flatMap((request) => checkRequest(request, SAMPLE_TODAY, { readings }));
    const floors = {
      intentAccuracy: 0.95,
      dayAccuracy: 0.97,
      departmentAccuracy: 0.9,
      departmentTop3: 0.95,
    } as const;
    for (const measure of ['intentAccuracy', 'dayAccuracy', 'departmentAccuracy', 'departmentTop3'] as const)
      assert.ok((shareOf(checks, measure) ?? 0) >= floors[measure], `${measure} ${shareOf(checks, measure)}`);
    assert.ok((shareOf(checks, 'wrongAnswers') ?? 1) <= 0.02);
  });

  it('has no training example with two intents', () => {
    assert.equal(new Set(TRAINING_EXAMPLES.map(({ text }) => text)).size, TRAINING_EXAMPLES.length);
  });

  it('reads homophones, typos, dialect and traditional characters, and ignores a request that is turned down', () => {
    assertTable(
      {
        我要鱼约: 'book',
        取销预约: 'cancel',
        转人公: 'agent',
        查包告: 'report',
        我要掛號: 'book',
        'woyao guahao': 'book',
        'cancle my apointment': 'cancel',
        'I have cancer': 'guide',
        我不想投诉就想挂号: 'book',
        不要取消: 'other',
        不用转人工: 'other',
        我挂的明天的号有问题给我转人工: 'agent',
        换别的时间: 'move',
        'can you cancel my cardiology appointment on Friday': 'cancel',
      },
      (text) => read(text).intent,
    );
  });

  it('reads days and times as people say them', () => {
    assertTable(
      {
        周一: '01-11',
        这周一: '01-04',
        下下个礼拜三: '01-20',
        下礼拜一早上: '01-11 morning',
        下舟三: '01-13',
        挂一下周五的号: '01-08',
        下周一起去看牙: '01-11..01-17',
        这周末: '01-09..01-10',
        周三到周五都行: '01-06..01-08',
        周五之前: '01-04..01-08',
        大后儿: '01-07',
        明早九点: '01-05 09:00',
        十五号下午三点半: '01-15 15:30',
        '3号': '02-03',
        '1/15': '01-15',
        两周后的周三: '01-20',
        下个月第一个周五: '02-05',
        正月初八: '02-13',
        'next Wednesday at 3pm': '01-13 15:00',
        'the 15th of January': '01-15',
        'tomorow mornig': '01-05 morning',
        'a week from Friday': '01-15',
      },
      (text) => describeWhen(read(text).when),
    );
  });

  it('counts across the end of a week, a month and a year', () => {
    assertTable(
      {
        明天: '2028-01-01',
        下周一: '2028-01-03',
        周四: '2028-01-06',
        '2月29号': '2028-02-29',
        '30号': '2028-01-30',
      },
      (text) => read(text, { today: '2027-12-31' }).when?.from,
    );
  });

  it('takes no day from a number, a past event or a day that does not exist', () => {
    const texts = [
      '3号楼怎么走',
      '怀孕十二周三天',
      '烧到38.5',
      '血糖7.8',
      '一周三次',
      '上周五做的检查',
      '2月30号',
      '农历二月十五',
      '有一点疼',
    ];
    assert.equal(
      texts.filter((text) => read(text).when !== undefined),
      [],
    );
  });

  it('takes the day that is wanted, after a correction or beside a symptom', () => {
    assertTable(
      {
        不是周一是周二: '01-05',
        '下周二，不对，周三': '01-13',
        明天不行后天吧: '01-06',
        周三不行: '',
        周三行不行: '01-06',
        明天能不能挂: '01-05',
        可不可以后天: '01-06',
        挂一个周三的号: '01-06',
        '15号口腔科': '01-15',
        周二周三都要上班只能周五: '01-08',
        挂明天的号今天肚子疼: '01-05',
        下周想看牙周三吧: '01-13',
        周三的取消周五的留着: '01-06',
        'Tuesday no sorry Wednesday': '01-06',
      },
      (text) => describeWhen(read(text).when),
    );
  });

  it('tells the old time of a move from the new one', () => {
    assertTable(
      {
        下周三的号改到周五: '01-13 > 01-15',
        改到周五吧周三去不了: '01-06 > 01-08',
        明天上午的号改到下午: '01-05 morning > 01-05 afternoon',
        明天的号往后推一天: '01-05 > 01-06',
        明天去不了了能改吗: '01-05 > ',
        提前一周: ' > -7',
        'move my Tuesday appointment to Friday': '01-05 > 01-08',
      },
      (text) => {
        const { oldWhen, when, shiftDays } = read(text);
        return `${describeWhen(oldWhen)} > ${shiftDays ?? describeWhen(when)}`;
      },
    );
  });

  it('finds doctors by characters, sound and pinyin', () => {
    assertTable(
      {
        挂汪建华的号: ['王建华'],
        成名医生: ['陈明'],
        增小丽: ['曾小丽'],
        王主任: ['王建华', '王芳'],
        不要王医生要林大夫: ['林华 主任医师'],
        周思敏周五的号: ['周思敏'],
        'Dr. Chen tomorrow': ['陈明'],
        'jianhua wang': ['王建华'],
        王伟医生: [],
        挂张三丰医生的号: [],
        周三医生在吗: undefined,
        下周医生在吗: undefined,
        高血压专家: undefined,
        'a doctor on Friday': undefined,
      },
      (text) => read(text).doctors,
    );
  });

  it('takes only an unconditional yes to the change that was read back', () => {
    const isYes = (text: string): boolean => read(text, { confirming: 'book' }).answer === 'yes';
    const clear = [
      '好的',
      '对对对',
      '嗯，是的没错',
      '确认预约',
      '好的，帮我约吧',
      '要得',
      '可以，谢谢',
      'Yes please.',
      'go ahead',
    ];
    const unclear = [
      ...'好的但是要下午 不是 行吗 好的？ 对了我还想查报告 对了 是吧 好不好 好像不对 你好 嗯 好贵 行了行了 中午 谢谢'.split(
        ' ',
      ),
      ...'好的取消吧 确认取消 不确认 没确认 不可以 好，我再想想 可以改吗 好的那 是我 预约 请确认 对不起'.split(
        ' ',
      ),
      'yes but later',
      'right now',
      'not ok',
      '',
      `${'好'.repeat(200)}不要${'好'.repeat(200)}`,
    ];
    assert.equal([clear.filter((text) => !isYes(text)), unclear.filter(isYes)], [[], []]);
    assertTable(
      {
        '对，取消吧': 'yes',
        取消: undefined,
        好的不取消: undefined,
        不取消: 'no',
        暂不办理: 'no',
        确认预约: undefined,
      },
      (text) => read(text, { confirming: 'cancel' }).answer,
    );
  });

  it('finds a choice by its position or its label', () => {
    const choices = ['1月5日 周二 09:00 陈明', '1月5日 周二 14:30 王建华', '1月6日 周三 10:00 陈明'];
    assertTable(
      {
        第二个: 1,
        我要第壹: 0,
        '2号': 1,
        '6号': 2,
        最后一个: 2,
        不要第一个要第二个: 1,
        下午那个: 1,
        九点的: 0,
        王医生的: 1,
        'the first one': 0,
        陈医生的: undefined,
        第四个: undefined,
        第一个不行: undefined,
        周三不行: undefined,
        第二个多少钱: undefined,
      },
      (text) => read(text, { choices }).choice,
    );
    assert.equal(read('呼吸科', { choices: ['心内科', '呼吸内科'] }).choice, 1);
  });

  it('tells a family member from the caller', () => {
    assertTable(
      {
        给我妈挂个号: 'other',
        取消王珅的预约: 'other',
        王珅约的几点: 'other',
        帮我查一下周小梅的报告出来没有: 'other',
        把欧阳建国明天的号退了: 'other',
        给李秀英挂个眼科: 'other',
        就诊人是陈桂兰: 'other',
        取消王医生的预约: undefined,
        取消周三的预约: undefined,
        查一下唐筛的报告: undefined,
        查一下血常规的报告: undefined,
        帮我挂张伟的号: undefined,
        看高血压的预约是几点: undefined,
        不是本人: 'other',
        '好的，不过我得先问问我儿子': undefined,
        我跟老伴商量一下: undefined,
        问一下我妈妈的报告: 'other',
        '查一下李弢的预约，他的手机是13900000001': 'other',
        王医生在吗我想挂他的号: undefined,
        'for my 5 year old son': 'other',
        不是给我妈是我自己: 'self',
        我要接孩子改到周五: undefined,
        我女儿帮我约的是哪天: undefined,
      },
      (text) => read(text).patient,
    );
  });

  it('does not take April for a medicine', () => {
    assert.is.not(read('show appointments for April').intent, 'medication');
  });

  it('takes any word that it does not know for a possible name', () => {
    for (const name of ['高峰', '安心', '周一鸣', '天天', '多多', '她', '二舅妈', '买买提', 'LXY'])
      for (const text of [`${name}的报告出来了吗`, `把${name}周五的号退了`, `挂个明天的眼科，${name}看`])
        assert.ok(read(text).mayNamePatient, text);
    for (const text of ['cancel the booking for will', 'are her results back', 'move mei to friday'])
      assert.ok(read(text).mayNamePatient, text);
    for (const text of [
      '你好，麻烦帮我取消一下周五上午王医生的预约，谢谢',
      '血常规结果出来了没有',
      '明天有事去不了，改到下周三吧',
      '我要挂明天上午心内科的号',
      'Could you please move my appointment to next Tuesday?',
    ])
      assert.not(read(text).mayNamePatient, text);
  });

  it('takes a negation or a contrast for doubt, unless it plainly is about something else', () => {
    for (const negation of ['不是', '又不是', '并非', '没说是', '别动', '不退', '另外那个不算'])
      for (const subject of ['我', '我的', '自己的', '本人'])
        for (const text of [
          `取消预约，${negation}${subject}`,
          `${subject}${negation}`,
          `不是周一，${negation}${subject}`,
        ])
          assert.ok(read(text).mayNamePatient, text);
    for (const text of [
      '名字不对',
      '我的？不不不',
      'Me? No',
      'anyone but me',
      'book it instead of me',
      'we both need one',
    ])
      assert.ok(read(text).mayNamePatient, text);
    for (const text of [
      '不对',
      '不是周一，是周二',
      '不是取消，是改时间',
      '不要王医生',
      '周五我去不了了',
      '报告还没出来吗',
      '有没有别的时间',
      "I can't make it, is there another day?",
      'no, not on Monday',
    ])
      assert.not(read(text).mayNamePatient, text);
  });

  it('finds a second request, and keeps its values out of the first', () => {
    const { intent, alsoIntent, when } = read('取消明天的号顺便挂个周五的眼科');
    assert.equal([intent, alsoIntent, describeWhen(when)], ['cancel', 'book', '01-05']);
    assertTable(
      { 头疼还想吐挂什么科: undefined, 把周三的退了然后重新约周五: undefined },
      (text) => read(text).alsoIntent,
    );
  });

  it('recognises remarks about the conversation', () => {
    assertTable(
      {
        你好: 'greeting',
        没听清: 'repeat',
        还有别的时间吗: 'more',
        没有了谢谢: 'goodbye',
        谢谢帮我挂号: undefined,
      },
      (text) => read(text, { choices: ['心内科'] }).control,
    );
  });

  it('answers any text', () => {
    const texts = [
      '',
      '\0\ud800',
      'ﷺ'.repeat(300),
      '下个'.repeat(50_000),
      'my '.repeat(50_000),
      'constructor __proto__',
    ];
    for (const text of texts)
      assert.equal(read(text, { doctors: ['a(b', '[', ''], choices: ['('] }).answer, undefined);
  });
});
