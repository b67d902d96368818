/** One pass over the days of a feed. It turns the rows that differ from the last pass into the events that a HIS would have sent. */
import { addDays, dayOf } from '#cluster/base/calendar.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.js';
import type { HoldKind } from '#cluster/schema/his-catalogue.js';
import type { FeatureContext } from '../../../base/feature.js';
import { HisError, type HisEvent, type PolledRow, type StatedPatient } from '../his-adapter.js';
import type { Answer, FeedSource } from './feed-source.js';
import { settleMissing } from './missing-records.js';
import {
  PolledRecords,
  ROWS_PER_READ,
  split,
  type Change,
  type Feed,
  type Hold,
  type PollParts,
  type Stored,
  type Version,
} from './polled-records.js';
import { CHANGES_MAX, changesCard, findRisk, isMassChange, isUpcoming, periodOfDay } from './rules.js';

interface Row extends Version {
  readonly patient: StatedPatient;
  readonly item: Exclude<HisEvent, { kind: 'patient' | 'merge' }> | undefined;
}

/** A change that takes something back. It waits for the end of the round, when their number is known. */
interface Risk extends Version {
  readonly kind: HoldKind;
  readonly storedDigest: string;
  /** Is not kept if the record is certain to be held. */
  readonly change: Change | undefined;
}

