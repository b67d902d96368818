import { adoptCall } from '../../../../../appliance/call-control/calls/model/adopt-call.js';
import { openCall } from '../../../../../appliance/call-control/calls/model/next-call-state.js';
import type { CallEvent, CallState } from '../../../../../appliance/call-control/calls/model/call-types.js';
import type { MediaPort } from '../../../../../appliance/call-control/ports/media-port.js';
import type { SignallingPort } from '../../../../../appliance/call-control/ports/signalling-port.js';
import { PromptFiles } from '../../../../../appliance/call-control/prompts/prompt-resolver.js';
import { RunningCall, type CallHouse } from '../../../../../appliance/call-control/calls/call-session.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { signallingErrors } from '../../../../../appliance/call-control/signalling/errors.js';
import { mediaErrors } from '../../../../../appliance/call-control/media/errors.js';
import { quietHouse, quietSignalling } from '../../../../support/fakes/fake-call-house.js';
import { assert, spec } from '../../../../support/spec.js';

/** A call whose relay and SIP write down what they are asked, and do what the test says. */
class Bench {
  readonly said: string[] = [];
  readonly closed: string[] = [];
  /** Where media was opened. */
  readonly homes = new Set<string | undefined>();
  /** Whether the relay was asked first of all, each time that it made an offer to a seat. */
  readonly urgent: (boolean | undefined)[] = [];
  /** States that live state, and with it the partner, has got. */
  readonly told: string[] = [];
  readonly clock = new FakeClock();
  readonly call: RunningCall;
  isRelayIll = false;
  /** Leg whose phone takes nothing new now. */
  busy: string | undefined;
  /** Its connection has gone with the node that it led to. */
  isPhoneAway = false;
  /** Its file is damaged. */
  damaged = '';
  /** Has hung up, and nobody was told. */
  isGhost = false;
  hasPartner = false;
  /** Nobody here speaks what the caller offers. */
  isForeign = false;
  fault: string | undefined;
  /** Whoever hears that the call is closed meets a fault of ours. */
  isEndRefused = false;

  readonly #note = (text: string): void => void this.said.push(text);

  /** Of whoever is called. */
  oldInviteUntilMs: number | undefined;
  /** What everybody was told last. */
  ours = '';
  /** What the relay says. */
  answer = 'answer';
  /** What the relay would offer the other party now. */
  offer = '';

  /** @param sdp of the caller */
  constructor(sdp = 'offer') {
    const note = this.#note;
    const relay = (text: string): Promise<string> => {
      note(text);
      return this.isRelayIll
        ? Promise.reject(mediaErrors.MEDIA_NO_ANSWER({ command: text, deadlineMs: 1500 }))
        : Promise.resolve(this.answer);
    };
    const media = this.#media(relay);
    const signalling: SignallingPort = {
      ...quietSignalling,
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
        return this.isPhoneAway || leg === this.busy
          ? Promise.reject(signallingErrors.SIGNALLING_REFUSED({ leg, status: 503 }))
          : relay('re-INVITE');
      },
      toldTo: () => this.ours,
    };
    const facts = {
      callId: 'c',
      sipCallId: 'i',
      home: 'a',
      mediaCallId: 'm',
      sdp,
      dialled: '1',
      party: { kind: 'trunk', trunkId: 'main', number: '1' },
      direction: 'inbound',
    } as const;
    this.call = new RunningCall(openCall(facts, this.clock.wallMs()), {
      media,
      signalling,
      house: this.#house(),
      prompts: new PromptFiles('/prompts', () => ['zh']),
      clock: this.clock,
      ringFirstMs: 3000,
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  #media(relay: (text: string) => Promise<string>): MediaPort {
    return {
      isHung: false,
      readSlownessMs: () => 0,
      adopt: () => undefined,
      unblock: (legs) => relay(`unblock ${legs.map(({ legTag }) => legTag).join(' ')}`).then(() => undefined),
      writeDown: () => Promise.resolve(),
      takeOver: () => Promise.resolve(),
      giveBack: () => Promise.resolve(true),
      findLost: () => Promise.resolve(),
      openAlone: ({ home }) => {
        this.homes.add(home);
        return relay('alone');
      },
      offerAlone: ({ home }) => {
        this.homes.add(home);
        return relay('offer alone');
      },
      answerAlone: () => relay('answer alone').then(() => undefined),
      offerFrom: ({ home, isEmergency, isReplacement }, _sdp, branch, profile) => {
        this.homes.add(home);
        this.urgent.push(isReplacement ?? isEmergency);
        return this.isForeign
          ? Promise.reject(mediaErrors.MEDIA_NO_CODEC({ offered: 'g729' }))
          : relay(`offer ${branch} ${profile}`);
      },
      joinTo: (_leg, _offered, other) => relay(`join ${other.legTag}`),
      renew: async (_leg, _sdp, other) => {
        const said = relay('renew');
        await other?.answerTo(this.offer);
        return said;
      },
      play: (leg, _others, { file }) =>
        file === this.damaged
          ? Promise.reject(mediaErrors.MEDIA_REFUSED({ command: 'playMedia', reason: file }))
          : relay(`play ${leg.legTag} ${file.replace(/^.*\//, '')}`).then(() => ({ lengthMs: 1000 })),
      stopPlaying: (leg) => relay(`stop ${leg.legTag}`).then(() => undefined),
      close: (id) => {
        this.closed.push(id);
        return relay('close').then(() => ({}));
      },
    };
  }

  #house(): CallHouse {
    return {
      ...quietHouse,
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
      hasPartnerForCalls: () => this.hasPartner,
      partyLost: (legId) => {
        this.#note(`lost ${legId}`);
      },
      keepPlace: () => {
        this.#note('place kept');
      },
      newMediaCallId: () => 'new',
      greeting: () => ['greeting.wav'],
      onState: ({ name }) => void this.told.push(name),
      onClosed: (_state: CallState, reason) => {
        this.#note(`closed ${reason}`);
        if (this.isEndRefused) throw new TypeError('a fault');
      },
    };
  }

