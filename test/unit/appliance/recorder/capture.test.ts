import { RecordingCheck } from '#appliance/call-control/recording/recording-check.js';
import { AudioBuffer } from '#appliance/recorder/capture/audio-buffer.js';
import { RtpBatch } from '#appliance/recorder/capture/rtp-batch.js';
import { TICK_MS } from '#appliance/recorder/capture/start-ticks.js';
import { findRtpAudio } from '#cluster/base/rtp-packet.js';
import { MIRROR_CONTRACT, type MirrorContract } from '#appliance/recorder/mirror/mirror-contract.js';
import { MirrorSender } from '#appliance/recorder/mirror/mirror-sender.js';
import { FakeClock } from '#cluster/base/clock.js';
import { encodeALaw, findTone, toneFrame } from '#cluster/base/tone.js';
import { createClient, implement, type ParamsOf } from '#cluster/base/contract.js';
import { openLog } from '#cluster/base/log.js';
import type { RecordedCall, RecorderContract } from '#cluster/contracts/recorder.js';
import { coveredMsOf, findMissingParties, stitchParts } from '#cluster/recording/timeline.js';
import { rtpDatagram } from '#test/support/recording/rtp-datagram.js';
import {
  isOpus,
  listen,
  simulateRecorder,
  type MemoryPart,
  type SimulatedRecorder,
} from '#test/support/recording/simulated-recorder.js';
import { assert, spec } from '#test/support/spec.js';

const ADDRESS = '127.0.0.21';
const STEP_MS = 20;

function callOf(fields: Partial<RecordedCall> = {}): RecordedCall {
  return {
    callId: 'call',
    generation: 1,
    retentionClass: 'outpatient',
    state: 'recording',
    streams: [
      { channel: 'caller', address: ADDRESS, port: 1 },
      { channel: 'callee', address: ADDRESS, port: 2 },
    ],
    ...fields,
  };
}

/** Sends samples that all have the value `value`, from the port with the party's number. */
interface Party {
  value: number;
  ssrc: number;
  timestamp: number;
  samplesPerStep: number;
  /** `lost` packets advance the timestamp, but `stopped` ones do not. `delayed` ones wait in `queue`. */
  mode: 'sending' | 'lost' | 'stopped' | 'delayed';
  /** How long each packet waits in `queue` while the party is sending. */
  lagMs: number;
  readonly queue: Buffer[];
}

function partyOf(value: number): Party {
  const timestamp = 2 ** 32 - 8000;
  return { value, ssrc: value, timestamp, samplesPerStep: 160, mode: 'sending', lagMs: 0, queue: [] };
}

/** Two recorders, one call with two parties, and call control. */
class Pair {
  readonly clock = new FakeClock();
  readonly parts: MemoryPart[] = [];
  readonly caller = partyOf(1);
  readonly callee = partyOf(2);
  readonly running = new Map<SimulatedRecorder, MirrorSender>();
  readonly b = this.start('b', () => this.a);
  a: SimulatedRecorder = this.start('a', () => this.b);
  /** The recorder that receives the RTP copies. */
  media: SimulatedRecorder | undefined = this.a;
  readonly #batch = new RtpBatch();
  /** What call control repeats every second. */
  #listing: { recorder: SimulatedRecorder; call: RecordedCall } | undefined;

  start(name: string, partnerOf: () => SimulatedRecorder): SimulatedRecorder {
    const recorder = simulateRecorder(name, this.clock, this.parts);
    const methods = implement(
      MIRROR_CONTRACT,
      {
        mirror: (params) => {
          partnerOf().replica.receive(params);
          return { done: true as const };
        },
      },
      ({ field }) => new Error(field),
    );
    const partner = createClient<MirrorContract>((_name, params) =>
      Promise.resolve(methods['mirror']?.(params)),
    );
    const takeUpdates = () => recorder.capture.takeUpdates();
    this.running.set(
      recorder,
      new MirrorSender({ partner, takeUpdates, processId: name, clock: this.clock }),
    );
    return recorder;
  }

