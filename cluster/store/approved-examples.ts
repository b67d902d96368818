import type { TriageExample } from '../rules/triage/model/triage-types.js';
import type { Job } from '../jobs/job.js';
import type { DataKeyPort } from './data-key-port.js';
import { queryRows } from './result-rows.js';
import type { StorePort } from './store-port.js';
import { LATEST_TRIAGE_VERSION } from './tables/triage.js';

const DEADLINE_MS = 2000;

/** Keeps the examples that a clinician has approved in memory, so that triage never waits for the store. */
export class ApprovedExamples {
  /** Empty until the first read. It stays the same array for as long as the version does. */
  current: readonly TriageExample[] = [];
  readonly job: Job = { name: 'triage-examples', topics: ['triage_versions'], run: () => this.#load() };
  readonly #store: Pick<StorePort, 'query'>;
  readonly #dataKey: DataKeyPort;
  #id: unknown;

  constructor(store: Pick<StorePort, 'query'>, dataKey: DataKeyPort) {
    this.#store = store;
    this.#dataKey = dataKey;
  }

  async #load(): Promise<void> {
    const [row] = await queryRows(
      this.#store,
      [`SELECT id, examples ${LATEST_TRIAGE_VERSION}`],
      'none',
      DEADLINE_MS,
    );
    if (row?.id === this.#id) return;
    const json = row ? this.#dataKey.decrypt('triage_versions.examples', row.examples) : '[]';
    this.current = JSON.parse(json) as readonly TriageExample[];
    this.#id = row?.id;
  }
}
