/**
 * Derives what a recipient is to be told from the current record of the HIS (docs/adr/0098). Every use of a recipient
 * asks here first. The stored content identifies the appointment, and records what was last handed to a channel.
 */
import { isDeepStrictEqual } from 'node:util';
import type { CampaignSettings, CancelledSession } from '#cluster/contracts/campaigns.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { LISTED } from '#cluster/store/store.js';
import type { Timestamps } from '../../base/hl7/timestamp.js';
import type { PatientSchedule } from '../../patients/access/outreach-index.js';
import { isOpen, present } from '../../patients/connectors/records.js';
import { valuesOf, type Values } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { findPatientNumber } from './campaign-rules.js';
import type { StoredSession } from './campaign-store.js';
import { matchSession, needsNotice, restartNotice } from './clinic/clinic-rules.js';
import { followsHis, outreachOf } from './model/settings.js';
import type { Content, Recipient } from './recipient-store.js';
import { isInClinics, isWanted, needsCorrection, updateListed } from './reminder-rules.js';

export async function deriveContent(
  { timestamps, getNumberPlan }: CampaignParts,
  { patient }: PatientSchedule,
  appointment: Appointment,
): Promise<Content> {
  return {
    number: findPatientNumber(patient, await getNumberPlan()) ?? '',
    values: valuesOf(patient, appointment, timestamps),
    link: { patientId: patient.id, id: appointment.id, startWallMs: appointment.startWallMs },
  };
}

/** Whether both would send the same message to the same number. */
export function isSameMessage({ content: one }: Recipient, { content: other }: Recipient): boolean {
  return one.number === other.number && isDeepStrictEqual(one.values, other.values);
}

/** Returns the recipients of a patient in some campaigns, including those of merged records, oldest first. */
export function listRecipientsOf(
  { recipients }: CampaignParts,
  campaignIds: readonly string[],
  ...schedules: readonly PatientSchedule[]
): Promise<readonly Recipient[]> {
  return recipients.list(
    `patient_ref IN ${LISTED} AND +campaign_id IN ${LISTED} ORDER BY rowid`,
    JSON.stringify(schedules.flatMap(({ ref, mergedRefs }) => [ref, ...mergedRefs])),
    JSON.stringify(campaignIds),
  );
}

/** Whether a user has chosen an appointment whose doctor is uncertain for one of the cancelled sessions. */
export async function isChosenForNotice(
  parts: CampaignParts,
  sessions: readonly StoredSession[],
  schedule: PatientSchedule,
  appointment: Appointment,
): Promise<boolean> {
  const ids = sessions.flatMap((one) => (matchSession(one, appointment) === 'maybe' ? one.campaignId : []));
  const notices = ids.length === 0 ? [] : await listRecipientsOf(parts, ids, schedule);
  return notices.some(({ content }) => content.link?.id === appointment.id);
}

/** Whether an appointment is cancelled, and neither a clinic cancellation nor the HIS outbox tells its patient. */
export async function isCancellationOwed(
  parts: CampaignParts,
  sessions: readonly StoredSession[],
  schedule: PatientSchedule,
  { link, number }: Content,
): Promise<boolean> {
  const { patient, appointments } = schedule;
  const appointment = appointments.find(({ id }) => id === link?.id);
  // The answer to a query removes a cancelled appointment that it does not list.
  if (link === undefined || (appointment?.status ?? 'cancelled') !== 'cancelled') return false;
  if (findPatientNumber(patient, await parts.getNumberPlan()) !== number) return false;
  // The message names only the time, so it would keep the patient from a replacement at that time.
  if (appointments.some((one) => isOpen(one) && one.startWallMs === link.startWallMs)) return false;
  const notices = await listRecipientsOf(
    parts,
    sessions.map(({ campaignId }) => campaignId),
    schedule,
  );
  if (notices.some(({ state, content }) => state !== 'cancelled' && content.link?.id === link.id))
    return false;
  return !(await parts.his.hasCancelled(schedule, link));
}

/** For a row of a list that the index does not know. A list names a department in its own words. */
function isListedIn(
  session: CancelledSession,
  { date, time, doctor }: Values,
  timestamps: Timestamps,
): boolean {
  const wallMs = date && time && timestamps.find(`${date}${time}`.replaceAll(/\D/g, ''));
  return (
    doctor === session.doctor && Number(wallMs) >= session.fromWallMs && Number(wallMs) < session.toWallMs
  );
}

/** Returns a notice as it is now to be given, or undefined if the patient needs none. */
export async function findCurrentNotice(
  parts: CampaignParts,
  recipient: Recipient,
  session: CancelledSession,
  schedule: PatientSchedule,
): Promise<Recipient | undefined> {
  const { content } = recipient;
  if (!needsNotice(session, content, schedule.appointments)) return undefined;
  const appointment = schedule.appointments.find(({ id }) => id === content.link?.id);
  if (appointment === undefined) return recipient;
  const current = {
    ...recipient,
    content: { ...content, ...(await deriveContent(parts, schedule, appointment)) },
  };
  return current.content.number === content.number ? current : restartNotice(current);
}

/**
 * Returns a reminder or a notice as it is now to be given, or undefined if it is no longer wanted. A reminder for another
 * time or number is another recipient. A list is trusted where the index knows nothing.
 * @param sessions The cancelled sessions, whose appointments get no reminder even while the HIS has them as booked.
 */
export async function findCurrent(
  parts: CampaignParts,
  recipient: Recipient,
  settings: CampaignSettings,
  sessions: readonly StoredSession[] = [],
): Promise<Recipient | undefined> {
  const { his, sms, timestamps } = parts;
  const { content, patientRef, channel } = recipient;
  const { link, values, corrects } = content;
  const schedule = link === undefined || patientRef === null ? undefined : await his.findSchedule(patientRef);
  if (settings.session !== undefined)
    return schedule === undefined
      ? recipient
      : findCurrentNotice(parts, recipient, settings.session, schedule);
  if (content.isCancellation)
    return schedule && (await isCancellationOwed(parts, sessions, schedule, content)) ? recipient : undefined;
  const appointment = schedule?.appointments.find(({ id }) => id === link?.id);
  if (schedule === undefined || appointment === undefined)
    return followsHis(settings) || sessions.some((one) => isListedIn(one, values, timestamps))
      ? undefined
      : recipient;
  if (!isWanted(appointment, settings) || appointment.startWallMs !== link?.startWallMs) return undefined;
  if (sessions.some((session) => matchSession(session, appointment) === 'yes')) return undefined;
  if (await isChosenForNotice(parts, sessions, schedule, appointment)) return undefined;
  const scope = await his.readScope(outreachOf(settings));
  if (!followsHis(settings) && corrects === undefined) {
    if (!scope.includes(appointment.department)) return undefined;
    // Without a feed, the file may be more recent than the index.
    const { doctor, location } = valuesOf(schedule.patient, appointment, timestamps);
    const known = his.hasFeed ? present({ doctor, location }) : {};
    return { ...recipient, content: { ...content, values: { ...values, ...known } } };
  }
  const derived = await deriveContent(parts, schedule, appointment);
  const current = followsHis(settings) ? derived.values : updateListed(values, derived.values);
  const isDue =
    corrects === undefined
      ? isInClinics(appointment, settings, scope)
      : needsCorrection(corrects, derived.values, channel, settings, sms.getTemplate(settings.templateId));
  return isDue && derived.number === content.number
    ? { ...recipient, content: { ...content, ...derived, values: current } }
    : undefined;
}
