/** A call's notes and earlier contacts, as the panel uses them. */
export { findContacts, findEarlierConversations, listCallNotes, saveNote } from './contacts.js';
export { listDrafts, saveDraft } from './note-drafts.js';