  async do(event: CallEvent, afterMs = 0): Promise<string> {
    this.said.length = 0;
    this.call.apply(event);
    await this.clock.advance(afterMs);
    return this.said.join(', ');
  }
}

const sealed = (key: string): string =>
  `m=audio 4000 RTP/SAVP 8\r\na=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:${key}`;

const place = { departmentId: 'd', priority: 0, skills: [], arrivedWallMs: 0, trigger: undefined };
const queued: CallEvent = { kind: 'queued', place };
const offered: CallEvent = { kind: 'seatOffered', offerId: 'o', seatId: 's1' };

spec('a call at work', (it) => {
  it('greets who waits, then plays music, and says nothing to who is answered at once', async () => {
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

  it('says one thing after another to who waits, and leaves out what would be old by then', async () => {
    const bench = new Bench();
    await bench.do(queued, 400);
    bench.said.length = 0;
    bench.call.announce(['callbackOffer.wav'], 'wait');
    bench.call.announce(['position.wav'], 'skip');
    await bench.clock.advance(800);
    assert.is(bench.said.join(', '), '', 'the greeting is not over');
    await bench.clock.advance(1200);
    assert.is(bench.said.join(', '), 'play c-0 callbackOffer.wav, play c-0 hold.wav');
    bench.said.length = 0;
    bench.call.announce(['position.wav', 'number-1.wav'], 'skip');
    await bench.clock.advance(5000);
    const place = 'play c-0 position.wav, play c-0 number-1.wav, play c-0 hold.wav';
    assert.is(bench.said.join(', '), place);
  });

  it('leaves out what cannot be played, and does not leave him in silence', async () => {
    const bench = new Bench();
    bench.damaged = 'greeting.wav';
    bench.call.apply(queued);
    bench.call.announce(['callbackOffer.wav'], 'wait');
    await bench.clock.advance(10_000);
    assert.match(bench.said.join(', '), /200, play c-0 callbackOffer.wav, play c-0 hold.wav$/);
  });

  it('says what it has to say from the first moment behind the greeting', async () => {
    const bench = new Bench();
    bench.call.apply(queued);
    bench.call.announce(['callbackOffer.wav'], 'wait');
    await bench.clock.advance(10_000);
    const heard = 'play c-0 greeting.wav, play c-0 callbackOffer.wav, play c-0 hold.wav';
    assert.is(bench.said.join(', '), `enqueue, alone, 200, ${heard}`);
  });

  it('says nothing of a queue to who was answered meanwhile and is on hold', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.call.announce(['position.wav', 'number-1.wav'], 'skip');
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    const held: CallEvent = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'x', isHold: true };
    assert.is(await bench.do(held, 5000), 'play c-0 hold.wav');
  });

  it('plays its music again at a relay that was restarted, and nothing to who does not wait', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.said.length = 0;
    bench.call.playAgain();
    await bench.clock.advance(0);
    assert.is(bench.said.join(', '), 'play c-0 hold.wav');
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 1000);
    bench.said.length = 0;
    bench.call.playAgain();
    await bench.clock.advance(0);
    assert.is(bench.said.join(', '), '');
  });

  it('plays music again to who is on hold when the relay has forgotten the call', async () => {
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

  it('has its media at the service address that it came to, also when the relay has lost it', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 1000);
    await bench.do({ kind: 'mediaLost' }, 1000);
    assert.equal([...bench.homes], ['a']);
    assert.is(bench.call.state.mediaCallId, 'new', 'and by another name there');
  });

  it('lets a free seat ring before it answers and greets the caller', async () => {
    const bench = new Bench();
    await bench.do(queued);
    assert.is(await bench.do(offered, 2900), 'offer c-1 rtp, INVITE c-1, 180');
    assert.is(
      await bench.do({ kind: 'legRinging', legId: 'c-1' }, 10_000),
      'alone, 200, play c-0 greeting.wav, play c-0 hold.wav',
    );
  });

  it('goes on hearing the keys of who waits while it rings at a seat', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    assert.is(await bench.do(offered, 100), 'offer c-1 rtp, INVITE c-1, alone');
  });

  it('makes the offer again to a line that was heard before it answered, which may speak something else now', async () => {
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

  it('rings anew at who was dialled when its process died, who may still be busy with the ring before', async () => {
    const before = new Bench();
    before.call.apply({ kind: 'dialled', target: { kind: 'trunk', trunkIds: ['main'], number: '2' } });
    const bench = new Bench();
    bench.call.goOn(adoptCall(before.call.state, new Set(), bench.clock.wallMs()));
    await bench.do({ kind: 'callerBack', isAnswered: false });
    assert.equal([bench.said.at(-1), bench.oldInviteUntilMs], ['INVITE c-2', 6000]);
    const queue = new Bench();
    queue.call.goOn({ state: queue.call.state, effects: [] });
    await queue.do(queued);
    await queue.do(offered);
    assert.is(queue.oldInviteUntilMs, -Infinity, 'the queue has other seats');
  });

  it('plays its music again to who speaks another codec now', async () => {
    const bench = new Bench('m=audio 4000 RTP/AVP 8');
    bench.ours = 'm=audio 5000 RTP/AVP 8';
    await bench.do(queued, 10_000);
    bench.said.length = 0;
    bench.answer = 'm=audio 5000 RTP/AVP 8';
    await bench.call.renew('c-0', 'm=audio 4002 RTP/AVP 8', bench.ours);
    await bench.clock.advance(0);
    assert.is(bench.said.join(', '), 'renew', 'to another place it goes on');
    bench.answer = 'm=audio 5000 RTP/AVP 0';
    await bench.call.renew('c-0', 'm=audio 4002 RTP/AVP 0', bench.ours);
    await bench.clock.advance(0);
    assert.is(bench.said.join(', '), 'renew, renew, play c-0 hold.wav');
  });

  it('asks who offers anew just when he has answered to do so again, once both hear each other', async () => {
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

  it('has its media before ordinary calls have theirs from the moment that it is an emergency', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'emergencyRaised', trigger: 'word' });
    await bench.do({ ...offered, seatId: 's2' });
    assert.equal(bench.urgent, [false, true]);
  });

  it('refuses a caller whom the relay cannot answer', async () => {
    const bench = new Bench();
    bench.isRelayIll = true;
    assert.is(await bench.do(queued, 100), 'enqueue, alone, 503, close, closed refused');
  });

  it('answers an emergency that nobody has taken before its network gives it up', async () => {
    const bench = new Bench();
    const emergency = { kind: 'queued', place: { ...place, trigger: 'number 120' } } as const;
    assert.is(await bench.do(emergency, 44_000), 'enqueue, 180');
    assert.match(await bench.do({ kind: 'triggerNoted', triggerId: 't' }, 2000), /^alone, 200, play c-0 /);
  });

  it('answers an emergency as early that has rung at a node which died', async () => {
    const [before, bench] = [new Bench(), new Bench()];
    await before.do({ kind: 'queued', place: { ...place, trigger: 'number 120' } });
    await bench.clock.advance(30_000);
    bench.call.goOn(adoptCall(before.call.state, new Set(), bench.clock.wallMs()));
    assert.is(await bench.do({ kind: 'callerBack', isAnswered: false }, 14_000), 'enqueue, 180');
    assert.match(await bench.do({ kind: 'triggerNoted', triggerId: 't' }, 2000), /^alone, 200, play c-0 /);
  });

  it('refuses an emergency at once that offers no codec of ours, so that its carrier can offer another', async () => {
    const bench = new Bench();
    bench.isForeign = true;
    const urgent: CallEvent = { kind: 'queued', place: { ...place, trigger: 'number 120' } };
    assert.is(await bench.do(urgent), 'enqueue, 180');
    assert.is(await bench.do(offered), '488, end c-1, close, closed refused');
  });

  it('sends an emergency to the partner that no seat can take without a relay', async () => {
    const urgent: CallEvent = { kind: 'queued', place: { ...place, trigger: 'number 120' } };
    const ring = async (sdp: string, hasPartner = true): Promise<string> => {
      const bench = new Bench(sdp);
      Object.assign(bench, { isRelayIll: true, hasPartner });
      await bench.do(urgent);
      return bench.do(offered);
    };
    assert.is(await ring(sealed('k')), 'offer c-1 rtp, sent elsewhere');
    assert.is(await ring(sealed('k'), false), 'offer c-1 rtp', 'it waits until the relay is back');
    assert.is(await ring('m=audio 4000 RTP/AVP 8'), 'offer c-1 rtp, INVITE c-1', 'both speak the same');
  });

  it('does not ring for a seat that was withdrawn while the relay made its offer', async () => {
    const bench = new Bench();
    await bench.do(queued);
    bench.call.apply(offered);
    const said = await bench.do({ kind: 'offerWithdrawn', offerId: 'o', seatId: 's1' });
    assert.is(said, 'end c-1, offer c-1 rtp');
  });

  it('lets who calls a closed department hear so to the end', async () => {
    const bench = new Bench();
    assert.match(
      await bench.do({ kind: 'departmentClosed' }, 900),
      /^alone, (200, play|play c-0 closed.wav, 200)/,
    );
    assert.is(await bench.do({ kind: 'legRinging', legId: 'x' }, 200), 'end c-0, close, closed closed');
  });

  it('stops the farewell when its caller has hung up', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    assert.is(await bench.do({ kind: 'waitedTooLong' }), 'play c-0 maxWait.wav');
    assert.is(await bench.do({ kind: 'legEnded', legId: 'c-0' }), 'end c-0, close, closed maxWait');
  });

  it('that meets a fault of ours is ended, and nothing is thrown at who told it', async () => {
    const bench = new Bench();
    bench.fault = 'a fault';
    assert.is(await bench.do(queued), 'end c-0, closed internalError, close');
    assert.is(bench.call.state.name, 'ended');
  });

  it('lets two talk on while an emergency seat rings, which gets media of its own until it has the call', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    const urgent = { kind: 'queue', place: { ...place, trigger: 'hot key' } } as const;
    const raised: CallEvent = { kind: 'transferAsked', legId: 'c-1', isReferred: false, to: urgent };
    assert.is(await bench.do(raised, 100), 'enqueue');
    const second: CallEvent = { kind: 'seatOffered', offerId: 'p', seatId: 's2' };
    assert.is(await bench.do(second, 100), 'offer alone, INVITE c-2');
    await bench.do({ kind: 'legAnswered', legId: 'c-2', sdp: 'x' });
    const said = await bench.do({ kind: 'offerGranted', offerId: 'p', seatId: 's2' }, 100);
    assert.is(said, 'offer c-2 rtp, re-INVITE, join c-2, end c-1, close');
    assert.equal(bench.closed, ['m-c-2']);
  });

  it('leaves nothing at the relay of a seat that has declined', async () => {
    const bench = await talkSealed();
    const to = { kind: 'queue', place: { ...place, trigger: 'hot key' } } as const;
    await bench.do({ kind: 'transferAsked', legId: 'c-1', isReferred: false, to });
    await bench.do({ kind: 'seatOffered', offerId: 'p', seatId: 's2' }, 100);
    await bench.do({ kind: 'legFailed', legId: 'c-2', status: 603 }, 100);
    assert.equal(bench.closed, ['m-c-2']);
  });

  it('that has gone to the partner says nothing more, whatever was under way', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered);
    assert.equal(bench.call.letGo(), ['c-0', 'c-1']);
    bench.told.length = 0;
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' }, 100);
    assert.equal(bench.told, []);
  });

  /** A call in which the seat alone encrypts. */
  async function talkSealed(sdp?: string): Promise<Bench> {
    const bench = new Bench(sdp);
    await bench.do(queued, 1000);
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: sealed('theirs') });
    await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    bench.said.length = 0;
    return bench;
  }

  it('gives fresh keys, from a call at the relay of their own, to the party that alone encrypts', async () => {
    const bench = await talkSealed();
    await bench.call.rekey('fresh');
    assert.is(bench.said.join(', '), 'offer c-1 srtp, re-INVITE, join c-1, re-INVITE, close');
    assert.is(bench.call.state.mediaCallId, 'fresh');
    assert.equal(bench.urgent, [false, true], 'the relay is asked for them before what others have ordered');
  });

  it('gives fresh keys later when the relay does not answer', async () => {
    const bench = await talkSealed();
    bench.isRelayIll = true;
    await bench.call.rekey('fresh');
    assert.is(bench.call.state.mediaCallId, 'm');
    bench.isRelayIll = false;
    await bench.clock.advance(2000);
    assert.not.ok(['m', 'fresh'].includes(bench.call.state.mediaCallId));
  });

  it('gives fresh keys to both when the relay has one of its own with each', async () => {
    const bench = await talkSealed(sealed('his'));
    bench.ours = sealed('ours');
    await bench.call.rekey('fresh');
    const [first, second] = ['offer alone, re-INVITE, answer alone', 'offer c-1 srtp, re-INVITE, join c-1'];
    assert.is(bench.said.join(', '), `${first}, ${second}, close`);
    assert.equal([bench.call.state.mediaCallId, bench.closed], ['fresh', ['m']]);
  });

  it("leaves two alone who have each other's key", async () => {
    const bench = await talkSealed(sealed('his'));
    bench.ours = sealed('theirs==|2^31');
    await bench.call.rekey('fresh');
    assert.equal(bench.said, []);
  });

  it('gives fresh keys to who is on hold when both are to be heard again', async () => {
    const bench = await talkSealed();
    const held = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'm=audio 4000 RTP/SAVP 8' } as const;
    await bench.do({ ...held, isHold: true }, 10);
    bench.said.length = 0;
    await bench.call.rekey('fresh');
    assert.equal(bench.said, []);
    assert.is(bench.call.state.miscountedId, 'm', 'whoever goes on with the call knows that they are due');
    assert.is(await bench.do({ ...held, isHold: false }, 100), 'stop c-0');
    await bench.clock.advance(100);
    assert.is(bench.call.state.mediaCallId, 'fresh');
  });

  it("tells who has another's key of a new one, and nothing else", async () => {
    const bench = await talkSealed(sealed('his'));
    bench.ours = sealed('his');
    bench.offer = sealed('his');
    await bench.call.renew('c-0', 'm=audio 5000 RTP/SAVP 8', '');
    assert.is(bench.said.join(', '), 'renew');
    bench.offer = sealed('another');
    await bench.call.renew('c-0', 'm=audio 6000 RTP/SAVP 8', '');
    assert.is(bench.said.slice(1).join(', '), 'renew, re-INVITE');
  });

  it('gives both other media when the one cannot take the new key of the other', async () => {
    const bench = await talkSealed(sealed('his'));
    Object.assign(bench, { ours: sealed('his'), offer: sealed('another'), busy: 'c-1' });
    assert.is(await bench.call.renew('c-0', 'm=audio 5000 RTP/SAVP 8', ''), 'answer');
    assert.is(bench.call.state.mediaCallId, 'm');
    bench.busy = undefined;
    await bench.clock.advance(1000);
    assert.is(bench.call.state.mediaCallId, 'new');
  });

  it('offers a seat the media that the call has by now, when the relay has lost what it was offered', async () => {
    const bench = new Bench();
    await bench.do(queued);
    await bench.do(offered, 10);
    await bench.do({ kind: 'mediaLost' }, 10);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    const said = await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100);
    assert.is(said, 'offer c-1 rtp, re-INVITE, join c-1, 200, close');
  });

  it('is not offered to one seat after the other at once while the relay hangs', async () => {
    const bench = new Bench();
    await bench.do(queued, 1000);
    bench.isRelayIll = true;
    await bench.do(offered, 400);
    assert.equal(Object.keys(bench.call.state.ringing), ['c-1']);
    await bench.clock.advance(200);
    assert.equal(bench.call.state.ringing, {});
  });

  for (const isAnswered of [false, true])
    it(`gives new media to a caller whom ${isAnswered ? 'an answer' : 'an offer'} has put at another port of a relay that forgot him`, async () => {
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

  it('lets both be heard at a relay that remembers who was silenced', async () => {
    const bench = await talkSealed();
    const held = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'x' } as const;
    await bench.do({ ...held, isHold: true }, 10);
    await bench.do({ ...held, isHold: false }, 10);
    bench.said.length = 0;
    bench.call.playAgain();
    await bench.clock.advance(10);
    assert.is(bench.said.join(', '), 'unblock c-0 c-1');
  });

  it('keeps what it has when fresh keys cannot be had', async () => {
    const bench = await talkSealed();
    bench.isRelayIll = true;
    await bench.call.rekey('fresh');
    assert.is(bench.call.state.mediaCallId, 'm');
    assert.is(bench.said.at(-1), 'close');
  });

  it('whose caller is heard and reached no more does not wait for ever', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.isPhoneAway = true;
    assert.not.match(await bench.do({ kind: 'mediaLost' }, 60_000), /lost/);
    bench.said.length = 0;
    await bench.clock.advance(100_000);
    assert.is(bench.said.join(', '), 'lost c-0, close');
    assert.equal(bench.closed, ['new'], 'what he was offered in vain');
  });

  it('whose caller has hung up unnoticed is over when he is asked', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.isGhost = true;
    assert.match(await bench.do({ kind: 'mediaLost' }, 1000), /closed abandoned/);
  });

  it('that was answered without the relay tells the caller of it when somebody takes him', async () => {
    const bench = new Bench();
    bench.call.answeredWithoutRelay();
    await bench.do({ kind: 'queued', place: { ...place, trigger: 'number' } });
    await bench.do({ kind: 'callerAnswered' });
    await bench.do(offered);
    await bench.do({ kind: 'legAnswered', legId: 'c-1', sdp: 'x' });
    assert.is(
      await bench.do({ kind: 'offerGranted', offerId: 'o', seatId: 's1' }, 100),
      'join c-1, re-INVITE',
    );
    assert.is(bench.call.state.name, 'talking');
  });

  it('asks nobody again who is in another call by now', async () => {
    const bench = await talkSealed();
    bench.isPhoneAway = true;
    void bench.call.tellPlace('c-1');
    await bench.do({ kind: 'legGiven', legId: 'c-1' }, 100);
    bench.isPhoneAway = false;
    await bench.clock.advance(10_000);
    assert.not.match(bench.said.join(', '), /re-INVITE/);
  });

  it('that is over ends nothing else when somebody who hears of it meets a fault', async () => {
    const bench = new Bench();
    await bench.do(queued, 10_000);
    bench.isEndRefused = true;
    assert.match(await bench.do({ kind: 'legEnded', legId: 'c-0' }, 1000), /closed abandoned/);
  });

  it('asks a phone again whose connection has died, until it has a new one', async () => {
    const bench = await talkSealed();
    bench.isPhoneAway = true;
    await bench.call.rekey('fresh');
    await bench.clock.advance(30_000);
    assert.is(bench.call.state.mediaCallId, 'm');
    bench.isPhoneAway = false;
    await bench.clock.advance(2000);
    assert.is(bench.call.state.mediaCallId, 'fresh');
    const { length } = bench.said;
    await bench.clock.advance(10_000);
    assert.is(bench.said.length, length);
  });

  it('leaves the call its media when the other party takes his new place only at the second time', async () => {
    const bench = await talkSealed();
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

  it('leaves nothing at the relay when the call ends while fresh keys are made', async () => {
    const bench = await talkSealed();
    const done = bench.call.rekey('fresh');
    for (let turn = 0; turn < 3; turn += 1) await Promise.resolve();
    bench.call.apply({ kind: 'legEnded', legId: 'c-0' });
    await done;
    await bench.clock.advance(0);
    assert.equal([...bench.closed].sort(), ['fresh', 'm']);
  });
});
