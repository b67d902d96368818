/** Which contact proves an agent's access to a patient (docs/developer/patient-access.md). */
import { HOUR_MS } from '#cluster/base/durations.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import {
  findCallProof,
  findCurrentCall,
  getAnsweredCall,
  getCallToNote,
  getServedCall,
} from '#web-admin/features/patients/screen-pop/call-access.js';
import { exampleAccount, exampleAgentCall } from '#test/support/business/example-access.js';
import { openDataContext } from '#test/support/business/open-data-context.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, spec } from '#test/support/spec.js';
import { putRows } from '#test/support/store/test-tables.js';

const NOW = 9 * HOUR_MS;
const li = exampleAccount('li');
const { number, callId, openedWallMs } = exampleAgentCall();
const directory = {
  agents: [
    { id: 'A1', account: li.name },
    { id: 'A2', account: 'user-wang' },
  ],
};
const [patient, seat, otherSeat] = [
  { kind: 'trunk', number },
  { kind: 'seat', seatId: 's1' },
  { kind: 'seat', seatId: 's2' },
];
const TALKING = {
  callId,
  openedWallMs,
  direction: 'inbound',
  departmentId: null,
  caller: patient,
  other: seat,
  ringingSeatIds: [],
};
const RINGING = { ...TALKING, other: null, ringingSeatIds: ['s1'] };
const DIALLED = { ...TALKING, direction: 'outbound', caller: seat, other: patient, dialled: number };
const ELSEWHERE = { ...TALKING, other: otherSeat };
const CDR = {
  callId,
  openedWallMs,
  direction: 'inbound',
  caller: number,
  dialled: number,
  department: null,
  agent: 'A1',
  answeredWallMs: 2000,
  endedWallMs: NOW - HOUR_MS + 1,
};

interface Situation {
  readonly calls?: readonly object[];
  /** The seat is busy with the call, or in its wrap-up. */
  readonly isBusy?: boolean;
  readonly cdr?: object;
  readonly steps?: readonly object[];
  readonly conversation?: object;
}

function partsOf({ calls = [], isBusy = false, cdr, steps = [], conversation }: Situation, context = {}) {
  const seats = [
    { seatId: 's2', agentId: null },
    { seatId: 's1', agentId: 'A1', callId: isBusy ? callId : undefined },
  ];
  const findHandledConversation = async (id: string, agentId: string) =>
    id === callId && agentId === 'A1' ? conversation : undefined;
  return {
    clock: { wallMs: () => NOW },
    context: { audit: () => undefined, directory: () => directory, ...context },
    hooks: conversation ? [{}, { findHandledConversation }] : [],
    live: { directory, siteSnapshot: () => ({ seats, calls }) },
    records: { findCall: async () => cdr && { call: { ...CDR, ...cdr }, steps } },
  } as never;
}

async function listRights(situation: Situation, account = li): Promise<string> {
  const rights = [];
  for (const [right, get] of Object.entries({
    see: getServedCall,
    act: getAnsweredCall,
    note: getCallToNote,
  })) {
    const code = await findErrorCode(() => get(partsOf(situation), account, callId));
    if (code !== 'PATIENT_NOT_SERVED') rights.push(code ?? right);
  }
  return rights.join(' ');
}

const ALL = 'see act note';
const step = (kind: string, agent: string) => ({ kind, detail: { agent } });
const withGuests = (...parties: object[]) => ({
  ...ELSEWHERE,
  conference: { guests: parties.map((party) => ({ party })) },
});

const RIGHTS: Readonly<Record<string, readonly [Situation, string]>> = {
  'is connected': [{ calls: [TALKING] }, ALL],
  'is ringing': [{ calls: [RINGING] }, 'see'],
  'rings during another call': [{ calls: [RINGING, { ...TALKING, callId: 'other' }] }, ''],
  'is at another seat': [{ calls: [ELSEWHERE] }, ''],
  'is internal': [
    {
      calls: [{ ...TALKING, direction: 'internal', caller: otherSeat, departmentId: 'heart' }],
      isBusy: true,
    },
    '',
  ],
  'was dialled and is not answered': [{ calls: [{ ...DIALLED, other: null }], isBusy: true }, ''],
  'was dialled and is answered': [{ calls: [DIALLED] }, ALL],
  'is a callback that is not answered yet': [
    { calls: [{ ...DIALLED, other: null, departmentId: 'heart' }] },
    ALL,
  ],
  'has the agent as a conference guest': [
    { calls: [{ ...ELSEWHERE, callId: 'other' }, withGuests(otherSeat, seat)], isBusy: true },
    '',
  ],
  'is in wrap-up after a transfer': [{ calls: [ELSEWHERE], isBusy: true }, ALL],
  'is in wrap-up while a conference continues': [{ calls: [withGuests(otherSeat)], isBusy: true }, ALL],
  'is in wrap-up after its end': [{ cdr: {}, isBusy: true }, ALL],
  'ended less than an hour ago': [{ cdr: {} }, 'note'],
  'ended an hour ago': [{ cdr: { endedWallMs: NOW - HOUR_MS } }, ''],
  'the agent has passed on': [
    { cdr: { agent: 'A3', endedWallMs: null }, steps: [step('answered', 'A1'), step('answered', 'A3')] },
    'note',
  ],
  'the agent has missed': [
    { cdr: { agent: 'A3' }, steps: [step('offered', 'A1'), step('answered', 'A3')] },
    '',
  ],
  "is the agent's conversation": [{ conversation: { id: callId } }, ALL],
};

