import type { RecordedStep, RecordedTrigger } from '#cluster/store/cdr/cdr-read-port.js';
import type { ComplaintAnswer } from '#web-admin/features/telephony/calls/schemas.js';
import {
  visibleSteps,
  describeComplaint,
  describeStep,
  describeTrigger,
  placeTriggers,
} from '#web-admin/features/telephony/calls/model/describe-call.js';
import { createTranslator } from '#test/support/panel/create-translator.js';
import { assert, spec } from '#test/support/spec.js';
import { en, zh } from '#test/support/panel/panel-texts.js';

const ZH = createTranslator(zh, {
  emergency: '急诊',
  fever: '发热门诊',
  reception: '总机',
  'seat-5': '8005',
  '1005': '王芳',
  '+861065129120': '01065129120',
});
const EN = createTranslator(en, {
  emergency: 'Emergency',
  'seat-5': '8005',
  '1005': 'Wang Fang',
  '+861065129120': '01065129120',
});

type StepCase = readonly [detail: RecordedStep['detail'], zh: string, en: string];

const STEPS: readonly StepCase[] = [
  [
    { department: 'emergency', priority: '5', rule: 'emergency-line' },
    '急诊 · 优先级 5 · 规则 emergency-line',
    'Emergency · priority 5 · rule emergency-line',
  ],
  [{ department: 'emergency', priority: '0' }, '急诊', 'Emergency'],
  [{ seat: 'seat-5', agent: '1005' }, '分机 8005 · 王芳', 'ext. 8005 · Wang Fang'],
  [{ seat: 'seat-5', status: '486' }, '分机 8005 · 占线', 'ext. 8005 · Busy'],
  [{ seat: 'seat-5', status: '502' }, '分机 8005 · SIP 502', 'ext. 8005 · SIP 502'],
  [{ trunk: 'main', number: '' }, '中继 main · 隐藏号码', 'trunk main · Anonymous'],
  [{ trigger: 'text 胸痛' }, '命中关键词 胸痛', 'Matched keyword 胸痛'],
  [{ trigger: 'hotKey' }, '坐席转为急救', 'Escalated by agent'],
  [
    { reason: 'processDied', foundWallMs: '1800000000000' },
    '服务异常中断（结束时间为估算）',
    'Service failure (end time estimated)',
  ],
  [{}, '', ''],
];

const TRIGGER: RecordedTrigger = {
  triggerId: 't',
  callId: 'c',
  node: 'a',
  wallMs: 1,
  undoneWallMs: null,
  source: 'call',
  confidence: 1,
  input: 'key',
  word: '1',
  reason: 'key-emergency',
  outcome: 'done',
};

const TRIGGERS: readonly (readonly [changes: Partial<RecordedTrigger>, zh: string, en: string])[] = [
  [{}, '来电者按键 1 · 规则 key-emergency · 已生效', 'Caller pressed 1 · rule key-emergency · Applied'],
  [
    { undoneWallMs: 2 },
    '来电者按键 1 · 规则 key-emergency · 已生效 · 已撤销',
    'Caller pressed 1 · rule key-emergency · Applied · later undone',
  ],
  [
    { word: '9', reason: 'trigger.noKey', outcome: 'nothing' },
    '来电者按键 9 · 未触发操作',
    'Caller pressed 9 · No action taken',
  ],
  [
    { input: 'text', word: '', reason: 'trigger.noKeyword', outcome: 'nothing' },
    '已录入主诉，未命中关键词',
    'Symptoms entered; no keywords matched',
  ],
  [
    { input: 'number', word: '+861065129120', reason: 'emergency-line' },
    '拨打急救号码 01065129120 · 规则 emergency-line · 已生效',
    'Dialled emergency number 01065129120 · rule emergency-line · Applied',
  ],
  [
    { input: 'hotKey', word: '', reason: 'trigger.hotKey', outcome: 'already' },
    '坐席转为急救 · 已是急救来电',
    'Escalated by agent · Already an emergency call',
  ],
];

