/**
 * Conferences and call monitoring with a real SIP engine, rtpengine and mixer process on loopback. Each party sends its
 * own tone, and every check reads the RTP that the parties receive.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import type { MonitorMode } from '#cluster/contracts/call-control-conference.js';
import type { PhoneCommand, PhoneOutcome } from '#cluster/contracts/phone-control.js';
import { gatewayOf, only } from '#test/support/media-lab/codec-gateway.js';
import { describeTones, levelOf, samplesOf } from '#test/support/media-lab/heard-tones.js';
import { LocalMixer } from '#test/support/media-lab/local-mixer.js';
import { MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const [CALLER, AGENT, GUEST, SUPERVISOR] = [450, 700, 1100, 1900];
const WAIT = { deadlineMs: 20_000 };

type Media = Omit<RtpPartyOptions, 'hz'>;
const PLAIN: Media = { events: 101 };
const SECURE: Media = { events: 101, isSecure: true };

/** Waits until each party hears exactly these tones, in one stream. */
async function untilHeard(what: string, ...expected: (readonly [SipParty, ...number[]])[]): Promise<void> {
  const wanted = expected.map(([, ...tones]) => tones.join('+')).join(', ');
  const check = async (): Promise<unknown> => {
    for (const [{ rtp }] of expected) rtp.audio = [];
    await sleep(300);
    const heard = expected.map(([{ rtp }]) => describeTones(rtp.audio ?? [])).join(', ');
    return heard === wanted || notYet(heard);
  };
  await waitFor(`${what}: ${wanted}`, check, WAIT);
}

class Scene {
  readonly lab: SipLab;
  readonly mixer: LocalMixer;
  readonly caller: SipParty;
  readonly agent: SipParty;
  readonly #seat: string;

  constructor(lab: SipLab, mixer: LocalMixer, [caller, agent]: readonly [SipParty, SipParty]) {
    this.lab = lab;
    this.mixer = mixer;
    this.caller = caller;
    this.agent = agent;
    // Audio may flow a moment before the call counts as connected.
    const party = (this.state.other ?? this.state.joining?.leg)?.party;
    this.#seat = party?.kind === 'seat' ? party.seatId : '';
  }

  static async open(t: TestContext, caller = PLAIN, agent = PLAIN): Promise<Scene> {
    const mixer = await LocalMixer.start(t);
    const lab = await SipLab.open(t, { mixer: mixer.access });
    return new Scene(lab, mixer, await lab.connect({ ...caller, hz: CALLER }, { ...agent, hz: AGENT }));
  }

  get state(): CallState {
    return this.lab.callOf(this.caller) as CallState;
  }

