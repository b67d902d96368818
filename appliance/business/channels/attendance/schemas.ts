import Type, { type Static } from 'typebox';

/** The appointments of one day that were not cancelled, with or without a reminder that has reached the patient. */
export const Attendance = Type.Object({
  day: Type.String(),
  isReminded: Type.Boolean(),
  appointments: Type.Integer(),
  noShows: Type.Integer(),
});
export type Attendance = Static<typeof Attendance>;
