/** The speech process from RTP packets to events, with a recogniser that the test controls, and its FunASR adapter. */
import { openFunAsr } from '#appliance/speech/engines/funasr.js';
import { LEVEL_MODEL } from '#appliance/speech/engines/voice-models.js';
import { NO_BIAS, type Bias } from '#appliance/speech/engines/recogniser.js';
import { EchoFilter, removeRepetitions } from '#appliance/speech/model/clean-text.js';
import { SpeechService } from '#appliance/speech/speech-service.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { SPEECH_PRIORITIES, type SpeechPriority } from '#cluster/contracts/speech.js';
import type { Heard } from '#cluster/rules/speech/model/heard.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { FakeFunAsr, type FunAsrRequest } from '#test/support/speech/fake-funasr.js';
import { babble, dtmfTones, silence, sound } from '#test/support/speech/sounds.js';

/** The detector works on whole frames. */
const FRAME_MS = 32;
const HEADER = Buffer.from([0x80, ...Array<number>(11).fill(0)]);
const UTTERANCE = Buffer.concat([silence(100), babble(500), silence(600)]);
const HOMOPHONES: Readonly<Record<string, string>> = { 急: 'ji2', 极: 'ji2', 症: 'zheng4', 证: 'zheng4' };
const echoes = new EchoFilter((character) => HOMOPHONES[character]);

class Scene {
  readonly clock = new FakeClock();
  /** The recognitions that have been started, oldest first. */
  readonly jobs: {
    readonly ms: number;
    readonly bias: Bias;
    resolve(heard: Heard): void;
    reject(error: Error): void;
  }[] = [];
  readonly logged: string[] = [];
  isProven = true;
  readonly service = new SpeechService({
    processId: 'p',
    engine: 'funasr',
    model: 'test',
    open: () =>
      Promise.resolve({
        concurrency: 1,
        recognise: ({ length }, bias) =>
          new Promise((resolve, reject) => this.jobs.push({ ms: length / 16, bias, resolve, reject })),
      }),
    prove: () => (this.isProven ? Promise.resolve() : Promise.reject(new Error('connection refused'))),
    voiceModel: LEVEL_MODEL,
    echoes,
    clock: this.clock,
    log: openLog({ name: 'speech', destination: { write: (line: string) => this.logged.push(line) } }),
  });

  static async open(): Promise<Scene> {
    const scene = new Scene();
    await scene.service.check();
    scene.attach();
    return scene;
  }

  /** Announces one stream of each priority, from consecutive ports. */
  attach(firstPort = 1): void {
    this.service.streams.replace(
      SPEECH_PRIORITIES.map((priority, at) => ({
        callId: priority,
        legId: priority,
        speaker: 'caller',
        priority,
        address: 'lo',
        port: firstPort + at,
        expected: ['眼科'],
      })),
    );
  }

  async send(priority: SpeechPriority, audio: Uint8Array, firstPort = 1): Promise<void> {
    const port = firstPort + SPEECH_PRIORITIES.indexOf(priority);
    for (let at = 0; at < audio.length; at += 160)
      this.service.streams.receive(Buffer.concat([HEADER, audio.subarray(at, at + 160)]), 'lo', port);
    await this.clock.advance(0);
  }

  async read() {
    await this.clock.advance(0);
    const { events, status } = await this.service.handlers.listen({ after: 'previous 0' });
    const lines = events.flatMap((one) =>
      one.kind === 'utterance' ? `${one.callId}:${one.skipped ?? one.text}` : [],
    );
    return { events, status, lines };
  }

  async finish(job: number, text: string): Promise<void> {
    this.jobs[job]?.resolve({ text });
    await this.clock.advance(0);
  }
}

