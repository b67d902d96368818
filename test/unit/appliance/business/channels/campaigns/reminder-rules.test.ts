import type { Content, Recipient } from '#appliance/business/channels/campaigns/recipient-store.js';
import {
  decideCancellation,
  decideReminder,
  isWanted,
  needsCorrection,
  type Reminder,
} from '#appliance/business/channels/campaigns/reminder-rules.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { cases } from '#test/support/cases.js';

const SETTINGS = {
  kind: 'appointment',
  channels: ['sms'],
  offsetHours: 24,
  smsText: '{date} {time} {location}',
} as unknown as CampaignSettings;
const VALUES = { date: 'd', time: '09:00', department: 'eye', doctor: 'Li', location: 'east' };

/** All times are hours from now. */
const at = (hours: number, more: Partial<Content> = {}): Content => ({
  number: '138',
  link: { patientId: 'P', id: 'A', startWallMs: hours * HOUR_MS },
  ...more,
  values: { ...VALUES, date: String(hours), ...more.values },
});
const WEST = { values: { location: 'west' } };
const told = (content: Content, more: Partial<Recipient> = {}) =>
  ({ campaignId: 'own', channel: 'sms', state: 'delivered', result: null, content, ...more }) as Recipient;
const OTHER = { campaignId: 'other' };
const CORRECTION = { sequence: 1, corrects: VALUES, named: ['location'] };
const CANCELLATION = { sequence: 1, corrects: VALUES, isCancellation: true } as const;
const WITHHELD = { state: 'cancelled', result: 'withheld' } as const;

interface Given {
  readonly now?: Content;
  readonly earlier?: readonly Recipient[];
  readonly booking?: Content;
  readonly settings?: Partial<CampaignSettings>;
  readonly isInScope?: boolean;
}

function open({ now = at(20), earlier = [], booking, settings, isInScope = true }: Given) {
  const appointment = {
    id: 'A',
    status: 'booked',
    startWallMs: now.link?.startWallMs,
    department: { code: 'E', name: 'eye' },
  };
  const round = {
    campaignId: 'own',
    settings: { ...SETTINGS, ...settings },
    scope: { includes: () => isInScope } as never,
    smsTemplate: '',
    nowWallMs: 0,
    endWallMs: 72 * HOUR_MS,
  };
  return { now, appointment: appointment as Appointment, history: { recipients: earlier, booking }, round };
}

function describe(reminder: Reminder | undefined): string {
  if (reminder === undefined) return 'none';
  const { content, dueWallMs, expiresWallMs = 0 } = reminder;
  const kind = content.isCancellation ? 'cancellation' : content.corrects ? 'correction' : 'reminder';
  const marks = [content.isEarly && 'early', kind, content.sequence && `#${content.sequence}`].filter(
    Boolean,
  );
  return `${marks.join(' ')} of ${content.values['date']}, from ${dueWallMs / HOUR_MS} to ${expiresWallMs / HOUR_MS}`;
}

const USUAL = 'reminder of 20, from -4 to 20';
const MOVED = 'correction #1 of 20, from 0 to 20';
const SESSION = { values: { time: '09:30', endTime: '12:00' } };

