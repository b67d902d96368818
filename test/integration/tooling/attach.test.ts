/** Tests the README's instructions for using your own phone: a third-party softphone on a LAN outside the lab site. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { encodeMuLaw, findTone, SAMPLES, STEP_HZ } from '#cluster/base/tone.js';
import { examplePassword, examplePin } from '#ops/tooling/lab/example-telephony.js';
import { run } from '#ops/tooling/lab/shell.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { WAV_RATE } from '#ops/prompts/wav.js';
import { findClosedRecords, type Rows } from '#test/support/box/store-query.js';
import { openOffice } from '#test/support/box/office-lan.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { writePcmWav } from '#test/support/pcm-wav.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const LAB = join(projectRoot, 'dist/ops/tooling/lab/lab-main.js');
const number = (): string => String(systemRng().integer(0, 99_999));
const [box, lan] = [`tl${number()}`, `t${number()}`];
const REGISTRAR = '10.77.0.11';
/** Tones of the softphone under test and of the phone that it talks to. */
const [OURS_HZ, THEIRS_HZ] = [1000, 1800];
const [OURS, THEIRS] = ['10.77.0.130', '10.77.0.131'];
const WAV_HEAD_BYTES = 44;
/** Offsets of the channel count and the sample rate in a WAV header. */
const [CHANNELS_AT, RATE_AT] = [22, 24];

/** Baresip plays only files with the codec's sample rate and channel count. */
function toneWav(hz: number, rate: number, channels: number): Buffer {
  const seconds = 60;
  const samples = Int16Array.from({ length: rate * seconds * channels }, (_, n) =>
    Math.round(8000 * Math.sin((2 * Math.PI * hz * Math.floor(n / channels)) / rate)),
  );
  const wav = writePcmWav(samples);
  wav.writeUInt16LE(channels, CHANNELS_AT);
  wav.writeUInt32LE(rate, RATE_AT);
  wav.writeUInt32LE(rate * channels * 2, RATE_AT + 4);
  wav.writeUInt16LE(channels * 2, RATE_AT + 8);
  return wav;
}

/** Runs Debian's build of Baresip. */
class Softphone {
  readonly #folder: string;
  readonly program: RunningProgram;

