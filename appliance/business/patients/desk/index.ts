/** The appointment desk, as the panel uses it. his/desk has the part that talks to the HIS. */
export { countBookings } from './booking-counts.js';
