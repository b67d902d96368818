/**
 * The settings of features, which only a process with the site data key can change (docs/adr/0097). The proof of a version
 * covers its kind and text, and has a sequence number that exposes a replay.
 */
import { sha256Of } from '../../base/sha256.js';
import type { ConfigVersion } from '../../contracts/call-control-config.js';
import { clusterErrors } from '../../errors.js';
import type { Job } from '../../jobs/job.js';
import { unlessUnknownKey, type DataKeyPort } from '../data-key-port.js';
import { PROOF_FIELD } from '../proofs.js';
import { LISTED, type Store } from '../store.js';
import type { ConfigVersionsPort, StoredConfig } from './config-versions-port.js';
import type { ConfigText, RqliteConfigVersions } from './rqlite-config-versions.js';

export type SettingsVersions = Pick<ConfigVersionsPort, 'change' | 'findActive' | 'findActiveAtLeader'>;

export interface ProvenText {
  /** In clear. */
  readonly json: string;
  /** Greater than that of every earlier version. It is the time of the change, unless a clock was set back. */
  readonly sequence: number;
}

export const CONFIG_FIELD = 'config_versions.json';

/** A call must not depend on a proof, so call control's kinds have none. */
export const CALL_KINDS: readonly string[] = ['routing', 'staff', 'settings', 'devices', 'flows', 'prompts'];
/** These hold no secret, and are stored in clear. An SQL statement may read them. */
export const CLEAR_KINDS: ReadonlySet<string> = new Set(['chat', 'contact-limit', 'follow-up']);

const digestOf = (kind: string, json: string): string => sha256Of(JSON.stringify([kind, json]));

export function proveSettings(
  dataKey: DataKeyPort,
  kind: string,
  { json, sequence }: ProvenText,
): Required<ConfigText> {
  return {
    json: CLEAR_KINDS.has(kind) ? json : dataKey.encrypt(CONFIG_FIELD, json),
    proof: dataKey.encrypt(PROOF_FIELD, `${String(sequence)} ${digestOf(kind, json)}`),
  };
}

/** @throws DATA_KEY_WRONG, DATA_KEY_MISSING */
export function findProvenText(
  dataKey: DataKeyPort,
  kind: string,
  stored: ConfigText,
): ProvenText | undefined {
  const json = CLEAR_KINDS.has(kind) ? stored.json : dataKey.findDecrypted(CONFIG_FIELD, stored.json);
  const [sequence, digest] = dataKey.findDecrypted(PROOF_FIELD, stored.proof ?? '')?.split(' ') ?? [];
  return json !== undefined && digest === digestOf(kind, json)
    ? { json, sequence: Number(sequence) }
    : undefined;
}

function refuse(dataKey: DataKeyPort, kind: string): Error {
  dataKey.noteRefusal({ table: 'config_versions', id: kind });
  return clusterErrors.DATA_KEY_DAMAGED_VALUE({ field: `the settings "${kind}"` });
}

/**
 * Reads the active version from the leader or else the replica, for a feature that keeps no copy. It cannot tell a replayed
 * or deleted version, which applies until a panel has written the latest one back.
 * @throws DATA_KEY_..., STORE_...
 */
export async function findSettings(
  store: Store,
  dataKey: DataKeyPort,
  kind: string,
): Promise<Pick<StoredConfig, 'version' | 'json'> | undefined> {
  const sql = 'SELECT * FROM config_versions WHERE kind = ? AND is_active = 1';
  const [row] = await store.readLatest([sql, kind]);
  if (row === undefined) return undefined;
  const proven = findProvenText(dataKey, kind, { json: row.json, proof: String(row.proof) });
  if (proven === undefined) throw refuse(dataKey, kind);
  return { version: row.version, json: proven.json };
}

/**
 * Keeps to the latest valid version that it has seen, if the store's is forged, older or missing. If it has seen none, a
 * forged one makes its methods throw DATA_KEY_DAMAGED_VALUE. They may also throw DATA_KEY_MISSING or DATA_KEY_WRONG.
 */