  list(fields: Partial<RecordedCall> = {}, recorder = this.a): void {
    this.#read();
    this.#listing = { recorder, call: callOf(fields) };
    recorder.capture.sync({ calls: [this.#listing.call], ended: [] });
  }

  stopListing(): void {
    this.#listing = undefined;
  }

  kill(recorder: SimulatedRecorder): void {
    this.running.delete(recorder);
    this.media = undefined;
    this.stopListing();
  }

  async run(durationMs: number): Promise<void> {
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += STEP_MS) {
      await this.clock.advance(STEP_MS);
      this.#send(this.caller, 1);
      this.#send(this.callee, 2);
      const nowMs = this.clock.monotonicMs();
      if (nowMs % TICK_MS !== 0) continue;
      this.#read();
      if (nowMs % 1000 < TICK_MS)
        this.#listing?.recorder.capture.sync({ calls: [this.#listing.call], ended: [] });
      for (const [{ capture, replica }, sender] of this.running) {
        capture.tick(nowMs);
        replica.tick();
        sender.tick();
      }
    }
  }

  async end(recorder = this.a, callId = 'call'): Promise<ReturnType<typeof listen>> {
    this.#read();
    this.stopListing();
    recorder.capture.sync({ calls: [], ended: [{ callId, reason: 'ended' }] });
    for (const { encryptor } of this.running.keys()) await encryptor.settle();
    return listen(this.parts, callId);
  }

  /** As in the process, packets are read in a batch before each tick and each message from call control. */
  #read(): void {
    for (const { audio, sender } of this.#batch.take()) this.media?.capture.receive(audio, sender);
  }

  #send(party: Party, port: number): void {
    if (party.mode === 'stopped') return;
    if (party.mode !== 'lost')
      party.queue.push(rtpDatagram(party, Buffer.alloc(party.samplesPerStep, party.value)));
    party.timestamp += party.samplesPerStep;
    if (party.mode !== 'sending') return;
    const due = party.queue.splice(0, party.queue.length - party.lagMs / STEP_MS);
    for (const datagram of due) this.#batch.add(datagram, { address: ADDRESS, port });
  }
}

async function startCall(durationMs: number): Promise<Pair> {
  const pair = new Pair();
  pair.list();
  await pair.run(durationMs);
  return pair;
}

spec('RTP packets for the recorder', (it) => {
  const header = { ssrc: 1, timestamp: 2 };

  it('converts PCMU to A-law', () => {
    const packet = findRtpAudio(rtpDatagram({ ...header, payloadType: 0 }, toneFrame(700, 'PCMU')));
    assert.is(findTone(packet?.samples ?? Buffer.of(), 'PCMA'), 700);
  });

  it('skips CSRCs, the header extension and padding', () => {
    const datagram = rtpDatagram(header, Buffer.of(9, 9, 9, 9, 0xbe, 0xde, 0, 1, 9, 9, 9, 9, 5, 6, 0, 2));
    datagram[0] = 0xb1;
    assert.equal([...(findRtpAudio(datagram)?.samples ?? [])], [5, 6]);
  });

  it('ignores DTMF, comfort noise and RTCP, and survives every first octet at every length', () => {
    for (const payloadType of [101, 13, 200])
      assert.is(findRtpAudio(rtpDatagram({ ...header, payloadType }, Buffer.alloc(20))), undefined);
    for (let first = 0; first < 256; first += 1) {
      const datagram = rtpDatagram(header, Buffer.alloc(70, 0xff)).fill(first, 0, 1);
      for (let length = 0; length < datagram.length; length += 1) findRtpAudio(datagram.subarray(0, length));
    }
  });
});

spec('a recording that lacks a party', (it) => {
  const missingOf = ({ parts }: Pair) =>
    findMissingParties(parts).map(({ party, durationMs }) => [party, durationMs]);

  it('says so however short it is, unless it is a voicemail message', async () => {
    for (const fields of [{}, { mailbox: 'reception' }]) {
      const pair = new Pair();
      pair.callee.mode = 'stopped';
      pair.list(fields);
      await pair.run(5000);
      await pair.end();
      assert.equal(missingOf(pair), 'mailbox' in fields ? [] : [['callee', 5000]]);
    }
  });

  it('names a long stretch, but not the pauses of silence suppression', async () => {
    const pair = await startCall(2000);
    for (const silenceMs of [6000, 12_000]) {
      pair.caller.mode = 'lost';
      await pair.run(silenceMs);
      pair.caller.mode = 'sending';
      await pair.run(2000);
    }
    await pair.end();
    assert.equal(missingOf(pair), [['caller', 12_000]]);
  });
});

spec('recording capture', (it) => {
  it('cuts both parties into 2 s segments across a timestamp wrap and a wall-clock step', async () => {
    const pair = await startCall(3000);
    pair.clock.jumpWall(-3_600_000);
    await pair.run(2000);
    assert.equal(pair.a.capture.sync({ calls: [callOf()], ended: [] }).segmentAgesMs, { call: 840 });
    assert.equal(await pair.end(), { caller: [[1, 5000]], callee: [[2, 5000]], gaps: [] });
    assert.equal(
      pair.parts.map(({ segments, endReason }) => [segments.map(({ durationMs }) => durationMs), endReason]),
      [[[2000, 2000, 1000], 'ended']],
    );
  });

  it('restores the order of packets, and fills the loss of one party with silence', async () => {
    const pair = await startCall(1000);
    pair.caller.mode = 'delayed';
    pair.callee.mode = 'lost';
    await pair.run(40);
    pair.caller.value = 3;
    await pair.run(60);
    pair.caller.queue.reverse();
    pair.caller.mode = 'sending';
    await pair.run(2900);
    pair.callee.mode = 'sending';
    await pair.run(500);
    assert.equal(await pair.end(), {
      caller: [
        [1, 1040],
        [3, 3460],
      ],
      callee: [
        [2, 1000],
        [null, 3000],
        [2, 500],
      ],
      gaps: [],
    });
  });

  it('loses nothing when the packets arrive in a burst after a stall', async () => {
    const pair = await startCall(1500);
    pair.caller.mode = pair.callee.mode = 'delayed';
    await pair.run(3000);
    pair.caller.mode = pair.callee.mode = 'sending';
    await pair.run(500);
    assert.equal(await pair.end(), { caller: [[1, 5000]], callee: [[2, 5000]], gaps: [] });
  });

  it('loses nothing when the main thread stalls between reading the sockets and its tick', async () => {
    const pair = await startCall(1480);
    // The sockets are read between the two parties' packets.
    pair.callee.mode = 'delayed';
    await pair.run(20);
    const { capture } = pair.a;
    const readAtMs = pair.clock.monotonicMs();
    pair.caller.mode = 'delayed';
    const sender = pair.running.get(pair.a)!;
    pair.running.delete(pair.a);
    await pair.run(2000);
    capture.tick(readAtMs);
    pair.running.set(pair.a, sender);
    pair.caller.mode = pair.callee.mode = 'sending';
    await pair.run(500);
    assert.equal(await pair.end(), { caller: [[1, 4000]], callee: [[2, 4000]], gaps: [] });
  });

  it('keeps old audio at its time when a full socket takes long to handle', async () => {
    const pair = await startCall(1000);
    const sender = pair.running.get(pair.a)!;
    pair.running.delete(pair.a);
    pair.caller.mode = pair.callee.mode = 'delayed';
    await pair.run(1000);
    pair.caller.mode = pair.callee.mode = 'lost';
    await pair.run(2980);
    pair.caller.lagMs = pair.callee.lagMs = STEP_MS;
    pair.caller.mode = pair.callee.mode = 'sending';
    // The sockets yield the second before the loss. The packets after it wait for the next read.
    await pair.run(20);
    const readAtMs = pair.clock.monotonicMs();
    pair.caller.mode = pair.callee.mode = 'delayed';
    await pair.run(400);
    pair.a.capture.tick(readAtMs);
    pair.running.set(pair.a, sender);
    pair.caller.lagMs = pair.callee.lagMs = 0;
    pair.caller.mode = pair.callee.mode = 'sending';
    await pair.run(600);
    assert.equal((await pair.end()).caller, [[1, 3020]]);
    const { startWallMs, gaps } = stitchParts(pair.parts);
    assert.equal(
      gaps.map((gap) => [gap.startWallMs - startWallMs, gap.durationMs]),
      [[2000, 2980]],
    );
  });

  it('loses nothing when packets are late for a while and then catch up', async () => {
    for (const [beforeMs, lagMs] of [
      [0, 700],
      [1500, 700],
      [1500, 2500],
    ] as const) {
      const pair = await startCall(beforeMs);
      pair.caller.lagMs = pair.callee.lagMs = lagMs;
      await pair.run(5000);
      pair.caller.lagMs = pair.callee.lagMs = 0;
      await pair.run(3000);
      const { caller, callee } = await pair.end();
      const heardMs = (runs: typeof caller) => runs.reduce((sum, [value, ms]) => sum + (value ? ms : 0), 0);
      // The stream slips towards the call's timeline by 1 ms a second.
      for (const runs of [caller, callee])
        assert.ok(heardMs(runs) >= beforeMs + 8000 - 10, `${String(lagMs)}: ${String(heardMs(runs))}`);
    }
  });

  it('keeps late packets that arrive after the last list from call control', async () => {
    const pair = await startCall(2000);
    pair.stopListing();
    pair.caller.lagMs = pair.callee.lagMs = 700;
    await pair.run(1700);
    const { caller, callee } = await pair.end();
    assert.equal([caller, callee], [[[1, 3000]], [[2, 3000]]]);
  });

  it('keeps up to 5 s that arrive before the call is listed', async () => {
    for (const earlyMs of [20, 700, 8000]) {
      const pair = new Pair();
      pair.a.capture.sync({ calls: [], ended: [] });
      await pair.run(earlyMs);
      pair.list({ generation: 0 });
      await pair.run(3000);
      const heardMs = 3000 + Math.min(earlyMs, 5000);
      assert.equal(await pair.end(), { caller: [[1, heardMs]], callee: [[2, heardMs]], gaps: [] });
    }
  });

  it('discards early audio that may be from another call or from a pause', async () => {
    for (const doubt of ['ssrc', 'timestamp', 'pause', 'restart', 'takeover', 'mailbox'] as const) {
      const pair = new Pair();
      if (doubt !== 'restart') pair.a.capture.sync({ calls: [], ended: [] });
      if (doubt === 'pause') pair.list({ generation: 0, state: 'paused', streams: [] });
      await pair.run(500);
      if (doubt === 'ssrc' || doubt === 'timestamp') pair.caller[doubt] += 160;
      pair.caller.value = 3;
      pair.callee.mode = 'stopped';
      pair.list({
        generation: doubt === 'takeover' ? 1 : 0,
        ...(doubt === 'mailbox' && { mailbox: 'reception' }),
      });
      await pair.run(1000);
      assert.equal((await pair.end()).caller, [[3, 1000]], doubt);
    }
  });

  it('follows a new SSRC, a timestamp jump and repeated timestamps', async () => {
    const pair = await startCall(1100);
    pair.caller.ssrc = 77;
    pair.callee.timestamp += 123_456_789;
    await pair.run(1900);
    pair.caller.mode = pair.callee.mode = 'stopped';
    await pair.run(3000);
    pair.caller.mode = pair.callee.mode = 'sending';
    await pair.run(2000);
    assert.equal(await pair.end(), { caller: [[1, 5000]], callee: [[2, 5000]], gaps: [['noAudio', 3000]] });
  });

  it("keeps a sender with a fast clock near the call's timeline", async () => {
    const pair = await startCall(1000);
    pair.caller.samplesPerStep = 168;
    await pair.run(2000);
    pair.caller.samplesPerStep = 160;
    await pair.run(70_000);
    assert.equal((await pair.end()).callee, [
      [2, 73_000],
      [null, 40],
    ]);
  });

  it('discards the audio of a pause, however short', async () => {
    const pair = await startCall(1000);
    for (const pauseMs of [3000, 60]) {
      pair.list({ state: 'paused' });
      pair.caller.value = 9;
      await pair.run(pauseMs);
      pair.caller.value = 1;
      pair.list();
      await pair.run(1000);
    }
    const { caller, gaps } = await pair.end();
    assert.equal(caller, [[1, 3000]]);
    assert.equal(gaps, [
      ['paused', 3000],
      ['paused', 60],
    ]);
  });

  it('keeps a later call on the same source ports out of a call whose end was not reported', async () => {
    const pair = await startCall(1000);
    pair.stopListing();
    Object.assign(pair.caller, { value: 7, timestamp: 5_000_000 });
    Object.assign(pair.callee, { value: 8, ssrc: 8 });
    await pair.run(3000);
    pair.list({ callId: 'later' });
    await pair.run(16_000);
    assert.equal(listen(pair.parts, 'call'), { caller: [[1, 1000]], callee: [[2, 1000]], gaps: [] });
    assert.is(pair.a.capture.activeCalls, 1, 'the first call was closed');
    assert.equal((await pair.end(pair.a, 'later')).caller, [[7, 16_000]]);
  });

  it('records on while call control is down, and starts a new part for a new retention class', async () => {
    const pair = await startCall(1000);
    pair.stopListing();
    await pair.run(20_000);
    pair.list({ retentionClass: 'inpatient' });
    await pair.run(1000);
    assert.equal(await pair.end(), { caller: [[1, 22_000]], callee: [[2, 22_000]], gaps: [] });
    assert.equal(
      pair.parts.map(({ retentionClass }) => retentionClass),
      ['outpatient', 'inpatient'],
    );
  });
});

spec('the check of a recording after a takeover', (it) => {
  it("does not count the failed node's audio for the survivor", async () => {
    for (const [isCopied, talkMs, missing] of [
      [false, 15_000, ['call']],
      [true, 15_000, []],
      [false, 2000, []],
    ] as const) {
      const pair = await startCall(16_000);
      const client = createClient<RecorderContract>((_name, params) => {
        const { calls, silenceMsMax } = params as ParamsOf<RecorderContract['stored']>;
        return Promise.resolve({
          storedMs: { call: coveredMsOf(pair.parts, silenceMsMax, calls[0]!.fromGeneration) },
        });
      });
      const check = new RecordingCheck({
        client,
        clock: pair.clock,
        log: openLog({ name: 'calls', level: 'silent' }),
      });
      pair.kill(pair.a);
      if (isCopied) pair.media = pair.b;
      pair.list({ generation: 2 }, pair.b);
      check.update('call', true);
      await pair.run(talkMs);
      await pair.end(pair.b);
      check.onLeft('call', 2);
      await pair.clock.advance(40_000);
      assert.equal(check.missing, missing);
    }
  });
});

spec('voicemail parts', (it) => {
  const markedValues = ({ parts }: Pair): readonly number[] => [
    ...new Set(
      parts.flatMap(({ mailbox, segments }) =>
        mailbox === undefined ? [] : segments.flatMap(({ data }) => [...data]),
      ),
    ),
  ];

  it('hold no audio from before or after the message, even when the partner encrypts a tail', async () => {
    for (const isKilled of [false, true]) {
      const pair = await startCall(1000);
      const message = { mailbox: 'reception', streams: callOf().streams.slice(0, 1) };
      pair.list(message);
      pair.caller.value = 7;
      await pair.run(isKilled ? 3500 : 1000);
      if (isKilled) pair.kill(pair.a);
      else pair.list();
      pair.caller.value = 8;
      await pair.run(3000);
      await pair.end(isKilled ? pair.b : pair.a);
      assert.equal(markedValues(pair), [7, 0xd5]);
    }
  });
});

spec('a class that is recorded in Opus', (it) => {
  async function startCompressed(durationMs: number): Promise<Pair> {
    const pair = new Pair();
    for (const { compressor } of [pair.a, pair.b])
      compressor.useCodecs({ emergency: 'opus', outpatient: 'opus', inpatient: 'opus' });
    pair.list({ mayCompress: true });
    await pair.run(durationMs);
    return pair;
  }

  /** Returns a letter for each segment of each part: `o` for Opus, and `g` for G.711. */
  const codecsOf = ({ parts }: Pair): string[] =>
    parts.map(({ segments }) => segments.map(({ data }) => (isOpus(data) ? 'o' : 'g')).join(''));

  it('has G.711 in every segment that holds a moment of an emergency', async () => {
    const pair = await startCompressed(5000);
    pair.list({ mayCompress: false });
    await pair.run(4000);
    pair.list({ mayCompress: true });
    await pair.run(3500);
    assert.equal(codecsOf(pair), ['oogggo']);
  });

  it('stays in G.711 after a takeover unless call control has listed the call as ordinary', async () => {
    for (const [mayCompress, expected] of [
      [false, 'ggggg'],
      [true, 'gggoo'],
    ] as const) {
      // The call may escalate in the last moment, of which the mirror knows nothing.
      const pair = await startCompressed(3000);
      pair.kill(pair.a);
      pair.media = pair.b;
      await pair.run(5000);
      pair.list({ generation: 2, mayCompress }, pair.b);
      await pair.run(5500);
      assert.equal(codecsOf(pair).toSorted(), ['g', expected, 'o']);
    }
  });

  it('has the same audio and gaps around a pause and at its end', async () => {
    const pair = await startCompressed(2500);
    pair.list({ mayCompress: true, state: 'paused' });
    await pair.run(700);
    pair.list({ mayCompress: true });
    await pair.run(1000);
    await pair.end();
    await pair.clock.advance(100);
    assert.equal(listen(pair.parts, 'call'), {
      caller: [[1, 3500]],
      callee: [[2, 3500]],
      gaps: [['paused', 700]],
    });
    assert.equal([codecsOf(pair), pair.parts[0]?.endReason], [['ooo'], 'ended']);
  });
});

spec('recording mirror', (it) => {
  it('encrypts the tail of a failed node and records on without call control', async () => {
    const pair = await startCall(13_600);
    pair.kill(pair.a);
    // The nodes' wall clocks disagree.
    pair.clock.jumpWall(60_000);
    await pair.run(TICK_MS);
    pair.media = pair.b;
    await pair.run(3000);
    pair.list({ generation: 2 }, pair.b);
    await pair.run(1000);
    assert.equal(await pair.end(pair.b), {
      caller: [[1, 17_600]],
      callee: [[2, 17_600]],
      gaps: [['failover', TICK_MS]],
    });
    const tails = pair.parts.filter(({ isMirrored }) => isMirrored);
    assert.equal(
      tails.map(({ segments }) => segments.map(({ durationMs }) => durationMs)),
      [[1600]],
    );
    assert.is(pair.parts.length, 3);
  });

  it('keeps a paused call paused after a takeover', async () => {
    const pair = await startCall(1000);
    pair.list({ state: 'paused' });
    await pair.run(200);
    pair.kill(pair.a);
    pair.media = pair.b;
    await pair.run(3000);
    pair.list({ generation: 2 }, pair.b);
    await pair.run(1000);
    assert.equal(await pair.end(pair.b), {
      caller: [[1, 2000]],
      callee: [[2, 2000]],
      gaps: [['paused', 3200]],
    });
  });

  it('encrypts the tail of a recorder that restarts at once', async () => {
    const pair = await startCall(3680);
    pair.kill(pair.a);
    await pair.run(640);
    pair.media = pair.a = pair.start('restarted', () => pair.b);
    pair.list();
    await pair.run(1000);
    const { caller, gaps } = await pair.end();
    assert.equal([caller, gaps], [[[1, 4680]], [['interrupted', 640]]]);
  });

  it("has all but the last tick of a failed node's audio", async () => {
    for (let talkMs = 400; talkMs <= 2600; talkMs += STEP_MS) {
      const pair = await startCall(talkMs);
      pair.kill(pair.a);
      await pair.run(3000);
      const heardMs = (await pair.end(pair.b)).caller[0]?.[1] ?? 0;
      // The rest of the 400 ms is for the takeover.
      assert.ok(talkMs - heardMs <= 180, `${String(heardMs)} of ${String(talkMs)} ms`);
    }
  });

  it('does not wait for another tick after a late answer', async () => {
    const answers: (() => void)[] = [];
    const partner = createClient<MirrorContract>(() => new Promise<void>((resolve) => answers.push(resolve)));
    const { a, clock } = await startCall(0);
    const sender = new MirrorSender({
      partner,
      takeUpdates: () => a.capture.takeUpdates(),
      processId: 'a',
      clock,
    });
    sender.tick();
    sender.tick();
    assert.is(answers.length, 1);
    for (const index of [0, 1]) {
      answers[index]?.();
      await clock.advance(1);
      assert.is(answers.length, 2);
    }
  });

  it('neither loses nor repeats audio in a planned move and back', async () => {
    const pair = await startCall(3000);
    for (const [from, to, generation] of [
      [pair.a, pair.b, 2],
      [pair.b, pair.a, 3],
    ] as const) {
      from.capture.sync({ calls: [], ended: [{ callId: 'call', reason: 'released' }] });
      pair.stopListing();
      await pair.run(200);
      pair.media = to;
      await pair.run(200);
      pair.list({ generation }, to);
      await pair.run(12_000);
      assert.is(from.capture.activeCalls, 0);
    }
    assert.equal(await pair.end(), { caller: [[1, 27_800]], callee: [[2, 27_800]], gaps: [] });
    await pair.run(5000);
    const storedMs = pair.parts
      .flatMap(({ segments }) => segments)
      .reduce((sum, one) => sum + one.durationMs, 0);
    assert.is(storedMs, 27_800);
    assert.is(pair.a.capture.activeCalls + pair.b.capture.activeCalls, 0);
  });
});

spec('the guests of a conference', (it) => {
  it("are added to the callee's channel", () => {
    const buffer = new AudioBuffer();
    const levels = { caller: 500, callee: 1000, guests: 3000 };
    for (const channel of ['guests', 'caller', 'callee'] as const) {
      const samples = Buffer.alloc(channel === 'guests' ? 8 : 16, encodeALaw(levels[channel]));
      buffer.add({ channel, pauses: 0, position: 8000, samples });
    }
    const expected = [500, 500, 4000, 1000].map((level) => Buffer.alloc(8, encodeALaw(level)));
    assert.equal(buffer.cut(Infinity)[0]?.data, Buffer.concat(expected));
  });
});
