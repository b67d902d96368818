/** An SMS broadcast that lasts all day, and a few automated calls at the start of each event. */
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.js';
import type { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { countStates, LabBroadcast } from '#test/support/business/lab-broadcast.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { Calls } from './calls.js';
import { findRepeated } from './count.js';
import { SLOW, type Day, type Traffic } from './day.js';

const SMS_PER_SECOND = { day: 2, rest: 200 };
/** The outcome of one batch is unknown if its node stops. This allows one for each stop, and for each election. */
const UNKNOWN_MAX = 6 * SMS_PER_SECOND.day;
const CALLS_PER_EVENT = 3;
const CALL_SETTINGS = {
  kind: 'list',
  channels: ['call'],
  callText: '这里是示范医院，请按时服药。',
  attemptsMax: 1,
  retryMinutes: 60,
  validHours: 2,
} as const;

export class Campaigns implements Traffic {
  readonly name = 'campaign messages';
  readonly #callCampaignIds: string[] = [];
  readonly #day: Day;
  readonly #his: LabHis;
  readonly #calls: Calls;
  readonly #broadcast: LabBroadcast;
  readonly #recipients: number;

  /** Also starts the demo HIS. @param seconds How long the broadcast would last. */
  static async prepare(day: Day, his: LabHis, calls: Calls, seconds: number): Promise<Campaigns> {
    const recipients = seconds * SMS_PER_SECOND.day;
    return new Campaigns(day, his, calls, await LabBroadcast.prepare(day.box, his, recipients), recipients);
  }

  private constructor(day: Day, his: LabHis, calls: Calls, broadcast: LabBroadcast, recipients: number) {
    this.#day = day;
    this.#his = his;
    this.#calls = calls;
    this.#broadcast = broadcast;
    this.#recipients = recipients;
  }

  async start(): Promise<void> {
    await this.#his.connectSms(SMS_PER_SECOND.day);
    await this.#broadcast.start();
  }

  async callPatients(): Promise<void> {
    const { box } = this.#day;
    const first = 13_500_000_000 + this.#callCampaignIds.length * CALLS_PER_EVENT;
    const { id } = await box.requestBusiness('b', 'createCampaign', {
      settings: { ...CALL_SETTINGS, name: `Calls from ${String(first)}` },
      rows: Array.from({ length: CALLS_PER_EVENT }, (_, index) => ({
        line: index + 1,
        cells: [String(first + index), '王珅'],
      })),
      by: 'test',
    });
    this.#callCampaignIds.push(id);
    await box.requestBusiness('b', 'controlCampaign', { id, action: 'start' });
  }

  async count(): Promise<number> {
    return (await this.#broadcast.listReceived()).length;
  }

  async finish(): Promise<void> {
    await this.#his.connectSms(SMS_PER_SECOND.rest);
    for (const id of [this.#broadcast.id, ...this.#callCampaignIds]) {
      const isFinished = async () => {
        const campaign = await this.#read(id);
        return campaign.state === 'finished' || notYet(campaign.counts);
      };
      await waitFor('the campaign has finished', isFinished, { ...SLOW, deadlineMs: 150_000 });
    }
  }

  async check(): Promise<void> {
    const day = this.#day;
    const messages = await this.#his.ask('smsReceived');
    day.expectNone('SMS that were sent twice', findRepeated(messages.map(({ to, text }) => `${to} ${text}`)));
    const states = countStates(await this.#read(this.#broadcast.id));
    const { delivered = 0, failed = 0, unknown = 0 } = states;
    day.log(`  the broadcast: ${JSON.stringify(states)}`);
    day.context.add('smsSent', delivered);
    // The SMS centre cannot deliver to one number in 10,000.
    day.expectAtLeast('delivered SMS', delivered, this.#recipients - UNKNOWN_MAX - 1);
    day.expectNone(
      'recipients without exactly one outcome',
      delivered + failed + unknown === this.#recipients ? [] : [states],
    );
    const reached = new Set(messages.map(({ to }) => to));
    const { entries } = await day.box.requestBusiness('b', 'campaignRecipients', {
      id: this.#broadcast.id,
      state: 'delivered',
      limit: this.#recipients,
    });
    day.expectNone(
      'SMS that count as delivered and were not sent',
      entries.filter(({ number }) => !reached.has(number.replace('+86', ''))),
    );

    const called = this.#calls.dialled.filter((number) => number.startsWith('135'));
    day.context.add('automatedCalls', called.length);
    // A call that a failed node had claimed is never repeated.
    day.expectAtLeast('automated calls', called.length, (this.#callCampaignIds.length - 1) * CALLS_PER_EVENT);
    day.expectNone('patients who were called twice', findRepeated(called));
  }

  #read(id: string): Promise<CampaignProgress> {
    return this.#day.askAnyNode('the campaign is read', (node) =>
      this.#day.box.runService(node, 'readCampaign', id),
    );
  }
}
