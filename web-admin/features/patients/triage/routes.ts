/** Routes for the clinical review of triage. Audit entries never contain a sentence. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import {
  approveDraft,
  closeCase,
  listCases,
  readApproval,
  readDraft,
  removeExample,
  saveExample,
} from '#appliance/business/patients/triage/index.js';
import { triageHints } from '#appliance/business/patients/triage/model/hints.js';
import {
  NewExample,
  TriageApproval,
  TriageCase,
  TriageDraft,
} from '#appliance/business/patients/triage/schemas.js';
import { IdParams, VIEWERS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';

const route = routeWith<Parts>();

export const routes = {
  'GET /api/triage/approval': route({
    summary: 'Tell whether a clinician has approved the emergency rules in force',
    access: VIEWERS,
    response: TriageApproval,
    handle: ({ context }) => readApproval(context),
  }),
  'GET /api/triage/model': route({
    summary: "Get the state of this node's triage model",
    access: VIEWERS,
    response: Type.Object({ state: Type.Enum(['notInstalled', 'loading', 'ready', 'failed']) }),
    handle: async ({ context }) => ({ state: await context.business('triageModelState') }),
  }),
  'GET /api/triage/cases': route({
    summary: "List the open misses and false alarms of the account's departments; audited",
    access: ['clinician'],
    response: Type.Array(TriageCase),
    async handle({ context, account, pageStore, audit }) {
      const cases = await listCases({ ...context, store: pageStore }, account);
      if (cases.length > 0) audit('triageCasesViewed', account.departments.join());
      return cases;
    },
  }),
  'DELETE /api/triage/cases/:id': route({
    summary: "Close a case and erase the patient's words; audited",
    access: ['clinician'],
    params: IdParams,
    async handle({ context, account, params: { id }, audit }) {
      await closeCase(context, account, id);
      audit('triageCaseClosed', id);
    },
  }),
  'GET /api/triage/draft': route({
    summary: 'Get the emergency phrases and the examples, as approved and as they are now',
    access: ['clinician'],
    response: frozen(TriageDraft),
    handle: ({ context }) => readDraft(context),
  }),
  'POST /api/triage/examples': route({
    summary: 'Add an example to the draft, or relabel it; audited',
    access: ['clinician'],
    body: NewExample,
    response: Type.Object({ id: Type.String() }),
    async handle({ context, body, audit }) {
      const id = await saveExample(context, body);
      audit('triageExampleSaved', id);
      return { id };
    },
  }),
  'DELETE /api/triage/examples/:id': route({
    summary: 'Remove an example from the draft; audited',
    access: ['clinician'],
    params: IdParams,
    async handle({ context, params: { id }, audit }) {
      await removeExample(context, id);
      audit('triageExampleRemoved', id);
    },
  }),
  'POST /api/triage/versions': route({
    summary: 'Approve the draft and put it in force; audited',
    access: ['clinician'],
    body: Type.Object({ digest: text(64, triageHints.draftChanged.en) }, strict),
    response: Type.Object({ version: Type.Integer() }),
    async handle({ context, account, body, audit }) {
      const version = await approveDraft(context, account, body.digest);
      audit('triageApproved', version);
      return { version };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