spec('the speech service', (it) => {
  it('publishes the start and the text of an utterance with its times, and logs no text', async () => {
    const scene = await Scene.open();
    const { cursor } = await scene.service.handlers.listen({});
    const waiting = scene.service.handlers.listen({ after: cursor });
    await scene.send('caller', UTTERANCE);
    assert.is((await waiting).events[0]?.kind, 'started');
    await scene.finish(0, ' 我胸痛 ');
    const { events, lines } = await scene.read();
    assert.equal(lines, ['caller:我胸痛']);
    assert.is(events[0]?.id, events[1]?.id);
    assert.not.match(scene.logged.join(), /胸痛/);
  });

  it('keeps the keywords while the streams change, and uses none for an agent', async () => {
    const scene = await Scene.open();
    await scene.service.handlers.sync({ streams: [], keywords: ['胸痛'] });
    await scene.service.handlers.sync({ streams: [] });
    scene.attach();
    await scene.send('agent', UTTERANCE);
    await scene.send('waiting', UTTERANCE);
    assert.equal(
      scene.jobs.map(({ bias }) => bias),
      [NO_BIAS, { keywords: ['胸痛'], expected: ['眼科'] }],
    );
  });

  it('publishes a biased reading only if it adds something that is no echo', async () => {
    const scene = await Scene.open();
    await scene.send('waiting', UTTERANCE);
    scene.jobs[0]?.resolve({ text: '夜科', asKeyword: '如有胸痛昏迷,请按1', asExpected: '眼科' });
    const { text, asKeyword, asExpected } = (await scene.read()).events[1] as Heard;
    assert.equal([text, asKeyword, asExpected], ['夜科', undefined, '眼科']);
  });

  it('gives the recogniser nothing for silence, tones, steady noise or unknown packets, even without Silero', async (t) => {
    const scene = await Scene.open();
    const ringback = sound(1000, (seconds) => 0.3 * Math.sin(2 * Math.PI * 450 * seconds));
    const noise = sound(2000, () => t.rng.integer(-1000, 1000) / 50_000);
    for (const audio of [dtmfTones('1590'), ringback, noise])
      await scene.send('waiting', Buffer.concat([silence(110), audio, silence(610)]));
    await scene.send('waiting', UTTERANCE, 100);
    scene.service.streams.receive(Buffer.from('garbage'), 'lo', 1);
    assert.equal([scene.jobs, (await scene.read()).events], [[], []]);
  });

  it('continues an utterance on a new tap, and ends it when the packets stop', async () => {
    const scene = await Scene.open();
    await scene.send('waiting', Buffer.concat([silence(100), babble(500)]));
    scene.service.streams.replace([]);
    scene.attach(50);
    await scene.send('waiting', babble(500), 50);
    assert.is(scene.jobs.length, 0);
    await scene.clock.advance(500);
    assert.equal(
      scene.jobs.map(({ ms }) => ms),
      [Math.floor(1100 / FRAME_MS) * FRAME_MS],
    );
  });

  it('cuts speech without a pause, and loses none of it', async () => {
    const scene = await Scene.open();
    await scene.send('waiting', Buffer.concat([silence(100), babble(8000)]));
    assert.is(scene.jobs.length, 1);
    await scene.clock.advance(500);
    assert.is(
      scene.jobs.reduce((sum, { ms }) => sum + ms, 0),
      Math.floor(8100 / FRAME_MS) * FRAME_MS,
    );
  });

  it('serves waiting callers first under overload, and counts what it skips', async () => {
    const scene = await Scene.open();
    for (const priority of ['agent', 'agent', 'caller', 'waiting', 'waiting'] as const)
      await scene.send(priority, UTTERANCE);
    assert.is(scene.jobs.length, 2, 'a waiting caller does not wait for the running transcript');
    for (const job of [1, 0, 2]) await scene.finish(job, String(job));
    await scene.clock.advance(11_000);
    await scene.finish(3, '3');
    const { lines, status } = await scene.read();
    assert.equal(lines, ['waiting:1', 'agent:0', 'waiting:2', 'caller:3', 'agent:overload']);
    assert.equal(status.counts.agent, { recognised: 1, skipped: 1, skippedAudioMs: 896, failed: 0 });
    assert.is(Math.round(60 * status.load), 11);
  });

  it('reports a recogniser that fails, until it works again', async () => {
    const scene = await Scene.open();
    scene.isProven = false;
    await scene.send('waiting', UTTERANCE);
    scene.jobs[0]?.reject(new Error('closed'));
    const { lines, status } = await scene.read();
    assert.equal([lines, status.state, status.problem], [['waiting:failed'], 'failed', 'connection refused']);
    scene.isProven = true;
    await scene.clock.advance(5000);
    assert.is((await scene.read()).status.state, 'ready');
  });

  it('counts as hung when a recognition never ends', async () => {
    const scene = await Scene.open();
    await scene.send('waiting', UTTERANCE);
    assert.not.ok(scene.service.isHung);
    await scene.clock.advance(61_000);
    assert.ok(scene.service.isHung);
  });

  it("removes the echo of prompts and Whisper's repetitions, and keeps the caller's words", () => {
    const cases = {
      '如果是极证，请按一。': '',
      '如有胸痛昏迷,请按1': '',
      该科室现在不在服务时间我爸昏迷了: '我爸昏迷了',
      'In an emergency, press star.': '',
      我要取消预约: '我要取消预约',
      这是急症: '这是急症',
    };
    assert.equal(
      Object.keys(cases).map((text) => echoes.remove(text)),
      Object.values(cases),
    );
    assert.equal(['昏迷昏迷昏迷昏迷\ufffd', '救命救命'].map(removeRepetitions), ['昏迷', '救命救命']);
  });
});

