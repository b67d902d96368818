import Type, { type Static } from 'typebox';
import { strict } from '../../base/schemas.js';

const count = (maximum: number) =>
  Type.Integer({
    minimum: 1,
    maximum,
    description: `Enter a whole number between 1 and ${String(maximum)}.`,
  });

/** The most contacts with one patient in any 24 hours, and in any 7 days. */
export const ContactLimit = Type.Object({ perDay: count(100), perWeek: count(700) }, strict);
export type ContactLimit = Static<typeof ContactLimit>;
