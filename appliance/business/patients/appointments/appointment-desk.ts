/**
 * Books, moves and cancels for an agent or the assistant. A move books the new slot first, and the outbox cancels the old appointment only
 * once the HIS has confirmed that (docs/adr/0081).
 */
import { DONE, type Handlers, type ParamsOf } from '#cluster/base/contract.js';
import { badField } from '#cluster/base/request-errors.js';
import type {
  ChangeOutcome,
  ChangeResult,
  DeskAbilities,
  DeskContract,
  DeskSchedule,
  OpenChange,
} from '#cluster/contracts/desk.js';
import type { Appointment, Slot } from '#cluster/contracts/patient.js';
import { isPlaced } from '#cluster/rules/appointments/model/campuses.js';
import { lastArrivalOf } from '#cluster/rules/appointments/model/visit-time.js';
import { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import type { Campuses } from '../campuses/campuses.js';
import { campusHints } from '../campuses/model/hints.js';
import type { InterfaceLinks } from '../connectors/interfaces/interface-links.js';
import { bookingTarget, changeTarget, isSameVisit, listOpenIds } from '../his-outbox/appointment-writes.js';
import type { AppointmentWrite, OutboxStore, StoredWrite } from '../his-outbox/outbox-store.js';
import { resultOf, type WriteOutbox } from '../his-outbox/write-outbox.js';
import type { IndexKeys } from '../patient-index/index-keys.js';
import type { IndexedItem, IndexedPatient } from '../patient-index/index-reader.js';
import { referenced } from '../patient-index/patient-cards.js';
import type { PatientDirectory } from '../patient-index/patient-directory.js';
import { isPending } from '../patient-index/stored-status.js';
import { isOpen, present } from '../connectors/records.js';
import { describeChanges } from './contact-changes.js';
import { registerPatient } from './register-patient.js';
import type { SlotSearch } from './slot-search.js';
import type { Timetable } from './timetable.js';

export interface DeskParts {
  readonly keys: IndexKeys;
  readonly links: InterfaceLinks;
  readonly directory: PatientDirectory;
  readonly table: OutboxStore;
  readonly outbox: WriteOutbox;
  readonly slots: SlotSearch;
  readonly timetable: Pick<Timetable, 'getPage' | 'forget'>;
  readonly campuses: Campuses;
}

interface KnownAppointments {
  readonly known: readonly IndexedItem<'appointment'>[];
  readonly writes: readonly StoredWrite[];
  readonly isStale: boolean;
}

export type ChangeRequest = ParamsOf<DeskContract['changeAppointment']>;

/** The panel waits 10 s for the result. */
const DEADLINE_MS = 8000;
const REFRESH_MS = 4000;
/** How long after its claim has expired a request may still be queued in the hospital's integration engine. */
const DISMISS_AFTER_MS = 60_000;

export class AppointmentDesk {
  readonly #context: FeatureContext;
  readonly #parts: DeskParts;

  constructor(context: FeatureContext, parts: DeskParts) {
    this.#context = context;
    this.#parts = parts;
  }

  get handlers(): Handlers<DeskContract> {
    const { slots, table, timetable, campuses } = this.#parts;
    return {
      deskAbilities: () => this.abilities,
      clinics: async () => ({ clinics: await slots.listClinics() }),
      seenCampuses: async () => {
        await slots.listClinics();
        return { seen: campuses.listSeen() };
      },
      findSlots: async ({ campus, firstStartWallMs = 0, ...query }) => {
        const found = await slots.find(
          query,
          ({ startWallMs, whereabouts }) =>
            startWallMs >= firstStartWallMs && (campus === undefined || whereabouts?.name === campus),
        );
        return { ...found, slots: found.slots.map((slot) => slots.offer(slot)) };
      },
      timetable: (request) => timetable.getPage(request),
      deskSchedule: ({ patientRef }) => this.#getSchedule(patientRef),
      contactChanges: async ({ callId }) => ({
        changes: describeChanges(this.#parts.keys, await table.listOfContact(callId)),
      }),
      changeAppointment: (request) =>
        this.#answer({ outcome: 'unknown' } as const, (deadline) => this.change(request, deadline)),
      dismissChange: async ({ patientRef, id }) => {
        const { openChanges } = await this.#getSchedule(patientRef);
        if (!openChanges.some((change) => change.id === id && change.canDismiss))
          throw businessErrors.HIS_NOT_FOUND({ what: 'change' });
        await table.decide(id, 'discarded');
        return DONE;
      },
      registerPatient: (request) =>
        this.abilities.canRegister
          ? this.#answer({ outcome: 'unknown' } as const, (deadline) =>
              registerPatient(this.#parts, request, deadline),
            )
          : { outcome: 'unavailable' },
    };
  }

  get abilities(): DeskAbilities {
    const { links } = this.#parts;
    const booking = links.findFor('booking')?.adapter;
    const canFindSlots = links.findFor('slots')?.adapter.listSlots !== undefined;
    return {
      canBook: canFindSlots && booking?.book !== undefined,
      canCancel: booking?.cancel !== undefined,
      // The new patient's ID is found by a query.
      canRegister:
        links.findFor('registration')?.adapter.register !== undefined &&
        links.findFor('patients')?.adapter.findPatients !== undefined,
    };
  }

  #answer<Result, const Late>(
    late: Late,
    work: (deadline: Deadline) => Promise<Result>,
  ): Promise<Result | Late> {
    const deadline = new Deadline(this.#context.clock, DEADLINE_MS);
    return deadline.race(work(deadline), late);
  }

  async #getPatient(ref: string): Promise<IndexedPatient> {
    const patient = await this.#parts.directory.latest.find(ref);
    if (patient === undefined) throw businessErrors.HIS_NOT_FOUND({ what: 'patient' });
    return patient;
  }

  /** Returns the unconfirmed bookings of a patient, and the unconfirmed cancellations of these appointments. */
  #listOpenWrites(
    { ref, mergedRefs }: IndexedPatient,
    appointments: readonly Appointment[],
  ): Promise<readonly StoredWrite[]> {
    const { keys, table } = this.#parts;
    return table.listOpen(
      [ref, ...mergedRefs].flatMap((one) => [
        bookingTarget(keys, one),
        ...appointments.map((appointment) => changeTarget(keys, 'cancel', one, appointment)),
      ]),
    );
  }

  /** Asks the HIS, and resolves the unknown outcomes that its answer shows. */
  async #readAppointments(patient: IndexedPatient, deadline: Deadline): Promise<KnownAppointments> {
    const { directory, outbox } = this.#parts;
    const listWrites = (items: KnownAppointments['known']) =>
      this.#listOpenWrites(
        patient,
        items.map(({ item }) => item),
      );
    const earlier = await listWrites(await directory.latest.listItems(patient, 'appointment'));
    const { isStale, items: known } = await directory.listItems(patient, 'appointment', deadline);
    for (const stored of earlier) if (stored.entry.state === 'unknown') await outbox.reconcile(stored);
    const writes = await listWrites(known);
    // The answer may be older than a write that has ended meanwhile, and would then show a moved appointment as open.
    const hasEnded = earlier.some(({ entry: { id } }) => !writes.some(({ entry }) => entry.id === id));
    return hasEnded && deadline.leftMs > 0
      ? this.#readAppointments(patient, deadline)
      : { known, writes, isStale };
  }

  async #getSchedule(patientRef: string): Promise<DeskSchedule> {
    const { clock } = this.#context;
    const { links } = this.#parts;
    const patient = await this.#getPatient(patientRef);
    const { known, writes, isStale } = await this.#readAppointments(patient, new Deadline(clock, REFRESH_MS));
    const isAnswered = !isStale && links.findFor('appointments')?.adapter.listAppointments !== undefined;
    const open = known.filter(({ item }) => isPending(item) && lastArrivalOf(item) > clock.wallMs());
    const describe = ({ entry, write }: StoredWrite): OpenChange | [] => {
      const isLate = clock.wallMs() > entry.dueWallMs + DISMISS_AFTER_MS;
      const progress = {
        id: entry.id,
        state: entry.state === 'unknown' ? 'unknown' : entry.state === 'dead' ? 'refused' : 'sending',
        canDismiss: entry.state === 'unknown' && isAnswered && isLate,
      } as const;
      if (write.kind === 'book' && entry.state !== 'dead')
        return { ...progress, kind: write.replaces ? 'move' : 'book', startWallMs: write.slot.startWallMs };
      if (write.kind !== 'cancel' || !open.some(({ item }) => item.id === write.appointment.id)) return [];
      return { ...progress, kind: 'cancel', startWallMs: write.appointment.startWallMs };
    };
    const { hasAppointment } = await this.#parts.slots.getCancelled();
    return {
      appointments: open
        .map((one) => ({
          ...this.#parts.campuses.locate(referenced(one)),
          ...(hasAppointment(one.item) && { isClinicCancelled: true }),
        }))
        .toSorted((a, b) => a.startWallMs - b.startWallMs),
      openChanges: writes.flatMap(describe),
      isStale,
    };
  }

  /** Returns the outcome of a change that this or another node has begun, or undefined if there is none. */
  async findChange(request: ChangeRequest, deadline: Deadline): Promise<ChangeResult | undefined> {
    const earlier = await this.#parts.outbox.findEarlier(this.#idOf(request), deadline);
    return earlier && this.withCampus(resultOf(earlier));
  }

  /** The HIS may have booked another place than that of the slot. */
  withCampus<Result extends Pick<ChangeResult, 'assigned'>>(result: Result): Result {
    return result.assigned === undefined
      ? result
      : { ...result, assigned: this.#parts.campuses.locate(result.assigned) };
  }

  /** A key that is used again for another change must not get the outcome of the first. */
  #idOf({ callId, requestKey, patientRef, slotRef, appointmentRef }: ChangeRequest): string {
    const { outbox, slots } = this.#parts;
    const slot = slotRef === undefined ? undefined : slots.findOffered(slotRef);
    // A session that is offered again has fewer places, and is still the same request.
    const visit = slot && { ...slot, placesLeft: undefined };
    return outbox.idOf(JSON.stringify(['desk', callId, requestKey, patientRef, visit, appointmentRef]));
  }

  async change(request: ChangeRequest, deadline: Deadline): Promise<ChangeResult> {
    const { keys, links, outbox, slots } = this.#parts;
    const { callId, patientRef, slotRef, appointmentRef } = request;
    const link = links.findFor('booking');
    const { canBook, canCancel } = this.abilities;
    if (link === undefined || (slotRef !== undefined && !canBook)) return { outcome: 'unavailable' };
    if (appointmentRef !== undefined && !canCancel) return { outcome: 'unavailable' };
    const slot = slotRef === undefined ? undefined : slots.findOffered(slotRef);
    if (slotRef !== undefined && slot === undefined) return { outcome: 'outdated' };
    if (slot !== undefined && !isPlaced(slot) && request.isCampusChecked !== true)
      throw badField('isCampusChecked', 'the slot states no campus', campusHints.unchecked.en);
    const id = this.#idOf(request);
    const [earlier, patient] = await Promise.all([
      outbox.findEarlier(id, deadline),
      this.#getPatient(patientRef),
    ]);
    if (earlier !== undefined) return this.withCampus(resultOf(earlier));
    const write = await this.#prepare(patient, request, slot);
    if (typeof write === 'string') return { outcome: write };
    const targets =
      write.kind === 'book'
        ? {
            target: bookingTarget(keys, patient.ref),
            otherTargets: [
              ...patient.mergedRefs.map((ref) => bookingTarget(keys, ref)),
              ...(write.replaces ? [changeTarget(keys, 'cancel', patient.ref, write.replaces)] : []),
            ],
          }
        : { target: changeTarget(keys, 'cancel', patient.ref, write.appointment) };
    const sent = await outbox.sendNow(link, { id, callId, ...targets, write }, deadline);
    for (const visit of write.kind === 'book' ? [write.slot, write.replaces] : [write.appointment])
      if (visit !== undefined) this.#parts.timetable.forget(visit.department?.code);
    return 'isBlocked' in sent ? { outcome: 'blocked' } : this.withCampus(resultOf(sent));
  }

  /** Returns the write, or the outcome if nothing is to be sent. */
  async #prepare(
    indexed: IndexedPatient,
    { appointmentRef, channel, author }: ChangeRequest,
    slot: Slot | undefined,
  ): Promise<AppointmentWrite | ChangeOutcome> {
    const { patient } = indexed;
    // Only this patient's appointments are searched, so a ref from another card changes nothing.
    const items = await this.#parts.directory.latest.listItems(indexed, 'appointment');
    const old = items.find(({ ref }) => ref === appointmentRef)?.item;
    if (appointmentRef !== undefined && (old === undefined || !isOpen(old))) return 'outdated';
    if (slot === undefined) {
      if (old === undefined) return 'outdated';
      const isBeingMoved = (await this.#listOpenWrites(indexed, [])).some(
        ({ entry, write }) =>
          entry.state !== 'dead' && write.kind === 'book' && write.replaces?.id === old.id,
      );
      return isBeingMoved ? 'blocked' : { kind: 'cancel', patient, appointment: old, ...present({ author }) };
    }
    if (patient.isDeceased === true) return 'deceased';
    if (!(await this.#parts.slots.isBookable(slot))) return 'outdated';
    if (items.some(({ item }) => item !== old && isOpen(item) && isSameVisit(item, slot))) return 'duplicate';
    return {
      kind: 'book',
      patient,
      slot,
      channel,
      knownIds: listOpenIds(items),
      ...present({ replaces: old, author }),
    };
  }
}
