import { ClinicCancellations } from '#appliance/business/channels/campaigns/clinic/clinic-cancellations.js';
import { cases } from '#test/support/cases.js';

const SESSION = { fromWallMs: 0, toWallMs: 9000, departmentCode: 'C', doctor: 'Chen', doctorId: '7' };
const VISIT = { id: 'S', startWallMs: 1000, department: { code: 'C', name: '' }, doctor: 'Chen' };

cases(
  'a cancelled session withholds a slot, and marks an appointment',
  async ({ session, visit }: { session?: object; visit: object }) => {
    const campaigns = { listCancelledSessions: async () => [{ ...SESSION, ...session }] };
    const cancellations = new ClinicCancellations(
      { campaigns, nowWallMs: () => 0 } as never,
      () => undefined,
    );
    const { hasSlot, hasAppointment } = await cancellations.readCancelled();
    return [hasSlot({ ...VISIT, ...visit }), hasAppointment({ ...VISIT, ...visit })];
  },
  [
    ["with the doctor's ID", { visit: { doctorId: '7' } }, [true, true]],
    ["not with a namesake's", { visit: { doctorId: '8' } }, [false, false]],
    ['only the slot with just the name', { visit: {} }, [true, false]],
    ['neither without a doctor', { visit: { doctor: '' } }, [false, false]],
    [
      'neither if the session has no name either',
      { session: { doctor: '' }, visit: { doctor: '' } },
      [false, false],
    ],
  ],
);
