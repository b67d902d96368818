import type { RecordedStep, RecordedTrigger } from '../../../../../../cluster/store/cdr/cdr-read-port.js';
import type { ComplaintAnswer } from '../../../../../../web-admin/features/calls/api.js';
import { en } from '../../../../../../web-admin/ui/texts-en.js';
import { zh } from '../../../../../../web-admin/ui/texts-zh.js';
import {
  findTold,
  tellComplaint,
  tellStep,
  tellTrigger,
} from '../../../../../../web-admin/features/calls/model/describe-call.js';
import { speakIn } from '../../../../../support/panel/speak-in.js';
import { assert, spec } from '../../../../../support/spec.js';

const ZH = speakIn(zh, {
  emergency: '急诊',
  fever: '发热门诊',
  reception: '总机',
  'seat-5': '8005',
  '1005': '王芳',
});
const EN = speakIn(en, { emergency: 'Emergency', 'seat-5': '8005', '1005': 'Wang Fang' });

type Told = readonly [detail: RecordedStep['detail'], zh: string, en: string];

const STEPS: readonly Told[] = [
  [
    { department: 'emergency', priority: '5', rule: 'emergency-line' },
    '急诊 · 优先级 5 · 按规则 emergency-line',
    'Emergency · priority 5 · by rule emergency-line',
  ],
  [{ department: 'emergency', priority: '0' }, '急诊', 'Emergency'],
  [{ seat: 'seat-5', callTaker: '1005' }, '分机 8005 · 王芳', 'seat 8005 · Wang Fang'],
  [{ seat: 'seat-5', status: '486' }, '分机 8005 · 忙', 'seat 8005 · busy'],
  [{ seat: 'seat-5', status: '502' }, '分机 8005 · SIP 502', 'seat 8005 · SIP 502'],
  [{ trunk: 'main', number: '' }, '中继 main · 号码隐藏', 'trunk main · withheld'],
  [{ trigger: 'text 胸痛' }, '提到 胸痛', 'somebody typed 胸痛'],
  [{ trigger: 'hotKey' }, '坐席转为急救', 'a call-taker said so'],
  [{ reason: 'processDied', foundWallMs: '1800000000000' }, '进程中断', 'process died'],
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
  [{}, '来电者按键 1 · 按规则 key-emergency · 已生效', 'the caller pressed 1 · by rule key-emergency · done'],
  [
    { undoneWallMs: 2 },
    '来电者按键 1 · 按规则 key-emergency · 已生效 · 后来撤销',
    'the caller pressed 1 · by rule key-emergency · done · taken back later',
  ],
  [
    { word: '9', reason: 'trigger.noKey', outcome: 'nothing' },
    '来电者按键 9 · 未触发操作',
    'the caller pressed 9 · nothing came of it',
  ],
  [
    { input: 'text', word: '', reason: 'trigger.noWord', outcome: 'nothing' },
    '录入的主诉中没有规则关键词',
    'a complaint without a word of the rules',
  ],
  [
    { input: 'number', word: '120', reason: 'emergency-inside' },
    '拨打了急救号码 120 · 按规则 emergency-inside · 已生效',
    'dialled an emergency number 120 · by rule emergency-inside · done',
  ],
  [
    { input: 'hotKey', word: '', reason: 'trigger.hotKey', outcome: 'already' },
    '坐席转为急救 · 已经是急救来电',
    'a call-taker said so · an emergency already',
  ],
];

spec('the steps of a call', (it) => {
  it('are told in both languages, with names in place of ids', () => {
    for (const [detail, inChinese, inEnglish] of STEPS)
      assert.equal([tellStep({ detail }, ZH), tellStep({ detail }, EN)], [inChinese, inEnglish]);
  });

  it('end once, although the call and its record both say so', () => {
    const steps = ['queued', 'ended', 'ended'].map((kind) => ({ kind, node: 'a', wallMs: 1, detail: {} }));
    assert.equal(
      findTold(steps).map(({ kind }) => kind),
      ['queued', 'ended'],
    );
  });
});

spec('what keys, words and people did to a call', (it) => {
  it('is told with the rule and with what came of it', () => {
    for (const [changes, inChinese, inEnglish] of TRIGGERS) {
      const trigger = { ...TRIGGER, ...changes };
      assert.equal([tellTrigger(trigger, ZH), tellTrigger(trigger, EN)], [inChinese, inEnglish]);
    }
  });

  it('has a text for every outcome that call control knows', () => {
    for (const outcome of ['done', 'already', 'nothing', 'tooLate', 'closed', 'emergency', 'noNumber'])
      for (const texts of [zh, en]) assert.ok(Object.hasOwn(texts, `triggerOutcome.${outcome}`), outcome);
  });
});

spec('a complaint that somebody has typed', (it) => {
  const reason = { key: 'trigger.word', values: { word: '发热' } };
  const fever = { kind: 'department', departmentId: 'fever' };
  const emergency = { kind: 'emergency' };
  const tell = (answer: Partial<ComplaintAnswer>) =>
    tellComplaint({ reason, action: emergency, outcome: 'done', ...answer }, ZH);

  it('is answered by what the rules have done', () => {
    assert.is(
      tell({ action: emergency, outcome: 'done' }).text,
      '“发热”：已转为急救，急救坐席已接听或正在振铃',
    );
    const moved = { action: fever, outcome: 'done' };
    assert.is(tell({ ...moved, departmentId: 'fever' }).text, '“发热”：已转到发热门诊');
    assert.is(tell({ ...moved, departmentId: 'reception' }).text, '“发热”：已转到总机');
    assert.equal(tell({ action: emergency, outcome: 'already' }), { text: '已经是急救来电', isDone: true });
  });

  it('is answered by what is left to the person when they have done nothing', () => {
    const talking = tell({ action: fever, outcome: 'tooLate', departmentId: 'reception' });
    assert.equal(talking, {
      text: '“发热”：已有人接听，不会自动转走，请将来电者转接到发热门诊',
      isDone: false,
    });
    assert.match(tell({ action: emergency, outcome: 'tooLate' }).text, /请立即将来电者转接到急救坐席/);
    assert.match(
      tell({ action: fever, outcome: 'closed', departmentId: 'reception' }).text,
      /发热门诊.*已下班/,
    );
    const none = { action: { kind: 'none' }, outcome: 'nothing' };
    assert.match(tell({ ...none, reason: { key: 'trigger.noWord', values: {} } }).text, /没有规则中的关键词/);
    const denied = tell({ ...none, reason: { ...reason, key: 'trigger.denied' } });
    assert.match(denied.text, /“发热”前面有否定词/);
    assert.is(tell({ ...none, reason: { ...reason, key: 'trigger.uncertain' } }).text, '未触发操作');
  });
});
