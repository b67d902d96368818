/** Sends an SMS broadcast at a lab site, and compares Wardline's report with what the SMS centre has received. */
import type { CampaignProgress } from '../../../cluster/contracts/campaigns.js';
import type { Box } from '../../../ops/lab/box.js';
import type { LabHis } from '../../../ops/lab/his/lab-his.js';
import { notYet, waitFor } from '../wait.js';

const FEED_CONNECTIONS = 60;
const FEED_BATCH = 2000;

export function countStates({ counts }: CampaignProgress): Readonly<Record<string, number>> {
  const totals: Record<string, number> = {};
  for (const { state, count } of counts) totals[state] = (totals[state] ?? 0) + count;
  return totals;
}

export class LabBroadcast {
  readonly id: string;
  readonly #box: Box;
  readonly #his: LabHis;

  /** Feeds the demo patients and has node A select them. Ten patients have nine numbers. */
  static async prepare(box: Box, his: LabHis, patients: number): Promise<LabBroadcast> {
    await his.start();
    await his.connectSms(500);
    for (let from = 0; from < patients; from += FEED_BATCH)
      await his.ask('register', {
        from,
        count: Math.min(FEED_BATCH, patients - from),
        connections: FEED_CONNECTIONS,
      });
    const { id } = await box.requestBusiness('a', 'createCampaign', {
      settings: {
        name: 'Heat warning',
        kind: 'broadcast',
        channels: ['sms'],
        regions: ['11'],
        smsText: '今日发布高温红色预警，请减少外出。退订回TD',
        attemptsMax: 1,
        retryMinutes: 60,
      },
      by: 'test',
    });
    const broadcast = new LabBroadcast(box, his, id);
    await broadcast.until('the recipients are selected', ({ state }) => state === 'draft');
    return broadcast;
  }

  private constructor(box: Box, his: LabHis, id: string) {
    this.#box = box;
    this.#his = his;
    this.id = id;
  }

  async start(): Promise<void> {
    await this.#box.requestBusiness('a', 'controlCampaign', {
      id: this.id,
      action: 'start',
      approvedBy: 'second',
    });
  }

  /** Polls node B, which the tests never kill. */
  until(what: string, isMet: (campaign: CampaignProgress) => boolean): Promise<CampaignProgress> {
    const probe = async () => {
      const campaign = await this.#box
        .requestBusiness('b', 'campaign', { id: this.id })
        .catch(() => undefined);
      return campaign !== undefined && isMet(campaign) ? campaign : notYet(campaign && countStates(campaign));
    };
    return waitFor(what, probe, { deadlineMs: 200_000, intervalMs: 500 });
  }

  /** Returns the number of each message that the SMS centre has received, in national format. */
  async listReceived(): Promise<readonly string[]> {
    return (await this.#his.ask('smsReceived')).map(({ to }) => to);
  }
}
