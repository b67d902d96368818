/**
 * Answers questions about patients. It asks the HIS if an interface can be asked, stores the answer in the index, and then
 * reads the index. If the HIS does not answer in time, the index alone is used and the result is marked as stale.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { findResidentId, isValidResidentId } from '#cluster/base/written-text.js';
import type { Freshness } from '#cluster/contracts/business.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.js';
import { DAYS_AHEAD, type OperationName } from '#cluster/schema/his-catalogue.js';
import type { InterfaceUse } from '#cluster/schema/interfaces.js';
import { LISTED } from '#cluster/store/store.js';
import type { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import {
  HisError,
  UnreadableListError,
  type Exchange,
  type HisAdapter,
  type HisEvent,
  type Listed,
  type StatedPatient,
} from '../connectors/his-adapter.js';
import { markPartial } from '../connectors/read-each.js';
import { present } from '../connectors/records.js';
import type { InterfaceLink } from '../connectors/interfaces/interface-link.js';
import type { InterfaceLinks } from '../connectors/interfaces/interface-links.js';
import type { MessageQueue } from './queue/message-queue.js';
import type { HeldReports } from './review/held-reports.js';
import type { ReviewList } from './review/review-list.js';
import { isAssumed } from './assumed-items.js';
import type { IndexIngest } from './index-ingest.js';
import type { IndexKeys } from './index-keys.js';
import { IndexReader, type IndexedItem, type IndexedPatient } from './index-reader.js';
import type { IndexWriter, ItemKind } from './index-writer.js';
import { compareOwnList, isPending, unconfirmed } from './stored-status.js';

export interface FoundPatients {
  readonly patients: readonly IndexedPatient[];
  readonly isStale: boolean;
}

export interface FoundOwners extends FoundPatients {
  /** The patients who had the number, and for whom it is too old or may have been replaced. It proves nothing for them. */
  readonly doubted: readonly IndexedPatient[];
}

export interface FoundItems<Kind extends ItemKind> extends Freshness {
  readonly items: readonly IndexedItem<Kind>[];
  /** The patient may have further records, which were unreadable or did not say whose they are. */
  readonly isPartial: boolean;
  /** What the HIS has just answered, if it was asked. */
  readonly answer?: readonly ItemEvent[];
}

type ItemEvent = Extract<HisEvent, { kind: ItemKind }>;
type List = (patient: Patient, exchange: Exchange) => Promise<Listed<ItemEvent>>;

const USES: Readonly<Record<ItemKind, InterfaceUse>> = {
  appointment: 'appointments',
  report: 'reports',
  medication: 'medication',
};

const FEEDS: Readonly<Record<ItemKind, OperationName>> = {
  appointment: 'receiveAppointments',
  report: 'receiveReports',
  medication: 'receiveMedication',
};

/** The poll that takes the place of a feed. */
const POLLS: Readonly<Partial<Record<OperationName, OperationName>>> = {
  receivePatients: 'pollPatients',
  receiveAppointments: 'pollAppointments',
  receiveReports: 'pollReports',
};

/** Bounds one transaction, whatever the HIS returns. */
const RESULTS_MAX = 200;
const NUMBER_VALID_MS = DAY_MS;
/** The log is read because the messages may arrive at the other node. */
const DELIVERED = `SELECT 1 FROM his_messages WHERE wall_ms > ? AND direction = 'in' AND interface_id IN ${LISTED} LIMIT 1`;
const POLLED = "SELECT ref FROM his_polled WHERE ref IN (SELECT value FROM json_each(?)) AND digest <> ''";

/** A doubled row is stored with its doubt. Its own status would end the doubt, which would then restart at each query. */
function applyDoubts(events: readonly ItemEvent[], doubts: readonly ItemEvent[]): readonly ItemEvent[] {
  const isDoubted = (id: string): boolean =>
    doubts.some((one) => one.kind === 'appointment' && one.appointment.id === id);
  const listed = events.map((event) =>
    event.kind === 'appointment' && isDoubted(event.appointment.id)
      ? { ...event, appointment: { ...event.appointment, ...unconfirmed('doubled') } }
      : event,
  );
  return [...listed, ...doubts];
}

