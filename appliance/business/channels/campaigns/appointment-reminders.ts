/** Keeps reminders in step with the appointments of the HIS, and passes the patients' answers back. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { batchesOf } from '#cluster/base/lists.js';
import type { CampaignSettings, CancelledSession } from '#cluster/contracts/campaigns.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { LISTED } from '#cluster/store/store.js';
import type { Timestamps } from '../../base/hl7/timestamp.js';
import type { PatientSchedule } from '../../patients/his/patients/outreach-index.js';
import { isOpen } from '../../patients/his/records.js';
import { valuesOf, type Values } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { findPatientNumber, followsHis, offsetMsOf, validMsOf } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';
import { isInSession, needsNotice } from './clinic/clinic-rules.js';
import { openPatientTicket } from './patient-tickets.js';
import { planWithdrawal, type Contact, type Recipient } from './recipient-store.js';

const ENROL_INTERVAL_MS = MINUTE_MS;
/** A change is stamped before it is committed, and by the clock of either node. */
const CHANGE_MARGIN_MS = 30_000;
/** Shorter than the job's pause. */
const CHECK_INTERVAL_MS = 4000;
const PATIENTS_AT_ONCE = 100;
const OF_CHANGED_PATIENTS = `+state IN ('waiting', 'queued') AND patient_ref IN (
  SELECT patient_ref FROM his_items WHERE changed_wall_ms >= ? AND +kind = 'appointment')`;
/**
 * A promoted site cannot tell a lost primary site from one that still enrols and sends the same reminders. The primary
 * site does not hold them, because then every WAN outage would stop its reminders.
 */
const HOLD_UNTIL_MERGED = `UPDATE campaign_recipients SET state = 'unknown', result = 'held', revision = revision + 1
  WHERE EXISTS (SELECT 1 FROM site_merges m WHERE m.state = 'pending' AND NOT is_released)
    AND state = 'waiting' AND campaign_id = ?`;

/** Many systems never report that a visit took place, so only a cancellation or a no-show prevents a follow-up. */
function isWanted(appointment: Appointment, { kind }: CampaignSettings): boolean {
  return isOpen(appointment) || (kind === 'followUp' && appointment.status === 'fulfilled');
}

export class AppointmentReminders {
  readonly #parts: CampaignParts;
  /** The last enrolment of each campaign by this process. Without it, all appointments of the period are read. */
  readonly #enrolled = new Map<string, { readonly toWallMs: number; readonly wallMs: number }>();
  #checkedWallMs: number | undefined;

  constructor(parts: CampaignParts) {
    this.#parts = parts;
  }

