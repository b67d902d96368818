/**
 * The decisions of a clinic cancellation. It has one recipient for each appointment, whose channel moves from SMS to an
 * automated call to an agent, so an appointment cannot have two outcomes. Pure.
 */
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { CampaignSettings, CancelledSession, StoppedSession } from '#cluster/contracts/campaigns.js';
import type { Appointment, Slot } from '#cluster/contracts/patient.js';
import type { RecipientResult } from '#cluster/schema/campaign-states.js';
import { isMobileNumber } from '#cluster/rules/sms/model/sms-text.js';
import { lastArrivalOf, type VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import { isOpen } from '../../../patients/connectors/records.js';
import { NOTICE_PROMPT } from '../../sms/model/abilities.js';
import type { Recipient } from '../recipient-store.js';

/** The SMS, the automated call, and three calls by agents. */
export const NOTICE_ATTEMPTS = 5;

// Anyone may hold the phone, so only the agent's script names the patient, the department and the doctor.
export const NOTICE_CALL =
  '您好，这里是医院预约中心。您或家人预约的{date}{time}的门诊停诊，请勿按原时间到院，非常抱歉。已知悉请按1，需要改约请按2。';
export const NOTICE_SCRIPT =
  '请先确认对方是{name}本人；如不是，只说明日期和时间，不要提及科室和医生。您预约的{date}{time}{department}{doctor}的门诊停诊，非常抱歉。现在可以为您改约其他时间。';

/** @param offers The times of other slots. */
export function writeNoticeSms(offers: readonly string[]): string {
  const offer = offers.length === 0 ? '' : `目前可改约：${offers.join('、')}。`;
  return `您或家人预约的{date} {time}门诊停诊，请勿按原时间到院，非常抱歉。${offer}${NOTICE_PROMPT}`;
}

const PART_NAMES = { morning: '上午', afternoon: '下午', wholeDay: '全天' };

export function nameSession({ day, part, doctor, doctorId }: StoppedSession, departmentName: string): string {
  return [day, PART_NAMES[part], departmentName, doctor || doctorId].filter(Boolean).join(' ');
}

/** The hospital may have cancelled an appointment or deleted its row without telling the patient. */
export const mayCome = ({ status }: Pick<Appointment, 'status'>): boolean =>
  isOpen({ status }) || status === 'cancelled' || status === 'unconfirmed';

type Doctor = Pick<Slot, 'doctor' | 'doctorId'>;

export const hasDoctor = ({ doctor = '', doctorId = '' }: Doctor): boolean => doctor + doctorId !== '';

/** A morning session that ends at 12:30 is not part of the afternoon, but a whole-day session is. */
const OVERRUN_MS = 2 * HOUR_MS;

export function isInPart(visit: VisitTime, fromWallMs: number, toWallMs: number): boolean {
  const { startWallMs } = visit;
  return (
    startWallMs < toWallMs && (startWallMs >= fromWallMs || lastArrivalOf(visit) > fromWallMs + OVERRUN_MS)
  );
}

/**
 * @returns `maybe` if the clinic and the time match and the doctor cannot be compared: one side names none, or only one
 *   side has an ID for the name that both have. Only a user can then decide.
 */
export function matchSession(
  session: CancelledSession,
  { department, doctor = '', doctorId = '', ...time }: Omit<Slot, 'id'>,
): 'yes' | 'maybe' | 'no' {
  const isInPeriod = isInPart(time, session.fromWallMs, session.toWallMs);
  if (!isInPeriod || (department?.code ?? '') !== session.departmentCode) return 'no';
  const { doctorId: sessionId } = session;
  if (sessionId === undefined) return doctor === session.doctor ? 'yes' : 'no';
  if (sessionId !== '' && doctorId !== '') return doctorId === sessionId ? 'yes' : 'no';
  if (doctor === '' || session.doctor === '') return 'maybe';
  if (doctor !== session.doctor) return 'no';
  return doctorId === sessionId ? 'yes' : 'maybe';
}

/**
 * A hospital often cancels the appointments in the HIS before the patients know, so a cancellation alone does not end
 * the notice. A move does, which some systems report as a cancellation and a new appointment. An appointment at the
 * same time counts even if it came first, because the notice names only the time and would keep the patient from it.
 */
export function needsNotice(
  session: CancelledSession,
  { link, knownIds = [] }: Recipient['content'],
  appointments: readonly Appointment[],
): boolean {
  const own = appointments.find(({ id }) => id === link?.id);
  if (own === undefined) return true;
  if (matchSession(session, own) === 'no' || own.status === 'fulfilled') return false;
  const isReplacement = (other: Appointment): boolean =>
    isOpen(other) &&
    (!knownIds.includes(other.id) || other.startWallMs === own.startWallMs) &&
    (other.department?.code ?? '') === session.departmentCode &&
    matchSession(session, other) !== 'yes';
  return isOpen(own) || !appointments.some(isReplacement);
}

/** Returns a notice to its first channel. */
export function restartNotice(recipient: Recipient): Recipient {
  const { number } = recipient.content;
  return {
    ...recipient,
    channel: isMobileNumber(number) ? 'sms' : 'call',
    state: number === '' ? 'failed' : 'waiting',
    result: number === '' ? 'noNumber' : null,
    attempts: 0,
    agent: null,
    dueWallMs: 0,
  };
}

/**
 * Whether a correction has voided what a notice has achieved or failed at. One that is in an outbox or with an agent is
 * left to the check at that place.
 * @param current The notice as `findCurrentNotice` has derived it.
 */
export function needsRestart({ state, result, content }: Recipient, current: Recipient): boolean {
  if (state === 'queued' || result === 'held') return false;
  if (state === 'cancelled') return result === 'appointmentChanged' || result === 'deceased';
  if (state === 'delivered') return current.content.link?.startWallMs !== content.link?.startWallMs;
  return current.content.number !== content.number;
}

/** Passes a recipient on to the next channel. */
export function escalate(recipient: Recipient, result: RecipientResult, dueWallMs: number): Recipient {
  const channel = recipient.channel === 'sms' ? 'call' : 'agent';
  return { ...recipient, channel, state: 'waiting', result, dueWallMs };
}

/** Applies the state of a notice's SMS or automated call. Only a key acknowledges a call, because a machine may answer. */
export function decideNoticeOutcome(
  recipient: Recipient,
  { retryMinutes }: CampaignSettings,
  nowWallMs: number,
): Recipient {
  const { news, channel, problem, pressedKey } = recipient;
  const tried = { ...recipient, attempts: recipient.attempts + 1 };
  const afterWait = channel === 'sms' ? nowWallMs + retryMinutes * MINUTE_MS : nowWallMs;
  switch (news) {
    case 'answered':
      if (pressedKey === null) return escalate(tried, 'unacknowledged', nowWallMs);
      return { ...tried, state: 'delivered', result: pressedKey === '1' ? 'acknowledged' : 'wantsRebooking' };
    // Unlike a reminder, a notice that may not have arrived is followed by another.
    case 'sent':
    case 'delivered':
    case 'unknown':
    case null:
      return escalate(tried, 'unacknowledged', afterWait);
    case 'hungUp':
    case 'busy':
    case 'noAnswer':
      return escalate(tried, news, nowWallMs);
    case 'failed':
      return escalate(tried, 'undelivered', nowWallMs);
    case 'optedOut':
      return escalate(recipient, 'doNotContact', nowWallMs);
    case 'limited':
    case 'expired':
    case 'cancelled':
      if (problem === 'deceased' || problem === 'appointmentChanged')
        return { ...recipient, state: 'cancelled', result: problem };
      return escalate(recipient, problem === 'doNotContact' ? problem : 'undelivered', nowWallMs);
  }
}
