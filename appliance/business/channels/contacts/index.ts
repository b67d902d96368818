export { getContact, listRelatedContacts, searchContacts } from './contacts.js';
