/** Keeps a patient or a phone from hoarding slots by self-service. An agent can book beyond these limits. Pure. */
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { ChangeOutcome } from '#cluster/contracts/desk.js';
import type { Appointment, Slot } from '#cluster/contracts/patient.js';
import { lastArrivalOf } from '#cluster/rules/appointments/model/visit-time.js';
import type { SelfServiceLimits } from '../schemas.js';

export type SelfChangeOutcome = ChangeOutcome | 'tooMany';

interface Rules {
  readonly limits: SelfServiceLimits;
  readonly isMove: boolean;
  readonly nowWallMs: number;
  readonly timeZone: string;
}

export interface Schedule {
  readonly items: readonly { readonly ref: string; readonly item: Appointment }[];
  /** The HIS has just listed them, so a future appointment that is missing has been cancelled. */
  readonly isComplete: boolean;
}

interface PhoneBooking {
  readonly id: string;
  readonly patientRef: string;
  readonly startWallMs: number;
  /** When it was made. */
  readonly wallMs: number;
  /** 1 if an earlier check has found it cancelled. */
  readonly isCancelled: number;
}

type Fate = 'upcoming' | 'past' | 'cancelled' | 'noShow';
type JudgedBooking = PhoneBooking & { readonly fate: Fate };

const RECENT_MS = 30 * DAY_MS;
const NO_SHOW_MS = 90 * DAY_MS;
/** For this long, a booking may be missing from the HIS's list because it is still being made. */
const PENDING_MS = 2 * MINUTE_MS;

/** @param open The patient's open appointments, without the one that a move replaces. */
export function findBookingLimit(
  slot: Slot,
  open: readonly Slot[],
  { limits, isMove, nowWallMs, timeZone }: Rules,
): 'duplicate' | 'tooMany' | undefined {
  const upcoming = open.filter((one) => lastArrivalOf(one) > nowWallMs);
  const day = dayOf(slot.startWallMs, timeZone);
  const isSameSession = ({ department, startWallMs }: Slot): boolean =>
    department !== undefined &&
    department.code === slot.department?.code &&
    dayOf(startWallMs, timeZone) === day;
  if (upcoming.some(isSameSession)) return 'duplicate';
  return !isMove && upcoming.length >= limits.upcomingPerPatient ? 'tooMany' : undefined;
}

function decideFate(
  booking: PhoneBooking,
  { items, isComplete }: Schedule,
  { nowWallMs, timeZone }: Rules,
): Fate {
  const day = dayOf(booking.startWallMs, timeZone);
  const exact = items.filter(({ item }) => item.startWallMs === booking.startWallMs);
  // A HIS may give the appointment another time within the session.
  const found =
    exact.length > 0
      ? exact
      : items.filter(({ item }) => item.status !== 'cancelled' && dayOf(item.startWallMs, timeZone) === day);
  const statuses = found.map(({ item }) => item.status);
  if (statuses.includes('noShow')) return 'noShow';
  if (statuses.length > 0 && statuses.every((status) => status === 'cancelled')) return 'cancelled';
  if (Math.max(booking.startWallMs, ...found.map(({ item }) => lastArrivalOf(item))) <= nowWallMs)
    return 'past';
  return statuses.length === 0 && isComplete && booking.wallMs < nowWallMs - PENDING_MS
    ? 'cancelled'
    : 'upcoming';
}

/**
 * Says what has become of a phone's bookings. The HIS decides, so a cancellation at the counter or in the hospital's app counts.
 * @param schedules Keyed by patient ref.
 */
export function decideFates(
  bookings: readonly PhoneBooking[],
  schedules: ReadonlyMap<string, Schedule>,
  rules: Rules,
): readonly JudgedBooking[] {
  return bookings.map((booking) => {
    const schedule = schedules.get(booking.patientRef) ?? { items: [], isComplete: false };
    return {
      ...booking,
      fate: booking.isCancelled === 1 ? 'cancelled' : decideFate(booking, schedule, rules),
    };
  });
}

/** Returns the limit that forbids another booking. A move takes no further slot, but gives one back like a cancellation. */
export function findPhoneLimit(
  patientRef: string,
  bookings: readonly JudgedBooking[],
  { limits, isMove, nowWallMs }: Rules,
): keyof SelfServiceLimits | undefined {
  const recent = bookings.filter(({ wallMs }) => wallMs > nowWallMs - RECENT_MS);
  if (recent.filter(({ fate }) => fate === 'cancelled').length >= limits.cancellationsPerPhone)
    return 'cancellationsPerPhone';
  if (isMove) return undefined;
  if (bookings.filter(({ fate }) => fate === 'upcoming').length >= limits.upcomingPerPhone)
    return 'upcomingPerPhone';
  const patients = new Set(recent.map((one) => one.patientRef));
  if (!patients.has(patientRef) && patients.size >= limits.patientsPerPhone) return 'patientsPerPhone';
  const noShows = bookings.filter(
    ({ fate, startWallMs }) => fate === 'noShow' && startWallMs > nowWallMs - NO_SHOW_MS,
  );
  return noShows.length >= limits.noShowsPerPhone ? 'noShowsPerPhone' : undefined;
}