  /** Adds a clinician, or an external number, and waits until it rings. */
  async ring(media: Media, external?: string): Promise<SipParty> {
    const options = { ...media, hz: GUEST };
    const number = external ?? this.lab.takeExtension(options);
    if (external === undefined) this.lab.register(number);
    await this.lab.control.conferenceCommands.addGuest({ call: this.state.callId, seat: this.#seat, number });
    return this.lab.ringsAt(number, await this.lab.openRtp(options));
  }

  async add(media = PLAIN, external?: string): Promise<SipParty> {
    const guest = await this.ring(media, external);
    guest.reply(200);
    await this.untilConference('conference', guest);
    return guest;
  }

  async monitor(mode: MonitorMode): Promise<void> {
    const params = {
      call: this.state.callId,
      agentSeat: this.#seat,
      seat: 'seat-8009',
      mode,
      account: 'wang',
    };
    await this.lab.control.conferenceCommands.monitorCall(params);
  }

  async operate(command: PhoneCommand, outcome: PhoneOutcome = 'done'): Promise<void> {
    assert.is(await this.lab.control.phones.command(this.#seat, { kind: 'phone', command }), outcome);
  }

  untilConference(what: string, guest: SipParty): Promise<void> {
    return untilHeard(what, [this.caller, AGENT, GUEST], [this.agent, CALLER, GUEST], [guest, CALLER, AGENT]);
  }

  untilDirect(what: string): Promise<void> {
    return untilHeard(what, [this.caller, AGENT], [this.agent, CALLER]);
  }

  async record(): Promise<void> {
    await waitFor('the call is connected', () => this.state.name === 'talking', WAIT);
    this.lab.control.recording.command(this.#seat, 'record');
    await waitFor(
      'recording',
      () => this.state.recording?.state === 'recording' || notYet(this.state.recording),
      WAIT,
    );
  }

  /** Waits until the recorder gets both parties, and these tones from the mixer. */
  async untilRecorded(guests: string): Promise<void> {
    const { recorder } = this.lab.daemons;
    const check = async (): Promise<unknown> => {
      recorder.forget();
      await sleep(200);
      const { tapStreams = [], conference } = this.state;
      const taps = tapStreams.flatMap(({ name, source }) => (name === 'recorder' ? source : []));
      const heard = [...taps, conference?.recordingSource].map((source) =>
        describeTones([recorder.newestFrom(source) ?? []].flat()),
      );
      return heard.join() === [CALLER, AGENT, guests].join() || notYet(heard);
    };
    await waitFor('the recorder hears everyone', check, WAIT);
  }
}

function hangUp(party: SipParty): Promise<unknown> {
  return party.dialog.exchange('BYE', 200);
}

async function untilHungUp(party: SipParty): Promise<void> {
  await waitFor('BYE', () => party.received.some(({ method }) => method === 'BYE'), WAIT);
}

const PAIRS: Readonly<Record<string, readonly [caller: Media, agent: Media, guest: Media]>> = {
  'plain RTP': [PLAIN, PLAIN, PLAIN],
  'an SRTP agent and guest': [PLAIN, SECURE, SECURE],
  'SRTP throughout': [SECURE, SECURE, SECURE],
  'PCMU and other event types': [{ codec: 'PCMU' }, { events: 96 }, { codec: 'PCMU', events: 101 }],
};

spec('a conference', { deadlineMs: 150_000 }, (it) => {
  for (const [name, [callerMedia, agentMedia, guestMedia]] of Object.entries(PAIRS))
    it(`survives hold, new ports, a dead mixer and a takeover with ${name}`, async (t) => {
      const scene = await Scene.open(t, callerMedia, agentMedia);
      const { lab, mixer, caller, agent } = scene;
      const guest = await scene.add(guestMedia);
      await scene.record();
      await scene.untilConference('after the recording notice', guest);
      await scene.untilRecorded(String(GUEST));

      await agent.hold();
      await untilHeard('hold', [caller, MUSIC_HZ], [agent], [guest]);
      await agent.offer('INVITE');
      await scene.untilConference('resumed', guest);

      for (const party of [caller, agent, guest]) {
        await lab.move(party);
        await party.offer('INVITE');
        await scene.untilConference(`new port for ${String(party.rtp.options.hz)}`, guest);
      }

      await mixer.kill();
      await scene.untilDirect('mixer killed');
      assert.is(lab.control.conferences.alarms[0]?.code, 'mixerUnreachable');
      mixer.run();
      await scene.untilConference('mixer restarted', guest);

      await mixer.kill();
      mixer.run();
      await lab.takeOver();
      await scene.untilConference('taken over', guest);
      await scene.untilRecorded(String(GUEST));

      await hangUp(guest);
      await scene.untilDirect('guest left');
      await scene.untilRecorded('');
      assert.not.ok(lab.daemons.relay.hasFailed, lab.daemons.relay.outputTail);
    });

  for (const codec of ['9 G722/8000', '111 opus/48000/2'])
    it(`mixes and records parties that use ${codec}`, async (t) => {
      const mixer = await LocalMixer.start(t);
      const lab = await SipLab.open(t, { mixer: mixer.access });
      const answer = async (party: SipParty, name: string): Promise<void> => {
        const gateway = gatewayOf(lab, name);
        const offer = await gateway.offer(only(party.invite?.body ?? '', codec));
        const sdp = await gateway.answer(party.accept(offer));
        assert.not.match(sdp, /PCMA/);
        party.reply(200, [], sdp);
      };
      const gateway = gatewayOf(lab, 'caller');
      const rtp = await lab.openRtp({ ...PLAIN, hz: CALLER });
      const caller = lab.callIn(rtp, undefined, only(await gateway.offer(rtp.sdp()), codec));
      await caller.until(200, gateway.answer);
      const agent = await lab.offerTo(await lab.openRtp({ ...PLAIN, hz: AGENT }));
      await answer(agent, 'agent');
      await lab.untilTalking(caller, agent);
      const scene = new Scene(lab, mixer, [caller, agent]);
      await scene.record();
      const guest = await scene.ring(PLAIN);
      await answer(guest, 'guest');
      await scene.untilConference('conference', guest);
      await scene.untilRecorded(String(GUEST));
      await mixer.kill();
      await scene.untilDirect('mixer killed');
      await scene.untilRecorded('');
      mixer.run();
      await scene.untilConference('mixer restarted', guest);
    });

  it('bypasses a stalled mixer, and a missing one after a takeover, without a re-INVITE', async (t) => {
    const scene = await Scene.open(t);
    const guest = await scene.add(PLAIN, '13900012345');
    scene.mixer.setStalled(true);
    await scene.untilDirect('mixer stalled');
    scene.mixer.setStalled(false);
    await scene.untilConference('mixer resumed', guest);
    const killed = scene.mixer.kill();
    await Promise.all([scene.lab.takeOver(), killed]);
    await scene.untilDirect('taken over without a mixer');
    assert.equal([scene.caller.sdps.length, scene.agent.sdps.length], [1, 1]);
  });

  it('continues after rtpengine has lost all sessions, and ends with the caller', async (t) => {
    const scene = await Scene.open(t);
    const guest = await scene.add();
    await scene.lab.daemons.relay.restartEmpty();
    await scene.untilConference('rebuilt', guest);
    await hangUp(scene.caller);
    await untilHungUp(guest);
    await waitFor('no session is left', async () => (await scene.lab.media.sessions()).own.length === 0);
  });

  it('leaves the caller with the clinician when the agent hangs up', async (t) => {
    const scene = await Scene.open(t);
    const guest = await scene.add(SECURE);
    await hangUp(scene.agent);
    await untilHeard('handed over', [scene.caller, GUEST], [guest, CALLER]);
    await hangUp(guest);
    await untilHungUp(scene.caller);
  });

  it('survives hold from the workspace, which refuses a consultation', async (t) => {
    const scene = await Scene.open(t, PLAIN, SECURE);
    const { caller, agent } = scene;
    const { callId } = scene.state;
    const guest = await scene.add();
    await scene.operate({ action: 'hold', callId });
    await untilHeard('hold', [caller, MUSIC_HZ], [agent], [guest]);
    await scene.operate({ action: 'resume', callId });
    await scene.untilConference('resumed', guest);
    await scene.operate({ action: 'consult', callId, to: { number: '8008' } }, 'inConference');
    await scene.untilConference('still', guest);
  });

  it('keeps its guest when the agent transfers the call', async (t) => {
    const scene = await Scene.open(t);
    const { lab, caller } = scene;
    const guest = await scene.add();
    lab.register('8008');
    await scene.agent.refer('8008');
    const next = await lab.ringsAt('8008', await lab.openRtp({ ...PLAIN, hz: SUPERVISOR }));
    await untilHeard('ringing', [caller, MUSIC_HZ], [guest]);
    next.reply(200);
    await untilHeard(
      'transferred',
      [caller, GUEST, SUPERVISOR],
      [next, CALLER, GUEST],
      [guest, CALLER, SUPERVISOR],
    );
  });
});

spec('a supervisor', { deadlineMs: 150_000 }, (it) => {
  it('is heard by no party, by the agent only, or by both, and a whisper is not recorded', async (t) => {
    const scene = await Scene.open(t, PLAIN, SECURE);
    const { lab, caller, agent } = scene;
    await scene.record();
    await scene.untilDirect('recording');
    const { rtp } = caller;
    // `untilHeard` replaces the list, so keep the earlier ones.
    const lists: Buffer[][] = [[]];
    Object.defineProperty(rtp, 'audio', {
      get: () => lists.at(-1),
      set: (list: Buffer[]) => {
        lists.push(list);
      },
    });
    lab.register('8009');
    await scene.monitor('listen');
    const supervisor = await lab.ringsAt('8009', await lab.openRtp({ ...PLAIN, hz: SUPERVISOR }));
    supervisor.reply(200);
    const hearsBoth = [supervisor, CALLER, AGENT] as const;
    await untilHeard('listen', [caller, AGENT], [agent, CALLER], hearsBoth);
    assert.is(scene.state.mixing, undefined, 'listening leaves the audio path alone');

    await scene.monitor('whisper');
    await untilHeard('whisper', [caller, AGENT], [agent, CALLER, SUPERVISOR], hearsBoth);
    await scene.untilRecorded('');
    await scene.mixer.kill();
    await scene.untilDirect('mixer killed');
    scene.mixer.run();
    await untilHeard('whisper again', [caller, AGENT], [agent, CALLER, SUPERVISOR], hearsBoth);
    const levels = lists.flat().map((packet) => levelOf(samplesOf(packet), SUPERVISOR));
    assert.ok(
      levels.length > 50 && Math.max(...levels) < 500,
      `the caller heard level ${String(Math.max(...levels))}`,
    );

    await scene.monitor('barge');
    await untilHeard('barge', [caller, AGENT, SUPERVISOR], [agent, CALLER, SUPERVISOR], hearsBoth);
    await scene.untilRecorded(String(SUPERVISOR));
    await scene.monitor('listen');
    await untilHeard('listen again', [caller, AGENT], [agent, CALLER], hearsBoth);

    lab.register('8008');
    await agent.refer('8008');
    (await lab.ringsAt('8008', await lab.openRtp({ ...PLAIN, hz: GUEST }))).reply(200);
    await untilHungUp(supervisor);
    await caller.hears(GUEST);
  });
});
