/** Compares what patients have been told with the index, and plans the messages that are missing (docs/adr/0098). */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { lastArrivalOf } from '#cluster/rules/appointments/model/visit-time.js';
import { CAMPAIGN_CHANNELS, type CampaignChannel } from '#cluster/schema/campaign-states.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { PatientSchedule } from '../../patients/access/outreach-index.js';
import type { CampaignParts } from './campaign-parts.js';
import type { StoredSession } from './campaign-store.js';
import {
  deriveContent,
  findCurrent,
  isCancellationOwed,
  isInCancelledSession,
  isRecipientOf,
  refsOf,
} from './current-recipient.js';
import {
  BRAKE_MS,
  decideReassignment,
  decideTask,
  findWithholding,
  isMassChange,
  mayBeRepeat,
  type Task,
} from './notice-rules.js';
import type { Contact, Content, Recipient } from './recipient-store.js';
import {
  decideCancellation,
  decideReminder,
  isWanted,
  isWithPerson,
  needsCorrection,
  type History,
  type Reminder,
  type ReminderRound,
} from './reminder-rules.js';

interface Round extends ReminderRound {
  /** Earlier appointments get no reminder. */
  readonly fromWallMs: number;
  /** See `mayBeRepeat`. */
  readonly restoredWallMs: number;
  readonly resumedWallMs: number;
}

interface Comparison extends Round {
  readonly baselineWallMs: number;
  readonly sessions: readonly StoredSession[];
}

/** One appointment, as the index has it and as its patient has been told. */
interface Subject {
  readonly schedule: PatientSchedule;
  readonly indexed: PatientSchedule['items'][number];
  readonly current: Content;
  /** Has the recipients at every number. */
  readonly history: History;
}

export interface Message extends Contact {
  readonly channel: CampaignChannel;
  /** The recipients whose confirmation a cancellation voids, or the waiting reminders that a correction replaces. */
  readonly voidedIds: readonly string[];
}

export interface Plan {
  readonly messages: readonly Message[];
  readonly tasks: readonly (Task & Pick<Subject, 'schedule' | 'indexed'>)[];
  /** The appointments of which a patient has been told, and that the HIS states. */
  readonly stated: readonly Pick<Subject, 'schedule' | 'indexed'>[];
  /** The patients whose case time or the outcome of a message will decide. They must be compared again. */
  readonly undecidedRefs: readonly string[];
}

/** Selects corrections and cancellations. `keyOf` marks them in the ID, because the content is encrypted. */
export const IS_NOTICE = "id GLOB '*.c[0-9]*'";

const OF_PATIENTS = `patient_ref IN ${LISTED} AND IFNULL(+expires_wall_ms, 0) > ? ORDER BY rowid`;
/** Longer than an appointment is ever moved, so older recipients are not decrypted. */
const HISTORY_MS = 90 * DAY_MS;
const VOID_CONFIRMATIONS = `UPDATE campaign_recipients SET result = 'appointmentChanged', revision = revision + 1,
  changed_wall_ms = ? WHERE id IN ${LISTED} AND result IN ('confirmed', 'confirmedUnwritten')`;
const REPLACE_REMINDERS = `UPDATE campaign_recipients SET state = 'cancelled', result = 'appointmentChanged',
  revision = revision + 1, changed_wall_ms = ? WHERE id IN ${LISTED} AND state = 'waiting'`;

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

/** Closes the withheld and discarded notices that a later change has overtaken, so that this change is decided afresh. */
async function closeOvertaken(
  parts: CampaignParts,
  { campaignId, settings, smsTemplate, sessions }: Comparison,
  all: readonly Recipient[],
): Promise<readonly Recipient[]> {
  const closed = new Map<string, Recipient>();
  for (const one of all) {
    if (!isWithPerson(one) || one.campaignId !== campaignId) continue;
    const current = await findCurrent(parts, one, settings, sessions);
    if (current === 'unconfirmed') continue;
    if (
      current === undefined ||
      needsCorrection(one.content.values, current.content.values, one.channel, settings, smsTemplate)
    )
      closed.set(one.id, { ...one, result: 'appointmentChanged' });
  }
  await parts.recipients.save([...closed.values()]);
  return all.map((one) => closed.get(one.id) ?? one);
}

