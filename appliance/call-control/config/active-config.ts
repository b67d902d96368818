/**
 * Tracks the active version of a configuration that administrators can change at run time. Each node follows its
 * local replica of the store and saves the accepted version in a signed file, from which it starts when the store is
 * unavailable (continuity rule 21). A version that is incompatible with the node's other configuration is rejected, and
 * the previous version stays active.
 *
 * A store that was split, emptied or promoted while it lagged can have a leader and still lack the version that this node
 * runs. The node then keeps that version and writes it back. A rollback and a restore are new activations, so they apply.
 */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { ControlConfig } from '#cluster/contracts/call-control-config.js';
import {
  activationOrderOf,
  SETUP_AUTHOR,
  type ConfigVersionsPort,
  type StoredConfig,
} from '#cluster/store/config/config-versions-port.js';
import type { SignedFile } from './signed-file.js';
import type { ConfigKind } from '#cluster/schema/problems.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';

export interface ActiveConfigOptions<T extends object> {
  readonly kind: ConfigKind;
  /** The config from the node's initial setup. It becomes the first version if the store has none. */
  readonly given: T;
  readonly file: Pick<SignedFile, 'read' | 'write'>;
  readonly configVersions: Pick<
    ConfigVersionsPort,
    'findActive' | 'findActiveAtLeader' | 'addFirst' | 'reinstate'
  >;
  /**
   * Parses and validates a version.
   * @throws CONFIG_INVALID if it is invalid or incompatible with the node's other configuration.
   */
  readonly read: (json: string) => Promise<T>;
  /**
   * Called when a version fails validation on its own. Checks whether the newest versions of all configs are
   * compatible with each other and, if so, activates them and resolves to true. Never rejects.
   */
  readonly acceptTogether: () => Promise<boolean>;
  /** Called when a config becomes active on this node. */
  readonly onAccepted: (config: T) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** An accepted version, as stored in the signed file. */
export interface Accepted {
  readonly version: number;
  readonly json: string;
  readonly acceptedWallMs: number;
  /** See `activationOrderOf`. Older files lack it. */
  readonly activationOrder?: number;
}

/** In a file without an activation order, any later version just ranks above the one from setup. */
function orderOf({ version, activationOrder }: Accepted): number {
  return activationOrder ?? (version > 1 ? 1 : 0);
}

function isSameVersion(stored: StoredConfig, known: Accepted | undefined): boolean {
  return stored.version === known?.version && stored.json === known.json;
}

const VERSION_WAIT_TIMEOUT_MS = 1500;
const VERSION_WAIT_RETRY_MS = 50;

export class ActiveConfig<T extends object> {
  readonly #options: ActiveConfigOptions<T>;
  #accepted: Accepted;
  #config: T;
  #refused: { readonly version: Accepted; readonly problem: string } | null = null;
  #older: Accepted | undefined;
  #isFollowing = false;
  #keyProblem: string | undefined;
  readonly #errorLog: PersistentErrorLog;
  /** Serialises polls of the store. */
  #polling: Promise<void> = Promise.resolve();

  constructor(options: ActiveConfigOptions<T>) {
    this.#options = options;
    const { kind, given, clock } = options;
    this.#errorLog = new PersistentErrorLog(clock);
    this.#config = given;
    this.#accepted = { version: 0, json: withChecksum(kind, given), acceptedWallMs: clock.wallMs() };
  }

  get config(): T {
    return this.#config;
  }

  /** 0 means that the initial setup is in use. */
  get version(): number {
    return this.#accepted.version;
  }

  /** Whether the last read of the store succeeded. */
  get isFollowing(): boolean {
    return this.#isFollowing;
  }

  /** Why this node does not use the store's active version: it is invalid here, or cannot be decrypted. */
  get problem(): string | undefined {
    return this.#refused?.problem ?? this.#keyProblem;
  }

  /** The active version, or the version that this node has rejected since. */
  get newest(): Accepted {
    return this.#refused?.version ?? this.#accepted;
  }

  /** The store's active version, if this node has run a later one. */
  get older(): Accepted | undefined {
    return this.#older;
  }

