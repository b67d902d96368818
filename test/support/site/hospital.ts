import type { Box } from '#ops/tooling/lab/box.js';
import { enableDemoConsents } from '#ops/tooling/lab/chat/demo-consents.js';
import { LabChat } from '#ops/tooling/lab/chat/lab-chat.js';
import { seedDemo } from '#ops/tooling/lab/demo/lab-demo.js';
import { demoPatient, type DemoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { enableDemoSurveys } from '#ops/tooling/lab/demo/demo-surveys.js';
import { clock } from '../box/test-box.js';
import { eventually, notYet } from '../wait.js';

function patientOf(index: number): DemoPatient & Readonly<Record<'name' | 'phone', string>> {
  const patient = demoPatient(index);
  return { ...patient, name: patient.family + patient.given, phone: patient.phones[0]! };
}

/** The HIS sends this many patients at the start, each with two appointments, reports and a prescription. */
const FED_PATIENTS = 5;

/** The HIS and the SMS centre are not reset, so each story has its own patient. */
export const PATIENTS = {
  ivr: patientOf(1),
  /** The only patient with an appointment in orthopaedics this week, and with one in cardiology in 17 days. */
  reminder: patientOf(2),
  consent: patientOf(3),
  partner: patientOf(4),
  /** Unknown to the site until the story registers this patient. */
  screenPop: patientOf(30),
  /** Unknown to the site until this patient calls. */
  desk: patientOf(31),
  /** Unknown to the site until this patient asks for a code in the chat. */
  chatBooking: patientOf(36),
  /** Unknown to the site until a token names this patient. */
  chatSignIn: patientOf(41),
  /** Unknown until the HIS reports their discharge or visit. */
  followUpByLink: patientOf(33),
  followUpInEmergency: patientOf(34),
  followUpByVoice: patientOf(35),
};

/** The systems around the shared site: the demo HIS, the demo SMS centre and the hospital's website. */
export class Hospital {
  readonly his: LabHis;
  /** The website, which leads to the public listener: web chat, survey forms and consent forms. */
  url = '';
  readonly startedWallMs = clock.wallMs();
  /** IDs of the calls and chats that the demo agent has answered in all stories so far. */
  readonly answeredContacts: string[] = [];
  readonly #box: Box;
  readonly #website: LabChat;

  constructor(box: Box) {
    this.#box = box;
    this.his = new LabHis(box, clock);
    this.#website = new LabChat(box, clock);
  }

  /** Configures the running site as the demo does. */
  async connect(): Promise<void> {
    await this.his.start();
    await this.his.connectSms();
    this.url = await this.#website.start();
    await enableDemoSurveys(this.#box, this.url);
    await enableDemoConsents(this.#box, this.url);
    await Promise.all([
      this.his.ask('feed', { patients: FED_PATIENTS }),
      seedDemo(this.#box, ['articles', 'specialties', 'consentTemplates']),
    ]);
  }

  async stop(): Promise<void> {
    await Promise.all([this.#website.stop(), this.his.stop()]);
  }

  /** Returns the texts that the SMS centre has received for a number, oldest first. */
  async readSms(number: string): Promise<string[]> {
    const messages = await this.his.ask('smsReceived');
    return messages.filter(({ to }) => to.endsWith(number)).map(({ text }) => text);
  }

  /** Waits for an SMS to a number. @returns The part of its text that matches. */
  untilSms(number: string, pattern: RegExp): Promise<string> {
    return eventually(`${number} receives an SMS with ${String(pattern)}`, async () => {
      const texts = await this.readSms(number);
      return pattern.exec(texts.join('\n'))?.[0] ?? notYet(texts);
    });
  }

  /** Waits until the HIS has exactly one message of a type, such as `MDM^T02`, about a patient. @returns Its text. */
  untilHisMessage(type: string, { id }: DemoPatient): Promise<string> {
    return eventually(`the HIS has one ${type} about ${id}`, async () => {
      const all = (await this.his.ask('received')).filter(({ patientId }) => patientId === id);
      const found = all.filter((message) => message.type === type);
      return found.length === 1 ? found[0]?.text : notYet(all.map((message) => message.type));
    });
  }
}
