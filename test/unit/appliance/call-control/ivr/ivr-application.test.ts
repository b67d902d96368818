/** IVR flows in the composed call control, on virtual time. */
import { localTimeOf } from '#appliance/call-control/routing/local-time.js';
import { describeForRecorder } from '#appliance/call-control/recording/model/recording-state.js';
import type { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { SelfServiceContract } from '#cluster/contracts/business.js';
import { createClient } from '#cluster/base/contract.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import type { Flow } from '#cluster/rules/flows/model/flow-types.js';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import {
  AGENT,
  CANCELLATION_FLOW,
  collect,
  flowOf,
  HANG_UP,
  play,
  prompt,
  voicemail,
} from '#test/support/flow-builder.js';
import { assert, spec } from '#test/support/spec.js';

const SOON_MS = 400;
/** The length of each fake prompt. */
const PROMPT_MS = 1000;
const BIRTH_DATE = '19870615';
const IDENTITY = `2#${BIRTH_DATE}`;
const START_WALL_MS = Date.UTC(2027, 0, 5, 12);
const APPOINTMENT = {
  ref: 'r1',
  startWallMs: START_WALL_MS,
  status: 'booked',
  department: { code: 'E', name: '眼科' },
};

const ROUTING = {
  ...exampleRouting,
  departments: [
    ...exampleRouting.departments.map(({ id, names }) => ({ id, names })),
    { id: 'shut', names: { zh: '停诊', en: 'Shut' }, hours: { weekly: [] } },
  ],
  numbers: [
    { id: 'emergency', number: '120', departmentId: 'emergency', isEmergency: true },
    { id: 'ivr', number: '9500', departmentId: 'reception', flowId: 'test' },
    { id: 'night', number: '9501', departmentId: 'shut', flowId: 'test' },
  ],
  callers: [{ id: 'ambulance', number: '13900139000', departmentId: 'fever-clinic' }],
};
const routing = parseRouting(ROUTING);

function openNode(flow: Flow = CANCELLATION_FLOW, id: 'a' | 'b' = 'a', clock = new FakeClock()) {
  const node = new FakeCallNode(id, clock);
  node.control.dialPlan.setRouting(routing);
  node.flows = {
    findActive: (flowId) => (flowId === flow.id ? { flow, revision: flow.start } : undefined),
    findRevision: (revision) => (revision === flow.start ? flow : undefined),
  };
  const requests: string[] = [];
  const callerNumbers: unknown[] = [];
  const answers: Record<string, () => Promise<object>> = {
    verifyIdentity: () => Promise.resolve({ outcome: 'matched', patientRef: 'p1' }),
    nextAppointments: () => Promise.resolve({ outcome: 'ok', isStale: false, appointments: [APPOINTMENT] }),
    cancelAppointment: () => Promise.resolve({ outcome: 'done' }),
  };
  node.selfService = createClient<SelfServiceContract>((name, { requestKey, ref, callerNumber }) => {
    if (name === 'verifyIdentity') callerNumbers.push(callerNumber);
    requests.push([name, requestKey, ref].join(' ').trim());
    return answers[name]!();
  });
  const published: string[] = [];
  node.control.events.on('stateChanged', ({ call }) => published.push(JSON.stringify(call)));
  const wait = (ms = SOON_MS): Promise<void> => clock.advance(ms);
  const call = (): CallState => node.control.calls.states[0]!;
  return {
    node,
    clock,
    requests,
    callerNumbers,
    answers,
    published,
    wait,
    call,
    dial: (number = '9500', from = '13800138000') => (node.calls(from, number), wait()),
    press: async (keys: string) => {
      for (const key of keys) {
        node.control.sip.onLeg({ kind: 'key', legId: call().caller.legId, key });
        await wait(10);
      }
    },
    steps: (kind: string) =>
      node.steps
        .filter((step) => step.split(' ')[1] === kind)
        .map((step) => step.split(' ').slice(2).join(' ')),
    queued: () =>
      node.control.queue.waiting.map(({ departmentId, emergency }) =>
        [departmentId, emergency?.trigger].join(' ').trim(),
      ),
  };
}

