/** The tickets for patients whose answer or notice needs a call from the staff. */
import { sha256Of } from '#cluster/base/sha256.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { foldKeyword } from '#cluster/base/written-text.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import { planOpenTicket, type NewTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { planEvent } from '../../patients/tickets/ticket-store.js';
import { LIST_REPORT_PREFIX, planReport } from '../call-lists/callee-reports.js';
import { DEATH_TASK } from '../call-lists/model/death-task.js';
import type { CampaignParts } from './campaign-parts.js';
import type { Plan } from './plan-reminders.js';
import type { Recipient } from './recipient-store.js';

const SUBJECTS = {
  rebooking: '停诊改约 Rebook after a clinic cancellation',
  notCancelled: '患者要求取消，HIS 未确认 Cancellation not confirmed by the HIS',
  toldInError: '已通知停诊，但预约仍然有效 Told of a clinic cancellation, but the appointment stands',
  notTold: '预约已变更或取消，通知无法发出 Appointment changed or cancelled, but the message cannot be sent',
  unconfirmed:
    '已提醒的预约在 HIS 中无法确认，请核实 The HIS no longer confirms an appointment of which the patient was told',
  reassigned:
    '已提醒的预约已转给其他患者 The HIS has given an appointment of which the patient was told to another patient',
  notChosen: '患者要求取消，未指明哪个预约 Asked to cancel, without saying which appointment',
};

const UNIDENTIFIED =
  '接听者称患者已故，但无法确定是 HIS 中的哪位患者，其他联系尚未停止。核实后请在 HIS 中登记。The callee says that the patient has died, but the list names no single patient of the HIS, so other contact has not stopped. Check this, and record it in the HIS.';
const UNTOUCHED = "status = 'open' AND responded_wall_ms IS NULL";
const OPEN_DOUBTS = `SELECT ticket_id FROM tickets WHERE ticket_id GLOB 'doubt-*' AND +${UNTOUCHED}
  AND substr(ticket_id, 1, 22) IN ${LISTED}`;
const CLOSE = `UPDATE tickets SET status = 'closed', responded_wall_ms = ?1, resolved_wall_ms = ?1, closed_wall_ms = ?1,
  changed_wall_ms = MAX(?1, changed_wall_ms + 1), revision = revision + 1 WHERE ticket_id = ?2 AND ${UNTOUCHED}`;

type Ticket = Pick<Recipient, 'channel' | 'content'> &
  Pick<NewTicket, 'ticketId' | 'patientRef'> & {
    readonly reason: keyof typeof SUBJECTS;
  };

export function describeAppointment({ values }: Recipient['content']): string {
  return [values.name, values.date, values.time, values.department, values.doctor].filter(Boolean).join(' ');
}

async function openTickets(
  parts: CampaignParts,
  settings: CampaignSettings,
  tickets: readonly Ticket[],
): Promise<void> {
  const { store, dataKey, getRouting, nowWallMs } = parts;
  const sla = await loadSla(parts);
  const department = settings.departmentId ?? mainDepartmentOf(await getRouting());
  const plan = ({ ticketId, reason, channel, content, patientRef }: Ticket): Statement => {
    // The number may belong to several patients.
    const isKnown = reason !== 'notChosen';
    return planOpenTicket(dataKey, sla, {
      ticketId,
      type: 'request',
      priority: 'high',
      department,
      channel: channel === 'sms' ? 'sms' : 'call',
      patientRef: isKnown ? patientRef : undefined,
      phone: content.number,
      subject: SUBJECTS[reason],
      description: isKnown ? describeAppointment(content) : '',
      createdBy: '',
      createdWallMs: nowWallMs(),
    });
  };
  await store.write(tickets.map(plan));
}

/** Opens at most one ticket for a recipient and a reason. */
export async function openPatientTicket(
  parts: CampaignParts,
  reason: keyof typeof SUBJECTS,
  { id, campaignId, channel, patientRef, content }: Recipient,
): Promise<void> {
  const ticket = {
    ticketId: `reply-${sha256Of(`${reason} ${id}`).slice(0, 24)}`,
    reason,
    channel,
    content,
    patientRef: patientRef ?? undefined,
  };
  await openTickets(parts, (await parts.campaigns.get(campaignId)).settings, [ticket]);
}

