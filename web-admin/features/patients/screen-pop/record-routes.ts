/** Routes that request access to a patient's reports and medical record, and open them. */
import type { Actor } from '#appliance/business/base/model/actor.js';
import { screenPopErrors, type CallPatients } from '#appliance/business/patients/screen-pop/index.js';
import type { PatientCard } from '#cluster/contracts/business.js';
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
  const { identity, commands } = parts;
  const getCard = async (
    account: AccountRecord,
    { callId, patientRef }: PatientParams,
  ): Promise<PatientCard> => patients.get(await getAnsweredCall(parts, account, callId), patientRef);
  /**
   * Checks the grant and audits the view before anything is returned.
   * @throws PATIENT_NOT_SERVED, PATIENT_NO_GRANT
   */
  const open = async (
    account: AccountRecord,
    params: PatientParams,
    action: 'patientReportOpened' | 'patientRecordOpened',
    more: Readonly<Record<string, string>> = {},
  ): Promise<PatientCard> => {
    const card = await getCard(account, params);
    const { state, grantId } = accessOf(parts, account, card.ref);
    const detail = { patient: card.ref, grantId, ...more };
    identity.audit(
      account.accountId,
      action,
      params.callId,
      state === 'granted' ? 'done' : 'refused',
      detail,
    );
    if (state !== 'granted') throw screenPopErrors.PATIENT_NO_GRANT();
    return card;
  };
  routes.add(
    'POST /api/calls/:callId/patients/:patientRef/access',
    async ({ params, body, session: { account } }) => {
      const { ref } = await getCard(account, params);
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
      const card = await open(session.account, params, 'patientReportOpened', { reportRef });
      return {
        text: '',
        ...(await commands.ask('business', 'readReport', { patientRef: card.ref, ref: reportRef })),
      };
    },
  );
  routes.add('GET /api/calls/:callId/patients/:patientRef/record', async ({ params, session }) => {
    const { medication } = await open(session.account, params, 'patientRecordOpened');
    return { medication: medication.map((one) => ({ instructions: '', ...one })) };
  });
}
