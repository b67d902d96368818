import type { DeskPatient, DeskView, Visit } from '#appliance/business/patients/appointments/schemas.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

story('an agent books, moves and cancels during a call, and the HIS gets each change once', async (site) => {
  const { hospital } = site;
  const caller = PATIENTS.desk;
  const [{ callId }, agent] = await Promise.all([site.serveCall(caller.phone), site.panel('agent')]);
  const desk = `calls/${callId}/desk`;
  const untilSettled = (): Promise<DeskPatient> =>
    eventually('the HIS has confirmed every change', async () => {
      const { patient } = await agent.get<DeskView>(desk);
      return patient?.openChanges.length === 0 ? patient : notYet(patient);
    });
  const findBooked = async ({ startWallMs }: Visit): Promise<string | undefined> =>
    (await untilSettled()).appointments.find((one) => one.startWallMs === startWallMs)?.ref;

  await agent.post(`calls/${callId}/patient/refresh`);
  const checked = await agent.post(`${desk}/identity`, { answer: caller.birthDate, isRelative: false });
  assert.equal(checked, { outcome: 'confirmed' });
  const before = await untilSettled();
  const change = (requestKey: string, refs: object) =>
    agent.post(`${desk}/patients/${before.ref}/changes`, { requestKey, ...refs });
  const { slots } = await agent.post<{ slots: [Visit, Visit] }>(`${desk}/slots`, { departmentCode: 'CARD' });
  const [first, second] = slots;

  assert.equal(await change('book', { slotRef: first.ref }), { outcome: 'done', disposition: '2' });
  const moved = await change('move', { slotRef: second.ref, appointmentRef: await findBooked(first) });
  assert.equal(moved, { outcome: 'done', disposition: '2' });
  const cancelled = await change('cancel', { appointmentRef: await findBooked(second) });
  assert.equal(cancelled, { outcome: 'done', disposition: '1' });

  assert.equal((await untilSettled()).appointments, before.appointments);
  const requests = (await hospital.his.ask('received')).filter(
    ({ type, patientId }) => type.startsWith('SRM') && patientId === caller.id,
  );
  assert.equal(
    requests.map(({ type }) => type),
    ['SRM^S01', 'SRM^S01', 'SRM^S04', 'SRM^S04'],
  );
  // HL7 v2.5.1 section 10.6.1: ARQ-15 and ARQ-19 name the person who has requested and entered the change.
  const { account } = await agent.get<{ account: { name: string } }>('session');
  for (const { text } of requests) {
    const fields = /^ARQ\|.*/m.exec(text)![0].split('|');
    assert.equal(
      [15, 19].map((at) => fields[at]!.split('^')[0]),
      [account.name, account.name],
    );
  }
  for (const notice of [/预约成功/, /改约成功/, /已取消/]) await hospital.untilSms(caller.phone, notice);
});
