import { assignConversations } from '#appliance/call-control/acd/model/assign-conversations.js';
import { type DispatchSettings } from '#appliance/call-control/acd/model/dispatch-settings.js';
import type { Seat } from '#appliance/call-control/acd/model/seat.js';
import type { AssignmentRequest } from '#cluster/contracts/call-control-conversations.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import { assert, spec } from '#test/support/spec.js';

type Waiting = Partial<AssignmentRequest['conversations'][number]>;
type Agent = Partial<Seat> & { readonly active?: number };

const NOW_MS = 1_000_000;
const SETTINGS: DispatchSettings = {
  ...TELEPHONY_DEFAULTS.dispatch,
  departments: {},
  strandedTo: 'reception',
};

/** Returns `conversation>agent department` for each assignment, by index. Each agent's limit is 2. */
function assign(waiting: readonly Waiting[], agents: readonly Agent[]): readonly string[] {
  const seats = agents.map((agent, index): Seat => ({
    seatId: `seat-${String(index)}`,
    agentId: String(index),
    state: 'ready',
    reason: undefined,
    departmentIds: ['reception'],
    skills: {},
    takesEmergencies: false,
    isReachable: true,
    dispatchNode: 'a',
    idleSinceWallMs: 0,
    callsTaken: 0,
    unanswered: 0,
    ...agent,
  }));
  const request = {
    conversations: waiting.map((one, index) => ({
      conversationId: String(index),
      departmentId: 'reception',
      priority: 0,
      skills: [],
      queuedWallMs: NOW_MS,
      ...one,
    })),
    agents: agents.map(({ active = 0 }, index) => ({ agentId: String(index), active, limit: 2 })),
  };
  const state = { seats: Object.fromEntries(seats.map((seat) => [seat.seatId, seat])), settings: SETTINGS };
  return assignConversations(state, request, (id) => (id === 'closed' ? 'pharmacy' : id), NOW_MS).map(
    ({ conversationId, agentId, departmentId }) => `${conversationId}>${agentId} ${departmentId}`,
  );
}

spec('assigning conversations', (it) => {
  it('serves by aged priority, spreads the load, and stops at the limit', () => {
    const waiting = [{}, { priority: 1 }, { queuedWallMs: NOW_MS - 120_000 }, {}];
    const agents: Agent[] = [{ active: 1 }, {}, { state: 'talking' }, { state: 'notReady' }];
    assert.equal(assign(waiting, agents), ['2>1 reception', '1>0 reception', '0>1 reception']);
  });

  it('waits for a skilled agent, unless no working agent has the skill', () => {
    const skilled = { skills: { english: 1 } };
    const waiting = [{ skills: ['english'] }];
    assert.equal(assign(waiting, [{}, { ...skilled, active: 1 }]), ['0>1 reception']);
    assert.equal(assign(waiting, [{}, { ...skilled, state: 'talking' }]), []);
    assert.equal(assign(waiting, [{}, { ...skilled, state: 'notReady' }]), ['0>0 reception']);
  });

  it('overflows from a closed department, and from one without an agent', () => {
    const waiting = [{ departmentId: 'closed' }, { departmentId: 'complaints' }];
    assert.equal(assign(waiting, [{}, { departmentIds: ['pharmacy'] }]), ['0>1 pharmacy', '1>0 reception']);
  });

  it('gives an emergency to any department first, at most one above the limit', () => {
    const waiting = [{ priority: 9 }, { emergencyWallMs: 2 }, { emergencyWallMs: 1 }];
    assert.equal(assign(waiting, [{ departmentIds: [], active: 2 }]), ['2>0 reception']);
    assert.equal(assign([{ emergencyWallMs: 1 }], [{}, { takesEmergencies: true, active: 1 }]), [
      '0>1 reception',
    ]);
  });

  it('never returns a conversation to the agent who has transferred it', () => {
    assert.equal(assign([{ excludedAgentId: '0' }], [{}]), []);
  });

  it('gives an emergency to a ready agent with the fewest conversations, and keeps its department', () => {
    const agents: Agent[] = [
      { state: 'loggedOut' },
      { state: 'notReady', takesEmergencies: true },
      { active: 2 },
      { active: 1 },
    ];
    assert.equal(assign([{ emergencyWallMs: 1, departmentId: 'closed' }], agents), ['0>3 closed']);
  });
});
