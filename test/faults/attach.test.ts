/** A softphone that knows nothing of this project, on a LAN outside of the box: what the README says of a phone of your own. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RealClock } from '../../cluster/base/clock.js';
import { systemRng } from '../../cluster/base/rng.js';
import { encodeMuLaw, findTone, SAMPLES, STEP_HZ } from '../../cluster/base/tone.js';
import { examplePassword, examplePin } from '../../firmware-config/defaults/example-telephony.js';
import { exampleSite } from '../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../firmware-config/load/parse-site.js';
import { getSpace, planBox } from '../../ops/lab/box-plan.js';
import { inNamespace, run } from '../../ops/lab/shell.js';
import { UaFarm } from '../../ops/softphone/ua-farm.js';
import type { CallReport } from '../../ops/softphone/ua-call.js';
import { WAV_RATE } from '../../ops/prompts/wav.js';
import { findClosedRecords, queryStore, type Rows } from '../support/box/store-query.js';
import { openOffice } from '../support/box/office-lan.js';
import { projectRoot } from '../support/project-files.js';
import { RunningProgram } from '../support/running-program.js';
import { writePcmWav } from '../support/pcm-wav.js';
import { assert, spec, type TestContext } from '../support/spec.js';
import { makeFolder } from '../support/store/make-folder.js';
import { notYet, waitFor } from '../support/wait.js';

const clock = new RealClock();
const LAB = join(projectRoot, 'dist/ops/lab/lab-main.js');
const number = (): string => String(systemRng().integer(0, 99_999));
const [box, lan] = [`tl${number()}`, `t${number()}`];
const REGISTRAR = '10.77.0.11';
/** Of the phone that is tested, and of the one that it talks to. */
const [OURS_HZ, THEIRS_HZ] = [1000, 1800];
const [OURS, THEIRS] = ['10.77.0.130', '10.77.0.131'];
const WAV_HEAD_BYTES = 44;
/** Where a WAV file says how many channels it has, and its samples a second. */
const [CHANNELS_AT, RATE_AT] = [22, 24];

/** Baresip plays only what has the rate and the channels of the codec. */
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

/** Baresip as Debian has it. */
class Softphone {
  readonly #folder: string;
  readonly program: RunningProgram;

