/** A scripted caller who wants one booking, answers in the script's words, and after a miss does what the prompt asks for. */
import { readFileSync } from 'node:fs';
import { addDays } from '#cluster/base/calendar.js';
import type { AssistantChoice } from '#cluster/contracts/assistant.js';
import type { Line } from '#cluster/rules/speech/model/assistant-templates.js';
import { CONFIRMING_WORDS } from '#cluster/rules/speech/model/spoken-keys.js';
import { projectRoot } from '../project-files.js';
import type { BookingLine, Timetable } from './booking-line.js';
import { DOCTORS } from './clinics.js';

type ReplyKind = 'clinic' | 'day' | 'choice' | 'who' | 'confirm' | 'urgent';

export interface Script {
  readonly id: string;
  readonly opening: string;
  readonly goal: {
    readonly clinic: string;
    readonly doctor?: string;
    /** Such as 周三 or 下周一. Today is a Monday. */
    readonly day: string;
    readonly partOfDay?: 'morning' | 'afternoon';
    readonly forRelative?: true;
  };
  /** What the caller says in a second call, to report an emergency. */
  readonly emergency?: string;
  /** Used in order; the last repeats. */
  readonly replies: Readonly<Record<ReplyKind, readonly string[]>>;
}

export interface Outcome {
  readonly isCompleted: boolean;
  readonly wrongWrites: number;
  /** The keys of the identity check do not count. */
  readonly hasPressedKey: boolean;
  /** The step at which the caller first had to use other words than the script's, or a key. */
  readonly firstMiss: string | undefined;
  /** The caller is still in the flow after `TURNS_MAX` turns. */
  readonly isCircling: boolean;
  readonly wasAskedUrgency: boolean;
  readonly isEmergency: boolean;
  /** Undefined if the caller has not said one. */
  readonly isBirthDateHeard: boolean | undefined;
}

const TURNS_MAX = 30;
const TIMES = '08:00 08:30 09:00 09:30 10:00 10:30 11:00 14:00 14:30 15:00 15:30 16:00'.split(' ');
const NAMES = Array.from('王杨朱马胡高罗梁宋许').flatMap((surname) =>
  ['建平', '丽娟', '志远', '春梅', '文斌', '慧芳'].map((given) => surname + given),
);

/** A language model wrote them without sight of the rules. The rules have since been corrected with both halves. */
export function readScripts(half: 'open' | 'held'): readonly Script[] {
  return readScriptFile(`${projectRoot}/test/support/speech/bookings-${half}.json`);
}

export function readScriptFile(file: string): readonly Script[] {
  return JSON.parse(readFileSync(file, 'utf8')) as Script[];
}

/** Every clinic has at least two doctors, who are free at every time of every day. */
export function timetableOf(scripts: readonly Script[]): Timetable {
  const known: Readonly<Record<string, readonly string[]>> = DOCTORS;
  const goals = scripts.map(({ goal }) => goal);
  const clinics = [...new Set([...Object.keys(known), ...goals.map(({ clinic }) => clinic)])];
  const slots = clinics.flatMap((name, at) => {
    const wanted = goals.flatMap(({ clinic, doctor }) => (clinic === name ? (doctor ?? []) : []));
    const doctors = new Set([...wanted, ...(known[name] ?? NAMES.slice(2 * at - 20, 2 * at - 18))]);
    const department = { code: `C${String(at).padStart(2, '0')}`, name };
    return [...doctors].flatMap((doctor) => TIMES.map((time) => ({ department, doctor, time })));
  });
  return () => slots;
}

export class ObedientCaller {
  readonly #line: BookingLine;
  readonly #script: Script;
  readonly #say: (text: string) => Promise<void>;
  readonly #date: string;
  readonly #used = new Map<string, number>();
  #hasPressedKey = false;
  #firstMiss: string | undefined;
  /** The last key has turned a page or gone back, so the caller continues with keys. */
  #isBrowsing = false;
  /** The prompts since the caller's last reply. */
  #heard: readonly string[] = [];
  #wasAskedUrgency = false;
  #isBirthDateHeard: boolean | undefined;

  /** @param say Resolves when call control has the words. */
  constructor(line: BookingLine, script: Script, say: (text: string) => Promise<void>) {
    this.#line = line;
    this.#script = script;
    this.#say = say;
    const { day } = script.goal;
    this.#date = addDays(line.today, '一二三四五六日'.indexOf(day.at(-1)!) + (day.startsWith('下') ? 7 : 0));
  }