spec('call step descriptions', (it) => {
  it('are available in both languages, with names instead of IDs', () => {
    for (const [detail, inChinese, inEnglish] of STEPS)
      assert.equal([describeStep({ detail }, ZH), describeStep({ detail }, EN)], [inChinese, inEnglish]);
  });

  it('show the end once, although both the call and its CDR record it', () => {
    const steps = ['queued', 'ended', 'ended'].map((kind) => ({ kind, node: 'a', wallMs: 1, detail: {} }));
    assert.equal(
      visibleSteps(steps).map(({ kind }) => kind),
      ['queued', 'ended'],
    );
  });
});

spec('trigger descriptions', (it) => {
  it('include the rule and the outcome', () => {
    for (const [changes, inChinese, inEnglish] of TRIGGERS) {
      const trigger = { ...TRIGGER, ...changes };
      assert.equal([describeTrigger(trigger, ZH), describeTrigger(trigger, EN)], [inChinese, inEnglish]);
    }
  });

  it('cover every outcome that call control reports', () => {
    for (const outcome of ['done', 'already', 'nothing', 'tooLate', 'closed', 'emergency', 'noNumber'])
      for (const texts of [zh, en]) assert.ok(Object.hasOwn(texts, `triggerOutcome.${outcome}`), outcome);
  });
});

spec('feedback on entered symptoms', (it) => {
  const reason = { key: 'trigger.word', values: { word: '发热' } };
  const fever = { kind: 'department', departmentId: 'fever' };
  const emergency = { kind: 'emergency' };
  const describe = (answer: Partial<ComplaintAnswer>) =>
    describeComplaint({ reason, action: emergency, outcome: 'done', ...answer }, ZH);

  it('says what the keyword rules did', () => {
    assert.is(
      describe({ action: emergency, outcome: 'done' }).text,
      '“发热”：已转为急救，急救坐席已接听或正在振铃',
    );
    const moved = { action: fever, outcome: 'done' };
    assert.is(describe({ ...moved, departmentId: 'fever' }).text, '“发热”：已转到发热门诊');
    assert.is(describe({ ...moved, departmentId: 'reception' }).text, '“发热”：已转到总机');
    assert.equal(describe({ action: emergency, outcome: 'already' }), {
      text: '已是急救来电',
      isDone: true,
    });
  });

  it('says what the agent must do when the rules took no action', () => {
    const talking = describe({ action: fever, outcome: 'tooLate', departmentId: 'reception' });
    assert.equal(talking, {
      text: '“发热”：来电已接听，请手动转接到发热门诊',
      isDone: false,
    });
    assert.match(describe({ action: emergency, outcome: 'tooLate' }).text, /请立即转接急救坐席/);
    assert.match(
      describe({ action: fever, outcome: 'closed', departmentId: 'reception' }).text,
      /发热门诊.*非工作时间/,
    );
    const none = { action: { kind: 'none' }, outcome: 'nothing' };
    assert.match(
      describe({ ...none, reason: { key: 'trigger.noKeyword', values: {} } }).text,
      /未命中关键词/,
    );
    const denied = describe({ ...none, reason: { ...reason, key: 'trigger.denied' } });
    assert.match(denied.text, /“发热”前面有否定词/);
    assert.is(describe({ ...none, reason: { ...reason, key: 'trigger.uncertain' } }).text, '未触发操作');
  });
});

spec("a call's timeline", (it) => {
  it('has each trigger at its time, and never before the start of the call', () => {
    const steps = [10, 20, 40].map((wallMs) => ({ wallMs })) as unknown as RecordedStep[];
    const triggers = [9, 30, 31, 50].map((wallMs) => ({ wallMs })) as unknown as RecordedTrigger[];
    assert.equal(
      placeTriggers(steps, triggers).map(({ wallMs }) => wallMs),
      [10, 9, 20, 30, 31, 40, 50],
    );
  });
});
