/** In-memory store of versioned configurations. Set `isUnavailable` to make it unavailable. */
import type { ConfigVersion } from '#cluster/contracts/call-control-config.js';
import { clusterErrors } from '#cluster/errors.js';
import {
  activationOrderOf,
  type ConfigVersionsPort,
  type StoredConfig,
} from '#cluster/store/config/config-versions-port.js';

export class FakeConfigVersions implements ConfigVersionsPort {
  isUnavailable = false;
  hasLeader = true;
  /** If set, `findActive` returns this for every kind, simulating a stale replica. */
  copy: StoredConfig | undefined;
  #stored: StoredConfig[] = [];
  #nowMs: number;

  /** @param nowMs The time of the first write. Each write takes a millisecond. */
  constructor(nowMs = 0) {
    this.#nowMs = nowMs;
  }

  async add(kind: string, json: string, createdBy: string): Promise<ConfigVersion> {
    await this.#reach();
    const known = this.#stored.find((one) => one.kind === kind && one.json === json);
    return versionOf(known ?? this.#put(kind, json, createdBy));
  }

  async addFirst(kind: string, json: string, createdBy: string): Promise<void> {
    await this.#reach();
    if (this.#stored.some((one) => one.kind === kind)) return;
    const { version } = this.#put(kind, json, createdBy);
    await this.activate(kind, version, createdBy);
  }

  async activate(
    kind: string,
    version: number,
    activatedBy: string,
    insteadOf?: number,
  ): Promise<ConfigVersion> {
    const wanted = await this.getVersion(kind, version);
    const active = this.#stored.find((one) => one.kind === kind && one.isActive);
    const isExpected =
      active === undefined || [insteadOf ?? active.version, version].includes(active.version);
    if (!isExpected) return versionOf(wanted);
    return this.#activate(kind, version, activatedBy);
  }

  async activateAll(versions: readonly Pick<ConfigVersion, 'kind' | 'version'>[], by: string): Promise<void> {
    await this.#reach();
    for (const { kind, version } of versions) this.#activate(kind, version, by);
  }

  #activate(kind: string, version: number, activatedBy: string): ConfigVersion {
    const activated = {
      isActive: true,
      activatedBy,
      activatedWallMs: (this.#nowMs += 1),
      isRolledBack: false,
    };
    this.#stored = this.#stored.map((one) => {
      if (one.kind !== kind) return one;
      return one.version === version
        ? { ...one, ...(one.isActive ? {} : activated) }
        : { ...one, isActive: false };
    });
    return versionOf(
      this.#stored.find((one) => one.kind === kind && one.version === version) as StoredConfig,
    );
  }

  async reinstate(kind: string, json: string, activatedWallMs: number): Promise<void> {
    await this.#reach();
    const active = this.#findActive(kind);
    if (active !== undefined && activationOrderOf(active) >= activatedWallMs) return;
    this.#activate(kind, (await this.add(kind, json, 'repair')).version, 'repair');
    this.#stored = this.#stored.map((one) =>
      one.kind === kind && one.isActive ? { ...one, activatedBy: 'repair', activatedWallMs } : one,
    );
    this.#nowMs = Math.max(this.#nowMs, activatedWallMs);
  }

  async change(
    kind: string,
    change: (json: string | undefined) => string | Promise<string>,
    changedBy: string,
  ): Promise<ConfigVersion> {
    await this.#reach();
    const before = this.#findActive(kind);
    const json = await change(before?.json);
    if (this.#findActive(kind)?.version !== before?.version) return this.change(kind, change, changedBy);
    const known = this.#stored.find((one) => one.kind === kind && one.json === json);
    const { version } = known ?? this.#put(kind, json, changedBy);
    return this.#activate(kind, version, changedBy);
  }

  async rollBack(
    kind: string,
    activatedBy: string,
    insteadOf?: number,
    admit?: (version: number) => Promise<void>,
  ): Promise<ConfigVersion> {
    await this.#reach();
    const active = this.#stored.find((one) => one.kind === kind && one.isActive);
    if (insteadOf !== undefined && insteadOf !== active?.version)
      return versionOf(await this.getVersion(kind, insteadOf));
    const [previous] = this.#stored
      .filter(
        (one) => one.kind === kind && !one.isActive && one.activatedWallMs !== null && !one.isRolledBack,
      )
      .sort((a, b) => (b.activatedWallMs ?? 0) - (a.activatedWallMs ?? 0));
    if (previous === undefined)
      throw clusterErrors.STORE_NO_SUCH_CONFIG({ kind, version: 'previously active' });
    await admit?.(previous.version);
    const activated = await this.activate(kind, previous.version, activatedBy);
    this.#stored = this.#stored.map((one) =>
      one.kind === kind && one.version === active?.version ? { ...one, isRolledBack: true } : one,
    );
    return activated;
  }

  async findActive(kind: string): Promise<StoredConfig | undefined> {
    await this.#reach();
    return this.copy ?? this.#findActive(kind);
  }

  async findActiveAtLeader(kind: string): Promise<StoredConfig | undefined> {
    await this.#reach();
    if (!this.hasLeader) throw clusterErrors.STORE_NO_LEADER({ host: 'fake', port: 0 });
    return this.#findActive(kind);
  }

  async getVersion(kind: string, version: number): Promise<StoredConfig> {
    await this.#reach();
    const found = this.#stored.find((one) => one.kind === kind && one.version === version);
    if (found === undefined) throw clusterErrors.STORE_NO_SUCH_CONFIG({ kind, version: String(version) });
    return found;
  }

  async list(kind: string): Promise<readonly ConfigVersion[]> {
    await this.#reach();
    const some = this.#stored.filter((one) => one.kind === kind).map(versionOf);
    return some.sort((a, b) => b.version - a.version);
  }

  #findActive(kind: string): StoredConfig | undefined {
    return this.#stored.find((one) => one.kind === kind && one.isActive);
  }

  #put(kind: string, json: string, createdBy: string): StoredConfig {
    const version = this.#stored.filter((one) => one.kind === kind).length + 1;
    const fresh = { isActive: false, activatedBy: null, activatedWallMs: null, isRolledBack: false };
    const config = {
      kind,
      version,
      sha256: json,
      createdBy,
      createdWallMs: (this.#nowMs += 1),
      json,
      ...fresh,
    };
    this.#stored.push(config);
    return config;
  }

  async #reach(): Promise<void> {
    await Promise.resolve();
    if (this.isUnavailable)
      throw clusterErrors.STORE_UNAVAILABLE({ host: 'fake', port: 0, problem: 'it is unavailable' });
  }
}

function versionOf(config: StoredConfig): ConfigVersion {
  const { kind, version, sha256, createdBy, createdWallMs } = config;
  const { isActive, activatedBy, activatedWallMs, isRolledBack } = config;
  return {
    kind,
    version,
    sha256,
    createdBy,
    createdWallMs,
    isActive,
    activatedBy,
    activatedWallMs,
    isRolledBack,
  };
}
