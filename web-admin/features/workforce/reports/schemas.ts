/** Shared schemas for reports, their exports and their schedules. */
import Type, { type Static } from 'typebox';
import { strict } from '#appliance/business/base/schemas.js';
import { DRILL, language } from '#appliance/business/workforce/reports/schemas.js';
import { hints } from './messages.js';

export const ContactsExport = Type.Object(
  { ...DRILL, format: Type.Enum(['xlsx', 'csv'], { description: hints.tableFormat.en }), language },
  strict,
);
export type ContactsExport = Static<typeof ContactsExport>;
