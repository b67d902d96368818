/** Speech hears waiting and connected callers through a real rtpengine, and its taps disturb no call. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { LEVEL_MODEL } from '#appliance/speech/engines/voice-models.js';
import { EchoFilter } from '#appliance/speech/model/clean-text.js';
import { SpeechService } from '#appliance/speech/speech-service.js';
import { openLog } from '#cluster/base/log.js';
import type { Utterance } from '#cluster/contracts/speech.js';
import { LabClock, MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, MAIN_NUMBER, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { babble, withPauses } from '#test/support/speech/sounds.js';
import { notYet, waitFor } from '#test/support/wait.js';

const CALLERS: Readonly<Record<string, RtpPartyOptions>> = {
  'PCMA with events': { hz: 450, events: 101 },
  'PCMU with tones': { hz: 450, codec: 'PCMU' },
  SRTP: { hz: 450, events: 96, isSecure: true },
};
/** Long enough for a repeated report of a digit to arrive. */
const SETTLE_MS = 600;

interface Scene {
  readonly lab: SipLab;
  /** Has a party of the caller's call speak, and returns the utterance that call control publishes. */
  readonly hear: (caller: SipParty, party?: SipParty, ms?: number) => Promise<Utterance>;
}

async function openScene(t: TestContext): Promise<Scene> {
  const clock = new LabClock();
  const service = new SpeechService({
    processId: 'test',
    engine: 'local',
    model: 'test',
    open: () => Promise.resolve({ concurrency: 1, recognise: () => Promise.resolve({ text: '你好' }) }),
    prove: () => Promise.resolve(),
    voiceModel: LEVEL_MODEL,
    echoes: new EchoFilter(() => undefined),
    clock,
    log: openLog({ name: 'speech', level: 'silent' }),
  });
  await service.check();
  const rtp = createSocket('udp4', (packet, { address, port }) =>
    service.streams.receive(packet, address, port),
  );
  await once(rtp.bind(0, '127.0.0.1'), 'listening');
  t.defer(() => {
    rtp.close();
    clock.stop();
  });
  const lab = await SipLab.open(t, {
    speech: {
      isEnabled: () => true,
      destination: { address: '127.0.0.1', port: rtp.address().port },
      sync: async (params) => service.handlers.sync(params),
      listen: async (params) => (await service.handlers.listen(params)) as never,
    },
  });
  const hear: Scene['hear'] = async (caller, party = caller, ms = 1000) => {
    const heard: Utterance[] = [];
    lab.control.events.on('utterance', ({ call, utterance }) => {
      if (call.sipCallId === caller.dialog.callId) heard.push(utterance);
    });
    await waitFor('the tap is attached', () => (lab.callOf(caller)?.tapStreams?.length ?? 0) > 0);
    party.rtp.say(withPauses(babble(ms)));
    return waitFor('the utterance is published', () => heard[0] ?? notYet(lab.callOf(caller)?.tapStreams));
  };
  return { lab, hear };
}

async function checkDigit(lab: SipLab, caller: SipParty): Promise<void> {
  const digits = lab.digitsOf(caller);
  digits.length = 0;
  caller.rtp.press('7');
  await waitFor('the digit is detected', () => digits.length > 0);
  await sleep(SETTLE_MS);
  assert.equal(digits, ['trunk 7']);
}

spec('the taps of speech recognition', { deadlineMs: 120_000 }, (it) => {
  it('hear a queued caller, also after a takeover, and leave the music and DTMF intact', async (t) => {
    const { lab, hear } = await openScene(t);
    const callers = new Map<string, SipParty>();
    for (const [name, options] of Object.entries(CALLERS))
      callers.set(name, lab.callIn(await lab.openRtp(options)));
    const check = async (caller: SipParty): Promise<void> => {
      const { text, speaker, priority } = await hear(caller);
      assert.equal([text, speaker, priority], ['你好', 'caller', 'waiting']);
      await checkDigit(lab, caller);
      await caller.hears(MUSIC_HZ);
    };
    await forAll(callers, async (caller) => {
      await caller.until(200);
      await check(caller);
    });
    await lab.takeOver();
    await forAll(callers, check);
  });

  for (const [name, options] of Object.entries(CALLERS))
    it(`follow a caller with ${name} through two offers into a conversation and back`, async (t) => {
      const { lab, hear } = await openScene(t);
      const caller = lab.callIn(await lab.openRtp(options));
      await caller.until(200);
      const duringOffer = hear(caller, caller, 3000);
      await sleep(1000);
      const declining = await lab.offerTo(await lab.openRtp({ hz: 650, events: 101 }));
      const { startWallMs, endWallMs } = await duringOffer;
      assert.ok(endWallMs - startWallMs > 2500, 'the offer does not cut the utterance');
      declining.reply(603, [], '');
      const agent = await lab.offerTo(await lab.openRtp({ hz: 550, events: 101, isSecure: name !== 'SRTP' }));
      assert.is((await hear(caller)).priority, 'waiting');
      await checkDigit(lab, caller);
      agent.reply(200);
      await lab.untilTalking(caller, agent);
      await waitFor('both parties are tapped', () => lab.callOf(caller)?.tapStreams?.length === 2);
      assert.is((await hear(caller)).priority, 'caller');
      assert.is((await hear(caller, agent)).speaker, 'agent');
      await lab.untilTalking(caller, agent);
      await agent.hold();
      await caller.hears(MUSIC_HZ);
      await agent.refer(MAIN_NUMBER);
      await waitFor('the caller is queued again', () => lab.callOf(caller)?.queuePosition);
      assert.is((await hear(caller)).priority, 'waiting');
      await checkDigit(lab, caller);
    });
});