spec('the FunASR adapter', (it) => {
  const samples = new Float32Array(2000).fill(0.5);

  it('sends the options, the hotwords and 16-bit PCM, and joins the final results', async (t) => {
    const server = new FakeFunAsr();
    const recogniser = openFunAsr({ engine: 'funasr', url: await server.start(t, 0) }, new FakeClock());
    server.answer = (socket) => {
      socket.send('{"mode":"2pass-online","text":"爸","is_final":false}');
      socket.send('{"mode":"2pass-offline","text":"<|zh|>爸爸","is_final":false}');
      socket.send('{"mode":"2pass-offline","text":"昏迷","is_final":true}');
    };
    assert.is((await recogniser.recognise(samples, { keywords: ['昏迷'], expected: [] })).text, '爸爸昏迷');
    const { options, audio } = server.requests[1] as FunAsrRequest;
    assert.equal(
      [options['mode'], options['audio_fs'], options['hotwords']],
      ['offline', 16_000, '{"昏迷":20}'],
    );
    assert.equal([audio.length, audio.readInt16LE(0)], [4000, 16_383]);
  });

  it('tells what the server hears without hotwords from what it hears with them', async (t) => {
    const server = new FakeFunAsr();
    const recogniser = openFunAsr({ engine: 'funasr', url: await server.start(t, 0) }, new FakeClock());
    server.script.push('商行');
    server.biased.set('商行', '胸痛');
    assert.equal(await recogniser.recognise(samples, { keywords: ['胸痛'], expected: [] }), {
      text: '商行',
      asKeyword: '胸痛',
    });
  });

  it('fails without quoting a server that sends garbage, hangs up or stays silent', async (t) => {
    const [server, clock] = [new FakeFunAsr(), new FakeClock()];
    const recogniser = openFunAsr({ engine: 'funasr', url: await server.start(t, 0) }, clock);
    const answers: readonly (readonly [FakeFunAsr['answer'], RegExp])[] = [
      [(socket) => socket.send('胸痛'), /^the server sent a message that is not a FunASR result$/],
      [(socket) => socket.send('null'), /not a FunASR result/],
      [(socket) => socket.close(), /closed the connection/],
      [() => void clock.advance(8000), /no result within 8 s/],
    ];
    for (const [answer, message] of answers) {
      server.answer = answer;
      await assertRejects(() => recogniser.recognise(samples, NO_BIAS), message);
    }
  });
});
