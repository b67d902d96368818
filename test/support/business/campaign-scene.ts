/** Two business processes with a fake HIS and an SMS centre. The test plays the part of call control. */
import { frame, FrameReader } from '#appliance/business/base/hl7/mllp-frames.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { CampaignsFeature } from '#appliance/business/channels/campaigns/feature.js';
import { readCampaign } from '#appliance/business/channels/campaigns/index.js';
import type { CampaignDetail } from '#appliance/business/channels/campaigns/schemas.js';
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { receiveFrame } from '#appliance/business/patients/connectors/hl7/receiver.js';
import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { createClient, type Client } from '#cluster/base/contract.js';
import type { DialerContract, OutboundCall } from '#cluster/contracts/dialer.js';
import type { Appointment, Patient } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { BusinessNode } from './business-node.js';
import { HisScene } from './his-scene.js';

export const HOUR_MS = 3_600_000;
const HOST = '127.0.0.1';
const WAIT = { deadlineMs: 30_000, intervalMs: 200 };
const TIMESTAMPS = new Timestamps('Asia/Shanghai');

export const REMINDER: CampaignSettings = {
  name: '门诊预约提醒',
  kind: 'appointment',
  channels: ['sms'],
  smsText: '{name}，您预约了{date} {time}的{department}门诊。',
  callText: '您预约了{date}{time}的{department}门诊。',
  attemptsMax: 2,
  retryMinutes: 60,
  offsetHours: 24,
};

export class CampaignScene {
  readonly centre = new DemoSmsCentre();
  readonly site: HisScene;
  readonly dialer: Client<DialerContract>;
  readonly #store: StorePort;
  readonly #nodes: BusinessNode[];
  #sequence = 0;

  static async open(t: TestContext, store: StorePort): Promise<CampaignScene> {
    const scene = new CampaignScene(await HisScene.open(t, store, true), store);
    await store.execute([['DELETE FROM outbound_calls']], 10_000);
    t.defer(() => scene.centre.close());
    const { a } = scene.site;
    const gateway = {
      kind: 'smpp',
      host: HOST,
      port: await scene.centre.listen(HOST, 0),
      ...DEMO_SMS_LOGIN,
    } as const;
    const { settings, version } = await readSmsSettings(a.admin);
    const enabled = { ...settings, isEnabled: true, gateway, signature: '示范医院', perSecond: 500 };
    await saveSmsSettings(a.admin, { settings: enabled, version, by: 'test' });
    await scene.tick();
    return scene;
  }

  private constructor(site: HisScene, store: StorePort) {
    this.#store = store;
    this.site = site;
    this.#nodes = [site.a, site.b];
    this.dialer = createClient(async (name, params) => await site.b.business.callMethods[name]?.(params));
  }

  get nowWallMs(): number {
    return Math.floor(this.site.a.clock.wallMs());
  }

  /** Adds a process that has just started. */
  add(node: BusinessNode): void {
    node.clock.shiftMs = this.site.a.clock.shiftMs;
    this.#nodes.push(node);
  }

