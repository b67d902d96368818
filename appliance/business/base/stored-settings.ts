import type { Job } from '#cluster/jobs/job.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import type { SettingsVersions } from '#cluster/store/config/proven-settings.js';
import type { BusinessClientContext, DataContext } from './context.js';

export interface SettingsEdit<Settings> {
  readonly settings: Settings;
  /** The version that the user has edited. If it is no longer active, nothing is saved. */
  readonly version: number;
  /** The user's name. */
  readonly by: string;
}

/**
 * Has this node's business process apply saved settings at once, so that the user's next request meets them. The other
 * nodes follow within five seconds, and so does this one if the request fails.
 */
export async function announceSettings({ business, log }: BusinessClientContext): Promise<void> {
  await business('reloadSettings').catch((error: unknown) => {
    log.warn({ err: error }, 'the business process has not confirmed the new settings');
  });
}

/**
 * A feature's settings, which are versioned in the store. The feature keeps one and runs its `job`. A service creates one
 * for each request.
 */
export abstract class StoredSettings<Active> {
  readonly #versions: SettingsVersions;
  readonly #kind: string;
  readonly #initial: Active;
  #stored: StoredConfig | undefined;
  /** The same object for as long as the settings do not change. */
  active: Active;

  /** @param initial Applies until the settings are saved for the first time. */
  protected constructor({ settingsVersions }: DataContext, kind: string, initial: Active) {
    this.#versions = settingsVersions;
    this.#kind = kind;
    this.#initial = initial;
    this.active = initial;
  }

  /** The job that keeps `active` current. */
  get job(): Job {
    return { name: `${this.#kind}-settings`, topics: ['config_versions'], run: () => this.load() };
  }

  /** Reads the replica. A change is confirmed at the leader, because the replica may be behind. */
  async load(): Promise<void> {
    const local = await this.#versions.findActive(this.#kind);
    if (this.#isActive(local)) return;
    await this.readAtLeader().catch((error: unknown) => {
      if (this.#stored !== undefined) throw error;
      this.#take(local);
    });
  }

  async readAtLeader(): Promise<void> {
    this.#take(await this.#versions.findActiveAtLeader(this.#kind));
  }

  async readReplica(): Promise<void> {
    this.#take(await this.#versions.findActive(this.#kind));
  }

  /** Reads from the leader or, if that fails, from the replica. */
  refresh(): Promise<void> {
    return this.readAtLeader().catch(() => this.readReplica());
  }

  protected abstract parse(stored: StoredConfig): Active;

  /** @param rewrite Returns the new text. It is called again if another change was faster. */
  protected async save(rewrite: (json: string | undefined) => Promise<string>, by: string): Promise<void> {
    await this.#versions.change(this.#kind, rewrite, by);
    await this.readAtLeader();
  }

  #isActive(stored: StoredConfig | undefined): boolean {
    return stored?.version === this.#stored?.version && stored?.json === this.#stored?.json;
  }

  #take(stored: StoredConfig | undefined): void {
    if (this.#isActive(stored)) return;
    this.active = stored === undefined ? this.#initial : this.parse(stored);
    this.#stored = stored;
  }
}