cases(
  'the message that an appointment needs',
  (given: Given) => {
    const { now, appointment, history, round } = open(given);
    return describe(decideReminder(appointment, now, history, 'sms', round));
  },
  [
    ['is a reminder a day ahead', {}, USUAL],
    ['is none once it has begun', { now: at(0) }, 'none'],
    ['is none yet beyond the round', { now: at(72) }, 'none'],
    ["is none outside the campaign's reach", { isInScope: false }, 'none'],
    ['is none in a clinic that was not chosen', { settings: { hisDepartments: ['X'] } }, 'none'],
    ['is a reminder in a clinic chosen by code', { settings: { hisDepartments: ['X', 'E'] } }, USUAL],
    ['is a reminder in a clinic chosen by name', { settings: { hisDepartments: ['eye'] } }, USUAL],
    [
      'is a follow-up a day later',
      { now: at(-2), settings: { kind: 'followUp', validHours: 5 } },
      'reminder of -2, from 22 to 27',
    ],
    [
      'is no correction of a follow-up',
      { earlier: [told(at(10))], settings: { kind: 'followUp', validHours: 5 } },
      'reminder of 20, from 44 to 49',
    ],
    ['is none after the reminder', { earlier: [told(at(20))] }, 'none'],
    ...(['waiting', 'queued'] as const).map(
      (state) =>
        [`is none while one is ${state}`, { earlier: [told(at(20, WEST), { state })] }, 'none'] as const,
    ),
    [
      'is none while one is held',
      { earlier: [told(at(20), { state: 'cancelled', result: 'held' })] },
      'none',
    ],
    [
      'is none while a correction is withheld',
      { earlier: [told(at(10)), told(at(20, CORRECTION), WITHHELD)] },
      'none',
    ],
    [
      'is a reminder if the waiting one is for another time',
      { earlier: [told(at(10), { state: 'waiting' })] },
      USUAL,
    ],
    [
      'is a reminder if only another campaign has one',
      { earlier: [told(at(20), OTHER), told(at(20), { ...OTHER, state: 'waiting' })] },
      USUAL,
    ],
    [
      'is a reminder if only another channel has one',
      { earlier: [told(at(20), { channel: 'call' }), told(at(20), { channel: 'call', state: 'waiting' })] },
      USUAL,
    ],
    [
      'is a correction of the SMS although a call was later',
      { earlier: [told(at(10)), told(at(20), { channel: 'call' })] },
      MOVED,
    ],
    [
      'is none while an early correction waits',
      {
        now: at(36),
        earlier: [told(at(10)), told(at(36, { ...CORRECTION, isEarly: true }), { state: 'waiting' })],
      },
      'none',
    ],
    [
      'is none while a cancellation is on its way',
      { earlier: [told(at(20, CANCELLATION), { state: 'queued' })] },
      'none',
    ],
    ['is a correction after a move', { earlier: [told(at(10))] }, MOVED],
    ['is a correction after a change of place', { earlier: [told(at(20, WEST))] }, MOVED],
    [
      'is a correction even in a clinic that is no longer its own',
      { earlier: [told(at(10))], isInScope: false },
      MOVED,
    ],
    ['is no correction of a message that failed', { earlier: [told(at(10), { state: 'failed' })] }, USUAL],
    [
      'is no correction of a message that was cancelled',
      { earlier: [told(at(10), { state: 'cancelled' })] },
      USUAL,
    ],
    [
      'is a correction of a call that was hung up',
      { earlier: [told(at(10), { state: 'failed', result: 'hungUp' })] },
      MOVED,
    ],
    [
      'is no second attempt at a correction that failed',
      { earlier: [told(at(10)), told(at(20, CORRECTION), { state: 'failed' })] },
      'none',
    ],
    ['is compared with the latest message', { earlier: [told(at(20, CORRECTION)), told(at(10))] }, 'none'],
    [
      'is a plain reminder once the old time has passed',
      { earlier: [told(at(0))] },
      'reminder #1 of 20, from -4 to 20',
    ],
    ['is a correction during the old session', { earlier: [told(at(-2.4, SESSION))] }, MOVED],
    [
      'is a plain reminder after the old session',
      { earlier: [told(at(-2.5, SESSION))] },
      'reminder #1 of 20, from -4 to 20',
    ],
    [
      'is a plain reminder after the patient has declined',
      { earlier: [told(at(10), { result: 'declined' })] },
      'reminder #1 of 20, from -4 to 20',
    ],
    [
      'is a correction that replaces a reminder due within 12 hours',
      { now: at(35), earlier: [told(at(10))] },
      'correction #1 of 35, from 0 to 35',
    ],
    [
      'is an early correction otherwise, until the old time',
      { now: at(36), earlier: [told(at(10))] },
      'early correction #1 of 36, from 0 to 10',
    ],
    [
      'is the reminder after an early correction',
      { now: at(36), earlier: [told(at(36, { ...CORRECTION, isEarly: true }))] },
      'reminder #2 of 36, from 12 to 36',
    ],
    [
      'is the reminder beside a withheld early correction',
      { now: at(36), earlier: [told(at(10)), told(at(36, { ...CORRECTION, isEarly: true }), WITHHELD)] },
      'reminder #1 of 36, from 12 to 36',
    ],
    [
      'is a correction for an hour in a session under way',
      { now: at(-1, SESSION), earlier: [told(at(10))] },
      'correction #1 of -1, from 0 to 1',
    ],
    [
      'is a correction of a cancellation',
      { earlier: [told(at(20)), told(at(20, CANCELLATION))] },
      'correction #2 of 20, from 0 to 20',
    ],
    [
      'does not wait for a cancellation that has not gone out',
      { earlier: [told(at(20, CANCELLATION), { state: 'waiting' })] },
      USUAL,
    ],
    [
      "is none after another campaign's correction",
      { earlier: [told(at(10)), told(at(20, CORRECTION), OTHER)] },
      'none',
    ],
    [
      'is none while that waits',
      { earlier: [told(at(20, WEST)), told(at(20, CORRECTION), { ...OTHER, state: 'waiting' })] },
      'none',
    ],
    [
      'is a correction if that has failed',
      { earlier: [told(at(10)), told(at(20, CORRECTION), { ...OTHER, state: 'failed' })] },
      MOVED,
    ],
    [
      'is a correction if that was cancelled',
      { earlier: [told(at(10)), told(at(20, CORRECTION), { ...OTHER, state: 'cancelled' })] },
      MOVED,
    ],
    [
      'is a correction if that is outdated',
      { earlier: [told(at(10)), told(at(15, CORRECTION), OTHER)] },
      MOVED,
    ],
    [
      'is a correction if that came earlier',
      { earlier: [told(at(20, CORRECTION), OTHER), told(at(10))] },
      MOVED,
    ],
    [
      'is a correction if that was a call',
      { earlier: [told(at(10)), told(at(20, CORRECTION), { ...OTHER, channel: 'call' })] },
      MOVED,
    ],
    ['is a correction if that was a plain reminder', { earlier: [told(at(10)), told(at(20), OTHER)] }, MOVED],
    [
      'is a correction if that did not name the place',
      { earlier: [told(at(20, WEST)), told(at(20, { ...CORRECTION, named: [] }), OTHER)] },
      MOVED,
    ],
    ["is a reminder after the booking's confirmation", { booking: at(20) }, USUAL],
    ["is a correction of the booking's confirmation", { booking: at(10) }, MOVED],
    ["leaves that to the clinic's campaign", { booking: at(10), isInScope: false }, 'none'],
    [
      'leaves that alone once any campaign has reminded',
      { booking: at(10), earlier: [told(at(20), OTHER)] },
      USUAL,
    ],
  ],
);

