/** Sample messages, so that the SMS page of the demo has content. */
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Box } from '../box.js';
import type { LabHis } from '../his/lab-his.js';

/** The demo SMS centre cannot deliver to the last one. */
const NUMBERS = ['13800138000', '13900000001', '13900000002', '13900000003', '13900000404'];

export async function sendDemoSms(box: Box, his: LabHis): Promise<void> {
  const values = Object.entries({ date: '明天', time: '09:30', department: '心内科' }).map(
    ([name, value]) => ({ name, value }),
  );
  await box.requestBusiness(box.site.nodes[0]?.id ?? '', 'queueSms', {
    purpose: 'reminder',
    validMs: HOUR_MS,
    messages: NUMBERS.map((number) => ({ key: `demo ${number}`, number, templateId: 'appointment', values })),
  });
  await his.ask('smsReply', { from: '13900000001', text: '请问需要空腹吗？' });
  await his.ask('smsReply', { from: '13900000009', text: 'TD' });
}
