/** The one way in which a feature keeps its settings: as a versioned and proven document in the store. */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Job } from '#cluster/jobs/job.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import { findSettings, type SettingsVersions } from '#cluster/store/config/proven-settings.js';
import { assertApproved, type ListWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import type { DataContext, ServiceContext } from './context.js';

export interface Versioned<Settings> {
  /** 0 until the settings are saved for the first time. Numbers may be skipped. */
  readonly version: number;
  readonly settings: Settings;
}

/** Its `version` is the one that the user has edited, and `by` is the user's name. */
export type SettingsEdit<Settings> = Versioned<Settings> & {
  readonly by: string;
  /** See `assertApproved`. */
  readonly approved?: string;
};

/** With `business`, a change is announced to this node's business process. */
type Context = DataContext & Partial<Pick<ServiceContext, 'business'>>;

/** @typeParam Extra What is kept beside the settings and is not in their form, such as a generated key. */
interface Definition<Settings, Extra> {
  readonly kind: string;
  /** Applies until the settings are saved for the first time. */
  readonly initial: Settings;
  /** Adds what a form leaves out, such as the saved secrets. */
  readonly complete?: (input: Settings, saved: Versioned<Settings> & Partial<Extra>) => Settings;
  /** Checks what the schema cannot express. */
  readonly findProblems?: (
    settings: Settings,
    context: DataContext,
  ) => Iterable<Problem> | Promise<Iterable<Problem>>;
  /** For settings on which a patient's identity check depends. Their route uses `withWeakeningApproval`. */
  readonly listWeakenings?: ListWeakenings<NoInfer<Settings>>;
  /**
   * Returns the document to store, which the previous release must be able to read. Default: the settings.
   * @param next Its `version` is still the one that it replaces.
   */
  readonly toStored?: (next: Versioned<Settings> & Partial<Extra>) => object;
  /** The inverse of `toStored`. */
  readonly fromStored?: (document: never) => { readonly settings: Settings } & Partial<Extra>;
}

/** @throws PANEL_CONFLICT unless the version that a user has edited is the saved one. */
export function checkVersion(kind: string, edited: number, saved: number): void {
  if (edited !== saved) throw requestErrors.PANEL_CONFLICT({ what: `the ${kind} config` });
}

/** A copy of the settings in memory, for a feature of the business process, which runs its `job`. */
export class SettingsCopy<Active> {
  readonly #versions: SettingsVersions;
  readonly #kind: string;
  readonly #parse: (stored: StoredConfig | undefined) => Active;
  #stored: StoredConfig | undefined;
  /** The same object for as long as the settings do not change. */
  active: Active;

  constructor(versions: SettingsVersions, kind: string, parse: (stored: StoredConfig | undefined) => Active) {
    this.#versions = versions;
    this.#kind = kind;
    this.#parse = parse;
    this.active = parse(undefined);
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

  /** Reads from the leader or, if that fails, from the replica. */
  refresh(): Promise<void> {
    return this.readAtLeader().catch(async () => {
      this.#take(await this.#versions.findActive(this.#kind));
    });
  }

  #isActive(stored: StoredConfig | undefined): boolean {
    return stored?.version === this.#stored?.version && stored?.json === this.#stored?.json;
  }

  #take(stored: StoredConfig | undefined): void {
    if (this.#isActive(stored)) return;
    this.active = this.#parse(stored);
    this.#stored = stored;
  }
}

/** The type of the copy of one kind, such as `CopyOf<typeof chatSettings>`. */
export type CopyOf<Kind extends { follow(context: DataContext): unknown }> = ReturnType<Kind['follow']>;

/** Returns the functions for one kind of settings. Each may throw the errors of the store and of the data key. */
export function defineSettings<Settings extends object, Extra = unknown>(
  definition: Definition<Settings, Extra>,
) {
  type Active = Versioned<Settings> & Partial<Extra>;
  const { kind, initial, complete, findProblems, listWeakenings, toStored, fromStored } = definition;

  const parse = (stored: Pick<StoredConfig, 'version' | 'json'> | undefined): Active => {
    if (stored === undefined) return { version: 0, settings: initial } as Active;
    const document = JSON.parse(stored.json) as never;
    return { ...(fromStored?.(document) ?? { settings: document }), version: stored.version } as Active;
  };

  /**
   * Returns the complete settings of an edit.
   * @throws PANEL_CONFLICT, CONFIG_INVALID
   */
  const accept = async (
    context: DataContext,
    edit: Versioned<Settings>,
    saved: Active,
  ): Promise<Settings> => {
    checkVersion(kind, edit.version, saved.version);
    const settings = complete?.(edit.settings, saved) ?? edit.settings;
    const problems = [...((await findProblems?.(settings, context)) ?? [])];
    if (problems.length > 0) throw invalidConfig(kind, problems);
    return settings;
  };

  /**
   * Changes the saved settings, whatever their version. A form uses `save`.
   * @param edit It is called again if another change was faster.
   * @returns The new version.
   */
  const change = async (
    context: Context,
    by: string,
    edit: (saved: Active) => Active | Promise<Active>,
  ): Promise<number> => {
    const rewrite = async (json: string | undefined, version: number): Promise<string> => {
      const next = await edit(parse(json === undefined ? undefined : { json, version }));
      return JSON.stringify(toStored?.(next) ?? next.settings);
    };
    const { version } = await context.settingsVersions.change(kind, rewrite, by);
    // The user's next request must meet the new settings. Without this, a node follows within five seconds.
    await context.business?.('reloadSettings').catch((error: unknown) => {
      context.log.warn({ err: error }, 'the business process has not confirmed the new settings');
    });
    return version;
  };

  return {
    accept,
    change,
    follow: ({ settingsVersions }: DataContext) => new SettingsCopy(settingsVersions, kind, parse),

    /** Reads from the leader or, if that fails, from the replica. */
    read: ({ settingsVersions: versions }: DataContext): Promise<Active> =>
      versions
        .findActiveAtLeader(kind)
        .catch(() => versions.findActive(kind))
        .then(parse),

    readReplica: ({ settingsVersions }: DataContext): Promise<Active> =>
      settingsVersions.findActive(kind).then(parse),

    /** Like `read`, for settings that are read at each use. It is cheaper, but cannot tell a replay (`findSettings`). */
    readLatest: async ({ store, dataKey }: Pick<DataContext, 'store' | 'dataKey'>) => {
      const { settings, version } = parse(await findSettings(store, dataKey, kind));
      return { ...settings, version };
    },

    /**
     * Replaces the settings. Of two edits of one version, the store accepts only one, whichever nodes send them.
     * @returns The new version.
     * @throws PANEL_CONFLICT, CONFIG_INVALID, CONFIG_WEAKENS_CHECK
     */
    save: (context: Context, edit: SettingsEdit<Settings>): Promise<number> =>
      change(context, edit.by, async (saved) => {
        const settings = await accept(context, edit, saved);
        assertApproved(listWeakenings?.(saved.settings, settings) ?? [], edit.approved);
        return { ...saved, settings };
      }),
  };
}