/** Also returns the patients to whom the HIS has moved an appointment of which one of these was told. */
async function readPatients(
  parts: CampaignParts,
  { nowWallMs }: Round,
  refs: readonly string[],
): Promise<readonly [readonly PatientSchedule[], readonly Recipient[]]> {
  const { his, recipients } = parts;
  const schedules = new Map<string, PatientSchedule>();
  const add = (schedule: PatientSchedule | undefined): unknown =>
    schedule && schedules.set(schedule.ref, schedule);
  const list = (): Promise<readonly Recipient[]> =>
    recipients.list(
      OF_PATIENTS,
      JSON.stringify([...schedules.values()].flatMap((one) => refsOf(parts, one))),
      nowWallMs - HISTORY_MS,
    );
  for (const ref of refs) add(await his.findSchedule(ref));
  const [asked, stored] = [[...schedules.values()], await list()];
  for (const one of stored) {
    const { link } = one.content;
    const has = (schedule: PatientSchedule): boolean =>
      schedule.appointments.some(({ id }) => id === link?.id) && isRecipientOf(parts, schedule, one);
    if (link !== undefined && link.startWallMs > nowWallMs - DAY_MS && !asked.some(has))
      add(await his.findHolder(link));
  }
  return [[...schedules.values()], schedules.size === asked.length ? stored : await list()];
}

async function describe(
  parts: CampaignParts,
  schedule: PatientSchedule,
  indexed: Subject['indexed'],
  all: readonly Recipient[],
): Promise<Subject> {
  const { item: appointment, bookedTime } = indexed;
  const { isPeriod, queueNumber, ...untimed } = appointment;
  return {
    schedule,
    indexed,
    current: await deriveContent(parts, schedule, appointment),
    history: {
      recipients: all.filter(
        (one) => one.content.link?.id === appointment.id && isRecipientOf(parts, schedule, one),
      ),
      booking: bookedTime && (await deriveContent(parts, schedule, { ...untimed, ...bookedTime })),
    },
  };
}

async function listMessages(
  parts: CampaignParts,
  round: Comparison,
  { schedule, indexed, current, history: { recipients, booking } }: Subject,
): Promise<readonly Message[]> {
  const { campaignId, settings, nowWallMs, fromWallMs, baselineWallMs, sessions } = round;
  const { item: appointment } = indexed;
  const history = {
    recipients: recipients.filter(({ content }) => content.number === current.number),
    booking,
  };
  const withheldFor = findWithholding(indexed, baselineWallMs);
  const messageOf = (
    reminder: Reminder,
    channel: CampaignChannel,
    voided: readonly Recipient[],
  ): Message => ({
    ...reminder,
    ...(reminder.content.corrects && {
      content: { ...reminder.content, plannedWallMs: nowWallMs, ...(withheldFor && { withheldFor }) },
    }),
    channel,
    mayBeRepeat: mayBeRepeat(reminder, indexed.changedWallMs, round),
    key: keyOf(parts, campaignId, appointment, reminder),
    patientRef: schedule.ref,
    voidedIds: voided.map(({ id }) => id),
  });
  if (appointment.status === 'cancelled' && settings.kind !== 'followUp') {
    const notice = decideCancellation(appointment, history, round);
    return notice && (await isCancellationOwed(parts, sessions, schedule, notice.content))
      ? [messageOf(notice, notice.channel, history.recipients)]
      : [];
  }
  if (lastArrivalOf(appointment) <= fromWallMs || !isWanted(appointment, settings)) return [];
  const messages: Message[] = [];
  for (const channel of settings.channels) {
    const reminder = decideReminder(appointment, current, history, channel, round);
    if (reminder === undefined) continue;
    const own = history.recipients.filter((one) => one.campaignId === campaignId && one.channel === channel);
    if (reminder.content.corrects === undefined) messages.push(messageOf(reminder, channel, []));
    else if (!(await isInCancelledSession(parts, sessions, schedule, appointment)))
      messages.push(
        messageOf(
          reminder,
          channel,
          own.filter(({ content }) => content.corrects === undefined),
        ),
      );
  }
  return messages;
}

