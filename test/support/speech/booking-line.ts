/** A call to the real call control and business process, with a HIS that has free slots in every clinic. */
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { addDays, dayOf, instantOf } from '#cluster/base/calendar.js';
import type { AssistantReply } from '#cluster/contracts/assistant.js';
import type { Slot } from '#cluster/contracts/patient.js';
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
/** The slot of a clinic's first and second doctor. */
export const TIMES = ['08:30', '10:00'] as const;

export class BookingLine {
  readonly today = dayOf(Date.now(), ZONE);
  readonly caller: IvrCaller;
  readonly node: BusinessNode;
  /** The assistant's last reply. */
  reply: AssistantReply | undefined;
  readonly #his = new FakeHis();
  readonly #centre = new DemoSmsCentre();

  private constructor(t: Pick<TestContext, 'defer'>, store: StorePort) {
    t.defer(() => this.#centre.close());
    this.#his.patients = [PATIENT];
    this.#his.slots = [1, 2].flatMap((days) =>
      CLINICS.map((clinic, at): Slot => {
        const start = `${addDays(this.today, days)} ${TIMES[at % 2] ?? ''}`;
        return { ...clinic, id: `${start} ${clinic.doctor ?? ''}`, startWallMs: instantOf(start, ZONE) };
      }),
    );
    const createAdapter = () => Promise.resolve(this.#his.createAdapter(false));
    this.node = new BusinessNode(t, store, { createAdapter, triage: { readings } });
    this.caller = new IvrCaller(async (name, params) => {
      const result = await this.node.business.callMethods[name]!({ ...params, deadlineMs: 60_000 });
      if (name === 'assistantTurn') this.reply = result as AssistantReply;
      return result;
    });
  }

  /** Empties the store, and resolves when the assistant has asked its first question. */
  static async dial(t: Pick<TestContext, 'defer'>, store: StorePort): Promise<BookingLine> {
    await resetStore(store);
    const line = new BookingLine(t, store);
    const { node, caller } = line;
    await node.panel('putInterface', { config: INTERFACE, by: 'test' });
    const port = await line.#centre.listen('127.0.0.1', 0);
    const gateway = { kind: 'smpp', host: '127.0.0.1', port, ...DEMO_SMS_LOGIN } as const;
    const settings = { ...(await readSmsSettings(node.admin)).settings, isEnabled: true, gateway };
    await saveSmsSettings(node.admin, { settings, version: 0, by: 'test' });
    await node.tick();
    await caller.dial();
    await caller.listen();
    return line;
  }

  /** The date, time and doctor of each booking that the HIS has received. */
  get booked(): readonly string[] {
    return this.#his.received.flatMap((request) => /^book (.+)/.exec(request)?.[1] ?? []);
  }

  /** Listens to the reply, and enters the date of birth and the SMS code if they are asked for. */
  async listen(): Promise<void> {
    const { caller } = this;
    await caller.listen();
    if (caller.position?.assistant?.phase === 'identifying') {
      await caller.press('#19800517');
      await caller.listen();
    }
    if (caller.position?.verification !== 'asking') return;
    const code = await waitFor('the code has arrived', async () => {
      await this.node.tick();
      return /\d{6}/.exec(this.#centre.smsReceived()[0]?.text ?? '')?.[0] ?? notYet('no SMS');
    });
    await caller.press(code);
    await caller.listen();
  }
}
