import { routes } from '#web-admin/features/patients/desk/routes.js';
import { cases } from '#test/support/cases.js';
import { AGENT, CALL, createContactParts } from '../screen-pop/example-contact.js';

const ASSIGNED = {
  startWallMs: 1000,
  queueNumber: '7',
  department: { code: 'ONC', name: 'Oncology' },
  doctor: 'Chen',
  doctorGrade: 'expert',
  location: '302',
  feeYuan: 50,
  placesLeft: 3,
};
const MOVE = { slotRef: 's', appointmentRef: 'a' };
const ALL = 'department doctor doctorGrade feeYuan location placesLeft queueNumber startWallMs';

cases(
  'what an agent sees of the visit that the HIS has assigned',
  async ([body, showsDetails]: readonly [object, boolean]) => {
    const context = { audit: () => true, business: async () => ({ outcome: 'unknown', assigned: ASSIGNED }) };
    const result: unknown = await routes['POST /api/calls/:callId/desk/patients/:patientRef/changes'].handle({
      parts: { ...createContactParts(), context },
      context,
      callers: { get: async () => ({ call: CALL, card: { ref: 'p' }, method: 'birthDate', showsDetails }) },
      account: AGENT,
      params: { callId: 'c', patientRef: 'p' },
      body,
      audit: () => true,
    } as never);
    return Object.entries((result as { assigned: Record<string, unknown> }).assigned)
      .flatMap(([name, value]) => (value === '' ? [] : name))
      .toSorted()
      .join(' ');
  },
  [
    ['is everything for a caller who may hear the clinic', [MOVE, true], ALL],
    ['is only the time and the number for any other', [MOVE, false], 'queueNumber startWallMs'],
    ['is everything for a clinic that the caller has chosen', [{ slotRef: 's' }, false], ALL],
  ],
);
