/** Call notes and earlier contacts. A note is kept encrypted beside its CDR, and a copy goes to the HIS. */
import { nowOf, waitAtMost } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { addArchived, ofCall, type HistoryQuery } from '#cluster/store/archive/history.js';
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow, ResultRows } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { ServiceContext } from '../../base/context.js';
import { formsOfNumber, isSameNumber } from '../../base/model/directory-lookups.js';
import type { Actor } from '../../base/model/actor.js';
import { admit, LATE_NOTE_MS, mayReadContact, type AgentCall, type Candidates } from '../access/index.js';
import type { ServedPatient } from '../access/model/purposes.js';
import { DRAFT_PREFIX } from './note-drafts.js';
import type { ContactView, NoteView } from './schemas.js';

type Contact = Omit<ContactView, 'notes'>;

/** `party` is the encrypted number of a contact that was found only by the hash of that number. */
type ContactRow = ResultRow<typeof CONTACTS | typeof CONVERSATIONS>;

type NoteRow = TableRow<'call_notes'>;

const CONTACTS_MAX = 5;
const ARCHIVE_WAIT_MS = 1000;
/** Leaves room for the contacts of other numbers with the same hash. */
const CANDIDATES_MAX = 50;
/** A number may pass to another person. Calls that are linked to the patient are found at any age. */
const BY_NUMBER_MS = 30 * 24 * 3_600_000;

const ADD_NOTE = `INSERT INTO call_notes (note_id, call_id, patient_ref, author, wall_ms, text, outbox_id)
  VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
/** Notes about the patient or about no patient, except those in the agent's own notes box. */
const NOTES = `SELECT * FROM call_notes WHERE call_id IN ${LISTED} AND (patient_ref = '' OR patient_ref IN ${LISTED})
  AND NOT (is_open = 1 AND call_id = ? AND author = ?) ORDER BY wall_ms`;
/** Calls that are linked to the patient or have a note about the patient, and those of the number with no other patient. */
const CONTACTS = `WITH linked AS (SELECT call_id FROM call_patients WHERE patient_ref IN ${LISTED}
    UNION SELECT call_id FROM call_notes WHERE patient_ref IN ${LISTED})
  SELECT call_id AS callId, 'call' AS channel, opened_wall_ms AS wallMs, direction, department, agent, disposition,
    iif(call_id IN linked, NULL, iif(direction = 'inbound', caller, dialled)) AS party /* string | null */ FROM calls
  WHERE revision > 0 AND call_id <> ? AND call_id IN (
    SELECT call_id FROM linked
    UNION SELECT call_id FROM calls c INDEXED BY calls_party WHERE party_hash IN ${LISTED} AND party_hash IS NOT NULL
      AND opened_wall_ms >= ? AND NOT EXISTS (SELECT 1 FROM call_patients WHERE call_id = c.call_id))
  ORDER BY opened_wall_ms DESC LIMIT ?`;
/** The same for conversations. Those of a number are found at any age. */
const CONVERSATIONS = `WITH linked AS (SELECT id FROM conversations WHERE patient_ref IN ${LISTED}
    UNION SELECT call_id FROM call_patients WHERE patient_ref IN ${LISTED})
  SELECT id AS callId, channel, created_wall_ms AS wallMs, 'inbound' AS direction /* string */, department, agent,
    NULLIF(disposition, '') AS disposition /* string | null */, iif(id IN linked, NULL, phone) AS party /* string | null */ FROM conversations
  WHERE id <> ? AND id IN (
    SELECT id FROM linked
    UNION SELECT id FROM conversations c WHERE phone_hash IN ${LISTED} AND patient_ref IS NULL
      AND NOT EXISTS (SELECT 1 FROM call_patients WHERE call_id = c.id))
  ORDER BY created_wall_ms DESC LIMIT ?`;

const refsOf = (card: PatientCard | undefined): string =>
  JSON.stringify(card === undefined ? [] : [card.ref, ...card.mergedRefs]);

/**
 * Queues a note for the HIS and stores it. Repeating it with the same text has no further effect.
 * @param panelUrl The address at which the agent has opened the panel.
 * @throws The error of the business process or the store.
 */
export async function saveNote(
  context: ServiceContext,
  served: ServedPatient,
  { text, panelUrl }: Readonly<Record<'text' | 'panelUrl', string>>,
): Promise<NoteView> {
  const { store, dataKey, clock } = context;
  const { account, callId, openedWallMs, isRecorded } = served.call;
  const patientRef = served.card.ref;
  const business = admit(context, 'writeNote', served);
  const [hash = ''] = dataKey.hashes(JSON.stringify([callId, account.accountId, patientRef, text]));
  const noteId = `${callId}-${hash}`;
  const wallMs = nowOf(clock);
  const note = {
    callId,
    callWallMs: Math.floor(openedWallMs),
    writtenWallMs: wallMs,
    author: account.name,
    text,
    ...(isRecorded ? { recordingUrl: `${panelUrl}/#/recordings/${callId}` } : {}),
  };
  const entry = await business('writeCallNote', { requestKey: noteId, patientRef, note }).catch(
    (error: unknown) => {
      if (isOperatingError(error, 'HIS_NO_INTERFACE')) return undefined;
      throw error;
    },
  );
  const encrypted = dataKey.encrypt('call_notes.text', text);
  const add: Statement = [
    ADD_NOTE,
    noteId,
    callId,
    patientRef,
    account.accountId,
    wallMs,
    encrypted,
    entry?.id ?? null,
  ];
  await store.writeOnce([add]);
  return { noteId, author: account.displayName, wallMs, text, delivery: entry?.state ?? 'noInterface' };
}

