/** Decides when a person must act: on notices that may be wrong, and on patients who may be misinformed (docs/adr/0155). Pure. */
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { WithholdingReason } from '#cluster/schema/campaign-states.js';
import { isOpen } from '../../patients/connectors/records.js';
import type { Content, Recipient } from './recipient-store.js';
import {
  expectedUntil,
  findBooking,
  isPending,
  isWithPerson,
  needsCorrection,
  type History,
  type ReminderRound,
} from './reminder-rules.js';

/** The brake counts the notices of this time. */
export const BRAKE_MS = 10 * MINUTE_MS;
/** More than a doctor's whole day, so that the cancellation of one clinic passes. */
const NOTICES_MAX = 100;
/** A row often leaves a view for some minutes, while it is edited or the view is refreshed. */
const GRACE_MS = 15 * MINUTE_MS;
/** A patient may set off this long before an appointment. */
export const JOURNEY_MS = 3 * HOUR_MS;

/** Returns why the notice of one change waits for a person, whatever else has changed. */
export function findWithholding(
  { item, changedWallMs }: { readonly item: Appointment; readonly changedWallMs: number },
  baselineWallMs: number,
): WithholdingReason | undefined {
  if (item.isDeleted === true) return 'deleted';
  return changedWallMs <= baselineWallMs ? 'baseline' : undefined;
}

/**
 * Whether a reminder may have gone out between the backup and its restore, which has left no record of it.
 * @param resumedWallMs When the campaign was last started or resumed. A later change of the appointment is news.
 */
export function mayBeRepeat(
  { dueWallMs, content }: Pick<Recipient, 'dueWallMs' | 'content'>,
  changedWallMs: number,
  { restoredWallMs, resumedWallMs }: Readonly<Record<'restoredWallMs' | 'resumedWallMs', number>>,
): boolean {
  return content.corrects === undefined && dueWallMs <= restoredWallMs && changedWallMs <= resumedWallMs;
}

/**
 * Whether so many appointments have changed that the HIS may be at fault. Each counts once, on however many channels.
 * @param notices The new ones and the stored ones, of all campaigns.
 */
export function isMassChange(notices: readonly Content[], nowWallMs: number): boolean {
  const recent = notices.filter(({ plannedWallMs = 0 }) => plannedWallMs > nowWallMs - BRAKE_MS);
  return new Set(recent.map(({ link, number }) => `${number} ${link?.id ?? ''}`)).size > NOTICES_MAX;
}

/** Whether a message went to another person than the one who has the appointment now. A merge keeps the name or the number. */
export function isAnothers(told: Content, current: Content): boolean {
  return (
    told.link?.patientId !== current.link?.patientId &&
    (told.values.name ?? current.values.name) !== current.values.name &&
    told.number !== current.number
  );
}

/** A patient who has hung up may have heard enough to come. */
const mayHaveArrived = ({ state, result }: Recipient): boolean =>
  state === 'sent' ||
  state === 'delivered' ||
  (state === 'unknown' && result !== 'held') ||
  result === 'hungUp';

/** Many gateways send no receipts, so their acceptance has to be enough. */
const hasArrived = ({ result }: Recipient): boolean => result !== 'noOutcome' && result !== 'hungUp';

type Told = Pick<Recipient, 'channel' | 'result' | 'content'>;

/** Returns the messages of this campaign that may be the last that the patient has, and whose time is still ahead. */
function listBelieved(appointment: Appointment, history: History, round: ReminderRound): readonly Told[] {
  const arrived = history.recipients.filter(mayHaveArrived);
  const lastAt = arrived.findLastIndex(hasArrived);
  const booking = lastAt < 0 ? findBooking(appointment, { ...history, recipients: [] }, round) : undefined;
  const own = arrived.slice(Math.max(0, lastAt)).filter(({ campaignId }) => campaignId === round.campaignId);
  return [...(booking === undefined ? [] : [booking]), ...own].filter(
    ({ content, result }) =>
      expectedUntil(content) > round.nowWallMs && result?.startsWith('declined') !== true,
  );
}

export interface Task {
  /** `undecided`: time or a message may settle it, so the patient must be compared again. */
  readonly reason: 'unconfirmed' | 'notTold' | 'reassigned' | 'undecided';
  readonly told: Told;
}

/**
 * Compares the last that a patient was told with the HIS, and returns what no message will put right.
 * @param history Has the recipients at every number.
 */
export function decideTask(
  appointment: Appointment,
  current: Content,
  history: History,
  round: ReminderRound,
): Task | undefined {
  const { settings, smsTemplate, nowWallMs } = round;
  const { status, doubt } = appointment;
  const believed = listBelieved(appointment, history, round);
  const expecting = believed.findLast(({ content }) => !content.isCancellation);
  if (status === 'unconfirmed') {
    // A cancellation is in doubt too: the HIS may have taken it back before the row went missing.
    const told = believed.at(-1);
    const isOver = nowWallMs - (doubt?.sinceWallMs ?? 0) >= GRACE_MS;
    return told && { reason: isOver ? 'unconfirmed' : 'undecided', told };
  }
  const differs = ({ content, channel }: Told): boolean =>
    content.isCancellation === true ||
    needsCorrection(content.values, current.values, channel, settings, smsTemplate);
  const isOff = status === 'cancelled' || status === 'requested';
  const told = isOpen(appointment) ? believed.findLast(differs) : isOff ? expecting : undefined;
  if (told === undefined) return undefined;
  const pending = history.recipients.filter(isPending);
  // The alarm is the task for a withheld notice, and a person has answered for a discarded one.
  if (pending.some(isWithPerson)) return undefined;
  const isNear =
    Math.min(told.content.link?.startWallMs ?? 0, appointment.startWallMs) < nowWallMs + JOURNEY_MS;
  const isComing = ({ content, dueWallMs }: Recipient): boolean => {
    const { corrects, plannedWallMs = dueWallMs } = content;
    const isDue = corrects !== undefined || dueWallMs <= nowWallMs;
    return isDue && !(isNear && nowWallMs - plannedWallMs >= GRACE_MS);
  };
  return { reason: pending.some(isComing) ? 'undecided' : 'notTold', told };
}

/** Returns the task for a patient who expects to come to an appointment that the HIS has given to another person. */
export function decideReassignment(
  appointment: Appointment,
  current: Content,
  { recipients }: History,
  round: ReminderRound,
): Task | undefined {
  const theirs = recipients.filter(({ content }) => isAnothers(content, current));
  const told = listBelieved(appointment, { recipients: theirs, booking: undefined }, round).at(-1);
  return told && !told.content.isCancellation ? { reason: 'reassigned', told } : undefined;
}