  /**
   * @param transport A URI parameter such as `;transport=tls`, or an empty string.
   * @param more Additional account parameters.
   */
  constructor(t: TestContext, extension: string, transport: string, codec: string, more = '') {
    this.#folder = makeFolder(t);
    const file = (name: string, lines: readonly string[]): void => {
      writeFileSync(join(this.#folder, name), `${lines.join('\n')}\n`);
    };
    // The codec has the form `opus/48000/2`. PCMU and PCMA have no rate or channel count.
    const [, rate = WAV_RATE, channels = 1] = codec.split('/').map(Number);
    writeFileSync(join(this.#folder, 'tone.wav'), toneWav(OURS_HZ, rate, channels));
    const modules = ['g711', 'g722', 'opus', 'srtp', 'aufile', 'aubridge', 'sndfile'].map(
      (name) => `module ${name}.so`,
    );
    file('config', [
      `sip_listen ${OURS}:5060`,
      `audio_source aufile,${this.#folder}/tone.wav`,
      'audio_player aubridge,nowhere',
      'audio_alert aubridge,nowhere',
      `snd_path ${this.#folder}`,
      'ctrl_tcp_listen 127.0.0.1:4444',
      'module_path /usr/lib/baresip/modules',
      ...modules,
      'module_tmp account.so',
      'module_app menu.so',
      'module_app ctrl_tcp.so',
    ]);
    const account = `<sip:${extension}@${REGISTRAR}${transport}>;auth_pass=${examplePassword(extension)}`;
    file('accounts', [`${account};answermode=auto;regint=60;audio_codecs=${codec}${more}`]);
    for (const name of ['contacts', 'uuid']) file(name, ['']);
    const args = ['netns', 'exec', lan, 'baresip', '-f', this.#folder];
    // On SIGTERM, Baresip exits once its last request has been answered.
    this.program = new RunningProgram('ip', args).endWith(t, 'SIGTERM');
  }

  async sendCommand(command: string, params = ''): Promise<void> {
    const json = JSON.stringify({ command, params });
    const netstring = `${String(Buffer.byteLength(json))}:${json},`;
    const send = `printf '%s' '${netstring}' | socat -t 1 - TCP:127.0.0.1:4444`;
    await run(['ip', 'netns', 'exec', lan, 'sh', '-c', send], { clock });
  }

  /** Counts the received 20 ms frames of all calls by tone frequency, in steps of 50 Hz. */
  heard(): ReadonlyMap<number, number> {
    const frames = new Map<number, number>();
    for (const name of readdirSync(this.#folder).filter((one) => one.endsWith('-dec.wav'))) {
      const wav = readFileSync(join(this.#folder, name));
      const every = (wav.readUInt32LE(RATE_AT) / WAV_RATE) * wav.readUInt16LE(CHANNELS_AT);
      const samples = Math.floor((wav.length - WAV_HEAD_BYTES) / 2 / every);
      for (let at = 0; at + SAMPLES <= samples; at += SAMPLES) {
        const frame = Uint8Array.from({ length: SAMPLES }, (_, n) =>
          encodeMuLaw(wav.readInt16LE(WAV_HEAD_BYTES + 2 * every * (at + n))),
        );
        const hz = findTone(frame, 'PCMU');
        frames.set(hz, (frames.get(hz) ?? 0) + 1);
      }
    }
    return frames;
  }
}

spec('a third-party softphone on an attached LAN', { deadlineMs: 120_000 }, (it, before) => {
  let farm: UaFarm;
  let calls = 0;

  before(async (t) => {
    await openOffice(t, clock, lan, [OURS, THEIRS]);
    const args = [LAB, 'start', '--box', box, '--calls', '0', '--attach', lan];
    const lab = new RunningProgram(process.execPath, args).endWith(t, 'SIGINT');
    await lab.shows(/Ctrl-C takes everything down/, 40_000);
    farm = await UaFarm.start(lan, clock);
    t.defer(() => farm.stop());
    const server = { address: REGISTRAR, port: 5060 };
    const agent = { agent: '8008', user: '8008', password: examplePassword('8008'), hz: THEIRS_HZ };
    await farm.open({ ...agent, address: THEIRS, server });
    assert.is(await farm.register('8008'), 200);
  });

  /**
   * Calls the softphone from a colleague's phone, lets it answer automatically and checks the audio in both directions.
   */
  async function isHeard(phone: Softphone, dialled: string): Promise<void> {
    const heardBefore = phone.heard().get(THEIRS_HZ) ?? 0;
    const call = await farm.call('8008', dialled);
    calls += 1;
    const report = async (): Promise<CallReport | undefined> =>
      (await farm.calls('8008')).find(({ id }) => id === call);
    await waitFor(
      `the caller of ${dialled} hears the softphone`,
      async () => {
        const { audio, status } = (await report()) ?? {};
        const isRight = audio?.heard.some(({ hz }) => Math.abs(hz - OURS_HZ) <= STEP_HZ);
        return isRight === true || notYet({ status, audio, output: phone.program.output.slice(-600) });
      },
      { deadlineMs: 15_000 },
    );
    await waitFor('one second of tone has been sent to the softphone', async () => {
      const { audio } = (await report()) ?? {};
      return (audio?.sent ?? 0) >= 50 || notYet(audio);
    });
    // The callee hangs up, so that its BYE must be routed to Wardline's Contact.
    await phone.sendCommand('hangup');
    await waitFor(`the call to ${dialled} has ended`, async () => (await report())?.progress === 'over');
    await waitFor(
      `the softphone has heard the caller of ${dialled}`,
      () => (phone.heard().get(THEIRS_HZ) ?? 0) >= heardBefore + 25 || notYet([...phone.heard()]),
      { deadlineMs: 5000 },
    );
  }

  it('registers, logs in and takes a call from a colleague', async (t) => {
    const phone = new Softphone(t, '8005', '', 'PCMU');
    await phone.program.shows(/200 OK/);
    await phone.sendCommand('dial', `*11*1005*${examplePin('1005')}#`);
    await phone.program.shows(/Call established/);
    await phone.sendCommand('hangup');
    await phone.program.shows(/terminate call/);
    await isHeard(phone, '8005');
  });

  it('reaches a colleague, the external line and an emergency seat when the lab generates no calls', async () => {
    for (const [dialled, leastHz, mostHz] of [
      ['8001', 1100, 1100],
      ['01088880000', 900, 900],
      ['120', 1100, 1400],
    ] as const) {
      const call = await farm.call('8008', dialled);
      calls += 1;
      await waitFor(
        `the call to ${dialled} is answered`,
        async () => {
          const audio = (await farm.calls('8008')).find(({ id }) => id === call)?.audio;
          // A spoken prompt changes frequency, whereas a phone sends a steady tone.
          const isRight = audio?.heard.some(
            ({ hz }, index, all) => hz >= leastHz && hz <= mostHz && all[index + 1]?.hz === hz,
          );
          return isRight === true || notYet(audio);
        },
        { deadlineMs: 15_000 },
      );
      await farm.command({ do: 'hangUp', call });
    }
  });

  it('works with TLS and SRTP', async (t) => {
    const phone = new Softphone(t, '8012', ';transport=tls', 'PCMA', ';mediaenc=srtp-mand');
    await phone.program.shows(/200 OK/);
    await isHeard(phone, '8012');
    assert.match(phone.program.output, /SRTP is Enabled/);
  });

  it('works with TCP and G.722', async (t) => {
    const phone = new Softphone(t, '8006', ';transport=tcp', 'G722/16000/1');
    await phone.program.shows(/200 OK/);
    await isHeard(phone, '8006');
    assert.match(phone.program.output, /audio encoder: G722/);
  });

  it('works with Opus, which is transcoded for the other party', async (t) => {
    const phone = new Softphone(t, '8005', '', 'opus/48000/2');
    await phone.program.shows(/200 OK/);
    await isHeard(phone, '8005');
    assert.match(phone.program.output, /audio encoder: opus/);
  });

  it('leaves one closed CDR for every call', async () => {
    const query = async (sql: string): Promise<Rows> => {
      const words = ['wardline', '--box', box, 'a', 'store', 'query', '--decrypt', sql];
      const lines = (await run([process.execPath, LAB, ...words], { clock })).split('\n').filter(Boolean);
      return lines.map((line): unknown[] => Object.values(JSON.parse(line) as object));
    };
    const rows = await findClosedRecords(query, '', calls);
    for (const [caller, reason] of rows) assert.equal([caller, reason], ['seat-8008', 'completed']);
  });
});
