/** Decides a partner's request for patient data, and writes the decision to the audit log before it takes effect. */
import { localTimeOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { admit } from '../../patients/access/index.js';
import type { SharingContext } from './context.js';
import { findAgreement, type Agreement } from './agreements.js';
import { findValidConsent, type Consent } from './consents.js';
import { sharingErrors } from './errors.js';
import { PURPOSES, type SharingAction } from './model/terms.js';
import { actorOf, type Partner } from './partners.js';
import { loadSharingPolicy, type PolicyDenial, type Question, type SharingPolicy } from './policy.js';

export interface DataRequest {
  readonly partner: Partner;
  readonly agreementId: string;
  readonly action: SharingAction;
  readonly purpose: string;
  readonly address: string;
  readonly patient: { readonly identifier: string } | { readonly ref: string };
  /** The recording to download. */
  readonly callId?: string;
}

interface GrantedRecording {
  readonly recording: { readonly callId: string };
  /** The grant under which the partner can download the recording now. */
  readonly grantId: string | undefined;
}

export interface AllowedRequest<Found> {
  readonly agreement: Agreement;
  readonly card: PatientCard;
  /** The recordings that the request may list or download. */
  readonly recordings: readonly Found[];
  /** The position of the decision in the audit log, as `<log ID>/<index>`. */
  readonly receipt: string;
}

type Denial = PolicyDenial | 'agreement' | 'unsigned' | 'revoked';

const ADVICE: Readonly<Record<Denial, string>> = {
  agreement: 'You have no agreement with this ID. GET /agreements lists yours.',
  unsigned: 'The agreement has not been signed by both parties.',
  revoked: 'The hospital has revoked the agreement.',
  invalid: "The agreement's signatures or policies are not valid. Contact the hospital.",
  data: 'The agreement does not cover this kind of data.',
  period: 'The agreement has expired or has not begun.',
  purpose: 'Send one of the purposes of the agreement in the header X-Purpose-Of-Use.',
  condition: "The request does not meet the agreement's additional condition.",
  consent: 'There is no such patient, or the patient has not consented or has withdrawn consent.',
  grant:
    "The recording has not been approved for you, or the approval has ended. Ask the hospital's compliance officer.",
};

/** Returns undefined if the request is allowed. */
export function findDenial(
  policy: SharingPolicy,
  agreement: Agreement | undefined,
  question: Question,
): Denial | undefined {
  if (agreement?.partner.partnerId !== question.partnerId) return 'agreement';
  const { state, document } = agreement;
  if (state === 'expired') return 'period';
  if (state !== 'active' && state !== 'scheduled') return state;
  return policy.findDenial(document.policies, question);
}

async function findCards(
  context: SharingContext,
  { patient, partner }: DataRequest,
): Promise<readonly PatientCard[]> {
  const business = admit(context, 'share', { actor: { accountId: actorOf(partner) } });
  if ('identifier' in patient) return (await business('patientCards', { ...patient, refresh: false })).cards;
  try {
    return [await business('patientCard', { patientRef: patient.ref, refresh: false })];
  } catch (error) {
    if (isOperatingError(error, 'HIS_NOT_FOUND')) return [];
    throw error;
  }
}

async function findSubject(
  context: SharingContext,
  request: DataRequest,
): Promise<{ readonly card: PatientCard | undefined; readonly consent: Consent | undefined }> {
  const cards = await findCards(context, request);
  for (const card of cards) {
    const consent = await findValidConsent(context, request.agreementId, card);
    if (consent !== undefined) return { card, consent };
  }
  return { card: cards[0], consent: undefined };
}

/** @throws PARTNER_DENIED; or the error of the store, the patient index or the audit log, without a decision. */
export async function decideAccess<Found extends GrantedRecording>(
  context: SharingContext,
  request: DataRequest,
  findRecordings: (consentId: string, card: PatientCard) => Promise<readonly Found[]>,
): Promise<AllowedRequest<Found>> {
  const { auditLog, newAuditEntry, clock, timeZone } = context;
  const { partner, action, address, callId } = request;
  const policy = await loadSharingPolicy();
  const { card, consent } = await findSubject(context, request);
  const isForRecordings = action === 'listRecordings' || action === 'downloadRecording';
  const found = isForRecordings && card && consent ? await findRecordings(consent.consentId, card) : [];
  const recordings = found.filter(
    (one) => one.grantId !== undefined && (callId === undefined || callId === one.recording.callId),
  );
  const agreement = await findAgreement(context, request.agreementId);
  // The log cannot be edited, so it takes no free text from a partner, which might be patient data.
  const purpose = PURPOSES.find((code) => code === request.purpose) ?? 'other';
  const nowWallMs = nowOf(clock);
  const denial = findDenial(policy, agreement, {
    partnerId: partner.partnerId,
    action,
    purpose,
    nowWallMs,
    hour: Math.floor(localTimeOf(nowWallMs, timeZone).minutes / 60),
    address,
    consentMethod: consent?.method,
    hasRecordingGrant: recordings.length > 0,
  });
  const own = denial === 'agreement' ? undefined : agreement;
  const grantId = callId === undefined ? undefined : recordings[0]?.grantId;
  const detail = {
    name: partner.name,
    sharedData: action,
    purposeOfUse: purpose,
    from: address,
    ...(own === undefined ? {} : { documentDigest: sha256Of(own.text) }),
    ...(card === undefined ? {} : { patient: card.ref }),
    ...(consent === undefined ? {} : { sharingConsent: consent.consentId }),
    ...(callId === undefined || grantId === undefined ? {} : { grantId, sharedCall: callId }),
    ...(denial === undefined ? {} : { sharingDenial: denial }),
  };
  const [name, outcome] =
    denial === undefined ? (['sharingAllowed', 'done'] as const) : (['sharingDenied', 'refused'] as const);
  const entry = newAuditEntry(actorOf(partner), name, own?.agreementId ?? '', outcome, detail);
  const { index, signedHead } = await auditLog.appendProven(entry, 0);
  const receipt = `${signedHead.head.logId}/${String(index)}`;
  if (denial === undefined && own !== undefined && card !== undefined)
    return { agreement: own, card, recordings, receipt };
  const reason = denial ?? 'consent';
  // The entry of a denial names the patient, if there is one, so the partner gets no receipt for it.
  throw sharingErrors.PARTNER_DENIED({ reason, advice: ADVICE[reason] });
}