const CANCELLED = 'sms cancellation #1 of 20, from 0 to 20';

cases(
  'the message for a cancelled appointment',
  (given: Given) => {
    const { appointment, history, round } = open(given);
    const notice = decideCancellation(appointment, history, round);
    return [notice?.channel, describe(notice)].join(' ').trim();
  },
  [
    ['is none if the patient was told nothing', {}, 'none'],
    ['is none if the reminder still waits', { earlier: [told(at(20), { state: 'waiting' })] }, 'none'],
    ['is left to the campaign that has reminded', { earlier: [told(at(20), OTHER)] }, 'none'],
    ['takes back the reminder', { earlier: [told(at(20))] }, CANCELLED],
    ["takes back the booking's confirmation", { booking: at(20) }, CANCELLED],
    ['leaves that to a campaign of appointments', { booking: at(20), settings: { kind: 'list' } }, 'none'],
    [
      'uses the channel that has reminded',
      { earlier: [told(at(20), { channel: 'call' })] },
      'call cancellation #1 of 20, from 0 to 20',
    ],
    [
      'names the time that the patient knows',
      { earlier: [told(at(10))] },
      'sms cancellation #1 of 10, from 0 to 10',
    ],
    [
      "names the time of another campaign's correction",
      { earlier: [told(at(10)), told(at(20, CORRECTION), OTHER)] },
      CANCELLED,
    ],
    ['is none once that time has passed', { earlier: [told(at(0))] }, 'none'],
    ['is sent once', { earlier: [told(at(20)), told(at(20, CANCELLATION))] }, 'none'],
    [
      "is none beside another campaign's",
      { earlier: [told(at(20)), told(at(20, CANCELLATION), { ...OTHER, state: 'waiting' })] },
      'none',
    ],
    [
      'is none if the HIS does not have the decline yet',
      { earlier: [told(at(20), { result: 'declinedUnwritten' })] },
      'none',
    ],
    ['is none if the patient has declined', { earlier: [told(at(20), { result: 'declined' })] }, 'none'],
    [
      'is sent again after a reinstatement',
      { earlier: [told(at(20, CANCELLATION)), told(at(20, { ...CORRECTION, sequence: 2 }))] },
      'sms cancellation #3 of 20, from 0 to 20',
    ],
  ],
);

