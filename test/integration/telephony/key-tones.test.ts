/** A gateway offers telephone events, but sends its keys as tones. Real SIP engine and rtpengine; sox makes the tones. */
import { setTimeout as sleep } from 'node:timers/promises';
import { AGENT, collect, flowOf } from '#test/support/flow-builder.js';
import { MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, IVR_NUMBER, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec } from '#test/support/spec.js';
import { babble } from '#test/support/speech/sounds.js';
import { soxTones } from '#test/support/speech/sox-tones.js';
import { notYet, waitFor } from '#test/support/wait.js';

const GATEWAYS: Readonly<Record<string, RtpPartyOptions>> = {
  PCMA: { hz: 450, events: 101 },
  PCMU: { hz: 450, events: 96, codec: 'PCMU' },
  SRTP: { hz: 450, events: 101, isSecure: true },
};
const SEAT = { hz: 550, events: 101 };
/** Long enough for a repeated report of a key to arrive. */
const SETTLE_MS = 600;
/** An SRTP call gets new keys and a new session after a takeover. */
const REKEY_MS = 2000;

const flow = flowOf(collect('number', 'number'), AGENT);

async function callAll(lab: SipLab, number?: string): Promise<ReadonlyMap<string, SipParty>> {
  const callers = new Map<string, SipParty>();
  for (const [name, gateway] of Object.entries(GATEWAYS)) {
    const caller = lab.callIn(await lab.openRtp(gateway), number);
    await caller.until(200);
    await caller.hears(MUSIC_HZ);
    callers.set(name, caller);
  }
  return callers;
}

/** Sends audio, and waits until it has been sent. */
async function say({ rtp }: SipParty, audio: Buffer): Promise<void> {
  rtp.say(audio);
  await waitFor('the audio has been sent', () => !rtp.isSpeaking, { intervalMs: 5 });
}

/** Checks that exactly these keys count in the call that `caller` placed. */
async function expectKeys(lab: SipLab, caller: SipParty, keys: string, send: () => unknown): Promise<void> {
  const detected = lab.digitsOf(caller);
  const read = (): string => detected.join('').replaceAll('trunk ', '');
  detected.length = 0;
  await send();
  await waitFor(`${keys} counts`, () => read().length >= keys.length || notYet(read()));
  await sleep(SETTLE_MS);
  assert.ok(read() === keys, `${read()} instead of ${keys}`);
}

async function raiseEmergency(lab: SipLab, caller: SipParty): Promise<void> {
  await caller.hears(MUSIC_HZ);
  await sleep(SETTLE_MS);
  await expectKeys(lab, caller, '1', () => say(caller, soxTones('1')));
  assert.is(lab.callOf(caller)?.queuePosition?.trigger, 'key 1');
}

spec('keys as tones from a party that has negotiated events', { deadlineMs: 90_000 }, (it) => {
  it('raise an emergency in a queue, also while a seat rings', async (t) => {
    const lab = await SipLab.open(t);
    const callers = await callAll(lab);
    await lab.offerTo(await lab.openRtp(SEAT));
    await forAll(callers, (caller) => raiseEmergency(lab, caller));
  });

  it('count once in the IVR: short, long, quiet, repeated, and beside an event or INFO', async (t) => {
    const lab = await SipLab.open(t, { flow });
    const tones = {
      '2233': soxTones('2233', { toneMs: 40, pauseMs: 50 }),
      '4': soxTones('4', { toneMs: 1500 }),
      '50': soxTones('50', { dbm0: -36 }),
    };
    const [leak, six] = [soxTones('7', { toneMs: 60, pauseMs: 0 }), soxTones('6')];
    await forAll(await callAll(lab, IVR_NUMBER), async (caller) => {
      for (const [keys, audio] of Object.entries(tones))
        await expectKeys(lab, caller, keys, () => say(caller, audio));
      await expectKeys(lab, caller, '77', async () => {
        for (let press = 0; press < 2; press += 1) {
          await say(caller, leak);
          caller.rtp.press('7');
        }
      });
      await expectKeys(lab, caller, '6', async () => {
        await say(caller, six);
        await caller.info('dtmf', '6');
      });
      await expectKeys(lab, caller, '8', () => caller.rtp.press('8'));
      await expectKeys(lab, caller, '', () => say(caller, babble(2000)));
    });
  });

  it('raise an emergency after a takeover', async (t) => {
    const lab = await SipLab.open(t);
    const callers = await callAll(lab);
    await lab.takeOver();
    await sleep(REKEY_MS);
    await forAll(callers, (caller) => raiseEmergency(lab, caller));
  });

  for (const target of ['a queue', 'a phone that rings'])
    it(`reach the agent as tones, and raise an emergency after a transfer to ${target}`, async (t) => {
      const lab = await SipLab.open(t);
      const number = target === 'a queue' ? '01065129315' : lab.takeExtension(SEAT);
      if (target !== 'a queue') lab.register(number);
      const calls = new Map<string, readonly [SipParty, SipParty]>();
      for (const [name, gateway] of Object.entries(GATEWAYS))
        calls.set(name, await lab.connect(gateway, SEAT));
      await forAll(calls, async ([caller, agent]) => {
        await say(caller, soxTones('5'));
        await sleep(SETTLE_MS);
        assert.equal(agent.rtp.digits, ['5 as tone']);
        await agent.hold();
        await caller.hears(MUSIC_HZ);
        await agent.refer(number);
        await raiseEmergency(lab, caller);
      });
    });

  it('decline the recording of an outgoing call', async (t) => {
    const lab = await SipLab.open(t);
    const nine = soxTones('9');
    for (const gateway of [{ hz: 450, events: 101 }, { hz: 450 }]) {
      const [phone, callee] = await lab.dialOut(SEAT, gateway);
      callee.reply(200);
      await phone.until(200);
      await lab.untilTalking(phone, callee);
      const party = lab.callOf(phone)?.caller.party;
      await lab.control.phones.command(party?.kind === 'seat' ? party.seatId : '', { kind: 'record' });
      await callee.hears(MUSIC_HZ);
      // Both parties are blocked while the notice plays; the time for an answer follows it.
      await lab.untilTalking(phone, callee);
      await expectKeys(lab, phone, '9', () => say(callee, nine));
      assert.is(lab.callOf(phone)?.recording?.consent?.answer, 'declined');
    }
  });
});
