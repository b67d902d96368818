import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { planReminders } from '#appliance/business/channels/campaigns/plan-reminders.js';
import { RecipientStore } from '#appliance/business/channels/campaigns/recipient-store.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';

const NOW_MS = Date.UTC(2027, 0, 1);
const BASELINE_MS = NOW_MS - 5000;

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
  readonly staysQueued?: true;
}

const CANCELLED = { item: { status: 'cancelled' } } as const;
const MOVED = { hour: 11 };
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
    for (const round of rounds) {
      const { hour = 10, bookedHour, fromHour = 0, kind = 'appointment', others = [] } = round;
      const item = { id: 'A', status: 'booked', startWallMs: NOW_MS + hour * HOUR_MS, ...round.item };
      const appointments = [item, ...others.map((one) => ({ ...item, id: 'B', ...one }))];
      const changedWallMs = BASELINE_MS + (round.isBaseline ? 0 : 1);
      const bookedTime = bookedHour && { startWallMs: NOW_MS + bookedHour * HOUR_MS };
      const patient = { id: 'P', phones: ['13800138000'], ...round.patient };
      const items = appointments.map((one) => ({ item: one, changedWallMs, bookedTime }));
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
        campaigns: { listCancelledSessions: async () => [] },
        his: {
          keys: { hash: (...words: string[]) => words.join() },
          findSchedule: async (ref: string) => (ref === 'relative' ? relative : schedule),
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
      const plan = await planReminders(
        parts as never,
        { campaignId: 'c', settings, scope, smsTemplate: '', ...times } as never,
        ['relative', 'p'],
      );
      const next = round.staysQueued ? "state = 'queued'" : "state = 'delivered', result = 'confirmed'";
      await store.write([
        ...plan.statements,
        [`UPDATE campaign_recipients SET ${next} WHERE state = 'waiting'`],
      ]);
      undecided = plan.undecidedRefs;
    }
    const lines = (await recipients.list('1 ORDER BY rowid')).map(({ content, result, state }) => {
      const kind = content.isCancellation ? 'cancellation' : content.corrects ? 'correction' : 'reminder';
      return `${kind} ${content.values['time']} ${result ?? state}`;
    });
    return [...lines, ...undecided.map((ref) => `again ${ref}`)].join(', ');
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
      [{ staysQueued: true }, {}],
      'reminder 10:00 queued, again p',
    ],
  ],
);
