/** The sample tickets of the lab's demo hospital. The patients and events are invented. */
import type { DataContext } from '#appliance/business/base/context.js';
import {
  loadParties,
  loadSla,
  planEvent,
  planOpenTicket,
  type NewTicket,
} from '#appliance/business/patients/tickets/index.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { TicketStatus } from '#cluster/schema/tickets.js';
import type { DemoContext } from './context.js';
import { inLanguage } from './in-language.js';

type Context = DataContext & Pick<DemoContext, 'language'>;

interface Sample extends Pick<
  NewTicket,
  | 'type'
  | 'priority'
  | 'department'
  | 'subject'
  | 'description'
  | 'owner'
  | 'source'
  | 'cause'
  | 'concerned'
  | 'fields'
> {
  readonly ageMinutes: number;
  readonly status: TicketStatus;
  readonly comment?: string;
}

const AGENT = 'demo-agent';
const SUPERVISOR = 'demo-supervisor';
const HANDLER = 'demo-handler';

/** Oldest first. None is overdue at the start, so the demo begins without an alarm. */
const SAMPLES: readonly Sample[] = [
  {
    type: 'praise',
    priority: 'low',
    department: 'emergency',
    subject: '感谢急诊夜班护士 Thanks to the night nurses',
    description: '患者家属来电，感谢急诊夜班护士的细心照顾。',
    ageMinutes: 2900,
    status: 'closed',
    comment: '已转达护理部，并回访家属。',
  },
  {
    type: 'complaint',
    priority: 'high',
    department: 'complaints',
    subject: '重复扣费 Charged twice',
    description: '患者在自助机缴挂号费时被扣款两次，要求退费。',
    ageMinutes: 1500,
    status: 'resolved',
    comment: '财务已核实，款项将在三个工作日内原路退回。',
  },
  {
    type: 'request',
    priority: 'normal',
    department: 'reception',
    subject: '邮寄病历复印件 Copy of records by post',
    description: '患者在外地，申请邮寄住院病历复印件，用于保险理赔。',
    ageMinutes: 200,
    status: 'inProgress',
    comment: '已联系病案室，等待患者提供授权委托书。',
  },
  {
    type: 'complaint',
    priority: 'high',
    department: 'complaints',
    subject: '候诊时间过长 Long wait at the clinic',
    description: '预约 9:00 就诊，11:20 才叫号，期间无人说明原因。',
    ageMinutes: 130,
    status: 'inProgress',
    comment: '已请门诊部调取当日叫号记录。',
  },
  {
    type: 'suggestion',
    priority: 'low',
    department: 'reception',
    subject: '增加轮椅 More wheelchairs at the entrance',
    description: '上午门诊入口经常借不到轮椅，建议增加数量。',
    ageMinutes: 45,
    status: 'open',
  },
  {
    type: 'enquiry',
    priority: 'normal',
    department: 'pharmacy',
    subject: '药品到货时间 When is the medicine in stock',
    description: '患者的处方药暂时缺货，希望到货后电话通知。',
    ageMinutes: 20,
    status: 'open',
  },
  {
    type: 'request',
    priority: 'normal',
    department: 'reception',
    subject: '遗失医保卡 Lost insurance card',
    description: '患者昨天下午可能将医保卡遗落在二楼采血处。',
    ageMinutes: 10,
    status: 'open',
  },
];

