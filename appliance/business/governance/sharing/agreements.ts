/** Agreements: their documents, both parties' signatures, and the state that follows from them. */
import { X509Certificate } from 'node:crypto';
import { isDay, periodOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { fillHint } from '#cluster/base/text-table.js';
import { findSigner, signValue, type Signature } from '#cluster/pki/signature.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import { isSignedBy } from '#cluster/pki/partner-signature.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { SealedContext, SharingContext } from './context.js';
import { sharingErrors } from './errors.js';
import {
  buildPolicies,
  hasEnded,
  policyTextOf,
  type AgreementState,
  type Policies,
  type Terms,
} from './model/terms.js';
import {
  findWitnessed,
  getPartner,
  keysOf,
  parsePartner,
  partnerOf,
  type Partner,
  type PartnerKeys,
} from './partners.js';
import { loadSharingPolicy } from './policy.js';
import type { AgreementInput, AgreementView, PartnerInput, SharingFact } from './schemas.js';
import { sharingHints } from './model/hints.js';

/** The JSON file that both parties sign (docs/integrator/partner-api.md). */
interface AgreementDocument {
  readonly type: typeof DOCUMENT_TYPE;
  readonly agreementId: string;
  readonly title: string;
  readonly hospital: { readonly siteId: string; readonly caFingerprint: string; readonly timeZone: string };
  readonly partner: { readonly partnerId: string; readonly name: string; readonly keys: PartnerKeys };
  readonly terms: Terms;
  readonly policies: Policies;
}

export interface HospitalSignature {
  readonly statement: {
    readonly documentSha256: string;
    /** The display names of the two people. The audit log has their accounts. */
    readonly requestedBy: string;
    readonly approvedBy: string;
    readonly wallMs: number;
  };
  readonly signature: Signature;
}

export interface Agreement {
  readonly agreementId: string;
  readonly partner: Partner;
  /** The exact text of the document. */
  readonly text: string;
  readonly document: AgreementDocument;
  readonly partnerSignature: string | null;
  readonly hospitalSignature: HospitalSignature | null;
  readonly state: AgreementState;
}

type Signer = Pick<SealedContext, 'siteId' | 'timeZone' | 'clock' | 'credentials'>;

const DOCUMENT_TYPE = 'wardline data-sharing agreement';
const PURPOSE = 'data-sharing agreement';

/** Results of `isIntact`, keyed by a hash of everything that it reads. Parsing the keys takes several milliseconds. */
const intact = new Map<string, boolean>();

/** Whether the signatures that are present are valid, and the partner still has the keys that the document names. */
function isIntact(agreement: Omit<Agreement, 'state'>, ca: string): boolean {
  const { agreementId, partner, text, document, partnerSignature, hospitalSignature: ours } = agreement;
  return (
    document.agreementId === agreementId &&
    document.partner.partnerId === partner.partnerId &&
    JSON.stringify(document.partner.keys) === JSON.stringify(keysOf(partner)) &&
    (partnerSignature === null || isSignedBy(partner.signingKey, text, partnerSignature)) &&
    (ours === null ||
      (ours.statement.documentSha256 === sha256Of(text) &&
        findSigner(ca, PURPOSE, ours.statement, ours.signature)?.service === 'admin'))
  );
}

/** @param ca The cluster CA's certificate, as PEM. */
export function agreementOf(
  row: TableRow<'sharing_agreements'> & TableRow<'sharing_partners'>,
  ca: string,
  nowWallMs: number,
): Agreement {
  const { partner_signature: theirs, hospital_signature: ours } = row;
  const text = row.document;
  const agreement = {
    agreementId: row.agreement_id,
    partner: partnerOf(row),
    text,
    document: JSON.parse(text) as AgreementDocument,
    partnerSignature: typeof theirs === 'string' ? theirs : null,
    hospitalSignature: typeof ours === 'string' ? (JSON.parse(ours) as HospitalSignature) : null,
  };
  const key = sha256Of(JSON.stringify([row, ca]));
  if (!intact.has(key)) intact.set(key, isIntact(agreement, ca));
  const { terms, hospital } = agreement.document;
  const { from, to } = periodOf([terms.firstDay, terms.lastDay], hospital.timeZone);
  const states: readonly (readonly [AgreementState, boolean])[] = [
    ['revoked', row.revoked_wall_ms !== null || agreement.partner.isRemoved],
    ['expired', nowWallMs > to],
    ['invalid', intact.get(key) !== true],
    ['unsigned', theirs === null || ours === null],
    ['scheduled', nowWallMs < from],
  ];
  return { ...agreement, state: states.find(([, applies]) => applies)?.[0] ?? 'active' };
}

/** Returns the newest first. */
async function readAgreements(
  context: SealedContext,
  level: 'weak' | 'latest',
  isWanted: (row: TableRow<'sharing_agreements'>) => boolean,
): Promise<readonly Agreement[]> {
  const { seals, clock } = context;
  const readBoth = () =>
    Promise.all([seals.read('sharing_agreements', level), seals.read('sharing_partners', level)]);
  const [agreements, partners] = await (level === 'weak' ? retryDuringElection(clock, readBoth) : readBoth());
  const rows = agreements
    .filter(isWanted)
    .toSorted((a, b) => b.created_wall_ms - a.created_wall_ms)
    .flatMap((row) =>
      partners.filter((one) => one.partner_id === row.partner_id).map((partner) => ({ ...row, ...partner })),
    );
  if (rows.length === 0) return [];
  const { ca } = await context.credentials();
  return rows.map((row) => agreementOf(row, ca, context.clock.wallMs()));
}

/** Works without a leader. */
export async function listAgreements(context: SealedContext): Promise<readonly Agreement[]> {
  return readAgreements(context, 'latest', () => true);
}

export async function readSharingFacts(context: SharingContext): Promise<readonly SharingFact[]> {
  const agreements = (await listAgreements(context)).filter(
    ({ state }) => state === 'active' || state === 'invalid',
  );
  return Promise.all(
    agreements.map(async ({ partner, state }) => ({
      partnerName: partner.name,
      isValid: state === 'active',
      witnessedWallMs: Math.max(0, ...(await findWitnessed(context, partner)).map(({ wallMs }) => wallMs)),
    })),
  );
}

/** Reads from the leader, so that a revocation applies at once on every node. */
export async function findAgreement(
  context: SealedContext,
  agreementId: string,
): Promise<Agreement | undefined> {
  return (await readAgreements(context, 'weak', (row) => row.agreement_id === agreementId))[0];
}

export async function findAgreementsOf(
  context: SealedContext,
  partnerId: string,
): Promise<readonly Agreement[]> {
  return readAgreements(context, 'weak', (row) => row.partner_id === partnerId);
}

/** @throws PANEL_NOT_FOUND */
export async function getAgreement(context: SealedContext, id: string): Promise<Agreement> {
  const agreement = await findAgreement(context, id);
  if (agreement === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agreement', id });
  return agreement;
}

/** @throws PANEL_NOT_FOUND, SHARING_AGREEMENT_ENDED */
export async function getOpenAgreement(context: SealedContext, id: string): Promise<Agreement> {
  const agreement = await getAgreement(context, id);
  if (hasEnded(agreement.state)) throw sharingErrors.SHARING_AGREEMENT_ENDED({ state: agreement.state });
  return agreement;
}

/** Returns the document together with its signatures, which either party can keep as evidence. */
export function signedCopyOf({ agreementId, state, text, partnerSignature, hospitalSignature }: Agreement) {
  return { agreementId, state, document: text, partnerSignature, hospitalSignature };
}

function checkTerms(partner: Partner, terms: Terms, zone: string, nowWallMs: number): void {
  for (const field of ['firstDay', 'lastDay'] as const) {
    if (!isDay(terms[field])) throw badField(field, 'there is no such day', requestHints.day.en);
  }
  const { from, to } = periodOf([terms.firstDay, terms.lastDay], zone);
  if (to < Math.max(from, nowWallMs)) throw badField('lastDay', 'it is too early', sharingHints.lastDay.en);
  if (terms.data.includes('recordings') && partner.openPgpKey === '')
    throw badField('data', 'the partner has no OpenPGP key', sharingHints.needsOpenPgp.en);
}

/** @throws PANEL_BAD_REQUEST if the policies do not match the schema. */
async function checkPolicies(policies: Policies): Promise<void> {
  const problem = (await loadSharingPolicy()).findProblem(policies);
  if (problem !== undefined)
    throw badField('condition', problem, fillHint(sharingHints.cedarProblem, { problem }));
}

/**
 * Returns the text of a new agreement. It cannot be changed afterwards.
 * @throws PANEL_BAD_REQUEST with the field that is wrong.
 */
export async function draftDocument(
  { siteId, timeZone, clock, credentials }: Signer,
  { agreementId, title }: Pick<AgreementDocument, 'agreementId' | 'title'>,
  partner: Partner,
  terms: Terms,
): Promise<string> {
  const { partnerId, name } = partner;
  checkTerms(partner, terms, timeZone, clock.wallMs());
  const policies = buildPolicies(partnerId, terms, timeZone);
  await checkPolicies(policies);
  const caFingerprint = new X509Certificate((await credentials()).ca).fingerprint256;
  const document: AgreementDocument = {
    type: DOCUMENT_TYPE,
    agreementId,
    title,
    hospital: { siteId, caFingerprint, timeZone },
    partner: { partnerId, name, keys: keysOf(partner) },
    terms,
    policies,
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

export async function signForHospital(
  { clock, credentials }: Signer,
  text: string,
  people: Pick<HospitalSignature['statement'], 'requestedBy' | 'approvedBy'>,
): Promise<HospitalSignature> {
  const statement = { documentSha256: sha256Of(text), ...people, wallMs: nowOf(clock) };
  return { statement, signature: signValue(await credentials(), PURPOSE, statement) };
}

export async function draftAgreement(context: SealedContext, input: AgreementInput) {
  const { seals, clock, nextId } = context;
  const { partnerId, title, ...terms } = input;
  const agreementId = nextId();
  const partner = await getPartner(context, partnerId);
  const trimmed = { ...terms, condition: terms.condition.trim() };
  const text = await draftDocument(context, { agreementId, title }, partner, trimmed);
  const nowWallMs = nowOf(clock);
  await seals.add('sharing_agreements', {
    agreement_id: agreementId,
    partner_id: partnerId,
    document: text,
    partner_signature: null,
    hospital_signature: null,
    created_wall_ms: nowWallMs,
    changed_wall_ms: nowWallMs,
    revoked_wall_ms: null,
  });
  return { agreementId, text };
}

/** Each of these columns is written once. */
function changeAgreement(
  { seals, clock }: SealedContext,
  agreementId: string,
  column: 'partner_signature' | 'hospital_signature' | 'revoked_wall_ms',
  value: string | number,
): Promise<void> {
  const columns = { [column]: value, changed_wall_ms: nowOf(clock) };
  return seals.setOnce('sharing_agreements', { agreement_id: agreementId }, columns);
}

export async function isUnsigned(context: SealedContext, id: string): Promise<boolean> {
  return (await findAgreement(context, id))?.hospitalSignature === null;
}

/** The hospital signs only as the result of a two-person approval. */
export async function signApproved(
  context: SealedContext,
  id: string,
  requesterId: string,
  approverId: string,
): Promise<void> {
  const { accounts, audit } = context;
  const { text, document } = await getOpenAgreement(context, id);
  await checkPolicies(document.policies);
  const people = { requestedBy: accounts.nameOf(requesterId), approvedBy: accounts.nameOf(approverId) };
  const signed = await signForHospital(context, text, people);
  await changeAgreement(context, id, 'hospital_signature', JSON.stringify(signed));
  const detail = { requestedBy: people.requestedBy, documentDigest: signed.statement.documentSha256 };
  audit(approverId, 'agreementSigned', id, 'done', detail);
}

/** Adds the partner's signature, which is base64. */
export async function countersign(context: SealedContext, id: string, signature: string): Promise<Agreement> {
  const agreement = await getOpenAgreement(context, id);
  if (!isSignedBy(agreement.partner.signingKey, agreement.text, signature))
    throw badField('signature', 'it does not match the agreement', sharingHints.signature.en);
  await changeAgreement(context, id, 'partner_signature', signature);
  return agreement;
}

export async function revokeAgreement(context: SealedContext, id: string): Promise<void> {
  await getAgreement(context, id);
  await changeAgreement(context, id, 'revoked_wall_ms', nowOf(context.clock));
}

/**
 * Returns the partner as it is after a change or, without `input`, after its removal. It must keep the keys that an open
 * agreement names: otherwise one person could redirect the data that two have approved.
 * @throws PANEL_NOT_FOUND, PANEL_BAD_REQUEST, SHARING_PARTNER_IN_USE
 */
export async function revisePartner(
  context: SealedContext,
  id: string,
  input?: PartnerInput,
): Promise<Partner> {
  const before = await getPartner(context, id);
  const partner = input
    ? await parsePartner(id, input, context.clock.wallMs())
    : { ...before, isRemoved: true };
  const keepsKeys = !partner.isRemoved && JSON.stringify(keysOf(partner)) === JSON.stringify(keysOf(before));
  if (!keepsKeys && (await findAgreementsOf(context, id)).some(({ state }) => !hasEnded(state)))
    throw sharingErrors.SHARING_PARTNER_IN_USE();
  return partner;
}

export function viewAgreement(agreement: Agreement): AgreementView {
  const { agreementId, partner, text, document, state, partnerSignature, hospitalSignature } = agreement;
  return {
    agreementId,
    title: document.title,
    partnerId: partner.partnerId,
    partnerName: document.partner.name,
    state,
    terms: document.terms,
    policy: policyTextOf(document.policies),
    documentSha256: sha256Of(text),
    isSignedByPartner: partnerSignature !== null,
    signedByHospital: hospitalSignature?.statement ?? null,
  };
}
