/** One pass over the days of a feed. It turns the rows that differ from the last pass into the events that a HIS would have sent. */
import { addDays, dayOf } from '#cluster/base/calendar.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.js';
import type { FeatureContext } from '../../../base/feature.js';
import { isPending, unconfirmed } from '../../patient-index/stored-status.js';
import { HisError, type HisEvent, type PolledRow, type StatedPatient } from '../his-adapter.js';
import { present } from '../records.js';
import type { Answer, FeedSource } from './feed-source.js';
import { settleMissing } from './missing-records.js';
import {
  markOf,
  PolledRecords,
  ROWS_PER_READ,
  split,
  type Change,
  type Feed,
  type PollParts,
  type Stored,
} from './polled-records.js';
import { isSameAppointment, periodOfDay, type StoredItem } from './rules.js';

type ItemEvent = Exclude<HisEvent, { kind: 'patient' | 'merge' }>;

/** A row whose digest is new. */
interface Fresh {
  readonly key: string | null;
  readonly digest: string;
  readonly askedWallMs: number;
}

interface Row extends Fresh {
  readonly ref: string;
  readonly day: string;
  readonly patient: StatedPatient;
  readonly item: ItemEvent | undefined;
}

/** So many changes wait for the rest of the round, which may have a second row with one of their IDs. */
const WAITING_MAX = 2000;

/**
 * Keeps only the last 72 bits of each key, which is a hash. V8 stores a longer part of a string as a pointer into the whole
 * one, which doubles the memory of a round over 200,000 patients.
 */
class HashMap<Value> {
  readonly #values = new Map<string, Value>();

  get(hash: string): Value | undefined {
    return this.#values.get(hash.slice(-12));
  }

  set(hash: string, value: Value): void {
    this.#values.set(hash.slice(-12), value);
  }
}

export class PollRound {
  readonly #context: FeatureContext;
  readonly #parts: PollParts;
  readonly #feed: Feed;
  readonly #source: FeedSource;
  readonly #records: PolledRecords;
  /** The stored digests and those of the round. `replaced`: the record has appeared in another version. */
  readonly #digests = new HashMap<'absent' | 'seen' | 'replaced'>();
  /** How many new versions of each record have appeared, by its key or else its ref. */
  readonly #versionCounts = new HashMap<number>();
  readonly #waiting: Row[] = [];
  /** The rows of appointments that have nothing usable but their ID. */
  readonly #unreadable: Fresh[] = [];
  /** The values of the visits that have no patient ID. */
  readonly #withoutPatient: string[] = [];
  /** The rows of appointments that were doubled. Only the end of a full round shows that they no longer are. */
  readonly #onceDoubled: Row[] = [];
  #rowCount = 0;
  #unusableCount = 0;
  #hasNameless = false;
  #hasDeferred = false;

  constructor(context: FeatureContext, parts: PollParts, feed: Feed, source: FeedSource) {
    this.#context = context;
    this.#parts = parts;
    this.#feed = feed;
    this.#source = source;
    this.#records = new PolledRecords(context, parts, feed);
  }

