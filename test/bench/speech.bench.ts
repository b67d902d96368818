/**
 * Measures speech recognition on the clips of `--clips FOLDER`. Accuracy and CPU time come from passing every clip
 * through the speech process's own detector, recogniser and filter. Latency and memory come from calls to a lab site.
 */
import process from 'node:process';
import { openRecogniser } from '#appliance/speech/engines/open-recogniser.js';
import { openVoiceModel } from '#appliance/speech/engines/voice-models.js';
import { EchoFilter } from '#appliance/speech/model/clean-text.js';
import { TELEPHONE_RATE, upsample } from '#appliance/speech/model/signal.js';
import { VoiceDetector } from '#appliance/speech/model/voice-detector.js';
import { editDistance } from '#cluster/base/edit-distance.js';
import { decodeMuLaw } from '#cluster/base/tone.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { classify } from '#cluster/rules/triage/model/classify.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { clock } from '#test/support/box/test-box.js';
import { readings } from '#test/support/readings.js';
import { obtainModel, readClips, type Clip } from '#test/support/speech/clips.js';
import { LEADING_PAUSE_MS, withPauses } from '#test/support/speech/sounds.js';
import { SpeechSite } from '#test/support/speech/speech-site.js';
import { lettersOf } from '#web-admin/features/patients/speech/model/score-clips.js';
import { KEYWORDS } from '#test/support/speech/telephone-line.js';
import { BenchUsageError, parseBenchArguments } from './bench-arguments.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'speech';
export const metrics: Metrics = {
  keywordRecall: { unit: 'share', help: 'medical clips whose keyword is found, by characters or by sound' },
  emergencyRecall: {
    unit: 'share',
    help: "clips with one of the demo's emergency phrases that raise an emergency",
  },
  falseAlarmClips: {
    unit: 'clips',
    help: 'other clips in which a medical keyword is found, or that would move a queued caller in the demo',
  },
  characterErrorRate: { unit: 'share', help: 'edit distance per character on the natural clips' },
  streamsPerCore: {
    unit: 'streams',
    help: 'seconds of clips per second of CPU: parties who talk without a break',
  },
  keywordToRingMs: {
    unit: 'ms',
    help: "from the end of a queued caller's speech to the INVITE at an emergency seat",
  },
  speechRssMiB: { unit: 'MiB', help: 'resident memory of the speech process after those calls' },
};
/** Number of emergency calls. */
export const trials = { full: 20, quick: 5 };
export const quickMs = 300_000;

const QUICK_CLIPS_EVERY = 4;
const DEMO_RULES = parseRouting(exampleRouting).keywords.filter(
  ({ isOnlyWhenAsked }) => isOnlyWhenAsked !== true,
);

interface Result extends Clip {
  readonly heard: string;
  /** From the first packet that the softphone sends to the end of the speech. */
  readonly speechEndMs: number;
}

const isEmergency = (text: string): boolean => triage({ rules: DEMO_RULES, readings }, text).isEmergency;
const shareOf = <T>(all: readonly T[], fits: (one: T) => boolean): number =>
  all.filter(fits).length / all.length;

/** The keyword of a clip is the shortest medical clip's text within it, or else the demo's phrase within it. */
function keywordOf({ text }: Clip, medical: readonly Clip[]): string {
  const [word] = medical
    .map((one) => one.text)
    .filter((one) => one !== text && text.includes(one))
    .sort((a, b) => a.length - b.length);
  const isWord = medical.some((one) => one.text !== text && one.text.includes(text));
  const [hit] = classify(parseRouting(exampleRouting).keywords, text, readings).hits;
  return word ?? (isWord || hit === undefined ? text : text.slice(hit.start, hit.end));
}