export class ProvenSettings implements SettingsVersions {
  readonly #versions: RqliteConfigVersions;
  readonly #dataKey: DataKeyPort;
  /** Keyed by kind. */
  readonly #latest = new Map<string, StoredConfig & ProvenText>();

  constructor(versions: RqliteConfigVersions, dataKey: DataKeyPort) {
    this.#versions = versions;
    this.#dataKey = dataKey;
  }

  async findActive(kind: string): Promise<StoredConfig | undefined> {
    const known = this.#latest.get(kind);
    if (this.#take(kind, await this.#versions.readActive(kind, 'none'), known)) return this.#latest.get(kind);
    // The replica may only be behind.
    return this.findActiveAtLeader(kind).catch((error: unknown) => {
      if (known === undefined) throw error;
      return this.#latest.get(kind);
    });
  }

  async findActiveAtLeader(kind: string): Promise<StoredConfig | undefined> {
    const known = this.#latest.get(kind);
    return this.#confirm(kind, await this.#versions.readActive(kind, 'strong'), known);
  }

  change(
    kind: string,
    change: (json: string | undefined, version: number) => string | Promise<string>,
    changedBy: string,
  ): Promise<ConfigVersion> {
    const known = this.#latest.get(kind);
    const rewrite = async (stored: (StoredConfig & ConfigText) | undefined): Promise<ConfigText> => {
      const before = this.#confirm(kind, stored, known);
      // Removing the indentation halves the size.
      const json = JSON.stringify(JSON.parse(await change(before?.json, before?.version ?? 0)));
      const sequence = Math.max(this.#versions.wallMs(), (before?.sequence ?? 0) + 1);
      return proveSettings(this.#dataKey, kind, { json, sequence });
    };
    return this.#versions.replace(kind, rewrite, changedBy);
  }

  /** Remembers the replica's version if it is valid and the latest so far. Refuses nothing. */
  async observe(kind: string): Promise<void> {
    const stored = await this.#versions.readActive(kind, 'none');
    unlessUnknownKey(() => this.#take(kind, stored, undefined));
  }

  /** Takes the leader's version, and returns the one that applies. */
  #confirm(kind: string, stored: (StoredConfig & ConfigText) | undefined, known: ProvenText | undefined) {
    if (!this.#take(kind, stored, known)) {
      const refusal = refuse(this.#dataKey, kind);
      if (!this.#latest.has(kind)) throw refusal;
    }
    return this.#latest.get(kind);
  }

  /**
   * @param known The latest version before the read began. A concurrent read may have found a later one since.
   * @returns False if the store's version is forged, older or missing.
   */
  #take(
    kind: string,
    stored: (StoredConfig & ConfigText) | undefined,
    known: ProvenText | undefined,
  ): boolean {
    if (stored === undefined) return known === undefined;
    const find = (): ProvenText | undefined => findProvenText(this.#dataKey, kind, stored);
    // This node's key has opened the known version, so it is not the wrong one.
    const proven = known === undefined ? find() : unlessUnknownKey(find);
    if (proven === undefined) return false;
    if (proven.sequence >= (this.#latest.get(kind)?.sequence ?? 0))
      this.#latest.set(kind, { ...stored, ...proven });
    return proven.sequence >= (known?.sequence ?? 0);
  }
}

/**
 * Returns the job of a process that reads settings only when a user asks. It could otherwise miss a change at another
 * node, take a replay of the version before for the latest, and give that a new proof with the user's edit.
 */
export function observeSettingsJob(store: Store, dataKey: DataKeyPort, versions: ProvenSettings): Job {
  const sql = `SELECT kind FROM config_versions WHERE is_active = 1 AND kind NOT IN ${LISTED}`;
  const run = async (): Promise<void> => {
    if (!dataKey.isLoaded) return;
    for (const { kind } of await store.readReplica([sql, JSON.stringify(CALL_KINDS)]))
      await versions.observe(kind);
  };
  return { name: 'observe-settings', topics: ['config_versions'], run };
}