  /**
   * Writes this node's version to a store that has an older one.
   * @throws Any error from the store.
   */
  async reinstate(): Promise<void> {
    if (this.#older === undefined) return;
    const { kind, configVersions, log } = this.#options;
    const { version, json } = this.#accepted;
    await configVersions.reinstate(kind, json, orderOf(this.#accepted));
    log.warn({ kind, version }, 'the store had an older config than this node; wrote the newer one back');
  }

  /**
   * Loads the last accepted version. Falls back to the initial setup if the file is missing or cannot be verified, and
   * temporarily also if the version fails validation on its own.
   */
  async open(): Promise<T> {
    const { kind, file, read, log } = this.#options;
    let saved: Accepted | undefined;
    try {
      saved = (await file.read()) as Accepted | undefined;
      if (saved !== undefined) {
        this.#config = await read(saved.json);
        this.#accepted = saved;
      }
    } catch (error) {
      if (saved === undefined)
        log.error(
          { err: error, kind },
          'failed to read the last accepted config; using the config from setup',
        );
      else this.#reject(saved, error);
    }
    return this.#config;
  }

  status(): ControlConfig<T> {
    const { version, json, acceptedWallMs } = this.#accepted;
    const sha256 = sha256Of(json);
    return {
      version,
      sha256,
      acceptedWallMs,
      config: this.#config,
      refused:
        this.#refused === null
          ? null
          : { version: this.#refused.version.version, problem: this.#refused.problem },
      isFollowing: this.#isFollowing,
    };
  }

  /** Clears the rejection because other configuration has changed and the version may now be valid. */
  reconsider(): void {
    this.#refused = null;
  }

  /** Checks the store for a different active version. Never rejects. */
  poll(): Promise<void> {
    this.#polling = this.#polling.then(() => this.#poll());
    return this.#polling;
  }

  /** Waits briefly for a version that was just activated, because the local replica of the store may lag behind. */
  async waitForVersion(version: number): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + VERSION_WAIT_TIMEOUT_MS;
    for (;;) {
      await this.poll();
      const hasVersion = [this.#accepted.version, this.#refused?.version.version].includes(version);
      if (hasVersion || !this.#isFollowing || clock.monotonicMs() >= untilMs) return;
      await clock.sleep(VERSION_WAIT_RETRY_MS);
    }
  }

  async #poll(): Promise<void> {
    const { kind, configVersions, given, log } = this.#options;
    try {
      let active = await configVersions.findActive(kind);
      if (active === undefined) {
        await configVersions.addFirst(kind, withChecksum(kind, given), SETUP_AUTHOR);
        active = await configVersions.findActive(kind);
      }
      if (active !== undefined && !this.#isKnown(active)) active = await this.#confirm(active);
      this.#isFollowing = true;
      this.#keyProblem = undefined;
      this.#errorLog.end();
      // The local replica of the store may lag behind.
      if (active !== undefined) await this.#follow(active);
    } catch (error) {
      if (this.#errorLog.isDue())
        log.warn({ err: error, kind }, 'failed to read the active config version from the store');
      this.#isFollowing = false;
      if (isOperatingError(error) && error.code.startsWith('DATA_KEY_')) this.#keyProblem = error.message;
    }
  }

  #isKnown(active: StoredConfig): boolean {
    return isSameVersion(active, this.#accepted) || isSameVersion(active, this.#refused?.version);
  }

  /**
   * Confirms the active version with the leader, because the local replica may be older than the accepted version.
   * @throws Any error from the store; the active version is then unchanged.
   */
  async #confirm(active: StoredConfig): Promise<StoredConfig | undefined> {
    const { kind, configVersions } = this.#options;
    try {
      return await configVersions.findActiveAtLeader(kind);
    } catch (error) {
      // Even a stale version is better than the initial setup.
      if (this.#accepted.version === 0) return active;
      throw error;
    }
  }

  async #follow(active: StoredConfig): Promise<void> {
    const { version, json } = active;
    const activationOrder = activationOrderOf(active);
    const wanted = { version, json, activationOrder, acceptedWallMs: this.#options.clock.wallMs() };
    this.#older = undefined;
    if (isSameVersion(active, this.#accepted)) {
      this.#refused = null;
      if (activationOrder > orderOf(this.#accepted))
        await this.take({ ...this.#accepted, activationOrder }, this.#config);
    } else if (activationOrder < orderOf(this.#accepted)) {
      this.#refused = null;
      this.#older = wanted;
    } else if (!isSameVersion(active, this.#refused?.version)) await this.#accept(wanted);
  }

  async #accept(wanted: Accepted): Promise<void> {
    const { kind, read, acceptTogether, log } = this.#options;
    const { version, json } = wanted;
    let config: T;
    try {
      config = await read(json);
    } catch (error) {
      this.#reject(wanted, error);
      if (await acceptTogether()) return;
      log.error(
        { err: error, kind, version },
        'config version is not valid on this node; keeping the previous version',
      );
      return;
    }
    await this.take(wanted, config);
  }

  #reject(version: Accepted, error: unknown): void {
    this.#refused = { version, problem: error instanceof Error ? error.message : String(error) };
  }

  /** Activates a validated version synchronously, then saves it to the file. Never rejects. */
  async take(wanted: Accepted, config: T): Promise<void> {
    const { kind, onAccepted, file, log } = this.#options;
    const { version, json } = wanted;
    const isSame = json === this.#accepted.json;
    this.#accepted = wanted;
    this.#config = config;
    this.#refused = null;
    this.#older = undefined;
    if (!isSame) onAccepted(config);
    log.info({ kind, version }, 'config version activated');
    try {
      await file.write(this.#accepted);
    } catch (error) {
      log.error(
        { err: error, kind, version },
        'failed to save the accepted config; a restart without the store will use the previous version',
      );
    }
  }
}
