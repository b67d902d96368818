/** The lists from which agents call patients. A recipient is reserved for one agent at a time. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { CallTask, CampaignsContract } from '#cluster/contracts/campaigns.js';
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import { businessErrors } from '../../errors.js';
import type { AppointmentReminders } from './appointment-reminders.js';
import type { CampaignDispatcher } from './campaign-dispatcher.js';
import { writeText } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { decideRetry } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';
import type { ContactCheck } from './contact-check.js';
import type { Recipient } from './recipient-store.js';

type Params<Name extends keyof CampaignsContract> = ParamsOf<CampaignsContract[Name]>;
type Agent = Params<'callLists'>;

const RESERVATION_MS = 30 * MINUTE_MS;
const CANDIDATES = 20;
/** Another agent may take the same recipient at the same moment. */
const TAKE_ATTEMPTS = 10;
const COUNT_DUE = `SELECT COUNT(*) AS due FROM campaign_recipients
  WHERE state = 'waiting' AND campaign_id = ? AND channel = 'agent' AND due_wall_ms <= ?`;

export class CallLists {
  readonly #parts: CampaignParts;
  readonly #dispatcher: CampaignDispatcher;
  readonly #reminders: AppointmentReminders;
  readonly #check: ContactCheck;

  constructor(
    parts: CampaignParts,
    dispatcher: CampaignDispatcher,
    reminders: AppointmentReminders,
    check: ContactCheck,
  ) {
    this.#parts = parts;
    this.#dispatcher = dispatcher;
    this.#reminders = reminders;
    this.#check = check;
  }

  async list(agent: Agent): Promise<ResultOf<CampaignsContract['callLists']>> {
    const { store, nowWallMs } = this.#parts;
    const lists = await Promise.all(
      (await this.#listCampaigns(agent)).map(async ({ id, settings }) => {
        const [row] = await store.readLatest([COUNT_DUE, id, nowWallMs()]);
        return {
          id,
          name: settings.name,
          due: Number(row?.['due']),
          isQuiet: this.#dispatcher.isQuiet(settings),
        };
      }),
    );
    return { lists, task: await this.#findTask(agent) };
  }

  async take(request: Params<'takeCallTask'>): Promise<CallTask | null> {
    const { recipients, nowWallMs } = this.#parts;
    const campaign = (await this.#listCampaigns(request)).find(({ id }) => id === request.id);
    if (campaign === undefined) throw businessErrors.CAMPAIGN_NOT_FOUND();
    let task = await this.#findTask(request);
    if (this.#dispatcher.isQuiet(campaign.settings)) return task;
    for (let attempt = 0; task === null && attempt < TAKE_ATTEMPTS; attempt += 1) {
      const due = await recipients.listDue(campaign.id, 'agent', CANDIDATES, Number.MAX_SAFE_INTEGER);
      if (due.length === 0) break;
      const [next] = await this.#dispatcher.screen(campaign, due);
      if (next === undefined) continue;
      const dueWallMs = nowWallMs() + RESERVATION_MS;
      await recipients.save([{ ...next, state: 'queued', result: null, agent: request.agent, dueWallMs }]);
      task = await this.#findTask(request);
    }
    return task;
  }

  /** Once the number has been dialled, an abandoned task becomes unknown instead of returning to the list. */
  async dial(request: Params<'dialCallTask'>): Promise<string> {
    const { campaigns, recipients, nowWallMs } = this.#parts;
    const recipient = await this.#getReserved(request);
    const campaign = await campaigns.get(recipient.campaignId);
    const isOpen = campaign.state === 'running' && !this.#dispatcher.isQuiet(campaign.settings);
    // The task stays reserved, so that the agent sees the reason and can record the result of an earlier call.
    const isBarred = (await this.#check.ofRecipients([recipient])).size > 0;
    if (!isOpen || isBarred || (await this.#dispatcher.screen(campaign, [recipient])).length === 0)
      throw businessErrors.CAMPAIGN_TASK_WITHDRAWN();
    await recipients.save([{ ...recipient, result: 'dialled', dueWallMs: nowWallMs() + RESERVATION_MS }]);
    return recipient.content.number;
  }

  async finish(request: Params<'finishCallTask'>): Promise<void> {
    const { campaigns, recipients, sms, nowWallMs } = this.#parts;
    const { result, agent } = request;
    const recipient = await this.#getReserved(request);
    const { settings } = await campaigns.get(recipient.campaignId);
    const bar =
      result === undefined ? (await this.#check.ofRecipients([recipient])).get(recipient.id) : undefined;
    const decide = (): Recipient => {
      if (bar !== undefined) return { ...recipient, state: 'cancelled', result: bar };
      // A returned recipient goes to the end of the list.
      if (result === undefined)
        return { ...recipient, state: 'waiting', result: null, agent: null, dueWallMs: nowWallMs() };
      if (result === 'noAnswer' || result === 'busy')
        return decideRetry(recipient, result, settings, nowWallMs());
      const state = result === 'wrongNumber' ? 'failed' : 'delivered';
      return { ...recipient, state, result, attempts: recipient.attempts + 1 };
    };
    if ((result === 'confirmed' || result === 'declined') && settings.asksAnswer !== true)
      throw businessErrors.BUSINESS_BAD_PARAM({ field: 'result', expected: 'a result other than an answer' });
    if (result === 'doNotContact')
      await sms.panel.setSmsOptOut({ number: recipient.content.number, isOptedOut: true, by: agent });
    await recipients.save([await this.#reminders.writeAnswer(decide())]);
  }

  async #listCampaigns({ departments }: Agent): Promise<readonly StoredCampaign[]> {
    return (await this.#parts.campaigns.listInState('running')).filter(
      ({ settings: { channels, departmentId } }) =>
        channels.includes('agent') &&
        (departmentId === undefined || departments?.includes(departmentId) !== false),
    );
  }

  #listReserved({ agent }: Agent): Promise<readonly Recipient[]> {
    return this.#parts.recipients.list("state = 'queued' AND channel = 'agent' AND agent = ?", agent);
  }

  /** @throws CAMPAIGN_TASK_WITHDRAWN */
  async #getReserved(request: Params<'dialCallTask'>): Promise<Recipient> {
    const recipient = (await this.#listReserved(request)).find(({ id }) => id === request.id);
    if (recipient === undefined) throw businessErrors.CAMPAIGN_TASK_WITHDRAWN();
    return recipient;
  }

  async #findTask(agent: Agent): Promise<CallTask | null> {
    const [recipient] = await this.#listReserved(agent);
    if (recipient === undefined) return null;
    const { id, campaignId, attempts, content } = recipient;
    const { name, callText, asksAnswer = false } = (await this.#parts.campaigns.get(campaignId)).settings;
    return {
      id,
      campaignName: name,
      number: content.number,
      name: content.values.name ?? '',
      script: writeText(callText, content.values),
      asksAnswer,
      attempts,
      bar: (await this.#check.ofRecipients([recipient])).get(id) ?? null,
    };
  }
}