type Node = ReturnType<typeof openNode>;

/** Moves the call as live state does: as JSON. */
async function takeOver(from: Node, to = openNode(CANCELLATION_FLOW, 'b', from.clock)): Promise<Node> {
  const state = JSON.parse(from.published.at(-1)!) as CallState;
  from.node.control.recovery.handOff('a', Promise.resolve());
  to.node.control.recovery.expect([state], new Map());
  to.node.control.recovery.resumeExpected(new Set([state.caller.legId]), true);
  await to.wait();
  return to;
}

spec('the IVR', (it) => {
  it('asks for the report link in the default flow, and announces it only if it was queued', async () => {
    for (const [outcome, wanted] of [
      ['done', 'ivrReportLinkSent'],
      ['unknown', 'ivrReportLinkNotSent'],
    ]) {
      const { node, dial, press, answers, requests } = openNode({ ...HOSPITAL_FLOW, id: 'test' });
      const reports = [{ status: 'final', wallMs: START_WALL_MS }];
      answers['reportStatus'] = () => Promise.resolve({ outcome: 'ok', isStale: false, reports });
      answers['sendReportLink'] = () => Promise.resolve({ outcome });
      await dial();
      await press(`${IDENTITY}43`);
      assert.equal([requests.at(-1), node.played.at(-1)], ['sendReportLink a1:sendLink:1', wanted]);
    }
  });

  it('cancels an appointment, and records the path but no digit', async () => {
    const { node, dial, press, wait, steps, requests, published } = openNode();
    await dial();
    await press(`${IDENTITY}3`);
    await wait(2 * PROMPT_MS);
    assert.equal(
      node.played.filter((name) => name !== 'stop'),
      ['greeting', 'ivrEnterPhone', 'ivrEnterBirthDate', `${localTimeOf(START_WALL_MS).date} 眼科`, 'closed'],
    );
    assert.is(node.played[1], 'stop', 'a key stops the prompt');
    assert.equal(requests, [
      'verifyIdentity a1:identity:1:0',
      'nextAppointments',
      'cancelAppointment a1:cancel:1 r1',
    ]);
    const path = ['welcome', 'main', 'identity', 'find', 'read', 'ask', 'cancel', 'bye'];
    assert.equal(
      steps('ivrStep'),
      path.map((step) => `test ${step}`),
    );
    assert.equal([steps('ivrExit'), node.records.get('a1')], [['test bye served hangUp'], 'selfService']);
    assert.equal([node.recorded, node.triggers], [['200 a1-0', 'end a1-0'], []]);
    assert.not.match(published.join(), BIRTH_DATE.slice(0, 4));
  });

  it('asks for the SMS code in a flow that has no step for it, also across a takeover, and saves no digit', async () => {
    const first = openNode();
    first.answers['cancelAppointment'] = () => Promise.resolve({ outcome: 'needsCode' });
    await first.dial();
    await first.press(`${IDENTITY}310973`);
    assert.not.match(first.published.join(), '10973');
    const second = await takeOver(first);
    assert.equal([second.node.played.at(-1), second.requests], ['ivrEnterCode', []]);
    const outcomes = ['wrong', 'verified'];
    second.answers['enterCode'] = () => Promise.resolve({ outcome: outcomes.shift() });
    await second.press('000000#109735');
    await second.wait(2 * PROMPT_MS);
    assert.equal(second.requests, [
      'enterCode a1:cancel:1:code:0',
      'enterCode a1:cancel:1:code:1',
      'cancelAppointment a1:cancel:1 r1',
    ]);
    assert.equal(second.steps('ivrExit'), ['test bye served hangUp']);
  });

  for (const [title, outcome, keys, exit] of [
    ['continues after the code of a caller at another phone', 'needsCode', '1097353', 'bye served hangUp'],
    [
      'takes * as the emergency key while it asks for the code',
      'needsCode',
      '10*',
      'identity none emergency',
    ],
    ['connects an agent on 0#', 'needsCode', '0#', 'identity none agent'],
    ['connects an agent if no code is entered', 'needsCode', '', 'identity none agent'],
    ['connects an agent if no code can be sent', 'notVerified', '', 'identity none agent'],
    ['takes 1 as the emergency key while it says so', 'notVerified', '1', 'identity none emergency'],
  ] as const)
    it(title, async () => {
      const { dial, press, wait, answers, steps } = openNode();
      answers['verifyIdentity'] = () => Promise.resolve({ outcome });
      answers['enterCode'] = () => Promise.resolve({ outcome: 'verified' });
      await dial();
      await press(IDENTITY + keys);
      await wait(110_000);
      assert.equal(steps('ivrExit'), [`test ${exit}`]);
    });

  it('reports the real caller ID even if a flow overwrites its variable', async () => {
    const overwrite = { ...collect('number', 'main'), variable: 'caller', digitsMax: 11 };
    const { dial, press, callerNumbers } = openNode(flowOf(overwrite, ...CANCELLATION_FLOW.steps));
    await dial();
    await press(`13700137000${IDENTITY}`);
    assert.equal(callerNumbers, ['+8613800138000']);
  });

  it('continues at the same step after a takeover, and repeats a write with the same key', async () => {
    const first = openNode();
    let finish = (): void => undefined;
    first.answers['cancelAppointment'] = () =>
      new Promise((resolve) => (finish = () => resolve({ outcome: 'done' })));
    await first.dial();
    await first.press(`${IDENTITY}3`);
    const second = await takeOver(first);
    finish();
    await second.wait(2 * PROMPT_MS);
    assert.equal(second.requests, [first.requests.at(-1)]);
    assert.equal([first.steps('ivrExit'), second.steps('ivrExit')], [[], ['test bye served hangUp']]);
    assert.not(first.node.played.includes('closed'));
  });

  it('asks for the identity again after a takeover during the entry', async () => {
    const first = openNode();
    await first.dial();
    await first.press('2#1987');
    assert.equal((await takeOver(first)).node.played, ['ivrEnterPhone']);
  });

  it('plays the prompt again after rtpengine has restarted', async () => {
    const { node, dial, call, wait } = openNode();
    await dial();
    node.control.legs.onMedia({ kind: 'returned', mediaCallIds: [call().mediaCallId] });
    await wait(10);
    assert.equal(node.played, ['greeting', 'greeting']);
  });

  it('raises an emergency by 1 in a menu, * during an entry, and a keyword', async () => {
    for (const [keys, trigger] of [
      ['1', 'key 1'],
      ['2#19*', 'key *'],
      ['', 'text 胸痛'],
    ] as const) {
      const { node, dial, press, wait, steps, queued } = openNode();
      await dial();
      await press(keys);
      if (keys === '')
        node.control.triggers.trigger('a1', { kind: 'text', text: '胸痛', source: 'test', confidence: 1 });
      await wait(3 * PROMPT_MS);
      assert.equal(
        [queued(), node.triggers.length, node.played.at(-1)],
        [[`emergency ${trigger}`], 1, 'hold'],
      );
      assert.match(steps('ivrExit').join(), /^test \w+ \w+ emergency$/);
    }
  });

  it('connects a caller who presses 0 to an agent, and counts the waiting time from then', async () => {
    const { node, clock, dial, press, wait, call } = openNode();
    node.register('8005');
    await node.control.phones.command('seat-8005', {
      kind: 'login',
      agentId: '1005',
      pin: examplePin('1005'),
    });
    await dial();
    const pressedWallMs = clock.wallMs();
    await press('0');
    assert.is(call().queuePosition?.arrivedWallMs, pressedWallMs);
    node.answers(Object.keys(call().ringing)[0]!);
    await wait();
    assert.equal([call().name, call().application], ['talking', undefined]);
  });

  it('is skipped for an emergency number and for a caller rule that names a department', async () => {
    const { dial, steps, queued } = openNode();
    await dial('120');
    await dial('9500', '13900139000');
    assert.equal([steps('ivrStep'), queued()], [[], ['emergency number 120', 'fever-clinic']]);
  });

  it('answers while the department is closed', async () => {
    const { node, dial, press, wait } = openNode();
    await dial('9501');
    await press('0');
    await wait(6 * PROMPT_MS);
    assert.equal(
      [node.played, node.records.get('a1')],
      [['greeting', 'stop', 'closed', 'emergencyKey'], 'closed'],
    );
  });

  it('offers an agent if the business process fails, has stale data or does not know the outcome', async () => {
    const failures = {
      verifyIdentity: () => Promise.reject(new Error('connection refused')),
      nextAppointments: () => Promise.resolve({ outcome: 'ok', isStale: true, appointments: [APPOINTMENT] }),
      cancelAppointment: () => Promise.resolve({ outcome: 'unknown' }),
    };
    for (const [name, failure] of Object.entries(failures)) {
      const { node, answers, dial, press, queued } = openNode();
      answers[name] = failure;
      await dial();
      await press(name === 'cancelAppointment' ? `${IDENTITY}3` : IDENTITY);
      assert.equal([queued(), node.played.includes('closed')], [['reception'], false], name);
    }
  });

  it('branches on the result of an HTTP request, and offers an agent if it fails', async () => {
    const request = { interfaceId: 'billing', requestId: 'balance', send: [], receive: ['owes'] };
    const condition = { variable: 'owes', operator: 'equals', value: 'no' } as const;
    const flow = flowOf(
      {
        id: 'ask',
        kind: 'http',
        ...request,
        needsIdentity: false,
        exits: { done: 'isPaid', refused: 'agent', unavailable: 'agent' },
      },
      { id: 'isPaid', kind: 'condition', ...condition, exits: { yes: 'bye', no: 'agent' } },
      HANG_UP,
      AGENT,
    );
    for (const [answer, path] of [
      [{ outcome: 'ok', values: { owes: 'no' } }, /ask.*isPaid.*bye/],
      [{ outcome: 'ok', values: { owes: 'yes' } }, /ask.*isPaid.*agent/],
      [{ outcome: 'unknown' }, /ask(?!.*isPaid).*agent/],
    ] as const) {
      const { answers, dial, steps } = openNode(flow);
      answers['httpRequest'] = () => Promise.resolve(answer);
      await dial();
      assert.match(steps('ivrStep').join(), path);
    }
  });

  it('queues the caller if the flow, a prompt, a department or a transfer target is missing', async () => {
    const flows = {
      '': { ...CANCELLATION_FLOW, id: 'other' },
      'test a none fault': flowOf(play('a', 'agent', prompt('gone')), AGENT),
      'test q none fault': flowOf({
        id: 'q',
        kind: 'queue',
        departmentId: 'gone',
        priority: 0,
        skills: [],
        exits: {},
      }),
      'test t none fault': flowOf({ id: 't', kind: 'transfer', number: '+4930123456', exits: {} }),
      'test t none transfer': flowOf({ id: 't', kind: 'transfer', number: '8007', exits: {} }),
    };
    for (const [exit, flow] of Object.entries(flows)) {
      const { node, dial, wait, steps, queued } = openNode(flow);
      await dial();
      await wait(3 * PROMPT_MS);
      assert.equal([queued(), steps('ivrExit').join(), node.played.at(-1)], [['reception'], exit, 'hold']);
    }
  });

  it('queues the caller if rtpengine cannot play, or the partner does not have the version', async () => {
    const mute = openNode();
    mute.node.canPlay = false;
    await mute.dial();
    await mute.wait(3 * PROMPT_MS);
    const first = openNode();
    await first.dial();
    const second = await takeOver(first, openNode(flowOf(AGENT), 'b', first.clock));
    assert.equal([mute.queued(), second.queued()], [['reception'], ['reception']]);
  });

  it('creates a callback request', async () => {
    const flow = flowOf(
      { id: 'back', kind: 'callback', departmentId: 'fever-clinic', exits: { unavailable: 'agent' } },
      AGENT,
    );
    const { node, dial, wait, queued } = openNode(flow);
    await dial();
    await wait(2 * PROMPT_MS);
    assert.equal(
      [queued(), node.played, node.records.get('a1')],
      [['fever-clinic'], ['callback'], 'callback'],
    );
  });

  it('records where a caller hangs up, and not as an abandoned call', async () => {
    const { node, dial, press, wait, steps } = openNode();
    await dial();
    await press('2');
    node.control.sip.onLeg({ kind: 'ended', legId: 'a1-0', by: 'party', cause: 'hung up' });
    await wait(30 * PROMPT_MS);
    assert.equal(
      [steps('ivrExit'), node.records.get('a1')],
      [['test identity chosen callerHungUp'], 'selfService'],
    );
    assert.is(node.played.at(-1), 'ivrEnterPhone');
  });

  it('requires the queues to agree with its reserved keys', () => {
    const dtmf = [{ id: 'zero', key: '0', action: { kind: 'callback' } }];
    assert.throws(() => parseRouting({ ...ROUTING, dtmf }), /dtmf\[0\]\.key[^]*Add key 1/);
    const numbers = ROUTING.numbers.map((rule) => ({ ...rule, flowId: 'test' }));
    assert.throws(() => parseRouting({ ...ROUTING, numbers }), /numbers\[0\]\.flowId/);
  });
});

