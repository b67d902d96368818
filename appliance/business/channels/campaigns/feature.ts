/** Reminders, broadcasts and clinic cancellations (docs/developer/campaigns.md). */
import { randomBytes } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { batchesOf } from '#cluster/base/lists.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import {
  CAMPAIGNS_CONTRACT,
  type CampaignsContract,
  type CampaignSettings,
} from '#cluster/contracts/campaigns.js';
import { CLINIC_CONTRACT } from '#cluster/contracts/clinic-cancellations.js';
import { DONE, type Handlers, type ParamsOf } from '#cluster/base/contract.js';
import { Timestamps } from '../../base/hl7/timestamp.js';
import { AGAIN, IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import type { SendCheck } from '../../base/send-check.js';
import { businessErrors } from '../../errors.js';
import type { CancelledClinics } from '../../patients/appointments/slot-search.js';
import type { CallListSupplier } from '../call-lists/supplier.js';
import type { PlanReply } from '../inbox/replies-port.js';
import { smsHints } from '../sms/model/hints.js';
import { AppointmentReminders } from './appointment-reminders.js';
import { supplyRecipients } from './call-lists.js';
import { dispatch, isSmsBlocked, settleNews } from './campaign-dispatcher.js';
import { findSpeech, sampleCorrections, sampleSms, sampleValues } from './campaign-messages.js';
import type { CampaignParts, CampaignServices } from './campaign-parts.js';
import { checkSettings, findPatientNumber, invalid } from './campaign-rules.js';
import { CampaignStore, IS_WATCHED_LIST } from './campaign-store.js';
import { ClinicCancellations } from './clinic/clinic-cancellations.js';
import { StoppedSessions } from './clinic/stopped-sessions.js';
import { checkOutbox } from './contact-check.js';
import { keepHouse } from './housekeeping.js';
import { applyEdit, followsHis } from './model/settings.js';
import { OBSTACLE_HINTS } from './model/obstacles.js';
import { readObstacles } from './read-campaigns.js';
import { readList } from './read-list.js';
import { planWithdrawal, RecipientStore } from './recipient-store.js';
import { carryOutAnswers } from './replies/carry-out-answers.js';
import { planReply } from './replies/plan-reply.js';
import { selectAudience } from './select-audience.js';
import { campaignHints } from './model/hints.js';

type Params<Name extends keyof CampaignsContract> = ParamsOf<CampaignsContract[Name]>;

/** Between two rounds while there is work. It lets receipts and recipients share a commit. */
const ROUND_PAUSE_MS = 1000;
/** Another node continues a selection that has made no progress for this long. */
const SELECTION_STALLED_MS = 15_000;
const IMPORT_BATCH = 1000;
const SURVEY = `SELECT EXISTS (SELECT 1 FROM campaigns) AS is_used,
  EXISTS (SELECT 1 FROM campaigns WHERE ${IS_WATCHED_LIST}) AS has_lists,
  (SELECT group_concat(settings ->> 'name', ', ') FROM campaigns WHERE state IN ('running', 'paused') AND id IN
    (SELECT campaign_id FROM campaign_counts WHERE state = 'cancelled' AND result = '' AND count > 0)) AS withheld /* string | null */,
  EXISTS (SELECT 1 FROM campaigns WHERE state IN ('preparing', 'running', 'paused'))
    OR EXISTS (SELECT 1 FROM campaign_recipients WHERE news IS NOT NULL) AS is_active`;

const noCorrection = (): Error => invalid('templateId', campaignHints.noCorrection.en);

export class CampaignsFeature implements Feature {
  readonly check: SendCheck = (entries) => checkOutbox(this.#parts, entries);
  readonly planReply: PlanReply = (sms) => planReply(this.#parts, sms);
  readonly readCancelledClinics = (): Promise<CancelledClinics> => this.#clinics.readCancelled();
  readonly callLists: CallListSupplier;
  readonly #parts: CampaignParts;
  readonly #clinics: ClinicCancellations;
  readonly #reminders: AppointmentReminders;
  readonly #stoppedSessions: StoppedSessions;
  readonly #sender: JobRunner;
  /** Separate from the sender, because reading the patient index can take minutes. */
  readonly #selector: JobRunner;
  /** The broadcasts that this process has created and not yet begun to prepare. */
  readonly #created = new Set<string>();
  /** The names of the running campaigns whose SMS the connection cannot carry. */
  #blocked: readonly string[] = [];
  /** The names of the campaigns whose notices wait for a person. */
  #withheld = '';
  #isStopped = false;

  constructor(context: FeatureContext, services: CampaignServices) {
    const numberPlan = new NumberPlanSource(context.store);
    const getRouting = async () => {
      if (numberPlan.routing === undefined) await numberPlan.load();
      if (numberPlan.routing === undefined) throw businessErrors.BUSINESS_NO_ROUTING();
      return numberPlan.routing;
    };
    const parts: CampaignParts = {
      ...context,
      ...services,
      campaigns: new CampaignStore(context),
      recipients: new RecipientStore(context),
      timestamps: new Timestamps(context.timeZone),
      routingSource: numberPlan,
      getRouting,
      getNumberPlan: async () => (await getRouting()).numberPlan,
      nowWallMs: () => nowOf(context.clock),
    };
    this.#parts = parts;
    this.callLists = supplyRecipients(parts);
    this.#clinics = new ClinicCancellations(parts, () => {
      this.#wake();
    });
    this.#reminders = new AppointmentReminders(parts);
    this.#stoppedSessions = new StoppedSessions(parts);
    this.#sender = new JobRunner(context, { name: 'run-campaigns', run: () => this.#send() });
    this.#selector = new JobRunner(context, {
      name: 'select-recipients-of-campaigns',
      run: async () => {
        await numberPlan.load();
        await this.#select();
      },
    });
  }

  get rpc(): FeatureRpc {
    return {
      panel: { ...serve(CAMPAIGNS_CONTRACT, this.panel), ...serve(CLINIC_CONTRACT, this.#clinics.handlers) },
    };
  }

  get jobs(): readonly Job[] {
    return [
      {
        name: 'campaigns',
        scope: 'site',
        topics: ['campaigns', 'campaign_recipients'],
        run: () => this.#findWork(),
      },
      {
        name: 'stopped-sessions',
        scope: 'site',
        topics: ['campaigns'],
        run: () => this.#stoppedSessions.run(),
      },
      {
        name: 'reminder-answers',
        scope: 'site',
        topics: ['reminder_answers', 'his_outbox'],
        pauseMs: ROUND_PAUSE_MS,
        run: () => carryOutAnswers(this.#parts),
      },
    ];
  }

  get alarms(): BusinessStatus['alarms'] {
    const alarms = [
      { code: 'campaignSmsBlocked', detail: this.#blocked.join(', ') },
      { code: 'campaignNoticesWithheld', detail: this.#withheld },
      { code: 'clinicSessionStopped', detail: this.#stoppedSessions.names.join(', ') },
    ];
    return alarms.filter(({ detail }) => detail !== '' && this.#isWorking());
  }

  get panel(): Handlers<CampaignsContract> {
    const { recipients, getNumberPlan } = this.#parts;
    return {
      createCampaign: async (request) => ({ id: await this.#create(request) }),
      editCampaign: (request) => this.#edit(request).then(() => DONE),
      controlCampaign: (request) => this.#control(request).then(() => DONE),
      campaignRecipients: async ({ number: written, ...filter }) => {
        if (written === undefined) return { entries: await recipients.listEntries(filter) };
        const number = findPatientNumber({ phones: [written] }, await getNumberPlan()) ?? written;
        return { entries: await recipients.listEntries({ ...filter, number }) };
      },
    };
  }

  /** Resolves when no selection of recipients is in progress. */
  settle(): Promise<void> {
    return this.#selector.settle();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all([this.#sender.stop(), this.#selector.stop()]);
  }

  readonly #isWorking = (): boolean => !this.#isStopped && this.#parts.isServing();

  /** An active campaign is checked after each pause, because it depends on the time, the HIS and both outboxes. */
  async #findWork(): Promise<number> {
    const [row] = await this.#parts.store.readReplica([SURVEY, this.#parts.nowWallMs()]);
    this.#withheld = row?.withheld ?? '';
    const hasWork =
      row?.is_active === 1 || row?.has_lists === 1 || (row?.is_used === 1 && (await keepHouse(this.#parts)));
    if (hasWork) this.#wake();
    else this.#blocked = [];
    return hasWork ? AGAIN : IDLE;
  }

  #wake(): void {
    void this.#selector.run();
    void this.#sender.run();
  }

  async #send(): Promise<void> {
    const { campaigns, clock } = this.#parts;
    while (this.#isWorking()) {
      await this.#reminders.cancelOutdated();
      const steps = [await settleNews(this.#parts), await keepHouse(this.#parts)];
      const running = await campaigns.listInState('running');
      this.#blocked = running.flatMap(({ settings }) =>
        isSmsBlocked(this.#parts, settings) ? settings.name : [],
      );
      if (running.some(({ settings }) => settings.pausesOnHolidays === true))
        await this.#parts.routingSource.load();
      for (const campaign of running) steps.push(await dispatch(this.#parts, campaign));
      if (!steps.includes(true)) return;
      await clock.sleep(ROUND_PAUSE_MS);
    }
  }

  async #select(): Promise<void> {
    const { campaigns, nowWallMs } = this.#parts;
    for (const campaign of await campaigns.listInState('preparing')) {
      const isOurs =
        this.#created.delete(campaign.id) || nowWallMs() - campaign.changedWallMs > SELECTION_STALLED_MS;
      if (isOurs && campaign.settings.kind === 'broadcast')
        await selectAudience(this.#parts, campaign, this.#isWorking);
    }
    // An enrolment gives way to a new broadcast, and starts again afterwards.
    const isFree = (): boolean => this.#isWorking() && this.#created.size === 0;
    for (const campaign of [
      ...(await campaigns.listInState('running')),
      ...(await campaigns.listWatchedLists()),
    ])
      if (campaign.settings.kind === 'clinic') await this.#clinics.enrol(campaign);
      else if (campaign.settings.kind !== 'broadcast') await this.#reminders.enrol(campaign, isFree);
  }

  /** @throws CAMPAIGN_INVALID if the campaign needs more than the SMS connection can do. */
  #checkConnection(settings: CampaignSettings): void {
    const { sms } = this.#parts;
    const { channels, templateId, asksAnswer = false } = settings;
    if (!channels.includes('sms')) return;
    // With a further channel the patient answers there, and the SMS does not ask.
    if (asksAnswer && channels.length === 1 && !sms.can('replies'))
      throw invalid('asksAnswer', smsHints.noReplies.en);
    const obstacle = sms.findObstacle(sampleSms(settings));
    if (obstacle === 'noTemplate') throw invalid('templateId', smsHints.noTemplate.en);
    if (obstacle === 'noReplies')
      throw invalid(templateId === undefined ? 'smsText' : 'templateId', smsHints.noReplies.en);
  }

  #lacksCorrection(settings: CampaignSettings): boolean {
    const { sms } = this.#parts;
    return (
      settings.channels.includes('sms') &&
      sampleCorrections(settings, sms.templates).some((one) => sms.findObstacle(one) === 'noTemplate')
    );
  }

  /** @throws SMS_DISABLED, CAMPAIGN_INVALID */
  async #checkSms(settings: CampaignSettings): Promise<void> {
    try {
      await this.#parts.sms.preview(sampleSms(settings));
    } catch (error) {
      if (!isOperatingError(error, 'SMS_INVALID')) throw error;
      this.#checkConnection(settings);
      const { field } = error.details;
      if (field === 'values' || field === 'values.text')
        throw invalid('smsText', campaignHints.messageLength.en);
      throw invalid('templateId', campaignHints.templateVariables.en);
    }
  }

  /** @throws SMS_DISABLED, CAMPAIGN_INVALID */
  async #check(settings: CampaignSettings): Promise<void> {
    checkSettings(settings);
    if (settings.channels.includes('sms')) await this.#checkSms(settings);
    if (settings.channels.includes('call') && findSpeech(settings, sampleValues(settings)) === undefined)
      throw invalid('callText', campaignHints.spokenTooLong.en);
  }

  async #create(request: Params<'createCampaign'>): Promise<string> {
    const { settings, by } = request;
    const { his, store, campaigns, recipients } = this.#parts;
    const { kind, channels } = settings;
    await this.#check(settings);
    this.#checkConnection(settings);
    if (kind !== 'list' && !(await his.isReady())) throw businessErrors.HIS_NO_INTERFACE({ use: 'patients' });
    const { id = randomBytes(6).toString('hex') } = request;
    const contacts = kind === 'list' ? await readList(this.#parts, id, request) : [];
    const isCorrected =
      kind === 'appointment' || (his.hasFeed && contacts.some(({ content }) => content.link !== undefined));
    if (isCorrected && this.#lacksCorrection(settings)) throw noCorrection();
    if (request.isDryRun === true) return id;
    await campaigns.add(id, settings, by);
    if (kind === 'broadcast') {
      this.#created.add(id);
      void this.#selector.run();
      return id;
    }
    for (const batch of batchesOf(contacts, IMPORT_BATCH))
      await store.write([recipients.planAdd(id, channels, batch)]);
    await store.write([campaigns.planPrepared(id, true)]);
    return id;
  }

  async #edit(request: Params<'editCampaign'>): Promise<void> {
    const { id, settings: edited, changedWallMs, editorId } = request;
    const { campaigns } = this.#parts;
    const { settings: before, state } = await campaigns.get(id);
    if (before.kind === 'clinic') throw invalid('kind', campaignHints.cancellationNotice.en);
    if (before.kind === 'broadcast') throw invalid('kind', campaignHints.copyBroadcast.en);
    if (state === 'stopped' || state === 'finished') throw businessErrors.CAMPAIGN_WRONG_STATE({ state });
    const settings = applyEdit(before, edited);
    await this.#check(settings);
    if (settings.kind === 'appointment' && this.#lacksCorrection(settings) && !this.#lacksCorrection(before))
      throw noCorrection();
    // What is queued has the old text, and expires by the old quiet hours.
    const withdrawal = planWithdrawal('campaign_id = ?', id);
    const editor = editorId === undefined ? [] : [campaigns.planAddEditor(id, editorId)];
    await campaigns.saveSettings(id, settings, [...withdrawal, ...editor], changedWallMs ?? null);
  }

  async #control(request: Params<'controlCampaign'>): Promise<void> {
    const { id, action, approvedBy, changedWallMs } = request;
    const { campaigns, recipients } = this.#parts;
    const campaign = await campaigns.get(id);
    if (action === 'start' && campaign.settings.kind === 'clinic')
      throw invalid('kind', campaignHints.cancellationNotice.en);
    if (action === 'start' && campaign.settings.kind === 'broadcast' && approvedBy === undefined)
      throw businessErrors.CAMPAIGN_NOT_APPROVED();
    if (action === 'start') this.#checkConnection(campaign.settings);
    const isHalted = action === 'pause' || action === 'stop';
    const obstacle =
      isHalted || action === 'discardWithheld' ? null : (await readObstacles(this.#parts))(campaign);
    // A campaign that has started without such a template keeps reminding, and its corrections become tickets.
    if (obstacle === 'noCorrection' && action === 'start') throw noCorrection();
    if (obstacle !== null && obstacle !== 'noCorrection')
      throw invalid(obstacle === 'noAppointments' ? 'kind' : 'channels', OBSTACLE_HINTS[obstacle].en);
    if (!isHalted && followsHis(campaign.settings) && (await this.#parts.his.isBehindHis()))
      throw invalid('kind', campaignHints.behindHis.en);
    if (action === 'sendWithheld' || action === 'discardWithheld') await recipients.decideWithheld(request);
    else
      await campaigns.control(
        campaign,
        action,
        approvedBy ?? null,
        isHalted ? planWithdrawal('campaign_id = ?', id) : [],
        changedWallMs ?? null,
      );
    this.#wake();
  }
}
