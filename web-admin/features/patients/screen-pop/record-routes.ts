/** Routes that request access to a patient's reports and medical record, and open them. */
import type { Actor } from '#appliance/business/base/model/actor.js';
import { admit, type CallPatients } from '#appliance/business/patients/access/index.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { KINDS } from '../../recording/recordings/model/access-request.js';
import { getAnsweredCall } from './call-access.js';
import { decideAccess, GRANT_MS, RECORD_REQUEST_KIND, type RecordAccess } from './model/record-grants.js';
import { RECORD_APPROVALS } from './model/approvals.js';

interface PatientParams {
  readonly callId: string;
  readonly patientRef: string;
}

export function accessOf({ identity, clock }: RouteParts, account: Actor, patientRef: string): RecordAccess {
  return decideAccess(identity.options.cache.approvals, account.accountId, patientRef, clock.wallMs());
}

/** A break-glass access is a request that its requester has approved. It raises an alarm until it has been reviewed. */
function planRequest(
  { identity, clock }: RouteParts,
  { accountId }: AccountRecord,
  { callId, patientRef }: PatientParams,
  { purpose, breakGlass = false }: { readonly purpose: string; readonly breakGlass?: boolean },
): ApprovalRecord {
  const nowWallMs = Math.floor(clock.wallMs());
  return {
    approvalId: identity.options.nextId(),
    revision: 1,
    kind: breakGlass ? KINDS.recordBreakGlass : RECORD_REQUEST_KIND,
    summary: RECORD_APPROVALS[RECORD_REQUEST_KIND].summary(callId),
    reason: purpose,
    details: { call: callId, patient: patientRef },
    requestedBy: accountId,
    requestedWallMs: nowWallMs,
    expiresWallMs: nowWallMs + GRANT_MS,
    state: breakGlass ? 'approved' : 'pending',
    decidedBy: breakGlass ? accountId : null,
    decidedWallMs: breakGlass ? nowWallMs : null,
    decisionNote: null,
  };
}

export function addRecordRoutes(routes: RouteRegistry, parts: RouteParts, patients: CallPatients): void {
  const { identity, context } = parts;
  const serve = async (account: AccountRecord, { callId, patientRef }: PatientParams) =>
    patients.get(await getAnsweredCall(parts, account, callId), patientRef);
  /** @throws PATIENT_NOT_SERVED, PATIENT_NO_GRANT */
  const open = async <Purpose extends 'openReport' | 'openRecord'>(
    account: AccountRecord,
    params: PatientParams,
    purpose: Purpose,
    more: Readonly<Record<string, string>> = {},
  ) => {
    const served = await serve(account, params);
    const { state, grantId } = accessOf(parts, account, served.card.ref);
    const proof = { ...served, isGranted: state === 'granted' };
    return {
      patientRef: served.card.ref,
      business: admit(context, purpose, proof, { detail: { grantId, ...more } }),
    };
  };
  routes.add(
    'POST /api/calls/:callId/patients/:patientRef/access',
    async ({ params, body, session: { account } }) => {
      const { ref } = (await serve(account, params)).card;
      const current = accessOf(parts, account, ref);
      if (current.state === 'granted' || (current.state === 'pending' && body.breakGlass !== true))
        return current;
      const record = planRequest(parts, account, { ...params, patientRef: ref }, body);
      identity.options.cache.merge({ approvals: [record] });
      identity.options.journal.approval(record);
      const action = body.breakGlass === true ? 'breakGlassUsed' : 'patientAccessRequested';
      const detail = { patient: ref, grantId: record.approvalId, reason: body.purpose };
      identity.audit(account.accountId, action, params.callId, 'done', detail);
      return accessOf(parts, account, ref);
    },
  );
  routes.add(
    'GET /api/calls/:callId/patients/:patientRef/reports/:reportRef',
    async ({ params, session }) => {
      const { reportRef } = params;
      const { business, patientRef } = await open(session.account, params, 'openReport', { reportRef });
      return { text: '', ...(await business('readReport', { patientRef, ref: reportRef })) };
    },
  );
  routes.add('GET /api/calls/:callId/patients/:patientRef/record', async ({ params, session }) => {
    const { business, patientRef } = await open(session.account, params, 'openRecord');
    const { medication } = await business('patientCard', { patientRef, refresh: false });
    return { medication: medication.map((one) => ({ instructions: '', ...one })) };
  });
}