spec("an agent's access", (it) => {
  for (const [name, [situation, rights]] of Object.entries(RIGHTS))
    it(`is "${rights}" for a contact that ${name}, and no other user has any`, async () => {
      assert.is(await listRights(situation), rights);
      for (const other of ['wang', 'no agent'])
        assert.is(await listRights(situation, exampleAccount(other)), '');
    });

  it('shows a restricted account its caller, but not a patient whom it has dialled', async () => {
    const restricted = { ...li, trust: { ...CONFIRMED, isRestricted: true as const } };
    assert.is(await listRights({ calls: [TALKING] }, restricted), ALL);
    for (const call of [DIALLED, { ...DIALLED, departmentId: 'heart' }])
      assert.not.match(await listRights({ calls: [call] }, restricted), /see|act/);
  });

  it('says whether the patient began a call, and hides a dialled number that never answered', async () => {
    const outbound = { direction: 'outbound' };
    const chosen = { chosenBy: 'agent' } as const;
    const dialled = { ...chosen, isFromPatient: false };
    for (const [situation, expected] of [
      [{ calls: [{ ...TALKING, recording: 'recording' }] }, { isRecorded: true, isCallerOnLine: true }],
      [{ calls: [ELSEWHERE] }, {}],
      [{ calls: [DIALLED] }, dialled],
      [
        { calls: [{ ...DIALLED, departmentId: 'heart', recording: 'paused' }] },
        { ...chosen, isRecorded: true },
      ],
      [{ cdr: { recording: true } }, { isRecorded: true }],
      [{ cdr: outbound }, dialled],
      [{ cdr: { ...outbound, answeredWallMs: null } }, { ...dialled, number: '' }],
      [{ cdr: { ...outbound, answeredWallMs: null, department: 'heart' } }, chosen],
      [{ cdr: { direction: 'internal', department: 'heart' } }, { ...dialled, number: '' }],
    ] as const)
      assert.equal(
        await findCurrentCall(partsOf({ ...situation, isBusy: true }), li),
        exampleAgentCall(expected),
      );
  });

  it('treats a conversation as a contact that the patient began', async () => {
    const conversation = { id: callId, phone: number, createdWallMs: openedWallMs };
    assert.equal(await getServedCall(partsOf({ conversation }), li, callId), {
      ...exampleAgentCall(),
      conversation,
    });
  });
});

spec('the proof that an agent has spoken to a patient', (it) => {
  it('is a live call only if the agent has dialled that number', async (t) => {
    const context = await openDataContext(t, 'calls');
    const find = (call: object, wanted = `+86${number}`) =>
      findCallProof(partsOf({ calls: [call] }, context), li, wanted);
    assert.equal(
      [await find(DIALLED), await find(DIALLED, '13900139000'), await find(TALKING)],
      [callId, undefined, undefined],
    );
  });

  it('is otherwise such a call that was answered within the last hour', async (t) => {
    const context = await openDataContext(t, 'calls');
    const sinceWallMs = context.clock.wallMs() - HOUR_MS;
    const find = async (changes: object, dialled = number) => {
      await putRows(context.store.port, 'calls', {
        call_id: callId,
        direction: 'outbound',
        agent: 'A1',
        dialled: context.dataKey.encrypt('calls.dialled', dialled),
        opened_wall_ms: sinceWallMs,
        answered_wall_ms: sinceWallMs + 5000,
        ...changes,
      });
      return findCallProof(partsOf({}, context), li, number);
    };
    assert.equal([await find({}), await find({}, '13900139000')], [callId, undefined]);
    for (const changes of [
      { opened_wall_ms: sinceWallMs - 1 },
      { direction: 'inbound' },
      { department: 'heart' },
      { answered_wall_ms: null },
      { agent: 'A2' },
    ])
      assert.is(await find(changes), undefined, JSON.stringify(changes));
  });
});
