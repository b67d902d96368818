/** Automated calls that listen, in the composed call control on virtual time. The business process is scripted. */
import { FakeClock } from '#cluster/base/clock.js';
import type { OutboundCall } from '#cluster/contracts/dialer.js';
import type { SpeechEvent, SpeechEvents } from '#cluster/contracts/speech.js';
import {
  say,
  type CalleeInput,
  type CallQuestion,
  type CallTurn,
} from '#cluster/rules/callees/model/call-turn.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { IvrCaller, type Business } from '#test/support/fakes/ivr-caller.js';
import { assert, spec } from '#test/support/spec.js';

const CALL: OutboundCall = {
  id: 'o',
  claim: 'c',
  purpose: 'followUp',
  number: '13700000001',
  speech: [],
  keys: '',
};
const REMINDER: OutboundCall = {
  ...CALL,
  purpose: 'reminder',
  speech: [say('明天就诊')],
  keys: '12',
  asks: 'attendance',
};

const asking = (text: string, more: Partial<CallQuestion> = {}): CallTurn => ({
  speech: [],
  question: { speech: [say(text)], waitMs: 8000, digits: 1, ...more },
});

class Call {
  /** Each request, as its dialogue state and input. */
  readonly requests: string[] = [];
  /** The requests that fail next. */
  failures = 0;
  params: Readonly<Record<string, unknown>> = {};
  readonly business: Business = (_name, params) => {
    const { kind, text } = params['input'] as CalleeInput;
    this.params = params;
    this.failures -= 1;
    if (this.failures >= 0) return Promise.reject(new Error('down'));
    const count = this.requests.push([params['dialogue'], kind, text].filter(Boolean).join(' '));
    return Promise.resolve({ dialogue: `d${String(count)}`, turn: this.#turn });
  };
  readonly callee = new IvrCaller(this.business);
  #turn = asking('');

  static async answer(turn: CallTurn, outbound = CALL): Promise<Call> {
    const call = new Call();
    call.#turn = turn;
    await call.callee.pickUp(outbound);
    await call.callee.wait(1500);
    return call;
  }

  get emergencyCallbacks(): number {
    const { waiting } = this.callee.node.control.queue;
    return waiting.filter(({ callback, emergency }) => callback !== undefined && emergency !== undefined)
      .length;
  }
}

spec("a programme's call", (it) => {
  it('keeps digits and words out of live state, and resumes on the partner while its store elects a leader', async () => {
    const call = await Call.answer(asking('生日', { digits: 8 }));
    await call.callee.press('19800517');
    await call.callee.listen();
    await call.callee.say('恢复良好');
    await call.callee.listen();
    call.failures = 2;
    await call.callee.takeOver(call.business);
    await call.callee.wait(3000);
    assert.equal(call.requests, ['resume', 'd1 keys 19800517', 'd2 words 恢复良好', 'd3 resume']);
    assert.not.match(call.callee.published.join(), /19800517|恢复|生日/);
  });

  it("names the hospital's number, and says when callers need its line", async () => {
    const call = await Call.answer(asking('问题'));
    const { node } = call.callee;
    assert.equal(
      [(call.params['hospital'] as { number: string }).number, call.params['isLineNeeded']],
      ['01065129000', false],
    );
    node.control.lines.countLines = () => ({ ordinary: 10, used: 10 });
    await call.callee.press('1');
    assert.is(call.params['isLineNeeded'], true);
  });

  it('takes a spoken 一 for an answer, and not for the emergency key', async () => {
    const call = await Call.answer(asking('问题'));
    await call.callee.say('一');
    assert.equal(
      [call.requests.at(-1), call.callee.node.played.includes('ivrIsUrgent')],
      ['d1 words 一', false],
    );
  });

  for (const [words, isAsked] of [
    ['过半个小时再打吧', false],
    ['我爸已经没了，别打了', false],
    ['他动不了了，等会再打', true],
  ] as const)
    it(`asks ${isAsked ? 'the' : 'no'} question about urgency after ${words}`, async () => {
      const call = await Call.answer(asking('问题'));
      await call.callee.say(words);
      await call.callee.listen();
      assert.is(call.callee.node.played.includes('ivrIsUrgent'), isAsked);
    });

  it('gives the script the words that are recognised after a hang-up', async () => {
    const { callee, requests } = await Call.answer(asking('问题'));
    const { call: state } = callee;
    const deliver = callee.startSpeaking();
    callee.hangUp();
    Object.defineProperty(callee, 'call', { value: state });
    deliver('别再打了');
    await callee.wait(6000);
    assert.equal(requests, ['resume', 'd1 hungUp 别再打了']);
  });

  it('apologises and hangs up if the business process stays down', async () => {
    const call = await Call.answer(asking('问题'));
    call.failures = Infinity;
    await call.callee.press('1');
    await call.callee.wait(15_000);
    assert.equal(
      [call.callee.node.played.at(-1), call.callee.node.records.get('a1')],
      ['dialerGoodbye', 'completed'],
    );
  });
});

spec('an emergency on an automated call', (it) => {
  const DOUBTFUL = { text: '商行', asKeyword: '胸痛' };

  for (const [cause, question, outbound, act] of [
    ['the star key', {}, CALL, (callee) => callee.press('*')],
    ['the star key in a reminder', {}, REMINDER, (callee) => callee.press('*')],
    ['an emergency phrase', {}, CALL, (callee) => callee.say('我胸口疼得厉害')],
    ['an emergency phrase in a reminder', {}, REMINDER, (callee) => callee.say('我爸昏迷了')],
    ['silence after a doubtful phrase', {}, CALL, (callee) => callee.say(DOUBTFUL)],
    ['the key of an emergency answer', { emergencyKeys: '4' }, CALL, (callee) => callee.press('4')],
    ['any reply to its read-back', { isAlarming: true }, CALL, (callee) => callee.say('啊')],
  ] satisfies [string, Partial<CallQuestion>, OutboundCall, (callee: IvrCaller) => Promise<void>][])
    it(`rings an emergency seat after ${cause}, while the business process is down`, async () => {
      const call = await Call.answer(asking('问题', question), outbound);
      const { node } = call.callee;
      node.register('8001');
      await node.control.phones.command('seat-8001', {
        kind: 'login',
        agentId: '1001',
        pin: '',
        isAuthenticated: true,
      });
      call.failures = Infinity;
      await act(call.callee);
      await call.callee.wait(9000);
      assert.ok([...node.addresses.values()].some((uri) => uri.startsWith('sip:8001@')));
      assert.is(node.control.queue.waiting[0]?.emergency === undefined, false);
    });

  it('continues with the same words after a denial', async () => {
    const call = await Call.answer(asking('问题'));
    await call.callee.say(DOUBTFUL);
    await call.callee.wait(1500);
    await call.callee.say('不急');
    assert.equal([call.requests.at(-1), call.callee.call.keywords?.alert], ['d1 words 商行', undefined]);
  });

  it('is called back after a hang-up at the question, or at the read-back of an emergency answer', async () => {
    const [asked, readBack, plain] = [
      await Call.answer(asking('问题')),
      await Call.answer(asking('对吗', { isAlarming: true })),
      await Call.answer(asking('问题')),
    ];
    await asked.callee.say(DOUBTFUL);
    for (const { callee } of [asked, readBack, plain]) callee.hangUp();
    await Promise.all([asked, readBack, plain].map(({ callee }) => callee.wait(250)));
    assert.equal(
      [asked, readBack, plain].map((one) => one.emergencyCallbacks),
      [1, 1, 0],
    );
  });

  it('is called back after a hang-up in the emergency queue, and the script is told', async () => {
    const call = await Call.answer(asking('问题'));
    await call.callee.press('*');
    call.callee.hangUp();
    await call.callee.wait(6000);
    assert.equal([call.emergencyCallbacks, call.requests.at(-1)], [1, 'd1 emergency']);
  });

  it('is not what a mailbox says', async () => {
    const { callee } = await Call.answer(asking(''), REMINDER);
    await callee.say({ text: '请在提示音后留言', asKeyword: '胸痛' });
    await callee.wait(20_000);
    assert.equal([callee.queued, callee.node.records.get('a1')], ['', 'completed']);
    assert.match(callee.node.steps.join(), 'announcementEnded reminder noAnswer');
  });

  it("is not the echo of a broadcast's symptoms, but is the same word afterwards", async () => {
    const clock = new FakeClock();
    let deliver: (events: SpeechEvents) => void = () => undefined;
    const node = new FakeCallNode('a', clock, undefined, {
      speech: {
        isEnabled: () => true,
        destination: { address: '127.0.0.1', port: 1 },
        sync: () => Promise.resolve(),
        listen: () => new Promise((resolve) => (deliver = resolve)),
      },
    });
    const hear = async (): Promise<number> => {
      const times = { startWallMs: clock.wallMs() - 300, endWallMs: clock.wallMs() };
      const speaker = { callId: 'a1', legId: 'a1-0', speaker: 'caller', priority: 'waiting' } as const;
      const event: SpeechEvent = { kind: 'utterance', id: '1', text: '胸痛', ...speaker, ...times };
      deliver({ cursor: '', status: { state: 'ready' } as SpeechEvents['status'], events: [event] });
      await clock.advance(10);
      return node.control.queue.waiting.length;
    };
    const call = { ...REMINDER, speech: [say('如有胸痛请就医')] };
    void node.control.outboundRings.ring(call, { trunkId: 'main', number: call.number, homeNodeId: 'a' });
    await clock.advance(10);
    node.answers('a1-0');
    await clock.advance(1000);
    const duringMessage = await hear();
    await clock.advance(6000);
    assert.equal([duringMessage, await hear()], [0, 1]);
  });
});
