import { decideTrigger } from '#appliance/call-control/routing/model/decide-trigger.js';
import type { RoutingConfig } from '#appliance/call-control/routing/model/routing-types.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { assert, spec } from '#test/support/spec.js';

const CONFIG: RoutingConfig = parseRouting(exampleRouting);

function textDecision(text: string, confidence = 1) {
  return decideTrigger(CONFIG, { kind: 'text', text, source: 'agent', confidence });
}

/** Sample texts with the expected action and reason. */
const SENTENCES: readonly (readonly [text: string, action: string, reason: string])[] = [
  ['病人突然昏迷了', 'emergency', 'trigger.word'],
  ['我爸爸胸痛，出冷汗', 'emergency', 'trigger.word'],
  ['没有力气，胸痛', 'emergency', 'trigger.word'],
  ['没有胸痛，但是现在昏迷', 'emergency', 'trigger.word'],
  ['没有胸痛', 'none', 'trigger.denied'],
  ['否认胸痛、无呼吸困难', 'none', 'trigger.denied'],
  ['有无胸痛：有', 'emergency', 'trigger.word'],
  ['有没有胸痛？有', 'emergency', 'trigger.word'],
  ['有无胸痛：无法判断', 'emergency', 'trigger.word'],
  ['有无胸痛：无', 'none', 'trigger.denied'],
  ['有没有胸痛？没有，只是有点累', 'none', 'trigger.denied'],
  ['他没有呼吸了', 'emergency', 'trigger.word'],
  ['孩子发烧两天', 'department', 'trigger.word'],
  ['发烧，后来抽搐', 'emergency', 'trigger.word'],
  ['我要投诉', 'department', 'trigger.word'],
  ['想预约挂号', 'department', 'trigger.word'],
  ['明天上午还有号吗', 'none', 'trigger.noKeyword'],
  ['Dad has CHEST PAIN!', 'emergency', 'trigger.word'],
  ['severe chest-pains since noon', 'emergency', 'trigger.word'],
  ['ＣＨＥＳＴ　ＰＡＩＮ', 'emergency', 'trigger.word'],
  ['no chest pain', 'none', 'trigger.denied'],
  ['no, chest pain!', 'emergency', 'trigger.word'],
  ['Cough: no\nChest pain', 'emergency', 'trigger.word'],
  ['cough: no。chest pain', 'emergency', 'trigger.word'],
  ['cough: no / chest pain', 'emergency', 'trigger.word'],
  ['cough (no) chest pain', 'emergency', 'trigger.word'],
  ['severe chest\npain', 'emergency', 'trigger.word'],
  ['no chest\npain', 'none', 'trigger.denied'],
  ['不，是胸痛', 'emergency', 'trigger.word'],
  ['a pain in the chest', 'emergency', 'trigger.word'],
  ['keystroke', 'none', 'trigger.noKeyword'],
  ['feverish', 'none', 'trigger.noKeyword'],
  ['', 'none', 'trigger.noKeyword'],
];

spec('keyword triggers', (it) => {
  for (const [text, action, reason] of SENTENCES) {
    it(`"${text}": ${action}, ${reason}`, () => {
      const decision = textDecision(text);
      assert.equal([decision.action.kind, decision.reason.key], [action, reason]);
    });
  }

  it('act only above the confidence threshold, but are recorded either way', () => {
    const unsure = textDecision('胸痛', 0.3);
    assert.equal([unsure.action.kind, unsure.reason.key], ['none', 'trigger.uncertain']);
    assert.equal(unsure.reason.values, { word: '胸痛', source: 'agent', confidence: '0.3' });
    assert.is(textDecision('胸痛', 0.5).action.kind, 'emergency');
  });

  it('handle very long and unusual texts', () => {
    const texts = ['胸'.repeat(1e6), 'no '.repeat(1e6), '没有胸痛'.repeat(250_000), '\u0000'.repeat(1e6)];
    for (const text of texts) assert.is(textDecision(text).action.kind, 'none');
  });
});

spec('DTMF triggers', (it) => {
  it("use the department's rule, then the global rule, and otherwise do nothing", () => {
    const special = {
      id: 'key-here',
      key: '1',
      departmentId: 'complaints',
      action: { kind: 'callback' },
    } as const;
    const config = { ...CONFIG, dtmf: [...CONFIG.dtmf, special] };
    const press = (key: string, departmentId: string) =>
      decideTrigger(config, { kind: 'key', key, departmentId });
    assert.is(press('1', 'appointments').action.kind, 'emergency');
    assert.is(press('1', 'complaints').action.kind, 'callback');
    assert.is(press('1', 'complaints').reason.ruleId, 'key-here');
    assert.equal([press('9', 'x').action.kind, press('9', 'x').reason.key], ['none', 'trigger.noKey']);
  });
});

spec("the agent's hot key", (it) => {
  it('raises an emergency without any rule', () => {
    const decision = decideTrigger({ ...CONFIG, dtmf: [], keywords: [] }, { kind: 'hotKey' });
    assert.is(decision.action.kind, 'emergency');
  });
});

spec('emergency triggers', (it) => {
  const action = { kind: 'emergency' } as const;
  const rule = { id: 'own', keywords: ['胸痛'], action, confidenceMin: 0.2 };
  const ordinary = {
    ...CONFIG,
    dtmf: [],
    keywords: CONFIG.keywords.filter((one) => one.action.kind !== 'emergency'),
  };
  const text = { kind: 'text', text: '我要投诉，我爸胸痛', source: 'agent', confidence: 0.5 } as const;

  it('need no rule for the announced key, or for a question that was not denied', () => {
    assert.equal(decideTrigger(ordinary, { kind: 'key', key: '*', isEmergencyKey: true }), {
      action,
      reason: { key: 'trigger.key', ruleId: undefined, values: { key: '*' } },
    });
    assert.equal(decideTrigger(ordinary, { kind: 'question' }), {
      action,
      reason: { key: 'trigger.question', ruleId: undefined, values: {} },
    });
  });

  it("put a built-in sign before another keyword, under the hospital's emergency rule if it has one", () => {
    const builtIn = decideTrigger(ordinary, text);
    assert.equal([builtIn.action, builtIn.reason.ruleId], [action, 'triage']);
    assert.is(
      decideTrigger({ ...ordinary, keywords: [...ordinary.keywords, rule] }, text).reason.ruleId,
      'own',
    );
  });

  it('follow the rule of a spoken phrase', () => {
    assert.equal(decideTrigger(ordinary, { kind: 'speech', place: 'queue', rule, phrase: '胸痛' }), {
      action,
      reason: { key: 'trigger.word', ruleId: 'own', values: { word: '胸痛' } },
    });
  });

  it("are not hidden by another department's rule for the key", () => {
    const dtmf = [
      { id: 'other', key: '1', departmentId: 'complaints', action: { kind: 'callback' } },
      { id: 'all', key: '1', action },
    ] as const;
    assert.equal(decideTrigger({ ...CONFIG, dtmf }, { kind: 'key', key: '1', departmentId: 'fever' }), {
      action,
      reason: { key: 'trigger.key', ruleId: 'all', values: { key: '1' } },
    });
  });
});