  async tick(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.tick()));
  }

  /** Lets some time pass, and resolves when every campaign has read the changes of the index. */
  async catchUp(ms = 120_000): Promise<void> {
    const features = this.#nodes.flatMap((node) => node.features);
    const finishRounds = () =>
      Promise.all(features.filter((one) => one instanceof CampaignsFeature).map((one) => one.settle()));
    // A round that spans the jump of the clock would take the campaigns out of order.
    await finishRounds();
    this.skip(ms);
    await this.tick();
    await finishRounds();
  }

  /** Catches up, and resolves when every SMS that is due has gone out. */
  async settle(): Promise<void> {
    await this.catchUp();
    await this.untilSmsAreOut();
  }

  async untilSmsAreOut(): Promise<void> {
    const pending = `SELECT 1 FROM campaign_recipients
      WHERE news IS NOT NULL OR (channel = 'sms' AND (state = 'queued' OR (state = 'waiting' AND due_wall_ms <= ?)))`;
    await this.untilTrue(
      'all SMS are out',
      async () => (await this.#store.query([pending, this.nowWallMs], 'weak', 5000)).length === 0,
    );
  }

  skip(ms: number): void {
    for (const { clock } of this.#nodes) clock.shiftMs += ms;
  }

  /** Moves the clocks forward to the next such hour in Shanghai. */
  skipTo(hour: number): void {
    const day = 24 * HOUR_MS;
    this.skip((((hour - 8) * HOUR_MS - (this.nowWallMs % day) + day) % day) + 1000);
  }

  async feed(...events: readonly HisEvent[]): Promise<void> {
    await this.site.feed(this.nowWallMs, ...events);
  }

  /** Returns a local time as HL7 writes it. @param time `HHMM`. */
  hl7Time(daysAhead: number, time: string): string {
    return `${TIMESTAMPS.format(this.nowWallMs + daysAhead * 24 * HOUR_MS).slice(0, 8)}${time}00`;
  }

  /** Builds an HL7 message that is a second later than the one before. */
  writeHl7(type: string, ...segments: readonly string[]): string {
    this.#sequence += 1;
    this.skip(1000);
    const time = TIMESTAMPS.format(this.nowWallMs - 1000).slice(0, 14);
    return [`MSH|^~\\&|HIS|DEMO|||${time}||${type}|H${this.#sequence}|P|2.5`, ...segments].join('\r');
  }

  /** Passes a message through the product's HL7 receiver, without a socket. */
  async deliverHl7(message: string): Promise<void> {
    const [[sink], { clock }] = [this.site.his.sinks, this.site.a];
    const [received] = new FrameReader().read(frame(Buffer.from(message)));
    const dialect = { timestamps: TIMESTAMPS, assigningAuthority: undefined };
    const answer = String(await receiveFrame(received!, { sink: sink!, charset: 'utf-8', dialect, clock }));
    if (!answer.includes('MSA|AA')) throw new Error(`the message was refused: ${answer}`);
    await this.site.indexMessages();
  }

  sendHl7(type: string, ...segments: readonly string[]): Promise<void> {
    return this.deliverHl7(this.writeHl7(type, ...segments));
  }

  /** Feeds patient `P<index>`, whose number ends in the index, with appointment `A<index>`. */
  book(
    index: number,
    startWallMs: number,
    status: Appointment['status'] = 'booked',
    more: Partial<Patient> = {},
  ): Promise<void> {
    const patient = { id: `P${index}`, name: '王珅', phones: [String(13_911_110_000 + index)], ...more };
    const appointment = {
      id: `A${index}`,
      startWallMs,
      status,
      department: { code: 'CARD', name: '心内科' },
    };
    return this.feed(
      { kind: 'patient', patient },
      { kind: 'appointment', patientId: patient.id, appointment },
    );
  }

  async create(settings: Partial<CampaignSettings>, lines: readonly string[] = []): Promise<string> {
    const rows = lines.map((line, index) => ({ line: index + 2, cells: line.split(',') }));
    const request = { settings: { ...REMINDER, ...settings }, rows, by: 'test' };
    const { id } = await this.site.a.panel('createCampaign', request);
    await waitFor('it is a draft', async () => (await this.read(id)).state === 'draft', WAIT);
    return id;
  }

  async start(settings: Partial<CampaignSettings>, lines: readonly string[] = []): Promise<string> {
    const id = await this.create(settings, lines);
    await this.control(id, 'start');
    return id;
  }

  async control(id: string, action: 'start' | 'pause' | 'resume' | 'stop'): Promise<void> {
    await this.site.b.panel('controlCampaign', { id, action, approvedBy: 'second' });
  }

  read(id: string): Promise<CampaignDetail> {
    return readCampaign(this.site.b.admin, id);
  }

  /** Ticks until the counts are exactly these. A key is a state, followed by the result if there is one. */
  async until(id: string, wanted: Readonly<Record<string, number>>, state?: string): Promise<void> {
    const textOf = (counts: object): string => Object.entries(counts).toSorted().join('; ');
    const probe = async () => {
      await this.tick();
      const campaign = await this.read(id);
      const counts: Record<string, number> = {};
      for (const one of campaign.counts) {
        const key = `${one.state} ${one.result ?? ''}`.trim();
        counts[key] = (counts[key] ?? 0) + one.count;
      }
      const isMet = textOf(counts) === textOf(wanted) && campaign.state === (state ?? campaign.state);
      return isMet || notYet([campaign.state, counts]);
    };
    await waitFor(`the recipients are ${textOf(wanted)}`, probe, WAIT);
  }

  /** Ticks until the condition holds. */
  async untilTrue(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    await waitFor(what, () => this.tick().then(isMet), WAIT);
  }

  /** Returns the texts that the SMS centre has received for a number in national format. */
  readSms(number: string): readonly string[] {
    return this.centre.smsReceived().flatMap(({ to, text }) => (to === number ? text : []));
  }

  async untilSms(number: string, pattern: RegExp): Promise<void> {
    const probe = async () => {
      await this.tick();
      return this.readSms(number).some((text) => pattern.test(text)) || notYet(this.readSms(number));
    };
    await waitFor(`${number} receives ${String(pattern)}`, probe, WAIT);
  }

  /** Sends a patient's SMS, and waits until all replies have been read. */
  async reply(from: string, text: string): Promise<void> {
    await this.centre.smsReply({ from, text });
    await this.untilTrue('the reply is stored', () => this.centre.hasDeliveredAll);
    const unread = "SELECT 1 FROM sms_messages WHERE state = 'received' AND claim IS NULL";
    await this.untilTrue(
      'the replies are read',
      async () => (await this.#store.query([unread], 'weak', 5000)).length === 0,
    );
  }

  /** Claims the waiting calls, ordered by number. */
  async claimCalls(): Promise<readonly OutboundCall[]> {
    await this.tick();
    const { calls } = await this.dialer('claimOutboundCalls', { lines: 100, bulkLines: 100 });
    return calls.toSorted((a, b) => a.number.localeCompare(b.number));
  }

  /** Ends each call with an outcome, or with the key that the patient has pressed. */
  async endCalls(
    calls: readonly OutboundCall[],
    ...endings: readonly ('1' | '2' | 'busy' | 'noAnswer' | 'hungUp')[]
  ): Promise<void> {
    const results = calls.map(({ id, claim }, index) => {
      const ending = endings[index] ?? 'noAnswer';
      return ending === '1' || ending === '2'
        ? ({ id, claim, outcome: 'answered', pressedKey: ending } as const)
        : { id, claim, outcome: ending };
    });
    await this.dialer('reportOutboundCalls', { results });
  }
}