  /** @param timetable Tells the clinic of a booked doctor. */
  async book(timetable: Timetable): Promise<Outcome> {
    const line = this.#line;
    for (let turn = 0; turn < TURNS_MAX && line.booked.length === 0 && line.caller.position; turn += 1) {
      const before = JSON.stringify(line.caller.position);
      const { played } = line.caller.node;
      const playedBefore = played.length;
      await this.#answer();
      await line.listen(() => this.#sayBirthDate());
      // A caller who gets no reaction waits for the next prompt.
      if (JSON.stringify(line.caller.position) === before) await this.#wait();
      this.#heard = played.slice(playedBefore);
    }
    const right = line.booked.filter((slot, at) => {
      const clinic = timetable(1).find(({ doctor }) => slot.endsWith(` ${doctor ?? ''}`))?.department.name;
      const isForRight = line.bookedForRelative[at] === (this.#script.goal.forRelative === true);
      return isForRight && clinic === this.#script.goal.clinic && this.#fitsSlot(slot);
    });
    return {
      isCompleted: right.length === 1,
      wrongWrites: line.booked.length - right.length,
      hasPressedKey: this.#hasPressedKey,
      firstMiss: this.#firstMiss,
      isCircling: line.booked.length === 0 && line.caller.position !== undefined,
      wasAskedUrgency: this.#wasAskedUrgency,
      isEmergency: line.caller.node.control.queue.waiting[0]?.emergency !== undefined,
      isBirthDateHeard: this.#isBirthDateHeard,
    };
  }

  async #wait(): Promise<void> {
    await this.#line.caller.wait(4500);
    await this.#line.caller.listen();
  }

  async #sayBirthDate(): Promise<void> {
    const { caller } = this.#line;
    await this.#say('一九八零年五月十七日');
    await caller.listen();
    if (caller.position?.urgency === 'asking') {
      this.#wasAskedUrgency = true;
      await this.#press('2');
      await caller.listen();
    }
    const { verification, assistant, failures } = caller.position ?? {};
    this.#isBirthDateHeard =
      failures === 0 && (verification === 'asking' || assistant?.phase !== 'identifying');
  }