function hashesOfNumber({ directory, dataKey }: ServiceContext, number: string): string {
  return JSON.stringify(formsOfNumber(directory(), number).flatMap((form) => partyHashes(dataKey, form)));
}

/** The agent is on a call, so archived rows are left out if they are slow or cannot be read. */
async function readForPop<Sql extends string>(
  { store, clock }: ServiceContext,
  statement: Statement<Sql>,
  query: HistoryQuery<ResultRow<Sql>>,
): Promise<ResultRows<Sql>> {
  const stored = await store.readReplica(statement);
  if (store.port.archive === undefined) return stored;
  const all = addArchived(store.port, stored, statement, { ...query, isLocalOnly: true }).catch(() => stored);
  return (await waitAtMost(clock, ARCHIVE_WAIT_MS, all)) ?? stored;
}

/** Leaves out the contacts of another number that has the same hash as one of `numbers`. */
function confirmContacts(
  { dataKey, directory }: ServiceContext,
  rows: readonly ContactRow[],
  numbers: readonly string[],
): readonly Contact[] {
  const contacts = rows.flatMap(({ party, ...contact }) => {
    if (party === null) return contact;
    const callField = contact.direction === 'inbound' ? 'calls.caller' : 'calls.dialled';
    const found = decryptForDisplay(
      dataKey,
      contact.channel === 'call' ? callField : 'conversations.phone',
      party,
    );
    return numbers.some((number) => isSameNumber(directory(), number, found)) ? contact : [];
  });
  return contacts.slice(0, CONTACTS_MAX);
}

/** Returns the other chats and SMS conversations of a contact's patient or number, newest first. */
export async function findEarlierConversations(
  context: ServiceContext,
  { callId, number }: AgentCall,
  card: PatientCard | undefined,
): Promise<readonly ContactView[]> {
  const numbers = number === '' ? (card?.patient.phones ?? []) : [number];
  const hashes = JSON.stringify(numbers.flatMap((one) => partyHashes(context.dataKey, one)));
  const statement = [CONVERSATIONS, refsOf(card), refsOf(card), callId, hashes, CANDIDATES_MAX] as const;
  const rows = await context.store.readReplica(statement);
  return confirmContacts(context, rows, numbers).map((one) => ({ ...one, notes: [] }));
}

/**
 * Returns the notes of a call and the contacts before it, newest first.
 * Without a selected patient, they are the calls of the number that have no patient.
 * @throws The store's error.
 */
