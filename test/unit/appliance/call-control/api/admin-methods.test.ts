import { adminMethods, type AdminParts } from '#appliance/call-control/api/admin-methods.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

interface Directory {
  readonly departments: readonly { readonly id: string; readonly isEmergency: boolean }[];
  readonly oneSided: readonly object[];
}

const { routing, telephony: given } = parseExampleCalls(parseSite(exampleSite()));

/** @param change Applied to every seat, like a run-time staff change. */
function directoryWith(change: (seat: TelephonySeat) => Partial<TelephonySeat> = () => ({})): Directory {
  const telephony = { ...given, seats: given.seats.map((seat) => ({ ...seat, ...change(seat) })) };
  const control = { dialPlan: { routing }, seats: { nodes: ['a', 'b'] } };
  const parts = { control, runtimeConfig: { telephony } } as unknown as AdminParts;
  return adminMethods(parts)['directory']!({}) as Directory;
}

const recording = { statusOf: () => 'off' };
const transcripts = { countLines: () => 0 };
const conferences = { describe: () => undefined };

spec('admin method: calls', (it) => {
  it('hides a withheld number except for emergencies', () => {
    const party = { kind: 'trunk', trunkId: 'main', number: '', withheldNumber: '13800138000' } as const;
    const call = openCall(
      {
        callId: 'c',
        sipCallId: 's',
        homeNodeId: 'a',
        direction: 'inbound',
        mediaCallId: 'm',
        sdp: '',
        dialled: '1',
        party,
      },
      0,
    );
    const calls = [call, { ...call, isEmergency: true }];
    const parts = {
      control: { recording, conferences, transcripts, dialPlan: { routing }, calls: { states: calls } },
      runtimeConfig: {},
    } as unknown as AdminParts;
    const reported = adminMethods(parts)['calls']!({}) as readonly { readonly caller: object }[];
    assert.equal(
      reported.map(({ caller }) => caller),
      ['', '13800138000'].map((number) => ({ kind: 'trunk', trunkId: 'main', number, nodeId: undefined })),
    );
  });

  it('marks the callback of an emergency as an emergency', () => {
    const call = openCall(
      {
        callId: 'c',
        sipCallId: 's',
        homeNodeId: 'a',
        direction: 'outbound',
        mediaCallId: 'm',
        sdp: '',
        dialled: '13800138000',
        party: { kind: 'seat', seatId: 's1' },
      },
      0,
    );
    const queuePosition = {
      departmentId: 'emergency',
      priority: 0,
      skills: [],
      arrivedWallMs: 0,
      trigger: 'lost',
    };
    const callback = {
      entryId: 'k',
      queuePosition,
      number: '13800138000',
      trunkId: 'main',
      reason: 'lost',
      ofCallId: 'b',
      attempts: 1,
    } as const;
    const parts = {
      control: {
        recording,
        conferences,
        transcripts,
        dialPlan: { routing },
        calls: { states: [{ ...call, callback }] },
      },
      runtimeConfig: {},
    } as unknown as AdminParts;
    const [reported] = adminMethods(parts)['calls']!({}) as readonly { readonly isEmergency: boolean }[];
    assert.is(reported?.isEmergency, true);
  });
});

spec('admin method: directory', (it) => {
  it('marks the departments that emergency numbers route to', () => {
    const { departments } = directoryWith();
    assert.ok(departments.length > 1);
    assert.equal(
      departments.filter(({ isEmergency }) => isEmergency).map(({ id }) => id),
      ['emergency'],
    );
  });

  it('lists departments that only one node serves after a seat change', () => {
    assert.equal(directoryWith().oneSided, []);
    const withoutOne = directoryWith(({ extension }) => (extension === '8012' ? { departments: [] } : {}));
    assert.equal(withoutOne.oneSided, [], 'a single seat cannot be spread over two nodes');
    const atB = directoryWith(({ departments, dispatchNode }) => ({
      departments: [
        ...departments.filter((id) => id !== 'complaints'),
        ...(dispatchNode === 'b' ? ['complaints'] : []),
      ],
    }));
    assert.equal(atB.oneSided, [{ departmentId: 'complaints', node: 'b', isOfEmergencies: false }]);
  });
});
