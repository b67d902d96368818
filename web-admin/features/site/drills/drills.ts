/**
 * The kinds of drill. The page, the API, the command, the schedule and the alarms follow this table. A new kind needs an
 * entry, and the texts `drill.<kind>`, `drill.<kind>.help` and those that describe-operation.ts lists.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Params, Plan, Step } from '#ops/runner/plan.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import type { DrillSite } from './drill-site.js';
import { drillErrors } from './errors.js';
import { healthCheckSteps } from './health-check.js';
import type { DrillSchedule } from './model/drill-schedule.js';
import { findPartnerId, nodeFailoverSteps } from './node-failover.js';
import { findDrNodeId, shadowSteps } from './shadow.js';

export interface Drill {
  /** The parameters with which it can run at this site. The schedule uses them in turn. */
  readonly choices: (snapshot: SiteSnapshot) => readonly Params[];
  /** Absent if two people start the drill through an approval. Its schedule then only reminds them. */
  readonly steps?: (site: DrillSite, params: Params) => readonly Step[];
  readonly defaultSchedule: DrillSchedule;
}

export const DRILLS: Readonly<Record<string, Drill>> = {
  healthCheck: {
    choices: () => [{}],
    steps: healthCheckSteps,
    defaultSchedule: { every: 'day', day: 1, time: '06:30' },
  },
  nodeFailover: {
    choices: (snapshot) =>
      snapshot.nodes
        .filter(
          ({ nodeId, location }) => location === 'site' && findPartnerId(snapshot, nodeId) !== undefined,
        )
        .map(({ nodeId }) => ({ node: nodeId })),
    steps: (site, { node = '' }) => nodeFailoverSteps(site, node),
    defaultSchedule: { every: 'never', day: 1, time: '03:00' },
  },
  shadow: {
    choices: (snapshot) => (findDrNodeId(snapshot) === undefined ? [] : [{}]),
    steps: shadowSteps,
    defaultSchedule: { every: 'never', day: 7, time: '04:00' },
  },
  // The plan is in ops/dr, and features/promotion registers it.
  fullSite: {
    choices: (snapshot) => {
      const node = findDrNodeId(snapshot);
      return node === undefined ? [] : [{ node }];
    },
    defaultSchedule: { every: 'never', day: 1, time: '03:00' },
  },
};

/** An upgrade and the go-live check ask for a drill within this time. */
export const DRILL_AGE_MS_MAX = 30 * DAY_MS;

/** Returns the drills that show a failover. The health check moves no call, so it counts only where none is possible. */
export function failoverKindsOf(snapshot: SiteSnapshot): readonly [string, ...string[]] {
  const hasPair = snapshot.nodes.some(
    ({ nodeId, location }) => location === 'site' && findPartnerId(snapshot, nodeId) !== undefined,
  );
  return [hasPair ? 'nodeFailover' : 'healthCheck', 'fullSite'];
}

export function planOf(drill: Drill, site: DrillSite): Plan {
  return {
    steps: (params) => {
      const nodes = drill.choices(site.snapshot()).map(({ node }) => node);
      if (!nodes.includes(params['node']))
        throw drillErrors.DRILL_BAD_NODE({ choices: nodes.join(' or ') || 'no node' });
      return drill.steps?.(site, params) ?? [];
    },
  };
}