  /**
   * A failure of the HIS is left in the source.
   * @param sinceWallMs Asks only for the rows that have changed, so that the round cannot tell what is missing.
   * @returns Whether every row of every day is now stored or counted as unusable.
   */
  async run(days: readonly string[], isFull: boolean, sinceWallMs?: number): Promise<boolean> {
    const [parts, feed, source, records] = [this.#parts, this.#feed, this.#source, this.#records];
    const startWallMs = Math.floor(this.#context.clock.wallMs());
    const digestsByDay = await this.#load(days);
    const readDays = await this.#readDays(days, sinceWallMs);
    const isRead = readDays.length === days.length;
    await this.#store(this.#waiting);
    await this.#doubtUnreadable();
    if (isRead && isFull) await this.#store(this.#onceDoubled, true);
    else source.needsFullRound ||= this.#onceDoubled.length > 0;
    const isWhole = isRead && !source.isCutOff && !this.#hasNameless;
    const round = { parts, feed, source, records, startWallMs, isFull, isWhole };
    for (const day of sinceWallMs === undefined ? readDays : []) {
      const absent = digestsByDay.get(day)?.filter((one) => this.#digests.get(one) === 'absent');
      await settleMissing(round, day, absent ?? []);
    }
    if (sinceWallMs === undefined && this.#unusableCount > 0 && this.#unusableCount === this.#rowCount)
      source.failure ??= new HisError('refused', 'no record is usable; see the unusable values');
    return isRead && !this.#hasDeferred;
  }

  /** @returns The digests of each day, if the feed looks for missing records. */
  async #load(days: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
    const digestsByDay = new Map<string, readonly string[]>();
    // A query with BETWEEN also returns the day after the last.
    for (const day of [...days, ...days.slice(-1).map((last) => addDays(last, 1))]) {
      const digests = await this.#records.readDigests(day);
      if (['pollAppointments', 'pollEncounters'].includes(this.#feed.name)) digestsByDay.set(day, digests);
      for (const digest of digests) this.#digests.set(digest, 'absent');
    }
    return digestsByDay;
  }

  /** @returns The days for which the HIS has answered. */
  async #readDays(days: readonly string[], sinceWallMs: number | undefined): Promise<readonly string[]> {
    const readDays: string[] = [];
    for (const day of days) {
      try {
        const query = { ...periodOfDay(day, this.#context.timeZone), ...present({ sinceWallMs }) };
        for await (const answer of this.#source.list(query)) await this.#take(answer, day);
        readDays.push(day);
      } catch (error) {
        if (!(error instanceof HisError)) throw error;
        this.#source.failure ??= new HisError(error.failure, `${day}: ${error.message}`);
        if (error.failure !== 'refused') break;
      }
    }
    return readDays;
  }

  async #take({ rows, askedWallMs }: Answer, day: string): Promise<void> {
    this.#source.isCutOff ||= rows.isPartial === true;
    for (const part of split(rows, ROWS_PER_READ)) {
      for (const row of part) this.#note(row, day, askedWallMs);
      await this.#records.holdForReview(this.#withoutPatient.splice(0), askedWallMs);
      if (this.#waiting.length >= WAITING_MAX) await this.#store(this.#waiting.splice(0));
      // This process also answers for calls.
      await this.#context.clock.sleep(0);
    }
    await this.#feed.pause();
  }

  /** Reads a row only if its digest is new, which keeps an idle round cheap. */
  #note(row: PolledRow, askedDay: string, askedWallMs: number): void {
    const { keys, writer } = this.#parts;
    const { skipped } = this.#source;
    const digest = keys.hash('polled', this.#feed.generation, row.describe());
    const state = this.#digests.get(digest);
    if (state === 'seen') return;
    this.#digests.set(digest, 'seen');
    this.#rowCount += 1;
    const isCounted = skipped.get(digest) === 'unusable';
    if (isCounted) this.#unusableCount += 1;
    if (state !== undefined || skipped.get(digest) === 'ignored') return;
    const read = isCounted ? undefined : row.read();
    const { id, events, withoutPatient } =
      read === undefined ? row.readDoubt() : { id: undefined, events: read };
    if (withoutPatient !== undefined) this.#withoutPatient.push(withoutPatient);
    if (read === undefined) {
      if (!isCounted) this.#unusableCount += 1;
      skipped.set(digest, 'unusable');
      // Only an appointment has a state for doubt. Any other record might be taken for a deleted one.
      this.#hasNameless ||= id === undefined || this.#feed.name !== 'pollAppointments';
    }
    const [owner, item] = events;
    const key = this.#findKey(item?.kind === 'appointment' ? item.appointment.id : id);
    if (owner?.kind !== 'patient' || item?.kind === 'patient' || item?.kind === 'merge') {
      if (read !== undefined) skipped.set(digest, 'ignored');
      if (key !== null) this.#unreadable.push(this.#count({ key, digest, askedWallMs }, key));
      return;
    }
    const ref = item === undefined ? keys.patientRef(owner.patient.id) : writer.itemRef(item);
    const wallMs =
      item?.kind === 'appointment'
        ? item.appointment.startWallMs
        : item?.kind === 'encounter'
          ? item.encounter.endWallMs
          : undefined;
    const day = wallMs === undefined ? askedDay : dayOf(wallMs, this.#context.timeZone);
    this.#waiting.push(
      this.#count({ ref, key, digest, day, askedWallMs, patient: owner.patient, item }, key ?? ref),
    );
  }

  #findKey(id: string | undefined): string | null {
    const { name, link } = this.#feed;
    return name === 'pollAppointments' && id !== undefined
      ? this.#parts.keys.hash('polledAppointment', link.config.id, id)
      : null;
  }

  #count<One>(row: One, keyOrRef: string): One {
    this.#versionCounts.set(keyOrRef, (this.#versionCounts.get(keyOrRef) ?? 0) + 1);
    return row;
  }

  /** @param isFinal No other row of the list is still to come. */
  async #store(rows: readonly Row[], isFinal = false): Promise<void> {
    const { keys, directory } = this.#parts;
    for (const part of split(rows, ROWS_PER_READ)) {
      const owners = part.flatMap(({ patient, item }) => (item ? keys.patientRef(patient.id) : []));
      const [{ stored, items }, cards] = await Promise.all([
        this.#records.read(
          part.map(({ ref }) => ref),
          part.flatMap(({ key }) => key ?? []),
        ),
        directory.latest.findEach(owners),
      ]);
      const changes: Change[] = [];
      for (const row of part) {
        const versions = stored.filter(
          ({ ref, key }) => ref === row.ref || (key !== null && key === row.key),
        );
        const own = versions.find(({ ref }) => ref === row.ref);
        if (own?.digest === row.digest) {
          if (row.day > own.day)
            changes.push({
              ...own,
              day: row.day,
              events: [],
              askedWallMs: row.askedWallMs,
              isBaseline: false,
            });
        } else if (this.#isDoubled(row.key ?? row.ref, row.digest, versions))
          changes.push(...this.#doubtDoubled(row, versions));
        else if (!isFinal && versions.some(({ ref, digest }) => digest === markOf('doubled', ref)))
          this.#onceDoubled.push(row);
        else {
          const card = row.item && cards.get(keys.patientRef(row.patient.id));
          changes.push(...(await this.#findChange(row, versions, items.get(row.ref)?.item, card)));
        }
      }
      await this.#records.apply(changes);
    }
  }

  /** If two rows have one ID, neither is known to be the true one. Notes that the stored versions are not missing. */
  #isDoubled(keyOrRef: string, digest: string, versions: readonly Stored[]): boolean {
    const isStillListed = versions.some((one) => this.#digests.get(one.digest) === 'seen');
    for (const one of versions)
      if (this.#digests.get(one.digest) === 'absent') this.#digests.set(one.digest, 'replaced');
    if (this.#versionCounts.get(keyOrRef) === 1 && !isStillListed) return false;
    const { link, name } = this.#feed;
    const { skipped } = this.#source;
    if (!skipped.has(digest) && !versions.some((one) => one.digest === markOf('doubled', one.ref)))
      this.#parts.counts.tallyOf(link.config.id)('entry', `${name}.id`);
    if (!skipped.has(digest)) skipped.set(digest, 'doubled');
    return true;
  }

  #doubtDoubled(row: Row, versions: readonly Stored[]): readonly Change[] {
    const { patient, item, ...version } = row;
    if (item?.kind !== 'appointment') return [];
    const changes = versions.flatMap((one) => this.#doubt(one, 'doubled', markOf('doubled', one.ref), row));
    if (versions.some(({ ref }) => ref === row.ref)) return changes;
    const events = [
      { kind: 'patient', patient, isSecondary: true },
      { ...item, appointment: { ...item.appointment, ...unconfirmed('doubled') } },
    ] as const;
    return [...changes, { ...version, digest: markOf('doubled', row.ref), events, isBaseline: false }];
  }

  async #doubtUnreadable(): Promise<void> {
    for (const part of split(this.#unreadable, ROWS_PER_READ)) {
      const { stored } = await this.#records.read(
        [],
        part.flatMap(({ key }) => key ?? []),
      );
      const changes = part.flatMap((row) => {
        const versions = stored.filter(({ key }) => key === row.key);
        const isDoubled = this.#isDoubled(row.key ?? '', row.digest, versions);
        return versions.flatMap((one) =>
          isDoubled
            ? this.#doubt(one, 'doubled', markOf('doubled', one.ref), row)
            : this.#doubt(one, 'unreadable', row.digest, row),
        );
      });
      await this.#records.apply(changes);
    }
  }

  #doubt(stored: Stored, reason: 'doubled' | 'unreadable', digest: string, row: Fresh): readonly Change[] {
    const { ref, key, day, indexed } = stored;
    if (stored.digest === digest || indexed === undefined) return [];
    const { item, patientId } = indexed;
    const events = [
      { kind: 'appointment', patientId, appointment: { id: item.id, ...unconfirmed(reason) } },
    ] as const;
    const askedWallMs = Math.max(row.askedWallMs, stored.wallMs);
    return [{ ref, key, day, digest, events, askedWallMs, isBaseline: false }];
  }

  /** @param versions What earlier polls have stored of the record, under any patient. */
  async #findChange(
    row: Row,
    versions: readonly Stored[],
    item: StoredItem | undefined,
    card: Patient | undefined,
  ): Promise<readonly Change[]> {
    const { ref, key, digest, day } = row;
    const { generation, isFirst } = this.#feed;
    const isBaseline =
      versions.length === 0 ? isFirst : versions.some((one) => one.generation !== generation);
    const formers = versions.filter((one) => one.ref !== ref);
    const { moves, continued } = await this.#findMoves(row, formers);
    const isIndexed = item !== undefined || moves.length > 0;
    const state = { isIndexed, isBaseline, wasEnded: item?.status === 'ended' };
    const events = await this.#findEvents({ ...row, item: continued }, card, state);
    if (events === undefined) return [];
    return [
      {
        ref,
        key,
        digest,
        day,
        events: [...events, ...moves],
        // After a step of the clock, the new version must still win against the last one.
        askedWallMs: Math.max(row.askedWallMs, ...versions.map(({ wallMs }) => wallMs)),
        isBaseline: isBaseline && isIndexed,
        formerRefs: formers.map((one) => one.ref),
      },
    ];
  }

  /** An appointment that names another patient, as after a merge, leaves the first card and keeps its history. */
  async #findMoves(
    { item: event, patient }: Row,
    formers: readonly Stored[],
  ): Promise<{ readonly moves: readonly HisEvent[]; readonly continued: ItemEvent | undefined }> {
    if (event?.kind !== 'appointment' || formers.length === 0) return { moves: [], continued: event };
    const { clock, timeZone } = this.#context;
    const todayWallMs = periodOfDay(dayOf(clock.wallMs(), timeZone), timeZone).fromWallMs;
    const { keys, directory } = this.#parts;
    const held = formers.flatMap(({ indexed }) => indexed ?? []);
    const cards = await directory.latest.findEach(held.map(({ patientId }) => keys.patientRef(patientId)));
    const same = held.filter(({ item, patientId }) => {
      const isSameName =
        patient.name !== undefined && cards.get(keys.patientRef(patientId))?.name === patient.name;
      return isSameAppointment(event.appointment, item, todayWallMs, isSameName);
    });
    const [first] = same;
    if (first === undefined) return { moves: [], continued: event };
    const { bookedTime, assignment, startWallMs, formerPatientIds = [] } = first.item;
    const history = {
      ...present({ bookedTime, startWallMs }),
      formerPatientIds: [...formerPatientIds, first.patientId],
    };
    return {
      moves: same.map(({ item: { id }, patientId }) => ({
        kind: 'appointment',
        patientId,
        appointment: { id, status: 'moved', movedTo: event.patientId },
      })),
      continued: { ...event, ...present({ assignment }), appointment: { ...history, ...event.appointment } },
    };
  }

  /** @returns Undefined for a new record that must wait for its patient's number or date of birth. */
  async #findEvents(
    { patient, item }: Row,
    card: Patient | undefined,
    state: Readonly<Record<'isIndexed' | 'isBaseline' | 'wasEnded', boolean>>,
  ): Promise<readonly HisEvent[] | undefined> {
    const { keys, directory, links } = this.#parts;
    if (item === undefined) return [directory.eventOf(patient)];
    const isLive = item.kind === 'encounter' && this.#isNews(item.encounter.endWallMs, state);
    // Follow-up verifies a patient by the date of birth, which a row of discharges lacks.
    const lacksBirthDate = isLive && card?.birthDate === undefined;
    const isContacted =
      item.kind === 'encounter' ||
      (item.kind === 'appointment' &&
        isPending(item.appointment) &&
        (item.appointment.endWallMs ?? item.appointment.startWallMs ?? 0) > this.#context.clock.wallMs());
    const given = item.kind === 'appointment' ? item.appointment.phones : patient.phones;
    const phones = given?.some((one) => keys.isUsablePhone(one)) === true ? given : undefined;
    const found =
      lacksBirthDate || (isContacted && this.#needsLookup({ ...patient, ...present({ phones }) }, card))
        ? await this.#source.findPatients(patient.id, links.findFor('patients'))
        : [];
    const isIncomplete = lacksBirthDate || (phones === undefined && card?.phones === undefined);
    if (found === undefined && !state.isIndexed && isIncomplete) {
      this.#hasDeferred = true;
      return undefined;
    }
    return [
      ...(found ?? []).map((one) => directory.eventOf(one)),
      { kind: 'patient', patient, isSecondary: true },
      isLive ? { ...item, encounter: { ...item.encounter, isLive } } : item,
    ];
  }

  /** What a first poll finds is history, like a loaded file, and starts no follow-up. */
  #isNews(
    endWallMs: number | undefined,
    state: Readonly<Record<'isBaseline' | 'wasEnded', boolean>>,
  ): boolean {
    return (endWallMs ?? 0) >= this.#feed.startWallMs || !(state.isBaseline || state.wasEnded);
  }

  /** A row only fills the gaps of a card, so only the patient's own record can correct a name or a number. */
  #needsLookup(stated: Patient, card: Patient | undefined): boolean {
    const { keys, directory, links } = this.#parts;
    if (card?.phones === undefined) return stated.phones === undefined;
    if ((stated.name ?? card.name) !== card.name) return true;
    if (directory.hasFeed || links.all.some(({ config }) => capabilitiesOf(config).includes('pollPatients')))
      return false;
    return !card.phones.some((one) => keys.isRegistered(one, stated.phones));
  }
}
