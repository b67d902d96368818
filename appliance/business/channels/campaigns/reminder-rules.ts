/** Decides which reminder an appointment needs, given what its patient has been told. Pure. */
import { HOUR_MS } from '#cluster/base/durations.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { CAMPAIGN_CHANNELS, type CampaignChannel } from '#cluster/schema/campaign-states.js';
import { listVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { ClinicScope } from '../../patients/access/outreach-index.js';
import { isOpen } from '../../patients/connectors/records.js';
import type { Values } from './campaign-messages.js';
import { offsetMsOf, validMsOf } from './campaign-rules.js';
import type { Contact, Content, Recipient } from './recipient-store.js';

export type Reminder = Pick<Contact, 'content' | 'dueWallMs' | 'expiresWallMs'>;

export interface ReminderRound {
  readonly settings: CampaignSettings;
  readonly scope: ClinicScope;
  /** The text of the campaign's SMS template. */
  readonly smsTemplate: string;
  readonly nowWallMs: number;
  /** Only a correction is added for an appointment from this time on. */
  readonly endWallMs: number;
}

/** A correction takes the place of a reminder that would be due within this time. */
const REPLACES_MS = 12 * HOUR_MS;
/** A corrected name does not change where the patient goes, so it is no reason for a second message. */
const DIRECTIONS = ['department', 'doctor', 'location'] as const;

/** Many systems never report that a visit took place, so only a cancellation or a no-show prevents a follow-up. */
export function isWanted(appointment: Appointment, { kind }: CampaignSettings): boolean {
  return isOpen(appointment) || (kind === 'followUp' && appointment.status === 'fulfilled');
}

export function isInClinics(
  { department }: Appointment,
  { hisDepartments = [] }: CampaignSettings,
  scope: ClinicScope,
): boolean {
  const isChosen =
    hisDepartments.length === 0 ||
    hisDepartments.some((one) => one === department?.code || one === department?.name);
  return isChosen && scope.includes(department);
}

const isSameTime = (one: Values, other: Values): boolean =>
  one.date === other.date && one.time === other.time;

/**
 * Whether the time has changed, or a direction that the message names and that the HIS still states.
 * @param smsTemplate The text of the campaign's SMS template.
 */
export function needsCorrection(
  told: Values,
  current: Values,
  channel: CampaignChannel,
  { smsText = '', callText = '' }: CampaignSettings,
  smsTemplate: string,
): boolean {
  const named = listVariables(channel === 'sms' ? `${smsText} ${smsTemplate}` : callText);
  return (
    !isSameTime(told, current) ||
    DIRECTIONS.some((name) => named.includes(name) && (current[name] ?? told[name]) !== told[name])
  );
}

const isPending = ({ state, result }: Recipient): boolean =>
  state === 'waiting' || state === 'queued' || result === 'held';

/** A correction that has failed counts too, or it would be made again and again. */
function mayHaveBeenTold(recipient: Recipient): boolean {
  const { state, result, content } = recipient;
  if (state === 'failed') return result === 'hungUp' || content.corrects !== undefined;
  return state !== 'cancelled' && !isPending(recipient);
}

function findLastTold(recipients: readonly Recipient[]): Recipient | undefined {
  return recipients
    .filter(mayHaveBeenTold)
    .toSorted((a, b) => (a.content.sequence ?? 0) - (b.content.sequence ?? 0))
    .at(-1);
}

/**
 * Returns the message with which a campaign takes back its reminder of a cancelled appointment. A patient gets one,
 * however many campaigns and channels have reminded.
 * @param own The recipients of all campaigns for this appointment and number.
 */
export function decideCancellation(
  campaignId: string,
  own: readonly Recipient[],
  nowWallMs: number,
): (Reminder & { readonly channel: CampaignChannel }) | undefined {
  const lastOf = (id: string, channel: CampaignChannel): Recipient | undefined =>
    findLastTold(own.filter((one) => one.campaignId === id && one.channel === channel));
  const isKnown = own.some(
    (one) =>
      (one.content.isCancellation === true || one.result?.startsWith('declined') === true) &&
      (isPending(one) || lastOf(one.campaignId, one.channel) === one),
  );
  const [last] = CAMPAIGN_CHANNELS.flatMap((channel) => lastOf(campaignId, channel) ?? []);
  if (isKnown || last === undefined) return undefined;
  const { number, values, link, sequence = 0 } = last.content;
  if (link === undefined || link.startWallMs <= nowWallMs) return undefined;
  return {
    channel: last.channel,
    content: { number, values, link, sequence: sequence + 1, corrects: values, isCancellation: true },
    dueWallMs: nowWallMs,
    expiresWallMs: link.startWallMs,
  };
}

/**
 * Returns the reminder that is missing on one channel: the usual one, or the correction of the last one.
 * @param earlier The patient's recipients on that channel, oldest first.
 */
export function decideReminder(
  appointment: Appointment,
  current: Content,
  earlier: readonly Recipient[],
  { settings, scope, smsTemplate, nowWallMs, endWallMs }: ReminderRound,
): Reminder | undefined {
  const { id, startWallMs } = appointment;
  const own = earlier.filter(({ content }) => content.link?.id === id && content.number === current.number);
  // A pending reminder takes its values from the record when it goes out.
  const pending = own.filter(
    (one) => isPending(one) && !(one.content.isCancellation && one.state === 'waiting'),
  );
  if (pending.some(({ content }) => content.link?.startWallMs === startWallMs)) return undefined;
  const isBefore = settings.kind === 'appointment';
  const dueWallMs = startWallMs + (isBefore ? -1 : 1) * offsetMsOf(settings);
  const expiresWallMs = isBefore ? startWallMs : dueWallMs + validMsOf(settings);
  const usual = (content: Content): Reminder | undefined =>
    startWallMs < endWallMs && isInClinics(appointment, settings, scope)
      ? { content, dueWallMs, expiresWallMs }
      : undefined;
  const last = findLastTold(own);
  if (last === undefined || !isBefore) return usual(current);
  const { link: { startWallMs: toldWallMs = 0 } = {}, sequence = 0, isEarly = false } = last.content;
  // After a cancellation the patient expects no visit, so any time corrects it.
  const told = last.content.isCancellation ? {} : last.content.values;
  const next = { ...current, sequence: sequence + 1 };
  // A patient who still means to come as told is corrected at once, even if the clinic is now another campaign's.
  const isExpecting = toldWallMs > nowWallMs && last.result?.startsWith('declined') !== true;
  if (!isExpecting || !needsCorrection(told, current.values, last.channel, settings, smsTemplate))
    return isEarly || toldWallMs !== startWallMs ? usual(next) : undefined;
  const content = { ...next, corrects: told };
  if (dueWallMs < nowWallMs + REPLACES_MS) return { content, dueWallMs: nowWallMs, expiresWallMs };
  return {
    content: { ...content, isEarly: true },
    dueWallMs: nowWallMs,
    expiresWallMs: Math.min(toldWallMs, startWallMs),
  };
}
