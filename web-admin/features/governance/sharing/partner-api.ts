/** The operations of the partner API (docs/integrator/partner-api.md). */
import {
  actorOf,
  decideAccess,
  findAgreementsOf,
  sharingErrors,
  signedCopyOf,
  type AllowedRequest,
  type DataRequest,
  type Partner,
} from '#appliance/business/governance/sharing/index.js';
import { admit } from '#appliance/business/patients/access/index.js';
import { findJson } from '#cluster/base/json.js';
import { findInvalidParam, integer, object, text } from '#cluster/base/params.js';
import { isSignedBy, witnessTextOf, type WitnessedHead } from '#cluster/pki/partner-signature.js';
import { servingNodesOf } from '#web-admin/site-state/model/serving-site.js';
import { streamSharedRecording } from '../../recording/recordings/playback/shared-recording.js';
import type { SharingAction } from '#appliance/business/governance/sharing/model/terms.js';
import { sharingContextOf } from './context.js';
import type { Parts } from './feature.js';
import { findConsentRecordings, type ConsentRecording } from './recordings.js';
import * as fhir from './fhir.js';

export interface PartnerRequest {
  readonly partner: Partner;
  readonly method: string;
  readonly url: URL;
  readonly purpose: string;
  readonly address: string;
  readonly body: string;
}

export type PartnerResponse = { readonly receipt?: string } & (
  | { readonly json: object }
  | { readonly resource: fhir.Resource }
  | { readonly recording: AsyncGenerator<Uint8Array> }
);

/** The most that a patient card has of each kind. */
const ITEMS_MAX = 20;
const ID = /^[A-Za-z0-9.-]{1,64}$/;
const SEARCH_ACTIONS: Readonly<Record<(typeof fhir.SEARCHABLE)[number], SharingAction>> = {
  Appointment: 'readAppointments',
  DiagnosticReport: 'readReports',
  MedicationStatement: 'readMedication',
  DocumentReference: 'listRecordings',
};
const COSIGNATURE = object({ logId: text(64), size: integer(1), rootHash: text(64), signature: text(1400) });

const badRequest = (field: string, fix: string): Error => sharingErrors.PARTNER_BAD_REQUEST({ field, fix });

