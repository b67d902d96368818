/** Patients' consents to an agreement. A withdrawn consent stays as evidence. */
import type { PatientCard } from '#cluster/contracts/business.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import type { Row } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { ConsentView } from './api.js';
import type { ConsentMethod } from './model/terms.js';
import { labelOf, refsOf } from './patients.js';

export interface NewConsent {
  readonly consentId: string;
  readonly agreementId: string;
  readonly method: ConsentMethod;
  /** Where the evidence is, such as the number of a paper form or a call ID. */
  readonly reference: string;
  /** The electronically signed form, if there is one. */
  readonly formId: string | null;
  readonly recordedBy: string;
}

export interface Consent extends Omit<NewConsent, 'reference'> {
  readonly patientRef: string;
  readonly givenWallMs: number;
  readonly withdrawnWallMs: number | null;
  /** The encrypted `ConsentDetails`. */
  readonly sealed: string;
}

type ConsentDetails = Pick<ConsentView, 'patient' | 'reference'>;

const FORMS = `SELECT id, changed_wall_ms FROM consents WHERE patient_ref IN ${LISTED}
  AND kind = 'dataSharing' AND state = 'complete' ORDER BY changed_wall_ms DESC`;
const LISTED_MAX = 200;

function consentOf(row: Row): Consent {
  return {
    consentId: String(row['consent_id']),
    agreementId: String(row['agreement_id']),
    patientRef: String(row['patient_ref']),
    method: row['method'] as ConsentMethod,
    formId: row['form_id'] as string | null,
    recordedBy: String(row['recorded_by']),
    givenWallMs: Number(row['given_wall_ms']),
    withdrawnWallMs: row['withdrawn_wall_ms'] as number | null,
    sealed: String(row['sealed']),
  };
}

const changeOf = ({ withdrawnWallMs, givenWallMs }: Consent): number => withdrawnWallMs ?? givenWallMs;

async function readConsents({ seals, clock }: RouteParts): Promise<readonly Consent[]> {
  return (await retryDuringElection(clock, () => seals.read('sharing_consents', 'weak'))).map(consentOf);
}

/** A consent also ends when its signed form does. */
async function followForm(parts: RouteParts, consent: Consent): Promise<Consent> {
  const { formId, withdrawnWallMs, givenWallMs } = consent;
  if (formId === null || withdrawnWallMs !== null) return consent;
  const [form] = await parts.store.read(['SELECT state, changed_wall_ms FROM consents WHERE id = ?', formId]);
  if (form?.['state'] === 'complete') return consent;
  return { ...consent, withdrawnWallMs: Number(form?.['changed_wall_ms'] ?? givenWallMs) };
}

export async function findConsent(parts: RouteParts, consentId: string): Promise<Consent | undefined> {
  return (await readConsents(parts)).find((one) => one.consentId === consentId);
}

/** Reads from the leader, so that a withdrawal applies at once on every node. Returns the latest change first. */
export async function findConsents(
  parts: RouteParts,
  agreementId: string,
  card?: PatientCard,
): Promise<readonly Consent[]> {
  const refs = card && (JSON.parse(refsOf(card)) as readonly string[]);
  const latest = (await readConsents(parts))
    .filter((one) => one.agreementId === agreementId && (refs?.includes(one.patientRef) ?? true))
    .toSorted((a, b) => changeOf(b) - changeOf(a) || b.givenWallMs - a.givenWallMs)
    .slice(0, LISTED_MAX);
  // A withdrawn form can change the order.
  const consents = await Promise.all(latest.map((one) => followForm(parts, one)));
  return consents.toSorted((a, b) => changeOf(b) - changeOf(a));
}

/** After a merge of two patient records, the patient's latest decision applies to both. */
export async function findValidConsent(
  parts: RouteParts,
  agreementId: string,
  card: PatientCard,
): Promise<Consent | undefined> {
  const [latest] = await findConsents(parts, agreementId, card);
  return latest?.withdrawnWallMs === null ? latest : undefined;
}

export async function findSignedForms(
  parts: RouteParts,
  card: PatientCard,
): Promise<readonly { readonly formId: string; readonly wallMs: number }[]> {
  const rows = await parts.store.read([FORMS, refsOf(card)]);
  return rows.map((row) => ({ formId: String(row['id']), wallMs: Number(row['changed_wall_ms']) }));
}

export async function addConsent(
  { seals, dataKey, clock }: RouteParts,
  card: PatientCard,
  consent: NewConsent,
): Promise<void> {
  const { consentId, agreementId, method, reference, formId, recordedBy } = consent;
  const details: ConsentDetails = { patient: labelOf(card), reference };
  await seals.add('sharing_consents', {
    consent_id: consentId,
    agreement_id: agreementId,
    patient_ref: card.ref,
    method,
    form_id: formId,
    recorded_by: recordedBy,
    given_wall_ms: Math.floor(clock.wallMs()),
    withdrawn_wall_ms: null,
    sealed: dataKey.encrypt('sharing_consents.sealed', JSON.stringify(details)),
  });
}

/** The time follows the patient's other consents even if this node's clock is behind, so that the withdrawal wins. */
export async function withdrawConsent(parts: RouteParts, consentId: string): Promise<void> {
  const all = await readConsents(parts);
  const own = all.find((one) => one.consentId === consentId);
  const related = all.filter(
    (one) => one.patientRef === own?.patientRef && one.agreementId === own.agreementId,
  );
  const wallMs = Math.max(
    Math.floor(parts.clock.wallMs()),
    ...related.map(({ givenWallMs }) => givenWallMs + 1),
  );
  await parts.seals.setOnce('sharing_consents', { consent_id: consentId }, { withdrawn_wall_ms: wallMs });
}

export function viewConsent({ dataKey, identity }: RouteParts, consent: Consent): ConsentView {
  const { consentId, method, formId, givenWallMs, withdrawnWallMs } = consent;
  return {
    ...(JSON.parse(dataKey.decrypt('sharing_consents.sealed', consent.sealed)) as ConsentDetails),
    consentId,
    method,
    formId,
    recordedByName: identity.options.cache.nameOf(consent.recordedBy),
    givenWallMs,
    withdrawnWallMs,
  };
}
