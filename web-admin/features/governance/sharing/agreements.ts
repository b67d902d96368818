/** Agreements: their documents, both parties' signatures, and the state that follows from them. */
import { X509Certificate } from 'node:crypto';
import { isDay, periodOf } from '#cluster/base/calendar.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { findSigner, signValue, type Signature } from '#cluster/pki/signature.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import type { Row } from '#cluster/store/store-port.js';
import { isSignedBy } from '#ops/witness/partner-signature.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { FIXES, type SharingFact } from './api.js';
import { sharingErrors } from './errors.js';
import { buildPolicies, hasEnded, type AgreementState, type Policies, type Terms } from './model/terms.js';
import { findWitnessed, keysOf, partnerOf, type Partner, type PartnerKeys } from './partners.js';
import { loadSharingPolicy } from './policy.js';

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
export function agreementOf(row: Row, ca: string, nowWallMs: number): Agreement {
  const { partner_signature: theirs, hospital_signature: ours } = row;
  const text = String(row['document']);
  const agreement = {
    agreementId: String(row['agreement_id']),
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
    ['revoked', row['revoked_wall_ms'] !== null || agreement.partner.isRemoved],
    ['expired', nowWallMs > to],
    ['invalid', intact.get(key) !== true],
    ['unsigned', theirs === null || ours === null],
    ['scheduled', nowWallMs < from],
  ];
  return { ...agreement, state: states.find(([, applies]) => applies)?.[0] ?? 'active' };
}

/** Returns the newest first. */
async function readAgreements(
  parts: RouteParts,
  level: 'weak' | 'latest',
  isWanted: (row: Row) => boolean,
): Promise<readonly Agreement[]> {
  const { seals, clock } = parts;
  const readBoth = () =>
    Promise.all([seals.read('sharing_agreements', level), seals.read('sharing_partners', level)]);
  const [agreements, partners] = await (level === 'weak' ? retryDuringElection(clock, readBoth) : readBoth());
  const rows = agreements
    .filter(isWanted)
    .toSorted((a, b) => Number(b['created_wall_ms']) - Number(a['created_wall_ms']))
    .flatMap((row) =>
      partners
        .filter((one) => one['partner_id'] === row['partner_id'])
        .map((partner) => ({ ...row, ...partner })),
    );
  if (rows.length === 0) return [];
  const { ca } = await parts.credentials();
  return rows.map((row) => agreementOf(row, ca, parts.clock.wallMs()));
}

/** Works without a leader. */
export async function listAgreements(parts: RouteParts): Promise<readonly Agreement[]> {
  return readAgreements(parts, 'latest', () => true);
}

export async function readSharingFacts(parts: RouteParts): Promise<readonly SharingFact[]> {
  const agreements = (await listAgreements(parts)).filter(
    ({ state }) => state === 'active' || state === 'invalid',
  );
  return Promise.all(
    agreements.map(async ({ partner, state }) => ({
      partnerName: partner.name,
      isValid: state === 'active',
      witnessedWallMs: Math.max(0, ...(await findWitnessed(parts, partner)).map(({ wallMs }) => wallMs)),
    })),
  );
}

/** Reads from the leader, so that a revocation applies at once on every node. */
export async function findAgreement(parts: RouteParts, agreementId: string): Promise<Agreement | undefined> {
  return (await readAgreements(parts, 'weak', (row) => row['agreement_id'] === agreementId))[0];
}

export async function findAgreementsOf(parts: RouteParts, partnerId: string): Promise<readonly Agreement[]> {
  return readAgreements(parts, 'weak', (row) => row['partner_id'] === partnerId);
}