/** @param isOnlySource No feed knows more than the answer, so a doctor or a room that it lacks has been removed. */
function findList(adapter: HisAdapter, kind: ItemKind, isOnlySource: boolean): List | undefined {
  const list = <Item>(
    operation: ((patient: Patient, exchange: Exchange) => Promise<Listed<Item>>) | undefined,
    toEvent: (item: Item, patientId: string) => ItemEvent,
  ): List | undefined =>
    operation &&
    (async (patient, exchange) => {
      const items = await operation(patient, exchange);
      const events = items.slice(0, RESULTS_MAX).map((item) => toEvent(item, patient.id));
      return markPartial(events, items.isPartial ?? items.length > RESULTS_MAX);
    });
  switch (kind) {
    case 'appointment':
      return list(adapter.listAppointments?.bind(adapter), (appointment, patientId) => ({
        kind,
        patientId,
        appointment: isOnlySource ? { doctor: '', location: '', ...appointment } : appointment,
      }));
    case 'report':
      return list(adapter.listReports?.bind(adapter), (report, patientId) => ({ kind, patientId, report }));
    case 'medication':
      return list(adapter.listMedication?.bind(adapter), (medication, patientId) => ({
        kind,
        patientId,
        medication,
      }));
  }
}

interface Parts {
  readonly keys: IndexKeys;
  readonly writer: IndexWriter;
  readonly ingest: IndexIngest;
  readonly queue: MessageQueue;
  readonly reviews: ReviewList;
  /** Searches the held messages that may change a patient's numbers. */
  readonly heldNumbers: HeldReports;
  readonly links: InterfaceLinks;
}

/** A method that gets no deadline reads only this node's replica. */
export class PatientDirectory {
  readonly replica: IndexReader;
  readonly latest: IndexReader;
  readonly #context: FeatureContext;
  readonly #parts: Parts;

  constructor(context: FeatureContext, parts: Parts) {
    const { store, dataKey } = context;
    this.#context = context;
    this.#parts = parts;
    this.replica = new IndexReader((statement) => store.readReplica(statement), dataKey);
    this.latest = new IndexReader((statement) => store.readLatest(statement), dataKey);
  }

  /** Whether an interface receives the changes of patients, which keep the index current without a query. */
  get hasFeed(): boolean {
    return this.#feedsOf('receivePatients').length > 0;
  }

  /** Whether the index has the appointments of all patients. A platform may push them without pushing patients. */
  get hasAppointmentFeed(): boolean {
    return this.#feedsOf(FEEDS.appointment).length > 0 || this.pollsAppointments;
  }

  get pollsAppointments(): boolean {
    return this.#feedsOf('pollAppointments').length > 0;
  }

  /** Whether the index has all appointments of the day that is so many days ahead. */
  hasAppointmentsIn(days: number): boolean {
    const reaches = (link: InterfaceLink): boolean =>
      link.isCurrent('pollAppointments') &&
      days <= (link.findOperation('pollAppointments')?.daysAhead ?? DAYS_AHEAD);
    return this.#feedsOf(FEEDS.appointment).length > 0 || this.#feedsOf('pollAppointments').some(reaches);
  }

  /**
   * Asks the HIS who has an ID number or a patient ID, and stores the answer.
   * @returns False if the HIS can be asked, and the index may still lack such a patient.
   */
  async fetchByIdentifier(identifier: string, deadline: Deadline): Promise<boolean> {
    const link = this.#parts.links.findFor('patients');
    const idNumber = findResidentId(identifier);
    const doubted: StatedPatient[] = [];
    const ask = async (
      name: 'findPatientsByIdNumber' | 'findPatientsById',
      wanted: string,
    ): Promise<void> => {
      const find = link?.adapter[name]?.bind(link.adapter);
      if (link === undefined || find === undefined) return;
      for (const patient of (await link.query((exchange) => find(wanted, exchange))).slice(0, RESULTS_MAX))
        if ((await this.#storePatient(link, patient)).length === 0) doubted.push(patient);
    };
    const isFresh = await this.#refresh(deadline, async () => {
      if (idNumber !== undefined) await ask('findPatientsByIdNumber', idNumber);
      // A long patient ID can have the form of an ID number, but hardly its date and its check digit.
      if (!isValidResidentId(identifier.toUpperCase())) await ask('findPatientsById', identifier);
    });
    return isFresh && doubted.length === 0;
  }

