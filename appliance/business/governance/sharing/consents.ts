/** Patients' consents to an agreement. A withdrawn consent stays as evidence. */
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import { LISTED } from '#cluster/store/store.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { getOpenAgreement } from './agreements.js';
import type { SealedContext } from './context.js';
import type { ConsentMethod } from './model/terms.js';
import { getPatient, labelOf, refsOf } from './patients.js';
import type { ConsentInput, ConsentView } from './schemas.js';
import { sharingHints } from './model/hints.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'sharing_consents.method': ConsentMethod;
  }
}

export interface Consent extends Omit<ConsentView, keyof ConsentDetails | 'recordedByName'> {
  readonly agreementId: string;
  readonly patientRef: string;
  readonly recordedBy: string;
  /** The encrypted `ConsentDetails`. */
  readonly sealed: string;
}

type ConsentDetails = Pick<ConsentView, 'patient' | 'reference'>;

const FORMS = `SELECT id AS formId, changed_wall_ms AS wallMs FROM consents WHERE patient_ref IN ${LISTED}
  AND kind = 'dataSharing' AND state = 'complete' ORDER BY changed_wall_ms DESC`;
const LISTED_MAX = 200;

function consentOf(row: TableRow<'sharing_consents'>): Consent {
  return {
    consentId: row.consent_id,
    agreementId: row.agreement_id,
    patientRef: row.patient_ref,
    method: row.method,
    formId: row.form_id,
    recordedBy: row.recorded_by,
    givenWallMs: row.given_wall_ms,
    withdrawnWallMs: row.withdrawn_wall_ms,
    sealed: row.sealed,
  };
}

const changeOf = ({ withdrawnWallMs, givenWallMs }: Consent): number => withdrawnWallMs ?? givenWallMs;

async function readConsents({ seals, clock }: SealedContext): Promise<readonly Consent[]> {
  return (await retryDuringElection(clock, () => seals.read('sharing_consents', 'weak'))).map(consentOf);
}

/** A consent also ends when its signed form does. */
async function followForm(context: SealedContext, consent: Consent): Promise<Consent> {
  const { formId, withdrawnWallMs, givenWallMs } = consent;
  if (formId === null || withdrawnWallMs !== null) return consent;
  const [form] = await context.store.read([
    'SELECT state, changed_wall_ms FROM consents WHERE id = ?',
    formId,
  ]);
  if (form?.state === 'complete') return consent;
  return { ...consent, withdrawnWallMs: form?.changed_wall_ms ?? givenWallMs };
}

/** @throws PANEL_NOT_FOUND */
export async function getConsent(context: SealedContext, id: string): Promise<Consent> {
  const consent = (await readConsents(context)).find((one) => one.consentId === id);
  if (consent === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'consent', id });
  return consent;
}

/** Reads from the leader, so that a withdrawal applies at once on every node. Returns the latest change first. */
async function findConsents(
  context: SealedContext,
  agreementId: string,
  card?: PatientCard,
): Promise<readonly Consent[]> {
  const refs = card && [card.ref, ...card.mergedRefs];
  const latest = (await readConsents(context))
    .filter((one) => one.agreementId === agreementId && (refs?.includes(one.patientRef) ?? true))
    .toSorted((a, b) => changeOf(b) - changeOf(a) || b.givenWallMs - a.givenWallMs)
    .slice(0, LISTED_MAX);
  // A withdrawn form can change the order.
  const consents = await Promise.all(latest.map((one) => followForm(context, one)));
  return consents.toSorted((a, b) => changeOf(b) - changeOf(a));
}

/** After a merge of two patient records, the patient's latest decision applies to both. */
export async function findValidConsent(
  context: SealedContext,
  agreementId: string,
  card: PatientCard,
): Promise<Consent | undefined> {
  const [latest] = await findConsents(context, agreementId, card);
  return latest?.withdrawnWallMs === null ? latest : undefined;
}

function findSignedForms({ store }: SealedContext, card: PatientCard) {
  return store.read([FORMS, refsOf(card)]);
}

export async function searchConsents(context: SealedContext, agreementId: string, card?: PatientCard) {
  return {
    patient: card === undefined ? null : labelOf(card),
    forms: card === undefined ? [] : await findSignedForms(context, card),
    consents: (await findConsents(context, agreementId, card)).map((one) => viewConsent(context, one)),
  };
}

/** @throws PANEL_BAD_REQUEST with the field that is wrong, PANEL_NOT_FOUND, SHARING_AGREEMENT_ENDED */
export async function addConsent(
  context: SealedContext,
  recordedBy: string,
  agreementId: string,
  { identifier, method, reference, formId }: ConsentInput,
): Promise<Pick<Consent, 'consentId' | 'patientRef'>> {
  const { seals, dataKey, clock, nextId } = context;
  const { document } = await getOpenAgreement(context, agreementId);
  if (!document.terms.consentMethods.includes(method))
    throw badField('method', 'the agreement does not accept it', sharingHints.consentMethod.en);
  const card = await getPatient(context, recordedBy, identifier);
  if ((await findValidConsent(context, agreementId, card)) !== undefined)
    throw badField('identifier', 'the patient has already consented', sharingHints.alreadyConsented.en);
  if (formId !== undefined && !(await findSignedForms(context, card)).some((form) => form.formId === formId))
    throw badField('formId', 'the patient has no such signed form', sharingHints.signedForm.en);
  const consentId = nextId();
  const details: ConsentDetails = { patient: labelOf(card), reference };
  await seals.add('sharing_consents', {
    consent_id: consentId,
    agreement_id: agreementId,
    patient_ref: card.ref,
    method,
    form_id: formId ?? null,
    recorded_by: recordedBy,
    given_wall_ms: nowOf(clock),
    withdrawn_wall_ms: null,
    sealed: dataKey.encrypt('sharing_consents.sealed', JSON.stringify(details)),
  });
  return { consentId, patientRef: card.ref };
}

/** The time follows the patient's other consents even if this node's clock is behind, so that the withdrawal wins. */
export async function withdrawConsent(context: SealedContext, consentId: string): Promise<Consent> {
  const own = await getConsent(context, consentId);
  const related = (await readConsents(context)).filter(
    (one) => one.patientRef === own.patientRef && one.agreementId === own.agreementId,
  );
  const wallMs = Math.max(nowOf(context.clock), ...related.map(({ givenWallMs }) => givenWallMs + 1));
  await context.seals.setOnce('sharing_consents', { consent_id: consentId }, { withdrawn_wall_ms: wallMs });
  return own;
}

function viewConsent({ dataKey, accounts }: SealedContext, consent: Consent): ConsentView {
  const { consentId, method, formId, givenWallMs, withdrawnWallMs } = consent;
  return {
    ...(JSON.parse(dataKey.decrypt('sharing_consents.sealed', consent.sealed)) as ConsentDetails),
    consentId,
    method,
    formId,
    recordedByName: accounts.nameOf(consent.recordedBy),
    givenWallMs,
    withdrawnWallMs,
  };
}