export async function findContacts(
  context: ServiceContext,
  call: AgentCall,
  candidates: Candidates,
): Promise<{ readonly notes: readonly NoteView[]; readonly earlier: readonly ContactView[] }> {
  const { dataKey, accounts, business, clock } = context;
  const { account, callId, conversation } = call;
  const card = candidates.selected;
  // A chat has no number until its patient has entered a one-time code.
  const number = conversation?.phone === null ? (card?.patient.phones?.[0] ?? '') : call.number;
  const refs = refsOf(card);
  const ofNumber = [hashesOfNumber(context, number), nowOf(clock) - BY_NUMBER_MS];
  const [rows, conversations] = await Promise.all([
    readForPop(context, [CONTACTS, refs, refs, callId, ...ofNumber, CANDIDATES_MAX], {
      series: 'calls',
      lookups: JSON.parse(refs) as string[],
      idOf: (row) => row.callId,
      newest: { limit: CANDIDATES_MAX, timeOf: (row) => row.wallMs },
    }),
    findEarlierConversations(context, call, card),
  ]);
  const calls = confirmContacts(context, rows, [number]);
  const callIds = [callId, ...calls.map((one) => one.callId)];
  const notes = await readForPop(context, [NOTES, JSON.stringify(callIds), refs, callId, account.accountId], {
    series: 'calls',
    keys: callIds,
    idOf: (row) => row.note_id,
  });
  const hasOwnNotes = notes.some((row) => row.call_id === callId && row.outbox_id !== null);
  const entries = hasOwnNotes ? (await business('outbox', { callId })).entries : [];
  const deliveryOf = (row: NoteRow): string | null => {
    if (row.note_id.startsWith(DRAFT_PREFIX)) return row.patient_ref === '' ? null : 'unsent';
    if (row.call_id === callId && row.outbox_id === null) return 'noInterface';
    return entries.find((entry) => entry.id === row.outbox_id)?.state ?? null;
  };
  const notesOf = (id: string): readonly NoteView[] =>
    notes
      .filter((row) => row.call_id === id)
      .map((row) => ({
        noteId: row.note_id,
        author: accounts.nameOf(row.author),
        wallMs: row.wall_ms,
        text: dataKey.decrypt('call_notes.text', row.text),
        delivery: deliveryOf(row),
      }))
      .filter(({ text }) => text !== '');
  const earlierCalls = calls.map((one) => ({ ...one, notes: notesOf(one.callId) }));
  const earlier = [...earlierCalls, ...conversations].filter(({ department }) =>
    mayReadContact(call, candidates, department, 'summary'),
  );
  return { notes: notesOf(callId), earlier: earlier.toSorted((a, b) => b.wallMs - a.wallMs) };
}

/**
 * Returns the notes of a past call that the actor may read, and counts the others.
 * @param inWorkspace The notes of the caller whom the actor is serving. Apart from these, only the actor's own notes of
 *   the last hour are readable.
 * @param isGranted Whether a standing grant opens the notes of this author as well.
 */
export async function listCallNotes(
  { store, dataKey, accounts, clock }: ServiceContext,
  actor: Actor,
  callId: string,
  inWorkspace: readonly NoteView[],
  isGranted?: (authorId: string) => boolean,
): Promise<{ readonly notes: readonly NoteView[]; readonly withheld: number }> {
  const rows = await store.history(
    ['SELECT * FROM call_notes WHERE call_id = ? ORDER BY wall_ms', callId],
    ofCall(callId, (row) => row.note_id),
  );
  const written = rows
    .map((row) => ({ ...row, text: dataKey.decrypt('call_notes.text', row.text) }))
    .filter(({ text }) => text !== '');
  const isReadable = (row: NoteRow): boolean =>
    isGranted?.(row.author) === true ||
    inWorkspace.some(({ noteId }) => noteId === row.note_id) ||
    (row.author === actor.accountId && clock.wallMs() - row.wall_ms < LATE_NOTE_MS);
  const notes = written.filter(isReadable).map((row) => ({
    noteId: row.note_id,
    author: accounts.nameOf(row.author),
    wallMs: row.wall_ms,
    text: row.text,
    delivery: null,
  }));
  return { notes, withheld: written.length - notes.length };
}
