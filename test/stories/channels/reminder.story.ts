import { STANDARD_TEXTS } from '#appliance/business/channels/campaigns/model/wording.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

/** It has no quiet hours, and an appointment three days ahead is due at any time of day. */
const CAMPAIGN = {
  name: '骨科预约提醒',
  kind: 'appointment',
  hisDepartments: ['ORTH'],
  offsetHours: 96,
  channels: ['sms', 'call'],
  templateId: 'appointment',
  callText: STANDARD_TEXTS.appointment.callText,
  asksAnswer: true,
  attemptsMax: 1,
  retryMinutes: 60,
};

story('a patient is reminded by SMS and by a call, and confirms to the HIS with a key', async (site, t) => {
  const { lab, hospital } = site;
  const patient = PATIENTS.reminder;
  const calls = new Map<string, string>();
  lab.trunk.onEvent((event) => {
    if (event.event === 'incoming') calls.set(event.dialled.slice(-patient.phone.length), event.call);
  });
  const manager = await site.panel('dutyManager');
  const { id } = await manager.post<{ id: string }>('campaigns', CAMPAIGN);
  await manager.post(`campaigns/${id}/control`, { action: 'start' });
  t.defer(() => manager.post(`campaigns/${id}/control`, { action: 'stop' }));

  assert.match(await hospital.untilSms(patient.phone, /.*骨科.*/), '09:30');
  const call = await eventually('the patient is called', () => calls.get(patient.phone) ?? notYet(calls));
  await lab.trunk.command({ do: 'answer', call });
  await lab.until(lab.trunk, 'carrier', call, ({ audio }) => audio.received > 50, 'the reminder is spoken');
  await lab.trunk.command({ do: 'press', call, keys: '1' });

  assert.match(await hospital.untilHisMessage('SRM^S03', patient), `A${patient.id.slice(1)}-1`);
  await eventually('the campaign shows both results', async () => {
    const recipients = await manager.post<ApiResponse<'POST /api/campaigns/:id/recipients'>>(
      `campaigns/${id}/recipients`,
      { number: patient.phone },
    );
    const results = recipients.map(({ channel, state, result }) => `${channel} ${result ?? state}`);
    return results.toSorted().join() === 'call confirmed,sms delivered' || notYet(recipients);
  });
});
