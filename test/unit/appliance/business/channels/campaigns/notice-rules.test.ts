import {
  decideReassignment,
  decideTask,
  findWithholding,
  isMassChange,
  mayBeRepeat,
} from '#appliance/business/channels/campaigns/notice-rules.js';
import type { Content, Recipient } from '#appliance/business/channels/campaigns/recipient-store.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';

const NOW_MS = 1000 * HOUR_MS;

cases(
  'a single notice',
  ({ isDeleted, changedWallMs = 51 }: { readonly isDeleted?: true; readonly changedWallMs?: number }) =>
    findWithholding({ item: { isDeleted } as never, changedWallMs }, 50) ?? 'goes out',
  [
    ['goes out', {}, 'goes out'],
    ['waits if only a deleted row backs it', { isDeleted: true }, 'deleted'],
    ['waits if the change is no newer than a first poll', { changedWallMs: 50 }, 'baseline'],
  ],
);

cases(
  'the notices of 100 appointments, and one more,',
  (more: Partial<Content>) => {
    const notice = (id: number): Content => ({
      number: '138',
      values: {},
      link: { patientId: 'P', id: `A${id}`, startWallMs: 0 },
      plannedWallMs: NOW_MS,
    });
    return isMassChange(
      [...Array.from({ length: 100 }, (_, id) => notice(id)), { ...notice(100), ...more }],
      NOW_MS,
    );
  },
  [
    ['are a mass change', {}, true],
    ['are one within ten minutes', { plannedWallMs: NOW_MS - 10 * MINUTE_MS + 1 }, true],
    ['are none after ten minutes', { plannedWallMs: NOW_MS - 10 * MINUTE_MS }, false],
    ['are none if that is a second channel', { link: { patientId: 'P', id: 'A1', startWallMs: 0 } }, false],
    [
      'are one if another number has that ID',
      { number: '139', link: { patientId: 'Q', id: 'A1', startWallMs: 0 } },
      true,
    ],
  ],
);

/** All times are hours from now. */
const at = (hours: number, more: Partial<Content> = {}): Content => ({
  number: '138',
  link: { patientId: 'P', id: 'A', startWallMs: NOW_MS + hours * HOUR_MS },
  values: { name: 'Li', date: String(hours), time: '09:00' },
  ...more,
});
const told = (content: Content, more: Partial<Recipient> = {}) =>
  ({
    campaignId: 'own',
    channel: 'sms',
    state: 'delivered',
    result: null,
    dueWallMs: NOW_MS,
    content,
    ...more,
  }) as Recipient;
const notice = (hours: number, more: Partial<Recipient> = {}, ageMs = 0) =>
  told(at(hours, { corrects: {}, plannedWallMs: NOW_MS - ageMs }), more);
const CANCELLATION = told(at(20, { corrects: {}, isCancellation: true }));
const WAITING = { state: 'waiting' } as const;

/** Ordinarily, the patient has been reminded of an appointment in 20 hours, which still stands. */
interface Given {
  readonly now?: Content;
  readonly status?: string;
  readonly doubtMs?: number;
  readonly first?: Recipient | null;
  readonly later?: readonly Recipient[];
  readonly booking?: Content;
}

function decide(rule: typeof decideTask, given: Given): string {
  const { now = at(20), doubtMs, status = 'booked', first = told(at(20)), later = [], booking } = given;
  const doubt = doubtMs !== undefined && { status: 'unconfirmed', doubt: { sinceWallMs: NOW_MS - doubtMs } };
  const task = rule(
    { id: 'A', status, startWallMs: now.link?.startWallMs, ...doubt } as never,
    now,
    { recipients: [...(first === null ? [] : [first]), ...later], booking },
    {
      campaignId: 'own',
      settings: { kind: 'appointment', channels: ['sms'] },
      scope: { includes: () => true },
      smsTemplate: '',
      nowWallMs: NOW_MS,
    } as never,
  );
  return task === undefined ? 'none' : `${task.reason} ${task.told.content.values.date}`;
}

const GRACE_MS = 15 * MINUTE_MS;
const MOVED = { now: at(30) };
const NOT_TOLD = 'notTold 20';
const UNDECIDED = 'undecided 20';

