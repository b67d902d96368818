/**
 * Spoken keywords with a real model, in a lab site. `--clips FOLDER` supplies recordings of people; without it, the
 * callers speak with the voice of the prompts. `--model` selects the model.
 */
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { decodeMuLaw, encodeALaw } from '#cluster/base/tone.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { CARRIER_HZ, type Phone } from '#test/support/box/call-lab.js';
import { clock } from '#test/support/box/test-box.js';
import { BUILT_IN_PROMPTS } from '#test/support/panel/open-prompt-store.js';
import { assert, spec } from '#test/support/spec.js';
import { obtainModel, readClips, speakMandarin, toMuLaw } from '#test/support/speech/clips.js';
import { dtmfTones, silence } from '#test/support/speech/sounds.js';
import { SpeechSite, type Caller } from '#test/support/speech/speech-site.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { WARDLINE_SPEECH_CLIPS: clipFolder, WARDLINE_SPEECH_MODEL: model } = process.env;
const [COMA, CHEST_PAIN, FEVER] = ['爸爸突然昏迷怎么办', '孩子今天胸痛已经半天', '孩子今天发热已经半天'];
/** Whisper often mishears 发热 in the voice of the prompts, so the caller also says it in other words. */
const FEVER_FOR_WHISPER = ['孩子今天发烧已经半天', '孩子发热，一直发热'];
const [LAY, VAGUE] = ['我爸怎么喊都不睁眼', '我妈突然很难受'];
const SELF_SERVICE_LINE = '01065129100';
const SLOW = { deadlineMs: 40_000, intervalMs: 200 };

async function clipOf(text: string): Promise<Uint8Array> {
  if (clipFolder === undefined || ![COMA, CHEST_PAIN, FEVER].includes(text)) return speakMandarin(text);
  const clip = readClips(clipFolder).find((one) => one.text === text);
  if (clip === undefined) throw new Error(`${clipFolder} has no clip that says ${text}`);
  return clip.audio;
}

