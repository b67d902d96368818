/**
 * Synthetic callers book appointments and report emergencies through a noisy G.711 line. The voice detector, the recogniser, call
 * control and the business process are real, and run in this process. SIP, RTP, the store and the HIS are simulated.
 */
import process from 'node:process';
import { SETTLE_MS } from '#appliance/call-control/ivr/turn-listener.js';
import { openRecogniser } from '#appliance/speech/engines/open-recogniser.js';
import { PAUSE_MS } from '#appliance/speech/model/voice-detector.js';
import { addDays } from '#cluster/base/calendar.js';
import { RealClock } from '#cluster/base/clock.js';
import { seededRng } from '#cluster/base/rng.js';
import { understand } from '#cluster/rules/assistant/model/understand.js';
import { readings } from '#test/support/readings.js';
import { BookingLine, TIMES } from '#test/support/speech/booking-line.js';
import { DOCTORS } from '#test/support/speech/clinics.js';
import { obtainModel, speakMandarin } from '#test/support/speech/clips.js';
import { openKokoro } from '#test/support/speech/kokoro.js';
import { hear, overTelephone } from '#test/support/speech/telephone-line.js';
import { openMemoryStore } from '#test/support/store/test-store.js';
import { parseBenchArguments } from './bench-arguments.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'voice';
export const metrics: Metrics = {
  completedShare: {
    unit: 'share',
    help: 'synthetic callers whose wanted slot, and no other, is booked by voice',
  },
  wrongWrites: { unit: 'bookings', help: 'bookings of a slot that the caller did not want' },
  emergencyRecall: {
    unit: 'share',
    help: 'synthetic callers who reach the emergency queue with one sentence, and then stay silent',
  },
  replyMs: {
    unit: 'ms',
    help: 'from the end of the speech to the reply: the fixed pauses, recognition and the turn',
  },
  replyCpuMs: { unit: 'ms', help: 'the same with CPU time for elapsed time: an estimate for one idle core' },
};
/** Each trial is one booking and one emergency. 32 give every goal to every voice. */
export const trials = { full: 32, quick: 8 };

/** Two women and a man from Kokoro, and the man of the built-in prompts. */
const VOICES = ['zf_xiaoxiao', 'zm_yunyang', 'zf_xiaoyi', 'prompts'];
const TURNS_MAX = 8;
const TRIAL_MS_MAX = 30_000;
/** On virtual time. The question whether it is urgent has then gone unanswered. */
const SILENCE_MS = 40_000;

interface Goal {
  readonly opening: string;
  readonly clinic: keyof typeof DOCTORS;
  readonly days: 1 | 2;
  /** The index of the doctor and of the time. */
  readonly slot: 0 | 1;
  readonly choice: string;
  readonly yes: string;
}

const GOALS: readonly Goal[] = [
  { opening: '我想挂明天的心内科', clinic: '心内科', days: 1, slot: 0, choice: '第一个', yes: '好的' },
  { opening: '帮我约后天的骨科', clinic: '骨科', days: 2, slot: 1, choice: '十点的', yes: '可以' },
  { opening: '我要挂眼科', clinic: '眼科', days: 1, slot: 1, choice: '刘海燕医生', yes: '是的' },
  { opening: '我要挂号', clinic: '皮肤科', days: 2, slot: 0, choice: '八点半', yes: '没问题' },
  { opening: '挂明天郭秀兰医生的号', clinic: '消化内科', days: 1, slot: 1, choice: '十点', yes: '确认' },
  { opening: '牙疼，想约明天的号', clinic: '口腔科', days: 1, slot: 1, choice: '第二个', yes: '对' },
  { opening: '后天内分泌科有号吗', clinic: '内分泌科', days: 2, slot: 0, choice: '郑宏伟', yes: '好的' },
  { opening: '预约明天上午呼吸内科', clinic: '呼吸内科', days: 1, slot: 0, choice: '最早的', yes: '可以' },
];
const EMERGENCIES = [
  '胸痛',
  '我爸昏迷了',
  '孩子喘不上气',
  '她吐了好多血',
  '老人叫不醒了',
  '孩子在抽搐',
  '有人喝了农药',
  '我胸口疼得厉害',
];

/** Says a text and listens to the reply. */
type Say = (line: BookingLine, text: string) => Promise<void>;

/** Returns the date, the time and the doctor. */
function slotOf({ today }: BookingLine, { clinic, days, slot }: Goal): readonly string[] {
  return [addDays(today, days), TIMES[slot], DOCTORS[clinic][slot]];
}

