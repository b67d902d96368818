/** API contract for the patient access report. */
import Type, { type Static } from 'typebox';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.js';
import { frozen, strict, type Frozen } from '#appliance/business/base/schemas.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { Identifier } from '../sharing/api.js';

const time = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 8e12, description: 'Enter a Unix time in milliseconds.' }),
);
const QUERY = { identifier: Identifier, from: time, to: time };

const Report = Type.Object({
  patient: Type.String({ description: 'The masked name and patient ID.' }),
  isTruncated: Type.Boolean({ description: 'Older entries were left out. Choose a shorter period.' }),
  isLogDamaged: Type.Boolean({
    description: 'An audit log has failed its verification, so entries may be missing.',
  }),
  entries: Type.Array(
    Type.Object({
      place: Type.String({ description: 'The log ID and the index of the audit entry.' }),
      wallMs: Type.Number(),
      actor: Type.String(),
      actorName: Type.String(),
      isPartner: Type.Boolean(),
      action: Type.String(),
      subject: Type.String(),
      detail: Type.Record(Type.String(), Type.String()),
      isSigned: Type.Boolean(),
    }),
    { description: 'Newest first.' },
  ),
});

export type AccessReportView = Frozen<Static<typeof Report>>;

export const ACCESS_REPORT_API = {
  'POST /api/access-report': {
    summary: "List the staff and partners who have seen or handled a patient's data",
    access: AUDIT_READERS,
    body: Type.Object(QUERY, strict),
    response: frozen(Report),
  },
  'POST /api/access-report/export': {
    summary: 'Download the patient access report',
    access: AUDIT_READERS,
    body: Type.Object(
      {
        ...QUERY,
        format: Type.Enum(['pdf', 'csv'], { description: 'Choose one of the listed values.' }),
        language: Type.Enum(['zh', 'en'], { description: 'Use "zh" or "en".' }),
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
