/** Raises the alarms about the leader, the voters and the snapshots of the store. It needs neither the store nor another panel. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { StoreMember } from '#cluster/contracts/node-service.js';
import { findDisagreement, type Disagreement } from './model/decide-agreement.js';

/** Longer than an election or a rejoin, and than a restart of rqlited or the replacement of a node. */
const PATIENCE_MS = { storeSplit: 30_000, storeCopyLost: 120_000 };

/** A repair is shown for a day. Damage counts only while rqlited does not run, because that has the last word on its files. */
export function decideSnapshotAlarms(
  members: readonly StoreMember[],
  nowWallMs: number,
): readonly FeatureAlarm[] {
  return members.flatMap(({ nodeId, state, snapshot }): FeatureAlarm[] => {
    const params = { node: nodeId.toUpperCase() };
    if (snapshot === undefined) return [];
    if (snapshot.state !== 'repaired')
      return state === 'stopped' ? [{ code: 'snapshotDamaged', severity: 'critical', params }] : [];
    return Math.abs(nowWallMs - snapshot.wallMs) < DAY_MS
      ? [{ code: 'snapshotRepaired', severity: 'warning', params, sinceWallMs: snapshot.wallMs }]
      : [];
  });
}

export class MemberWatch {
  #seen: { readonly code: Disagreement['code']; readonly sinceMs: number } | undefined;
  #alarms: readonly FeatureAlarm[] = [];

  get alarms(): readonly FeatureAlarm[] {
    return this.#alarms;
  }

  observe(members: readonly StoreMember[], nowMs: number): void {
    const found = findDisagreement(members);
    this.#alarms = [];
    if (found?.code !== this.#seen?.code) this.#seen = found && { code: found.code, sinceMs: nowMs };
    if (found === undefined || nowMs - (this.#seen?.sinceMs ?? nowMs) < PATIENCE_MS[found.code]) return;
    this.#alarms = [
      { code: found.code, severity: 'critical', params: { nodes: found.nodeIds.join(', ').toUpperCase() } },
    ];
  }
}
