import type { NumberPlan } from '#cluster/base/telephone-number.js';
import type { Store } from '#cluster/store/store.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import type { Routing } from '#cluster/schema/routing.js';

/** The active routing config and its number plan, as of the last `load`. */
export class NumberPlanSource {
  readonly #store: Store;
  #sha256 = '';
  /** Undefined until it has been read. */
  routing: Routing | undefined;

  constructor(store: Store) {
    this.#store = store;
  }

  get current(): NumberPlan | undefined {
    return this.routing?.numberPlan;
  }

  async load(): Promise<void> {
    const active = await this.#store.configVersions.findActive('routing');
    if (active === undefined || active.sha256 === this.#sha256) return;
    this.routing = openChecksummed('routing', JSON.parse(active.json)).config as Routing;
    this.#sha256 = active.sha256;
  }
}

/** Reads the number plan for one request. Undefined until call control has stored its routing config. */
export async function readNumberPlan(store: Store): Promise<NumberPlan | undefined> {
  const source = new NumberPlanSource(store);
  await source.load();
  return source.current;
}

/** Reads the replica. Returns an empty string until the hospital has entered its name. */
export async function readHospitalName(store: Store, language: 'zh' | 'en'): Promise<string> {
  const [row] = await store.readReplica([
    `SELECT json ->> ('$.config.hospital.' || ?) AS name /* string | null */ FROM config_versions WHERE kind = 'settings' AND is_active = 1`,
    language,
  ]);
  return row?.name ?? '';
}
