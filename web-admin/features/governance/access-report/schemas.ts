/** Shared schemas for the patient access report. */
import Type, { type Static } from 'typebox';
import { strict } from '#appliance/business/base/schemas.js';
import { Identifier } from '#appliance/business/governance/sharing/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';

const time = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 8e12, description: requestHints.unixTime.en }),
);
export const QUERY = { identifier: Identifier, from: time, to: time };

export const ReportExport = Type.Object(
  {
    ...QUERY,
    format: Type.Enum(['pdf', 'csv'], { description: requestHints.listedValue.en }),
    language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }),
  },
  strict,
);
export type ReportExport = Static<typeof ReportExport>;
