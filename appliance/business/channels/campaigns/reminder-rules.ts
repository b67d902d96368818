/** Decides which reminder an appointment needs, given what its patient has been told. Pure. */
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { CampaignChannel } from '#firmware-config/schema/campaign-states.js';
import { listVariables } from '#firmware-config/sms/model/sms-text.js';
import { isOpen } from '../../patients/his/records.js';
import type { Values } from './campaign-messages.js';
import type { Content, Recipient } from './recipient-store.js';

/** A corrected name does not change where the patient goes, so it is no reason for a second message. */
const DIRECTIONS = ['department', 'doctor', 'location'] as const;

/** Many systems never report that a visit took place, so only a cancellation or a no-show prevents a follow-up. */
export function isWanted(appointment: Appointment, { kind }: CampaignSettings): boolean {
  return isOpen(appointment) || (kind === 'followUp' && appointment.status === 'fulfilled');
}

export function isInClinics({ department }: Appointment, { hisDepartments = [] }: CampaignSettings): boolean {
  return (
    hisDepartments.length === 0 ||
    hisDepartments.some((one) => one === department?.code || one === department?.name)
  );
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
  if (state === 'failed') return result === 'hungUp' || content.correction !== undefined;
  return state !== 'cancelled' && !isPending(recipient);
}

/**
 * Returns the reminder that is missing on one channel: the first one, or the correction of the last one.
 * @param earlier The patient's recipients on that channel, oldest first.
 */
export function decideReminder(
  appointment: Appointment,
  current: Content,
  earlier: readonly Recipient[],
  settings: CampaignSettings,
  smsTemplate: string,
): Content | undefined {
  const countOf = ({ content }: Recipient): number => content.correction?.count ?? 0;
  const own = earlier.filter(
    ({ content }) => content.link?.id === appointment.id && content.number === current.number,
  );
  // A pending reminder takes its values from the record when it goes out.
  if (own.some((one) => isPending(one) && isSameTime(one.content.values, current.values))) return undefined;
  const last = own
    .filter(mayHaveBeenTold)
    .toSorted((a, b) => countOf(a) - countOf(b))
    .at(-1);
  if (last === undefined || settings.kind !== 'appointment')
    return isInClinics(appointment, settings) ? current : undefined;
  const told = last.content.values;
  // A patient who still expects to come at that time is told the new place even if it is another campaign's clinic.
  const isConcerned = isSameTime(told, current.values)
    ? last.result?.startsWith('declined') !== true
    : isInClinics(appointment, settings);
  return isConcerned && needsCorrection(told, current.values, last.channel, settings, smsTemplate)
    ? { ...current, correction: { count: countOf(last) + 1, told } }
    : undefined;
}
