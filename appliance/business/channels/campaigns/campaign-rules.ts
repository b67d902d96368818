/** The decisions of campaigns: valid settings, quiet hours, the audience of a broadcast, and outcomes. Pure. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { NumberPlan } from '#cluster/base/telephone-number.js';
import { fillHint } from '#cluster/base/text-table.js';
import { ageRangeOf, findPhones } from '#cluster/base/written-text.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Patient } from '#cluster/contracts/patient.js';
import type { CountedContact } from '#cluster/contracts/sms.js';
import type { Timestamps } from '../../base/hl7/timestamp.js';
import {
  CAMPAIGN_VARIABLES,
  CONTACT_BARS,
  type CampaignVariable,
  type RecipientResult,
  type RecipientState,
} from '#cluster/schema/campaign-states.js';
import { isMobileNumber, listVariables } from '#cluster/rules/sms/model/sms-text.js';
import { addDays, dayOf, endOfDay } from '#cluster/base/calendar.js';
import { findCalendarEntry } from '#cluster/base/hospital-calendar.js';
import type { Routing } from '#cluster/schema/routing.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import { WITHDRAWN } from '../../base/send-check.js';
import { businessErrors } from '../../errors.js';
import { findRetryPauseMs } from '../sms/delivery-rules.js';
import { decideNoticeOutcome } from './clinic/clinic-rules.js';
import type { Recipient } from './recipient-store.js';
import { campaignHints } from './model/hints.js';

/** After this time a message without a receipt counts as unknown. A later receipt still corrects that. */
const RECEIPT_WAIT_MS = 30 * MINUTE_MS;
const DEFAULT_HOURS = 24;

export const offsetMsOf = ({ offsetHours = DEFAULT_HOURS }: CampaignSettings): number =>
  offsetHours * HOUR_MS;
export const validMsOf = ({ validHours = DEFAULT_HOURS }: CampaignSettings): number => validHours * HOUR_MS;

/** Undefined if the campaign or the message is exempt from the contact limit. The channels of one contact count once. */
export function findCountedContact(
  { kind, quietFrom, isUrgent = quietFrom === undefined }: CampaignSettings,
  { id, patientRef, content }: Recipient,
): CountedContact | undefined {
  if (kind === 'clinic' || (kind === 'broadcast' && isUrgent) || content.corrects !== undefined)
    return undefined;
  return { key: `campaign ${id.replace(/\.\w+$/, '')}`, ...(patientRef !== null && { patientRef }) };
}

export function variablesOf({ kind }: CampaignSettings): readonly CampaignVariable[] {
  if (kind === 'broadcast') return [];
  return CAMPAIGN_VARIABLES.filter((name) => kind === 'list' || name !== 'note');
}

export function invalid(field: keyof CampaignSettings | 'csvBase64', fix: string): Error {
  const problems = [{ path: field, problem: 'is missing or invalid', fix }];
  return businessErrors.CAMPAIGN_INVALID({ field, fix, problems });
}

