import { AppointmentReminders } from '#appliance/business/channels/campaigns/appointment-reminders.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';

const NOW_MS = 1_700_000_000_000;

/** Ordinarily, the process has just started, and the patient `told` has had a reminder for tomorrow. */
interface Given {
  readonly row?: Row;
  readonly kind?: string;
  readonly hasFeed?: false;
  /** Makes it a later round, in which the appointments of these patients have changed. */
  readonly changed?: readonly string[];
}

const LIST = { kind: 'list' };
const PAST = { expires_wall_ms: NOW_MS - 12 * HOUR_MS };

cases(
  'the patients whose messages a round compares with the index',
  async ({ row, kind = 'appointment', hasFeed, changed }: Given, t) => {
    const context = await openTableContext(t, ['campaign_recipients']);
    await putRows(context.store.port, 'campaign_recipients', {
      id: 'key.sms',
      campaign_id: 'c',
      patient_ref: 'told',
      expires_wall_ms: NOW_MS + DAY_MS,
      changed_wall_ms: NOW_MS,
      ...row,
    });
    const compared: string[] = [];
    const time = { wallMs: NOW_MS };
    const campaign = { id: 'c', changedWallMs: 1, settings: { kind, channels: ['sms'], offsetHours: 24 } };
    const reminders = new AppointmentReminders({
      ...context,
      nowWallMs: () => time.wallMs,
      sms: { getTemplate: () => '' },
      campaigns: { get: async () => campaign, listCancelledSessions: async () => [] },
      recipients: { list: async () => [], save: async () => true },
      his: {
        hasFeed: hasFeed ?? true,
        isReady: async () => true,
        readScope: async () => ({ version: 1 }),
        readBaseline: async () => 0,
        readRestoredWallMs: async () => 0,
        listWithAppointments: async () => ['due'],
        listWithBookings: async () => ['booked'],
        listWithChangedAppointments: async () => changed,
        findSchedule: async (ref: string) => void compared.push(ref),
      },
    } as never);
    await reminders.enrol(campaign as never, () => true);
    if (changed === undefined) return compared.join();
    compared.length = 0;
    time.wallMs += 2 * MINUTE_MS;
    await reminders.enrol(campaign as never, () => true);
    return compared.join();
  },
  [
    ['are those who are due, were reminded, or have booked', {}, 'due,told,booked'],
    ["leave out another campaign's", { row: { campaign_id: 'other' } }, 'due,booked'],
    [
      'include one whose session may be under way',
      { row: { expires_wall_ms: PAST.expires_wall_ms + 1 } },
      'due,told,booked',
    ],
    ['leave out a past appointment', { row: PAST }, 'due,booked'],
    [
      'include one who was told of a move',
      { row: { ...PAST, id: 'key.c1.sms', changed_wall_ms: NOW_MS - 15 * DAY_MS } },
      'due,told,booked',
    ],
    ['leave out one who was told long ago', { row: { changed_wall_ms: NOW_MS - 16 * DAY_MS } }, 'due,booked'],
    ['later include one whose appointment has changed', { changed: ['told'] }, 'due,told,booked'],
    ['later leave out the others', { changed: ['other'] }, 'due,booked'],
    [
      'later include one whose notice has failed',
      { changed: [], row: { id: 'key.c1.sms', result: 'undelivered' } },
      'due,told,booked',
    ],
    [
      'later leave out one whose notice was overtaken',
      { changed: [], row: { id: 'key.c1.sms', result: 'appointmentChanged' } },
      'due,booked',
    ],
    ['are only its own for a list', LIST, 'told'],
    ['are none for a list without a feed', { ...LIST, hasFeed: false }, ''],
    ['need no feed for reminders', { hasFeed: false }, 'due,told,booked'],
    ['get no correction from a follow-up', { kind: 'followUp' }, 'due'],
  ],
);
