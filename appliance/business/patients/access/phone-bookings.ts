/** Counts the self-service bookings of each phone, whichever patients they are for. */
import { nowOf } from '#cluster/base/clock.js';
import type { ChangeResult } from '#cluster/contracts/desk.js';
import type { Slot } from '#cluster/contracts/patient.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import { LISTED } from '#cluster/store/store.js';
import type { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import type { HisParts } from '../his/feature.js';
import { isOpen } from '../connectors/records.js';
import type { IdentifiedPatient } from '../patient-index/identity-checks.js';
import { readSelfServiceLimits } from './limit-settings.js';
import { decideFates, findBookingLimit, findPhoneLimit, type Schedule } from './model/booking-limits.js';

interface BookingRequest {
  readonly callId: string;
  readonly requestKey: string;
  /** The appointment that the slot replaces. */
  readonly appointmentRef?: string | undefined;
}

type Limit = ReturnType<typeof findBookingLimit>;

const ADD = `INSERT INTO phone_bookings (id, phone_key, patient_ref, start_wall_ms, wall_ms) VALUES (?, ?, ?, ?, ?)
  ON CONFLICT (id) DO NOTHING`;
const EARLIER = `SELECT id, patient_ref AS patientRef, start_wall_ms AS startWallMs, wall_ms AS wallMs, is_cancelled AS isCancelled
  FROM phone_bookings WHERE phone_key = ? AND rowid < (SELECT rowid FROM phone_bookings WHERE id = ?) ORDER BY rowid`;

export class PhoneBookings {
  readonly #context: FeatureContext;
  readonly #his: HisParts;

  constructor(context: FeatureContext, his: HisParts) {
    this.#context = context;
    this.#his = his;
  }

  /**
   * Counts a booking, and takes it back if it is not made. The row is stored before the earlier ones are read, so parallel
   * requests at either node see each other. Safe to repeat.
   * @param book Gets the limit that forbids the booking, if there is one, and returns the outcome.
   */
  async count<Result extends ChangeResult<string>>(
    patient: IdentifiedPatient,
    slot: Slot,
    request: BookingRequest & { readonly deadline: Deadline },
    book: (limit: Limit) => Promise<Result>,
  ): Promise<Result> {
    const { store, clock, log } = this.#context;
    const { keys, identity } = this.#his;
    const { callId, requestKey } = request;
    const id = keys.hash('phoneBooking', callId, requestKey, patient.ref, String(slot.startWallMs));
    const phoneKey = await identity.getPhoneKey(callId, patient);
    await store.write([[ADD, id, phoneKey, patient.ref, slot.startWallMs, nowOf(clock)]]);
    const result = await book(await this.#findLimit(patient, slot, { ...request, id, phoneKey }));
    const { outcome, assigned } = result;
    // The booking's cancellation is recognised by its time.
    if (assigned !== undefined)
      await store
        .write([['UPDATE phone_bookings SET start_wall_ms = ? WHERE id = ?', assigned.startWallMs, id]])
        .catch((error: unknown) => {
          log.warn({ err: error, callId }, 'cannot store the time that the HIS has assigned to a booking');
        });
    if (outcome !== 'done' && outcome !== 'unknown')
      await store.write([['DELETE FROM phone_bookings WHERE id = ?', id]]).catch((error: unknown) => {
        log.warn({ err: error, callId }, 'a booking that was not made still counts towards its phone');
      });
    return result;
  }

  async #findLimit(
    patient: IdentifiedPatient,
    slot: Slot,
    request: BookingRequest & Readonly<{ id: string; phoneKey: string; deadline: Deadline }>,
  ): Promise<Limit> {
    const { store, clock, timeZone, nodeId } = this.#context;
    const { id, phoneKey, callId, appointmentRef } = request;
    const deadline = request.deadline.less((request.deadline.leftMs * 2) / 3);
    const [limits, earlier] = await Promise.all([
      readSelfServiceLimits(this.#context),
      store.read([EARLIER, phoneKey, id]),
    ]);
    const refs = [...new Set([patient.ref, ...earlier.map(({ patientRef }) => patientRef)])];
    const schedules = new Map(
      await Promise.all(refs.map(async (ref) => [ref, await this.#readSchedule(ref, deadline)] as const)),
    );
    const rules = { limits, isMove: appointmentRef !== undefined, nowWallMs: nowOf(clock), timeZone };
    const own = schedules.get(patient.ref)?.items ?? [];
    const kept = own.flatMap(({ ref, item }) => (ref !== appointmentRef && isOpen(item) ? item : []));
    const limit = findBookingLimit(slot, kept, rules);
    if (limit !== undefined) return limit;

    const bookings = decideFates(earlier, schedules, rules);
    // Once its time has passed, an appointment that the HIS no longer lists could also have been attended.
    const cancelled = bookings.flatMap((one) =>
      one.fate === 'cancelled' && one.isCancelled === 0 ? one.id : [],
    );
    if (cancelled.length > 0)
      await store.write([
        [`UPDATE phone_bookings SET is_cancelled = 1 WHERE id IN ${LISTED}`, JSON.stringify(cancelled)],
      ]);
    const reached = findPhoneLimit(patient.ref, bookings, rules);
    if (reached === undefined) return undefined;
    await store.write([
      auditStatement({
        entryId: this.#his.keys.hash('refusal', callId, reached),
        node: nodeId,
        wallMs: clock.wallMs(),
        actor: '',
        action: 'phoneBookingLimited',
        subject: callId,
        outcome: 'refused',
        detail: { [reached]: String(limits[reached]) },
      }),
    ]);
    return 'tooMany';
  }

  async #readSchedule(ref: string, deadline: Deadline): Promise<Schedule> {
    const { directory, links } = this.#his;
    const patient = await directory.latest.find(ref);
    if (patient === undefined) return { items: [], isComplete: false };
    const { items, isStale } = await directory.listItems(patient, 'appointment', deadline);
    const canList = links.findFor('appointments')?.adapter.listAppointments !== undefined;
    return { items, isComplete: canList && !isStale };
  }
}