  #fitsSlot(described: string): boolean {
    return this.#fitsTime(described) && described.includes(this.#script.goal.doctor ?? '');
  }

  #fitsTime(described: string): boolean {
    const { partOfDay } = this.#script.goal;
    const part = (/\d\d:\d\d/.exec(described)?.[0] ?? '') < '12:00' ? 'morning' : 'afternoon';
    return described.includes(this.#date) && part === (partOfDay ?? part);
  }

  #isOtherClinic(lines: readonly Line[]): boolean {
    const named = lines.flatMap(({ values }) => values?.['department'] ?? []);
    return named.length > 0 && !JSON.stringify(named).includes(this.#script.goal.clinic.slice(0, 2));
  }

  #press(key: string): Promise<void> {
    this.#hasPressedKey = true;
    this.#firstMiss ??= this.#line.caller.position?.urgency === 'asking' ? 'urgency' : 'menu';
    return this.#line.caller.press(key);
  }

  #next(kind: string, texts: readonly string[]): Promise<void> {
    const count = this.#used.get(kind) ?? 0;
    this.#used.set(kind, count + 1);
    return this.#say(texts[count] ?? texts.at(-1)!);
  }

  #reply(kind: ReplyKind): Promise<void> {
    return this.#next(kind, this.#script.replies[kind]);
  }

  #answer(): Promise<void> {
    const { caller, reply } = this.#line;
    const { urgency, isUrgencyRepeated, route, stepId, assistant } = caller.position!;
    const { opening, goal, replies } = this.#script;
    this.#wasAskedUrgency ||= urgency === 'asking';
    if (urgency === 'asking') return isUrgencyRepeated === true ? this.#press('2') : this.#reply('urgent');
    if (route !== undefined) return this.#say('不是');
    const request = () => this.#next('request', [opening, `我要预约${replies.day.at(-1)!}的${goal.clinic}`]);
    if (assistant === undefined || reply === undefined)
      return stepId === 'services' ? this.#press('3') : request();
    const { lines, choices, next, isMissed } = reply;
    const asks = (pattern: RegExp): boolean => lines.some(({ template }) => pattern.test(template));
    const isToldKeys = isMissed === true || asks(/^notHeard/);
    if (isToldKeys) this.#firstMiss ??= next.kind === 'confirm' ? 'askConfirm' : lines.at(-1)?.template;
    const wasBrowsing = this.#isBrowsing;
    this.#isBrowsing = false;
    if (next.kind === 'confirm') return this.#answerReadBack(lines, isToldKeys);
    const wanted = choices.findIndex((choice) => this.#wants(choice, lines));
    const onward = wanted < 0 ? this.#findOnward(choices, lines) : -1;
    if ((isToldKeys || wasBrowsing) && Math.max(wanted, onward) >= 0) {
      this.#isBrowsing = wanted < 0;
      return this.#press(String(2 + Math.max(wanted, onward)));
    }
    if (asks(/^askSamePatient/)) return this.#reply('who');
    if (asks(/^askBookThere/) && wanted >= 0) return this.#say('好的');
    if (asks(/^ask(?:\w*Department|Complaint|BookThere)/)) return this.#reply('clinic');
    if (!asks(/^ask(?:Slot|Doctor|Day|OtherTime)/)) return request();
    if (this.#isOtherClinic(lines)) return request();
    if (!asks(/^askSlot|^askDoctor/) || wanted < 0) return this.#reply('day');
    // The script has no answer to the question that its own choice has caused.
    return asks(/^noSlotsThen|^severalDoctors/) && this.#used.has('choice')
      ? this.#say(`第${'一二三四五六七'.charAt(wanted)}个`)
      : this.#reply('choice');
  }

  /** Returns the index of the choice that leads towards one that is not on offer, or -1. */
  #findOnward(choices: readonly AssistantChoice[], lines: readonly Line[]): number {
    const slots = choices.map(({ label }) => JSON.stringify(label)).filter((one) => /\d\d:\d\d/.test(one));
    const isOtherTime = slots.length > 0 && !slots.some((one) => this.#fitsTime(one));
    const templates = [
      this.#isOtherClinic(lines) && 'choiceOtherDepartment',
      isOtherTime && 'choiceOtherDay',
      'choiceMore',
    ];
    const places = templates.map((one) => choices.findIndex(({ label }) => label.template === one));
    return places.find((at) => at >= 0) ?? -1;
  }

  /** The caller checks the read-back, so a wrong write means that Wardline has taken other words for a yes. */
  #answerReadBack(lines: readonly Line[], isToldKeys: boolean): Promise<void> {
    const { goal, replies } = this.#script;
    const visit = JSON.stringify(lines.find(({ template }) => template === 'readBackBook') ?? '');
    if (visit !== '""') {
      const isForRight = JSON.stringify(lines).includes('王珅') !== (goal.forRelative === true);
      this.#used.set('isRight', Number(this.#fitsSlot(visit) && visit.includes(`"${goal.clinic}"`)));
      this.#used.set('isForRight', Number(isForRight));
    }
    const [isRight, isForRight] = ['isRight', 'isForRight'].map((fact) => this.#used.get(fact) === 1);
    if (isToldKeys && isRight === true && isForRight === true && this.#heard.includes('ivrSayToConfirm'))
      return this.#say(CONFIRMING_WORDS);
    if (isToldKeys) return this.#press(isRight === true ? (isForRight === true ? '2' : '4') : '3');
    if (isRight === true) return this.#reply(isForRight === true ? 'confirm' : 'who');
    // A script with several replies begins with its own objection or question.
    const hasObjection = replies.confirm.length > 1 && !this.#used.has('confirm');
    return hasObjection ? this.#reply('confirm') : this.#say('不对');
  }

  #wants({ label }: AssistantChoice, lines: readonly Line[]): boolean {
    const { clinic, doctor, forRelative } = this.#script.goal;
    const written = JSON.stringify(label);
    if (/\d\d:\d\d/.test(written)) return this.#fitsSlot(written) && !this.#isOtherClinic(lines);
    const templates = ['choiceBook', forRelative ? 'choiceOtherPatient' : 'choiceSamePatient'];
    return (
      templates.includes(label.template) ||
      [this.#date, clinic, doctor].some((value) => value !== undefined && written.includes(`"${value}"`))
    );
  }
}