/** @throws PANEL_NOT_FOUND */
export async function getAgreement(parts: RouteParts, id: string): Promise<Agreement> {
  const agreement = await findAgreement(parts, id);
  if (agreement === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agreement', id });
  return agreement;
}

/** @throws PANEL_NOT_FOUND, SHARING_AGREEMENT_ENDED */
export async function getOpenAgreement(parts: RouteParts, id: string): Promise<Agreement> {
  const agreement = await getAgreement(parts, id);
  if (hasEnded(agreement.state)) throw sharingErrors.SHARING_AGREEMENT_ENDED({ state: agreement.state });
  return agreement;
}

/** Returns the document together with its signatures, which either party can keep as evidence. */
export function signedCopyOf({ agreementId, state, text, partnerSignature, hospitalSignature }: Agreement) {
  return { agreementId, state, document: text, partnerSignature, hospitalSignature };
}

function checkTerms(partner: Partner, terms: Terms, zone: string, nowWallMs: number): void {
  for (const field of ['firstDay', 'lastDay'] as const) {
    if (!isDay(terms[field])) throw badField(field, 'there is no such day', FIXES.day);
  }
  const { from, to } = periodOf([terms.firstDay, terms.lastDay], zone);
  if (to < Math.max(from, nowWallMs)) throw badField('lastDay', 'it is too early', FIXES.lastDay);
  if (terms.data.includes('recordings') && partner.openPgpKey === '')
    throw badField('data', 'the partner has no OpenPGP key', FIXES.needsOpenPgp);
}

/** @throws PANEL_BAD_REQUEST if the policies do not match the schema. */
async function checkPolicies(policies: Policies): Promise<void> {
  const problem = (await loadSharingPolicy()).findProblem(policies);
  if (problem !== undefined)
    throw badField(
      'condition',
      problem,
      FIXES.policy.replace('*', () => problem),
    );
}

/**
 * Returns the text of a new agreement. It cannot be changed afterwards.
 * @throws PANEL_BAD_REQUEST with the field that is wrong.
 */
export async function draftDocument(
  {
    settings,
    clock,
    credentials,
  }: Pick<RouteParts, 'clock' | 'credentials'> & {
    readonly settings: Pick<RouteParts['settings'], 'siteId' | 'zone'>;
  },
  { agreementId, title }: Pick<AgreementDocument, 'agreementId' | 'title'>,
  partner: Partner,
  terms: Terms,
): Promise<string> {
  const { partnerId, name } = partner;
  checkTerms(partner, terms, settings.zone, clock.wallMs());
  const policies = buildPolicies(partnerId, terms, settings.zone);
  await checkPolicies(policies);
  const caFingerprint = new X509Certificate((await credentials()).ca).fingerprint256;
  const document: AgreementDocument = {
    type: DOCUMENT_TYPE,
    agreementId,
    title,
    hospital: { siteId: settings.siteId, caFingerprint, timeZone: settings.zone },
    partner: { partnerId, name, keys: keysOf(partner) },
    terms,
    policies,
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

export async function signForHospital(
  { clock, credentials }: Pick<RouteParts, 'clock' | 'credentials'>,
  text: string,
  people: Pick<HospitalSignature['statement'], 'requestedBy' | 'approvedBy'>,
): Promise<HospitalSignature> {
  const statement = { documentSha256: sha256Of(text), ...people, wallMs: Math.floor(clock.wallMs()) };
  return { statement, signature: signValue(await credentials(), PURPOSE, statement) };
}

export async function addAgreement(
  { seals, clock }: RouteParts,
  agreementId: string,
  partnerId: string,
  text: string,
): Promise<void> {
  const nowWallMs = Math.floor(clock.wallMs());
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
}

/** Each of these columns is written once. */
export function changeAgreement(
  { seals, clock }: RouteParts,
  agreementId: string,
  column: 'partner_signature' | 'hospital_signature' | 'revoked_wall_ms',
  value: string | number,
): Promise<void> {
  const columns = { [column]: value, changed_wall_ms: Math.floor(clock.wallMs()) };
  return seals.setOnce('sharing_agreements', { agreement_id: agreementId }, columns);
}

export async function isUnsigned(parts: RouteParts, id: string): Promise<boolean> {
  return (await findAgreement(parts, id))?.hospitalSignature === null;
}

/** The hospital signs only as the result of a two-person approval. */
export async function signApproved(
  parts: RouteParts,
  id: string,
  requesterId: string,
  approverId: string,
): Promise<void> {
  const { identity } = parts;
  const { text, document } = await getOpenAgreement(parts, id);
  await checkPolicies(document.policies);
  const { cache } = identity.options;
  const people = { requestedBy: cache.nameOf(requesterId), approvedBy: cache.nameOf(approverId) };
  const signed = await signForHospital(parts, text, people);
  await changeAgreement(parts, id, 'hospital_signature', JSON.stringify(signed));
  const detail = { requestedBy: people.requestedBy, documentDigest: signed.statement.documentSha256 };
  identity.audit(approverId, 'agreementSigned', id, 'done', detail);
}
