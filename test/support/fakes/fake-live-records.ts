/** In-memory live-state records. They follow the same contract as the Redis implementation. */
import type { LiveRecordsStatus } from '#cluster/contracts/call-control-status.js';
import {
  LIVE_RECORDS_VERSION,
  type LiveRecordKind,
  type LiveRecordsPort,
} from '#cluster/live-state/live-records-port.js';

export class FakeLiveRecords implements LiveRecordsPort {
  readonly #texts = new Map<string, string>();
  /** If true, reads fail. */
  isUnavailable = false;

  put(kind: LiveRecordKind, id: string, record: object): void {
    this.#texts.set(`${kind} ${id}`, JSON.stringify({ ...record, v: LIVE_RECORDS_VERSION }));
  }

  remove(kind: LiveRecordKind, id: string): void {
    this.#texts.delete(`${kind} ${id}`);
  }

  all(kind: LiveRecordKind): Promise<ReadonlyMap<string, unknown>> {
    if (this.isUnavailable) return Promise.reject(new Error('no answer'));
    const own = [...this.#texts].filter(([key]) => key.startsWith(`${kind} `));
    return Promise.resolve(
      new Map(own.map(([key, text]) => [key.slice(kind.length + 1), JSON.parse(text) as unknown])),
    );
  }

  status(): LiveRecordsStatus {
    return { isReachable: true, unsent: 0 };
  }
}
