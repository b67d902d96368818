/** Finds the sessions and the patients of a clinic cancellation, and starts its campaign (docs/adr/0082). */
import { randomBytes } from 'node:crypto';
import { dateTimeText, dayOf, instantOf, isDay, periodOf } from '#cluster/base/calendar.js';
import type { Handlers, ParamsOf } from '#cluster/base/contract.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { badField } from '#cluster/base/request-errors.js';
import type { CampaignSettings, CancelledSession } from '#cluster/contracts/campaigns.js';
import type {
  ClinicContract,
  ClinicSession,
  SessionChoice,
} from '#cluster/contracts/clinic-cancellations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { LISTED } from '#cluster/store/store.js';
import { isMobileNumber } from '#firmware-config/sms/model/sms-text.js';
import { businessErrors } from '../../../errors.js';
import { scanAppointments } from '../../../patients/his/patients/scan-appointments.js';
import { isOpen, present } from '../../../patients/his/records.js';
import { planSms, valuesOf, writeDate } from '../campaign-messages.js';
import type { CampaignParts } from '../campaign-parts.js';
import { findPatientNumber } from '../campaign-rules.js';
import type { StoredCampaign } from '../campaign-store.js';
import { planResult, type Contact } from '../recipient-store.js';
import {
  isInSession,
  NOTICE_ATTEMPTS,
  NOTICE_CALL,
  NOTICE_TEMPLATE,
  writeNoticeSms,
} from './clinic-rules.js';

/** An appointment in the session. Its contact has no key yet, because that depends on the campaign. */
interface Affected extends Omit<Contact, 'key'> {
  readonly appointment: Appointment;
  readonly patientId: string;
  readonly mergedRefs: readonly string[];
}

const ENROL_INTERVAL_MS = MINUTE_MS;
/** A change is stamped before it is committed, and by the clock of either node. */
const CHANGE_MARGIN_MS = 30_000;
const OFFERS_MAX = 3;
const OFFER_PERIOD_MS = 14 * DAY_MS;
const PART_NAMES = { morning: '上午', afternoon: '下午', wholeDay: '全天' };
/** The channel in the ID of every recipient. */
const ID_CHANNELS = ['sms'] as const;

export class ClinicCancellations {
  readonly #parts: CampaignParts;
  readonly #onStarted: () => void;
  /** When this process last looked for new appointments, by campaign. */
  readonly #enrolledWallMs = new Map<string, number>();

  constructor(parts: CampaignParts, onStarted: () => void) {
    this.#parts = parts;
    this.#onStarted = onStarted;
  }