/** An ignored search parameter would return more than the client has asked for, so it is an error. */
function parsePatient({ searchParams }: URL, type: string, id: string | undefined): DataRequest['patient'] {
  const own = type === 'Patient' ? 'identifier' : 'patient';
  const isRead = type === 'Patient' && id !== undefined;
  const names = [...searchParams.keys()].filter((name) => name !== '_format');
  const [name = own] = names;
  const value = isRead ? id : (searchParams.get(name) ?? '');
  const isWellFormed = names.length === (isRead ? 0 : 1);
  if (isWellFormed && !isRead && name === (type === 'Patient' ? own : 'patient.identifier')) {
    const identifier = value.slice(value.indexOf('|') + 1).trim();
    if (identifier.length > 0 && identifier.length <= 64) return { identifier };
  } else if (isWellFormed && (isRead || (name === 'patient' && name === own))) {
    const logicalId = value.replace(/^Patient\//, '');
    if (ID.test(logicalId)) return { ref: fhir.refOf(logicalId) };
  }
  const fix =
    type === 'Patient'
      ? 'Use Patient/<id>, or Patient?identifier=<patient ID or ID number>, with no other parameter.'
      : 'Use either patient=<id> or patient.identifier=<patient ID or ID number>, with no other parameter.';
  throw badRequest(`the parameter "${own}"`, fix);
}

async function search(
  parts: Parts,
  action: SharingAction,
  { agreement, card: indexed, recordings }: AllowedRequest<ConsentRecording>,
  urls: { readonly base: string; readonly self: string },
): Promise<fhir.Resource> {
  if (action === 'readPatient') return fhir.buildBundle(urls, [fhir.buildPatient(indexed)], []);
  if (action === 'listRecordings') {
    const found = recordings.map(({ recording }) => fhir.buildRecording(urls.base, indexed, recording));
    return fhir.buildBundle(urls, found, []);
  }
  const patientRef = indexed.ref;
  const actor = { accountId: actorOf(agreement.partner) };
  const business = admit(parts.context, 'share', { actor, card: indexed });
  const card = await business('patientCard', { patientRef, refresh: true });
  const resources = [
    ...(action === 'readAppointments'
      ? card.appointments.map((one) => fhir.buildAppointment(card, one))
      : []),
    ...(action === 'readMedication' ? card.medication.map((one) => fhir.buildMedication(card, one)) : []),
  ];
  for (const { ref } of action === 'readReports' ? card.reports : [])
    resources.push(fhir.buildReport(card, await business('readReport', { patientRef, ref })));
  return fhir.buildBundle(urls, resources, [
    ...(card.isStale ? ['The hospital system did not answer, so the data may be out of date.'] : []),
    ...(resources.length >= ITEMS_MAX ? [`Only the latest ${String(ITEMS_MAX)} are included.`] : []),
  ]);
}

function download(
  parts: Parts,
  { agreement, recordings: [found] }: AllowedRequest<ConsentRecording>,
): AsyncGenerator<Uint8Array> {
  if (found?.grantId === undefined) throw sharingErrors.PARTNER_NOT_FOUND();
  const { partner, document } = agreement;
  const recipient = {
    name: partner.name,
    key: partner.openPgpKey,
    fingerprint: document.partner.keys.openPgp,
  };
  return streamSharedRecording(parts, { recording: found.recording, grantId: found.grantId, recipient });
}

function findAction(type: string, id: string | undefined): SharingAction | undefined {
  if (type === 'Patient') return 'readPatient';
  if (id !== undefined) return type === 'Binary' && ID.test(id) ? 'downloadRecording' : undefined;
  const searched = fhir.SEARCHABLE.find((one) => one === type);
  return searched && SEARCH_ACTIONS[searched];
}

async function serveFhir(
  parts: Parts,
  request: PartnerRequest,
  path: readonly string[],
): Promise<PartnerResponse> {
  const { partner, url, purpose, address } = request;
  const [agreementId = '', type = '', id] = path;
  const base = `${url.origin}/fhir/${agreementId}`;
  if (type === 'metadata') return { resource: fhir.buildCapabilities(base, parts.clock.wallMs()) };
  const action = findAction(type, id);
  if (action === undefined || path.length > 3) throw sharingErrors.PARTNER_NOT_FOUND();
  const patient = parsePatient(url, type, id);
  // The other site's replica may lack a withdrawal.
  const { nodes, node } = parts.live.siteSnapshot();
  if (!servingNodesOf(nodes).some(({ nodeId, isFenced }) => nodeId === node && !isFenced))
    throw sharingErrors.PARTNER_UNAVAILABLE();
  const call = action === 'downloadRecording' && id !== undefined ? { callId: id } : {};
  const asked = { partner, agreementId, action, purpose, address, patient, ...call };
  const allowed = await decideAccess(sharingContextOf(parts), asked, (consentId, card) =>
    findConsentRecordings(parts, consentId, card),
  );
  const { receipt } = allowed;
  if (action === 'downloadRecording') return { receipt, recording: download(parts, allowed) };
  if (id !== undefined) return { receipt, resource: fhir.buildPatient(allowed.card) };
  return { receipt, resource: await search(parts, action, allowed, { base, self: url.href }) };
}

/** A partner can have only its own allowed requests proven, because other entries are not its business. */
async function proveLog({ auditLog }: Parts, { partner, url }: PartnerRequest): Promise<object> {
  const [fromSize = 0, index] = ['from', 'entry'].map((name) => {
    const value = url.searchParams.get(name);
    if (value !== null && !/^\d{1,15}$/.test(value))
      throw badRequest(`the parameter "${name}"`, 'Use a whole number.');
    return value === null ? undefined : Number(value);
  });
  const { signedHead, consistency, included } = await auditLog.proveLog(fromSize, index);
  const isOwn = included?.entry.actor === actorOf(partner) && included.entry.outcome === 'done';
  return { signedHead, consistency, ...(isOwn ? { included } : {}) };
}

/** The co-signature becomes an entry of the log, so the partner cannot deny later what it has seen. */
async function acceptCosignature(
  { auditLog, identity }: Parts,
  { partner, body }: PartnerRequest,
): Promise<object> {
  const given = findJson(body);
  if (findInvalidParam(COSIGNATURE, given) !== undefined)
    throw badRequest('the body', 'Send a JSON object with logId, size, rootHash and signature.');
  const { signature, ...head } = given as WitnessedHead & { readonly signature: string };
  if (!isSignedBy(partner.signingKey, witnessTextOf(head), signature))
    throw badRequest('the signature', 'Sign the head with the signing key that the hospital has registered.');
  const { logId, size, rootHash } = head;
  if (logId !== auditLog.getLogId() || (await auditLog.proveLog(size)).consistency?.fromRootHash !== rootHash)
    throw badRequest('the head', 'Send a head that this node has returned from GET /log.');
  const cosignature = Buffer.from(signature, 'base64').toString('base64');
  const detail = { name: partner.name, treeSize: String(size), rootHash, cosignature };
  await auditLog.appendProven(
    identity.newAuditEntry(actorOf(partner), 'logWitnessed', logId, 'done', detail),
    0,
  );
  return { done: true };
}

/** @throws PARTNER_..., or the error of a service that the request needs. */
export async function servePartner(parts: Parts, request: PartnerRequest): Promise<PartnerResponse> {
  const { partner, method, url } = request;
  const [, first, ...rest] = url.pathname.split('/');
  if (method === 'GET' && first === 'fhir') return serveFhir(parts, request, rest);
  switch (`${method} ${url.pathname}`) {
    case 'GET /agreements':
      return { json: (await findAgreementsOf(sharingContextOf(parts), partner.partnerId)).map(signedCopyOf) };
    case 'GET /log':
      return { json: await proveLog(parts, request) };
    case 'POST /log/cosignatures':
      return { json: await acceptCosignature(parts, request) };
    default:
      throw sharingErrors.PARTNER_NOT_FOUND();
  }
}