  /** Adds the reminders that become due within a day. Does nothing if this was done within the last minute. */
  async enrol(campaign: StoredCampaign, isWorking: () => boolean): Promise<void> {
    const { his, store, recipients, nowWallMs } = this.#parts;
    const { id, settings } = campaign;
    const [known, now] = [this.#enrolled.get(id), nowWallMs()];
    const isRecent =
      known !== undefined && Math.abs(now - known.wallMs - CHANGE_MARGIN_MS) < ENROL_INTERVAL_MS;
    if (isRecent || !(await his.isReady())) return;
    const isBefore = settings.kind === 'appointment';
    const fromWallMs = isBefore ? now : now - offsetMsOf(settings) - validMsOf(settings);
    const toWallMs = now + DAY_MS + (isBefore ? 1 : -1) * offsetMsOf(settings);
    const refs = await his.listWithAppointments({ fromWallMs, toWallMs }, known);
    // The index finds appointments by their UTC day, and the next enrolment skips this one's last day.
    const endWallMs = (Math.floor(toWallMs / DAY_MS) + 1) * DAY_MS;
    const isInPeriod = ({ startWallMs }: Appointment): boolean =>
      startWallMs > fromWallMs && startWallMs < endWallMs;
    for (const batch of batchesOf(refs, PATIENTS_AT_ONCE)) {
      if (!isWorking()) return;
      const contacts: Contact[] = [];
      for (const ref of batch) {
        const schedule = await his.findSchedule(ref);
        if (schedule !== undefined)
          contacts.push(...(await this.#listContacts(campaign, schedule, isInPeriod)));
      }
      const added = await recipients.filterNew(settings.channels, contacts);
      if (added.length > 0)
        await store.write([recipients.planAdd(id, settings.channels, added), [HOLD_UNTIL_MERGED, id]]);
    }
    // Nothing was added if the campaign has been paused meanwhile.
    const { changedWallMs } = await this.#parts.campaigns.get(id);
    if (changedWallMs === campaign.changedWallMs)
      this.#enrolled.set(id, { toWallMs, wallMs: now - CHANGE_MARGIN_MS });
  }

  /** Cancels the reminders of the appointments that were cancelled or moved since the last call. */
  async cancelOutdated(): Promise<void> {
    const { campaigns, recipients, store, nowWallMs } = this.#parts;
    const now = nowWallMs();
    if (Math.abs(now - (this.#checkedWallMs ?? 0)) < CHECK_INTERVAL_MS) return;
    const outdated: Recipient[] = [];
    const sinceWallMs = (this.#checkedWallMs ?? now - HOUR_MS) - CHANGE_MARGIN_MS;
    for (const recipient of await recipients.list(OF_CHANGED_PATIENTS, sinceWallMs))
      if (!(await isCurrent(this.#parts, recipient, (await campaigns.get(recipient.campaignId)).settings)))
        outdated.push(recipient);
    const queued = outdated.filter(({ state, channel }) => state === 'queued' && channel !== 'agent');
    if (queued.length > 0) {
      const ids = JSON.stringify(queued.map(({ id }) => id));
      await store.write(planWithdrawal(`id IN ${LISTED}`, ids));
    }
    await recipients.save(
      outdated
        .filter(({ state }) => state === 'waiting')
        .map((recipient) => ({ ...recipient, state: 'cancelled', result: 'appointmentChanged' })),
    );
    this.#checkedWallMs = now;
  }

  async #listContacts(
    { id: campaignId, settings }: StoredCampaign,
    { ref, patient, appointments }: PatientSchedule,
    isInPeriod: (appointment: Appointment) => boolean,
  ): Promise<readonly Contact[]> {
    const { his, timestamps, getNumberPlan } = this.#parts;
    const { kind, hisDepartments = [] } = settings;
    const number = findPatientNumber(patient, await getNumberPlan()) ?? '';
    const isChosen = ({ department }: Appointment): boolean =>
      hisDepartments.length === 0 ||
      hisDepartments.some((one) => one === department?.code || one === department?.name);
    return appointments
      .filter(
        (appointment) => isInPeriod(appointment) && isWanted(appointment, settings) && isChosen(appointment),
      )
      .map((appointment) => {
        const { id, startWallMs } = appointment;
        const values = valuesOf(patient, appointment, timestamps);
        const dueWallMs = startWallMs + (kind === 'appointment' ? -1 : 1) * offsetMsOf(settings);
        return {
          // The patient's ID is left out, because a merge changes it.
          key: his.keys.hash('reminder', campaignId, id, String(startWallMs), number),
          content: { number, values, link: { patientId: patient.id, id, startWallMs } },
          patientRef: ref,
          dueWallMs,
          expiresWallMs: kind === 'appointment' ? startWallMs : dueWallMs + validMsOf(settings),
        };
      });
  }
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

/**
 * Returns whether the index still agrees with a reminder or a notice. A list is trusted where the index knows nothing.
 * @param sessions The cancelled sessions, whose appointments get no reminder even while the HIS has them as booked.
 */
export async function isCurrent(
  parts: CampaignParts,
  { content, patientRef }: Recipient,
  settings: CampaignSettings,
  sessions: readonly CancelledSession[] = [],
): Promise<boolean> {
  const { his, timestamps, getNumberPlan } = parts;
  const { link, number, values } = content;
  const schedule = link === undefined || patientRef === null ? undefined : await his.findSchedule(patientRef);
  if (settings.session !== undefined)
    return needsNotice(settings.session, content, schedule?.appointments ?? []);
  const appointment = schedule?.appointments.find(({ id }) => id === link?.id);
  if (schedule === undefined || appointment === undefined)
    return !followsHis(settings) && !sessions.some((session) => isListedIn(session, values, timestamps));
  if (!isWanted(appointment, settings) || appointment.startWallMs !== link?.startWallMs) return false;
  if (sessions.some((session) => isInSession(session, appointment))) return false;
  return !followsHis(settings) || findPatientNumber(schedule.patient, await getNumberPlan()) === number;
}

/** Passes an answer to the HIS outbox or to the staff, and returns the recipient with the outcome. */
export async function writeAnswer(parts: CampaignParts, recipient: Recipient): Promise<Recipient> {
  const { id, result, callId, content } = recipient;
  if (result === 'wantsRebooking') await openPatientTicket(parts, 'rebooking', recipient);
  if (result !== 'confirmed' && result !== 'declined') return recipient;
  const { link, number } = content;
  const kind = result === 'confirmed' ? 'confirm' : 'cancel';
  const key = `reminder ${id} ${kind}`;
  const writeId = link && (await parts.his.writeAnswer({ key, callId: callId ?? id, kind, number, link }));
  return writeId === undefined ? { ...recipient, result: `${result}Unwritten` } : { ...recipient, writeId };
}