  get handlers(): Handlers<ClinicContract> {
    return {
      clinicSessions: async ({ day }) => ({
        sessions: await this.#listSessions(day),
        isComplete: this.#parts.his.hasFeed,
      }),
      previewClinicCancellation: ({ session }) => this.#preview(session),
      cancelClinic: async (request) => ({ id: await this.#start(request) }),
      acknowledgeNotice: async ({ id, position, by }) => {
        const { store, nowWallMs } = this.#parts;
        const isOpenNotice = `rowid = ? AND state NOT IN ('delivered', 'cancelled')
          AND campaign_id = (SELECT id FROM campaigns WHERE id = ? AND kind = 'clinic')`;
        await store.write(planResult('reached', by, nowWallMs(), [isOpenNotice, position, id]));
        return { done: true };
      },
    };
  }

  /** Adds the patients who have been booked into the session since it was cancelled. Does so at most once a minute. */
  async enrol({ id, settings: { session }, createdWallMs }: StoredCampaign): Promise<void> {
    const { store, recipients, his, nowWallMs } = this.#parts;
    const [lastWallMs, now] = [this.#enrolledWallMs.get(id) ?? createdWallMs, nowWallMs()];
    if (session === undefined || Math.abs(now - lastWallMs) < ENROL_INTERVAL_MS || !(await his.isReady()))
      return;
    const affected = await this.#listAffected(session, lastWallMs - CHANGE_MARGIN_MS);
    // A merge changes the patient's ID, and with it the key of a patient who is listed already.
    const merged = await recipients.list(
      `patient_ref IN ${LISTED} AND campaign_id = ?`,
      JSON.stringify(affected.flatMap(({ mergedRefs }) => mergedRefs)),
      id,
    );
    const isListed = ({ mergedRefs, appointment }: Affected): boolean =>
      merged.some(
        (one) => mergedRefs.includes(one.patientRef ?? '') && one.content.link?.id === appointment.id,
      );
    const open = affected.filter((one) => isOpen(one.appointment) && !isListed(one));
    const added = await recipients.filterNew(ID_CHANNELS, this.#contactsOf(id, open));
    if (added.length > 0) await store.write([recipients.planAdd(id, ID_CHANNELS, added)]);
    this.#enrolledWallMs.set(id, now);
  }

  /** @throws PANEL_BAD_REQUEST, HIS_NO_INTERFACE */
  async #getPeriod(day: string, part: SessionChoice['part']) {
    const { his, timeZone, nowWallMs } = this.#parts;
    const refuse = (): Error =>
      badField('day', 'is not a coming day', 'Choose a session that has not ended.');
    if (!isDay(day)) throw refuse();
    if (!(await his.isReady())) throw businessErrors.HIS_NO_INTERFACE({ use: 'patients' });
    const { from, to } = periodOf([day, day], timeZone);
    const noonWallMs = instantOf(`${day} 12:00:00`, timeZone);
    const toWallMs = part === 'morning' ? noonWallMs : to + 1;
    if (toWallMs <= nowWallMs()) throw refuse();
    return { fromWallMs: part === 'afternoon' ? noonWallMs : from, toWallMs };
  }

  async #listSessions(day: string): Promise<readonly ClinicSession[]> {
    const period = await this.#getPeriod(day, 'wholeDay');
    const noonWallMs = instantOf(`${day} 12:00:00`, this.#parts.timeZone);
    const sessions = new Map<string, ClinicSession>();
    for (const { department, doctor = '', startWallMs, status } of await scanAppointments(
      this.#parts,
      period,
    )) {
      if (!isOpen({ status }) && status !== 'cancelled') continue;
      const { code: departmentCode = '', name: departmentName = departmentCode } = department ?? {};
      const key = JSON.stringify([departmentCode, doctor]);
      const known = sessions.get(key) ?? { departmentCode, departmentName, doctor, morning: 0, afternoon: 0 };
      const part = startWallMs < noonWallMs ? 'morning' : 'afternoon';
      sessions.set(key, { ...known, [part]: known[part] + 1 });
    }
    return [...sessions].toSorted(([a], [b]) => a.localeCompare(b, 'zh')).map(([, session]) => session);
  }

  /** Returns the open and the cancelled appointments of a session, earliest first. */
  async #listAffected(session: CancelledSession, changedSinceWallMs = 0): Promise<readonly Affected[]> {
    const { his, timestamps, getNumberPlan } = this.#parts;
    const plan = await getNumberPlan();
    // After a merge of two patients, a row may hold only the time. The schedule joins it with the rest.
    const candidates = (await scanAppointments(this.#parts, session, changedSinceWallMs)).filter(
      (one) => isInSession(session, one) || (one.department ?? one.doctor) === undefined,
    );
    const affected = new Map<string, Affected>();
    for (const patientRef of new Set(candidates.map((one) => one.patientRef))) {
      const schedule = await his.findSchedule(patientRef);
      if (schedule === undefined) continue;
      const { ref, mergedRefs, patient, appointments } = schedule;
      const number = findPatientNumber(patient, plan) ?? '';
      for (const appointment of appointments) {
        const { id, startWallMs, status } = appointment;
        if (!isInSession(session, appointment) || (!isOpen(appointment) && status !== 'cancelled')) continue;
        affected.set(JSON.stringify([ref, id]), {
          appointment,
          patientId: patient.id,
          mergedRefs,
          content: {
            number,
            values: valuesOf(patient, appointment, timestamps),
            link: { patientId: patient.id, id, startWallMs },
            knownIds: appointments.map((one) => one.id),
          },
          patientRef: ref,
          firstChannel: isMobileNumber(number) ? 'sms' : 'call',
          isDeceased: patient.isDeceased === true,
          dueWallMs: 0,
          // A patient may be on the way, or already waiting, after the time of the appointment.
          expiresWallMs: session.toWallMs,
        });
      }
    }
    return [...affected.values()].toSorted((a, b) => a.appointment.startWallMs - b.appointment.startWallMs);
  }

  #contactsOf(campaignId: string, affected: readonly Affected[]): readonly Contact[] {
    const { keys } = this.#parts.his;
    return affected.map((one) => ({
      ...one,
      key: keys.hash('clinic', campaignId, one.patientId, one.appointment.id),
    }));
  }

  /** Returns the first free time in each of the next half days of the department. Empty if the HIS offers none. */
  async #listOffers(session: CancelledSession): Promise<readonly string[]> {
    const { slots, campaigns, timeZone } = this.#parts;
    const { departmentCode, fromWallMs, toWallMs } = session;
    if (departmentCode === '') return [];
    const find = async (period: Record<'fromWallMs' | 'toWallMs', number>) => {
      try {
        return (await slots.find({ departmentCode, ...period })).slots;
      } catch (error) {
        if (isOperatingError(error, 'HIS_NO_INTERFACE') || isOperatingError(error, 'HIS_UNAVAILABLE'))
          return [];
        throw error;
      }
    };
    const [cancelled, during, after] = await Promise.all([
      campaigns.listCancelledSessions(fromWallMs),
      find({ fromWallMs, toWallMs }),
      find({ fromWallMs: toWallMs, toWallMs: toWallMs + OFFER_PERIOD_MS }),
    ]);
    const offers = new Map<string, string>();
    for (const slot of [...during, ...after]) {
      // The HIS may not have closed the session yet, and a slot without a doctor may belong to it.
      const isCancelled = [session, ...cancelled].some((one) =>
        isInSession(one, { department: { code: departmentCode, name: '' }, doctor: one.doctor, ...slot }),
      );
      const day = dayOf(slot.startWallMs, timeZone);
      const time = dateTimeText(slot.startWallMs, timeZone).slice(11, 16);
      const halfDay = `${day} ${String(time < '12')}`;
      if (!isCancelled && !offers.has(halfDay)) offers.set(halfDay, `${writeDate(day)} ${time}`);
    }
    return [...offers.values()].slice(0, OFFERS_MAX);
  }

  async #prepare({ day, part, departmentCode, doctor }: SessionChoice) {
    const { sms } = this.#parts;
    const period = { departmentCode, doctor, ...(await this.#getPeriod(day, part)) };
    const [affected, offers] = await Promise.all([this.#listAffected(period), this.#listOffers(period)]);
    const departmentName = affected[0]?.appointment.department?.name ?? departmentCode;
    const settings: CampaignSettings = {
      name: [day, PART_NAMES[part], departmentName, doctor].filter(Boolean).join(' '),
      kind: 'clinic',
      channels: ['sms', 'call', 'agent'],
      ...(sms.getTemplate(NOTICE_TEMPLATE) !== '' && { templateId: NOTICE_TEMPLATE }),
      smsText: writeNoticeSms(offers),
      callText: NOTICE_CALL,
      attemptsMax: NOTICE_ATTEMPTS,
      retryMinutes: 1,
      session: period,
    };
    return { settings, session: period, affected };
  }

  async #preview(choice: SessionChoice) {
    const { sms, recipients } = this.#parts;
    const { settings, affected } = await this.#prepare(choice);
    const optedOut = await recipients.filterDoNotContact(affected.map(({ content }) => content.number));
    const patients = affected.map(
      ({ appointment, content: { number, values }, isDeceased, firstChannel = 'sms' }) => {
        const channel = optedOut.has(number) ? 'agent' : firstChannel;
        return {
          name: values.name ?? '',
          number,
          startWallMs: appointment.startWallMs,
          isCancelled: !isOpen(appointment),
          firstStep: isDeceased === true ? 'deceased' : number === '' ? 'noNumber' : channel,
        } as const;
      },
    );
    const reached = affected.find(({ firstChannel }) => firstChannel === 'sms')?.content;
    const smsText =
      reached && (await sms.preview(planSms(settings, reached.number, reached.values)).catch(() => null));
    return { patients, smsText: smsText ?? null };
  }

  /** The campaign and its recipients are stored in one transaction, so a node that fails leaves all or nothing. */
  async #start(request: ParamsOf<ClinicContract['cancelClinic']>): Promise<string> {
    const { store, campaigns, recipients } = this.#parts;
    const { includesCancelled, waitMinutes, callsAtNight, departmentId, by } = request;
    const prepared = await this.#prepare(request.session);
    const affected = prepared.affected.filter(({ appointment }) => includesCancelled || isOpen(appointment));
    if (prepared.affected.length === 0)
      throw badField('doctor', 'has no appointments in this session', 'Choose one of the listed values.');
    const id = randomBytes(6).toString('hex');
    const settings = {
      ...prepared.settings,
      retryMinutes: waitMinutes,
      ...(!callsAtNight && { quietFrom: '21:00', quietUntil: '07:00' }),
      ...present({ departmentId }),
    };
    await store.write([
      campaigns.planAddClinic(id, settings, prepared.session, by),
      recipients.planAdd(id, ID_CHANNELS, this.#contactsOf(id, affected)),
    ]);
    if ((await store.read(['SELECT 1 FROM campaigns WHERE id = ?', id])).length === 0)
      throw badField(
        'doctor',
        'has a cancelled session at this time',
        'Choose a session that is not cancelled yet.',
      );
    this.#onStarted();
    return id;
  }
}
