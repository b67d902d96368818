import type { Actor } from '#appliance/business/base/model/actor.js';
import type { AgentCall } from '#appliance/business/patients/access/agent-call.js';
import type { ConfirmedPatient } from '#appliance/business/patients/access/model/purposes.js';
import {
  coversNote,
  decideCoverage,
  findGrant,
  findGrantTerms,
  replaces,
} from '#appliance/business/patients/access/model/standing-grants.js';
import { cases } from '#test/support/cases.js';

const grantOf = (role: string, access: string) => ({ grantId: `${role} ${access}`, role, access });

cases('the terms of a standing grant', findGrantTerms, [
  ['last at least a day', 'agent/recordByCode/1', { role: 'agent', access: 'recordByCode', days: 1 }],
  [
    'last up to 366 days',
    'dutyManager/recordByCheck/366',
    { role: 'dutyManager', access: 'recordByCheck', days: 366 },
  ],
  ['give notes to supervisors', 'supervisor/notes/30', { role: 'supervisor', access: 'notes', days: 30 }],
  ...[
    'agent/recordByCode/0',
    'agent/recordByCode/367',
    'agent/recordByCode/1.5',
    'agent/recordByCode/1e2',
    'agent/recordByCode/30/more',
    'agent/recordings/30',
    'agent/undefined/30',
    'agent/notes/30',
    'operations/recordByCode/30',
  ].map((subject) => [`cannot be ${subject}`, subject, undefined] as const),
]);

cases(
  'a new grant of agents for records',
  (earlier: ReturnType<typeof grantOf>) =>
    replaces({ role: 'agent', access: 'recordByCode', days: 1 }, earlier),
  [
    ['ends a wider one', grantOf('agent', 'recordByCheck'), true],
    ['ends an equal one', grantOf('agent', 'recordByCode'), true],
    ['leaves one for notes', grantOf('agent', 'notes'), false],
    ["leaves another role's", grantOf('supervisor', 'recordByCode'), false],
  ],
);

cases(
  'a new grant for notes',
  (access: string) =>
    replaces({ role: 'supervisor', access: 'notes', days: 1 }, grantOf('supervisor', access)),
  [
    ['ends the earlier one', 'notes', true],
    ['leaves one for records', 'recordByCode', false],
  ],
);

cases(
  'the grant of a user',
  (roles: readonly string[]) =>
    findGrant([grantOf('agent', 'recordByCode'), grantOf('supervisor', 'notes')], { roles } as Actor, 'notes')
      ?.grantId,
  [
    ["is that of one of the user's roles", ['agent', 'supervisor'], 'supervisor notes'],
    ['is not one for another role or access', ['agent'], undefined],
  ],
);

interface Given {
  readonly access?: string;
  readonly call?: Partial<AgentCall>;
  /** Null if no check has been passed. */
  readonly caller?: object | null;
}

const CHECKED = { method: 'birthDate' };
const WEAKER = { access: 'recordByCheck' };

cases(
  'a grant for records',
  ({ access = 'recordByCode', call = { isCallerOnLine: true }, caller }: Given) => {
    const own = { card: { ref: 'p' }, method: 'smsCode', isRelative: false, showsDetails: true, ...caller };
    return decideCoverage(
      grantOf('agent', access),
      call as AgentCall,
      'p',
      caller === null ? undefined : (own as ConfirmedPatient),
    );
  },
  [
    ['covers a caller who has entered the code', {}, 'covered'],
    ['covers no call whose caller is not on the line', { call: { isCallerOnLine: false } }, 'notIncoming'],
    ['covers no contact that is not a call', { call: {} }, 'notIncoming'],
    ['covers no other patient', { caller: { card: { ref: 'q' } } }, 'needsCode'],
    ['covers no relative, even with the code', { caller: { isRelative: true } }, 'relative'],
    ['covers no unidentified caller', { caller: null }, 'needsCode'],
    ["does not accept the agent's check", { caller: CHECKED }, 'needsCode'],
    ['accepts that check if it says so', { ...WEAKER, caller: CHECKED }, 'covered'],
    ['still needs that check', { ...WEAKER, caller: null }, 'needsCheck'],
    [
      'needs that check for this patient',
      { ...WEAKER, caller: { ...CHECKED, card: { ref: 'q' } } },
      'needsCheck',
    ],
    [
      "needs the patient's own number with it",
      { ...WEAKER, caller: { ...CHECKED, showsDetails: false } },
      'otherNumber',
    ],
    ["accepts no relative's check", { ...WEAKER, caller: { ...CHECKED, isRelative: true } }, 'relative'],
    ['accepts no registration', { ...WEAKER, caller: { method: 'registration' } }, 'needsCode'],
  ],
);

cases(
  'a grant for notes',
  ({
    author = ['icu', 'eye'],
    ...call
  }: {
    author?: readonly string[];
    department?: string | null;
    isDialledByReader?: boolean;
  }) =>
    coversNote(
      { departments: ['eye'] } as unknown as Actor,
      { department: 'eye', isDialledByReader: false, ...call },
      author,
    ),
  [
    ["opens the department's note on its call", {}, true],
    ["opens no other department's note", { author: ['icu'] }, false],
    ["opens no note on another department's call", { department: 'icu' }, false],
    ['opens no note on a call without a department', { department: null }, false],
    ['opens no note on a call that the reader has dialled', { isDialledByReader: true }, false],
  ],
);
