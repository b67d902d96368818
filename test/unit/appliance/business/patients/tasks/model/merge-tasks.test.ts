import {
  mayDismiss,
  mayOffer,
  mayTake,
  mergeTasks,
  type Claim,
  type Part,
} from '#appliance/business/patients/tasks/model/merge-tasks.js';
import { cases } from '#test/support/cases.js';

type Named = Part & { readonly name: string };
interface Given {
  readonly parts: readonly Named[];
  readonly claims?: readonly Claim[];
}

const NOW = 100_000_000;
const HALF_HOUR_MS = 1_800_000;
const identify = (number: string): string => number.replace('+86', '');

/** Each is from the same caller and department, and has its own cause. */
const partOf =
  (category: Part['category']) =>
  (name: string, changes: Partial<Part> = {}): Named => ({
    name,
    cause: name,
    category,
    wallMs: 1000,
    department: 'eye',
    number: '13800138000',
    ...changes,
  });
const [message, callRequest, request, routine] = [
  partOf('message'),
  partOf('callRequest'),
  partOf('request'),
  partOf('routine'),
];
const claim = (cause: string, account: string, state: Claim['state'] = 'taken', wallMs = NOW - 5): Claim => ({
  cause,
  account,
  state,
  wallMs,
});

const merge = ({ parts, claims = [] }: Given) =>
  mergeTasks(parts, claims, { accountId: 'me', nowWallMs: NOW, identify });
const nameOf = ({ parts }: { parts: readonly Named[] }): string => parts.map(({ name }) => name).join('+');

cases('merging parts into tasks', (given: Given) => merge(given).map(nameOf), [
  [
    'makes one task of a message, its ticket and its callback',
    { parts: [callRequest('callback', { cause: 'm' }), request('ticket', { cause: 'm' }), message('m')] },
    ['m+ticket+callback'],
  ],
  [
    'makes one task of a message and its transferred ticket',
    { parts: [message('m'), request('ticket', { cause: 'm', department: 'icu' })] },
    ['m+ticket'],
  ],
  [
    'makes one task of a message and a missed call of its caller',
    { parts: [callRequest('r'), message('m')] },
    ['m+r'],
  ],
  [
    'makes one task of a callback and a missed call',
    { parts: [callRequest('late', { wallMs: 2000 }), callRequest('early')] },
    ['early+late'],
  ],
  [
    'makes one task of two forms of a number',
    { parts: [message('m'), callRequest('r', { number: '+8613800138000' })] },
    ['m+r'],
  ],
  [
    'makes separate tasks of two messages, which must each be heard',
    { parts: [message('m'), message('n')] },
    ['m', 'n'],
  ],
  [
    'gives a missed call to the older of two messages',
    { parts: [message('n', { wallMs: 2000 }), callRequest('r'), message('m')] },
    ['m+r', 'n'],
  ],
  [
    'makes separate tasks of two numbers',
    { parts: [message('m'), callRequest('r', { number: '13800138001' })] },
    ['m', 'r'],
  ],
  [
    'makes separate tasks of two departments',
    { parts: [message('m'), callRequest('r', { department: 'icu' })] },
    ['m', 'r'],
  ],
  [
    'makes separate tasks of withheld numbers',
    { parts: [message('m', { number: '' }), callRequest('r', { number: '' })] },
    ['m', 'r'],
  ],
  [
    'keeps a missed emergency apart',
    { parts: [message('m'), callRequest('r', { isUrgent: true })] },
    ['r', 'm'],
  ],
  [
    'adds nothing to a missed emergency',
    { parts: [callRequest('e', { isUrgent: true }), callRequest('r')] },
    ['e', 'r'],
  ],
  [
    'keeps a missed call out of a ticket for the same number',
    { parts: [request('t'), callRequest('r')] },
    ['t', 'r'],
  ],
  [
    "keeps a missed call out of a call list's patient",
    { parts: [routine('p'), callRequest('r')] },
    ['r', 'p'],
  ],
  ['keeps a ticket out of a message', { parts: [message('m'), request('t')] }, ['m', 't']],
  [
    "keeps a missed call out of a colleague's message",
    { parts: [message('m'), request('t', { cause: 'm', assignee: 'li' }), callRequest('r')] },
    ['m+t', 'r'],
  ],
  [
    'keeps a missed call out of a message whose ticket has another number',
    { parts: [message('m'), request('t', { cause: 'm', number: '13900139000' }), callRequest('r')] },
    ['m+t', 'r'],
  ],
  [
    'keeps a message and a missed call apart while two agents have them',
    { parts: [message('m'), callRequest('r')], claims: [claim('m', 'li'), claim('r', 'wu')] },
    ['m', 'r'],
  ],
  [
    'joins a message and a missed call that one agent has taken',
    { parts: [message('m'), callRequest('r')], claims: [claim('m', 'li'), claim('r', 'li')] },
    ['m+r'],
  ],
  [
    'joins a message and a missed call if an agent has taken only one of them',
    { parts: [message('m'), callRequest('r')], claims: [claim('r', 'li')] },
    ['m+r'],
  ],
  [
    'lists the own task first, then urgent ones, then waiting patients by age, then routine calls',
    {
      parts: [
        routine('routine', { wallMs: 1 }),
        message('new', { wallMs: 30 }),
        request('old', { wallMs: 20 }),
        request('urgent', { wallMs: 40, isUrgent: true }),
        routine('own', { wallMs: 50 }),
      ],
      claims: [claim('own', 'me')],
    },
    ['own', 'urgent', 'old', 'new', 'routine'],
  ],
  [
    'gives a task the age of its oldest part',
    { parts: [message('m', { wallMs: 30 }), callRequest('r', { wallMs: 10 }), request('t', { wallMs: 20 })] },
    ['m+r', 't'],
  ],
  [
    'makes a task urgent if any of its parts is',
    { parts: [message('n', { wallMs: 1 }), message('m'), request('t', { cause: 'm', isUrgent: true })] },
    ['m+t', 'n'],
  ],
]);

