/** SMS in both directions (docs/administrator/sms.md). Other features send through `queue`. */
import { randomUUID } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { batchesOf } from '#cluster/base/lists.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { isMobileNumber, RECIPIENTS_PER_USER } from '#cluster/rules/sms/model/sms-text.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import type { Handlers, ParamsOf, ResultOf } from '#cluster/base/contract.js';
import { SMS_CONTRACT, type CallbackUse, type SmsContract, type SmsStatus } from '#cluster/contracts/sms.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import type { SendCheck } from '../../base/send-check.js';
import { businessErrors } from '../../errors.js';
import {
  composeText,
  findNumber,
  findObstacle,
  getMobileNumber,
  invalid,
  type SmsObstacle,
} from './compose-sms.js';
import type { DeliveryFault } from './delivery-rules.js';
import { readCallback } from './gateways/http-gateway.js';
import { storeEvent } from './gateways/sms-gateway.js';
import { TEXT_TEMPLATE, type SmsAbility } from './model/abilities.js';
import { smsHints } from './model/hints.js';
import { usesCallbacks } from './model/providers.js';
import { isFreeText } from './model/free-text.js';
import { areWithin, valueLengthMaxOf } from './model/fit-values.js';
import { draftSms, type SmsContent, type SmsDraft } from './model/sms-draft.js';
import { PROTOCOLS } from './providers/index.js';
import { readDeliveryFault } from './read-delivery.js';
import { makeReportLink } from './report-link.js';
import { assertAccepted, decideCallback } from './sms-callbacks.js';
import { SmsFetcher } from './sms-fetcher.js';
import { SmsInbox } from './sms-inbox.js';
import { SmsOutbox, type Backlog, type OutgoingSms } from './sms-outbox.js';
import { applyReceipts, hasDueReceipts, readNextReceiptWallMs } from './sms-receipts.js';
import { idOf, smsIdOf } from './sms-rows.js';
import { isReachable, SmsSender, type Link } from './sms-sender.js';
import type { CopyOf } from '../../base/settings.js';
import { abilitiesOf, REPORT_LINK_MINUTES, smsSettings } from './sms-settings.js';

const QUEUED_AT_ONCE_MAX = 500;
const DOWN_ALARM_MS = 60_000;
const DELIVERY_CHECK_MS = 30_000;
/** Lets the receipts of a broadcast share a commit. */
const RECEIPT_PAUSE_MS = 100;

export class SmsFeature implements Feature {
  readonly #context: FeatureContext;
  readonly #settings: CopyOf<typeof smsSettings>;
  readonly #numberPlan: NumberPlanSource;
  readonly #outbox: SmsOutbox;
  readonly #inbox: SmsInbox;
  readonly #sender: SmsSender;
  readonly #connector: JobRunner;
  readonly #matcher: JobRunner;
  readonly #fetchers: readonly SmsFetcher[];
  readonly #inTurn = createSerialQueue();
  /** When each number last got a test from this node. A test must work without the store. */
  readonly #tested = new Map<string, number>();
  #backlog: Backlog = { waiting: 0, oldestWallMs: null, hasDue: false, hasExpired: false, dueWallMs: IDLE };
  #lastWorkedMs: number;
  /** Tells an operator which address to name, and whether the gateway has its new token. */
  #lastCallback: CallbackUse | undefined;
  #fault: DeliveryFault | undefined;
  #isStopped = false;