  /** @param transport as a parameter of the URI @param more parameters of the account */
  constructor(t: TestContext, extension: string, transport: string, codec: string, more = '') {
    this.#folder = makeFolder(t);
    const file = (name: string, lines: readonly string[]): void => {
      writeFileSync(join(this.#folder, name), `${lines.join('\n')}\n`);
    };
    // `opus/48000/2`; PCMU and PCMA go without.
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
    const words = ['netns', 'exec', lan, 'baresip', '-f', this.#folder];
    // It ends when what it has said last is answered.
    this.program = new RunningProgram('ip', words).endWith(t, 'SIGTERM');
  }

  async order(command: string, params = ''): Promise<void> {
    const json = JSON.stringify({ command, params });
    const netstring = `${String(Buffer.byteLength(json))}:${json},`;
    const send = `printf '%s' '${netstring}' | socat -t 1 - TCP:127.0.0.1:4444`;
    await run(['ip', 'netns', 'exec', lan, 'sh', '-c', send], { clock });
  }

  /** Multiples of 50 Hz in what it has heard in all its calls, by frames of 20 ms. */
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

spec('a softphone on a LAN that the box is attached to', { deadlineMs: 120_000 }, (it, before) => {
  let farm: UaFarm;
  let calls = 0;

  before(async (t) => {
    await openOffice(t, clock, lan, [OURS, THEIRS]);
    const words = [LAB, 'start', '--box', box, '--calls', '0', '--attach', lan];
    const lab = new RunningProgram(process.execPath, words).endWith(t, 'SIGINT');
    await lab.shows(/Ctrl-C takes everything down/, 40_000);
    farm = await UaFarm.start(lan, clock);
    t.defer(() => farm.stop());
    const server = { address: REGISTRAR, port: 5060 };
    const agent = { agent: '8008', user: '8008', password: examplePassword('8008'), hz: THEIRS_HZ };
    await farm.open({ ...agent, address: THEIRS, server });
    assert.is(await farm.register('8008'), 200);
  });

  /** The colleague dials, the softphone answers by itself, both are heard. */
  async function isHeard(phone: Softphone, dialled: string): Promise<void> {
    const heardBefore = phone.heard().get(THEIRS_HZ) ?? 0;
    const call = await farm.call('8008', dialled);
    calls += 1;
    const report = async (): Promise<CallReport | undefined> =>
      (await farm.calls('8008')).find(({ id }) => id === call);
    await waitFor(
      `who dials ${dialled} hears the softphone`,
      async () => {
        const { audio, status } = (await report()) ?? {};
        const isRight = audio?.heard.some(({ hz }) => Math.abs(hz - OURS_HZ) <= STEP_HZ);
        return isRight === true || notYet({ status, audio, said: phone.program.output.slice(-600) });
      },
      { deadlineMs: 15_000 },
    );
    await waitFor('a second of tone has gone to it', async () => {
      const { audio } = (await report()) ?? {};
      return (audio?.sent ?? 0) >= 50 || notYet(audio);
    });
    // Who was called hangs up: his BYE goes to our Contact.
    await phone.order('hangup');
    await waitFor(`${dialled} is over`, async () => (await report())?.progress === 'over');
    await waitFor(
      `the softphone has heard who dialled ${dialled}`,
      () => (phone.heard().get(THEIRS_HZ) ?? 0) >= heardBefore + 25 || notYet([...phone.heard()]),
      { deadlineMs: 5000 },
    );
  }

  it('registers, logs in, and is called by a colleague', async (t) => {
    const phone = new Softphone(t, '8007', '', 'PCMU');
    await phone.program.shows(/200 OK/);
    await phone.order('dial', `*11*1007*${examplePin('1007')}#`);
    await phone.program.shows(/Call established/);
    await phone.order('hangup');
    await phone.program.shows(/terminate call/);
    await isHeard(phone, '8007');
  });

  it('finds colleagues, also for emergencies, and the outside line when nobody calls the box', async () => {
    for (const [dialled, leastHz, mostHz] of [
      ['8001', 1100, 1100],
      ['01088880000', 900, 900],
      ['120', 1100, 1400],
    ] as const) {
      const call = await farm.call('8008', dialled);
      calls += 1;
      await waitFor(
        `somebody answers ${dialled}`,
        async () => {
          const audio = (await farm.calls('8008')).find(({ id }) => id === call)?.audio;
          // A voice has many tones; a phone keeps to its own.
          const isRight = audio?.heard.some(
            ({ hz }, index, all) => hz >= leastHz && hz <= mostHz && all[index + 1]?.hz === hz,
          );
          return isRight === true || notYet(audio);
        },
        { deadlineMs: 15_000 },
      );
      await farm.order({ do: 'hangUp', call });
    }
  });

  it('speaks TLS and encrypts its media', async (t) => {
    const phone = new Softphone(t, '8012', ';transport=tls', 'PCMA', ';mediaenc=srtp-mand');
    await phone.program.shows(/200 OK/);
    await isHeard(phone, '8012');
    assert.match(phone.program.output, /SRTP is Enabled/);
  });

  it('speaks TCP and G.722', async (t) => {
    const phone = new Softphone(t, '8006', ';transport=tcp', 'G722/16000/1');
    await phone.program.shows(/200 OK/);
    await isHeard(phone, '8006');
    assert.match(phone.program.output, /audio encoder: G722/);
  });

  it('speaks Opus, which is translated for its colleague', async (t) => {
    const phone = new Softphone(t, '8005', '', 'opus/48000/2');
    await phone.program.shows(/200 OK/);
    await isHeard(phone, '8005');
    assert.match(phone.program.output, /audio encoder: opus/);
  });

  it('leaves one closed record of every call', async () => {
    const client = getSpace(planBox(box, parseSite(exampleSite())), 'his').namespace;
    const query = (sql: string): Promise<Rows> =>
      queryStore((words) => run(inNamespace(client, words), { clock }), sql, 'a');
    const rows = await findClosedRecords(query, '', calls);
    for (const [caller, reason] of rows) assert.equal([caller, reason], ['seat-8008', 'completed']);
  });
});