/** @param isPlanned Whether this round adds a message that goes out at once, or the other node has just added one. */
async function listTasks(
  parts: CampaignParts,
  round: Comparison,
  { schedule, indexed, current, history }: Subject,
  isPlanned: boolean,
): Promise<Plan['tasks']> {
  const { item: appointment } = indexed;
  if (round.settings.kind === 'followUp' || schedule.patient.isDeceased === true) return [];
  const tasks = [decideReassignment(appointment, current, history, round)];
  const task = decideTask(appointment, current, history, round);
  if (task?.reason !== 'notTold') tasks.push(task);
  else if (isPlanned) tasks.push({ ...task, reason: 'undecided' });
  else if (
    appointment.status !== 'cancelled' ||
    (await isCancellationOwed(parts, round.sessions, schedule, task.told.content))
  )
    tasks.push(task);
  return tasks.flatMap((one) => (one === undefined ? [] : { ...one, schedule, indexed }));
}

export async function planReminders(
  parts: CampaignParts,
  given: Round,
  refs: readonly string[],
): Promise<Plan> {
  const { his, campaigns, recipients } = parts;
  const [schedules, stored] = await readPatients(parts, given, refs);
  // It is read after the records, because a poll writes both in one transaction.
  const baselineWallMs = await his.readBaseline();
  const round = {
    ...given,
    baselineWallMs,
    sessions: await campaigns.listCancelledSessions(given.nowWallMs),
  };
  const all = await closeOvertaken(parts, round, stored);
  const wanted = new Map<Subject, readonly Message[]>();
  for (const schedule of schedules)
    for (const indexed of schedule.items) {
      const subject = await describe(parts, schedule, indexed, all);
      wanted.set(subject, await listMessages(parts, round, subject));
    }
  const messages: Message[] = [];
  for (const channel of CAMPAIGN_CHANNELS) {
    const own = [...wanted.values()].flat().filter((one) => one.channel === channel);
    if (own.length > 0) messages.push(...(await recipients.filterNew([channel], own)));
  }
  // The other node may have added a message since the recipients were read, which is then not new here.
  const added =
    [...wanted.values()].flat().length > messages.length
      ? (await readPatients(parts, given, refs))[1].filter(({ id }) => !all.some((one) => one.id === id))
      : [];
  const tasks: Plan['tasks'][number][] = [];
  for (const [subject, own] of wanted) {
    const isPlanned =
      own.some((one) => messages.includes(one) && one.dueWallMs <= round.nowWallMs) ||
      added.some(({ content }) => content.link?.id === subject.indexed.item.id);
    tasks.push(...(await listTasks(parts, round, subject, isPlanned)));
  }
  return {
    messages,
    tasks: tasks.filter(({ reason }) => reason !== 'undecided'),
    stated: [...wanted.keys()].filter(
      ({ indexed, history }) =>
        indexed.item.status !== 'unconfirmed' &&
        (history.recipients.length > 0 || history.booking !== undefined),
    ),
    undecidedRefs: [
      ...all.flatMap(({ state, patientRef }) => (state === 'queued' ? (patientRef ?? []) : [])),
      ...tasks.flatMap(({ reason, schedule }) => (reason === 'undecided' ? schedule.ref : [])),
    ],
  };
}

/**
 * The brake: returns the notices as withheld if there are too many.
 * @param notices All that one round has planned.
 */
export async function applyBrake(
  { recipients }: CampaignParts,
  { nowWallMs }: Round,
  notices: readonly Message[],
): Promise<readonly Message[]> {
  if (notices.length === 0) return [];
  const recent = await recipients.list(`changed_wall_ms > ? AND ${IS_NOTICE}`, nowWallMs - BRAKE_MS);
  const contents = [...recent, ...notices].map(({ content }) => content);
  return isMassChange(contents, nowWallMs)
    ? notices.map((one) => ({ ...one, content: { withheldFor: 'mass', ...one.content } }))
    : notices;
}

export function planMessages(
  { recipients }: CampaignParts,
  { campaignId, nowWallMs }: Round,
  messages: readonly Message[],
): readonly Statement[] {
  const voiding = (sql: string, isChosen: (content: Content) => boolean): readonly Statement[] => {
    const ids = messages.flatMap(({ content, voidedIds }) => (isChosen(content) ? voidedIds : []));
    return ids.length === 0 ? [] : [[sql, nowWallMs, JSON.stringify(ids)]];
  };
  return [
    ...CAMPAIGN_CHANNELS.flatMap((channel) => {
      const own = messages.filter((one) => one.channel === channel);
      return own.length === 0 ? [] : [recipients.planAdd(campaignId, [channel], own)];
    }),
    ...voiding(VOID_CONFIRMATIONS, (one) => one.isCancellation === true && one.withheldFor === undefined),
    ...voiding(REPLACE_REMINDERS, (one) => !one.isCancellation),
  ];
}
