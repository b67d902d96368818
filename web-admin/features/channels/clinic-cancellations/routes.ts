import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import {
  acknowledgeNotice,
  cancelClinic,
  listSessions,
  previewCancellation,
} from '#appliance/business/channels/campaigns/index.js';
import type { SessionChoice } from '#cluster/contracts/clinic-cancellations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

const nameOf = ({ day, departmentCode, doctor, doctorId }: SessionChoice): string =>
  [day, departmentCode, doctor, doctorId].filter(Boolean).join(' ');

export function addClinicRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  const { audit } = context;
  routes.add('GET /api/clinic-sessions', ({ query, session }) =>
    listSessions(context, session.account, query.day),
  );

  routes.add('POST /api/clinic-sessions/preview', ({ body, session: { account } }) => {
    const detail = { name: nameOf(body), ...(seesFullNumbers(account.roles) && { fullNumbers: 'true' }) };
    return previewCancellation(context, account, body, detail);
  });

  routes.add('POST /api/clinic-cancellations', async ({ body, session: { account } }) => {
    const { day, part, departmentCode, doctor, doctorId, ...options } = body;
    const session = { day, part, departmentCode, doctor, ...(doctorId !== undefined && { doctorId }) };
    const id = await cancelClinic(context, account, { session, ...options });
    audit(account.accountId, 'clinicCancelled', id, 'done', {
      name: nameOf(session),
      ...(body.chosen && { count: String(body.chosen.length) }),
    });
    return { id };
  });

  routes.add(
    'POST /api/clinic-cancellations/:id/informed',
    async ({ params: { id }, body, session: { account } }) => {
      await acknowledgeNotice(context, account, id, body.position);
      audit(account.accountId, 'clinicPatientInformed', id, 'done', {});
      return { done: true };
    },
  );
}
