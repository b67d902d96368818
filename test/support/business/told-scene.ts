/** A hospital whose reminders go out through Aliyun, with a HIS that is polled or sends HL7. It is 10:00. */
import { readCampaigns } from '#appliance/business/channels/campaigns/index.js';
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CLOUD_ACCOUNT } from '#ops/tooling/lab/sms/cloud-account.js';
import { PolledHis, PolledSite, runJob } from '../his/polled-his.js';
import type { TestContext } from '../spec.js';
import { CampaignScene } from './campaign-scene.js';
import { serveHttp, type Reply } from './web-adapters.js';

export const CORRECTED = '预约信息有变更，请以本次通知为准：';
const WORDING = '您预约了{date} {time}{doctor}的门诊。';
const TEMPLATES = [
  ['visit', WORDING],
  ['visit-again', CORRECTED + WORDING],
  ['appointment-change', '您{date} {time}的门诊{change}。'],
  ['clinic-cancellation', '您{date} {time}的门诊停诊。'],
].map(([id = '', text = '']) => ({ id, name: id, text, providerId: `SMS_${id.replace('-', '_')}` }));
const REFUSALS = { refusing: 'isv.SMS_SIGNATURE_ILLEGAL', limiting: 'isv.BUSINESS_LIMIT_CONTROL' };

/** A slow provider delivers at once, and answers only when its mode changes. */
export type ProviderMode = 'up' | 'slow' | keyof typeof REFUSALS;

export class ToldScene {
  readonly scene: CampaignScene;
  readonly site: PolledSite;
  /** What has reached the patients, oldest first. */
  readonly messages: { readonly to: string; readonly text: string }[] = [];
  /** The numbers that the provider refuses for good. */
  readonly deadNumbers = new Set<string>();
  readonly #store: StorePort;
  #mode: ProviderMode = 'up';
  #requestCount = 0;
  #answers: (() => void)[] = [];

  static async open(t: TestContext, store: StorePort): Promise<ToldScene> {
    const scene = await CampaignScene.open(t, store);
    await store.execute([['DELETE FROM tickets']], 5000);
    const told = new ToldScene(scene, new PolledSite(await PolledHis.open(t), scene.site), store);
    const { url } = await serveHttp(t, (request) => told.#answer(request.url.searchParams));
    t.defer(() => told.setProvider('up'));
    const { a, b } = scene.site;
    const { settings, version } = await readSmsSettings(a.admin);
    const gateway = { ...CLOUD_ACCOUNT, url };
    await saveSmsSettings(a.admin, {
      settings: { ...settings, gateway, templates: TEMPLATES },
      version,
      by: 'test',
    });
    for (const node of [a, b]) await node.panel('reloadSettings');
    await scene.tick();
    return told;
  }

  private constructor(scene: CampaignScene, site: PolledSite, store: StorePort) {
    this.scene = scene;
    this.site = site;
    this.#store = store;
  }

  setProvider(mode: ProviderMode): void {
    this.#mode = mode;
    for (const answer of this.#answers.splice(0)) answer();
  }

  /** Starts a campaign that reminds 24 hours ahead. */
  start(settings: Partial<CampaignSettings> = {}): Promise<string> {
    return this.scene.start({ templateId: 'visit', ...settings });
  }

  /** Lets a minute pass, in which the HIS is polled and the campaigns compare. */
  async step(): Promise<void> {
    const { a, b } = this.scene.site;
    await this.scene.catchUp(0);
    this.scene.skip(MINUTE_MS + 1000);
    for (const node of [a, b]) await runJob(node, 'his-lists');
    await this.scene.catchUp(0);
  }

  /** Lets minutes pass, and resolves when the provider has accepted all that is due. */
  async settle(minutes = 1): Promise<void> {
    this.scene.skip((minutes - 1) * MINUTE_MS);
    await this.step();
    await this.scene.untilSmsAreOut();
  }

  /** Sets the provider's mode, and resolves when it has been asked, or when nothing is due. */
  async untilProvider(mode: ProviderMode): Promise<void> {
    const requestCount = this.#requestCount;
    this.setProvider(mode);
    const due = `SELECT 1 FROM campaign_recipients r WHERE news IS NOT NULL OR (state = 'waiting' AND due_wall_ms <= ?1)
      UNION ALL SELECT 1 FROM sms_messages WHERE state = 'sending' OR (state = 'waiting' AND due_wall_ms <= ?1)`;
    await this.scene.untilTrue(
      `the provider has been ${mode}`,
      async () =>
        (mode !== 'up' && this.#requestCount > requestCount) ||
        (await this.#store.query([due, this.scene.nowWallMs], 'weak', 5000)).length === 0,
    );
  }

  read(number: string): readonly string[] {
    return this.messages.flatMap(({ to, text }) => (to === number ? text : []));
  }

  /** Returns the tickets that are not closed, with their numbers in national format. */
  async readTickets(): Promise<readonly { readonly number: string; readonly subject: string }[]> {
    const { dataKey } = this.scene.site.a.admin;
    const rows = await this.#store.query(
      ["SELECT phone, subject FROM tickets WHERE status <> 'closed'"],
      'weak',
      5000,
    );
    return rows.map(({ phone, subject }) => ({
      number: dataKey.decrypt('tickets.phone', String(phone)).replace('+86', ''),
      subject: dataKey.decrypt('tickets.subject', String(subject)),
    }));
  }

  /** Returns the drafts that ask whether a session has been stopped. */
  async readQuestions() {
    const all = await readCampaigns(this.scene.site.a.admin);
    return all.filter(({ state, settings }) => state === 'draft' && settings.kind === 'clinic');
  }

  async untilAlarm(code: string, isRaised = true): Promise<void> {
    await this.scene.untilTrue(`${code} is ${isRaised ? 'raised' : 'over'}`, async () => {
      this.scene.skip(5000);
      return (await this.scene.site.b.panel('status')).alarms.some((one) => one.code === code) === isRaised;
    });
  }

  async #answer(params: URLSearchParams): Promise<Reply> {
    const [mode, to] = [this.#mode, params.get('PhoneNumbers') ?? ''];
    this.#requestCount += 1;
    if (mode === 'refusing' || mode === 'limiting') return { body: { Code: REFUSALS[mode] } };
    if (this.deadNumbers.has(to)) return { body: { Code: 'isv.MOBILE_NUMBER_ILLEGAL' } };
    const template = TEMPLATES.find(({ providerId }) => providerId === params.get('TemplateCode'));
    if (template === undefined) return { body: { Code: 'isv.SMS_TEMPLATE_ILLEGAL' } };
    const values = JSON.parse(params.get('TemplateParam') ?? '') as Record<string, string>;
    const text = template.text.replaceAll(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '?');
    const id = this.messages.push({ to, text });
    if (mode === 'slow') await new Promise<void>((resolve) => this.#answers.push(resolve));
    return { body: { Code: 'OK', BizId: `${id}^0` } };
  }
}
