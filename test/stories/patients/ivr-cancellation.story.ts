import { untilCodePrompt } from '#test/support/box/code-prompt.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

const IVR_NUMBER = '01065129100';

story('a caller cancels the next appointment in the IVR with an SMS code, and is notified', async (site) => {
  const { lab, hospital } = site;
  const patient = PATIENTS.ivr;
  const call = await site.dial(IVR_NUMBER, patient.phone);
  await lab.until(lab.trunk, 'carrier', call, ({ audio }) => audio.received > 0, 'the IVR speaks');

  for (const [keys, step] of [
    [`2#${patient.birthDate}`, /^services$/],
    ['2', /^appointment$/],
    ['3', /^askCancel$/],
    ['2', /^cancel$/],
  ] as const) {
    await lab.trunk.command({ do: 'press', call, keys });
    await site.untilCall(patient.phone, `is at ${String(step)}`, ({ applicationStep = '' }) =>
      step.test(applicationStep),
    );
  }

  const code = await hospital.untilSms(patient.phone, /(?<=自助服务验证码是)\d{6}/);
  await untilCodePrompt(lab, 'carrier', call);
  const received = await hospital.his.ask('received');
  assert.not(received.some(({ type, patientId }) => type === 'SRM^S04' && patientId === patient.id));
  await lab.trunk.command({ do: 'press', call, keys: code });

  const nextAppointmentId = `A${patient.id.slice(1)}-1`;
  assert.match(await hospital.untilHisMessage('SRM^S04', patient), nextAppointmentId);
  await hospital.untilSms(patient.phone, /已取消/);
});
