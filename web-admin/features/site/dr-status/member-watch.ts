/** Raises the alarms about the leader and the voters of the store. It needs neither the store nor another panel. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { StoreMember } from '#cluster/contracts/node-service.js';
import { findDisagreement, type Disagreement } from './model/decide-agreement.js';

/** Longer than an election or a rejoin, and than a restart of rqlited or the replacement of a node. */
const PATIENCE_MS = { storeSplit: 30_000, storeCopyLost: 120_000 };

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
