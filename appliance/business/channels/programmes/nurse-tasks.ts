/** The exceptions of a programme. Each is a ticket, which puts it on the task list of the responsible department. */
import { nowOf } from '#cluster/base/clock.js';
import type { Progress } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { AnswerLevel } from '#cluster/schema/questionnaire-codes.js';
import type { Statement } from '#cluster/store/store-port.js';
import { TEXT_LENGTH_MAX } from '../../patients/tickets/model/ticket-rules.js';
import { planOpenTicket, type NewTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { findTicket, planEvent } from '../../patients/tickets/ticket-store.js';
import { DEATH_TASK } from '../call-lists/callee-reports.js';
import type { Respondent } from './model/step.js';
import type { Contact } from './contact-store.js';
import { isClinical } from './model/plan.js';
import type { FollowUpParts } from './parts.js';

export interface PlannedTask {
  readonly ticketId: string;
  readonly statements: readonly Statement[];
}

const MARKS: Readonly<Record<AnswerLevel, string>> = { normal: '', worrying: '⚠ ', emergency: '‼ ' };
const CAUTION = '请先核实身份，再谈病情。Verify who is speaking before you mention any of this.';

/** The workspace shows a subject whenever anyone calls from the number, so it says nothing of the patient. */
const TASKS = {
  unreached: {
    priority: 'low',
    subject: '未联系上 Not reached',
    text: '问卷到期，患者没有答复。The questionnaire has expired without an answer.',
  },
  noNumber: {
    priority: 'low',
    subject: '未联系上 Not reached',
    text: 'HIS 中没有可用的电话号码，问卷未发出。请在 HIS 中补登号码。The HIS has no usable phone number, so the questionnaire was not sent. Enter one there.',
  },
  held: {
    priority: 'normal',
    subject: '问卷未发出 Not sent',
    text: '问卷在备份恢复或灾备切换后的暂缓期间到期。联系之前，请先核实患者是否已故或已退订。The questionnaire has expired while it was held after a restore or a promotion. Before you call, check that the patient has not died or opted out.',
  },
  hisSilent: {
    priority: 'normal',
    subject: '问卷未发出 Not sent',
    text: 'HIS 未应答，无法确认患者现状。联系之前，请先在 HIS 中核实。The HIS did not confirm the record in time. Check it there before you call.',
  },
  unconfirmedFlag: {
    priority: 'high',
    subject: '答复待确认 Answer to confirm',
    text: '自动外呼听到异常答复，但未得到确认。The automatic call heard a flagged answer, which was not confirmed.',
  },
  doubt: {
    priority: 'normal',
    subject: '外呼结果待核实 Call to check',
    text: '本轮不再自动联系。This round makes no further automatic contact.',
  },
  wrongNumber: {
    priority: 'normal',
    subject: '号码待核实 Number to check',
    text: '接听者称号码有误。在 HIS 中更正后，计划会继续。The callee says that this is a wrong number. Programmes continue once the HIS has another.',
  },
  died: DEATH_TASK,
} as const;
export type TaskReason = keyof typeof TASKS;

const headOf = ({ plan, day }: Contact): string => `${plan.name} · 第${String(day)}天 Day ${String(day)}`;

async function planTicket(
  parts: FollowUpParts,
  contact: Contact,
  ticket: Pick<NewTicket, 'ticketId' | 'type' | 'priority' | 'subject' | 'description'>,
  showsRating: boolean,
) {
  const { department, lowScoreDepartment = department } = contact.plan;
  const [followed, findDueTimes] = await Promise.all([parts.patients.findContacted(contact), loadSla(parts)]);
  const statement = planOpenTicket(parts.dataKey, findDueTimes, {
    ...ticket,
    department: showsRating && !isClinical(contact.plan) ? lowScoreDepartment : department,
    channel: 'followUp',
    patientRef: followed?.ref,
    phone: followed?.number ?? '',
    createdBy: '',
    createdWallMs: nowOf(parts.clock),
  });
  return { statement, followed };
}

export async function planNurseTask(
  parts: FollowUpParts,
  contact: Contact,
  reason: TaskReason,
  note = '',
): Promise<PlannedTask> {
  const { text, ...task } = TASKS[reason];
  // A death that is reported again after its withdrawal needs another check.
  const attempt = reason === 'died' ? String(contact.agentAttempts) : '';
  const ticketId = `follow-up-${contact.id}-${reason.toLowerCase()}${attempt}`;
  const description = [headOf(contact), text, CAUTION, note].join('\n').trim().slice(0, TEXT_LENGTH_MAX);
  const ticket = { ...task, ticketId, type: 'request', description } as const;
  const { statement } = await planTicket(parts, contact, ticket, reason === 'unconfirmedFlag');
  return { ticketId, statements: [statement] };
}

function describe(contact: Contact, { lines, score }: Progress): string {
  const head = `${headOf(contact)}${isClinical(contact.plan) ? ` · 得分 Score ${String(score)}` : ''}`;
  const answers = lines
    .map(({ question, answer, level }) => `${MARKS[level]}${question} ${answer}`)
    .join('\n');
  return [head, CAUTION, answers.slice(head.length + CAUTION.length + 2 - TEXT_LENGTH_MAX)].join('\n');
}

/** A further worrying answer joins a ticket that no nurse has taken up yet, and otherwise opens another. */
export async function planEscalation(
  parts: FollowUpParts,
  contact: Contact,
  { channel, language }: Respondent,
  progress: Progress,
): Promise<PlannedTask> {
  const id = `follow-up-${contact.id}-${String(contact.answers.length)}`;
  const text = describe(contact, progress);
  const isEmergency = progress.level === 'emergency';
  const kind =
    isEmergency || isClinical(contact.plan)
      ? ({
          type: 'followUp',
          priority: isEmergency ? 'urgent' : 'high',
          subject: '问卷答复待处理 Answers to review',
        } as const)
      : ({ type: 'complaint', priority: 'normal', subject: '满意度低分 Low survey score' } as const);
  const earlier =
    contact.ticketId === null || isEmergency ? undefined : await findTicket(parts, contact.ticketId);
  if (earlier?.status === 'open' && earlier.type === kind.type) {
    const comment = planEvent(parts, earlier.ticket_id, { eventId: id, actor: '', kind: 'comment', text });
    return { ticketId: earlier.ticket_id, statements: [comment] };
  }
  const ticket = { ...kind, ticketId: id, description: text };
  const { statement, followed } = await planTicket(parts, contact, ticket, kind.type === 'complaint');
  if (!isEmergency) return { ticketId: id, statements: [statement] };
  const report = await parts.inbox.planEmergencyReport({
    id,
    phone: followed?.number ?? '',
    language,
    text: `${followed?.patient.name ?? ''}\n${text}`,
    // On the other channels the patient is on the phone already.
    callsBack: channel === 'link',
  });
  return { ticketId: id, statements: [statement, ...report] };
}
