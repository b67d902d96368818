/** Compares what patients have been told with the index, and plans the messages that are missing (docs/adr/0098). */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { lastArrivalOf } from '#cluster/rules/appointments/model/visit-time.js';
import { CAMPAIGN_CHANNELS, type CampaignChannel } from '#cluster/schema/campaign-states.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { PatientSchedule } from '../../patients/access/outreach-index.js';
import type { CampaignParts } from './campaign-parts.js';
import { deriveContent, findCurrent, isCancellationOwed } from './current-recipient.js';
import type { Contact, Recipient } from './recipient-store.js';
import {
  decideCancellation,
  decideReminder,
  isWanted,
  needsCorrection,
  type History,
  type Reminder,
  type ReminderRound,
} from './reminder-rules.js';

interface Round extends ReminderRound {
  /** Earlier appointments get no reminder. */
  readonly fromWallMs: number;
}

interface Message extends Contact {
  readonly channel: CampaignChannel;
  /** The recipients whose confirmation no longer holds. */
  readonly voidedIds: readonly string[];
}

const OF_PATIENTS = `patient_ref IN ${LISTED} AND IFNULL(+expires_wall_ms, 0) > ? ORDER BY rowid`;
/** Longer than an appointment is ever moved, so older recipients are not decrypted. */
const HISTORY_MS = 90 * DAY_MS;
const VOID_CONFIRMATIONS = `UPDATE campaign_recipients SET result = 'appointmentChanged', revision = revision + 1,
  changed_wall_ms = ? WHERE id IN ${LISTED} AND result IN ('confirmed', 'confirmedUnwritten')`;

const refsOf = ({ ref, mergedRefs }: PatientSchedule): readonly string[] => [ref, ...mergedRefs];

/**
 * Both nodes and both sites derive the same key. The patient's ID is left out, because a merge changes it. A cancellation's
 * names no campaign, because the other node may be enrolling for another one at this moment.
 */
function keyOf(
  { his }: CampaignParts,
  campaignId: string,
  { id, startWallMs }: Appointment,
  { content }: Reminder,
): string {
  const { number, sequence, corrects, isCancellation } = content;
  const key = his.keys.hash('reminder', isCancellation ? '' : campaignId, id, String(startWallMs), number);
  return sequence === undefined ? key : `${key}.${corrects === undefined ? 'r' : 'c'}${String(sequence)}`;
}

/** Closes the withheld corrections that a later change has overtaken, so that this change is decided afresh. */
async function closeOvertaken(
  parts: CampaignParts,
  { campaignId, settings, smsTemplate }: Round,
  all: readonly Recipient[],
): Promise<readonly Recipient[]> {
  const closed = new Map<string, Recipient>();
  for (const one of all) {
    if (one.result !== 'withheld' || one.campaignId !== campaignId) continue;
    const values = (await findCurrent(parts, one, settings))?.content.values;
    if (
      values === undefined ||
      needsCorrection(one.content.values, values, one.channel, settings, smsTemplate)
    )
      closed.set(one.id, { ...one, result: 'appointmentChanged' });
  }
  await parts.recipients.save([...closed.values()]);
  return all.map((one) => closed.get(one.id) ?? one);
}

/** @param earlier The patient's recipients. */
async function listMessages(
  parts: CampaignParts,
  round: Round & { readonly baselineWallMs: number },
  schedule: PatientSchedule,
  indexed: PatientSchedule['items'][number],
  earlier: readonly Recipient[],
): Promise<readonly Message[]> {
  const { campaignId, settings, nowWallMs, fromWallMs, baselineWallMs } = round;
  const { item: appointment, bookedTime, changedWallMs } = indexed;
  const isCancelled = appointment.status === 'cancelled' && settings.kind !== 'followUp';
  if (!isCancelled && (lastArrivalOf(appointment) <= fromWallMs || !isWanted(appointment, settings)))
    return [];
  const current = await deriveContent(parts, schedule, appointment);
  const { isPeriod, queueNumber, ...untimed } = appointment;
  const history: History = {
    recipients: earlier.filter(
      ({ content }) => content.link?.id === appointment.id && content.number === current.number,
    ),
    booking: bookedTime && (await deriveContent(parts, schedule, { ...untimed, ...bookedTime })),
  };
  const messageOf = (reminder: Reminder, channel: CampaignChannel): Message => ({
    ...reminder,
    channel,
    key: keyOf(parts, campaignId, appointment, reminder),
    patientRef: schedule.ref,
    isWithheld: reminder.content.corrects !== undefined && changedWallMs <= baselineWallMs,
    voidedIds: isCancelled ? history.recipients.map(({ id }) => id) : [],
  });
  if (!isCancelled)
    return settings.channels.flatMap((channel) => {
      const reminder = decideReminder(appointment, current, history, channel, round);
      return reminder === undefined ? [] : messageOf(reminder, channel);
    });
  const notice = decideCancellation(appointment, history, round);
  if (notice === undefined) return [];
  const sessions = await parts.campaigns.listCancelledSessions(nowWallMs);
  return (await isCancellationOwed(parts, sessions, schedule, notice.content))
    ? [messageOf(notice, notice.channel)]
    : [];
}

/** @returns `undecidedRefs`: the patients whose message is on its way, and who must be compared again. */
export async function planReminders(
  parts: CampaignParts,
  round: Round,
  refs: readonly string[],
): Promise<{ readonly statements: readonly Statement[]; readonly undecidedRefs: readonly string[] }> {
  const { his, recipients } = parts;
  const { campaignId, nowWallMs } = round;
  const schedules: PatientSchedule[] = [];
  for (const ref of refs) {
    const schedule = await his.findSchedule(ref);
    if (schedule !== undefined) schedules.push(schedule);
  }
  // It is read after the records, because a poll writes both in one transaction.
  const baselineWallMs = await his.readBaseline();
  const stored = await recipients.list(
    OF_PATIENTS,
    JSON.stringify(schedules.flatMap(refsOf)),
    nowWallMs - HISTORY_MS,
  );
  const all = await closeOvertaken(parts, round, stored);
  const messages: Message[] = [];
  for (const schedule of schedules) {
    const earlier = all.filter(({ patientRef }) => refsOf(schedule).includes(patientRef ?? ''));
    for (const item of schedule.items)
      messages.push(...(await listMessages(parts, { ...round, baselineWallMs }, schedule, item, earlier)));
  }
  const statements: Statement[] = [];
  for (const channel of CAMPAIGN_CHANNELS) {
    const wanted = messages.filter((one) => one.channel === channel);
    const added = wanted.length === 0 ? [] : await recipients.filterNew([channel], wanted);
    if (added.length > 0) statements.push(recipients.planAdd(campaignId, [channel], added));
  }
  const voidedIds = messages.flatMap((one) => (one.isWithheld === true ? [] : one.voidedIds));
  if (voidedIds.length > 0) statements.push([VOID_CONFIRMATIONS, nowWallMs, JSON.stringify(voidedIds)]);
  return {
    statements,
    undecidedRefs: all.flatMap(({ state, patientRef }) => (state === 'queued' ? (patientRef ?? []) : [])),
  };
}