spec('voicemail', (it) => {
  const flow = flowOf(voicemail('message', 'bye'), HANG_UP, AGENT);

  async function leaveMessage(): Promise<Node> {
    const site = openNode(flow);
    await site.dial();
    await site.wait(3 * PROMPT_MS);
    return site;
  }

  it('records the caller after the tone, and requests a callback when the caller hangs up', async () => {
    const { node, call, wait, steps, queued } = await leaveMessage();
    assert.equal([node.played, steps('voicemailStarted')], [['voicemail', 'beep'], ['reception']]);
    assert.equal([call().recording?.state, call().tapStreams?.length, queued()], ['recording', 1, []]);
    node.control.sip.onLeg({ kind: 'ended', legId: 'a1-0', by: 'party', cause: 'hung up' });
    await wait();
    assert.equal(queued(), ['reception']);
  });

  it('ends at #, pressed or spoken, and at the time limit', async () => {
    const sayKey = ({ node, call, wait }: Node): Promise<void> => {
      const { callId, caller } = call();
      const start = { id: '1', callId, legId: caller.legId, speaker: 'caller', priority: 'waiting' } as const;
      const events: CallEventEmitter = node.control.events;
      events.emit('utterance', {
        call: call(),
        utterance: { ...start, startWallMs: 0, endWallMs: 0, text: '井号键' },
      });
      return wait();
    };
    for (const end of [(site: Node) => site.press('#'), sayKey, (site: Node) => site.wait(60_000)]) {
      const site = await leaveMessage();
      await end(site);
      await site.wait(2 * PROMPT_MS);
      assert.equal(
        [site.steps('recordingStopped'), site.steps('ivrExit')],
        [['voicemailEnded'], ['test bye served hangUp']],
      );
    }
  });

  it('continues after a takeover without repeating the greeting', async () => {
    const first = await leaveMessage();
    const { node, call } = await takeOver(first, openNode(flow, 'b', first.clock));
    assert.equal([node.played, call().recording?.state], [[], 'recording']);
  });

  it('gives way to the emergency key', async () => {
    const { press, call, queued } = await leaveMessage();
    await press('1');
    assert.match(queued().join(), /^emergency /);
    assert.equal(call().tapStreams, []);
  });

  it('offers an agent if the recorder is down or the department forbids recording', async () => {
    const [down, forbidden] = [openNode(flow), openNode(flow)];
    down.node.recorderClient = () => Promise.reject(new Error('connection refused'));
    const departments = ROUTING.departments.map((one) => ({
      ...one,
      recording: { mode: one.id === 'reception' ? 'never' : 'always' },
    }));
    forbidden.node.control.dialPlan.setRouting(parseRouting({ ...ROUTING, departments }));
    for (const { dial, wait, steps, queued } of [down, forbidden]) {
      await dial();
      await wait(3 * PROMPT_MS);
      assert.equal([steps('voicemailStarted'), queued()], [[], ['reception']]);
    }
  });
});

