import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { findCurrent } from '#appliance/business/channels/campaigns/current-recipient.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { cases } from '#test/support/cases.js';

const START_MS = Date.UTC(2027, 0, 1, 10);
const BOOKED = {
  id: 'A',
  status: 'booked',
  startWallMs: START_MS,
  location: '302',
  department: { code: 'C', name: 'Cardiology' },
};
const VALUES = { name: 'Li', date: '2027-01-01', time: '10:00', location: '302', department: 'Heart clinic' };

interface Given {
  readonly appointments?: readonly object[];
  readonly content?: object;
  readonly kind?: string;
  readonly phone?: string;
  /** Replaces the patient's ID and name. */
  readonly holder?: object;
  readonly isUnknown?: true;
  /** The patient's notices of clinic cancellations. */
  readonly notices?: readonly (readonly [state: string, appointmentId: string])[];
  readonly isCancelledByOutbox?: true;
}

/** Returns the department and the room that the message names. */
async function derive(given: Given): Promise<string> {
  const { appointments = [{}], kind = 'appointment', phone = '13800138000', notices = [] } = given;
  const schedule = {
    ref: 'p',
    mergedRefs: [],
    patient: { id: 'P', phones: [phone], ...given.holder },
    items: [],
    appointments: appointments.map((one) => ({ ...BOOKED, ...one })),
  };
  const parts = {
    timestamps: new Timestamps('UTC'),
    getNumberPlan: async () => exampleRouting.numberPlan,
    sms: { getTemplate: () => '' },
    recipients: {
      list: async () => notices.map(([state, id]) => ({ state, patientRef: 'p', content: { link: { id } } })),
    },
    his: {
      findHolder: async () => (given.isUnknown ? undefined : schedule),
      readScope: async () => ({ includes: () => true }),
      hasCancelled: async () => given.isCancelledByOutbox === true,
    },
  };
  const content = {
    number: '+8613800138000',
    values: VALUES,
    link: { patientId: 'P', id: 'A', startWallMs: START_MS },
    ...given.content,
  };
  const recipient = { patientRef: 'p', channel: 'sms', content };
  const current = await findCurrent(
    parts as never,
    recipient as never,
    { kind, smsText: '{location}' } as never,
  );
  if (current === 'unconfirmed') return 'waits';
  return current ? `${current.content.values.department} ${current.content.values.location}` : 'withdrawn';
}

const CANCELLED = { status: 'cancelled' };
const DELETED = { ...CANCELLED, isDeleted: true };
const SENT = 'Heart clinic 302';

cases(
  'a waiting message that an appointment is cancelled',
  (given: Given) => derive({ appointments: [CANCELLED], content: { isCancellation: true }, ...given }),
  [
    ['goes out', {}, SENT],
    ['is withdrawn if the index has lost the appointment', { appointments: [] }, 'withdrawn'],
    ['waits while the appointment is unconfirmed', { appointments: [{ status: 'unconfirmed' }] }, 'waits'],
    ['is withdrawn if now only a deleted row backs it', { appointments: [DELETED] }, 'withdrawn'],
    [
      'goes out for a deleted row once a person has released it',
      { appointments: [DELETED], content: { isCancellation: true, withheldFor: 'deleted' } },
      SENT,
    ],
    [
      'is withdrawn if it stands again, at any time',
      { appointments: [{ startWallMs: START_MS + HOUR_MS }] },
      'withdrawn',
    ],
    ['is withdrawn if the visit has taken place', { appointments: [{ status: 'fulfilled' }] }, 'withdrawn'],
    ['is withdrawn if the patient is unknown', { isUnknown: true }, 'withdrawn'],
    ['is withdrawn if the patient has another number', { phone: '13900139000' }, 'withdrawn'],
    ['is withdrawn if another takes its time', { appointments: [CANCELLED, { id: 'B' }] }, 'withdrawn'],
    [
      'goes out beside one at another time',
      { appointments: [CANCELLED, { id: 'B', startWallMs: START_MS + HOUR_MS }] },
      SENT,
    ],
    ['is left to a clinic cancellation', { notices: [['waiting', 'A']] }, 'withdrawn'],
    ['is not left to a notice that was withdrawn', { notices: [['cancelled', 'A']] }, SENT],
    ["is not left to another appointment's notice", { notices: [['waiting', 'B']] }, SENT],
    [
      'is left to the confirmation of a cancellation through Wardline',
      { isCancelledByOutbox: true },
      'withdrawn',
    ],
  ],
);

const REMINDED = 'Cardiology 302';

cases('a waiting reminder', derive, [
  ['goes out', {}, REMINDED],
  ['waits while the appointment is unconfirmed', { appointments: [{ status: 'unconfirmed' }] }, 'waits'],
  ['of a list waits then too', { kind: 'list', appointments: [{ status: 'unconfirmed' }] }, 'waits'],
  [
    "goes to the booking's number",
    { phone: '13900139000', appointments: [{ phones: ['13800138000'] }] },
    REMINDED,
  ],
  [
    "does not go to the patient's number if the booking has another",
    { appointments: [{ phones: ['13900139000'] }] },
    'withdrawn',
  ],
  [
    "goes to the patient's number if the booking's is unusable",
    { appointments: [{ phones: ['无'] }] },
    REMINDED,
  ],
  ['follows a merge', { holder: { id: 'Q' } }, REMINDED],
  [
    'of a list is withdrawn if another person has the appointment now',
    { kind: 'list', holder: { id: 'Q', name: 'Other' }, phone: '13900139000' },
    'withdrawn',
  ],
]);

const CORRECTION = { content: { corrects: { ...VALUES, location: '101' } } };

cases('a waiting correction', (given: Given) => derive({ ...CORRECTION, ...given }), [
  ['has the present values', { appointments: [{ location: '505' }] }, 'Cardiology 505'],
  [
    "keeps a list's own name of the department",
    { kind: 'list', appointments: [{ location: '505' }] },
    'Heart clinic 505',
  ],
  ['is withdrawn if the change is undone', { appointments: [{ location: '101' }] }, 'withdrawn'],
  ['of a list is withdrawn then too', { kind: 'list', appointments: [{ location: '101' }] }, 'withdrawn'],
  ['is withdrawn if the patient has another number', { phone: '13900139000' }, 'withdrawn'],
]);
