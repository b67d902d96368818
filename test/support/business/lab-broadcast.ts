/** Sends an SMS broadcast at a lab site, and compares Wardline's report with what the SMS centre has received. */
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { requestStore } from '../box/test-box.js';
import { notYet, waitFor } from '../wait.js';

/** Adds patients much faster than the feed can. The store's readers accept a field that is not encrypted. */
const ADD_PATIENTS = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
  INSERT INTO his_patients (ref, fields, event_wall_ms, changed_wall_ms)
  SELECT 'bulk' || i, json_object('id', '"B' || i || '"', 'regionCode', '"110105"', 'phones', '["' || (13700000000 + i) || '"]'), 0, 0
  FROM n`;

export function countStates({ counts }: CampaignProgress): Readonly<Record<string, number>> {
  const totals: Record<string, number> = {};
  for (const { state, count } of counts) totals[state] = (totals[state] ?? 0) + count;
  return totals;
}

export class LabBroadcast {
  readonly id: string;
  readonly #box: Box;
  readonly #his: LabHis;

  /** Adds patients with one mobile number each, and has node A select them. */
  static async prepare(box: Box, his: LabHis, patients: number): Promise<LabBroadcast> {
    await his.start();
    await his.connectSms(500);
    const body = [[ADD_PATIENTS, patients]];
    const response = await requestStore(box, 'a', { path: 'db/execute', body, user: 'admin' });
    if (!response.includes('rows_affected')) throw new Error(response);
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
    const { selection } = await broadcast.until(
      'the recipients are selected',
      ({ state }) => state === 'draft',
    );
    if ((selection?.matched ?? 0) < patients)
      throw new Error(`patients are missing: ${JSON.stringify(selection)}`);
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
  until(
    what: string,
    isMet: (campaign: CampaignProgress) => boolean,
    deadlineMs = 200_000,
  ): Promise<CampaignProgress> {
    const probe = async () => {
      const campaign = await this.#box.runService('b', 'readCampaign', this.id).catch(() => undefined);
      return campaign !== undefined && isMet(campaign) ? campaign : notYet(campaign && countStates(campaign));
    };
    return waitFor(what, probe, { deadlineMs, intervalMs: 500 });
  }

  /** Returns the number of each broadcast message that the SMS centre has received, in national format. */
  async listReceived(): Promise<readonly string[]> {
    return (await this.#his.ask('smsReceived'))
      .filter(({ text }) => text.includes('高温'))
      .map(({ to }) => to);
  }
}
