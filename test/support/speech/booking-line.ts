/** A call to the real call control and business process, with a HIS that has free slots in every clinic. Today is a Monday. */
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import type { SlotQuery } from '#appliance/business/patients/connectors/his-adapter.js';
import type { Clinic } from '#cluster/contracts/desk.js';
import { addDays, dayOf, instantOf, weekdayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { AssistantReply } from '#cluster/contracts/assistant.js';
import type { Patient, Slot } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { BusinessNode, resetStore } from '../business/business-node.js';
import { FakeHis } from '../business/fake-his.js';
import { INTERFACE, PATIENT } from '../business/his-scene.js';
import { IvrCaller } from '../fakes/ivr-caller.js';
import { readings } from '../readings.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { CLINICS } from './clinics.js';

const ZONE = 'Asia/Shanghai';
const RELATIVE: Patient = { id: 'P2', name: '李桂芳', birthDate: '1952-03-09', phones: ['13700137000'] };

/** Returns the free slots of a day, each with its time as `HH:MM`. */
export type Timetable = (daysAhead: number) => readonly (Clinic & { readonly time: string })[];

/** Tomorrow and the day after, a clinic's first doctor is free at 08:30, and its second at 10:00. */
const TWO_DAYS: Timetable = (days) =>
  days > 2 ? [] : CLINICS.map((clinic, at) => ({ ...clinic, time: at % 2 === 0 ? '08:30' : '10:00' }));

export class BookingLine {
  readonly #shiftDays = (7 - weekdayOf(dayOf(Date.now(), ZONE))) % 7;
  readonly today = addDays(dayOf(Date.now(), ZONE), this.#shiftDays);
  readonly caller: IvrCaller;
  readonly node: BusinessNode;
  /** The assistant's last reply. */
  reply: AssistantReply | undefined;
  readonly #his = new FakeHis();
  readonly #centre = new DemoSmsCentre();
  #codesRead = 0;

  private constructor(t: Pick<TestContext, 'defer'>, store: StorePort, timetable: Timetable) {
    t.defer(() => this.#centre.close());
    this.#his.patients = [PATIENT, RELATIVE];
    this.#his.owners = new Map();
    const slots = Array.from({ length: 14 }, (_, at) => at + 1).flatMap((days) =>
      timetable(days).map(({ time, ...clinic }): Slot => {
        const start = `${addDays(this.today, days)} ${time}`;
        return { ...clinic, id: `${start} ${clinic.doctor ?? ''}`, startWallMs: instantOf(start, ZONE) };
      }),
    );
    const listSlots = ({ departmentCode, fromWallMs, toWallMs }: SlotQuery) =>
      Promise.resolve(
        slots.filter(
          ({ department, startWallMs }) =>
            startWallMs >= fromWallMs &&
            startWallMs < toWallMs &&
            department?.code === (departmentCode ?? department?.code),
        ),
      );
    const createAdapter = () => Promise.resolve({ ...this.#his.createAdapter(false), listSlots });
    this.node = new BusinessNode(t, store, { createAdapter, triage: { readings } });
    this.node.clock.shiftMs = this.#shiftDays * DAY_MS;
    this.caller = new IvrCaller(async (name, params) => {
      const result = await this.node.business.callMethods[name]!({ ...params, deadlineMs: 60_000 });
      if (name === 'assistantTurn') this.reply = result as AssistantReply;
      return result;
    });
  }

  /** Empties the store, and resolves when the assistant has asked its first question. */
  static async dial(
    t: Pick<TestContext, 'defer'>,
    store: StorePort,
    timetable = TWO_DAYS,
  ): Promise<BookingLine> {
    await resetStore(store);
    const line = new BookingLine(t, store, timetable);
    const { node, caller } = line;
    await node.panel('putInterface', { config: INTERFACE, by: 'test' });
    const port = await line.#centre.listen('127.0.0.1', 0);
    const gateway = { kind: 'smpp', host: '127.0.0.1', port, ...DEMO_SMS_LOGIN } as const;
    const settings = { ...(await readSmsSettings(node.admin)).settings, isEnabled: true, gateway };
    await saveSmsSettings(node.admin, { settings, version: 0, by: 'test' });
    await node.tick();
    // The first call would otherwise begin before the clinics are known.
    await node.business.callMethods['assistantVocabulary']!({});
    await caller.dial();
    await caller.listen();
    return line;
  }

  /** The date, time and doctor of each booking that the HIS has received. */
  get booked(): readonly string[] {
    return this.#his.received.flatMap((request) => /^book (.+)/.exec(request)?.[1] ?? []);
  }

  /** Whether each booking is for the caller's relative. */
  get bookedForRelative(): readonly boolean[] {
    return [...(this.#his.owners?.values() ?? [])].map((id) => id === RELATIVE.id);
  }

  /**
   * Listens to the reply, and enters the date of birth and the SMS code if they are asked for.
   * @param sayBirthDate Tries the caller's own date, 17 May 1980, by voice first.
   */
  async listen(sayBirthDate?: () => Promise<void>): Promise<void> {
    const { caller } = this;
    const isAsked = (): boolean =>
      caller.position?.assistant?.phase === 'identifying' && caller.position.verification === undefined;
    await caller.listen();
    const isForOther = this.reply?.lines.some(({ template }) => template === 'identifyOther') === true;
    if (isAsked() && !isForOther && sayBirthDate !== undefined) {
      await caller.press('#');
      await sayBirthDate();
    }
    if (isAsked()) {
      const number = isForOther ? '13700137000#' : caller.position?.entry?.number === undefined ? '#' : '';
      await caller.press(number + (isForOther ? '19520309' : '19800517'));
      await caller.listen();
    }
    if (caller.position?.verification !== 'asking') return;
    const code = await waitFor('the code has arrived', async () => {
      await this.node.tick();
      return /\d{6}/.exec(this.#centre.smsReceived()[this.#codesRead]?.text ?? '')?.[0] ?? notYet('no SMS');
    });
    this.#codesRead += 1;
    await caller.press(code);
    await caller.listen();
  }
}