  /** Returns the patients who have an ID number, each once. */
  async listHolders(idNumber: string): Promise<readonly IndexedPatient[]> {
    const found = await Promise.all(
      this.#parts.keys.idNumberKeys(idNumber).map((key) => this.latest.findByKey(key)),
    );
    return [...new Map(found.flat().map((one) => [one.ref, one])).values()];
  }

  /** @param index Is read unless the HIS has answered. */
  async findByNumber(number: string, deadline?: Deadline, index = this.replica): Promise<FoundPatients> {
    const { keys, links } = this.#parts;
    const key = keys.findPhoneKey(number);
    if (key === undefined) return { patients: [], isStale: false };
    const link = links.findFor('patients');
    const find = link?.adapter.findPatients?.bind(link.adapter);
    if (deadline === undefined || link === undefined || find === undefined)
      return { patients: await index.findByKey(key), isStale: this.#isDown(find && link, 'receivePatients') };
    let named: readonly string[] = [];
    const isFresh = await this.#refresh(deadline, async () => {
      const found = (await link.query((exchange) => find(keys.nationalForm(number), exchange))).slice(
        0,
        RESULTS_MAX,
      );
      named = (await Promise.all(found.map((patient) => this.#storePatient(link, patient)))).flat();
    });
    const patients = await (isFresh ? this.latest : index).findByKey(key);
    if (!isFresh || this.hasFeed) return { patients, isStale: !isFresh };
    // Without a feed, only the HIS's answer shows that a patient no longer has the number.
    const isNamed = ({ ref, mergedRefs }: IndexedPatient): boolean =>
      [ref, ...mergedRefs].some((one) => named.includes(one));
    return { patients: patients.filter(isNamed), isStale: false };
  }

  /**
   * Returns the patients whose identity a number can prove. The HIS must confirm the number now, or have done so within a
   * day, by stating it or by delivering its changes. A file is such a statement. No later message about the patient may be
   * waiting in the review list, because it could replace the number.
   */
  async findOwners(number: string, deadline?: Deadline): Promise<FoundOwners> {
    const { patients, isStale } = await this.findByNumber(number, deadline, this.latest);
    const known = patients.filter((one) => !this.isUnconfirmed(number, one));
    const sinceWallMs = nowOf(this.#context.clock) - NUMBER_VALID_MS;
    const canAsk = this.#parts.links.findFor('patients')?.adapter.findPatients !== undefined;
    const isPolled = this.#feedsOf('pollPatients').length > 0;
    const isCurrent = this.hasFeed
      ? await this.#hasFeedDelivered(sinceWallMs)
      : (canAsk || isPolled) && !isStale;
    const isHeld = await this.#parts.heldNumbers.findMatcher();
    const isOld = ({ phonesWallMs }: IndexedPatient): boolean => !isCurrent && phonesWallMs <= sinceWallMs;
    const isInReview = ({ patient, phonesWallMs }: IndexedPatient): boolean =>
      isHeld?.(patient.id, phonesWallMs) !== false;
    return {
      patients: known.filter((one) => !isOld(one) && !isInReview(one)),
      // A HIS that can be asked either renews an old number, or denies it, or fails.
      doubted: known.filter((one) => isInReview(one) || (isOld(one) && !canAsk)),
      isStale: isStale || (this.hasFeed && !isCurrent && !canAsk),
    };
  }

  /**
   * Returns whether a number by which a patient was found has come from a file, a booking or a merged record, and has not been confirmed
   * since. The HIS no longer updates a merged record, so the patient may have given that number up.
   */
  isUnconfirmed(number: string, { hasLoadedNumbers, mergedRefs, patient }: IndexedPatient): boolean {
    const mayBeOutdated = mergedRefs.length > 0 && patient.phones !== undefined;
    return (hasLoadedNumbers || mayBeOutdated) && !this.#parts.keys.isRegistered(number, patient.phones);
  }

  /** Records an agent's confirmation of a patient's number. */
  async confirmNumber(number: string, { patient: { id } }: IndexedPatient): Promise<void> {
    const { keys, ingest } = this.#parts;
    const events = [{ kind: 'patient', patient: { id }, isSecondary: true }] as const;
    await ingest.submit({ interfaceId: '', events, confirmedPhone: keys.nationalForm(number) });
  }

  async listItems<Kind extends ItemKind>(
    indexed: IndexedPatient,
    kind: Kind,
    deadline?: Deadline,
  ): Promise<FoundItems<Kind>> {
    const { writer, ingest, links } = this.#parts;
    const link = links.findFor(USES[kind]);
    const list = link && findList(link.adapter, kind, !this.hasAppointmentFeed);
    const isAsked = deadline !== undefined && link !== undefined && list !== undefined;
    const askedWallMs = Math.floor(this.#context.clock.wallMs());
    let answer: Listed<ItemEvent> = [];
    const isFresh =
      isAsked &&
      (await this.#refresh(deadline, async () => {
        const events = await link
          .query((exchange) => list(indexed.patient, exchange))
          .catch(async (error: unknown) => {
            if (kind === 'appointment' && error instanceof UnreadableListError)
              await this.#doubtAppointments(indexed, link, askedWallMs);
            throw error;
          });
        answer = events;
        const { doubts, removed } =
          kind === 'appointment'
            ? await this.#compareAppointments(indexed, link, events, askedWallMs)
            : {
                doubts: [],
                removed:
                  kind === 'report' || events.isPartial
                    ? { only: [] }
                    : { allBut: events.map((one) => writer.itemRef(one)) },
              };
        const statements = writer.planListEnd(kind, indexed.ref, askedWallMs, removed);
        await ingest.submit({
          interfaceId: link.config.id,
          events: applyDoubts(events, doubts),
          isCurrent: true,
          askedWallMs,
          statements,
        });
      }));
    const stored = await (deadline === undefined ? this.replica : this.latest).listItems(indexed, kind);
    const syncedWallMs = isFresh ? askedWallMs : indexed.syncedWallMs[`${kind}Owned`];
    // FHIR answers have always been checked.
    const assumedWallMs = link?.config.kind === 'fhir' ? undefined : indexed.syncedWallMs[kind];
    const items = stored.filter((item) => !isAssumed(item, assumedWallMs, syncedWallMs));
    if (isFresh)
      return { items, answer, asOfWallMs: askedWallMs, isStale: false, isPartial: answer.isPartial === true };
    const known = [
      syncedWallMs ?? indexed.syncedWallMs[kind] ?? [],
      items.map(({ changedWallMs }) => changedWallMs),
    ].flat();
    return {
      items,
      isPartial: items.length < stored.length,
      asOfWallMs: known.length === 0 ? null : Math.max(...known),
      isStale: isAsked || this.#isDown(list && link, FEEDS[kind]),
    };
  }

  /**
   * Where there is a feed, only the feed corrects an identity or revokes a death: the queried system may be another
   * one, with its own numbers or an old copy.
   */
  eventOf(stated: StatedPatient): HisEvent {
    const { isDeceased, deathDate, ...rest } = stated;
    const patient = this.hasFeed && isDeceased === false ? rest : stated;
    return { kind: 'patient', patient, corrects: this.hasFeed ? 'none' : 'one' };
  }

  /** Any of the rows that cannot be read may have moved or cancelled an appointment. */
  async #doubtAppointments(indexed: IndexedPatient, link: InterfaceLink, askedWallMs: number): Promise<void> {
    const { doubts } = await this.#compareAppointments(indexed, link, markPartial([], true), askedWallMs);
    if (doubts.length > 0)
      await this.#parts.ingest.submit({
        interfaceId: link.config.id,
        events: doubts,
        isCurrent: true,
        askedWallMs,
      });
  }

  /** An appointment that the patient's own list lacks is in doubt. It is removed only if it may be another patient's. */
  async #compareAppointments(
    indexed: IndexedPatient,
    link: InterfaceLink,
    events: Listed<ItemEvent>,
    askedWallMs: number,
  ): Promise<{
    readonly doubts: readonly ItemEvent[];
    readonly removed: { readonly only: readonly string[] };
  }> {
    const listed = events.flatMap((event) => (event.kind === 'appointment' ? event.appointment : []));
    const stored = await this.latest.listItems(indexed, 'appointment');
    const lacking = stored.filter(
      ({ item, changedWallMs }) => changedWallMs < askedWallMs && !listed.some(({ id }) => id === item.id),
    );
    const { appointment, appointmentOwned } = indexed.syncedWallMs;
    const assumed = lacking.filter(
      (one) => link.config.kind !== 'fhir' && isAssumed(one, appointment, appointmentOwned),
    );
    const coming = lacking.filter(
      (one) => !assumed.includes(one) && isPending(one.item) && one.item.startWallMs > askedWallMs,
    );
    // The poller would not notice that a row which it still sees has been put in doubt here.
    const polled =
      coming.length > 0 && this.#feedsOf('pollAppointments').length > 0
        ? await this.#context.store.read([POLLED, JSON.stringify(coming.map(({ ref }) => ref))])
        : [];
    const expected = coming.flatMap(({ ref, item }) => (polled.some((one) => one.ref === ref) ? [] : item));
    const isPartial = events.isPartial === true;
    const cancelsByDeleting = link.findOperation('listAppointments')?.cancelsByDeleting === true;
    const doubts = [...compareOwnList(listed, expected, { isPartial, cancelsByDeleting })].map(
      ([id, status]): ItemEvent => {
        // With its time, it also reaches an appointment of a merged record.
        const { startWallMs } = [...listed, ...expected].findLast((one) => one.id === id) ?? {};
        return {
          kind: 'appointment',
          patientId: indexed.patient.id,
          appointment: { id, ...present({ startWallMs }), ...status },
        };
      },
    );
    return { doubts, removed: { only: isPartial ? [] : assumed.map(({ ref }) => ref) } };
  }

  /** @returns The patient's ref, or nothing if the answer went to the review list. */
  async #storePatient({ config }: InterfaceLink, stated: StatedPatient): Promise<readonly string[]> {
    const { keys, reviews } = this.#parts;
    const events = [this.eventOf(stated)];
    const doubt = await reviews.submitOrHold('Patient', { interfaceId: config.id, events, isCurrent: true });
    return doubt === undefined ? [keys.patientRef(stated.id)] : [];
  }

  async #hasFeedDelivered(sinceWallMs: number): Promise<boolean> {
    if (this.#feedsOf('pollPatients').some((link) => link.isCurrent('pollPatients'))) return true;
    const ids = JSON.stringify(this.#feedsOf('receivePatients').map(({ config }) => config.id));
    return (await this.#context.store.readLatest([DELIVERED, sinceWallMs, ids])).length > 0;
  }

  #feedsOf(capability: OperationName): readonly InterfaceLink[] {
    return this.#parts.links.all.filter(({ config }) => capabilitiesOf(config).includes(capability));
  }

  /** @param queried The interface that can be asked. Without one, the data is as current as the feeds. */
  #isDown(queried: InterfaceLink | undefined, feed: OperationName): boolean {
    const sources = queried === undefined ? this.#feedsOf(feed) : [queried];
    const poll = POLLS[feed];
    const isPollBehind = poll !== undefined && this.#feedsOf(poll).some((link) => !link.isCurrent(poll));
    const isBehind = queried === undefined && (isPollBehind || this.#parts.queue.overdue.length > 0);
    return !this.#context.isServing() || isBehind || sources.some(({ status }) => status.health === 'down');
  }

  /** @returns Whether the answer of the HIS was stored in time. */
  #refresh(deadline: Deadline, ask: () => Promise<void>): Promise<boolean> {
    const { log } = this.#context;
    const refresh = async (): Promise<boolean> => {
      try {
        await ask();
        return true;
      } catch (error) {
        // The link has logged a failure of the HIS.
        if (!(error instanceof HisError)) log.warn({ err: error }, 'cannot update the patient index');
        return false;
      }
    };
    return deadline.race(refresh(), false);
  }
}
