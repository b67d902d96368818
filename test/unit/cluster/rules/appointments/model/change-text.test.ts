import { wordChange, type ChangeKind } from '#cluster/rules/appointments/model/change-text.js';
import { cases } from '#test/support/cases.js';

const VISIT = { startWallMs: Date.UTC(2027, 0, 2, 1), department: { name: '精神科' }, doctor: '李医生' };
const worded = (change: string, number = '') => ({
  date: '1月2日',
  time: '09:00',
  change: change + number,
  text: `您1月2日 09:00${number}的门诊${change}。如非本人操作，请致电医院。`,
});

cases(
  'the SMS for a change, which names no clinic,',
  ([kind, queueNumber]: readonly [ChangeKind, string?]) =>
    wordChange(kind, { ...VISIT, ...(queueNumber && { queueNumber }) }, 'Asia/Shanghai'),
  [
    ['tells of a booking', ['book'], worded('预约成功')],
    ['tells of a move', ['move'], worded('改约成功')],
    ['tells of a confirmation', ['confirm'], worded('已确认')],
    ['tells of a cancellation', ['cancel'], worded('已取消')],
    ['has the queue number', ['book', '18'], worded('预约成功', '（就诊序号18）')],
    ['has no queue number that names a clinic', ['book', '精神科18'], worded('预约成功')],
  ],
);
