/** API contract for the technical compliance checks. */
import Type from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { COMPLIANCE_READERS } from './model/roles.js';

const params = Type.Record(Type.String(), Type.String());

const ComplianceView = Type.Object({
  checkedWallMs: Type.Number(),
  checks: Type.Array(
    Type.Object({
      id: Type.String(),
      state: Type.Enum(['met', 'notMet', 'unknown', 'notApplicable']),
      finding: Type.String({ description: 'A code for what was found; params holds its values.' }),
      params,
      alarms: Type.Array(Type.Object({ code: Type.String(), params }), {
        description: 'The active alarms that count against the check.',
      }),
    }),
  ),
});

export const COMPLIANCE_API = {
  'GET /api/compliance': {
    summary: 'Run the technical compliance checks; the result is not a certification',
    access: COMPLIANCE_READERS,
    response: frozen(ComplianceView),
  },
  'GET /api/compliance/report.pdf': {
    summary: 'Run the technical compliance checks and download the result as a PDF',
    isJob: true,
    access: COMPLIANCE_READERS,
    query: Type.Object(
      { language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }) },
      strict,
    ),
    response: Type.String(),
    produces: 'application/pdf',
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof COMPLIANCE_API> {}
}
