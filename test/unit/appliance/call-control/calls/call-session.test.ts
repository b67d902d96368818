import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import type { MediaPort } from '#appliance/call-control/ports/media-port.js';
import type { SignallingPort } from '#appliance/call-control/ports/signalling-port.js';
import { PromptResolver } from '#appliance/call-control/prompts/prompt-resolver.js';
import type { CallServices } from '#appliance/call-control/calls/call-services.js';
import { CallSession } from '#appliance/call-control/calls/call-session.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { signallingErrors } from '#appliance/call-control/signalling/errors.js';
import { mediaErrors } from '#appliance/call-control/media/errors.js';
import {
  noopServices,
  noopSignalling,
  noopMixing,
  noopTaps,
} from '#test/support/fakes/fake-call-services.js';
import { assert, spec } from '#test/support/spec.js';

/** A call session with scripted media and SIP fakes that record their commands. */
class Bench {
  readonly recorded: string[] = [];
  readonly closed: string[] = [];
  /** The home node IDs for which media was opened. */
  readonly homeNodeIds = new Set<string | undefined>();
  /** Whether each offer to a seat had raised priority. */
  readonly urgent: (boolean | undefined)[] = [];
  /** The states published to live state, and thus to the partner. */
  readonly reported: string[] = [];
  readonly clock = new FakeClock();
  readonly call: CallSession;
  isRelayUnhealthy = false;
  /** A leg whose phone currently rejects re-INVITEs. */
  busy: string | undefined;
  /** Whether the phone's connection was lost with a failed node. */
  isPhoneUnreachable = false;
  /** A file that cannot be played. */
  damaged = '';
  /** Whether the party has hung up unnoticed. */
  isGhost = false;
  hasPartner = false;
  /** Whether the caller offers no supported codec. */
  isForeign = false;
  fault: string | undefined;
  /** Whether the `onClosed` listener throws. */
  isEndRefused = false;

  readonly #note = (text: string): void => void this.recorded.push(text);

  /** The value passed with the last outgoing INVITE. */
  oldInviteUntilMs: number | undefined;
  /** The SDP last sent to every leg. */
  ours = '';
  /** The SDP that rtpengine returns. */
  answer = 'answer';
  /** The offer that rtpengine would now make to the other party. */
  offer = '';

  /** A leg that rtpengine's session lacks. */
  unknownLegId: string | undefined;