/** Returns the caller's answer to the open question, and a fuller wording for when that has been tried. */
function listAnswers(line: BookingLine, goal: Goal): readonly [string, string] {
  const { lines = [], choices = [], next } = line.reply ?? {};
  const isWanted = (said: unknown): boolean =>
    slotOf(line, goal).every((value) => JSON.stringify(said).includes(value));
  const asks = (pattern: RegExp): boolean => lines.some(({ template }) => pattern.test(template));
  const day = goal.days === 1 ? '明天' : '后天';
  const request = `我要预约${day}的${goal.clinic}`;
  const position = '一二三'.charAt(choices.findIndex(isWanted));
  if (line.caller.position?.urgency === 'asking') return ['不紧急', '不是急症'];
  if (next?.kind === 'confirm') return isWanted(lines) ? [goal.yes, '是的，确认办理'] : ['不对', request];
  if (position !== '') return [goal.choice, `我要第${position}个`];
  if (asks(/^askSamePatient/)) return ['是的', '是我本人'];
  if (asks(/^askDay/)) return [day, request];
  return [asks(/^ask\w*Department/) ? goal.clinic : goal.opening, request];
}

async function book(line: BookingLine, goal: Goal, say: Say): Promise<void> {
  const tried = new Set<string>();
  for (let turn = 0; turn < TURNS_MAX && line.booked.length === 0 && line.caller.position; turn += 1) {
    const [first, fuller] = listAnswers(line, goal);
    await say(line, tried.has(first) ? fuller : first);
    tried.add(first);
  }
}

async function openVoices({ add, log, signal }: BenchContext): Promise<(voice: string) => Say> {
  const { model } = parseBenchArguments(process.argv.slice(2));
  const [setting, synthesise] = await Promise.all([obtainModel(model, log), openKokoro(log)]);
  const recogniser = await openRecogniser(setting, new RealClock());
  const rng = seededRng('voice');
  // The business process trains its classifier before the first call too.
  understand('头疼挂什么科', { today: '2027-01-04' }, { readings });
  return (voice) => async (line, text) => {
    signal.throwIfAborted();
    const samples =
      voice === 'prompts'
        ? overTelephone(await speakMandarin(text), 'ul', rng)
        : overTelephone(await synthesise(`${text}。`, voice), 'al', rng);
    const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
    const heard = await hear(recogniser, samples);
    for (const utterance of heard) line.caller.startSpeaking()(utterance);
    await line.caller.wait(2 * SETTLE_MS);
    // Both pauses pass on virtual time.
    if (heard.length > 0) {
      const { user, system } = process.cpuUsage(startCpu);
      add('replyMs', PAUSE_MS + SETTLE_MS + performance.now() - startMs);
      add('replyCpuMs', PAUSE_MS + SETTLE_MS + (user + system) / 1000);
    }
    await line.listen();
    log([voice, text, heard.join(' '), line.caller.queued || line.reply?.lines.at(-1)?.template].join('\t'));
  };
}

export async function run(context: BenchContext): Promise<void> {
  const { trials: count, add, log, signal, remainingMs } = context;
  const speakAs = await openVoices(context);
  const totals = { trials: 0, completed: 0, wrong: 0, raised: 0 };
  await withCleanUp(async (deferLast) => {
    const store = openMemoryStore({ defer: deferLast });
    for (let at = 0; at < count && !signal.aborted && remainingMs() > TRIAL_MS_MAX; at += 1) {
      const say = speakAs(VOICES[(at + Math.floor(at / GOALS.length)) % VOICES.length]!);
      const goal = GOALS[at % GOALS.length]!;
      let isCompleted = false;
      await withCleanUp(async (defer) => {
        const line = await BookingLine.dial({ defer }, store);
        await book(line, goal, say);
        const wanted = slotOf(line, goal).join(' ');
        isCompleted = line.booked.join() === wanted;
        totals.wrong += line.booked.filter((slot) => slot !== wanted).length;
      });
      await withCleanUp(async (defer) => {
        const line = await BookingLine.dial({ defer }, store);
        await say(line, EMERGENCIES[at % EMERGENCIES.length]!);
        await line.caller.wait(SILENCE_MS);
        totals.raised += Number(line.caller.node.control.queue.waiting[0]?.emergency !== undefined);
      });
      totals.completed += Number(isCompleted);
      totals.trials += 1;
      log(`synthetic callers so far: ${JSON.stringify(totals)}`);
    }
  }).catch((error: unknown) => {
    // At the time limit, the finished trials still count.
    if (error !== signal.reason) throw error;
  });
  if (totals.trials === 0)
    throw new Error('preparing the models used up the time; they are kept, so run it again');
  add('completedShare', totals.completed / totals.trials);
  add('wrongWrites', totals.wrong);
  add('emergencyRecall', totals.raised / totals.trials);
}
