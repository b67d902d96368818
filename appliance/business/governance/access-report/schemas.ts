/** The view of the patient access report. */
import Type, { type Static } from 'typebox';
import type { Frozen } from '../../base/schemas.js';

export const AccessReportView = Type.Object({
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

export type AccessReportView = Frozen<Static<typeof AccessReportView>>;
