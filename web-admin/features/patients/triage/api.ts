/** API contract for the clinical review of triage. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { triageHints } from '#appliance/business/patients/triage/model/hints.js';
import {
  NewExample,
  TriageApproval,
  TriageCase,
  TriageDraft,
} from '#appliance/business/patients/triage/schemas.js';
import { Done, IdParams, VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';

export const TRIAGE_API = {
  'GET /api/triage/approval': {
    summary: 'Tell whether a clinician has approved the emergency rules in force',
    access: VIEWERS,
    response: TriageApproval,
  },
  'GET /api/triage/model': {
    summary: "Get the state of this node's triage model",
    access: VIEWERS,
    response: Type.Object({ state: Type.Enum(['notInstalled', 'loading', 'ready', 'failed']) }),
  },
  'GET /api/triage/cases': {
    summary: "List the open misses and false alarms of the account's departments; audited",
    access: ['clinician'],
    response: Type.Array(TriageCase),
  },
  'DELETE /api/triage/cases/:id': {
    summary: "Close a case and erase the patient's words; audited",
    access: ['clinician'],
    params: IdParams,
    response: Done,
  },
  'GET /api/triage/draft': {
    summary: 'Get the emergency phrases and the examples, as approved and as they are now',
    access: ['clinician'],
    response: frozen(TriageDraft),
  },
  'POST /api/triage/examples': {
    summary: 'Add an example to the draft, or relabel it; audited',
    access: ['clinician'],
    body: NewExample,
    response: Type.Object({ id: Type.String() }),
  },
  'DELETE /api/triage/examples/:id': {
    summary: 'Remove an example from the draft; audited',
    access: ['clinician'],
    params: IdParams,
    response: Done,
  },
  'POST /api/triage/versions': {
    summary: 'Approve the draft and put it in force; audited',
    access: ['clinician'],
    body: Type.Object({ digest: text(64, triageHints.draftChanged.en) }, strict),
    response: Type.Object({ version: Type.Integer() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof TRIAGE_API> {}
}
