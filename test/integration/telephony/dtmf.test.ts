/** Each DTMF digit counts once and reaches the other party in the form that it negotiated, in every call state. */
import { setTimeout as sleep } from 'node:timers/promises';
import { MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

type Kind = Omit<RtpPartyOptions, 'hz'>;

const PAIRS: Readonly<Record<string, readonly [caller: Kind, agent: Kind]>> = {
  'payload types 96 and 101': [{ events: 96 }, { events: 101 }],
  'the same payload type': [{ events: 101 }, { events: 101 }],
  'different codecs, types and profiles': [
    { codec: 'PCMU', events: 127 },
    { events: 97, isSecure: true },
  ],
  'different types and SRTP on both legs': [
    { events: 100, isSecure: true },
    { events: 101, isSecure: true },
  ],
  'a caller who sends tones': [{}, { events: 101 }],
  'an agent who sends tones': [{ events: 96 }, {}],
};
/** Long enough for a repeated report of a digit to arrive, and for the tones of two digits to stay apart. */
const SETTLE_MS = 600;

interface Call {
  readonly lab: SipLab;
  readonly caller: SipParty;
  readonly agent: SipParty;
}

async function connect(lab: SipLab, [callerKind, agentKind]: readonly [Kind, Kind]): Promise<Call> {
  const [caller, agent] = await lab.connect({ ...callerKind, hz: 450 }, { ...agentKind, hz: 550 });
  // With rtpengine 12.5, an agent who has answered with another event type is then offered that type.
  if (lab.media.needsOneEventType) await sleep(SETTLE_MS);
  return { lab, caller, agent };
}

async function connectAll(lab: SipLab): Promise<ReadonlyMap<string, Call>> {
  const calls = new Map<string, Call>();
  for (const [name, pair] of Object.entries(PAIRS)) calls.set(name, await connect(lab, pair));
  return calls;
}

/** Sends digits, and checks what call control detected and what the other party received. */
async function check(
  { lab, caller, agent }: Call,
  from: SipParty,
  keys: string,
  send: () => unknown,
): Promise<void> {
  const [kind, { rtp }] = from === caller ? ['trunk', agent] : ['seat', caller];
  const detected = lab.digitsOf(caller);
  const expected = [
    ...keys.split('').map((key) => `${kind} ${key}`),
    ...keys.split('').map((key) => `${key} as ${String(rtp.options.events ?? 'tone')}`),
  ];
  detected.length = rtp.digits.length = 0;
  await send();
  const seen = (): readonly string[] => [...detected, ...rtp.digits];
  await waitFor(`${keys} arrives`, () => seen().length >= expected.length || notYet(seen()));
  await sleep(SETTLE_MS);
  assert.ok(seen().join() === expected.join(), `${seen().join()} instead of ${expected.join()}`);
}

async function checkTransports(call: Call): Promise<void> {
  const { lab, caller, agent } = call;
  await lab.untilTalking(caller, agent);
  await check(call, caller, '4', () => caller.rtp.press('4'));
  await check(call, agent, '6', () => agent.rtp.press('6', agent.rtp.options.events));
  await check(call, agent, '7', () => agent.rtp.press('7'));
  await check(call, agent, '5', () => agent.info('dtmf-relay', 'Signal=5\r\nDuration=160\r\n'));
  await check(call, caller, '#', () => caller.info('dtmf', '11'));
  await lab.untilTalking(caller, agent);
}

async function pressEmergencyKey({ lab, caller }: Omit<Call, 'agent'>): Promise<void> {
  await caller.hears(MUSIC_HZ);
  await sleep(SETTLE_MS);
  const detected = lab.digitsOf(caller);
  caller.rtp.press('1');
  await waitFor(
    'the call is an emergency',
    () => lab.callOf(caller)?.queuePosition?.trigger ?? notYet(detected),
  );
  assert.equal(detected, ['trunk 1']);
}

async function transfer({ caller, agent }: Call, number: string): Promise<void> {
  await agent.hold();
  await caller.hears(MUSIC_HZ);
  await agent.refer(number);
}

spec('DTMF', { deadlineMs: 90_000 }, (it) => {
  it('is converted between two parties, also with a tap, after a takeover and after hold', async (t) => {
    const lab = await SipLab.open(t);
    const calls = await connectAll(lab);
    const { recorder } = lab.daemons;
    await forAll(calls, async (call) => {
      const session = lab.control.calls.sessions.get(lab.callOf(call.caller)?.callId ?? '');
      session?.taps.add('test', { destination: recorder.destination, announce: () => Promise.resolve() });
      await waitFor('the tap is attached', () => session?.state.tapStreams?.length === 2);
      await checkTransports(call);
      recorder.forget();
      await waitFor('the tap still copies both parties', () => {
        const heard = session?.state.tapStreams?.map(({ source }) => recorder.heard(source)).join();
        return heard === '450 Hz,550 Hz' || notYet(heard);
      });
    });
    await lab.takeOver();
    await forAll(calls, async (call) => {
      const { caller, agent } = call;
      const converted = `2 as ${String(agent.rtp.options.events ?? 'tone')}`;
      const isConverted = async (): Promise<boolean> => {
        caller.rtp.press('2');
        await sleep(SETTLE_MS);
        return agent.rtp.digits.includes(converted);
      };
      await waitFor('conversion resumes', isConverted, { deadlineMs: 15_000 });
      // SRTP calls are being rekeyed at the same time.
      await sleep(3 * SETTLE_MS);
      await checkTransports(call);
    });
    await forAll(calls, async (call) => {
      const { caller, agent } = call;
      await agent.hold();
      await caller.hears(MUSIC_HZ);
      await agent.offer('INVITE');
      await lab.move(caller);
      await caller.offer('INVITE');
      await checkTransports(call);
    });
  });

  it('by INFO is relayed after many digits in RTP, and on a recorded call', async (t) => {
    const lab = await SipLab.open(t);
    await forAll(await connectAll(lab), async (call) => {
      const { caller, agent } = call;
      const session = lab.control.calls.sessions.get(lab.callOf(caller)?.callId ?? '');
      const { destination } = lab.daemons.recorder;
      session?.taps.add('test', { destination, announce: () => Promise.resolve() });
      await waitFor('the tap is attached', () => session?.state.tapStreams?.length === 2);
      for (const party of [caller, agent]) {
        await lab.untilTalking(caller, agent);
        for (const key of '234567') {
          await check(call, party, key, () => party.rtp.press(key));
          await check(call, party, '*', () => party.info('dtmf', '*'));
        }
        await check(call, party, '67890', async () => {
          for (const key of '67890') await party.info('dtmf', key);
        });
        await check(call, party, '#', () => party.rtp.press('#'));
      }
      await lab.untilTalking(caller, agent);
    });
  });

  it('raises an emergency after a transfer to a queue', async (t) => {
    const lab = await SipLab.open(t);
    await forAll(await connectAll(lab), async (call) => {
      await transfer(call, '01065129315');
      await pressEmergencyKey(call);
    });
  });

  it('raises an emergency while the target of a transfer rings', async (t) => {
    const lab = await SipLab.open(t);
    const target = lab.takeExtension({ hz: 0 });
    lab.register(target);
    await forAll(await connectAll(lab), async (call) => {
      await transfer(call, target);
      await pressEmergencyKey(call);
    });
  });

  it('raises an emergency in a queue after a takeover', async (t) => {
    const lab = await SipLab.open(t);
    const callers = new Map<string, SipParty>();
    for (const [name, [kind]] of Object.entries(PAIRS)) {
      const caller = lab.callIn(await lab.openRtp({ ...kind, hz: 450 }));
      await caller.until(200);
      await caller.hears(MUSIC_HZ);
      callers.set(name, caller);
    }
    await lab.takeOver();
    await forAll(callers, (caller) => pressEmergencyKey({ lab, caller }));
  });

  it('by INFO counts once beside RTP, keeps its order, and needs no audio from its sender', async (t) => {
    const lab = await SipLab.open(t);
    const call = await connect(lab, [{ events: 101 }, { events: 101 }]);
    const { agent } = call;
    await check(call, agent, '9', async () => {
      agent.rtp.press('9');
      await waitFor('the event ends', () => call.caller.rtp.digits.length > 0);
      await agent.info('dtmf-relay', 'Signal=9\r\nDuration=100\r\n');
    });
    await check(call, agent, '1100*', async () => {
      for (const key of '1100*') await agent.info('dtmf', key);
    });

    const caller = lab.callIn(await lab.openRtp({ events: 101, hz: 450 }));
    await caller.until(200);
    const silent = await lab.offerTo(await lab.openRtp({ events: 101, hz: 550 }));
    silent.reply(200, [], silent.rtp.sdp());
    await silent.hears(450);
    await silent.info('dtmf', '5');
    assert.is((await caller.dialog.incoming('INFO')).body, 'Signal=5\r\nDuration=160\r\n');
  });
});
