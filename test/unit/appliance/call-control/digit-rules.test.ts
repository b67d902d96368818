/** Digit rules, direct numbers and extension dialling in the composed call control, on virtual time. */
import { FakeClock } from '#cluster/base/clock.js';
import type { StepOf } from '#cluster/rules/flows/model/flow-types.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { AGENT, flowOf, play, prompt } from '#test/support/flow-builder.js';
import { EmergencySites } from '#test/support/sim/emergency-sites.js';
import { assert, spec } from '#test/support/spec.js';

type Changes = Partial<TelephonyTrunk>;

const EMERGENCY = '01065129120';
const DIRECT = '01065128005';
const PATIENT = '13800138000';
const ZERO: Changes = { hasMobileZero: true, localMobilePrefixes: ['138', '1390000'] };
const PBX: Changes = { ...ZERO, outsideLinePrefix: '9', shortNumbers: ['66XXXX', '7XXX'] };
const IP_CALLS: Changes = { digitRules: [{ of: 'outgoing', match: '021*', add: '17951' }] };

function openNode(main: Changes = {}, backup = main) {
  const clock = new FakeClock();
  const node = new FakeCallNode('a', clock);
  const { telephony, control } = node;
  telephony.trunks = telephony.trunks.map((one) => ({
    ...one,
    numberFormat: 'national',
    ...(one.id === 'main' ? main : backup),
  }));
  telephony.seats = telephony.seats.map((one) =>
    one.extension === '8005'
      ? { ...one, directNumber: '+861065128005', departments: ['emergency', 'pharmacy'] }
      : one,
  );
  control.onTelephonyChanged();
  const soon = () => clock.advance(500);
  const lastLeg = () => [...node.addresses.keys()].at(-1) ?? '';
  return {
    node,
    clock,
    soon,
    lastLeg,
    /** The user part of every INVITE so far. */
    sent: () => [...node.addresses.values()].map((uri) => /^sip:(.*)@/.exec(uri)?.[1]),
    call: async (from: string, to: string) => {
      const callId = node.calls(from, to);
      await soon();
      return () => control.calls.sessions.get(callId)?.state;
    },
    answer: () => {
      node.answers(lastLeg());
      return soon();
    },
    fail: (status: number) => {
      control.sip.onLeg({ kind: 'failed', legId: lastLeg(), status });
      return soon();
    },
    logIn: async () => {
      node.connect(new FakeCallNode('b', clock));
      await soon();
      node.register('8001');
      await control.phones.command('seat-8001', {
        kind: 'login',
        agentId: '1001',
        pin: '',
        isAuthenticated: true,
      });
      await clock.advance(3000);
    },
    addRule: (number: string, trunkIds: readonly string[]) => {
      const { routing } = control.dialPlan;
      control.dialPlan.setRouting({
        ...routing,
        outbound: [...routing.outbound, { id: 'added', number, trunkIds }],
      });
    },
  };
}

async function abandonEmergency({ node, call, soon }: ReturnType<typeof openNode>, caller: string) {
  const state = await call(caller, EMERGENCY);
  node.control.sip.onLeg({ kind: 'ended', legId: state()!.caller.legId, by: 'party', cause: 'hung up' });
  await soon();
}

