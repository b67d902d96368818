/** Finds the contacts that are linked to the same patient, whichever number they came from. */
import { ofCall } from '#cluster/store/archive/history.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';

/** For each of calls and conversations. */
const LINKED_MAX = 500;
const PATIENT_OF_CALL = 'SELECT patient_ref AS ref FROM call_patients WHERE call_id = ?';
const PATIENT_OF_CONVERSATION = 'SELECT patient_ref AS ref FROM conversations WHERE id = ?';
const CALLS_OF_PATIENT = `SELECT call_id AS id, wall_ms AS wallMs FROM call_patients WHERE patient_ref IN ${LISTED}
  ORDER BY 2 DESC LIMIT ?`;
const CONVERSATIONS_OF_PATIENT = `SELECT id FROM conversations WHERE patient_ref IN ${LISTED}
  ORDER BY created_wall_ms DESC LIMIT ?`;

/** Returns the IDs of the patient's newest calls and conversations. It checks no access. */
export async function findIdsOfSamePatient(
  { store }: ServiceContext,
  contactId: string,
): Promise<readonly string[]> {
  const patients = await Promise.all([
    store.history([PATIENT_OF_CALL, contactId], ofCall(contactId)),
    store.readReplica([PATIENT_OF_CONVERSATION, contactId]),
  ]);
  const refs = patients.flat().flatMap(({ ref }) => ref ?? []);
  const linked = await Promise.all([
    store.history([CALLS_OF_PATIENT, JSON.stringify(refs), LINKED_MAX], {
      series: 'calls',
      lookups: refs,
      idOf: (row) => row.id,
      newest: { limit: LINKED_MAX, timeOf: (row) => row.wallMs },
    }),
    store.readReplica([CONVERSATIONS_OF_PATIENT, JSON.stringify(refs), LINKED_MAX]),
  ]);
  return [...new Set(linked.flat().map((row) => row.id))];
}