cases(
  'a difference needs a correction',
  (given: {
    before?: object;
    after: object;
    settings?: Partial<CampaignSettings>;
    channel?: 'call';
    template?: string;
  }) =>
    needsCorrection(
      { ...VALUES, ...given.before },
      { ...VALUES, ...given.after },
      given.channel ?? 'sms',
      { ...SETTINGS, ...given.settings },
      given.template ?? '',
    ),
  [
    ['in the date', { after: { date: 'e' } }, true],
    ['in the time', { after: { time: '10:00' } }, true],
    ['in the end', { before: { endTime: '11:00' }, after: { endTime: '12:00' } }, true],
    ['in the queue number', { before: { queueNumber: '1' }, after: { queueNumber: '2' } }, true],
    [
      'not if one of those appears or disappears',
      { before: { endTime: '11:00' }, after: { queueNumber: '2' } },
      false,
    ],
    ['not in the name', { after: { name: 'Wang' }, template: '{name}' }, false],
    ['not in a doctor whom the text does not name', { after: { doctor: 'Wu' } }, false],
    ['in a doctor whom the template names', { after: { doctor: 'Wu' }, template: '{doctor}' }, true],
    [
      'in a department that the call names',
      { after: { department: 'ent' }, channel: 'call', settings: { callText: '{department}' } },
      true,
    ],
    ['not in a place that only the SMS names', { after: { location: 'west' }, channel: 'call' }, false],
    ['not in a place that the HIS no longer states', { after: { location: undefined } }, false],
    [
      "not in a list's own word for a department",
      { after: { department: 'ent' }, template: '{department}', settings: { kind: 'list' } },
      false,
    ],
    ["in a list's place", { after: { location: 'west' }, settings: { kind: 'list' } }, true],
  ],
);

cases(
  'the appointments that get a message',
  (kind: CampaignSettings['kind']) =>
    (['requested', 'booked', 'confirmed', 'cancelled', 'noShow', 'fulfilled'] as const).filter((status) =>
      isWanted({ id: 'A', startWallMs: 0, status }, { ...SETTINGS, kind }),
    ),
  [
    ['are the open ones for a reminder', 'appointment', ['booked', 'confirmed']],
    ['include the attended ones for a follow-up', 'followUp', ['booked', 'confirmed', 'fulfilled']],
  ],
);

cases(
  'the department and the place in a correction',
  (kind: CampaignSettings['kind']) => {
    const earlier = [told(at(10, { values: { department: 'own word', location: 'west' } }))];
    const { now, appointment, history, round } = open({ earlier, settings: { kind } });
    const values = decideReminder(appointment, now, history, 'sms', round)?.content.values;
    return [values?.department, values?.location];
  },
  [
    ["are the HIS's", 'appointment', ['eye', 'east']],
    ["keep a list's own word for the department", 'list', ['own word', 'east']],
  ],
);
