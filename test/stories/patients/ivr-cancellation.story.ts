import { PATIENTS } from '../../support/site/hospital.js';
import { story } from '../../support/site/story.js';
import { assert } from '../../support/spec.js';

const IVR_NUMBER = '01065129100';

story('a verified caller cancels the next appointment in the IVR', async (site) => {
  const { lab } = site;
  const patient = PATIENTS.ivr;
  const call = await site.dial(IVR_NUMBER, patient.phone);
  await lab.until(lab.trunk, 'carrier', call, ({ audio }) => audio.received > 0, 'the IVR speaks');

  for (const [keys, step] of [
    [`2#${patient.birthDate}`, /^services$/],
    ['2', /^appointment$/],
    ['3', /^askCancel$/],
    ['2', /^(cancelled|services)$/],
  ] as const) {
    await lab.trunk.command({ do: 'press', call, keys });
    await site.untilCall(patient.phone, `is at ${String(step)}`, ({ applicationStep = '' }) =>
      step.test(applicationStep),
    );
  }

  const nextAppointmentId = `A${patient.id.slice(1)}-1`;
  assert.match(await site.hospital.untilHisMessage('SRM^S04', patient), nextAppointmentId);
});