/** Families share numbers, so a row of an imported list needs exactly one patient with its number and its name. */
async function findPatientRef(
  { his }: CampaignParts,
  { patientRef, content }: Recipient,
): Promise<string | undefined> {
  if (!(await his.isReady())) return undefined;
  if (patientRef !== null) return (await his.atLeader.find(patientRef))?.ref;
  const [key, name] = [his.keys.findPhoneKey(content.number), content.values.name];
  if (key === undefined || !name) return undefined;
  const named = (await his.atLeader.findByKey(key)).filter(
    ({ patient }) => foldKeyword(patient.name ?? '') === foldKeyword(name),
  );
  return named.length === 1 ? named[0]?.ref : undefined;
}

/** Stops all contact with a patient whose death an agent has learnt of, and has a person check it. Safe to repeat. */
export async function reportDeath(
  parts: CampaignParts,
  settings: CampaignSettings,
  recipient: Recipient,
): Promise<void> {
  const { id, attempts, content } = recipient;
  const { text, ...task } = DEATH_TASK;
  const ticketId = LIST_REPORT_PREFIX + sha256Of(`${id} ${String(attempts)}`).slice(0, 24);
  const patientRef = await findPatientRef(parts, recipient);
  const createdWallMs = parts.nowWallMs();
  const ticket = planOpenTicket(parts.dataKey, await loadSla(parts), {
    ...task,
    ticketId,
    type: 'request',
    department: settings.departmentId ?? mainDepartmentOf(await parts.getRouting()),
    channel: 'call',
    patientRef,
    phone: content.number,
    description: `${describeAppointment(content)}\n${patientRef === undefined ? UNIDENTIFIED : text}`.trim(),
    createdBy: '',
    createdWallMs,
  });
  const report = patientRef === undefined ? [] : [planReport(ticketId, patientRef, 'died', createdWallMs)];
  await parts.store.write([ticket, ...report]);
}

/**
 * Opens the tickets of a comparison, once for each change, whichever campaign or node finds it. When the HIS states an
 * appointment again, its ticket is closed unless the staff have begun on it: one outage of a view can open thousands.
 */
export async function settleTasks(
  parts: CampaignParts,
  settings: CampaignSettings,
  { tasks, stated }: Plan,
): Promise<void> {
  const { store, his, nowWallMs } = parts;
  const hash = (...words: readonly unknown[]): string =>
    sha256Of(his.keys.hash('reminder', JSON.stringify(words))).slice(0, 16);
  const doubtOf = ({ schedule, indexed }: Plan['stated'][number]): string =>
    `doubt-${hash(indexed.formerPatientIds?.[0] ?? schedule.patient.id, indexed.item.id)}`;
  const tickets = tasks.flatMap((task): Ticket | [] => {
    const { reason, told, schedule, indexed } = task;
    const { status, startWallMs, doctor, location, doubt } = indexed.item;
    const { number, link, sequence } = told.content;
    if (reason === 'undecided') return [];
    const truth = reason === 'notTold' ? [status === 'cancelled', startWallMs, doctor, location] : [];
    return {
      ...told,
      reason,
      ticketId:
        reason === 'unconfirmed'
          ? `${doubtOf(task)}-${Math.floor(doubt?.sinceWallMs ?? 0).toString(36)}`
          : `told-${hash(reason, number, link, sequence, truth)}`,
      patientRef: reason === 'reassigned' ? link && his.keys.patientRef(link.patientId) : schedule.ref,
    };
  });
  if (tickets.length > 0) await openTickets(parts, settings, tickets);
  const over =
    stated.length === 0 ? [] : await store.read([OPEN_DOUBTS, JSON.stringify(stated.map(doubtOf))]);
  const event = { eventId: 'stated', actor: '', kind: 'changed', detail: { status: 'closed' } } as const;
  if (over.length > 0)
    await store.write(
      over.flatMap(({ ticket_id: id }): Statement[] => [
        planEvent(parts, id, event, [UNTOUCHED]),
        [CLOSE, nowWallMs(), id],
      ]),
    );
}
