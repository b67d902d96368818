import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import {
  applyBrake,
  planMessages,
  planReminders,
} from '#appliance/business/channels/campaigns/plan-reminders.js';
import { RecipientStore } from '#appliance/business/channels/campaigns/recipient-store.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';

const NOW_MS = Date.UTC(2027, 0, 1);
const BASELINE_MS = NOW_MS - 5000;

const OUTCOMES = {
  delivered: "state = 'delivered', result = 'confirmed'",
  queued: "state = 'queued'",
  waiting: "state = 'waiting'",
  failed: "state = 'failed', result = 'undelivered'",
  discarded: "result = 'discarded'",
  /** The queued ones are delivered, and the others wait. */
  answered: "state = iif(state = 'queued', 'delivered', state)",
};
const SESSION = {
  departmentCode: '',
  doctor: '',
  fromWallMs: NOW_MS + 11 * HOUR_MS,
  toWallMs: NOW_MS + 12 * HOUR_MS,
};

/** What the index has in one round. Afterwards, the messages that wait are delivered and confirmed. */
interface Round {
  readonly hour?: number;
  readonly item?: Partial<Appointment>;
  readonly others?: readonly Partial<Appointment>[];
  readonly patient?: object;
  readonly schedule?: object;
  /** Another patient in the same round has the same number and appointment ID, at this hour. */
  readonly relativeHour?: number;
  readonly bookedHour?: number;
  /** The record is no newer than a first poll or a changed mapping. */
  readonly isBaseline?: true;
  readonly isCancelledByOutbox?: true;
  readonly fromHour?: number;
  readonly kind?: string;
  /** What becomes of the messages that wait or are queued, instead. */
  readonly outcome?: keyof typeof OUTCOMES;
  readonly formerPatientIds?: readonly string[];
  /** So many other appointments are changed in the same round, or were a moment ago. */
  readonly otherNotices?: readonly [now: number, stored: number];
  /** A clinic cancellation covers 11:00. */
  readonly hasCancelledSession?: true;
}

const CANCELLED = { item: { status: 'cancelled' } } as const;
const MOVED = { hour: 11 };
const MERGED = { schedule: { ref: 'q' }, patient: { id: 'Q' }, formerPatientIds: ['P'] };
const REMINDED = 'reminder 10:00 confirmed';

