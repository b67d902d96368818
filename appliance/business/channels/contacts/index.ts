export { getContact, listRelatedContacts, searchContacts } from './contacts.js';
export { newestOf } from './summaries.js';
export { listContactBookings } from './bookings.js';
