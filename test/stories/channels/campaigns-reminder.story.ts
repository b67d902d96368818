import { STANDARD_TEXTS } from '#appliance/business/channels/campaigns/model/wording.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { rings } from '#test/support/box/call-lab.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { PANEL_AGENT, story } from '#test/support/site/story.js';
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
  t.defer(
    lab.trunk.onEvent((event) => {
      if (event.event === 'incoming') calls.set(event.dialled.slice(-patient.phone.length), event.call);
    }),
  );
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

story("a call list takes an agent's result as the patient's only after an answered call", async (site, t) => {
  const { lab } = site;
  const [manager, agent] = await Promise.all([site.panel('dutyManager'), site.panel('agent')]);
  await site.logInAgent(PANEL_AGENT.extension);
  const { id } = await manager.post<{ id: string }>('campaigns', {
    name: '电话回访',
    kind: 'list',
    channels: ['agent'],
    callText: '您好',
    departmentId: 'reception',
    attemptsMax: 1,
    retryMinutes: 60,
    csvBase64: Buffer.from('number\n13800137501\n13800137502\n').toString('base64'),
  });
  const start = () => manager.post(`campaigns/${id}/control`, { action: 'start' });
  assert.match(String(await start().catch(String)), 'PANEL_APPROVAL_REQUIRED');
  const approvals = await manager.get<ApiResponse<'GET /api/approvals'>>('approvals');
  const { approvalId } = approvals.find(({ subject }) => subject.includes(id))!;
  await (
    await site.panel('complianceOfficer')
  ).post(`approvals/${approvalId}/decision`, { decision: 'approve' });
  await start();
  t.defer(() => manager.post(`campaigns/${id}/control`, { action: 'stop' }));
  const take = async () =>
    (
      await eventually('the list has a patient', () =>
        agent.post<{ task: { id: string } }>('tasks/take', { id: `callList.${id}` }).catch(notYet),
      )
    ).task.id;
  const isAgentsWord = async (task: string) =>
    (await agent.post<{ isAgentsWord: boolean }>(`tasks/${task}/result`, { result: 'reached' })).isAgentsWord;
  /** Dials the task's patient, and returns when the CDR has ended. */
  const call = async (task: string, isAnswered: boolean): Promise<void> => {
    const sql =
      "SELECT COUNT(*) FROM calls WHERE direction = 'outbound' AND ended_wall_ms IS NOT NULL AND seat = 'seat-8005'";
    const countEnded = async () => Number((await lab.query(sql, 'a'))[0]?.[0]);
    const before = await countEnded();
    await eventually('the panel knows the seat', () => agent.post(`tasks/${task}/call`, {}).catch(notYet));
    const { id: leg } = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the patient is called');
    if (isAnswered) {
      await lab.trunk.command({ do: 'answer', call: leg });
      await lab.until(lab.trunk, 'carrier', leg, ({ audio }) => audio.received > 10, 'the agent speaks');
    }
    await lab.trunk.command(
      isAnswered ? { do: 'hangUp', call: leg } : { do: 'reject', call: leg, status: 486 },
    );
    await eventually('the call has ended', async () => (await countEnded()) > before || notYet(before));
  };

  const rejected = await take();
  await call(rejected, false);
  assert.is(await isAgentsWord(rejected), true);
  const answered = await take();
  await call(answered, true);
  assert.is(await isAgentsWord(answered), false);
});
