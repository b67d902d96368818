/**
 * Manages the versions of a configuration in the store, which users propose, activate and roll back, and the
 * version that is active on this node (active-config.ts).
 */
import { deepFreeze } from '#cluster/base/json.js';
import type { ConfigVersion, ControlConfig } from '#cluster/contracts/call-control-config.js';
import type { ConfigVersionsPort } from '#cluster/store/config/config-versions-port.js';
import { configErrors } from '#cluster/schema/errors.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import { assertApproved, type ListWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import { ActiveConfig, type ActiveConfigOptions } from './active-config.js';

export interface VersionedConfigOptions<T extends object> extends Omit<
  ActiveConfigOptions<T>,
  'read' | 'configVersions'
> {
  readonly configVersions: ConfigVersionsPort;
  /**
   * Validates a config as a user wrote it.
   * @returns The text of the config, with its checksum.
   * @throws CONFIG_INVALID if it is invalid.
   */
  readonly check: (config: unknown) => Promise<string>;
  /**
   * Checks that a valid config is compatible with the node's other configuration.
   * @throws CONFIG_INVALID if it is not.
   */
  readonly checkCompatible: (config: T) => void;
  /**
   * Checks that a user may replace the config in use with this one.
   * @throws CONFIG_INVALID if not.
   */
  readonly checkActivation?: (config: T) => void;
  /**
   * Checks what a user must not enter, but what a stored version may contain.
   * @throws CONFIG_INVALID
   */
  readonly checkEntered?: (config: T, before: T) => void;
  /** For a config on which a patient's identity check depends. */
  readonly listWeakenings?: ListWeakenings<T>;
}

export class VersionedConfig<T extends object> {
  readonly #options: VersionedConfigOptions<T>;
  readonly accepted: ActiveConfig<T>;

  constructor(options: VersionedConfigOptions<T>) {
    this.#options = options;
    this.accepted = new ActiveConfig({ ...options, read: (json) => this.#read(json) });
  }

  open(): Promise<T> {
    return this.accepted.open();
  }

  status(): ControlConfig<T> {
    return this.accepted.status();
  }

  /** Checks the store for a different active version. Never rejects. */
  poll(): Promise<void> {
    return this.accepted.poll();
  }

  reconsider(): void {
    this.accepted.reconsider();
  }

  versions(): Promise<readonly ConfigVersion[]> {
    return this.#options.configVersions.list(this.#options.kind);
  }

  /**
   * Reads a version from the store.
   * @throws CONFIG_INVALID if it is no longer compatible with this node, or any error from the store.
   */
  async read(version: number): Promise<T> {
    return this.#read((await this.#options.configVersions.getVersion(this.#options.kind, version)).json);
  }

  /**
   * Validates a config and stores it as a new version.
   * @throws CONFIG_INVALID, or any error from the store.
   */
  async propose(config: unknown, by: string): Promise<ConfigVersion> {
    const { check, checkEntered, configVersions, kind } = this.#options;
    const text = await check(config);
    checkEntered?.(openChecksummed(kind, JSON.parse(text)).config as T, this.accepted.config);
    return configVersions.add(kind, text, by);
  }

  /**
   * Activates a version.
   * @param insteadOf The version that was active when the user decided.
   * @param approved See `assertApproved`.
   * @throws CONFIG_INVALID if it is no longer compatible with this node, CONFIG_CONFLICT, CONFIG_WEAKENS_CHECK, or any
   *   error from the store.
   */
  async activate(version: number, by: string, insteadOf?: number, approved?: string): Promise<ConfigVersion> {
    const { configVersions, kind } = this.#options;
    this.#admit(await this.read(version), approved);
    return this.#waitUntilActive(await configVersions.activate(kind, version, by, insteadOf));
  }

  /**
   * Reactivates the previously active version. The parameters are those of `activate`.
   * @throws STORE_NO_SUCH_CONFIG, CONFIG_CONFLICT, CONFIG_WEAKENS_CHECK, or any error from the store.
   */
  async rollBack(by: string, insteadOf?: number, approved?: string): Promise<ConfigVersion> {
    const { configVersions, kind } = this.#options;
    const admit = async (version: number): Promise<void> => {
      const { json } = await configVersions.getVersion(kind, version);
      this.#admit(openChecksummed(kind, JSON.parse(json)).config as T, approved);
    };
    return this.#waitUntilActive(await configVersions.rollBack(kind, by, insteadOf, admit));
  }

  /** Compares a config with the one in use. */
  listWeakenings(next: T): readonly string[] {
    return this.#options.listWeakenings?.(this.accepted.config, next) ?? [];
  }

  #admit(config: T, approved: string | undefined): void {
    this.#options.checkActivation?.(config);
    assertApproved(this.listWeakenings(config), approved);
  }

  async #waitUntilActive(activated: ConfigVersion): Promise<ConfigVersion> {
    if (!activated.isActive) throw configErrors.CONFIG_CONFLICT({ what: this.#options.kind });
    await this.accepted.waitForVersion(activated.version);
    return activated;
  }

  /**
   * Parses a version. One with this release's checksum skips the slow validation.
   * @throws CONFIG_INVALID if it is invalid.
   */
  async #read(json: string): Promise<T> {
    const { kind, check, checkCompatible } = this.#options;
    const { config, isValidated } = openChecksummed(kind, JSON.parse(json));
    if (!isValidated) return openChecksummed(kind, JSON.parse(await check(config))).config as T;
    const checked = deepFreeze(config as T);
    checkCompatible(checked);
    return checked;
  }
}