cases('the part whose number is dialled', (parts: readonly Named[]) => merge({ parts })[0]?.called.name, [
  ['is the first part of a task without a ticket', [message('m'), callRequest('r')], 'm'],
  ['is the ticket, which an agent may have corrected', [message('m'), request('t', { cause: 'm' })], 't'],
  ['is not a ticket without a number', [message('m'), request('t', { cause: 'm', number: '' })], 'm'],
  [
    'is a later part if only that has a number',
    [message('m', { number: '' }), callRequest('r', { cause: 'm' })],
    'r',
  ],
  ['is the first part if no part has a number', [message('m', { number: '' })], 'm'],
]);

const both = [message('m'), callRequest('r')];
cases(
  'a task',
  (given: Given) =>
    merge(given)
      .map((task) => `${task.state} ${task.by ?? '-'} ${String(mayTake(task))}`)
      .join(),
  [
    ['is open without a claim', { parts: both }, 'open - true'],
    ["is the user's own after taking any part", { parts: both, claims: [claim('r', 'me')] }, 'mine me true'],
    [
      "is the user's own for a call list's patient",
      { parts: [routine('p', { isHeld: true })] },
      'mine me true',
    ],
    ['is open if it is a routine call without a claim', { parts: [routine('l')] }, 'open - true'],
    ['is taken if a colleague has any part', { parts: both, claims: [claim('r', 'li')] }, 'taken li false'],
    [
      'stays taken until 30 minutes after a colleague has taken it',
      { parts: both, claims: [claim('m', 'li', 'taken', NOW - HALF_HOUR_MS + 1)] },
      'taken li false',
    ],
    [
      'is open again 30 minutes after a colleague has taken it',
      { parts: both, claims: [claim('m', 'li', 'taken', NOW - HALF_HOUR_MS)] },
      'open - true',
    ],
    [
      'is assigned if a colleague has its ticket',
      { parts: [message('m'), request('t', { cause: 'm', assignee: 'li' })] },
      'assigned li false',
    ],
    ['is open for its assignee', { parts: [request('t', { assignee: 'me' })] }, 'open me true'],
    [
      'is busy while a callback rings',
      { parts: [message('m'), callRequest('r', { obstacle: 'busy' })] },
      'busy - false',
    ],
    ['is quiet outside the contact hours', { parts: [routine('l', { obstacle: 'quiet' })] }, 'quiet - false'],
    [
      "is for later after a colleague's attempt",
      { parts: [message('m')], claims: [claim('m', 'li', 'noAnswer')] },
      'later - true',
    ],
    [
      'is for later if the user has given it back',
      { parts: [message('m')], claims: [claim('m', 'me', 'returned')] },
      'later - true',
    ],
    [
      'is open if a colleague has given it back',
      { parts: [message('m')], claims: [claim('m', 'li', 'returned')] },
      'open - true',
    ],
    [
      'is open if a part has arrived since the attempt',
      { parts: both, claims: [claim('m', 'li', 'noAnswer')] },
      'open - true',
    ],
    [
      'is open if the caller has called again since an unanswered attempt',
      { parts: [callRequest('r', { renewedWallMs: NOW - 4 })], claims: [claim('r', 'li', 'noAnswer')] },
      'open - true',
    ],
    [
      'is for later if the caller has not called since an unanswered attempt',
      { parts: [callRequest('r', { wallMs: NOW - 5 })], claims: [claim('r', 'li', 'noAnswer')] },
      'later - true',
    ],
  ],
);

cases('Next offers', (given: Given) => merge(given).filter(mayOffer).map(nameOf), [
  ['the open tasks', { parts: [message('m'), message('n')] }, ['m', 'n']],
  [
    'no task that is for later',
    { parts: [message('m'), message('n')], claims: [claim('m', 'li', 'noAnswer')] },
    ['n'],
  ],
  [
    'no number that a colleague is calling',
    {
      parts: [message('m'), message('n', { number: '+8613800138000' }), message('o', { number: '139' })],
      claims: [claim('m', 'li')],
    },
    ['o'],
  ],
  [
    'no number that a callback is calling',
    { parts: [message('m', { obstacle: 'busy' }), message('n'), message('o', { number: '139' })] },
    ['o'],
  ],
  [
    'a withheld number while a colleague has another',
    { parts: [message('m', { number: '' }), message('n', { number: '' })], claims: [claim('m', 'li')] },
    ['n'],
  ],
]);

cases('dismissing a task together with others', (given: Given) => merge(given).map(mayDismiss), [
  ['is allowed for missed calls and callbacks', { parts: [callRequest('r'), callRequest('s')] }, [true]],
  ['spares a message', { parts: both }, [false]],
  ['spares a ticket', { parts: [request('t')] }, [false]],
  ['spares an emergency', { parts: [callRequest('r', { isUrgent: true })] }, [false]],
  ["spares a colleague's task", { parts: [callRequest('r')], claims: [claim('r', 'li')] }, [false]],
]);
