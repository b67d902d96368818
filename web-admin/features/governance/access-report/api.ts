/** API contract for the patient access report. */
import Type from 'typebox';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.js';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { AccessReportView } from '#appliance/business/governance/access-report/schemas.js';
import { Identifier } from '#appliance/business/governance/sharing/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';

const time = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 8e12, description: requestHints.unixTime.en }),
);
const QUERY = { identifier: Identifier, from: time, to: time };

export const ACCESS_REPORT_API = {
  'POST /api/access-report': {
    summary: "List the staff and partners who have seen or handled a patient's data",
    access: AUDIT_READERS,
    body: Type.Object(QUERY, strict),
    response: frozen(AccessReportView),
  },
  'POST /api/access-report/export': {
    summary: 'Download the patient access report',
    isJob: true,
    access: AUDIT_READERS,
    body: Type.Object(
      {
        ...QUERY,
        format: Type.Enum(['pdf', 'csv'], { description: requestHints.listedValue.en }),
        language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'application/octet-stream',
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof ACCESS_REPORT_API> {}
}