cases(
  'the messages about an appointment',
  async (rounds: readonly Round[], t) => {
    const context = await openTableContext(t, ['campaigns', 'campaign_recipients']);
    const { store } = context;
    await putRows(store.port, 'campaigns', { id: 'c', kind: 'appointment', state: 'running' });
    const recipients = new RecipientStore(context);
    const scope = { includes: () => true };
    let undecided: readonly string[] = [];
    let tasks: readonly string[] = [];
    for (const round of rounds) {
      const { hour = 10, bookedHour, fromHour = 0, kind = 'appointment', others = [] } = round;
      const item = {
        id: 'A',
        location: 'east',
        status: 'booked',
        startWallMs: NOW_MS + hour * HOUR_MS,
        ...round.item,
      };
      const appointments = [item, ...others.map((one) => ({ ...item, id: 'B', ...one }))];
      const changedWallMs = BASELINE_MS + (round.isBaseline ? 0 : 1);
      const bookedTime = bookedHour && { startWallMs: NOW_MS + bookedHour * HOUR_MS };
      const patient = { id: 'P', name: 'Li', phones: ['13800138000'], ...round.patient };
      const items = appointments.map((one) => ({
        item: one,
        changedWallMs,
        bookedTime,
        formerPatientIds: round.formerPatientIds,
      }));
      const schedule = { ref: 'p', mergedRefs: [], patient, appointments, items, ...round.schedule };
      const theirs = { ...item, startWallMs: NOW_MS + (round.relativeHour ?? 0) * HOUR_MS };
      const relative = round.relativeHour && {
        ...schedule,
        ref: 'relative',
        appointments: [theirs],
        items: [{ item: theirs, changedWallMs }],
      };
      const parts = {
        recipients,
        timestamps: new Timestamps('UTC'),
        getNumberPlan: async () => exampleRouting.numberPlan,
        sms: { getTemplate: () => '' },
        campaigns: { listCancelledSessions: async () => (round.hasCancelledSession ? [SESSION] : []) },
        his: {
          keys: { hash: (...words: string[]) => words.join(), patientRef: (id: string) => id.toLowerCase() },
          findHolder: async () => schedule,
          findSchedule: async (ref: string) => {
            if (ref === 'relative') return relative;
            return round.formerPatientIds ? { ...schedule, ref: 'p', appointments: [], items: [] } : schedule;
          },
          readBaseline: async () => BASELINE_MS,
          readScope: async () => scope,
          hasCancelled: async () => round.isCancelledByOutbox === true,
        },
      };
      const settings = { kind, channels: ['sms'], offsetHours: 24, smsText: '{location}' };
      const times = {
        nowWallMs: NOW_MS,
        fromWallMs: NOW_MS + fromHour * HOUR_MS,
        endWallMs: NOW_MS + 72 * HOUR_MS,
      };
      const asked = { campaignId: 'c', settings, scope, smsTemplate: '', ...times } as never;
      const plan = await planReminders(parts as never, asked, ['relative', 'p']);
      const [planned = [], stored = []] = (round.otherNotices ?? []).map((length, list) =>
        Array.from({ length }, (_, at) => ({
          key: `other${list}-${at}.c1`,
          content: { number: `${list} ${at}`, values: {}, plannedWallMs: NOW_MS },
          dueWallMs: 0,
        })),
      );
      await store.write([
        recipients.planAdd('c', ['sms'], stored),
        ['UPDATE campaign_recipients SET changed_wall_ms = ?', NOW_MS],
      ]);
      const braked = await applyBrake(parts as never, asked, [...plan.messages, ...planned] as never);
      const { outcome = 'delivered' } = round;
      const chosen = outcome === 'discarded' ? 'result IS NULL' : "state IN ('waiting', 'queued')";
      await store.write([
        ...planMessages(parts as never, asked, braked.slice(0, plan.messages.length)),
        [`UPDATE campaign_recipients SET ${OUTCOMES[outcome]} WHERE ${chosen}`],
      ]);
      tasks = plan.tasks.map(({ reason }) => `task ${reason}`);
      // A patient whose message has just been planned is always compared again.
      undecided = plan.messages.length > 0 ? [] : plan.undecidedRefs;
    }
    const lines = (await recipients.list('patient_ref IS NOT NULL ORDER BY rowid')).map(
      ({ content, result, state }) => {
        const kind = content.isCancellation ? 'cancellation' : content.corrects ? 'correction' : 'reminder';
        return `${kind} ${content.values['time']} ${result ?? state}`;
      },
    );
    return [...lines, ...tasks, ...undecided.map((ref) => `again ${ref}`)].join(', ');
  },
  [
    ['are one reminder, however often it is compared', [{}, {}], REMINDED],
    ['include a reminder from a first poll', [{ isBaseline: true }], REMINDED],
    ['are none for a request', [{ item: { status: 'requested' } }], ''],
    ['are none for one that is too soon', [{ fromHour: 10 }], ''],
    ['are none for a cancellation without a reminder', [CANCELLED], ''],
    ['are separate for two appointments', [{}, { others: [{}] }], `${REMINDED}, ${REMINDED}`],
    ['correct a move', [{}, MOVED], `${REMINDED}, correction 11:00 confirmed`],
    [
      'correct a change of place',
      [{ item: { location: 'east' } }, { item: { location: 'west' } }],
      `${REMINDED}, correction 10:00 confirmed`,
    ],
    [
      'correct a move back',
      [{}, MOVED, {}],
      `${REMINDED}, correction 11:00 confirmed, correction 10:00 confirmed`,
    ],
    ["correct a booking's confirmation", [{ bookedHour: 9 }], 'correction 10:00 confirmed'],
    [
      'start again for a new number',
      [{}, { ...MOVED, patient: { phones: ['13900139000'] } }],
      `${REMINDED}, reminder 11:00 confirmed`,
    ],
    [
      'follow a merge',
      [{}, { ...MOVED, schedule: { ref: 'q', mergedRefs: ['p'] } }],
      `${REMINDED}, correction 11:00 confirmed`,
    ],
    ["do not correct a relative's", [{}, { relativeHour: 11 }], `${REMINDED}, reminder 11:00 confirmed`],
    [
      'withhold a move that a changed mapping may have caused',
      [{}, { ...MOVED, isBaseline: true }, MOVED],
      `${REMINDED}, correction 11:00 withheld`,
    ],
    [
      'drop that once the record is as before',
      [{}, { ...MOVED, isBaseline: true }, {}],
      `${REMINDED}, correction 11:00 appointmentChanged`,
    ],
    [
      'take back a reminder, and void its confirmation',
      [{}, CANCELLED, CANCELLED],
      'reminder 10:00 appointmentChanged, cancellation 10:00 confirmed',
    ],
    [
      'withhold such a cancellation, and keep the confirmation',
      [{}, { ...CANCELLED, isBaseline: true }],
      `${REMINDED}, cancellation 10:00 withheld`,
    ],
    [
      'do not repeat the SMS of a cancellation through Wardline',
      [{}, { ...CANCELLED, isCancelledByOutbox: true }],
      REMINDED,
    ],
    [
      'do not keep the patient from a replacement at that time',
      [{}, { ...CANCELLED, others: [{ status: 'booked' }] }],
      `${REMINDED}, ${REMINDED}`,
    ],
    ['do not take back a follow-up', [{}, { ...CANCELLED, kind: 'followUp' }], REMINDED],
    [
      'are compared again while one is on its way',
      [{ outcome: 'queued' }, { outcome: 'queued' }],
      'reminder 10:00 queued, again p',
    ],
    [
      'correct a move that came while the reminder was on its way',
      [{ outcome: 'queued' }, { hour: 35, outcome: 'answered' }, { hour: 35 }],
      'reminder 10:00 delivered, correction 11:00 confirmed',
    ],
    [
      'cancel the time of a correction that was on its way',
      [
        {},
        { ...MOVED, outcome: 'queued' },
        { ...MOVED, ...CANCELLED, outcome: 'answered' },
        { ...MOVED, ...CANCELLED },
      ],
      'reminder 10:00 appointmentChanged, correction 11:00 delivered, cancellation 11:00 confirmed',
    ],
    [
      'replace a waiting reminder by a correction',
      [{}, { hour: 59 }, { hour: 59, outcome: 'waiting' }, { hour: 59, item: { location: 'west' } }],
      `${REMINDED}, correction 11:00 confirmed, reminder 11:00 appointmentChanged, correction 11:00 confirmed`,
    ],
    ['are none while it is unconfirmed', [{ item: { status: 'unconfirmed' } }], ''],
    [
      'leave an unconfirmed one to the staff',
      [{}, { ...MOVED, item: { status: 'unconfirmed' } }],
      `${REMINDED}, task unconfirmed`,
    ],
    [
      'withhold the cancellation of a deleted row',
      [
        {},
        { item: { status: 'cancelled', isDeleted: true } },
        { item: { status: 'cancelled', isDeleted: true } },
      ],
      `${REMINDED}, cancellation 10:00 withheld`,
    ],
    [
      'correct a move among 99 others',
      [{}, { ...MOVED, otherNotices: [49, 50] }, MOVED],
      `${REMINDED}, correction 11:00 confirmed`,
    ],
    [
      'withhold a move among 100 others',
      [{}, { ...MOVED, otherNotices: [50, 50] }, MOVED],
      `${REMINDED}, correction 11:00 withheld`,
    ],
    [
      'do not repeat a discarded notice',
      [{}, { ...MOVED, isBaseline: true, outcome: 'discarded' }, MOVED],
      `${REMINDED}, correction 11:00 discarded`,
    ],
    [
      'tell the next change after a discarded one',
      [{}, { ...MOVED, isBaseline: true, outcome: 'discarded' }, { ...MOVED, item: { location: 'west' } }],
      `${REMINDED}, correction 11:00 confirmed`,
    ],
    [
      'leave a failed correction to the staff',
      [{}, { ...MOVED, outcome: 'failed' }, MOVED],
      `${REMINDED}, correction 11:00 undelivered, task notTold`,
    ],
    [
      'leave a cancellation to the staff if the number has changed too',
      [{}, { ...CANCELLED, patient: { phones: ['13900139000'] } }],
      `${REMINDED}, task notTold`,
    ],
    [
      'leave a move into a cancelled session to the staff',
      [{}, { ...MOVED, hasCancelledSession: true }],
      `${REMINDED}, task notTold`,
    ],
    [
      'are none for a patient who has died',
      [{}, { item: { status: 'unconfirmed' }, patient: { isDeceased: true } }],
      REMINDED,
    ],
    ['do not repeat a reminder under a new patient ID', [{}, MERGED], REMINDED],
    [
      'correct a move under a new patient ID',
      [{}, { ...MERGED, ...MOVED }],
      `${REMINDED}, correction 11:00 confirmed`,
    ],
    [
      'remind another person who has it now, and leave the first to the staff',
      [{}, { ...MERGED, patient: { id: 'Q', name: 'Other', phones: ['13900139000'] } }],
      `${REMINDED}, ${REMINDED}, task reassigned`,
    ],
  ],
);
