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
const [message, ring, request, routine] = [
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

cases('the tasks that parts become', (given: Given) => merge(given).map(nameOf), [
  [
    'are one for a message, its ticket and its callback',
    { parts: [ring('callback', { cause: 'm' }), request('ticket', { cause: 'm' }), message('m')] },
    ['m+ticket+callback'],
  ],
  [
    'are one for a message and its transferred ticket',
    { parts: [message('m'), request('ticket', { cause: 'm', department: 'icu' })] },
    ['m+ticket'],
  ],
  ['are one for a message and a missed call of its caller', { parts: [ring('r'), message('m')] }, ['m+r']],
  [
    'are one for a callback and a missed call',
    { parts: [ring('late', { wallMs: 2000 }), ring('early')] },
    ['early+late'],
  ],
  [
    'are one for two forms of a number',
    { parts: [message('m'), ring('r', { number: '+8613800138000' })] },
    ['m+r'],
  ],
  ['are two for two messages, which must each be heard', { parts: [message('m'), message('n')] }, ['m', 'n']],
  [
    'give a missed call to the older of two messages',
    { parts: [message('n', { wallMs: 2000 }), ring('r'), message('m')] },
    ['m+r', 'n'],
  ],
  ['are two for two numbers', { parts: [message('m'), ring('r', { number: '13800138001' })] }, ['m', 'r']],
  ['are two for two departments', { parts: [message('m'), ring('r', { department: 'icu' })] }, ['m', 'r']],
  [
    'are two for withheld numbers',
    { parts: [message('m', { number: '' }), ring('r', { number: '' })] },
    ['m', 'r'],
  ],
  ['keep a missed emergency apart', { parts: [message('m'), ring('r', { isUrgent: true })] }, ['r', 'm']],
  ['add nothing to a missed emergency', { parts: [ring('e', { isUrgent: true }), ring('r')] }, ['e', 'r']],
  [
    'keep a missed call out of a ticket for the same number',
    { parts: [request('t'), ring('r')] },
    ['t', 'r'],
  ],
  ["keep a missed call out of a call list's patient", { parts: [routine('p'), ring('r')] }, ['r', 'p']],
  ['keep a ticket out of a message', { parts: [message('m'), request('t')] }, ['m', 't']],
  [
    "keep a missed call out of a colleague's message",
    { parts: [message('m'), request('t', { cause: 'm', assignee: 'li' }), ring('r')] },
    ['m+t', 'r'],
  ],
  [
    'keep a missed call out of a message whose ticket has another number',
    { parts: [message('m'), request('t', { cause: 'm', number: '13900139000' }), ring('r')] },
    ['m+t', 'r'],
  ],
  [
    'stay two while two agents have them',
    { parts: [message('m'), ring('r')], claims: [claim('m', 'li'), claim('r', 'wu')] },
    ['m', 'r'],
  ],
  [
    'are one if one agent has both',
    { parts: [message('m'), ring('r')], claims: [claim('m', 'li'), claim('r', 'li')] },
    ['m+r'],
  ],
  [
    'are one if an agent has one of them',
    { parts: [message('m'), ring('r')], claims: [claim('r', 'li')] },
    ['m+r'],
  ],
  [
    'are in the order: own, urgent, waiting patients by age, routine',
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
    'are as old as their oldest part',
    { parts: [message('m', { wallMs: 30 }), ring('r', { wallMs: 10 }), request('t', { wallMs: 20 })] },
    ['m+r', 't'],
  ],
  [
    'are urgent if any part is',
    { parts: [message('n', { wallMs: 1 }), message('m'), request('t', { cause: 'm', isUrgent: true })] },
    ['m+t', 'n'],
  ],
]);

cases('the part whose number is dialled', (parts: readonly Named[]) => merge({ parts })[0]?.called.name, [
  ['is the first', [message('m'), ring('r')], 'm'],
  ['is the ticket, which an agent may have corrected', [message('m'), request('t', { cause: 'm' })], 't'],
  ['is not a ticket without a number', [message('m'), request('t', { cause: 'm', number: '' })], 'm'],
  ['is any that has a number', [message('m', { number: '' }), ring('r', { cause: 'm' })], 'r'],
  ['is the first if none has one', [message('m', { number: '' })], 'm'],
]);

const both = [message('m'), ring('r')];
cases(
  'the state of a task, who has it, and whether the user may take it',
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
    ['is open for the call list itself', { parts: [routine('l')] }, 'open - true'],
    ['is taken if a colleague has any part', { parts: both, claims: [claim('r', 'li')] }, 'taken li false'],
    [
      'is taken until 30 minutes have passed',
      { parts: both, claims: [claim('m', 'li', 'taken', NOW - HALF_HOUR_MS + 1)] },
      'taken li false',
    ],
    [
      'is open again after them',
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
      { parts: [message('m'), ring('r', { obstacle: 'busy' })] },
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
      'is open if the caller has called again since',
      { parts: [ring('r', { renewedWallMs: NOW - 4 })], claims: [claim('r', 'li', 'noAnswer')] },
      'open - true',
    ],
    [
      'is for later if the call was not after the attempt',
      { parts: [ring('r', { wallMs: NOW - 5 })], claims: [claim('r', 'li', 'noAnswer')] },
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
  ['is allowed for missed calls and callbacks', { parts: [ring('r'), ring('s')] }, [true]],
  ['spares a message', { parts: both }, [false]],
  ['spares a ticket', { parts: [request('t')] }, [false]],
  ['spares an emergency', { parts: [ring('r', { isUrgent: true })] }, [false]],
  ["spares a colleague's task", { parts: [ring('r')], claims: [claim('r', 'li')] }, [false]],
]);
