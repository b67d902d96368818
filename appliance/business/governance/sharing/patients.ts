/** Finds a patient by identifier, and the calls and conversations that are linked to the patient. */
import { maskIdentifier, maskName } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import type { ServiceContext } from '../../base/context.js';
import { admit } from '../../patients/access/index.js';
import { sharingHints } from './model/hints.js';

const REFS = '(SELECT value FROM json_each(?1))';
const CALLS = `SELECT call_id AS id FROM call_patients WHERE patient_ref IN ${REFS}
  UNION SELECT call_id FROM call_notes WHERE patient_ref IN ${REFS}`;
const OTHER_CONTACTS = `SELECT id FROM conversations WHERE patient_ref IN ${REFS}
  UNION SELECT call_id FROM campaign_recipients WHERE patient_ref IN ${REFS} AND call_id IS NOT NULL`;
/** A screen pop with one candidate links the call only in the audit log. An agent's later choice overrides it. */
const POPPED = `SELECT DISTINCT subject AS id FROM audit_entries WHERE json_extract(entry, '$.detail.patient') IN ${REFS}
  AND +action = 'patientViewed'`;
const CHOSEN = `SELECT call_id AS id FROM call_patients WHERE call_id IN ${REFS}`;

/** Returns the patient's ref and those of the merged records, as a JSON array. */
export function refsOf({ ref, mergedRefs }: PatientCard): string {
  return JSON.stringify([ref, ...mergedRefs]);
}

/** Returns the masked name and patient ID, such as `张** P0****01`. */
export function labelOf({ patient }: PatientCard): string {
  return `${maskName(patient.name ?? '')} ${maskIdentifier(patient.id)}`.trim();
}

/**
 * For a compliance officer's task.
 * @param identifier The exact patient ID or ID number. Duplicate records can share an ID number.
 * @throws PANEL_BAD_REQUEST unless exactly one patient has the identifier.
 */
export async function getPatient(
  context: ServiceContext,
  accountId: string,
  identifier: string,
): Promise<PatientCard> {
  const business = admit(context, 'compliance', { actor: { accountId } });
  const [card, ...others] = (await business('patientCards', { identifier, isSearch: true, refresh: false }))
    .cards;
  if (card === undefined)
    throw badField('identifier', 'no patient has it', sharingHints.patientIdentifier.en);
  if (others.length > 0)
    throw badField('identifier', 'several patients have it', sharingHints.patientIdInstead.en);
  return card;
}

export async function findContactIds(
  { store }: ServiceContext,
  card: PatientCard,
): Promise<readonly string[]> {
  const idOf = ({ id }: { readonly id: string | null }): string => String(id);
  const refs = refsOf(card);
  const lookups = [card.ref, ...card.mergedRefs];
  const calls = await store.history([CALLS, refs], { series: 'calls', lookups, idOf });
  const others = await store.scan([OTHER_CONTACTS, refs]);
  const popped = (await store.history([POPPED, refs], { series: 'audit', lookups, idOf })).map(idOf);
  const chosen = await store.history([CHOSEN, JSON.stringify(popped)], {
    series: 'calls',
    keys: popped,
    idOf,
  });
  const overridden = new Set(chosen.map(idOf));
  return [
    ...new Set([...[...calls, ...others].map(idOf), ...popped.filter((id) => !overridden.has(id))]),
  ].sort();
}
