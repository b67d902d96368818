import { assert, spec } from '#test/support/spec.js';
import { followIncident } from '#web-admin/site-state/model/follow-incident.js';
import type { SnapshotIncident } from '#web-admin/site-state/site-snapshot.js';

/** The time in seconds, the alarms as `code` or `code@since`, and the expected `scope since..end kept/lost`. */
type Moment = readonly [atSeconds: number, alarms: string, expected: string];
/** The time in seconds, and the calls kept and lost. It is reported from then until `untilSeconds`. */
type Takeover = readonly [
  atSeconds: number,
  kept: number,
  lost: number,
  more?: { isPlanned?: true; untilSeconds?: number },
];

const CASES: Readonly<Record<string, { takeovers?: readonly Takeover[]; moments: readonly Moment[] }>> = {
  'a power cut of one node, until its end has aged out': {
    takeovers: [[101, 3, 0]],
    moments: [
      [90, '', ''],
      [103, 'nodeOffline@100 addressFailedOver', 'node 100.. 3/0'],
      [200, 'addressFailedOver', 'node 100.. 3/0'],
      [300, 'trunkDown', 'node 100..300 3/0'],
      [1199, '', 'node 100..300 3/0'],
      [1200, '', ''],
    ],
  },
  'a power cut, a disaster, a promotion and a failback': {
    takeovers: [[101, 3, 1]],
    moments: [
      [103, 'nodeOffline@100', 'node 100.. 3/1'],
      [150, 'primarySiteDown@148', 'site 100..'],
      [200, 'drServingAlone@148', 'site 100..'],
      [300, 'drServing fenced@290', 'site 100..'],
      [400, 'addressFailedOver', 'site 100..'],
      [410, 'workHeld', 'site 100..410'],
    ],
  },
  'a stall that moves an address': {
    takeovers: [[100, 2, 0]],
    moments: [
      [101, 'addressFailedOver', 'node 100.. 2/0'],
      [105, '', 'node 100..105 2/0'],
    ],
  },
  'a takeover whose report is lost in a restart': {
    takeovers: [[101, 3, 0, { untilSeconds: 110 }]],
    moments: [
      [103, 'nodeOffline@100', 'node 100.. 3/0'],
      [120, 'nodeOffline@100', 'node 100.. 3/0'],
    ],
  },
  'a second outage, without the calls of the first': {
    takeovers: [[101, 3, 0]],
    moments: [
      [103, 'nodeOffline@100', 'node 100.. 3/0'],
      [200, '', 'node 100..200 3/0'],
      [303, 'nodeOffline@300', 'node 300..'],
    ],
  },
  'a panel that starts while the DR site serves': { moments: [[50, 'drServingAlone', 'site 50..']] },
  'no incident in a planned switchover': {
    takeovers: [[100, 2, 0, { isPlanned: true }]],
    moments: [[101, 'addressFailedOver', '']],
  },
  'no incident while the site starts': { moments: [[1, 'nodeOffline primarySiteDown noQuorum', '']] },
  'no announcement after a missed poll': {
    moments: [
      [103, 'nodeOffline@100', 'node 100..'],
      [109, '', ''],
    ],
  },
};

function textOf(incident: SnapshotIncident | null): string {
  if (incident === null) return '';
  const { scope, sinceWallMs, endedWallMs, calls } = incident;
  const end = endedWallMs === null ? '' : endedWallMs / 1000;
  return `${scope} ${sinceWallMs / 1000}..${end}${calls === null ? '' : ` ${calls.kept}/${calls.lost}`}`;
}

spec('following an incident', (it) => {
  for (const [name, { takeovers = [], moments }] of Object.entries(CASES))
    it(`sees ${name}`, () => {
      let incident: SnapshotIncident | null = null;
      for (const [atSeconds, codes, expected] of moments) {
        incident = followIncident(incident, {
          atWallMs: atSeconds * 1000,
          alarms: codes.split(' ').map((alarmId) => {
            const [code = '', since] = alarmId.split('@');
            const time = since === undefined ? {} : { sinceWallMs: Number(since) * 1000 };
            return { alarmId, code, severity: 'warning', params: { address: '1' }, ...time };
          }),
          takeovers: takeovers
            .filter(([at, , , more]) => at <= atSeconds && atSeconds < (more?.untilSeconds ?? Infinity))
            .map(([at, kept, lost, more]) => ({
              homeNodeId: 'a',
              address: '1',
              from: 'a',
              to: 'b',
              generation: 2,
              atWallMs: at * 1000,
              isPlanned: more?.isPlanned ?? false,
              kept,
              lost,
              tookMs: 50,
            })),
        });
        assert.is(textOf(incident), expected, `at ${atSeconds} s`);
      }
    });
});
