import { randomUUID } from 'node:crypto';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

const PATIENT = '13800131501';
/** The demo SMS centre reports this number as undeliverable. */
const UNREACHABLE = '13800130404';

story('an SMS gets its delivery receipt, and none is sent after the patient opts out', async (site) => {
  const { hospital } = site;
  const supervisor = await site.panel('supervisor');
  const send = async (number: string, text: string, finalState: string): Promise<void> => {
    const { id } = await supervisor.post<{ id: string }>('sms/messages', {
      key: randomUUID(),
      number,
      values: { text },
    });
    await eventually(`the SMS to ${number} is ${finalState}`, async () => {
      const messages = await supervisor.post<ApiResponse<'POST /api/sms/messages/search'>>(
        'sms/messages/search',
        { number },
      );
      return messages.find((one) => one.id === id)?.state === finalState || notYet(messages);
    });
  };

  await Promise.all([
    send(PATIENT, '您的报告已出', 'delivered'),
    send(UNREACHABLE, '您的报告已出', 'failed'),
  ]);

  await hospital.his.ask('smsReply', { from: PATIENT, text: 'TD' });
  await eventually(
    'the opt-out is listed',
    async () => (await supervisor.post<unknown[]>('sms/opt-outs/search', { number: PATIENT })).length === 1,
  );
  await send(PATIENT, '请按时复诊', 'optedOut');
  assert.equal(await hospital.readSms(PATIENT), ['【示范医院】您的报告已出']);
});