spec('outgoing digit rules', (it) => {
  const cases: readonly (readonly [string, Changes, Record<string, string | undefined>])[] = [
    ['leave a trunk without rules as it was', {}, { '013700000043': '13700000043', 661234: '010661234' }],
    [
      'send a mobile as it was dialled',
      ZERO,
      {
        13900000042: '13900000042',
        '013700000043': '013700000043',
        13700000043: '13700000043',
        '013900000042': '013900000042',
      },
    ],
    [
      'use the list for a stored number',
      ZERO,
      {
        '+8613900000042': '13900000042',
        '+8613910000042': '013910000042',
        '+864001234567': '4001234567',
        '+862161234567': '02161234567',
      },
    ],
    [
      'add no 0 without a list',
      { hasMobileZero: true },
      { '+8613700000043': '13700000043', '013700000043': '013700000043' },
    ],
    [
      'take an outside line for public numbers only',
      PBX,
      {
        '013700000043': '9013700000043',
        110: '9110',
        95588: '995588',
        66123456: '901066123456',
        661234: '661234',
        '+8610661234': '661234',
        7001: '7001',
      },
    ],
    [
      'apply the first rule that matches, and none to an emergency service',
      {
        digitRules: [
          { of: 'outgoing', match: '010XXXXXXXX', remove: '010' },
          { of: 'outgoing', match: '*', add: '0' },
        ],
      },
      { '01088880000': '88880000', 119: '119', '02161234567': undefined },
    ],
    [
      'bar a result that is a paid service',
      IP_CALLS,
      { '02161234567': undefined, '02261234567': '02261234567' },
    ],
    ['bar a short number that a rule forbids', { shortNumbers: ['11XXX'] }, { 11608: undefined }],
  ];
  for (const [name, trunk, expected] of cases)
    it(`${name}, and the trial agrees`, async () => {
      for (const [dialled, digits] of Object.entries(expected)) {
        const { node, call, sent } = openNode(trunk);
        await call('8006', dialled);
        assert.equal([dialled, sent()[0]], [dialled, digits]);
        const trial = node.control.dialPlan.tryNumber(dialled, {
          id: 'main',
          numberFormat: 'national',
          ...trunk,
        });
        assert.is(trial.verdict === 'sent' ? trial.sent : trial.verdict, digits ?? 'barred');
      }
    });

  it('send a paid prefix that an outbound rule allows, unless a fraud rule blocks it', async () => {
    const { node, call, sent, addRule } = openNode(IP_CALLS);
    assert.is(node.control.dialPlan.findAutomatedRoute('+862161234567'), undefined);
    addRule('+8617951*', ['main']);
    await call('8006', '02161234567');
    node.control.dialPlan.isBlocked = (_seat, number) => number.startsWith('17951');
    await call('8007', '02161234567');
    assert.equal(sent(), ['1795102161234567']);
  });

  for (const [name, main, backup, dialled, expected] of [
    ['its own digits', PBX, { hasMobileZero: true }, '013700000043', ['9013700000043', '013700000043']],
    ["no other trunk's short number", PBX, {}, '661234', ['661234']],
    ['no barred result', {}, IP_CALLS, '02161234567', ['02161234567', '02161234567']],
  ] as const)
    it(`give a backup trunk ${name}`, async () => {
      const { call, fail, sent } = openNode(main, backup);
      await call('8006', dialled);
      await fail(503);
      assert.equal(sent(), expected);
    });

  it('add no prefix twice when the carrier redirects to another server', async () => {
    const { node, call, sent, soon, lastLeg } = openNode(PBX);
    await call('8006', '013900000042');
    const redirects = [{ number: '9013900000042', host: '10.77.0.20', port: 5070 }];
    node.control.sip.onLeg({ kind: 'failed', legId: lastLeg(), status: 302, redirects });
    await soon();
    assert.equal(sent(), ['9013900000042', '9013900000042']);
  });

  it('do not take a short number that ends in 120 for the ambulance, so its mailbox cannot accept an emergency', async () => {
    const { node, call } = openNode(PBX);
    const state = await call(PATIENT, EMERGENCY);
    const route = node.control.destinations.find(
      { kind: 'trunk', trunkIds: ['main'], number: '661120' },
      state()!,
    );
    assert.is(route?.needsAcceptance, true);
  });

  it('use the list for an automated call', () => {
    const { dialPlan, destinations } = openNode(ZERO).node.control;
    const { number } = dialPlan.findAutomatedRoute('13700000043')!;
    const route = destinations.findAutomated({ number, trunkId: 'main', homeNodeId: 'a' });
    assert.match(route?.devices[0]?.[0] ?? '', /^sip:013700000043@/);
  });
});

spec('an emergency callback', (it) => {
  const trunk = { hasMobileZero: true, shortNumbers: ['66XXXX'] };
  for (const caller of ['013700000044', '13900000042', '661234'])
    it(`dials ${caller} as it was presented, after a takeover`, async () => {
      const sites = new EmergencySites();
      for (const { telephony } of Object.values(sites.nodes))
        telephony.trunks = telephony.trunks.map((one) => ({ ...one, numberFormat: 'national', ...trunk }));
      const leg = sites.dial('a', caller, EMERGENCY);
      await sites.clock.advance(100);
      sites.hangUp(leg);
      await sites.clock.advance(100);
      await sites.kill('a');
      await sites.logIn('b', '8002');
      await sites.clock.advance(3000);
      await sites.answer('8002');
      assert.equal(
        sites.ringing().map(({ party }) => party),
        [caller],
      );
    });

  it('keeps the 0 when it is cut off and made again', async () => {
    const scene = openNode(trunk);
    const { node, logIn, answer, lastLeg, soon } = scene;
    await abandonEmergency(scene, '013700000044');
    await logIn();
    await answer();
    await answer();
    node.control.sip.onLeg({
      kind: 'ended',
      legId: lastLeg(),
      by: 'network',
      cause: 'hung up',
      isLost: true,
    });
    await soon();
    assert.equal(
      Object.values(node.control.acd.state.entries).map(({ callback }) => callback?.number),
      ['013700000044'],
    );
  });

  it("replaces the agent's music with the carrier's announcement, until the next trunk is tried", async () => {
    const scene = openNode();
    const { node, logIn, answer, fail, lastLeg, soon } = scene;
    await abandonEmergency(scene, PATIENT);
    await logIn();
    await answer();
    const [music] = node.played.splice(0).slice(-1);
    node.control.sip.onLeg({ kind: 'ringing', legId: lastLeg(), early: { status: 183, sdp: 'early' } });
    await soon();
    await fail(503);
    assert.equal(node.played, ['stop', music]);
  });
});

