/** A call's patient, notes and earlier contacts, as admin uses them. */
export { LATE_NOTE_MS, notServed, type AgentCall } from './agent-call.js';
export { CallPatients } from './call-patients.js';
export { findContacts, findEarlierConversations, listCallNotes, saveNote } from './contacts.js';
export { screenPopErrors } from './errors.js';
export { listDrafts, saveDraft } from './note-drafts.js';
export { SEARCHES_MAX, SearchLimit } from './search-limit.js';
