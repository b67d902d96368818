/** Wires the HIS integration: interfaces, patient index, outbox and appointment desk. */
import {
  HIS_CONTRACT,
  type BusinessStatus,
  type HisContract,
  type InterfaceList,
} from '#cluster/contracts/business.js';
import { DONE, type Handlers } from '#cluster/base/contract.js';
import { DESK_CONTRACT } from '#cluster/contracts/desk.js';
import { AGAIN, IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import type { InterfaceConfig, InterfaceUse } from '#cluster/schema/interfaces.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import type { PatientMessagesPort } from '../../base/sms-port.js';
import { businessErrors } from '../../errors.js';
import type { BulkParts } from '../patient-index/bulk/bulk-load.js';
import { LoadedFiles } from '../patient-index/bulk/loaded-files.js';
import { AppointmentDesk } from '../appointments/appointment-desk.js';
import { SlotSearch, type CancelledClinics } from '../appointments/slot-search.js';
import { Timetable } from '../appointments/timetable.js';
import { Campuses } from '../campuses/campuses.js';
import { decideAlarms, describeInterface } from './his-status.js';
import { ChangePoller } from '../connectors/interfaces/change-poller.js';
import type { CopyOf } from '../../base/settings.js';
import { InterfaceConfigs } from '../connectors/interfaces/interface-configs.js';
import { storedInterfaces } from '../connectors/interfaces/stored-interfaces.js';
import { InterfaceLinks, type InterfaceLinksOptions } from '../connectors/interfaces/interface-links.js';
import { MessageLog } from '../connectors/interfaces/message-log.js';
import { ListPoller } from '../connectors/polling/list-poller.js';
import { OutboxStore, type Backlog } from '../his-outbox/outbox-store.js';
import { WriteOutbox, type ReadConsentPdf } from '../his-outbox/write-outbox.js';
import { IndexConflicts } from '../patient-index/index-conflicts.js';
import { IndexIngest } from '../patient-index/index-ingest.js';
import { IndexKeys } from '../patient-index/index-keys.js';
import { IndexWriter } from '../patient-index/index-writer.js';
import { PatientCards } from '../patient-index/patient-cards.js';
import { PatientDirectory } from '../patient-index/patient-directory.js';
import { MessageQueue } from '../patient-index/queue/message-queue.js';
import type { SiteLocation } from '../patient-index/queue/queued-message.js';
import { HeldReports } from '../patient-index/review/held-reports.js';
import { InputCounts } from '../patient-index/review/input-counts.js';
import { ReviewList } from '../patient-index/review/review-list.js';
import { IdentityChecks } from '../patient-index/identity-checks.js';

export interface HisOptions extends Pick<InterfaceLinksOptions, 'createAdapter' | 'breakerOpenMs'> {
  /** Default: the primary site. */
  readonly location?: SiteLocation;
}

interface Parts {
  readonly patientMessages: PatientMessagesPort;
  readonly readConsentPdf: ReadConsentPdf;
  readonly readCancelledClinics?: () => Promise<CancelledClinics>;
}

/** What the patient-access module is built on. No other feature may be given the index or the outbox. */
export interface HisParts {
  readonly keys: IndexKeys;
  readonly links: InterfaceLinks;
  readonly directory: PatientDirectory;
  readonly conflicts: IndexConflicts;
  readonly queue: MessageQueue;
  readonly heldReports: HeldReports;
  /** The same search, in the messages whose patient is in doubt. */
  readonly heldDoubts: HeldReports;
  readonly cards: PatientCards;
  readonly identity: IdentityChecks;
  readonly outbox: WriteOutbox;
  readonly campuses: Campuses;
  readonly slots: SlotSearch;
  readonly timetable: Timetable;
  readonly desk: AppointmentDesk;
  /** Reads the interfaces, the number plan and the campuses from the store. */
  readonly load: () => Promise<unknown>;
  /** Returns the ID of the enabled interface for a use. */
  readonly findInterface: (use: InterfaceUse) => string | undefined;
}

const RECONCILE_PAUSE_MS = 60_000;

export class HisFeature implements Feature {
  readonly parts: HisParts;
  readonly #context: FeatureContext;
  readonly #patientMessages: PatientMessagesPort;
  readonly #configs: CopyOf<typeof storedInterfaces>;
  readonly #editor: InterfaceConfigs;
  readonly #keys: IndexKeys;
  readonly #ingest: IndexIngest;
  readonly #reviews: ReviewList;
  readonly #counts: InputCounts;
  readonly #bulk: BulkParts;
  readonly #messages: MessageLog;
  readonly #links: InterfaceLinks;
  readonly #poller: ChangePoller;
  readonly #lists: ListPoller;
  readonly #table: OutboxStore;
  readonly #outbox: WriteOutbox;
  readonly #cards: PatientCards;
  readonly #join: JobRunner;
  readonly #numberPlan: NumberPlanSource;
  #backlog: Backlog = { byInterface: new Map(), dueWallMs: IDLE };
  #patientCount = 0;
  #doubtCount = 0;
  #isStopped = false;

  constructor(
    context: FeatureContext,
    options: HisOptions,
    { patientMessages, readConsentPdf, readCancelledClinics }: Parts,
  ) {
    this.#context = context;
    this.#patientMessages = patientMessages;
    this.#configs = storedInterfaces.follow(context);
    this.#editor = new InterfaceConfigs(context, this.#configs);
    this.#numberPlan = new NumberPlanSource(context.store);
    const keys = new IndexKeys(() => {
      const { indexKey } = this.#configs.active;
      const numberPlan = this.#numberPlan.current;
      return indexKey === undefined ? undefined : numberPlan && { indexKey, numberPlan };
    });
    const writer = new IndexWriter(context, keys, () =>
      this.#configs.active.settings.flatMap((one) =>
        one.kind === 'hl7' ? (one.assigningAuthority ?? []) : [],
      ),
    );
    const messages = new MessageLog(context);
    const counts = new InputCounts(context);
    const ingest = new IndexIngest(context, { keys, writer, counts });
    const files = new LoadedFiles(context, keys, ingest);
    const reviews = new ReviewList(context, { keys, ingest, files, messages, configs: this.#configs });
    const queue = new MessageQueue(
      context,
      { keys, ingest, messages, reviews: reviews.table },
      options.location ?? 'site',
    );
    const links: InterfaceLinks = new InterfaceLinks(context, {
      ...options,
      messages,
      reviews,
      counts,
      storeInbound: (interfaceId, message) => queue.accept(interfaceId, message),
      listHolders: async (idNumber) =>
        (await directory.listHolders(idNumber)).map(({ patient }) => patient.id),
      hasCampuses: () => campuses.list.length > 0,
    });
    const heldNumbers = new HeldReports(
      reviews.table,
      () => reviews.table.listPossibleNumbers(),
      ({ isResponse }) => isResponse !== true,
    );
    const directory = new PatientDirectory(context, {
      keys,
      writer,
      ingest,
      queue,
      reviews,
      heldNumbers,
      links,
    });
    const identity = new IdentityChecks(context, { keys, directory, queue, patientMessages });
    const campuses = new Campuses(context);
    const table = new OutboxStore(context);
    const outbox = new WriteOutbox(context, {
      campuses,
      table,
      keys,
      writer,
      links,
      directory,
      patientMessages,
      readConsentPdf,
    });
    this.#keys = keys;
    this.#ingest = ingest;
    this.#reviews = reviews;
    this.#counts = counts;
    this.#bulk = { configs: this.#configs, keys, files, counts, directory };
    this.#messages = messages;
    this.#links = links;
    this.#poller = new ChangePoller(context, { keys, links, reviews, directory });
    this.#lists = new ListPoller(context, { keys, writer, ingest, reviews, counts, directory, links });
    this.#table = table;
    this.#outbox = outbox;
    this.#cards = new PatientCards(context, { keys, directory, identity, campuses });
    const slots = new SlotSearch(context, links, campuses, readCancelledClinics);
    const timetable = new Timetable(context, slots, campuses);
    const desk = new AppointmentDesk(context, {
      keys,
      links,
      directory,
      table,
      outbox,
      slots,
      timetable,
      campuses,
    });
    const conflicts = new IndexConflicts(context, keys);
    this.parts = {
      keys,
      links,
      directory,
      conflicts,
      queue,
      heldReports: new HeldReports(reviews.table),
      heldDoubts: new HeldReports(reviews.table, () => reviews.table.listDoubts()),
      cards: this.#cards,
      identity,
      outbox,
      campuses,
      slots,
      timetable,
      desk,
      // The campuses come first, so that no slot is offered without its campus.
      load: () =>
        campuses.settings.load().then(() => Promise.all([this.#configs.load(), this.#numberPlan.load()])),
      findInterface: (use) => this.#enabled.find(({ uses }) => uses.includes(use))?.id,
    };
    this.#join = new JobRunner(context, {
      name: 'join-patient-data-of-both-sites',
      run: async () => {
        while (keys.isReady && !this.#isStopped && (await conflicts.joinBatch()));
      },
    });
  }

  get rpc(): FeatureRpc {
    return {
      panel: { ...serve(HIS_CONTRACT, this.#panel), ...serve(DESK_CONTRACT, this.parts.desk.handlers) },
    };
  }

  reloadSettings(): Promise<void> {
    return this.parts.campuses.settings.refresh();
  }

  get jobs(): readonly Job[] {
    return [
      {
        name: 'his',
        topics: ['config_versions', 'his_outbox', 'his_patients', 'his_conflicts', 'his_reviews'],
        run: () => this.#findWork(),
      },
      this.parts.queue.job,
      this.#bulk.files.job,
      this.#pollJob('his-changes', () => this.#poller.run()),
      this.#pollJob('his-lists', () => this.#lists.run()),
      this.#pollJob('his-slots', () => this.parts.slots.copy.refresh()),
      {
        name: 'his-reconciliation',
        scope: 'site',
        topics: ['his_outbox'],
        pauseMs: RECONCILE_PAUSE_MS,
        run: async () => (!this.#keys.isReady || (await this.#outbox.reconcileRecent()) ? AGAIN : IDLE),
      },
    ];
  }

  #pollJob(name: string, poll: () => Promise<number>): Job {
    return {
      name,
      scope: 'site',
      topics: ['config_versions'],
      run: async () => {
        // The job `his` opens the interfaces too, but may not have run yet.
        await this.parts.load();
        await this.#applyConfigs();
        return poll();
      },
    };
  }

  get statusFields(): Partial<BusinessStatus> {
    const configs = this.#configs.active.settings;
    return {
      interfaces: configs.map((config) =>
        describeInterface(config, this.#links, this.#backlog, this.parts.queue),
      ),
      patientCount: this.#patientCount,
    };
  }

  get alarms(): BusinessStatus['alarms'] {
    const { isServing, clock } = this.#context;
    return isServing()
      ? decideAlarms(
          this.#links,
          this.#backlog,
          this.parts.queue,
          { doubtCount: this.#doubtCount, incompleteLists: this.#lists.incompleteLists },
          clock.wallMs(),
        )
      : [];
  }

  get #panel(): Handlers<HisContract> {
    const [configs, links, messages, table, cards] = [
      this.#editor,
      this.#links,
      this.#messages,
      this.#table,
      this.#cards,
    ];
    return {
      ...this.#reviews.handlers,
      ...this.#bulk.files.handlers,
      resolveReview: async (decision) => {
        // The decision is checked against the card, which a waiting message may change.
        await this.parts.queue.catchUp();
        return this.#reviews.handlers.resolveReview(decision);
      },
      indexMessages: () => this.parts.queue.catchUp().then(() => DONE),
      inputCounts: async () => ({ counts: await this.#counts.list() }),
      loadSlice: async (request) =>
        (await import('../patient-index/bulk/bulk-load.js')).loadSlice(this.#context, this.#bulk, request),
      interfaces: async () => {
        await this.#configs.refresh();
        return configs.list();
      },
      checkInterface: async ({ config, version }) => ({
        newDestination: await configs.findNewDestination(config, version),
      }),
      putInterface: ({ config, version, by }) => this.#afterChange(configs.put(config, version, by)),
      removeInterface: ({ id, by }) => this.#afterChange(configs.remove(id, by)),
      testInterface: async (request) => {
        const { config, onlyConnects } = await configs.prepareTest(request.config);
        return links.test(config, onlyConnects);
      },
      sampleInterface: async (request) => {
        const config = await configs.prepareSample(request);
        if (typeof config === 'string')
          return {
            count: 0,
            paths: [],
            records: [],
            problem: 'a second person must approve it',
            approval: config,
          };
        const { takeSample } = await import('../connectors/mapped/take-sample.js');
        return takeSample({ ...request, config }, this.#context, (visit) =>
          this.#patientMessages.previewBooking(visit),
        );
      },
      testInterfaces: async () => {
        await this.#configs.load();
        return { tests: await Promise.all(this.#enabled.map((config) => links.test(config))) };
      },
      messages: async (filter) => ({ messages: await messages.list(filter) }),
      messageContent: ({ id }) => messages.getContent(id),
      outbox: async (filter) => ({ entries: await table.list(filter) }),
      replay: ({ id }) => this.#decide(id, 'waiting'),
      discard: ({ id }) => this.#decide(id, 'discarded'),
      patientCards: (query) => cards.find(query),
      patientCard: ({ patientRef, refresh }) => cards.get(patientRef, refresh),
      readReport: ({ patientRef, ref }) => cards.getReport(patientRef, ref),
      confirmNumber: async ({ patientRef, number }) => {
        await this.parts.directory.confirmNumber(number, await cards.getPatient(patientRef));
        return DONE;
      },
      writeCallNote: async ({ requestKey, patientRef, note }) => {
        const config = this.#enabled.find(({ uses }) => uses.includes('callNotes'));
        if (config === undefined) throw businessErrors.HIS_NO_INTERFACE({ use: 'call notes' });
        const { patient } = await cards.getPatient(patientRef);
        const id = this.#outbox.idOf(`note ${requestKey}`);
        const write = { kind: 'callNote', patient, note } as const;
        return this.#outbox.enqueue({ id, interfaceId: config.id, callId: note.callId, target: id, write });
      },
    };
  }

  checkConnections(): void {
    void this.#applyConfigs();
    for (const link of this.#links.all) void link.probe();
    void this.#counts.flush();
  }

  async #findWork(): Promise<number> {
    const { store, isServing, clock } = this.#context;
    try {
      await this.parts.load();
    } finally {
      await this.#applyConfigs();
    }
    if (this.#configs.active.version === 0) return IDLE;
    this.#backlog = await this.#table.readBacklog();
    // Patients are hardly ever deleted, and COUNT(*) would read the whole table.
    const [row] = await store.readReplica([
      'SELECT MAX(rowid) AS count, EXISTS (SELECT 1 FROM his_conflicts) AS has_conflicts FROM his_patients',
    ]);
    this.#patientCount = Number(row?.count);
    if (!isServing()) return IDLE;
    if (row?.has_conflicts === 1) void this.#join.run();
    this.#doubtCount = await this.#reviews.table.countDoubts();
    if (this.#backlog.dueWallMs <= clock.wallMs()) this.#outbox.wake();
    return row?.has_conflicts === 1 ? AGAIN : this.#backlog.dueWallMs;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all([this.#join.stop(), this.#outbox.stop()]);
    await this.#applyConfigs();
    await this.parts.queue.stop();
    await this.#ingest.settle();
    await this.#counts.flush();
    await this.#messages.settle();
  }

  get #enabled(): readonly InterfaceConfig[] {
    return this.#configs.active.settings.filter(({ isEnabled }) => isEnabled);
  }

  /** A node that is not serving closes its listeners, so that the HIS keeps its messages or tries another address. */
  #applyConfigs(): Promise<void> {
    const isRunning = !this.#isStopped && this.#context.isServing() && this.#keys.isReady;
    return this.#links.apply(isRunning ? this.#enabled : []);
  }

  async #afterChange(change: Promise<void>): Promise<InterfaceList> {
    await change;
    await Promise.all([this.#configs.readAtLeader(), this.#numberPlan.load()]);
    await this.#applyConfigs();
    return this.#editor.list();
  }

  async #decide(id: string, state: 'waiting' | 'discarded'): Promise<typeof DONE> {
    await this.#table.decide(id, state);
    this.#outbox.wake();
    this.#backlog = await this.#table.readBacklog();
    return DONE;
  }
}
