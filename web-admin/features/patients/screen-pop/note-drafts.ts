/**
 * The note that an agent is typing. It is stored encrypted among the call's notes, so it survives a reload and a node
 * failure, and is part of the contact history even if it is never sent to the HIS.
 */
import { maskName } from '#cluster/base/masks.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { NoteDraft } from './api.js';
import { getCallToNote, LATE_NOTE_MS } from './call-access.js';
import type { CallPatients } from './call-patients.js';

/** Distinguishes the IDs of drafts from those of sent notes, which never change. */
export const DRAFT_PREFIX = 'draft-';

const SAVE = `INSERT INTO call_notes (note_id, call_id, patient_ref, author, wall_ms, text, is_open)
  VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (note_id) DO UPDATE SET patient_ref = excluded.patient_ref,
    wall_ms = MAX(excluded.wall_ms, wall_ms + 1), text = excluded.text, is_open = excluded.is_open
  WHERE author = excluded.author AND call_id = excluded.call_id`;
const OPEN = `SELECT note_id, call_id, patient_ref, text FROM call_notes
  WHERE is_open = 1 AND author = ? AND wall_ms >= ? ORDER BY wall_ms`;

async function listOpen(
  { store, dataKey, commands, clock }: RouteParts,
  { accountId }: AccountRecord,
): Promise<readonly NoteDraft[]> {
  const statement = [OPEN, accountId, Math.floor(clock.wallMs()) - LATE_NOTE_MS] as const;
  // This node's replica may lack the last keystrokes, but it answers while there is no leader.
  const rows = await store.readLatest(statement);
  const findName = (patientRef: string): Promise<string> =>
    commands
      .ask('business', 'patientCard', { patientRef, refresh: false })
      .then((card) => maskName(card.patient.name ?? ''))
      .catch(() => '');
  return Promise.all(
    rows.map(async (row) => {
      const patientRef = String(row['patient_ref']);
      return {
        draftId: String(row['note_id']).slice(DRAFT_PREFIX.length),
        callId: String(row['call_id']),
        patientRef,
        maskedName: patientRef === '' ? '' : await findName(patientRef),
        text: dataKey.decrypt('call_notes.text', String(row['text'])),
      };
    }),
  );
}

export function addNoteDraftRoutes(routes: RouteRegistry, parts: RouteParts, patients: CallPatients): void {
  const { store, dataKey, identity, clock } = parts;
  routes.add('GET /api/note-drafts', async ({ session }) => ({
    drafts: await listOpen(parts, session.account),
  }));
  routes.add(
    'PUT /api/calls/:callId/note-drafts/:draftId',
    async ({ params, body, session: { account } }) => {
      const call = await getCallToNote(parts, account, params.callId);
      const noteId = DRAFT_PREFIX + params.draftId;
      // An empty note must not link the call to a patient.
      const patientRef = body.text === '' ? '' : body.patientRef;
      const sql = 'SELECT patient_ref FROM call_notes WHERE note_id = ?';
      const [known] = await store.readReplica([sql, noteId]);
      const isNewSubject = known?.['patient_ref'] !== patientRef;
      // The patient is checked once, so that later keystrokes do not depend on the business process.
      if (isNewSubject && patientRef !== '') await patients.get(call, patientRef);
      const sealed = dataKey.encrypt('call_notes.text', body.text);
      const wallMs = Math.floor(clock.wallMs());
      await store.writeOnce([
        [SAVE, noteId, call.callId, patientRef, account.accountId, wallMs, sealed, Number(body.isOpen)],
      ]);
      if (isNewSubject && body.text !== '')
        identity.audit(
          account.accountId,
          'callNoteStarted',
          call.callId,
          'done',
          patientRef === '' ? {} : { patient: patientRef },
        );
      return { done: true };
    },
  );
}