/** Checks the rules that involve several fields. @throws CAMPAIGN_INVALID */
export function checkSettings(settings: CampaignSettings): void {
  const { kind, channels, callText, asksAnswer = false, quietFrom, quietUntil, regions = [] } = settings;
  const { ageMin = 0, ageMax = Infinity } = settings;
  const hasCalls = channels.some((channel) => channel !== 'sms');
  if (kind === 'clinic') throw invalid('kind', campaignHints.cancellationNotice.en);
  if (channels.length === 0 || (kind === 'broadcast' && channels.includes('agent')))
    throw invalid('channels', campaignHints.channels.en);
  if (hasCalls && callText === undefined) throw invalid('callText', campaignHints.content.en);
  if (asksAnswer && (kind === 'broadcast' || kind === 'followUp'))
    throw invalid('asksAnswer', campaignHints.answerOnlyInReminder.en);
  if ((quietFrom === undefined) !== (quietUntil === undefined) || (quietFrom ?? '') === quietUntil)
    throw invalid('quietUntil', campaignHints.differentTimes.en);
  if (kind === 'appointment' && settings.offsetHours === 0)
    throw invalid('offsetHours', campaignHints.reminderLead.en);
  if (kind === 'broadcast' && regions.length === 0) throw invalid('regions', campaignHints.noRegion.en);
  if (ageMin > ageMax) throw invalid('ageMax', campaignHints.ageOrder.en);
  if (settings.isUrgent === true && kind !== 'broadcast')
    throw invalid('isUrgent', campaignHints.urgentOnlyBroadcast.en);
  if (settings.pausesOnHolidays === true && (kind === 'appointment' || settings.isUrgent === true))
    throw invalid('pausesOnHolidays', campaignHints.neverPaused.en);
  const known: readonly string[] = variablesOf(settings);
  for (const field of ['smsText', 'callText'] as const) {
    const unknown = listVariables(settings[field] ?? '').find((name) => !known.includes(name));
    if (unknown !== undefined)
      throw invalid(field, fillHint(campaignHints.unknownVariable, { variable: `{${unknown}}` }));
  }
}

/** Returns the time until the quiet hours begin: 0 during them, and a day if there are none. */
export function untilQuietMs(settings: CampaignSettings, nowWallMs: number, timestamps: Timestamps): number {
  const { quietFrom, quietUntil } = settings;
  if (quietFrom === undefined || quietUntil === undefined) return DAY_MS;
  const msOf = (time: string): number =>
    Number(time.slice(0, 2)) * HOUR_MS + Number(time.slice(-2)) * MINUTE_MS;
  const timeOfDayMs = msOf(timestamps.format(nowWallMs).slice(8, 12)) + (nowWallMs % MINUTE_MS);
  const untilMs = (time: string): number => (msOf(time) - timeOfDayMs + DAY_MS) % DAY_MS || DAY_MS;
  return untilMs(quietUntil) < untilMs(quietFrom) ? 0 : untilMs(quietFrom);
}

/** Returns the time until a holiday pauses a campaign: 0 during one, and a day unless one begins tonight. */
export function untilHolidayMs(
  { pausesOnHolidays, departmentId }: CampaignSettings,
  routing: Routing | undefined,
  nowWallMs: number,
  zone: string,
): number {
  if (pausesOnHolidays !== true || routing === undefined) return DAY_MS;
  const isHoliday = (day: string): boolean =>
    findCalendarEntry(routing, departmentId ?? mainDepartmentOf(routing), day)?.kind === 'holiday';
  const today = dayOf(nowWallMs, zone);
  if (isHoliday(today)) return 0;
  return isHoliday(addDays(today, 1)) ? endOfDay(today, zone) - nowWallMs : DAY_MS;
}

/** Prefers a mobile number. */
export function findPatientNumber(
  { phones = [] }: Pick<Patient, 'phones'>,
  plan: NumberPlan,
): string | undefined {
  const numbers = phones.flatMap((phone) => findPhones(phone, plan));
  return numbers.find(isMobileNumber) ?? numbers[0];
}

/** The ID number names the region in which it was issued, so it is used only if the HIS gives no address. */
export function findRegion({ regionCode, idNumber }: Patient): string | undefined {
  return regionCode ?? idNumber?.slice(0, 6);
}

/**
 * A patient does not match a filter whose value the HIS has not given.
 * @param today `YYYYMMDD`.
 */
export function isInAudience(patient: Patient, settings: CampaignSettings, today: string): boolean {
  const { regions = [], sex, ageMin, ageMax } = settings;
  const region = findRegion(patient) ?? '';
  const [lowest, highest] =
    patient.birthDate === undefined ? [NaN, NaN] : ageRangeOf(patient.birthDate, today);
  return (
    patient.isDeceased !== true &&
    regions.some((prefix) => region.startsWith(prefix)) &&
    (sex === undefined || patient.sex === sex) &&
    (ageMin === undefined || lowest >= ageMin) &&
    (ageMax === undefined || highest <= ageMax)
  );
}

