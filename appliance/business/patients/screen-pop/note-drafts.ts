/**
 * The note that an agent is typing. It is stored encrypted among the call's notes, so it survives a reload and a node
 * failure, and is part of the contact history even if it is never sent to the HIS.
 */
import { nowOf } from '#cluster/base/clock.js';
import { maskName } from '#cluster/base/masks.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { findName, LATE_NOTE_MS, type AgentCall, type CallPatients } from '../access/index.js';
import type { NoteDraft } from './schemas.js';

/** Distinguishes the IDs of drafts from those of sent notes, which never change. */
export const DRAFT_PREFIX = 'draft-';

const SAVE = `INSERT INTO call_notes (note_id, call_id, patient_ref, author, wall_ms, text, is_open)
  VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (note_id) DO UPDATE SET patient_ref = excluded.patient_ref,
    wall_ms = MAX(excluded.wall_ms, wall_ms + 1), text = excluded.text, is_open = excluded.is_open
  WHERE author = excluded.author AND call_id = excluded.call_id
    AND (patient_ref, text, is_open) IS NOT (excluded.patient_ref, excluded.text, excluded.is_open)`;
const OPEN = `SELECT note_id, call_id, patient_ref, text FROM call_notes
  WHERE is_open = 1 AND author = ? AND wall_ms >= ? ORDER BY wall_ms`;

export async function listDrafts(context: ServiceContext, actor: Actor): Promise<readonly NoteDraft[]> {
  const { store, dataKey, clock } = context;
  const statement = [OPEN, actor.accountId, nowOf(clock) - LATE_NOTE_MS] as const;
  // This node's replica may lack the last keystrokes, but it answers while there is no leader.
  const rows = await store.readLatest(statement);
  return Promise.all(
    rows.map(async (row) => {
      const patientRef = row.patient_ref;
      return {
        draftId: row.note_id.slice(DRAFT_PREFIX.length),
        callId: row.call_id,
        patientRef,
        maskedName: patientRef === '' ? '' : maskName((await findName(context, actor, patientRef)) ?? ''),
        text: dataKey.decrypt('call_notes.text', row.text),
      };
    }),
  );
}

/**
 * @returns True if this has started a note, or moved it to another patient.
 * @throws PATIENT_NOT_SERVED
 */
export async function saveDraft(
  { store, dataKey, clock }: DataContext,
  patients: CallPatients,
  call: AgentCall,
  draft: Pick<NoteDraft, 'draftId' | 'patientRef' | 'text'> & { readonly isOpen: boolean },
): Promise<boolean> {
  const noteId = DRAFT_PREFIX + draft.draftId;
  // An empty note must not link the call to a patient.
  const patientRef = draft.text === '' ? '' : draft.patientRef;
  const sql = 'SELECT patient_ref FROM call_notes WHERE note_id = ?';
  const [known] = await store.readReplica([sql, noteId]);
  const isNewSubject = known?.patient_ref !== patientRef;
  // The patient is checked once, so that later keystrokes do not depend on the business process.
  if (isNewSubject && patientRef !== '') await patients.get(call, patientRef);
  const encrypted = dataKey.encrypt('call_notes.text', draft.text);
  const wallMs = nowOf(clock);
  await store.writeOnce([
    [SAVE, noteId, call.callId, patientRef, call.account.accountId, wallMs, encrypted, Number(draft.isOpen)],
  ]);
  return isNewSubject && draft.text !== '';
}