spec('speech recognition with a real model', { deadlineMs: 120_000 }, (it, before) => {
  let setting: RecogniserSetting;
  let site: SpeechSite;

  const reaches = async (caller: Caller, text: string, phone: Phone): Promise<void> => {
    const isRepeated = text === FEVER && setting.engine === 'local' && setting.kind === 'whisper';
    const clips = await Promise.all([text, ...(isRepeated ? FEVER_FOR_WHISPER : [])].map(clipOf));
    await site.say(caller, Buffer.concat(clips.flatMap((clip) => [clip, silence(1000)])));
    // A misheard description is unsure, and rings only after the question.
    await site.answer(phone, caller, await site.untilRinging(phone, caller, 60_000));
  };

  before({ deadlineMs: 900_000 }, async (t) => {
    setting = await obtainModel(model, (line) => process.stdout.write(`${line}\n`));
    site = await SpeechSite.start(t, setting);
  });

  for (const text of [COMA, CHEST_PAIN, FEVER, LAY])
    it(`sends a queued caller who says ${text === FEVER ? '发热 or 发烧' : text} to the right agent`, async () => {
      const phone = text === FEVER ? site.feverClinic : site.emergency;
      const caller = await site.dial();
      await reaches(caller, text, phone);
      await site.finish(phone, caller);
    });

  it('asks a caller whose words are vague, and escalates without an answer', async () => {
    const sql = "SELECT 1 FROM trigger_log WHERE input = 'question' AND outcome = 'done'";
    // An earlier caller may have been misheard, and asked as well.
    const earlier = (await site.lab.query(sql, 'a')).length;
    const caller = await site.dial(SELF_SERVICE_LINE);
    await reaches(caller, VAGUE, site.emergency);
    await waitFor(
      'the CDR has the question',
      async () => (await site.lab.query(sql, 'a')).length === earlier + 1,
      SLOW,
    );
    await site.finish(site.emergency, caller);
  });

  it('moves no caller for silence, music, its own prompts or DTMF tones', async () => {
    const prompt = (name: string): Uint8Array => toMuLaw(readFileSync(`${BUILT_IN_PROMPTS}/${name}.wav`));
    const sounds = [
      Buffer.concat([silence(2000), dtmfTones('5780'), prompt('music/hold').subarray(0, 48_000)]),
      Buffer.concat([prompt('zh-CN/emergencyKey'), silence(800), prompt('zh-CN/ivrKeys')]),
      prompt('zh-CN/closed'),
    ];
    const callers = await Promise.all(sounds.map(() => site.dial()));
    const { counts } = await site.untilReady('a');
    await Promise.all(callers.map((caller, at) => site.say(caller, sounds[at] ?? silence(0))));
    // Nothing marks the end of audio that triggers nothing.
    await clock.sleep(Math.max(...sounds.map(({ length }) => length / 8)) + 2000);
    await site.untilReady(
      'a',
      (now) => now.backlog === 0 && now.counts.waiting.recognised >= counts.waiting.recognised + 3,
    );
    const queue = await site.box.requestCallControl('a', 'queue');
    assert.equal(
      queue.map(({ departmentId }) => departmentId),
      ['complaints', 'complaints', 'complaints'],
    );
    for (const { id } of callers) await site.lab.trunk.command({ do: 'hangUp', call: id });
  });

  it('keeps calls going while the process is stalled or killed, and hears them again afterwards', async () => {
    const { box, lab, feverClinic } = site;
    const { startedWallMs } = await site.untilReady('a');
    const stalled = box.freezeService('a', 'speech', 8000);
    const caller = await site.dial();
    await lab.trunk.command({ do: 'press', call: caller.id, keys: '3' });
    const ringing = await site.untilRinging(feverClinic, caller, 6000);
    await site.answer(feverClinic, caller, ringing);
    await stalled;
    await box.killService('a', 'speech');
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', caller.id, CARRIER_HZ],
      [lab.phones, feverClinic.extension, ringing.id, feverClinic.hz],
    );
    await site.untilReady('a', (now) => now.startedWallMs > startedWallMs && now.streams.caller === 1);
    await site.say(caller, await clipOf(COMA));
    await waitFor(
      'the agent is alerted',
      async () => {
        const calls = await box.requestCallControl('a', 'calls');
        return calls.some(({ keywordAlert }) => keywordAlert?.phrase === '昏迷') || notYet(calls);
      },
      SLOW,
    );
    assert.is((await lab.trunk.report(caller.id)).audio.lost, 0);
    await site.finish(feverClinic, caller);
  });

  it('leaves no text and no audio in a file of the node', async () => {
    const clip = await clipOf(COMA);
    const loudest = clip.findIndex((byte) => Math.abs(decodeMuLaw(byte)) > 3000);
    const aLaw = Array.from(clip.subarray(loudest, loudest + 80), (byte) => encodeALaw(decodeMuLaw(byte)));
    // grep cannot match across a line feed.
    const [piece = ''] = Buffer.from(aLaw)
      .toString('latin1')
      .split('\n')
      .sort((a, b) => b.length - a.length);
    const find = async (bytes: Buffer): Promise<string> => {
      const pattern = bytes.toString('hex').replaceAll(/../g, '\\x$&');
      const folders = [
        '/var/lib/wardline',
        '/run/wardline',
        '/etc/wardline',
        `${site.box.stateFolder}/a/log`,
      ];
      const script = 'LC_ALL=C grep -rlaP -D skip --exclude="*.onnx" --exclude=voice.alaw -- "$@"; true';
      return run(
        diesWithParent(await site.box.commandOn('a', ['sh', '-c', script, 'sh', pattern, ...folders])),
        {
          clock,
          deadlineMs: 60_000,
        },
      );
    };
    assert.match(await find(Buffer.from('昏迷')), /routing/, 'the search finds the configured phrase');
    for (const bytes of [
      Buffer.from('爸爸突然'),
      Buffer.from('已经半天'),
      Buffer.from(piece, 'latin1').subarray(0, 16),
    ])
      assert.is(await find(bytes), '');
  });

  it('hears the callers who were waiting when their node failed', async () => {
    const callers = [await site.dial(), await site.dial(), await site.dial()];
    await site.box.kill('a');
    const isAdopted = async (): Promise<boolean> =>
      (await site.box.requestCallControl('b', 'calls')).length === 3;
    await waitFor('node b has the calls', isAdopted, SLOW);
    for (const [at, text] of [COMA, CHEST_PAIN, FEVER].entries()) {
      const [caller, phone] = [callers[at] as Caller, text === FEVER ? site.feverClinic : site.emergency];
      await reaches(caller, text, phone);
      await site.finish(phone, caller);
    }
  });
});
