/** Routes for the clinical review of triage. Audit entries never contain a sentence. */
import {
  approveDraft,
  closeCase,
  listCases,
  readApproval,
  readDraft,
  removeExample,
  saveExample,
} from '#appliance/business/patients/triage/index.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addTriageRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  const audit = ({ account }: Session, action: string, subject: string): void => {
    context.audit(account.accountId, action, subject, 'done', {});
  };
  routes.add('GET /api/triage/approval', () => readApproval(context));
  routes.add('GET /api/triage/model', async () => ({ state: await context.business('triageModelState') }));
  routes.add('GET /api/triage/cases', async ({ session, pageStore }) => {
    const cases = await listCases({ ...context, store: pageStore }, session.account);
    if (cases.length > 0) audit(session, 'triageCasesViewed', session.account.departments.join());
    return cases;
  });
  routes.add('DELETE /api/triage/cases/:id', async ({ params: { id }, session }) => {
    await closeCase(context, session.account, id);
    audit(session, 'triageCaseClosed', id);
    return { done: true };
  });
  routes.add('GET /api/triage/draft', () => readDraft(context));
  routes.add('POST /api/triage/examples', async ({ body, session }) => {
    const id = await saveExample(context, body);
    audit(session, 'triageExampleSaved', id);
    return { id };
  });
  routes.add('DELETE /api/triage/examples/:id', async ({ params: { id }, session }) => {
    await removeExample(context, id);
    audit(session, 'triageExampleRemoved', id);
    return { done: true };
  });
  routes.add('POST /api/triage/versions', async ({ body, session }) => {
    const version = await approveDraft(context, session.account, body.digest);
    audit(session, 'triageApproved', String(version));
    return { version };
  });
}