/** Counts a call that did not reach the patient, and schedules another if one is left. */
export function decideRetry(
  recipient: Recipient,
  result: RecipientResult,
  { attemptsMax, retryMinutes }: CampaignSettings,
  nowWallMs: number,
): Recipient {
  const attempts = recipient.attempts + 1;
  if (attempts >= attemptsMax) return { ...recipient, attempts, result, state: 'failed' };
  return {
    ...recipient,
    attempts,
    result,
    state: 'waiting',
    dueWallMs: nowWallMs + retryMinutes * MINUTE_MS,
  };
}

/** After a receipt that reports a failure, the recipient waits again, so that every check applies to the next SMS. */
function decideResending(failed: Recipient, nowWallMs: number): Recipient {
  const { problem, attempts, expiresWallMs } = failed;
  const dueWallMs = nowWallMs + (findRetryPauseMs('undelivered', problem ?? '', attempts) ?? Infinity);
  return dueWallMs < (expiresWallMs ?? Infinity) ? { ...failed, state: 'waiting', dueWallMs } : failed;
}

/** Applies the latest state of a recipient's SMS or automated call. */
export function decideOutcome(
  recipient: Recipient,
  settings: CampaignSettings,
  nowWallMs: number,
): Recipient {
  if (recipient.result === 'held') {
    const outcome = decideOutcome({ ...recipient, state: 'queued', result: null }, settings, nowWallMs);
    // The other site may have made the next attempt.
    return outcome.state === 'waiting'
      ? { ...recipient, attempts: outcome.attempts, dueWallMs: outcome.dueWallMs }
      : outcome;
  }
  const { news, channel, problem, pressedKey } = recipient;
  if (settings.kind === 'clinic' && problem !== WITHDRAWN)
    return decideNoticeOutcome(recipient, settings, nowWallMs);
  // A message reports several states for one attempt.
  const attempts = recipient.attempts - Number(recipient.state !== 'queued');
  const counted = (state: RecipientState, result: RecipientResult | null): Recipient => ({
    ...recipient,
    state,
    result,
    attempts: attempts + 1,
  });
  switch (news) {
    case 'sent':
      return { ...counted('sent', null), dueWallMs: nowWallMs + RECEIPT_WAIT_MS };
    case 'delivered':
      return counted('delivered', null);
    case 'answered':
      if (pressedKey === null) return counted('delivered', 'reached');
      return counted('delivered', pressedKey === '1' ? 'confirmed' : 'declined');
    case 'hungUp':
      return counted('failed', 'hungUp');
    case 'busy':
    case 'noAnswer':
      return decideRetry({ ...recipient, attempts }, news, settings, nowWallMs);
    case 'failed':
      if (channel === 'sms') return decideResending(counted('failed', 'undelivered'), nowWallMs);
      return decideRetry({ ...recipient, attempts }, 'undelivered', settings, nowWallMs);
    case 'optedOut':
      return { ...recipient, state: 'cancelled', result: 'doNotContact' };
    case 'limited':
      return { ...recipient, state: 'failed', result: 'limited' };
    case 'expired':
    case 'cancelled':
      // Nothing was sent. Any other cancellation by the contact check, or by a user of the SMS page, is final.
      if (
        news === 'expired' ||
        problem === WITHDRAWN ||
        problem === 'contactLimit' ||
        problem === 'unconfirmed'
      )
        return { ...recipient, attempts, state: 'waiting' };
      return {
        ...recipient,
        state: 'cancelled',
        result: CONTACT_BARS.find((bar) => bar === problem) ?? 'stopped',
      };
    case 'unknown':
    case null:
      return counted('unknown', 'noOutcome');
  }
}