spec('incoming digit rules', (it) => {
  const trunk: Changes = {
    digitRules: [
      { of: 'caller', match: '9*', remove: '9' },
      { of: 'called', match: 'XXXX', add: '6512' },
      { of: 'called', match: '*', add: '5' },
    ],
  };

  it('complete the called number and correct the caller', async () => {
    const state = await openNode(trunk).call('9013700000044', '9120');
    assert.is(state()?.queuePosition?.trigger, 'number 65129120');
    assert.equal(state()?.caller.party, { kind: 'trunk', trunkId: 'main', number: '013700000044' });
  });

  it('cannot divert an emergency number', async () => {
    assert.is((await openNode(trunk).call(PATIENT, EMERGENCY))()?.departmentId, 'emergency');
  });

  it('can be tried before the trunk is saved', () => {
    const { dialPlan } = openNode().node.control;
    const tried = (number: string) =>
      dialPlan.tryNumber(number, { id: '', numberFormat: 'national', ...trunk });
    assert.equal([tried('9120').departmentId, tried('9120').caller], ['emergency', '120']);
    assert.equal([tried('8005').extension, tried('8005').verdict], ['8005', 'internal']);
    assert.is(tried(PATIENT).verdict, 'otherTrunk');
  });
});

spec('a direct number', (it) => {
  for (const from of [PATIENT, '8006'])
    it(`connects ${from} to the seat`, async () => {
      const { node, call, answer } = openNode();
      node.register('8005');
      const state = await call(from, DIRECT);
      await answer();
      assert.equal(state()?.other?.party, { kind: 'seat', seatId: 'seat-8005' });
    });

  for (const why of ['offline', 'in a call', 'not answered'])
    it(`greets the caller in the seat's department if the phone is ${why}`, async () => {
      const { node, call, fail, soon } = openNode();
      if (why !== 'offline') node.register('8005');
      if (why === 'in a call') await call('8005', '13900000042');
      const state = await call(PATIENT, DIRECT);
      if (why === 'not answered') await fail(408);
      await soon();
      assert.equal([state()?.queuePosition?.departmentId, state()?.caller.isAnswered], ['pharmacy', true]);
      assert.is(node.played[0], 'greeting');
    });

  it('screens a blocked caller', async () => {
    const { node, call, sent } = openNode();
    node.register('8005');
    node.riskLists = { ...node.riskLists, findCallerAction: () => 'block' };
    assert.is((await call(PATIENT, DIRECT))()?.application?.name, 'screening');
    assert.equal(sent(), []);
  });

  it('continues the emergency of a caller who is owed a callback', async () => {
    const scene = openNode();
    await abandonEmergency(scene, PATIENT);
    scene.node.register('8005');
    assert.ok((await scene.call(PATIENT, DIRECT))()?.queuePosition?.trigger);
  });
});

spec('dialling an extension from the IVR', (it) => {
  async function enter(keys: string, changes: Partial<StepOf<'extension'>> = {}, waitMs = 3000) {
    const scene = openNode(PBX);
    const { node, call, clock, sent } = scene;
    const flow = flowOf(
      play('welcome', 'dial'),
      {
        id: 'dial',
        kind: 'extension',
        say: [prompt('ivrEnterExtension')],
        digitsMax: 7,
        timeoutMs: 5000,
        attempts: 2,
        exits: { noInput: 'agent' },
        ...changes,
      },
      AGENT,
    );
    node.flows = { findActive: () => ({ flow, revision: '1' }), findRevision: () => flow };
    node.register('8006');
    const state = await call(PATIENT, '01065129100');
    await clock.advance(waitMs);
    for (const key of keys) {
      node.control.legs.onMedia({
        kind: 'dtmf',
        transport: 'rtp',
        key,
        durationMs: 100,
        leg: { mediaCallId: state()!.mediaCallId, legTag: state()!.caller.legId },
      });
      await clock.advance(300);
    }
    await clock.advance(6000);
    const { application, queuePosition } = state()!;
    const queued = queuePosition?.trigger === undefined ? queuePosition?.departmentId : 'emergency';
    return { ...scene, state, outcome: application?.name ?? queued ?? sent()[0] };
  }

  for (const [keys, extensions, expected] of [
    ['8006#', [], '8006'],
    ['8006', [], '8006'],
    ['8999#8006#', [], '8006'],
    ['8999#8998#', [], 'reception'],
    ['8007#', [], 'reception'],
    ['0#', [], 'reception'],
    ['80*', [], 'emergency'],
    ['1', [], 'emergency'],
    ['120#', [], 'emergency'],
    ['8006#', ['81XX'], 'ivr'],
    ['661234#', [], 'ivr'],
    ['661234#', ['66XXXX'], '661234'],
    ['95588#', ['9XXXX'], 'ivr'],
    ['110#', ['1XX'], 'ivr'],
    ['6512345', [], 'ivr'],
  ] as const)
    it(`leads ${keys} to ${expected} if ${extensions[0] ?? 'every seat'} is allowed`, async () => {
      assert.is((await enter(keys, { extensions })).outcome, expected);
    });

  it('takes digits during the welcome, and queues the caller if nobody answers', async () => {
    const { clock, fail, sent, state } = await enter('8006', { digitsMax: 4 }, 0);
    await clock.advance(5000);
    assert.equal(sent(), ['8006']);
    await fail(408);
    assert.is(state()?.queuePosition?.departmentId, 'reception');
  });
});