/** A service centre's complaints, which are with the departments that they concern, and the wards' repairs. */
const GROUP_SAMPLES: readonly Sample[] = [
  {
    type: 'complaint',
    priority: 'normal',
    department: 'gastroenterology',
    owner: 'complaints',
    source: 'hotline',
    cause: 'communication',
    concerned: 'gastroenterology',
    fields: { reference: 'RX0017' },
    subject: '胃镜改期未通知 Not told of a new date',
    description: '患者空腹到本部后才得知胃镜改期。',
    ageMinutes: 900,
    status: 'resolved',
    comment: '设备检修时漏打了电话。已致歉，并安排明天第一台。',
  },
  {
    type: 'complaint',
    priority: 'normal',
    department: 'paediatrics',
    owner: 'complaints',
    source: 'hotline',
    cause: 'waiting',
    concerned: 'paediatrics',
    fields: { reference: 'RX0023' },
    subject: '东院区输液等候太久 Long wait for an infusion',
    description: '家长反映，夜间在东院区儿科等候输液两个小时。',
    ageMinutes: 60,
    status: 'open',
  },
  {
    type: 'complaint',
    priority: 'normal',
    department: 'complaints',
    source: 'phone',
    cause: 'attitude',
    concerned: 'gastroenterology',
    subject: '护士站答复生硬 A curt answer on the ward',
    description: '家属询问检查时间，认为护士的答复生硬。',
    ageMinutes: 30,
    status: 'open',
  },
  {
    type: 'repair',
    priority: 'normal',
    department: 'reception',
    fields: { location: '东院区儿科病区 12 床' },
    subject: '呼叫铃不响 The call bell is dead',
    description: '儿科病区来电报修。',
    ageMinutes: 25,
    status: 'inProgress',
    comment: '已通知电工班。',
  },
  {
    type: 'repair',
    priority: 'low',
    department: 'reception',
    fields: { location: '本部消化内科病区治疗室' },
    subject: '空调漏水 The air conditioner leaks',
    description: '消化内科病区来电报修。',
    ageMinutes: 5,
    status: 'open',
  },
];

const PROGRESS = `UPDATE tickets SET status = ?1, responded_wall_ms = created_wall_ms + 600000,
  resolved_wall_ms = iif(?1 = 'inProgress', NULL, created_wall_ms + 7200000),
  closed_wall_ms = iif(?1 = 'closed', created_wall_ms + 9000000, NULL), rating = iif(?1 = 'closed', 5, NULL)
  WHERE ticket_id = ?2 AND revision = 1`;
const BACKDATE = `UPDATE ticket_events SET wall_ms = responded_wall_ms FROM tickets
  WHERE event_id = 'demo' AND tickets.ticket_id = ticket_events.ticket_id`;

async function addSamples(context: Context, prefix: string, samples: readonly Sample[]): Promise<void> {
  const { dataKey, clock } = context;
  const first = await context.store.readLatest([
    'SELECT 1 AS found FROM tickets WHERE ticket_id = ?',
    `${prefix}-1`,
  ]);
  if (first.length > 0) return;
  const findDueTimes = await loadSla(context, 'readLatest');
  const { partiesOf } = await loadParties(context, 'readLatest');
  const statements = inLanguage(samples, context.language).flatMap(
    ({ ageMinutes, status, comment, ...sample }, index): Statement[] => {
      const ticketId = `${prefix}-${String(index + 1)}`;
      const staff = sample.department === 'reception' ? AGENT : SUPERVISOR;
      const [actor, kind] =
        sample.owner === undefined ? ([staff, 'comment'] as const) : ([HANDLER, 'reply'] as const);
      const open = planOpenTicket(dataKey, findDueTimes, {
        ...sample,
        ...partiesOf(sample),
        ticketId,
        assignee: status === 'open' ? undefined : actor,
        channel: 'manual',
        phone: `+861380013090${String(index + 1)}`,
        createdBy: AGENT,
        createdWallMs: clock.wallMs() - ageMinutes * MINUTE_MS,
      });
      if (status === 'open') return [open];
      const event = { eventId: 'demo', actor, kind, text: comment } as const;
      return [open, [PROGRESS, status, ticketId], planEvent(context, ticketId, event)];
    },
  );
  await context.store.write([...statements, [BACKDATE]]);
}

export const addDemoTickets = (context: Context): Promise<void> => addSamples(context, 'demo', SAMPLES);
export const addGroupTickets = (context: Context): Promise<void> =>
  addSamples(context, 'group', GROUP_SAMPLES);