cases('the task for a patient', (given: Given) => decide(decideTask, given), [
  ['is none while the reminder is right', {}, 'none'],
  ['waits during the grace period', { doubtMs: GRACE_MS - 1 }, UNDECIDED],
  ['is to check an appointment that stays unconfirmed', { doubtMs: GRACE_MS }, 'unconfirmed 20'],
  [
    'is that after a booking by phone too',
    { doubtMs: GRACE_MS, first: null, booking: at(20) },
    'unconfirmed 20',
  ],
  ['is none without a reminder', { doubtMs: GRACE_MS, first: told(at(20), WAITING) }, 'none'],
  ['is that after a cancellation too', { doubtMs: GRACE_MS, later: [CANCELLATION] }, 'unconfirmed 20'],
  ['is none once the time has passed', { doubtMs: GRACE_MS, first: told(at(0)) }, 'none'],
  [
    'is none if the patient has declined',
    { doubtMs: GRACE_MS, first: told(at(20), { result: 'declinedUnwritten' }) },
    'none',
  ],
  ['is to tell a move that no message tells', MOVED, NOT_TOLD],
  ['is to tell a cancellation', { status: 'cancelled' }, NOT_TOLD],
  ['is to tell that the time no longer holds', { status: 'requested' }, NOT_TOLD],
  ['is to tell that a cancellation is taken back', { later: [CANCELLATION] }, NOT_TOLD],
  ['is none after the cancellation has arrived', { status: 'cancelled', later: [CANCELLATION] }, 'none'],
  ['is none after a check-in', { ...MOVED, status: 'fulfilled' }, 'none'],
  [
    'is left to the other campaign whose message it was',
    { ...MOVED, first: told(at(20), { campaignId: 'other' }) },
    'none',
  ],
  ['is none after a correction', { ...MOVED, later: [notice(30)] }, 'none'],
  ['is none after the correction of a booking', { ...MOVED, booking: at(20), first: notice(30) }, 'none'],
  [
    "is none after another campaign's correction",
    { ...MOVED, later: [notice(30, { campaignId: 'other' })] },
    'none',
  ],
  ['is none if the gateway has accepted it', { ...MOVED, later: [notice(30, { state: 'sent' })] }, 'none'],
  [
    'is none without its receipt',
    { ...MOVED, later: [notice(30, { state: 'unknown', result: 'noReceipt' })] },
    'none',
  ],
  ...(
    [
      ['failed', 'undelivered'],
      ['failed', 'hungUp'],
      ['unknown', 'noOutcome'],
      ['cancelled', 'doNotContact'],
    ] as const
  ).map(
    ([state, result]) =>
      [
        `is to tell it after the result ${result}`,
        { ...MOVED, later: [notice(30, { state, result })] },
        NOT_TOLD,
      ] as const,
  ),
  [
    'is to take back what may have arrived',
    { later: [notice(30, { state: 'unknown', result: 'noOutcome' })] },
    'notTold 30',
  ],
  [
    'is to take back what was half heard',
    { later: [notice(30, { state: 'failed', result: 'hungUp' })] },
    'notTold 30',
  ],
  [
    'is none for what is held and was not sent',
    { later: [notice(30, { state: 'unknown', result: 'held' })] },
    'none',
  ],
  [
    'is none if the notice is withheld',
    { ...MOVED, later: [notice(30, { state: 'cancelled', result: 'withheld' })] },
    'none',
  ],
  [
    'is none if it was discarded',
    { ...MOVED, later: [notice(30, { state: 'cancelled', result: 'discarded' })] },
    'none',
  ],
  [
    'waits for a correction',
    { ...MOVED, later: [notice(30, { ...WAITING, dueWallMs: NOW_MS + 1 }, GRACE_MS)] },
    UNDECIDED,
  ],
  [
    'waits for a reminder that is due at a new number',
    { ...MOVED, later: [told(at(30), WAITING)] },
    UNDECIDED,
  ],
  [
    'does not wait for a later reminder',
    { ...MOVED, later: [told(at(30), { ...WAITING, dueWallMs: NOW_MS + 1 })] },
    NOT_TOLD,
  ],
  ['waits three hours before the visit', { now: at(3), later: [notice(3, WAITING, GRACE_MS)] }, UNDECIDED],
  ['waits a little even then', { now: at(2.9), later: [notice(2.9, WAITING, GRACE_MS - 1)] }, UNDECIDED],
  [
    'waits no longer if the visit is near',
    { now: at(2.9), later: [notice(2.9, WAITING, GRACE_MS)] },
    NOT_TOLD,
  ],
  [
    'waits no longer if the old time is near',
    { first: told(at(2.9)), later: [notice(20, WAITING, GRACE_MS)] },
    'notTold 2.9',
  ],
]);

const ANOTHERS = { number: '139', link: { ...at(20).link!, patientId: 'Q' }, values: { name: 'Wang' } };

cases(
  'an appointment that the HIS has given to another patient ID',
  (given: Given) => decide(decideReassignment, { now: ANOTHERS, ...given }),
  [
    ['is a task', {}, 'reassigned 20'],
    ['is a task after the new patient has been reminded', { later: [told(ANOTHERS)] }, 'reassigned 20'],
    ['is none with the same name', { now: { ...ANOTHERS, values: { name: 'Li' } } }, 'none'],
    ['is none after a list without names', { first: told(at(20, { values: {} })) }, 'none'],
    ['is none with the same number', { now: { ...ANOTHERS, number: '138' } }, 'none'],
    ['is none if the ID is the same after all', { now: { ...ANOTHERS, link: at(20).link } }, 'none'],
    ['is none after a cancellation', { later: [CANCELLATION] }, 'none'],
    ['is none without a reminder', { first: null }, 'none'],
  ],
);

cases(
  'a reminder after a restore at time 50, in a campaign that was resumed at 70,',
  ({
    dueWallMs = 50,
    changedWallMs = 70,
    corrects,
  }: {
    dueWallMs?: number;
    changedWallMs?: number;
    corrects?: object;
  }) =>
    mayBeRepeat({ dueWallMs, content: { corrects } as Content }, changedWallMs, {
      restoredWallMs: 50,
      resumedWallMs: 70,
    }),
  [
    ['may be a repeat if it was due by then', {}, true],
    ['is none if it is due later', { dueWallMs: 51 }, false],
    ['is none if its appointment is newer than the resumption', { changedWallMs: 71 }, false],
    ['is none if it is a correction, about which a person is asked', { corrects: {} }, false],
  ],
);
