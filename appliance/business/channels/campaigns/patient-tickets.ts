/** The tickets for patients whose answer or notice needs a call from the staff. */
import { sha256Of } from '#cluster/base/sha256.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import type { CampaignParts } from './campaign-parts.js';
import type { Recipient } from './recipient-store.js';

const SUBJECTS = {
  rebooking: '停诊改约 Rebook after a clinic cancellation',
  notCancelled: '患者要求取消，HIS 未确认 Cancellation not confirmed by the HIS',
  toldInError: '已通知停诊，但预约仍然有效 Told of a clinic cancellation, but the appointment stands',
  notTold: '预约已变更或取消，通知无法发出 Appointment changed or cancelled, but the message cannot be sent',
  notChosen: '患者要求取消，未指明哪个预约 Asked to cancel, without saying which appointment',
  agentsWord: '未接通的外呼结果，请坐席主管核实 A result without an answered call: supervisor to check',
};

const CLAIMS: Readonly<Record<string, string>> = {
  confirmed: '患者确认就诊 confirms the appointment',
  declined: '患者取消预约 cancels the appointment',
  reached: '已告知患者 has been told',
  wrongNumber: '号码错误，患者未获通知 wrong number, so the patient has not been told',
  doNotContact: '患者拒绝再联系 wants no further contact',
};

/** Opens at most one ticket for a recipient and a reason. */
export async function openPatientTicket(
  parts: CampaignParts,
  reason: keyof typeof SUBJECTS,
  { id, campaignId, channel, patientRef, content, result, agent }: Recipient,
  assignee?: { readonly accountId: string; readonly departmentId: string },
): Promise<void> {
  const { store, dataKey, campaigns, getRouting, nowWallMs } = parts;
  const { settings } = await campaigns.get(campaignId);
  const { name, date, time, department, doctor } = content.values;
  // The number may belong to several patients.
  const isKnown = reason !== 'notChosen';
  const claim = reason === 'agentsWord' ? [`(${agent ?? ''}: ${CLAIMS[result ?? ''] ?? ''})`] : [];
  const ticket = planOpenTicket(dataKey, await loadSla(parts), {
    ticketId: `reply-${sha256Of(`${reason} ${id}`).slice(0, 24)}`,
    type: 'request',
    priority: 'high',
    assignee: assignee?.accountId,
    department: assignee?.departmentId ?? settings.departmentId ?? mainDepartmentOf(await getRouting()),
    channel: channel === 'sms' ? 'sms' : 'call',
    patientRef: isKnown ? (patientRef ?? undefined) : undefined,
    phone: content.number,
    subject: SUBJECTS[reason],
    description: isKnown ? [name, date, time, department, doctor, ...claim].filter(Boolean).join(' ') : '',
    createdBy: '',
    createdWallMs: nowWallMs(),
  });
  await store.write([ticket]);
}
