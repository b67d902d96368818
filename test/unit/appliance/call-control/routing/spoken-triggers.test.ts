/** What callers say, in the composed call control on virtual time: emergency phrases, queue moves and the IVR step. */
import type { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { SortedRequest } from '#cluster/contracts/specialties.js';
import type { Utterance } from '#cluster/contracts/speech.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { INTENT_FLOW } from '#test/support/flow-builder.js';
import { assert, spec } from '#test/support/spec.js';
import { createClient } from '#cluster/base/contract.js';
import type { ModelOpinion } from '#cluster/rules/triage/model/triage-types.js';

const MAIN = '01065129000';
const IVR = '01065129100';
const PATIENT = '13800138000';
const PRIORITY_PATIENT = '13900139000';
const LAY = '我爸怎么喊都不睁眼';
const VAGUE = '我妈突然很难受';
/** Only a model or an example can make anything of it. */
const OPAQUE = '阿公今朝交关勿灵光';
/** The length of each fake prompt. */
const PROMPT_MS = 1000;

const routing = parseRouting({
  ...exampleRouting,
  departments: exampleRouting.departments.map(({ id, names }) =>
    id === 'complaints' ? { id, names, hours: { weekly: [] } } : { id, names },
  ),
  callers: [{ id: 'post-operative', number: PRIORITY_PATIENT, priority: 3 }],
});

/** What the business process understands. It is down for any other text. */
const SORTED: Readonly<Record<string, SortedRequest>> = {
  腹痛: { ruleId: 'symptom', specialties: ['03.02'], departmentId: 'gastroenterology' },
  膝盖疼: { ruleId: 'symptom', specialties: ['04.03'] },
  请问这个药一天吃几次: { ruleId: 'medication' },
};

function openNode(id: 'a' | 'b' = 'a', clock = new FakeClock()) {
  const node = new FakeCallNode(id, clock);
  const { control } = node;
  const events: CallEventEmitter = control.events;
  const speech = { isAvailable: true };
  Object.defineProperty(control.speech, 'isAvailable', { get: () => speech.isAvailable });
  control.dialPlan.setRouting(routing);
  node.flows = {
    findActive: () => ({ flow: INTENT_FLOW, revision: '1' }),
    findRevision: () => INTENT_FLOW,
  };
  const model = { ask: (): Promise<ModelOpinion | null> => Promise.resolve(null) };
  const sorter = { answer: (sorted: SortedRequest) => Promise.resolve(sorted) };
  const cases: unknown[] = [];
  node.business = createClient((name, params) => {
    if (name === 'addTriageCase') cases.push([params['kind'], params['sentences']]);
    const sorted = name === 'sortRequest' ? SORTED[String(params['text'])] : undefined;
    if (sorted !== undefined) return sorter.answer(sorted);
    return name === 'triageOpinion' ? model.ask() : Promise.reject(new Error('the business process is down'));
  });
  const published: string[] = [];
  events.on('stateChanged', ({ call }) => published.push(JSON.stringify(call)));
  const wait = (ms = 400): Promise<void> => clock.advance(ms);
  const call = (): CallState => control.calls.states[0]!;
  const utteranceOf = (text: string): Utterance => ({
    id: 'u',
    callId: call().callId,
    legId: call().caller.legId,
    speaker: 'caller',
    priority: call().other === undefined ? 'waiting' : 'caller',
    startWallMs: clock.wallMs(),
    endWallMs: clock.wallMs(),
    text,
  });
  const dial = (number: string, from = PATIENT): Promise<void> => (node.calls(from, number), wait());
  return {
    node,
    clock,
    speech,
    published,
    model,
    sorter,
    cases,
    type: (text: string) =>
      control.triggers.submitText('a1', { kind: 'text', text, source: 'agent', confidence: 1 }),
    hangUp: () => (
      control.sip.onLeg({ kind: 'ended', legId: call().caller.legId, by: 'party', cause: 'hung up' }),
      wait()
    ),
    utteranceOf,
    wait,
    call,
    dial,
    /** Calls the IVR and waits until the question has been played. */
    reachQuestion: () => dial(IVR).then(() => wait(3.5 * PROMPT_MS)),
    startSpeaking: () => events.emit('speechStarted', { call: call(), start: utteranceOf('') }),
    say: (text: string, more: Partial<Utterance> = {}) => {
      events.emit('utterance', { call: call(), utterance: { ...utteranceOf(text), ...more } });
      return wait(10);
    },
    press: (key: string) => (control.sip.onLeg({ kind: 'key', legId: call().caller.legId, key }), wait(10)),
    converse: async () => {
      node.register('8005');
      await control.phones.command('seat-8005', { kind: 'login', agentId: '1005', pin: examplePin('1005') });
      await dial(MAIN);
      node.answers(`${call().callId}-1`);
      await wait();
      assert.is(call().name, 'talking');
    },
    path: () => node.steps.filter((step) => step.includes(' ivrStep ')).map((step) => step.split(' ')[3]),
    queued: () =>
      control.queue.waiting.map(({ departmentId, emergency }) => emergency?.trigger ?? departmentId).join(),
  };
}

type Node = ReturnType<typeof openNode>;

/** Moves the call as live state does: as JSON. */
async function takeOver(from: Node): Promise<Node> {
  const to = openNode('b', from.clock);
  const state = JSON.parse(from.published.at(-1)!) as CallState;
  const legIds = [state.caller, state.other].flatMap((leg) => leg?.legId ?? []);
  from.node.control.recovery.handOff('a', Promise.resolve());
  to.node.control.recovery.expect([state], new Map());
  to.node.control.recovery.resumeExpected(new Set(legIds), true);
  await to.wait();
  return to;
}

spec('a spoken emergency phrase', (it) => {
  it('requests an emergency callback if the caller has hung up before it is recognised', async () => {
    for (const number of [MAIN, IVR]) {
      const { node, dial, wait, call, utteranceOf, queued } = openNode();
      await dial(number);
      const [state, utterance] = [call(), utteranceOf('爸爸昏迷了')];
      let ended = state;
      node.control.events.on('stateChanged', (event) => (ended = event.call));
      node.control.sip.onLeg({ kind: 'ended', legId: state.caller.legId, by: 'party', cause: 'hung up' });
      await wait();
      assert.is(queued(), '');
      node.control.events.emit('utterance', {
        call: ended,
        utterance: { ...utterance, priority: 'waiting' },
      });
      assert.is(queued(), 'lost', number);
    }
  });

  it('escalates a caller in a queue or in the IVR, and keeps none of the words', async () => {
    for (const number of [MAIN, IVR]) {
      const { node, dial, say, queued, published } = openNode();
      await dial(number);
      await say('我没有胸痛');
      assert.equal(node.triggers, []);
      await say('张三突然婚迷了');
      await say('他还在抽搐');
      assert.equal([queued(), node.triggers], ['speech 昏迷', ['speech']]);
      assert.not.match([...published, ...node.steps].join(), /张三|婚迷/);
    }
  });

  it('is found across a short pause, but a denial is not carried over', async () => {
    for (const [first, pauseMs, second, expected] of [
      ['他现在呼吸。', 500, '困难', 'speech 呼吸困难'],
      ['他现在呼吸。', 5000, '困难', 'reception'],
      ['没有', 500, '胸痛', 'speech 胸痛'],
    ] as const) {
      const { dial, say, wait, queued } = openNode();
      await dial(MAIN);
      await say(first);
      await wait(pauseMs);
      await say(second);
      assert.is(queued(), expected);
    }
  });

  it('only alerts during a conversation; the alert survives a takeover and ends with the escalation', async () => {
    const first = openNode();
    await first.converse();
    await first.say('您有胸痛吗', { speaker: 'agent', priority: 'agent' });
    assert.is(first.call().keywords, undefined);
    await first.say('我胸口特别疼');
    assert.equal([first.call().name, first.queued()], ['talking', '']);
    const { node, call, queued } = await takeOver(first);
    assert.is(call().keywords?.alert?.phrase, '胸口痛');
    assert.is(node.control.triggers.trigger('a1', { kind: 'hotKey' })?.outcome, 'done');
    assert.equal([queued(), call().keywords?.alert, call().other?.legId], ['hotKey', undefined, 'a1-1']);
  });

  it('does not alert again for a dismissed phrase, but does for another one', async () => {
    const { node, converse, say, call } = openNode();
    await converse();
    await say('我爸中风了');
    const { triggerId } = call().keywords!.alert!;
    assert.ok(node.control.triggers.dismissAlert('a1', true));
    await say('他中风了');
    assert.equal([call().keywords?.alert, node.undone], [undefined, [triggerId]]);
    await say('现在喘不上气');
    assert.ok(node.control.triggers.dismissAlert('a1', false));
    assert.equal([node.triggers.length, node.undone.length], [2, 1]);
  });

  it('is undone as a false alarm after it has escalated a queued caller', async () => {
    const { node, dial, say, queued } = openNode();
    await dial(MAIN);
    await say('救命');
    assert.ok(node.control.triggers.dismissAlert('a1', true));
    assert.equal([queued(), node.undone.length], ['reception', 1]);
  });
});

spec('other speech in a queue', (it) => {
  it('asks about an emergency that only the bias has heard, and escalates on silence', async () => {
    const { dial, say, wait, queued, node } = openNode();
    await dial(MAIN);
    await say('', { asKeyword: '我爸昏迷了' });
    await wait(10_000);
    assert.equal([queued(), node.played.includes('ivrIsUrgent')], ['reception', true]);
    await wait(21_000);
    assert.is(queued(), 'question');
  });

  it('moves a caller on a phrase that only the bias has heard after key 2, and on no other reply', async () => {
    for (const [reply, afterMs, department] of [
      ['2', 0, 'fever-clinic'],
      ['按二', 0, 'fever-clinic'],
      ['不是', 0, 'reception'],
      ['二', 30_000, 'reception'],
    ] as const) {
      const { dial, say, press, wait, queued, node } = openNode();
      await dial(MAIN);
      await say('郭秀兰医生', { asKeyword: '郭秀兰低烧' });
      await wait(8000 + afterMs);
      assert.equal([queued(), node.played.includes('ivrIfSo')], ['reception', true]);
      await (reply === '2' ? press(reply) : say(reply));
      assert.is(queued(), department, reply);
    }
  });

  it('takes a spoken key of the queue only with the word for pressing it', async () => {
    const { dial, say, queued } = openNode();
    await dial(MAIN);
    await say('三');
    assert.is(queued(), 'reception');
    await say('按三');
    assert.is(queued(), 'fever-clinic');
  });

  it('moves a caller with a fever, and keeps the priority', async () => {
    const { dial, say, queued, call } = openNode();
    await dial(MAIN, PRIORITY_PATIENT);
    await say('再不接我就投诉');
    assert.is(queued(), 'reception');
    await say('孩子发热两天了');
    assert.equal(
      [queued(), call().queuePosition?.priority, call().keywords?.intentId],
      ['fever-clinic', 3, 'fever'],
    );
  });

  it("moves a caller from the main queue to the specialty's, but no caller who has dialled a department", async () => {
    for (const [number, way, expected] of [
      [MAIN, 'say', 'gastroenterology'],
      [MAIN, 'type', 'gastroenterology'],
      ['01065129114', 'say', 'appointments'],
    ] as const) {
      const one = openNode();
      await one.dial(number);
      await one[way]('腹痛');
      assert.equal([one.queued(), one.call().keywords?.specialties], [expected, ['03.02']]);
      assert.not.match([...one.published, ...one.node.steps].join(), '腹痛');
    }
  });

  it('notes a specialty without a queue for the agent, also across a takeover', async () => {
    const first = openNode();
    await first.converse();
    await first.type('膝盖疼');
    const { keywords } = (await takeOver(first)).call();
    assert.equal([keywords?.specialties, keywords?.intentId], [['04.03'], 'symptom']);
  });

  it('moves a caller after a slow answer of the business process, but not after a stale one', async () => {
    for (const [delayMs, expected] of [
      [3000, 'gastroenterology'],
      [6000, 'reception'],
    ] as const) {
      const { dial, say, wait, queued, sorter, clock } = openNode();
      sorter.answer = (sorted) => clock.sleep(delayMs).then(() => sorted);
      await dial(MAIN);
      await say('腹痛');
      await wait(7000);
      assert.is(queued(), expected);
    }
  });

  it('does not move an emergency, or a caller whose move was undone', async () => {
    const [urgent, undone] = [openNode(), openNode()];
    await urgent.dial(MAIN);
    await urgent.press('1');
    await urgent.say('发烧');
    assert.is(urgent.call().queuePosition?.departmentId, 'reception');
    await undone.dial(MAIN);
    await undone.say('发烧');
    undone.node.control.triggers.undo('a1');
    await undone.say('发烧');
    assert.is(undone.queued(), 'reception');
  });
});

spec('the IVR step that asks what the caller needs', (it) => {
  it('routes by a phrase, a topic or a specialty, and avoids a closed department', async () => {
    for (const [text, department] of [
      ['孩子发热', 'fever-clinic'],
      ['请问这个药一天吃几次', 'pharmacy'],
      ['腹痛', 'gastroenterology'],
      ['我要投诉', 'reception'],
    ] as const) {
      const { node, reachQuestion, say, queued } = openNode();
      await reachQuestion();
      await say(text);
      assert.equal([queued(), node.triggers.at(-1)], [department, 'speech']);
    }
  });

  it("takes an intent's own exit, also if the caller interrupts the question", async () => {
    const { dial, wait, say, path } = openNode();
    await dial(IVR);
    await wait(1.5 * PROMPT_MS);
    await say('喂');
    await say('查一下报告');
    assert.equal(path(), ['welcome', 'need', 'identity']);
  });

  it('waits for the rest of an answer, even past the timeout', async () => {
    const { node, reachQuestion, startSpeaking, say, wait, queued } = openNode();
    await reachQuestion();
    await say('你好，我想问一下');
    await wait(1000);
    startSpeaking();
    await wait(7000);
    await say('怎么预约');
    assert.equal([queued(), node.played.includes('ivrSayAgain')], ['appointments', false]);
  });

  it('asks once more when unsure, and then offers the menu', async () => {
    const { node, reachQuestion, say, wait, path } = openNode();
    await reachQuestion();
    await say('今天天气不错');
    await wait(3 * PROMPT_MS);
    assert.equal([node.played.at(-1), path().at(-1)], ['ivrSayAgain', 'need']);
    await say('那个什么');
    await wait(2 * PROMPT_MS);
    assert.is(path().at(-1), 'mainMenu');
  });

  it('offers the menu after silence, after endless noise, and at once if the recogniser is overloaded', async () => {
    const [silent, noisy, skipped] = [openNode(), openNode(), openNode()];
    for (const { reachQuestion } of [silent, noisy, skipped]) await reachQuestion();
    await silent.wait(5000);
    noisy.startSpeaking();
    await noisy.wait(17_000);
    await skipped.say('', { skipped: 'overload' });
    for (const { path } of [silent, noisy, skipped]) assert.equal(path(), ['welcome', 'need', 'mainMenu']);
  });

  it("accepts the menu's keys and the reserved keys", async () => {
    for (const [key, expected] of [
      ['3', 'pharmacy'],
      ['0', 'reception'],
      ['1', 'key 1'],
    ] as const) {
      const { reachQuestion, press, queued } = openNode();
      await reachQuestion();
      await press(key);
      assert.is(queued(), expected);
    }
  });

  it('leaves no trace without speech recognition', async () => {
    const { node, speech, reachQuestion, path } = openNode();
    speech.isAvailable = false;
    await reachQuestion();
    assert.equal(path(), ['welcome', 'mainMenu']);
    assert.equal(node.played, ['ivrWelcome', 'ivrMainMenu', 'ivrKeys']);
  });

  it('asks again after a takeover', async () => {
    const first = openNode();
    await first.reachQuestion();
    const { node, wait, say, queued } = await takeOver(first);
    await wait(2 * PROMPT_MS);
    assert.is(node.played.at(-1), 'ivrSayNeed');
    await say('发烧');
    assert.is(queued(), 'fever-clinic');
  });
});

spec('triage in a call', (it) => {
  it('escalates a lay description, spoken or typed, even without an emergency rule', async () => {
    for (const keywords of [routing.keywords, []])
      for (const way of ['say', 'type'] as const) {
        const one = openNode();
        one.node.control.dialPlan.setRouting({ ...routing, keywords });
        await one.dial(MAIN);
        await one[way](LAY);
        assert.match(one.queued(), /^(speech|text) /);
        assert.not.match([...one.published, ...one.node.steps].join(), '睁眼');
      }
  });

  it('asks when unsure, and escalates on yes, on silence and on anything but a denial', async () => {
    for (const [answer, expected] of [
      [({ press }: Node) => press('1'), 'key 1'],
      [({ say }: Node) => say('是的'), 'question'],
      [({ wait }: Node) => wait(8000), 'question'],
      [({ say, wait }: Node) => say('不是，你听我说').then(() => wait(8000)), 'question'],
      [({ press, wait }: Node) => press('7').then(() => wait(8000)), 'question'],
      [({ hangUp }: Node) => hangUp(), 'lost'],
    ] as const) {
      const one = openNode();
      await one.reachQuestion();
      await one.say(VAGUE);
      assert.equal([one.node.played.at(-1), one.queued()], ['ivrIsUrgent', '']);
      await answer(one);
      assert.is(one.queued(), expected);
    }
  });

  it('resumes the step after a denial, and neither asks about the same words again nor calls back', async () => {
    for (const deny of [({ press }: Node) => press('2'), ({ say }: Node) => say('不紧急。')]) {
      const one = openNode();
      await one.reachQuestion();
      await one.wait(5000);
      await one.say(VAGUE);
      await deny(one);
      await one.say(VAGUE);
      assert.equal([one.node.played.at(-1), one.call().keywords?.alert], ['ivrMainMenu', undefined]);
      await one.hangUp();
      assert.is(one.queued(), '');
    }
  });

  it('asks again about other words after a denial, in a flow and in a queue', async () => {
    const [inFlow, inQueue] = [openNode(), openNode()];
    await inFlow.reachQuestion();
    await inQueue.dial(MAIN);
    for (const { node, say, wait, press, queued } of [inFlow, inQueue]) {
      await say(VAGUE);
      await wait(2000);
      await press('2');
      await wait(4000);
      await say('我爸好像快撑不住了');
      await wait(2000);
      assert.not.match(queued(), 'question');
      await wait(32_000);
      assert.equal([node.played.filter((id) => id === 'ivrIsUrgent').length, queued()], [2, 'question']);
    }
  });

  it('lets a caller take a denial back, by words or soon afterwards by key 1 in a queue', async () => {
    const correct = ({ say, wait }: Node) => say('哎呀按错了').then(() => wait(32_000));
    for (const [number, takeBack, expected] of [
      [IVR, correct, 'question'],
      [MAIN, correct, 'question'],
      [MAIN, ({ press }: Node) => press('1'), 'question'],
      [MAIN, ({ press, wait }: Node) => wait(40_000).then(() => press('1')), 'key 1'],
    ] as const) {
      const one = openNode();
      await (number === IVR ? one.reachQuestion() : one.dial(number));
      await one.say(VAGUE);
      await one.wait(2000);
      await one.press('2');
      await one.wait(2000);
      await takeBack(one);
      assert.is(one.queued(), expected);
    }
  });

  it('repeats the question once to a queued caller who says anything soon after a denial', async () => {
    for (const key of ['1', '2', undefined]) {
      const { node, dial, say, wait, press, queued } = openNode();
      await dial(MAIN);
      const department = queued();
      await say(VAGUE);
      await wait(2000);
      await press('2');
      await wait(20_000);
      await say('刚才看岔了');
      await wait(20_000);
      if (key !== undefined) await press(key);
      await say('scratch that');
      await wait(40_000);
      assert.equal(
        [node.played.filter((id) => id === 'ivrIsUrgent').length, queued()],
        [2, key === '1' ? 'question' : department],
      );
    }
  });

  it('repeats the question after a takeover, and still escalates without an answer', async () => {
    const first = openNode();
    await first.reachQuestion();
    await first.say(VAGUE);
    const { node, wait, queued } = await takeOver(first);
    assert.is(node.played.at(-1), 'ivrIsUrgent');
    await wait(8000);
    assert.is(queued(), 'question');
  });

  it('asks a queued caller too, also after a takeover, and a denial requests no callback', async () => {
    const [silent, denying, adopted] = [openNode(), openNode(), openNode()];
    for (const { node, dial, say, wait, queued } of [silent, denying, adopted]) {
      await dial(MAIN);
      await say(VAGUE);
      await wait(8000);
      assert.equal([node.played.includes('ivrIsUrgent'), queued()], [true, 'reception']);
    }
    await denying.press('2');
    const partner = await takeOver(adopted);
    for (const { wait } of [silent, denying, partner]) await wait(32_000);
    assert.ok(partner.node.played.includes('ivrIsUrgent'));
    assert.equal(
      [silent, denying, partner].map(({ queued }) => queued()),
      ['question', 'reception', 'question'],
    );
    assert.is(denying.call().name, 'waiting');
  });

  it('escalates a voicemail, or lets an unsure one finish and then calls back as an emergency', async () => {
    const [sure, unsure] = [openNode(), openNode()];
    for (const { reachQuestion, press, wait, call } of [sure, unsure]) {
      await reachQuestion();
      await press('5');
      await wait(3000);
      assert.is(call().voicemail?.isRecording, true);
    }
    await sure.say(LAY);
    assert.match(sure.queued(), /^speech /);
    await unsure.say(VAGUE);
    assert.is(unsure.call().voicemail?.isRecording, true);
    await unsure.hangUp();
    assert.is(unsure.queued(), 'lost');
  });

  it('gives the agent a hint, which a sure sign replaces and one key escalates', async () => {
    for (const way of ['say', 'type'] as const) {
      const one = openNode();
      await one.converse();
      await one[way](VAGUE);
      assert.equal([one.call().keywords?.alert?.isUnsure, one.queued()], [true, '']);
      await one.say(LAY);
      assert.is(one.call().keywords?.alert?.isUnsure, false);
      one.node.control.triggers.hotKey('seat-8005');
      assert.equal([one.queued(), one.cases], ['hotKey', []]);
    }
  });

  it("acts on the model's opinion and on an approved example", async () => {
    const [plain, modelled, taught] = [openNode(), openNode(), openNode()];
    modelled.model.ask = () => Promise.resolve({ score: 1, category: 'other' });
    taught.node.triageExamples.current = [{ text: OPAQUE, verdict: 'emergency' }];
    for (const { dial, say } of [plain, modelled, taught]) await dial(MAIN).then(() => say(OPAQUE));
    assert.equal(
      [plain, modelled, taught].map(({ node }) => node.triggers),
      [[], ['speech'], ['speech']],
    );
  });

  for (const [state, ask] of Object.entries({
    missing: () => Promise.resolve(null),
    hung: () => new Promise<null>(() => undefined),
    killed: () => Promise.reject(new Error('the connection was closed')),
  }))
    it(`keeps no caller waiting while the model is ${state}`, async () => {
      const [urgent, asked, moved] = [openNode(), openNode(), openNode()];
      for (const { model, reachQuestion } of [urgent, asked, moved]) {
        model.ask = ask;
        await reachQuestion();
      }
      // Each step takes 10 ms of virtual time, far less than the model's deadline.
      await urgent.say(OPAQUE);
      await urgent.say(LAY);
      await asked.say(VAGUE);
      assert.is(asked.node.played.at(-1), 'ivrIsUrgent');
      await asked.press('1');
      await moved.say('我要预约');
      assert.match(
        [urgent, asked, moved].map(({ queued }) => queued()).join(),
        /^speech .*,key 1,appointments$/,
      );
    });

  it('reports a miss and a false alarm with the words that explain them, but not a wrong key', async () => {
    const [missed, wrong, pressed] = [openNode(), openNode(), openNode()];
    await missed.converse();
    await missed.say('这句话没有录音');
    await missed.type(OPAQUE);
    missed.node.control.triggers.hotKey('seat-8005');
    await wrong.dial(MAIN);
    await wrong.say('把电视关了');
    await wrong.say(LAY);
    await pressed.dial(MAIN);
    await pressed.press('1');
    for (const { node } of [wrong, pressed]) assert.ok(node.control.triggers.undo('a1'));
    assert.equal(
      [missed.cases, wrong.cases, pressed.cases],
      [[['miss', [OPAQUE]]], [['falseAlarm', [LAY]]], []],
    );
  });
});
