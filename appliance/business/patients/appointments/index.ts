/** The appointment desk, as the panel uses it. */
export { countBookings } from './booking-counts.js';
