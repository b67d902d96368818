import type { Days } from '#cluster/base/calendar.js';
import type { DataContext } from '../../base/context.js';
import type { BookingCount } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'bookings.channel': BookingCount['channel'];
  }
}

/** Counts the bookings that the HIS has confirmed, by the day on which they were made. */
export function countBookings({ store }: DataContext, days: Days): Promise<readonly BookingCount[]> {
  const sql = `SELECT day, channel, SUM(NOT is_move) AS booked /* number */, SUM(is_move) AS moved /* number */ FROM bookings
    WHERE day BETWEEN ? AND ? GROUP BY day, channel`;
  return store.scan([sql, ...days]);
}
