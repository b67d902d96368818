/** Finds free slots in the HIS. Slots are cached only if the interface asks for a copy. */
import { addDays, dateTimeText, dayOf, instantOf } from '#cluster/base/calendar.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Referenced } from '#cluster/contracts/business.js';
import type { Clinic, FoundSlots } from '#cluster/contracts/desk.js';
import type { Slot } from '#cluster/contracts/patient.js';
import { bookableUntil, isDueBetween } from '#cluster/rules/appointments/model/visit-time.js';
import { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import { HisError, type SlotQuery } from '../connectors/his-adapter.js';
import type { InterfaceLinks } from '../connectors/interfaces/interface-links.js';
import { decryptFields } from '../patient-index/index-rows.js';
import { referenced } from '../patient-index/patient-cards.js';
import { SlotCopy } from './slot-copy.js';

type Search = SlotQuery & {
  readonly doctor?: string;
  /** For a timetable: allows more slots, and without `doctor` keeps only the first of each doctor's half day. */
  readonly isWeek?: boolean;
};

/** The sessions that staff have cancelled in Wardline. The HIS may still have them open. */
export interface CancelledClinics {
  readonly hasSlot: (slot: Slot) => boolean;
  readonly hasAppointment: (appointment: Slot) => boolean;
}

/** A slot's ref is the encrypted slot, so any node can book it without a table of offers. */
const SLOT_FIELD = 'his_outbox.sealed';
/** The HL7 and FHIR adapters ask for 100 slots and leave out unusable ones, so a page of this size may have been cut off. */
const PAGE_SIZE = 80;
const PAGES_MAX = 10;
const SLOTS_MAX = 60;
/** Twenty doctors with two sessions on each day, or one doctor's whole week. */
const WEEK_SLOTS_MAX = 300;
const WEEK_SHARED_MS = 30_000;
const SEARCH_MS = 4000;
const COPY_AFTER_MS = 200;
const CANCELLED_WAIT_MS = 300;
/** The number of departments and doctors in a very large hospital. */
const CLINICS_MAX = 5000;
const SURVEY_DAYS = 7;
const SURVEY_WAIT_MS = 2000;
/** Any chat message may ask for the clinics, so a HIS that fails must not be surveyed for each. */
const SURVEY_RETRY_MS = 10_000;
const RECENT_APPOINTMENTS = `SELECT json_patch('{}', json_object('department', fields ->> 'department',
    'doctor', fields ->> 'doctor')) AS fields /* string */
  FROM his_items INDEXED BY his_items_appointments WHERE kind = 'appointment' ORDER BY day DESC LIMIT 2000`;

export class SlotSearch {
  readonly copy: SlotCopy;
  readonly #context: FeatureContext;
  readonly #links: InterfaceLinks;
  readonly #clinics = new Map<string, Clinic>();
  readonly #readCancelled: (() => Promise<CancelledClinics>) | undefined;
  #cancelled: CancelledClinics = { hasSlot: () => false, hasAppointment: () => false };
  #week: { readonly sinceMs: number; readonly found: Promise<FoundSlots> } | undefined;
  #survey = Promise.resolve();
  #surveyDueMs = -Infinity;

  constructor(
    context: FeatureContext,
    links: InterfaceLinks,
    readCancelled?: () => Promise<CancelledClinics>,
  ) {
    this.#readCancelled = readCancelled;
    this.#context = context;
    this.#links = links;
    this.copy = new SlotCopy(context, links);
  }

  /**
   * Returns up to 60 free slots, or 300 of a week, that can still be booked, including the sessions that are under way at the start of the period.
   * @param isWanted A further condition that no protocol can express, such as the time of day.
   * @throws HIS_NO_INTERFACE, HIS_UNAVAILABLE
   */
  async find(query: Search, isWanted: (slot: Slot) => boolean = () => true): Promise<FoundSlots> {
    const { hasSlot } = await this.getCancelled();
    // A HIS need not repeat the department that it was asked for.
    const department = { code: query.departmentCode ?? '', name: '' };
    const fits = (slot: Slot): boolean => isWanted(slot) && !hasSlot({ department, ...slot });
    const copied = this.copy.find(query);
    const ask = (): Promise<FoundSlots> => this.#search(query, fits, (page) => this.#ask(page));
    if (copied === undefined) return ask();
    // The HIS knows best how many places are left. But the sessions of all departments are too many to ask for each time.
    const answer =
      query.departmentCode === undefined
        ? undefined
        : await new Deadline(this.#context.clock, COPY_AFTER_MS)
            .race(ask(), undefined)
            .catch(() => undefined);
    const pages = [copied];
    return answer ?? this.#search(query, fits, () => Promise.resolve(pages.pop() ?? []));
  }

  /**
   * Finds the coming week of the whole hospital. Every answered call shows it, so the agents of a node share one answer.
   * The HIS still decides who gets a slot.
   */
  async findSharedWeek(query: SlotQuery): Promise<FoundSlots> {
    const nowMs = this.#context.clock.monotonicMs();
    if (this.#week === undefined || nowMs - this.#week.sinceMs > WEEK_SHARED_MS)
      this.#week = { sinceMs: nowMs, found: this.find({ ...query, isWeek: true }) };
    const found = await this.#week.found.catch((error: unknown) => {
      this.forgetWeek();
      throw error;
    });
    const { hasSlot } = await this.getCancelled();
    return { ...found, slots: found.slots.filter((slot) => !hasSlot(slot)) };
  }

  /** Call this after a write, which has taken or freed a slot, or has shown that one is gone. */
  forgetWeek(): void {
    this.#week = undefined;
  }

  /** Returns the last known cancellations if the store fails or is slow. */
  async getCancelled(): Promise<CancelledClinics> {
    const { clock, log } = this.#context;
    const refresh = async (): Promise<void> => {
      this.#cancelled = (await this.#readCancelled?.()) ?? this.#cancelled;
    };
    await new Deadline(clock, CANCELLED_WAIT_MS).race(refresh(), undefined).catch((error: unknown) => {
      log.warn({ err: error }, 'cannot read the cancelled clinics');
    });
    return this.#cancelled;
  }

  /** A slot may have ended or been cancelled since it was offered. */
  async isBookable(slot: Slot): Promise<boolean> {
    return bookableUntil(slot) > this.#context.clock.wallMs() && !(await this.getCancelled()).hasSlot(slot);
  }

  async #search(
    { doctor, isWeek = false, ...query }: Search,
    fits: (slot: Slot) => boolean,
    ask: (query: SlotQuery) => Promise<readonly Slot[]>,
  ): Promise<FoundSlots> {
    const { clock, timeZone } = this.#context;
    const { departmentCode, toWallMs } = query;
    const limit = isWeek ? WEEK_SLOTS_MAX : SLOTS_MAX;
    const keyOf = (slot: Slot): string => {
      // The slots of a department that names no doctors could not be listed in any other way.
      const isWhole = !isWeek || doctor !== undefined || (departmentCode !== undefined && !slot.doctor);
      if (isWhole) return `${slot.id} ${String(slot.startWallMs)}`;
      const start = dateTimeText(slot.startWallMs, timeZone);
      return JSON.stringify([slot.department?.code, slot.doctor, start.slice(0, 10), start.slice(11) < '12']);
    };
    const deadline = new Deadline(clock, SEARCH_MS);
    const found = new Map<string, Slot>();
    const nowWallMs = Math.floor(clock.wallMs());
    const firstWallMs = Math.max(query.fromWallMs, nowWallMs);
    let fromWallMs = firstWallMs < toWallMs ? this.#earliestStartOf(firstWallMs) : toWallMs;
    // No protocol can select a doctor, so the search continues from the end of each full page.
    for (let pages = 0; pages < PAGES_MAX && fromWallMs < toWallMs; pages += 1) {
      const page = await ask({ ...query, fromWallMs });
      for (const slot of page) {
        const isInPeriod = isDueBetween(slot, firstWallMs, toWallMs) && bookableUntil(slot) > nowWallMs;
        const isInDepartment =
          departmentCode === undefined || (slot.department?.code ?? departmentCode) === departmentCode;
        if (!isInPeriod || !isInDepartment || (doctor !== undefined && slot.doctor !== doctor)) continue;
        const key = keyOf(slot);
        if (slot.startWallMs <= (found.get(key)?.startWallMs ?? Infinity) && fits(slot)) found.set(key, slot);
      }
      const lastWallMs = page.reduce((last, { startWallMs }) => Math.max(last, startWallMs), 0);
      fromWallMs =
        page.length < PAGE_SIZE ? toWallMs : Math.max(lastWallMs, fromWallMs + MINUTE_MS, firstWallMs);
      if (found.size >= limit || deadline.leftMs <= 0) break;
    }
    return {
      slots: [...found.values()].toSorted((a, b) => a.startWallMs - b.startWallMs).slice(0, limit),
      hasMore: found.size > limit || fromWallMs < toWallMs,
    };
  }

  /** A HIS selects sessions by their start or their date. Only a mapped interface has sessions. */
  #earliestStartOf(wallMs: number): number {
    const { timeZone } = this.#context;
    const isMapped = 'operations' in (this.#links.findFor('slots')?.config ?? {});
    return isMapped ? instantOf(`${dayOf(wallMs, timeZone)} 00:00:00`, timeZone) : wallMs;
  }

  offer(slot: Slot): Referenced<Slot> {
    return referenced({ item: slot, ref: this.#context.dataKey.encrypt(SLOT_FIELD, JSON.stringify(slot)) });
  }

  /** Returns undefined unless `offer` has issued the ref. */
  findOffered(ref: string): Slot | undefined {
    try {
      const slot = JSON.parse(this.#context.dataKey.findDecrypted(SLOT_FIELD, ref) ?? '{}') as Partial<Slot>;
      return slot.startWallMs === undefined ? undefined : (slot as Slot);
    } catch {
      return undefined;
    }
  }

  /** None of the protocols has a usable directory of clinics, so they are collected from slots and appointments. */
  async listClinics(): Promise<readonly Clinic[]> {
    const { clock, log } = this.#context;
    if (clock.monotonicMs() >= this.#surveyDueMs && this.#links.all.length > 0) {
      this.#surveyDueMs = clock.monotonicMs() + HOUR_MS;
      this.#survey = this.#surveyClinics().catch((error: unknown) => {
        this.#surveyDueMs = clock.monotonicMs() + SURVEY_RETRY_MS;
        log.warn({ err: error }, 'cannot collect the departments and doctors');
      });
    }
    if (this.#clinics.size === 0) await new Deadline(clock, SURVEY_WAIT_MS).race(this.#survey, undefined);
    return [...this.#clinics.values()];
  }

  /** The first slots of a morning or an afternoon name most of the doctors who hold a session in it. */
  async #surveyClinics(): Promise<void> {
    const { store, dataKey, clock, timeZone } = this.#context;
    for (const row of await store.readReplica([RECENT_APPOINTMENTS]))
      this.#note(decryptFields(dataKey, 'his_items.fields', row));
    const today = dayOf(clock.wallMs(), timeZone);
    for (let days = 1; days <= SURVEY_DAYS; days += 1)
      for (const time of ['00:00:00', '12:00:00']) {
        const fromWallMs = instantOf(`${addDays(today, days)} ${time}`, timeZone);
        await this.#ask({ fromWallMs, toWallMs: fromWallMs + 12 * HOUR_MS });
      }
  }

  #note({ department, doctor }: Partial<Slot>): void {
    if (department?.code === undefined || this.#clinics.size >= CLINICS_MAX) return;
    this.#clinics.set(JSON.stringify([department.code]), { department });
    if (doctor !== undefined && doctor !== '')
      this.#clinics.set(JSON.stringify([department.code, doctor]), { department, doctor });
  }

  async #ask(query: SlotQuery): Promise<readonly Slot[]> {
    const link = this.#links.findFor('slots');
    const listSlots = link?.adapter.listSlots?.bind(link.adapter);
    if (link === undefined || listSlots === undefined)
      throw businessErrors.HIS_NO_INTERFACE({ use: 'free slots' });
    const slots = await link
      .query((exchange) => listSlots(query, exchange))
      .catch((error: unknown) => {
        throw error instanceof HisError ? businessErrors.HIS_UNAVAILABLE({ problem: error.message }) : error;
      });
    for (const slot of slots) this.#note(slot);
    return slots;
  }
}