spec("a department's mailbox", (it) => {
  const WAIT_MS = 20 * 60_000;

  function openMailbox(
    mode = 'both',
    flow = CANCELLATION_FLOW,
    ...more: [id?: 'b', clock?: FakeClock]
  ): Node {
    const site = openNode(flow, ...more);
    const departments = ROUTING.departments.map((one) => ({ ...one, voicemail: mode }));
    const numbers = [
      ...ROUTING.numbers,
      { id: 'shut', number: '9502', departmentId: 'shut' },
      { id: 'busy', number: '9503', departmentId: 'reception' },
    ];
    site.node.control.dialPlan.setRouting(parseRouting({ ...ROUTING, departments, numbers }));
    return site;
  }

  async function untilTone(site: Node, number: string): Promise<Node> {
    await site.dial(number);
    for (let waitedMs = 0; waitedMs < WAIT_MS && site.node.records.size === 0; waitedMs += 5000) {
      if (site.call().recording?.state === 'recording') break;
      await site.wait(5000);
    }
    return site;
  }

  it('takes a message after hours, marks only the message for the recorder, and requests a callback', async () => {
    const site = openMailbox('afterHours');
    const { node, call, press, wait, steps, queued } = await untilTone(site, '9502');
    assert.equal([...new Set(node.played)], ['voicemailClosed', 'voicemail', 'beep']);
    assert.is(describeForRecorder(call())?.mailbox, 'shut');
    await press('#');
    assert.is(describeForRecorder(call())?.mailbox, undefined);
    await wait(4 * PROMPT_MS);
    assert.equal(
      [steps('voicemailStarted'), [...node.records.values()], queued().length],
      [['shut'], ['closed'], 1],
    );
  });

  it('takes the caller out of the queue after the maximum wait, and keeps that end reason', async () => {
    const { node, wait, steps, queued } = await untilTone(openMailbox('overflow'), '9503');
    assert.equal([steps('voicemailStarted'), queued()], [['reception'], []]);
    node.control.sip.onLeg({ kind: 'ended', legId: 'a1-0', by: 'party', cause: 'hung up' });
    await wait();
    assert.equal([[...node.records.values()], queued()], [['maxWait'], ['reception']]);
  });

  it('takes over from an IVR flow whose department is closed', async () => {
    const { steps } = await untilTone(openMailbox('both', flowOf(AGENT)), '9501');
    assert.equal(steps('voicemailStarted'), ['shut']);
  });

  it('continues after a takeover, and gives way to the emergency key', async () => {
    const first = await untilTone(openMailbox(), '9502');
    const { node, call, press, queued } = await takeOver(
      first,
      openMailbox('both', CANCELLATION_FLOW, 'b', first.clock),
    );
    assert.equal([node.played, describeForRecorder(call())?.mailbox], [[], 'shut']);
    await press('1');
    assert.match(queued().join(), /^emergency /);
    assert.is(describeForRecorder(call())?.mailbox, undefined);
  });

  it('plays the closing announcement if voicemail is off after hours, or the recorder is down', async () => {
    const down = openMailbox();
    down.node.recorderClient = () => Promise.reject(new Error('connection refused'));
    for (const site of [openMailbox('overflow'), down]) {
      const { node, steps, queued } = await untilTone(site, '9502');
      assert.equal(
        [node.played.slice(-2), steps('voicemailStarted'), queued()],
        [['closed', 'emergencyKey'], [], []],
      );
    }
  });
});