async function recogniseAll(
  clips: readonly Clip[],
  setting: RecogniserSetting,
  { add, log, signal }: BenchContext,
): Promise<readonly Result[]> {
  const recogniser = await openRecogniser(setting, clock);
  const voiceModel = await openVoiceModel(setting);
  const echoes = new EchoFilter(readings);
  const results: Result[] = [];
  const before = process.cpuUsage();
  for (const clip of clips) {
    signal.throwIfAborted();
    const samples = Float32Array.from(withPauses(clip.audio), (byte) => decodeMuLaw(byte) / 32_768);
    const detector = new VoiceDetector(voiceModel);
    let [heard, speechEndMs] = ['', LEADING_PAUSE_MS];
    for (let at = 160; at <= samples.length; at += 160)
      for (const event of await detector.push(samples.subarray(at - 160, at))) {
        if (event.kind !== 'ended') continue;
        // The keywords cost time here as in a call, but only the unbiased text acts without a question.
        const { text } = await recogniser.recognise(upsample(event.samples), {
          keywords: KEYWORDS,
          expected: [],
        });
        heard += echoes.remove(text);
        speechEndMs = (1000 * at) / TELEPHONE_RATE - event.agoMs;
      }
    results.push({ ...clip, heard, speechEndMs });
    log(`${clip.file}\t${clip.text}\t${heard}`);
  }
  const { user, system } = process.cpuUsage(before);
  const seconds = clips.reduce((sum, { audio }) => sum + audio.length / TELEPHONE_RATE, 0);
  add('streamsPerCore', seconds / ((user + system) / 1e6));
  return results;
}

function score(results: readonly Result[], all: readonly Clip[], { add, log }: BenchContext): void {
  const medical = all.filter(({ set }) => set === 'med');
  const rules = [...new Set(medical.map((clip) => keywordOf(clip, medical)))].map((id) => ({
    id,
    keywords: [id],
    action: { kind: 'emergency' as const },
  }));
  const found = (text: string): string[] => classify(rules, text, readings).hits.map(({ ruleId }) => ruleId);
  const positives = results.filter(({ set }) => set === 'med');
  const isFound = (result: Result): boolean => found(result.heard).includes(keywordOf(result, medical));
  const alarms = results.filter(
    ({ set, heard }) =>
      set !== 'med' &&
      (found(heard).length > 0 || triage({ rules: DEMO_RULES, readings }, heard).intent !== undefined),
  );
  for (const one of positives) if (!isFound(one)) log(`missed: ${one.file} ${one.text}, heard ${one.heard}`);
  for (const { file, heard } of alarms) log(`false alarm: ${file}, heard ${heard}`);
  add('keywordRecall', shareOf(positives, isFound));
  const emergencies = positives.filter(({ text }) => isEmergency(text));
  add(
    'emergencyRecall',
    shareOf(emergencies, ({ heard }) => isEmergency(heard)),
  );
  add('falseAlarmClips', alarms.length);
  const natural = results.filter(({ set }) => set === 'real');
  const errors = natural.reduce(
    (sum, { text, heard }) => sum + editDistance(lettersOf(text), lettersOf(heard)),
    0,
  );
  add('characterErrorRate', errors / natural.flatMap(({ text }) => lettersOf(text)).length);
}

async function measureCalls(
  results: readonly Result[],
  setting: RecogniserSetting,
  { trials: count, add, log, signal }: BenchContext,
): Promise<void> {
  const recognised = results.filter(({ text, heard }) => isEmergency(text) && isEmergency(heard));
  const cleanUps: (() => unknown)[] = [];
  try {
    const site = await SpeechSite.start({ defer: (cleanUp) => void cleanUps.unshift(cleanUp) }, setting);
    for (let trial = 0; trial < count && !signal.aborted; trial += 1) {
      const clip = recognised[trial % recognised.length];
      if (clip === undefined) throw new Error('no clip with an emergency phrase was recognised');
      const caller = await site.dial();
      const startMs = await site.lab.trunk.nowMs();
      await site.say(caller, clip.audio);
      const ringing = await site.untilRinging(site.emergency, caller, 15_000).catch(() => undefined);
      if (ringing === undefined) log(`missed in a call: ${clip.file}`);
      else {
        add('keywordToRingMs', (ringing.times.invite ?? NaN) - startMs - clip.speechEndMs);
        await site.answer(site.emergency, caller, ringing);
      }
      await site.finish(site.emergency, caller);
    }
    add('speechRssMiB', (await site.untilReady('a')).rssBytes / 2 ** 20);
  } finally {
    for (const cleanUp of cleanUps) await cleanUp();
  }
}

export async function run(context: BenchContext): Promise<void> {
  const { clips: folder, model } = parseBenchArguments(process.argv.slice(2));
  if (folder === undefined) throw new BenchUsageError('this benchmark needs --clips FOLDER');
  const all = readClips(folder);
  const clips = all.filter((_, at) => !context.quick || at % QUICK_CLIPS_EVERY === 0);
  const setting = await obtainModel(model, context.log);
  const results = await recogniseAll(clips, setting, context);
  score(results, all, context);
  await measureCalls(results, setting, context);
}