  /** @param sdp The caller's offer. */
  constructor(sdp = 'offer') {
    const note = this.#note;
    const relay = (text: string): Promise<string> => {
      note(text);
      return this.isRelayUnhealthy
        ? Promise.reject(mediaErrors.MEDIA_TIMEOUT({ command: text, deadlineMs: 1500 }))
        : Promise.resolve(this.answer);
    };
    const media = this.#media(relay);
    const signalling: SignallingPort = {
      ...noopSignalling,
      ringBack: () => {
        note('180');
      },
      answer: () => {
        note('200');
        return Promise.resolve(true);
      },
      refuse: (_legId, status) => {
        note(String(status));
      },
      sendElsewhere: () => {
        note('sent elsewhere');
      },
      call: ({ legId, oldInviteUntilMs = -Infinity }) => {
        this.oldInviteUntilMs = oldInviteUntilMs;
        note(`INVITE ${legId}`);
      },
      end: (legId) => {
        note(`end ${legId}`);
      },
      renegotiate: (leg) => {
        if (this.isGhost) return Promise.reject(signallingErrors.SIGNALLING_GONE({ leg }));
        return this.isPhoneUnreachable || leg === this.busy
          ? Promise.reject(signallingErrors.SIGNALLING_REFUSED({ leg, status: 503 }))
          : relay('re-INVITE');
      },
      lastSentSdp: () => this.ours,
    };
    const attributes = {
      callId: 'c',
      sipCallId: 'i',
      homeNodeId: 'a',
      mediaCallId: 'm',
      sdp,
      dialled: '1',
      party: { kind: 'trunk', trunkId: 'main', number: '1' },
      direction: 'inbound',
    } as const;
    this.call = new CallSession(openCall(attributes, this.clock.wallMs()), {
      media,
      signalling,
      services: this.#services(),
      prompts: new PromptResolver('/prompts', () => ['zh']),
      clock: this.clock,
      ringFirstMs: 3000,
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  #media(relay: (text: string) => Promise<string>): MediaPort {
    return {
      taps: noopTaps,
      ...noopMixing,
      isHung: false,
      readSlownessMs: () => 0,
      adopt: () => undefined,
      playDtmf: () => Promise.resolve(),
      unblock: (legs) => relay(`unblock ${legs.map(({ legTag }) => legTag).join(' ')}`).then(() => undefined),
      persistCall: () => Promise.resolve(),
      takeOver: () => Promise.resolve(),
      giveBack: () => Promise.resolve(true),
      findLost: () => Promise.resolve(),
      receivesAt: async (_id, ports) => [...ports].every(([legTag]) => legTag !== this.unknownLegId),
      openAlone: ({ homeNodeId }) => {
        this.homeNodeIds.add(homeNodeId);
        return relay('alone');
      },
      offerAlone: ({ homeNodeId }) => {
        this.homeNodeIds.add(homeNodeId);
        return relay('offer alone');
      },
      answerAlone: () => relay('answer alone').then(() => undefined),
      offerFrom: ({ homeNodeId, isEmergency, isReplacement }, _sdp, branch, profile) => {
        this.homeNodeIds.add(homeNodeId);
        this.urgent.push(isReplacement ?? isEmergency);
        return this.isForeign
          ? Promise.reject(mediaErrors.MEDIA_NO_CODEC({ offered: 'g729' }))
          : relay(`offer ${branch} ${profile}`);
      },
      joinTo: (_leg, _offered, other) => relay(`join ${other.legTag}`),
      renew: async (_leg, _sdp, other) => {
        const recorded = relay('renew');
        await other?.answerTo(this.offer);
        return recorded;
      },
      play: (leg, _others, { file }) =>
        file === this.damaged
          ? Promise.reject(mediaErrors.MEDIA_REFUSED({ command: 'playMedia', reason: file }))
          : relay(`play ${leg.legTag} ${String(file).replace(/^.*\//, '')}`).then(() => ({ lengthMs: 1000 })),
      stopPlaying: (leg) => relay(`stop ${leg.legTag}`).then(() => undefined),
      close: (id) => {
        this.closed.push(id);
        return relay('close').then(() => ({}));
      },
    };
  }

  #services(): CallServices {
    return {
      ...noopServices,
      findRoute: () => ({
        devices: [['sip:8001@a']],
        from: { number: '1', name: undefined },
        headers: {},
        credentials: undefined,
        localAddress: undefined,
        ringMs: 1000,
        media: 'rtp',
      }),
      enqueue: () => {
        if (this.fault !== undefined) throw new TypeError(this.fault);
        this.#note('enqueue');
      },
      leaveQueue: () => {
        if (this.fault !== undefined) throw new TypeError(this.fault);
      },
      mainDepartment: () => 'reception',
      hasPartnerForCalls: () => this.hasPartner,
      partyLost: (legId) => {
        this.#note(`lost ${legId}`);
      },
      requestCallback: () => {
        this.#note('place kept');
      },
      newMediaCallId: () => 'new',
      greeting: () => ['greeting.wav'],
      onState: ({ name }) => void this.reported.push(name),
      onClosed: (_state: CallState, reason) => {
        this.#note(`closed ${reason}`);
        if (this.isEndRefused) throw new TypeError('a fault');
      },
    };
  }

  async do(event: CallEvent, afterMs = 0): Promise<string> {
    this.recorded.length = 0;
    this.call.apply(event);
    await this.clock.advance(afterMs);
    return this.recorded.join(', ');
  }
}

const srtpSdp = (key: string): string =>
  `m=audio 4000 RTP/SAVP 8\r\na=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:${key}`;

const queuePosition = { departmentId: 'd', priority: 0, skills: [], arrivedWallMs: 0, trigger: undefined };
const queued: CallEvent = { kind: 'queued', queuePosition };
const offered: CallEvent = { kind: 'seatOffered', offerId: 'o', seatId: 's1' };

spec('call session', (it) => {
  it('plays the greeting and then music on hold, but nothing to a caller who is connected immediately', async () => {
    const bench = new Bench();
    assert.is(
      await bench.do(queued, 10_000),
      'enqueue, alone, 200, play c-0 greeting.wav, play c-0 hold.wav',
    );
    const quick = new Bench();
    await quick.do(queued);
    await quick.do(offered);
    await quick.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    assert.is(await quick.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 10_000), 'join c-1, 200');
    assert.is(quick.call.state.name, 'talking');
  });

  it('plays announcements in sequence and skips those that would be stale', async () => {
    const bench = new Bench();
    await bench.do(queued, 400);
    bench.recorded.length = 0;
    bench.call.announce(['callbackOffer.wav'], 'wait');
    bench.call.announce(['position.wav'], 'skip');
    await bench.clock.advance(800);
    assert.is(bench.recorded.join(', '), '', 'the greeting is still playing');
    await bench.clock.advance(1200);
    assert.is(bench.recorded.join(', '), 'play c-0 callbackOffer.wav, play c-0 hold.wav');
    bench.recorded.length = 0;
    bench.call.announce(['position.wav', 'number-1.wav'], 'skip');
    await bench.clock.advance(5000);
    const queuePosition = 'play c-0 position.wav, play c-0 number-1.wav, play c-0 hold.wav';
    assert.is(bench.recorded.join(', '), queuePosition);
  });

  it('skips a file that cannot be played and continues with the next', async () => {
    const bench = new Bench();
    bench.damaged = 'greeting.wav';
    bench.call.apply(queued);
    bench.call.announce(['callbackOffer.wav'], 'wait');
    await bench.clock.advance(10_000);
    assert.match(bench.recorded.join(', '), /200, play c-0 callbackOffer.wav, play c-0 hold.wav$/);
  });

  it('plays an early announcement after the greeting', async () => {
    const bench = new Bench();
    bench.call.apply(queued);
    bench.call.announce(['callbackOffer.wav'], 'wait');
    await bench.clock.advance(10_000);
    const heard = 'play c-0 greeting.wav, play c-0 callbackOffer.wav, play c-0 hold.wav';
    assert.is(bench.recorded.join(', '), `enqueue, alone, 200, ${heard}`);
  });

  it('plays no queue announcement to a caller who has since been connected and put on hold', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.call.announce(['position.wav', 'number-1.wav'], 'skip');
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    const held: CallEvent = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'x', isHold: true };
    assert.is(await bench.do(held, 5000), 'play c-0 hold.wav');
  });

  it('restarts music on hold after an rtpengine restart, but not for a connected call', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.recorded.length = 0;
    bench.call.restorePlayback();
    await bench.clock.advance(0);
    assert.is(bench.recorded.join(', '), 'play c-0 hold.wav');
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 1000);
    bench.recorded.length = 0;
    bench.call.restorePlayback();
    await bench.clock.advance(0);
    assert.is(bench.recorded.join(', '), '');
  });

  it('restarts music for a held party after rtpengine has lost the call', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 1000);
    assert.ok(
      (await bench.do({ kind: 'legRenegotiated', legId: 'c-1', sdp: 'x', isHold: true }, 1000)).endsWith(
        'play c-0 hold.wav',
      ),
    );
    assert.ok((await bench.do({ kind: 'mediaLost' }, 1000)).endsWith('play c-0 hold.wav'));
  });

  it("keeps the media on the call's service address when it is rebuilt", async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 1000);
    await bench.do({ kind: 'mediaLost' }, 1000);
    assert.equal([...bench.homeNodeIds], ['a']);
    assert.is(bench.call.state.mediaCallId, 'new', 'the rebuilt session has a new ID');
  });

  it('lets a free seat ring before answering and greeting the caller', async () => {
    const bench = new Bench();
    await bench.do(queued);
    assert.is(await bench.do(offered, 2900), 'offer c-1 rtp, INVITE c-1, 180');
    assert.is(
      await bench.do({ kind: 'legRinging', legId: 'c-1' }, 10_000),
      'alone, 200, play c-0 greeting.wav, play c-0 hold.wav',
    );
  });

  it("keeps detecting the caller's DTMF while a seat rings", async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    assert.is(await bench.do(offered, 100), 'offer c-1 rtp, INVITE c-1, alone');
  });

  it('repeats the offer for a leg that sent early media, because its codec may have changed', async () => {
    const bench = new Bench();
    bench.call.apply({ kind: 'dialled', target: { kind: 'trunk', trunkIds: ['main'], number: '2' } });
    await bench.clock.advance(0);
    const early = { status: 183, sdp: 'x' } as const;
    assert.is(await bench.do({ kind: 'legRinging', legId: 'c-1', early }), 'join c-1, 180');
    assert.is(
      await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'y' }),
      'offer c-1 rtp, join c-1, 200',
    );
  });

  it('rings a dialled target again after adoption and allows for its stale INVITE', async () => {
    const before = new Bench();
    before.call.apply({ kind: 'dialled', target: { kind: 'trunk', trunkIds: ['main'], number: '2' } });
    const bench = new Bench();
    bench.call.resume(adoptCall(before.call.state, new Set(), bench.clock.wallMs()));
    await bench.do({ kind: 'callerBack', isAnswered: false });
    assert.equal([bench.recorded.at(-1), bench.oldInviteUntilMs], ['INVITE c-2', 6000]);
    const queue = new Bench();
    queue.call.resume({ state: queue.call.state, effects: [] });
    await queue.do(queued);
    await queue.do(offered);
    assert.is(queue.oldInviteUntilMs, -Infinity, 'a queue call has other seats');
  });

  it('restarts music on hold when the caller changes codec', async () => {
    const bench = new Bench('m=audio 4000 RTP/AVP 8');
    bench.ours = 'm=audio 5000 RTP/AVP 8';
    await bench.do(queued, 10_000);
    bench.recorded.length = 0;
    bench.answer = 'm=audio 5000 RTP/AVP 8';
    await bench.call.renew('c-0', 'm=audio 4002 RTP/AVP 8', bench.ours);
    await bench.clock.advance(0);
    assert.is(bench.recorded.join(', '), 'renew', 'playback continues when only the port changes');
    bench.answer = 'm=audio 5000 RTP/AVP 0';
    await bench.call.renew('c-0', 'm=audio 4002 RTP/AVP 0', bench.ours);
    await bench.clock.advance(0);
    assert.is(bench.recorded.join(', '), 'renew, renew, play c-0 hold.wav');
  });

  it('defers a re-INVITE until the answered leg is bridged', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered, 10);
    bench.call.apply({ kind: 'legAnswered', legId: 'c-1', sdp: 'm=audio 4000 RTP/AVP 8 0' });
    const renew = () => bench.call.renew('c-1', 'm=audio 4000 RTP/AVP 0', 'm=audio 5000 RTP/AVP 8');
    assert.is(await renew(), undefined);
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 10);
    assert.is(await renew(), 'answer');
  });

  it('does not answer an emergency before a person does', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered, 1000);
    assert.is(await bench.do({ kind: 'emergencyRaised', trigger: 'word' }, 10_000), '');
    assert.is(await bench.do({ kind: 'emergencyUndone' }, 1000), '180');
  });

  it('gives its rtpengine commands priority once it becomes an emergency', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'emergencyRaised', trigger: 'word' });
    await bench.do({ ...offered, seatId: 's2' });
    assert.equal(bench.urgent, [false, true]);
  });

  it('rejects the caller when rtpengine cannot answer', async () => {
    const bench = new Bench();
    bench.isRelayUnhealthy = true;
    assert.is(await bench.do(queued, 100), 'enqueue, alone, 503, close, closed refused');
  });

  it('rejects an emergency without a supported codec immediately, so that the carrier can offer another', async () => {
    const bench = new Bench();
    bench.isForeign = true;
    const urgent: CallEvent = { kind: 'queued', queuePosition: { ...queuePosition, trigger: 'number 120' } };
    assert.is(await bench.do(urgent), 'enqueue, 180');
    assert.is(await bench.do(offered), '488, end c-1, close, closed refused');
  });

  it('sends an emergency to the partner when no seat can take it without rtpengine', async () => {
    const urgent: CallEvent = { kind: 'queued', queuePosition: { ...queuePosition, trigger: 'number 120' } };
    const ring = async (sdp: string, hasPartner = true): Promise<string> => {
      const bench = new Bench(sdp);
      Object.assign(bench, { isRelayUnhealthy: true, hasPartner });
      await bench.do(urgent);
      return bench.do(offered);
    };
    assert.is(await ring(srtpSdp('k')), 'offer c-1 rtp, sent elsewhere');
    assert.is(
      await ring(srtpSdp('k'), false),
      'offer c-1 rtp',
      'without a partner the call waits for rtpengine',
    );
    assert.is(
      await ring('m=audio 4000 RTP/AVP 8'),
      'offer c-1 rtp, INVITE c-1',
      'matching RTP profiles allow direct media',
    );
  });

  it('does not ring a seat that was withdrawn while rtpengine prepared its offer', async () => {
    const bench = new Bench();
    await bench.do(queued);
    bench.call.apply(offered);
    const recorded = await bench.do({ kind: 'offerWithdrawn', offerId: 'o', seatId: 's1' });
    assert.is(recorded, 'end c-1, offer c-1 rtp');
  });

  it('plays the closed announcement to the end before hanging up', async () => {
    const bench = new Bench();
    assert.match(
      await bench.do({ kind: 'departmentClosed' }, 900),
      /^alone, (200, play|play c-0 closed.wav, 200)/,
    );
    assert.is(await bench.do({ kind: 'legRinging', legId: 'x' }, 200), 'end c-0, close, closed closed');
  });

  it('stops the closing announcement when the caller hangs up', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    assert.is(await bench.do({ kind: 'callbackRequested' }), 'place kept, play c-0 callback.wav');
    assert.is(
      await bench.do({ kind: 'legEnded', legId: 'c-0', by: 'party' }),
      'end c-0, close, closed callback',
    );
  });

  it('ends the call on an internal error without throwing', async () => {
    const bench = new Bench();
    bench.fault = 'a fault';
    assert.is(await bench.do(queued), 'end c-0, closed internalError, close');
    assert.is(bench.call.state.name, 'ended');
  });

  it('keeps both parties connected while an emergency seat rings in a separate session', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    const urgent = { kind: 'queue', queuePosition: { ...queuePosition, trigger: 'hot key' } } as const;
    const raised: CallEvent = { kind: 'transferRequested', legId: 'c-1', isReferred: false, to: urgent };
    assert.is(await bench.do(raised, 100), 'enqueue');
    const second: CallEvent = { kind: 'seatOffered', offerId: 'p', seatId: 's2' };
    assert.is(await bench.do(second, 100), 'offer alone, INVITE c-2');
    await bench.do({ kind: 'legAnswered', legId: 'c-2', sdp: 'x' });
    const recorded = await bench.do({ kind: 'offerGranted', offerId: 'p', seatId: 's2' }, 100);
    assert.is(recorded, 'offer c-2 rtp, re-INVITE, join c-2, end c-1, close');
    assert.equal(bench.closed, ['m-c-2']);
  });

  it('closes the separate session of a seat that declines', async () => {
    const bench = await connectWithSrtp();
    const to = { kind: 'queue', queuePosition: { ...queuePosition, trigger: 'hot key' } } as const;
    await bench.do({ kind: 'transferRequested', legId: 'c-1', isReferred: false, to });
    await bench.do({ kind: 'seatOffered', offerId: 'p', seatId: 's2' }, 100);
    await bench.do({ kind: 'legFailed', legId: 'c-2', status: 603 }, 100);
    assert.equal(bench.closed, ['m-c-2']);
  });

  it('publishes nothing after the call has been handed off', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    assert.equal(bench.call.handOff(), ['c-0', 'c-1']);
    bench.reported.length = 0;
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' }, 100);
    assert.equal(bench.reported, []);
  });

  /** Connects a call in which the seat uses SRTP. */
  async function connectWithSrtp(sdp?: string): Promise<Bench> {
    const bench = new Bench(sdp);
    await bench.do(queued, 1000);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: srtpSdp('theirs') });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    bench.recorded.length = 0;
    return bench;
  }

  it('rekeys the only SRTP party in a new rtpengine session', async () => {
    const bench = await connectWithSrtp();
    await bench.call.rekey('fresh');
    assert.is(bench.recorded.join(', '), 'offer c-1 srtp, re-INVITE, join c-1, re-INVITE, close');
    assert.is(bench.call.state.mediaCallId, 'fresh');
    assert.equal(bench.urgent, [false, true], 'the rekey has priority over other rtpengine commands');
  });

  it('retries a rekey when rtpengine does not respond', async () => {
    const bench = await connectWithSrtp();
    bench.isRelayUnhealthy = true;
    await bench.call.rekey('fresh');
    assert.is(bench.call.state.mediaCallId, 'm');
    bench.isRelayUnhealthy = false;
    await bench.clock.advance(2000);
    assert.not.ok(['m', 'fresh'].includes(bench.call.state.mediaCallId));
  });

  it('rekeys both parties when both use SRTP', async () => {
    const bench = await connectWithSrtp(srtpSdp('his'));
    bench.ours = srtpSdp('ours');
    await bench.call.rekey('fresh');
    const [first, second] = ['offer alone, re-INVITE, answer alone', 'offer c-1 srtp, re-INVITE, join c-1'];
    assert.is(bench.recorded.join(', '), `${first}, ${second}, close`);
    assert.equal([bench.call.state.mediaCallId, bench.closed], ['fresh', ['m']]);
  });

  for (const [ptime, minutes] of [
    [20, 10],
    [10, 5],
  ] as const)
    it(`renews the keys after ${String(minutes)} minutes on hold with packets of ${String(ptime)} ms`, async () => {
      const bench = await connectWithSrtp();
      const sdp = `${srtpSdp('theirs')}\r\na=ptime:${String(ptime)}`;
      const held = { kind: 'legRenegotiated', legId: 'c-1', sdp } as const;
      for (const isHold of [true, false, true]) await bench.do({ ...held, isHold }, minutes * 60_000 - 1000);
      assert.is(bench.call.state.mediaCallId, 'm', 'two shorter holds do not add up');
      await bench.clock.advance(2000);
      assert.is(bench.call.state.mediaCallId, 'new');
    });

  it('defers the rekey of a held call until it is resumed', async () => {
    const bench = await connectWithSrtp();
    const held = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'm=audio 4000 RTP/SAVP 8' } as const;
    await bench.do({ ...held, isHold: true }, 10);
    bench.recorded.length = 0;
    await bench.call.rekey('fresh');
    assert.equal(bench.recorded, []);
    assert.is(bench.call.state.rekeyDueMediaCallId, 'm', 'the pending rekey is recorded for a takeover');
    assert.is(await bench.do({ ...held, isHold: false }, 100), 'stop c-0');
    await bench.clock.advance(100);
    assert.is(bench.call.state.mediaCallId, 'fresh');
  });

  it('sends the peer a re-INVITE only when rtpengine has another SRTP key for it', async () => {
    const bench = await connectWithSrtp(srtpSdp('his'));
    bench.ours = srtpSdp('his');
    bench.offer = srtpSdp('his');
    await bench.call.renew('c-0', 'm=audio 5000 RTP/SAVP 8', '');
    assert.is(bench.recorded.join(', '), 'renew');
    Object.assign(bench, { offer: srtpSdp('another'), answer: srtpSdp('theirs') });
    await bench.call.renew('c-0', 'm=audio 6000 RTP/SAVP 8', '');
    assert.is(bench.recorded.slice(1).join(', '), 'renew, re-INVITE');
  });

  it('rebuilds the media when an SRTP peer answers from another port', async () => {
    const bench = await connectWithSrtp(srtpSdp('his'));
    const answer = srtpSdp('theirs').replace('4000', '4002');
    Object.assign(bench, { ours: srtpSdp('his'), offer: srtpSdp('another'), answer });
    await bench.call.renew('c-0', 'm=audio 5000 RTP/SAVP 8', '');
    await bench.clock.advance(100);
    assert.is(bench.call.state.mediaCallId, 'new');
  });

  it('rebuilds the media when the peer does not accept the new key', async () => {
    const bench = await connectWithSrtp(srtpSdp('his'));
    Object.assign(bench, { ours: srtpSdp('his'), offer: srtpSdp('another'), busy: 'c-1' });
    assert.is(await bench.call.renew('c-0', 'm=audio 5000 RTP/SAVP 8', ''), 'answer');
    assert.is(bench.call.state.mediaCallId, 'm');
    bench.busy = undefined;
    await bench.clock.advance(1000);
    assert.is(bench.call.state.mediaCallId, 'new');
  });

  it('offers an answering seat the current session when rtpengine has lost the original one', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered, 10);
    await bench.do({ kind: 'mediaLost' }, 10);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    const recorded = await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    assert.is(recorded, 'offer c-1 rtp, re-INVITE, join c-1, 200, close');
  });

  it('pauses before trying the next seat while rtpengine is hung', async () => {
    const bench = new Bench();
    await bench.do(queued, 1000);
    bench.isRelayUnhealthy = true;
    await bench.do(offered, 400);
    assert.equal(Object.keys(bench.call.state.ringing), ['c-1']);
    await bench.clock.advance(200);
    assert.equal(bench.call.state.ringing, {});
  });

  for (const isAnswered of [false, true])
    it(`rebuilds the media when ${isAnswered ? 'an answer' : 'an offer'} recreated the caller on another port after an rtpengine restart`, async () => {
      const bench = new Bench();
      bench.ours = bench.answer = 'm=audio 30000 RTP/AVP 8';
      await bench.do(queued, 1000);
      if (isAnswered) await bench.do(offered, 10);
      assert.is(bench.call.state.mediaCallId, 'm');
      bench.answer = 'm=audio 31000 RTP/AVP 8';
      await bench.do(isAnswered ? { kind: 'legAnswered', legId: 'c-1', sdp: 'x' } : offered, 10);
      if (isAnswered) await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
      assert.is(bench.call.state.mediaCallId, 'new');
    });

  it('rebuilds the media if a restored session lacks the agent, and only then', async () => {
    const bench = await connectWithSrtp();
    bench.ours = 'c=IN IP4 10.77.0.11\r\nm=audio 30000 RTP/AVP 8';
    for (const unknownLegId of [undefined, 'c-1']) {
      bench.unknownLegId = unknownLegId;
      bench.call.restorePlayback();
      await bench.clock.advance(2000);
      assert.is(bench.call.state.mediaCallId, unknownLegId === undefined ? 'm' : 'new');
    }
  });

  it('unblocks both legs after rtpengine has restored an old media block', async () => {
    const bench = await connectWithSrtp();
    const held = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'x' } as const;
    await bench.do({ ...held, isHold: true }, 10);
    await bench.do({ ...held, isHold: false }, 10);
    bench.recorded.length = 0;
    bench.call.restorePlayback();
    await bench.clock.advance(10);
    assert.is(bench.recorded.join(', '), 'unblock c-0 c-1');
  });

  it('keeps the existing session when a rekey fails', async () => {
    const bench = await connectWithSrtp();
    bench.isRelayUnhealthy = true;
    await bench.call.rekey('fresh');
    assert.is(bench.call.state.mediaCallId, 'm');
    assert.is(bench.recorded.at(-1), 'close');
  });

  it('gives up on a waiting caller who is unreachable and sends no media', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.isPhoneUnreachable = true;
    assert.not.match(await bench.do({ kind: 'mediaLost' }, 60_000), /lost/);
    bench.recorded.length = 0;
    await bench.clock.advance(100_000);
    assert.is(bench.recorded.join(', '), 'lost c-0, close');
    assert.equal(bench.closed, ['new'], 'the unused new session is closed');
  });

  it('ends the call when a re-INVITE shows that the caller has hung up', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.isGhost = true;
    assert.match(await bench.do({ kind: 'mediaLost' }, 1000), /closed abandoned/);
  });

  it('sends a re-INVITE on bridging to a caller who was answered without rtpengine', async () => {
    const bench = new Bench();
    bench.call.answeredWithoutRelay();
    await bench.do({ kind: 'queued', queuePosition: { ...queuePosition, trigger: 'number' } });
    await bench.do({ kind: 'callerAnswered' });
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    assert.is(
      await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100),
      'join c-1, re-INVITE',
    );
    assert.is(bench.call.state.name, 'talking');
  });

  it('stops retrying a re-INVITE for a leg that has moved to another call', async () => {
    const bench = await connectWithSrtp();
    bench.isPhoneUnreachable = true;
    void bench.call.refreshContact('c-1');
    await bench.do({ kind: 'legGiven', legId: 'c-1' }, 100);
    bench.isPhoneUnreachable = false;
    await bench.clock.advance(10_000);
    assert.not.match(bench.recorded.join(', '), /re-INVITE/);
  });

  it('contains an error that a close listener throws', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.isEndRefused = true;
    assert.match(await bench.do({ kind: 'legEnded', legId: 'c-0', by: 'party' }, 1000), /closed abandoned/);
  });

  it('retries a rekey until the phone has reconnected', async () => {
    const bench = await connectWithSrtp();
    bench.isPhoneUnreachable = true;
    await bench.call.rekey('fresh');
    await bench.clock.advance(30_000);
    assert.is(bench.call.state.mediaCallId, 'm');
    bench.isPhoneUnreachable = false;
    await bench.clock.advance(2000);
    assert.is(bench.call.state.mediaCallId, 'fresh');
    const { length } = bench.recorded;
    await bench.clock.advance(10_000);
    assert.is(bench.recorded.length, length);
  });

  it('keeps the new session when the peer accepts its re-INVITE only on a retry', async () => {
    const bench = await connectWithSrtp();
    bench.busy = 'c-0';
    const done = bench.call.rekey('fresh');
    await bench.clock.advance(5000);
    bench.busy = undefined;
    await bench.clock.advance(2000);
    await done;
    await bench.clock.advance(200_000);
    assert.is(bench.call.state.mediaCallId, 'fresh');
    assert.equal(bench.closed, ['m']);
  });

  it('closes both sessions when the call ends during a rekey', async () => {
    const bench = await connectWithSrtp();
    const done = bench.call.rekey('fresh');
    for (let turn = 0; turn < 3; turn += 1) await Promise.resolve();
    bench.call.apply({ kind: 'legEnded', legId: 'c-0', by: 'party' });
    await done;
    await bench.clock.advance(0);
    assert.equal([...bench.closed].sort(), ['fresh', 'm']);
  });
});
