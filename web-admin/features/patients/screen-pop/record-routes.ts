/** Routes that request access to a patient's reports and medical record, and open them. */
import Type from 'typebox';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, strict } from '#appliance/business/base/schemas.js';
import { admit, type CallPatients } from '#appliance/business/patients/access/index.js';
import type { ServedPatient } from '#appliance/business/patients/access/model/purposes.js';
import { COVERAGES } from '#appliance/business/patients/access/model/standing-grants.js';
import { dateTimeText } from '#cluster/base/calendar.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { saveApproval } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import { auditRefusal } from '../../recording/keys/audit-refusal.js';
import { breakGlassMonitorOf } from '../../recording/recordings/break-glass-monitor.js';
import { KINDS } from '../../recording/recordings/model/access-request.js';
import { getAnsweredCall } from './call-access.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { RECORD_APPROVALS } from './model/approvals.js';
import {
  decideAccess,
  GRANT_MS,
  PURPOSES,
  RECORD_REQUEST_KIND,
  type RecordAccess,
} from './model/record-grants.js';
import { AccessView, date, patientParams, reference, report } from './schemas.js';
import { readCoverage } from './standing-grants.js';

interface PatientParams {
  readonly callId: string;
  readonly patientRef: string;
}

export function accessOf({ identity, clock }: Parts, account: Actor, patientRef: string): RecordAccess {
  return decideAccess(identity.options.cache.approvals, account.accountId, patientRef, clock.wallMs());
}

/** A break-glass access is a request that its requester has approved. It raises an alarm until it has been reviewed. */
function planRequest(
  { identity, clock, settings }: Parts,
  { accountId }: AccountRecord,
  { call: { callId, openedWallMs }, card }: ServedPatient,
  { purpose, breakGlass = false }: { readonly purpose: string; readonly breakGlass?: boolean },
): ApprovalRecord {
  const nowWallMs = Math.floor(clock.wallMs());
  return {
    approvalId: identity.options.nextId(),
    revision: 1,
    kind: breakGlass ? KINDS.recordBreakGlass : RECORD_REQUEST_KIND,
    summary: RECORD_APPROVALS[RECORD_REQUEST_KIND].summary(callId),
    reason: purpose,
    // Not every approver may see patients, so the call is named by its start.
    details: { call: callId, patient: card.ref, name: dateTimeText(openedWallMs, settings.zone) },
    requestedBy: accountId,
    requestedWallMs: nowWallMs,
    expiresWallMs: nowWallMs + GRANT_MS,
    state: breakGlass ? 'approved' : 'pending',
    decidedBy: breakGlass ? accountId : null,
    decidedWallMs: breakGlass ? nowWallMs : null,
    decisionNote: null,
  };
}

async function getServedPatient(
  parts: Parts,
  patients: CallPatients,
  account: AccountRecord,
  { callId, patientRef }: PatientParams,
) {
  return patients.get(await getAnsweredCall(parts, account, callId), patientRef);
}

/** @throws PATIENT_NOT_SERVED, PATIENT_NO_GRANT */
async function openWithGrant<Purpose extends 'openReport' | 'openRecord'>(
  parts: Parts,
  patients: CallPatients,
  account: AccountRecord,
  params: PatientParams,
  purpose: Purpose,
  more: Readonly<Record<string, string>> = {},
) {
  const { context } = parts;
  const served = await getServedPatient(parts, patients, account, params);
  const requested = accessOf(parts, account, served.card.ref);
  const standing = requested.state === 'granted' ? undefined : await readCoverage(parts, account, served);
  const isCovered = standing?.coverage === 'covered';
  const { grantId } = isCovered ? standing : requested;
  const proof = { ...served, isGranted: isCovered || requested.state === 'granted' };
  return {
    patientRef: served.card.ref,
    business: admit(context, purpose, proof, { detail: { grantId, ...more } }),
  };
}

const route = routeWith<Parts, { readonly patients: CallPatients }>();

export const recordRoutes = {
  'GET /api/calls/:callId/patients/:patientRef/coverage': route({
    summary:
      "Tell whether a standing grant opens the patient's reports and medical record now, or what is missing",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    response: Type.Object({ coverage: Type.Enum([...COVERAGES]) }),
    async handle({ parts, patients, account, params }) {
      const served = await getServedPatient(parts, patients, account, params);
      return { coverage: (await readCoverage(parts, account, served)).coverage };
    },
  }),
  'POST /api/calls/:callId/patients/:patientRef/access': route({
    summary: "Request access to the patient's reports and medical record, or break glass",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    body: Type.Object(
      {
        purpose: Type.Enum([...PURPOSES], { description: hints.purpose.en }),
        breakGlass: Type.Optional(flag),
      },
      strict,
    ),
    response: AccessView,
    async handle({ parts, identity, patients, account, params, body, audit }) {
      const served = await getServedPatient(parts, patients, account, params);
      const { ref } = served.card;
      const monitor = body.breakGlass === true ? breakGlassMonitorOf(parts) : undefined;
      if (monitor !== undefined) admit(parts.context, 'breakGlass', served);
      await monitor?.load();
      const current = accessOf(parts, account, ref);
      if (current.state === 'granted' || (current.state === 'pending' && body.breakGlass !== true))
        return current;
      const record = planRequest(parts, account, served, body);
      const action = body.breakGlass === true ? 'breakGlassUsed' : 'patientAccessRequested';
      await auditRefusal(identity, { actor: account.accountId, action, subject: params.callId }, () => {
        monitor?.assertBelowLimit(account.accountId);
        saveApproval(identity, record);
      });
      const detail = { patient: ref, grantId: record.approvalId, reason: body.purpose };
      audit(action, params.callId, detail);
      return accessOf(parts, account, ref);
    },
  }),
  'GET /api/calls/:callId/patients/:patientRef/reports/:reportRef': route({
    summary: 'Open a report; requires a grant',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...patientParams.properties, reportRef: reference }, strict),
    response: Type.Object({ ...report, text: Type.String() }),
    async handle({ parts, patients, account, params }) {
      const { reportRef } = params;
      const { business, patientRef } = await openWithGrant(parts, patients, account, params, 'openReport', {
        reportRef,
      });
      return { text: '', ...(await business('readReport', { patientRef, ref: reportRef })) };
    },
  }),
  'GET /api/calls/:callId/patients/:patientRef/record': route({
    summary: 'Open the medical record, which lists the prescribed medication; requires a grant',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    response: Type.Object({
      medication: Type.Array(
        Type.Object({
          ref: Type.String(),
          name: Type.String(),
          instructions: Type.String(),
          status: Type.String({ description: 'active or stopped' }),
          date,
          wallMs: Type.Number(),
        }),
      ),
    }),
    async handle({ parts, patients, account, params }) {
      const { business, patientRef } = await openWithGrant(parts, patients, account, params, 'openRecord');
      const { medication } = await business('patientCard', { patientRef, refresh: false });
      return { medication: medication.map((one) => ({ instructions: '', ...one })) };
    },
  }),
};
