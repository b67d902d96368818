/**
 * Writes call control's reports to the list of emergencies through the outbox. Until the store has a report, the panels get
 * it with call control's status, so the list works without a quorum. The journal keeps these reports for the next process.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { EmergencyReport, NewEmergency } from '#cluster/schema/emergencies.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { encryptEmergency } from '#cluster/store/emergency-rows.js';
import type { OutboxPort, OutboxStatus } from '#cluster/store/outbox-port.js';

interface OutboxEmergenciesOptions {
  readonly outbox: OutboxPort & { status(): Pick<OutboxStatus, 'oldestAgeMs'> };
  readonly dataKey: DataKeyPort;
  readonly liveCallIds: () => ReadonlySet<string>;
  readonly clock: Clock;
}

interface Recent {
  readonly report: EmergencyReport;
  readonly putMs: number;
  storedMs?: number;
}

const KEEP_PREFIX = 'emergency/';
/** Bounds the status. The other reports stay in the outbox, and appear in the list when the store is back. */
const RECENT_MAX = 200;
/** The time in which every panel reads a stored report from its replica. */
const OVERLAP_MS = 15_000;

export class OutboxEmergencies {
  readonly #options: OutboxEmergenciesOptions;
  /** Keyed by entry ID, oldest first. */
  readonly #recent = new Map<string, Recent>();

  constructor(options: OutboxEmergenciesOptions) {
    this.#options = options;
    const putMs = options.clock.monotonicMs();
    for (const [key, report] of options.outbox.inherited)
      if (key.startsWith(KEEP_PREFIX))
        this.#recent.set(key.slice(KEEP_PREFIX.length), { report: report as EmergencyReport, putMs });
  }

  /** Never waits. */
  put({ entry, ...end }: EmergencyReport<NewEmergency>): void {
    const { outbox, dataKey, liveCallIds, clock } = this.#options;
    const known = this.#recent.get(entry.id)?.report.entry;
    const reason = known?.reason === 'rejected' ? known.reason : entry.reason;
    const report = { entry: encryptEmergency(dataKey, { ...entry, reason }), ...end };
    outbox.put({
      kind: 'emergency',
      data: report,
      keep: { key: `${KEEP_PREFIX}${entry.id}`, value: report },
    });
    this.#recent.set(entry.id, { report, putMs: clock.monotonicMs() });
    if (this.#recent.size <= RECENT_MAX) return;
    const live = liveCallIds();
    const gone = [...this.#recent].filter(([id]) => id !== entry.id && !live.has(id));
    const [id] = gone.find(([, one]) => one.report.closing !== undefined) ?? gone[0] ?? [];
    if (id !== undefined) this.#forget(id);
  }

  /** Returns the reports that a panel may not have read from the store yet, and forgets the others. */
  listRecent(): readonly EmergencyReport[] {
    const { outbox, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    // The outbox writes in order, so what is older than its oldest entry has been stored. The margin covers rounding.
    const storedUpToMs = nowMs - outbox.status().oldestAgeMs - 1000;
    for (const [id, recent] of this.#recent) {
      if (recent.putMs >= storedUpToMs) continue;
      recent.storedMs ??= nowMs;
      if (nowMs - recent.storedMs >= OVERLAP_MS) this.#forget(id);
    }
    return [...this.#recent.values()].map(({ report }) => report);
  }

  #forget(id: string): void {
    const report = this.#recent.get(id)?.report;
    this.#recent.delete(id);
    // The journal stops keeping a value only with a further entry. Repeating the report changes nothing.
    if (report !== undefined)
      this.#options.outbox.put({
        kind: 'emergency',
        data: report,
        keep: { key: `${KEEP_PREFIX}${id}`, value: undefined },
      });
  }
}
