import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { strict } from '../../base/schemas.js';

const count = (maximum: number) =>
  Type.Integer({
    minimum: 1,
    maximum,
    description: fillHint(requestHints.numberBetween, { min: 1, max: maximum }),
  });

/** The most contacts with one patient in any 24 hours, and in any 7 days. */
export const ContactLimit = Type.Object({ perDay: count(100), perWeek: count(700) }, strict);
export type ContactLimit = Static<typeof ContactLimit>;