  constructor(context: FeatureContext, check: SendCheck) {
    this.#context = context;
    this.#settings = smsSettings.follow(context);
    this.#numberPlan = new NumberPlanSource(context.store);
    this.#outbox = new SmsOutbox(context);
    this.#inbox = new SmsInbox(context, (written) => this.#findNumber(written) ?? written);
    this.#sender = new SmsSender(context, this.#outbox, this.#inbox, check);
    const findServedLink = () => (context.isServing() && !this.#isStopped ? this.#findLink() : undefined);
    // Each has its own job, so that the receipts of a broadcast delay no reply.
    this.#fetchers = (['replies', 'receipts'] as const).map(
      (name) => new SmsFetcher(context, name, this.#inbox, findServedLink),
    );
    this.#matcher = new JobRunner(context, {
      name: 'apply-sms-receipts',
      run: async () => {
        await context.clock.sleep(RECEIPT_PAUSE_MS);
        await applyReceipts(context);
      },
    });
    this.#inbox.onReceipt = this.#sender.onSent = (): void => {
      void this.#matcher.run();
    };
    this.#lastWorkedMs = context.clock.monotonicMs();
    this.#connector = new JobRunner(context, {
      name: 'connect-to-sms-gateway',
      run: async () => {
        for (const fetcher of this.#fetchers) fetcher.wake();
        await this.#sender.use(findServedLink());
        if (this.#backlog.hasDue) this.#sender.wake();
      },
    });
  }

  get rpc(): FeatureRpc {
    return { panel: serve(SMS_CONTRACT, this.panel) };
  }

  get jobs(): readonly Job[] {
    return [
      { name: 'sms-backlog', topics: ['config_versions', 'sms_messages'], run: () => this.#readBacklog() },
      { name: 'sms-delivery', topics: ['config_versions', 'sms_messages'], run: () => this.#readDelivery() },
      {
        name: 'sms-receipts',
        scope: 'site',
        topics: ['sms_unmatched_receipts'],
        run: async () => {
          if (await hasDueReceipts(this.#context)) void this.#matcher.run();
          return readNextReceiptWallMs(this.#context);
        },
      },
      { name: 'sms-parts', scope: 'site', topics: ['sms_parts'], run: () => this.#inbox.joinOverdue() },
    ];
  }

  get status(): SmsStatus {
    const { problem } = this.#sender;
    const { waiting, oldestWallMs } = this.#backlog;
    const lastCallback = this.#lastCallback;
    const { unreadable } = this.#inbox;
    const rest = {
      problem: problem ?? null,
      waiting,
      oldestWallMs,
      ...(lastCallback && { lastCallback }),
      ...(unreadable > 0 && { unreadable }),
    };
    if (!this.#settings.active.settings.isEnabled) return { health: 'disabled', ...rest };
    if (!this.#context.isServing()) return { health: 'standby', ...rest };
    if (this.#fault !== undefined && typeof problem !== 'string')
      return { health: 'degraded', ...rest, problem: this.#fault.problem };
    if (problem === undefined) return { health: 'unknown', ...rest };
    return { health: problem === null ? 'up' : 'down', ...rest };
  }

  get statusFields(): Partial<BusinessStatus> {
    return { sms: this.status };
  }

  get alarms(): BusinessStatus['alarms'] {
    const { health, problem } = this.status;
    const fault = health === 'standby' ? undefined : this.#fault;
    const isLasting = this.#context.clock.monotonicMs() - this.#lastWorkedMs >= DOWN_ALARM_MS;
    return [
      ...(health === 'down' && isLasting ? [{ code: 'smsGatewayDown', detail: problem ?? '' }] : []),
      ...(fault
        ? [
            {
              code: 'smsNotArriving',
              detail: `${String(fault.missing)}/${String(fault.total)}: ${fault.problem}`,
            },
          ]
        : []),
      ...this.#fetchers.flatMap(({ alarms }) => alarms),
    ];
  }

  get panel(): Handlers<SmsContract> {
    return {
      queueSms: async (request) => ({
        // One at a time, so that an author's parallel requests cannot pass the limit together.
        ids: await (request.author ? this.#inTurn(() => this.queue(request)) : this.queue(request)),
      }),
      sendSmsNow: (request) => this.#sendNow(request),
      smsCallback: (callback) => this.#storeCallback(callback),
    };
  }

  /** Sets the listener that is called after this node has stored a reply, or a part of one. */
  onReceived(listener: () => void): void {
    this.#inbox.onReceived = listener;
  }

  /**
   * See `queueSms` in the contract.
   * @param planRest Given the message IDs, returns statements that run afterwards in the same transaction.
   */
  async queue(
    { purpose, validMs, messages, author, isResentBySender }: ParamsOf<SmsContract['queueSms']>,
    planRest?: (ids: readonly string[]) => readonly Statement[],
  ): Promise<readonly string[]> {
    const link = await this.#getLink();
    const { settings } = link;
    if (messages.length === 0 || messages.length > QUEUED_AT_ONCE_MAX)
      throw invalid('messages', `Give 1 to ${String(QUEUED_AT_ONCE_MAX)} messages.`);
    const outgoing: OutgoingSms[] = [];
    for (const draft of messages) {
      const content = {
        ...this.#compose(draft),
        contact: draft.contact,
        about: draft.about,
        isResentBySender,
      };
      // An author is told at once. Any other message that cannot go out is listed as failed.
      if (author !== undefined) this.#checkConnection(content);
      const authorId = author && (await this.#admitAuthor(author, draft, content, link));
      outgoing.push({ id: smsIdOf(draft.key), content, authorId });
    }
    const ids = outgoing.map(({ id }) => id);
    await this.#context.store.write([
      ...this.#outbox.planQueue(outgoing, purpose, validMs, settings.perNumberPerDay),
      ...(planRest?.(ids) ?? []),
    ]);
    this.#sender.wake();
    return ids;
  }

  /** Returns the text that `queue` would send. @throws SMS_DISABLED, SMS_INVALID */
  async preview(draft: SmsDraft): Promise<string> {
    await this.#getLink();
    const content = this.#compose(draft);
    this.#checkConnection(content);
    return content.text;
  }

  /** Returns the text of a template, which is empty if it does not exist. */
  getTemplate(templateId: string | undefined): string {
    return this.templates.find(({ id }) => id === templateId)?.text ?? '';
  }

  get templates(): readonly { readonly id: string; readonly text: string }[] {
    return this.#settings.active.settings.templates;
  }

  can(ability: SmsAbility): boolean {
    return abilitiesOf(this.#settings.active).includes(ability);
  }

  /** Returns what the connection lacks for a draft. An invalid draft is left to `preview` and `queue`. */
  findObstacle(draft: SmsDraft): SmsObstacle | undefined {
    const { active } = this.#settings;
    try {
      return findObstacle(composeText(draft, active), active);
    } catch (error) {
      if (isOperatingError(error, 'SMS_INVALID')) return undefined;
      throw error;
    }
  }

  /** Whether the provider has a template for a valid draft, and allows the length of its values. */
  canCarry(draft: SmsDraft): boolean {
    const { active } = this.#settings;
    const content = composeText(draft, active);
    return (
      findObstacle(content, active) !== 'noTemplate' &&
      areWithin(content.values ?? {}, valueLengthMaxOf(active.settings.gateway))
    );
  }

  /** Whether a message can be expected to go out now. */
  get isWorking(): boolean {
    return !['disabled', 'standby'].includes(this.status.health) && !this.#isStillDown();
  }

  /** Returns those of the numbers that can get an SMS. */
  listMobileNumbers(phones: readonly string[]): readonly string[] {
    return phones
      .flatMap((phone) => this.#findNumber(phone) ?? [])
      .filter((number) => isMobileNumber(number) && !this.isBarredCountry(number));
  }

  isBarredCountry(number: string): boolean {
    const link = this.#findLink();
    return link !== undefined && !isReachable(link, number);
  }

  /**
   * Sends a patient the link to `page`, or else to the report portal. It goes only to a registered mobile number, which is the
   * calling number if that is one.
   * @returns `refused` if there is no portal, gateway or mobile number, or the number has reached its daily limit.
   */
  async sendReportLink(
    patient: Patient,
    callerNumber: string,
    key: string,
    page?: { readonly link: string; readonly validMinutes: number },
  ): Promise<'done' | 'refused'> {
    const { store, clock } = this.#context;
    const {
      url,
      key: portalKey,
      validMinutes = REPORT_LINK_MINUTES,
      templateId,
    } = { ...this.#findLink()?.settings.reportPortal, ...page };
    const mobiles = this.listMobileNumbers(patient.phones ?? []);
    const number = mobiles.find((one) => one === this.#findNumber(callerNumber)) ?? mobiles[0];
    const validMs = validMinutes * 60_000;
    const portal = url === undefined || portalKey === undefined ? undefined : { url, key: portalKey };
    const link = page?.link ?? (portal && makeReportLink(portal, patient.id, clock.wallMs() + validMs));
    if (link === undefined || number === undefined || this.#isStillDown()) return 'refused';
    const minutes = String(validMinutes);
    const text = `请在${minutes}分钟内打开链接查看您的报告，请勿转发：${link}`;
    const message = { key: `report ${key}`, ...draftSms(number, { link, minutes, text }, templateId) };
    if (this.findObstacle(message) !== undefined) return 'refused';
    // The purpose `code` also hides the link in the panel.
    const [id = ''] = await this.queue({ purpose: 'code', validMs: validMs / 2, messages: [message] });
    const [row] = await store.read(['SELECT state FROM sms_messages WHERE id = ?', id]);
    return row?.state === 'limited' ? 'refused' : 'done';
  }

  async reloadSettings(): Promise<void> {
    await Promise.all([this.#settings.readAtLeader(), this.#numberPlan.load()]);
    void this.#connector.run();
  }

  checkConnections(): void {
    if (this.status.health !== 'down') this.#lastWorkedMs = this.#context.clock.monotonicMs();
    // A gateway that is being replaced first finishes its batch, which can take a minute.
    void this.#connector.run();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#connector.run();
    await Promise.all(this.#fetchers.map((fetcher) => fetcher.stop()));
    await Promise.all([this.#connector.stop(), this.#sender.stop(), this.#matcher.stop()]);
  }

  async #readBacklog(): Promise<number> {
    await this.#settings.load();
    if (this.#settings.active.version === 0) return IDLE;
    await this.#numberPlan.load();
    this.#backlog = await this.#outbox.readBacklog();
    void this.#connector.run();
    if (this.#backlog.hasExpired && this.#context.isServing()) await this.#outbox.expire();
    return this.#backlog.dueWallMs;
  }

  async #readDelivery(): Promise<number> {
    await this.#settings.load();
    const { active } = this.#settings;
    this.#fault = await readDeliveryFault(this.#context, active);
    // A message becomes overdue without any change in the store.
    return active.settings.isEnabled ? nowOf(this.#context.clock) + DELIVERY_CHECK_MS : IDLE;
  }

  /** Only a message tests an HTTP gateway. If none is waiting, the next one must be let through to show a recovery. */
  #isStillDown(): boolean {
    const { health, waiting } = this.status;
    return health === 'down' && (waiting > 0 || !usesCallbacks(this.#settings.active.settings.gateway.kind));
  }

  #findLink(): Link | undefined {
    const { settings, homeCode } = this.#settings.active;
    const countryCode = this.#numberPlan.current?.countryCode;
    if (!settings.isEnabled || countryCode === undefined) return undefined;
    return { settings, countryCode: homeCode ?? countryCode, hasReplies: this.can('replies') };
  }

  /** @throws SMS_DISABLED */
  async #getLink(): Promise<Link> {
    // SMS may have been enabled at another node a moment ago.
    if (this.#findLink() === undefined) await Promise.all([this.#settings.load(), this.#numberPlan.load()]);
    const link = this.#findLink();
    if (link === undefined) throw businessErrors.SMS_DISABLED();
    return link;
  }

  #findNumber(written: string): string | undefined {
    return findNumber(this.#numberPlan.current, written);
  }

  /** @throws SMS_INVALID */
  #checkConnection(content: SmsContent): void {
    const obstacle = findObstacle(content, this.#settings.active);
    if (obstacle !== undefined) throw invalid('templateId', smsHints[obstacle].en);
  }

  /** @throws SMS_INVALID */
  #compose(draft: SmsDraft): SmsContent {
    const content = composeText(draft, this.#settings.active);
    return { number: getMobileNumber(this.#numberPlan.current, draft.number), ...content };
  }

  /**
   * @returns The account towards whose limit the message counts. An API key's approved templates have no limit.
   * @throws SMS_FOREIGN_NUMBER, SMS_RECIPIENT_LIMIT
   */
  async #admitAuthor(
    { accountId, isApiClient }: { readonly accountId: string; readonly isApiClient: boolean },
    { templateId = TEXT_TEMPLATE.id }: SmsDraft,
    { number, values = {} }: SmsContent,
    link: Link,
  ): Promise<string | undefined> {
    if (!isReachable(link, number)) throw businessErrors.SMS_FOREIGN_NUMBER();
    const isFree = templateId === TEXT_TEMPLATE.id || isFreeText(this.getTemplate(templateId), values);
    if (isApiClient && !isFree) return undefined;
    const { recipientsPerUser = RECIPIENTS_PER_USER, freeTextRecipientsPerKey } = link.settings;
    const limit = isApiClient ? freeTextRecipientsPerKey : recipientsPerUser;
    if (limit !== undefined && (await this.#outbox.countOtherRecipients(accountId, number)) >= limit)
      throw businessErrors.SMS_RECIPIENT_LIMIT();
    return accountId;
  }

  /** @throws SMS_RECIPIENT_LIMIT */
  #admitTest(number: string, { recipientsPerUser = RECIPIENTS_PER_USER }: SmsSettings): void {
    const nowMs = this.#context.clock.monotonicMs();
    for (const [other, testedMs] of this.#tested) if (nowMs - testedMs > DAY_MS) this.#tested.delete(other);
    if (!this.#tested.has(number) && this.#tested.size >= recipientsPerUser)
      throw businessErrors.SMS_RECIPIENT_LIMIT();
    this.#tested.set(number, nowMs);
  }

  async #sendNow({
    purpose,
    ...draft
  }: ParamsOf<SmsContract['sendSmsNow']>): Promise<ResultOf<SmsContract['sendSmsNow']>> {
    const link = await this.#getLink();
    const message = { id: idOf(randomUUID()), content: this.#compose(draft) };
    if (purpose === 'test') this.#admitTest(message.content.number, link.settings);
    const startedWallMs = nowOf(this.#context.clock);
    const result = await this.#sender.sendNow(link, message);
    // An alert about the store must not wait for the store.
    if (this.#context.isServing())
      this.#outbox.addSent(message, purpose, result, startedWallMs).catch((error: unknown) => {
        this.#context.log.warn({ err: error }, 'failed to record a sent SMS');
      });
    const { id } = message;
    if (result.outcome === 'sent') return { id, state: 'sent', problem: null };
    return { id, state: result.outcome === 'unknown' ? 'unknown' : 'failed', problem: result.problem };
  }

  async #storeCallback({ token, source, body }: ParamsOf<SmsContract['smsCallback']>) {
    const { active } = this.#settings;
    const wallMs = nowOf(this.#context.clock);
    // The panel has checked it too, but its copy of the settings may still have a token that was just retired.
    const verdict = decideCallback(active, { token, source }, wallMs);
    assertAccepted(verdict, source);
    this.#lastCallback = { source, wallMs, hasEarlierToken: verdict === 'earlier' };
    const provider = await PROTOCOLS[active.settings.gateway.kind]();
    if (!('readEvent' in provider)) throw businessErrors.SMS_NOT_FOUND();
    const events = readCallback(provider, body, active.settings.gateway);
    for (const batch of batchesOf(events, QUEUED_AT_ONCE_MAX))
      await Promise.all(batch.map((event) => storeEvent(this.#inbox, event)));
    // After an error the provider repeats the whole callback, so one with a readable entry is acknowledged.
    if (events.length > 0 && events.every(({ kind }) => kind === 'unreadable'))
      throw invalid(
        'body',
        'Give a receipt or a reply in the format of the chosen provider. For an HTTP gateway, set its parameter names and status values under SMS → Settings.',
      );
    return provider.acknowledgement;
  }
}
