import { maySeeVisits } from '#appliance/business/channels/contacts/bookings.js';
import { cases } from '#test/support/cases.js';

cases(
  "the clinic of a contact's booking is shown",
  (role: string) => maySeeVisits({ roles: [role] } as never),
  [
    ['to a supervisor', 'supervisor', true],
    ['to the duty manager', 'dutyManager', true],
    ['to the compliance officer', 'complianceOfficer', true],
    ['not to an agent', 'agent', false],
    ['not to operations staff', 'operations', false],
  ],
);
