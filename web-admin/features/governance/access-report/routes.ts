/** Routes for the patient access report and its exports. */
import Type from 'typebox';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.js';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { findAccesses } from '#appliance/business/governance/access-report/index.js';
import { AccessReportView } from '#appliance/business/governance/access-report/schemas.js';
import { getPatient } from '#appliance/business/governance/sharing/index.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { QUERY, ReportExport } from './schemas.js';

const route = routeWith<Parts>();

export const routes = {
  'POST /api/access-report': route({
    summary: "List the staff and partners who have seen or handled a patient's data",
    access: AUDIT_READERS,
    body: Type.Object(QUERY, strict),
    response: frozen(AccessReportView),
    async handle({ context, auditLog, account, body, audit }) {
      const card = await getPatient(context, account.accountId, body.identifier);
      const report = await findAccesses(context, auditLog, card, body);
      audit('accessReportViewed', '', { patient: card.ref });
      return report;
    },
  }),
  'POST /api/access-report/export': route({
    summary: 'Download the patient access report',
    isJob: true,
    access: AUDIT_READERS,
    body: ReportExport,
    response: Type.String(),
    produces: 'application/octet-stream',
    async handle({
      context,
      auditLog,
      settings,
      messages,
      clock,
      workers,
      account,
      body,
      reply,
      job,
      audit,
    }) {
      const card = await getPatient(context, account.accountId, body.identifier);
      const report = await findAccesses(context, auditLog, card, body);
      const input = {
        ...body,
        report,
        settings,
        messages: messages[body.language],
        nowWallMs: clock.wallMs(),
      };
      const file = await workers.run('accessReport', input, job);
      const fileDigest = sha256Of(file);
      audit('accessReportExported', '', { patient: card.ref, fileDigest });
      return reply.type('application/octet-stream').send(file);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