export class PollRound {
  readonly #context: FeatureContext;
  readonly #parts: PollParts;
  readonly #feed: Feed;
  readonly #source: FeedSource;
  readonly #records: PolledRecords;
  readonly #known = new Set<string>();
  readonly #seen = new Set<string>();
  /** The known digests whose record has appeared in another version. */
  readonly #replaced = new Set<string>();
  /** How many unknown versions of each record have appeared. */
  readonly #versionCounts = new Map<string, number>();
  /** Keyed by ref. */
  readonly #holds = new Map<string, Hold>();
  readonly #holdsByDigest = new Map<string, Hold>();
  readonly #unusableIds = new Set<string | undefined>();
  readonly #risks: Risk[] = [];
  #unusableCount = 0;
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
   * @param recentCount How many changes have just been held. A mass change may take several rounds to appear.
   * @returns Whether every row of every day is now stored, held or counted as unusable.
   */
  async run(days: readonly string[], isFull: boolean, recentCount: number): Promise<boolean> {
    const [feed, source, records] = [this.#feed, this.#source, this.#records];
    const startWallMs = Math.floor(this.#context.clock.wallMs());
    const earlier = source.missing;
    source.missing = new Set();
    const digestsByDay = await this.#load(days);
    const counts = await this.#readDays(days);
    await this.#settleRisks(recentCount);
    if (counts.size < days.length) return false;
    if (this.#unusableCount > 0 && this.#unusableCount === this.#seen.size)
      source.failure ??= new HisError('refused', 'no record is usable; see the unusable values');
    const holds = [...this.#holds.values()];
    const isOver = ({ ref, day, kind, digest, storedDigest }: Hold): boolean =>
      !this.#versionCounts.has(ref) &&
      // The patients of the next day are loaded too, but another round reads them.
      (feed.name !== 'pollPatients' || counts.has(day)) &&
      (kind === 'missing' ? this.#seen.has(storedDigest) : isFull && !this.#seen.has(digest));
    await records.release(holds.filter(isOver).map(({ ref }) => ref));
    if (feed.name === 'pollAppointments' || feed.name === 'pollEncounters') {
      const lists = [...counts].map(([day, listed]) => {
        const digests = digestsByDay.get(day) ?? [];
        const absent = digests.filter((one) => !this.#seen.has(one) && !this.#replaced.has(one));
        return { day, listed, known: digests.length, absent };
      });
      const round = {
        parts: this.#parts,
        feed,
        source,
        records,
        holds,
        unusableIds: this.#unusableIds,
        startWallMs,
      };
      source.missing = await settleMissing(round, lists, earlier);
    }
    return !this.#hasDeferred;
  }

  /** A query with BETWEEN also returns the day after the last. */
  async #load(days: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
    const digestsByDay = new Map<string, readonly string[]>();
    for (const day of [...days, ...days.slice(-1).map((last) => addDays(last, 1))]) {
      const { digests, holds } = await this.#records.readDay(day);
      digestsByDay.set(day, digests);
      for (const digest of digests) this.#known.add(digest);
      for (const hold of holds) {
        this.#holds.set(hold.ref, hold);
        this.#holdsByDigest.set(hold.digest, hold);
      }
    }
    return digestsByDay;
  }

  /** @returns The number of rows of each day that has been read completely. */
  async #readDays(days: readonly string[]): Promise<ReadonlyMap<string, number>> {
    const counts = new Map<string, number>();
    for (const day of days) {
      try {
        let count = 0;
        for await (const answer of this.#source.list(periodOfDay(day, this.#context.timeZone))) {
          count += answer.rows.length;
          await this.#take(answer, day);
        }
        counts.set(day, count);
      } catch (error) {
        if (!(error instanceof HisError)) throw error;
        this.#source.failure ??= new HisError(error.failure, `${day}: ${error.message}`);
        if (error.failure !== 'refused') break;
      }
    }
    return counts;
  }

  async #take({ rows, askedWallMs }: Answer, day: string): Promise<void> {
    const { keys, directory } = this.#parts;
    const fresh: Row[] = [];
    for (const part of split(rows, ROWS_PER_READ)) {
      fresh.push(...part.flatMap((row) => this.#findFresh(row, day) ?? []));
      // This process also answers for calls.
      await this.#context.clock.sleep(0);
    }
    for (const part of split(fresh, ROWS_PER_READ)) {
      const [stored, cards] = await Promise.all([
        this.#records.read(part.map(({ ref }) => ref)),
        directory.latest.findEach(part.map(({ patient }) => keys.patientRef(patient.id))),
      ]);
      const changes: Change[] = [];
      for (const row of part) {
        const change = await this.#findChange(
          row,
          stored.get(row.ref),
          cards.get(keys.patientRef(row.patient.id)),
          askedWallMs,
        );
        if (change !== undefined) changes.push(change);
      }
      await this.#records.apply(changes);
    }
  }

  /** Reads a row only if its digest is new, which keeps an idle round cheap. */
  #findFresh(row: PolledRow, askedDay: string): Row | undefined {
    const { keys, writer } = this.#parts;
    const { skipped } = this.#source;
    const digest = keys.hash('polled', this.#feed.generation, row.describe());
    if (this.#seen.has(digest)) return undefined;
    this.#seen.add(digest);
    if (this.#known.has(digest) || skipped.get(digest) === 'ignored') return undefined;
    const hold = this.#holdsByDigest.get(digest);
    if (hold !== undefined && hold.decision !== 'apply') {
      this.#replaced.add(hold.storedDigest);
      return undefined;
    }
    const events = skipped.get(digest) === 'unusable' ? undefined : row.read();
    if (events === undefined) {
      this.#unusableIds.add(row.findId());
      this.#unusableCount += 1;
    }
    const [owner, item] = events ?? [];
    if (owner?.kind !== 'patient' || item?.kind === 'patient' || item?.kind === 'merge') {
      skipped.set(digest, events === undefined ? 'unusable' : 'ignored');
      return undefined;
    }
    const ref = item === undefined ? keys.patientRef(owner.patient.id) : writer.itemRef(item);
    this.#versionCounts.set(ref, (this.#versionCounts.get(ref) ?? 0) + 1);
    const wallMs =
      item?.kind === 'appointment'
        ? item.appointment.startWallMs
        : item?.kind === 'encounter'
          ? item.encounter.endWallMs
          : undefined;
    const day = wallMs === undefined ? askedDay : dayOf(wallMs, this.#context.timeZone);
    return { ref, digest, day, patient: owner.patient, item };
  }

  /** @returns What can be stored at once. */
  async #findChange(
    row: Row,
    stored: Stored | undefined,
    card: Patient | undefined,
    wallMs: number,
  ): Promise<Change | undefined> {
    const { ref, digest, day } = row;
    const { polled, item } = stored ?? {};
    const storedDigest = polled?.digest ?? '';
    // After a step of the clock, the new version must still win against the last one.
    const version = { ref, digest, day, askedWallMs: Math.max(wallMs, polled?.wallMs ?? 0) };
    if (polled?.digest === digest)
      return day > polled.day ? { ...version, events: [], isBaseline: false } : undefined;
    this.#replaced.add(storedDigest);
    if (this.#isListedTwice({ ...version, storedDigest })) return undefined;
    const isBaseline =
      polled === undefined ? this.#feed.isFirst : polled.generation !== this.#feed.generation;
    const events = await this.#findEvents(row, card, {
      isIndexed: item !== undefined,
      isBaseline,
      wasEnded: item?.status === 'ended',
    });
    if (events === undefined) return undefined;
    const change = { ...version, events, isBaseline: isBaseline && item !== undefined };
    const kind =
      row.item === undefined ? this.#findCardRisk(row.patient, card) : findRisk(row.item, item, wallMs);
    const hold = this.#holds.get(ref);
    if (kind === undefined || (hold?.decision === 'apply' && hold.digest === digest)) return change;
    const isHeld = this.#risks.length >= CHANGES_MAX || (hold?.kind === kind && hold.decision !== 'apply');
    this.#risks.push({ ref, digest, day, kind, storedDigest, change: isHeld ? undefined : change });
    return undefined;
  }

  #findCardRisk(stated: Patient, card: Patient | undefined): HoldKind | undefined {
    const { keys } = this.#parts;
    return card !== undefined && changesCard(stated, card, keys.isRegistered.bind(keys))
      ? 'changed'
      : undefined;
  }

  /** If two rows have one ID, neither is known to be the true one. */
  #isListedTwice({ ref, digest, storedDigest }: Version & { readonly storedDigest: string }): boolean {
    if (this.#versionCounts.get(ref) === 1 && !this.#seen.has(storedDigest)) return false;
    const { link, name } = this.#feed;
    if (!this.#source.skipped.has(digest)) this.#parts.counts.tallyOf(link.config.id)('entry', `${name}.id`);
    this.#source.skipped.set(digest, 'twice');
    return true;
  }

  /** @returns Undefined for a new record that must wait for its patient's number or date of birth. */
  async #findEvents(
    { patient, item }: Row,
    card: Patient | undefined,
    state: Readonly<Record<'isIndexed' | 'isBaseline' | 'wasEnded', boolean>>,
  ): Promise<readonly HisEvent[] | undefined> {
    const { directory, links } = this.#parts;
    if (item === undefined) return [directory.eventOf(patient)];
    const isLive = item.kind === 'encounter' && this.#isNews(item.encounter.endWallMs, state);
    // Follow-up verifies a patient by the date of birth, which a row of discharges lacks.
    const lacksBirthDate = isLive && card?.birthDate === undefined;
    const isContacted =
      item.kind === 'encounter' ||
      (item.kind === 'appointment' && isUpcoming(item.appointment, this.#context.clock.wallMs()));
    const found =
      lacksBirthDate || (isContacted && this.#needsLookup(patient, card))
        ? await this.#source.findPatients(patient.id, links.findFor('patients'))
        : [];
    const isIncomplete = lacksBirthDate || (patient.phones ?? card?.phones) === undefined;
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

  async #settleRisks(recentCount: number): Promise<void> {
    const risks = this.#risks.filter((risk) => !this.#isListedTwice(risk));
    const isMass = isMassChange(this.#feed.name, risks.length + recentCount, this.#known.size);
    await this.#records.hold(risks.filter(({ change }) => isMass || change === undefined));
    if (!isMass) await this.#records.apply(risks.flatMap(({ change }) => change ?? []));
  }
}
