/** A site snapshot of a hospital in normal operation, for testing pages without a lab site. */
import type { Directory } from '#appliance/business/base/directory.js';
import type { Alarm, SiteSnapshot, SnapshotNode, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';

const DEPARTMENTS = [
  ['emergency', '急诊', 'Emergency'],
  ['reception', '总机', 'Reception'],
  ['appointments', '预约挂号', 'Appointments'],
  ['fever', '发热门诊', 'Fever clinic'],
  ['complaints', '投诉与建议', 'Complaints and suggestions'],
] as const;

const SEATS = ['8001', '8002', '8003'];

export const EXAMPLE_DIRECTORY: Directory = {
  departments: DEPARTMENTS.map(([id, zh, en]) => ({ id, names: { zh, en } })),
  seats: SEATS.map((extension) => ({
    id: `seat-${extension}`,
    extension,
    departments: ['reception'],
    skills: [],
    takesEmergencies: false,
    revision: '1',
  })),
  agents: [
    ['1001', '王芳'],
    ['1002', '李娜'],
  ].map(([id = '', name = '']) => ({
    id,
    name,
    departments: ['reception'],
    skills: [],
    language: 'zh-CN',
    revision: '1',
  })),
  trunks: [],
  reasons: [],
  dispositions: [],
  hospital: { zh: '示范市第一人民医院', en: 'First People’s Hospital of the Example City' },
};

function exampleNode(nodeId: string, location: string, serviceAddress: string): SnapshotNode {
  return {
    nodeId,
    location,
    role: 'full',
    address: serviceAddress,
    serviceAddress,
    state: 'fresh',
    seenWallMs: 0,
    summary: '',
    serviceAddresses: [],
    isControlReachable: true,
    daemons: ['rqlited', 'redis-partner'].map((name) => ({ name, state: 'up' })),
    isMediaReachable: true,
    isEngineReachable: true,
    calls: 3,
    opened: 40,
    backlog: 0,
    backlogAgeMs: 0,
    isStoreReachable: true,
    isLinked: true,
    aloneSinceWallMs: null,
    unheldSinceWallMs: null,
    isolatedSinceWallMs: null,
    isDrServing: false,
    isFenced: false,
    isDraining: false,
    isOverloaded: false,
    rejectedMedia: [],
    reconciled: [],
    clockAheadMs: 0,
    routingVersion: 1,
    routingRefused: null,
    promptsAwaited: [],
    disk: null,
    certificates: [],
  };
}

/**
 * Returns the example seats.
 * @param agentsByExtension Agent IDs, keyed by the extension at which each agent is logged in.
 */
export function exampleSeats(
  agentsByExtension: Readonly<Record<string, string>> = {},
): readonly SnapshotSeat[] {
  return SEATS.map((extension) => ({
    seatId: `seat-${extension}`,
    extension,
    agentId: agentsByExtension[extension] ?? null,
    reason: null,
    state: extension in agentsByExtension ? 'ready' : 'loggedOut',
    departmentIds: ['reception'],
    takesEmergencies: false,
    isReachable: true,
    isLeaving: false,
    hasCallToNote: false,
    unavailableSinceWallMs: null,
    node: 'a',
  }));
}

/** Returns the first `count` example alarms, most severe first, as the panel sends them. */
export function exampleAlarms(count: number, sinceWallMs: number): readonly Alarm[] {
  const all: readonly Omit<Alarm, 'alarmId' | 'sinceWallMs'>[] = [
    { code: 'emergencyUnstaffed', severity: 'critical', params: { department: 'emergency' } },
    { code: 'notReplicated', severity: 'critical', params: { node: 'a' } },
    { code: 'testCallFails', severity: 'critical', params: { number: '01065129120', trunk: 'main' } },
    { code: 'trunkDown', severity: 'warning', params: { trunk: 'backup', node: 'b' } },
    { code: 'storeBehind', severity: 'warning', params: { node: 'b', count: '12' } },
    { code: 'heartbeatLost', severity: 'warning', params: { node: 'a', address: '10.77.0.12' } },
  ];
  return all.slice(0, count).map((one) => ({ ...one, alarmId: one.code, sinceWallMs }));
}

export function exampleSnapshot(atWallMs: number, changes: Partial<SiteSnapshot> = {}): SiteSnapshot {
  const nodes = [
    exampleNode('a', 'site', '10.77.0.11'),
    exampleNode('b', 'site', '10.77.0.12'),
    exampleNode('d', 'dr', '10.78.0.11'),
  ];
  return {
    atWallMs,
    node: 'a',
    nodes,
    takeovers: [],
    calls: [],
    trunks: [],
    tests: [],
    approvals: [],
    addresses: nodes.map(({ nodeId, address }) => ({
      homeNodeId: nodeId,
      address,
      holder: nodeId,
      generation: 1,
    })),
    seats: exampleSeats(),
    queues: DEPARTMENTS.map(([departmentId]) => ({
      departmentId,
      waiting: 0,
      emergencies: 0,
      callbacks: 0,
      oldestWallMs: null,
      seatsReady: 1,
      seatsTalking: 2,
      seatsIn: 3,
    })),
    emergencies: { waiting: 0, talking: 0, oldestWallMs: null },
    alarms: [],
    capacity: { aloneCalls: 200, bound: 'machine', nowCalls: 6 },
    ...changes,
  };
}
