/** The alerts that a panel knows: the recent ones in memory, and all of them in the store. */
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { foldText } from '#cluster/base/written-text.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import type { Alert, AlertQuery } from './schemas.js';
import { isNotice, mergeAlerts } from './model/alerts.js';

export interface AlertHistoryOptions {
  readonly store: Store;
  readonly searchTextOf: (alert: Alert) => string;
  readonly log: Log;
}

/** Cleared alerts stay in memory, so that a node that returns with an old copy does not announce them again. */
const CLEARED_MAX = 500;
const BATCH_SIZE = 50;

const newestFirst = (a: Alert, b: Alert): number =>
  b.raisedWallMs - a.raisedWallMs || a.alertId.localeCompare(b.alertId);

export class AlertHistory {
  readonly #options: AlertHistoryOptions;
  readonly #recent = new Map<string, Alert>();
  readonly #unstored = new Set<string>();
  #revision: string | undefined;

  constructor(options: AlertHistoryOptions) {
    this.#options = options;
  }

  get recent(): readonly Alert[] {
    return [...this.#recent.values()].sort(newestFirst);
  }

  get open(): readonly Alert[] {
    return this.recent.filter(({ clearedWallMs }) => clearedWallMs === null);
  }

  /** Changes whenever `recent` does. */
  get revision(): string {
    return (this.#revision ??= sha256Of(JSON.stringify(this.recent)));
  }

  merge(alerts: readonly Alert[]): void {
    for (const alert of alerts) {
      const before = this.#recent.get(alert.alertId);
      const merged = mergeAlerts(before ?? alert, alert);
      if (JSON.stringify(merged) === JSON.stringify(before)) continue;
      this.#recent.set(alert.alertId, merged);
      if (!isNotice(alert)) this.#unstored.add(alert.alertId);
      this.#revision = undefined;
    }
    const cleared = [...this.#recent.values()]
      .filter(({ clearedWallMs }) => clearedWallMs !== null)
      .sort((a, b) => (b.clearedWallMs ?? 0) - (a.clearedWallMs ?? 0) || newestFirst(a, b));
    // A day's tickets must not push out the alerts.
    const kinds = [cleared.filter(isNotice), cleared.filter((alert) => !isNotice(alert))];
    for (const { alertId, code } of kinds.flatMap((alerts) => alerts.slice(CLEARED_MAX))) {
      this.#recent.delete(alertId);
      if (this.#unstored.delete(alertId))
        this.#options.log.warn({ alertId, code }, 'dropped an old alert that this node had not stored');
    }
  }

  /**
   * Writes a batch of changed alerts to the store. Every node does so, and an older copy never replaces a newer one.
   * @throws STORE_...
   */
  async flush(): Promise<void> {
    const { store, searchTextOf } = this.#options;
    const batch = [...this.#unstored].slice(0, BATCH_SIZE).flatMap((id) => this.#recent.get(id) ?? []);
    if (batch.length === 0) return;
    const sql = `INSERT INTO alerts (alert_id, raised_wall_ms, severity, progress, search_text, body)
      VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (alert_id) DO UPDATE SET severity = excluded.severity,
      progress = excluded.progress, search_text = excluded.search_text, body = excluded.body
      WHERE excluded.progress >= alerts.progress`;
    const statements = batch.map((alert): Statement => {
      const { alertId, raisedWallMs, severity, clearedWallMs, acknowledgement, deliveries } = alert;
      const steps = [clearedWallMs !== null, acknowledgement !== null, severity === 'critical'];
      const progress = deliveries.reduce((sum, { attempts }) => sum + attempts, steps.filter(Boolean).length);
      return [sql, alertId, raisedWallMs, severity, progress, searchTextOf(alert), JSON.stringify(alert)];
    });
    await store.writeOnce(statements);
    for (const alert of batch)
      if (this.#recent.get(alert.alertId) === alert) this.#unstored.delete(alert.alertId);
  }

  /**
   * Searches this node's replica and the recent alerts, so it needs no quorum.
   * @throws STORE_UNAVAILABLE
   */
  async search(query: AlertQuery): Promise<readonly Alert[]> {
    const { store, searchTextOf } = this.#options;
    const { severity = '', from = 0, to = Number.MAX_SAFE_INTEGER, limit = 200 } = query;
    const text = foldText(query.text ?? '');
    // The text of the alerts that release 1.4 has stored is only in lower case.
    const unfolded = (query.text ?? '').toLowerCase();
    const sql = `SELECT body FROM alerts WHERE raised_wall_ms BETWEEN ? AND ? AND ? IN ('', severity)
      AND (instr(search_text, ?) OR instr(search_text, ?)) ORDER BY raised_wall_ms DESC, alert_id LIMIT ?`;
    const rows = await store.readReplica([sql, from, to, severity, text, unfolded, limit]);
    const older = rows
      .map(({ body }) => JSON.parse(body) as Alert)
      .filter(({ alertId }) => !this.#recent.has(alertId));
    const recent = this.recent
      .filter((alert) => !isNotice(alert) && alert.raisedWallMs >= from && alert.raisedWallMs <= to)
      .filter((alert) => ['', alert.severity].includes(severity) && searchTextOf(alert).includes(text));
    return [...recent, ...older].sort(newestFirst).slice(0, limit);
  }
}
