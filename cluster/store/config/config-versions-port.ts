/** Versioned configs that can be changed at run time, such as the routing rules. One version of each kind is active. */
import type { ConfigVersion } from '../../contracts/call-control-config.js';

export interface StoredConfig extends ConfigVersion {
  readonly json: string;
}

/** The author of the version with which a node fills an empty store. */
export const SETUP_AUTHOR = 'setup';

/**
 * Orders the activations of one kind, also between stores that have diverged. Version numbers do not: a rollback lowers
 * them, and two stores assign the same ones. The version from setup comes first, whenever it was written.
 */
export function activationOrderOf({ version, activatedBy, activatedWallMs }: ConfigVersion): number {
  return version === 1 && activatedBy === SETUP_AUTHOR ? 0 : (activatedWallMs ?? 0);
}

/**
 * Every method may throw STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_NO_TABLES or STORE_REFUSED. The first three are safe to
 * retry.
 */
export interface ConfigVersionsPort {
  /**
   * Adds an inactive version. If the same text is already stored, returns that version. The config must have been
   * validated.
   */
  add(kind: string, json: string, createdBy: string): Promise<ConfigVersion>;
  /** Adds and activates the first version. Does nothing if a version already exists. */
  addFirst(kind: string, json: string, createdBy: string): Promise<void>;
  /**
   * Activates a version.
   * @param insteadOf The version expected to be active, or 0 for none. If another one is active, nothing changes and
   *   the result is inactive. Undefined activates unconditionally.
   * @throws STORE_NO_SUCH_CONFIG
   */
  activate(kind: string, version: number, activatedBy: string, insteadOf?: number): Promise<ConfigVersion>;
  /** Activates one stored version of each of several kinds, in one transaction. */
  activateAll(
    versions: readonly Pick<ConfigVersion, 'kind' | 'version'>[],
    activatedBy: string,
  ): Promise<void>;
  /**
   * Writes back a version that the store has lost, with its original place in the order of activations. Does nothing
   * unless the active version is older.
   */
  reinstate(kind: string, json: string, activationOrder: number): Promise<void>;
  /**
   * Derives a new version from the active one and activates it, starting again if a concurrent change wins. Intended
   * for configs that are edited in small steps; only recent versions are kept.
   * @param change Maps the active text (undefined if there is none) to the new text. It may be called more than once,
   *   and its errors propagate.
   * @throws STORE_CONTENDED
   */
  change(
    kind: string,
    change: (json: string | undefined) => string | Promise<string>,
    changedBy: string,
  ): Promise<ConfigVersion>;
  /**
   * Activates the most recently active earlier version that was not itself rolled back.
   * @param insteadOf As for `activate`.
   * @param admit Gets that version, and rejects to prevent the rollback.
   * @throws STORE_NO_SUCH_CONFIG if there is no such version.
   */
  rollBack(
    kind: string,
    activatedBy: string,
    insteadOf?: number,
    admit?: (version: number) => Promise<void>,
  ): Promise<ConfigVersion>;
  /**
   * Reads the active version from the local replica, which works without a leader. The result may be days old, because
   * a store that has just started serves its last snapshot until it has a leader.
   */
  findActive(kind: string): Promise<StoredConfig | undefined>;
  /** Reads the active version with strong consistency. Needs a leader. */
  findActiveAtLeader(kind: string): Promise<StoredConfig | undefined>;
  /**
   * Reads a version from the leader, falling back to the local replica. `list` does the same.
   * @throws STORE_NO_SUCH_CONFIG
   */
  getVersion(kind: string, version: number): Promise<StoredConfig>;
  /** Lists the versions, newest first. */
  list(kind: string): Promise<readonly ConfigVersion[]>;
}
