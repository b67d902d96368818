/** Connects the run-time configuration to the store, the local disk and the validators. */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { ConfigVersionsPort } from '../../../cluster/store/config/config-versions-port.js';
import { SignedFile } from '../../../cluster/store/config/signed-file.js';
import type { ChangeToCheck } from '../../../firmware-config/validate/check-change.js';
import { checkTelephony } from '../../../firmware-config/validate/check-telephony.js';
import type { ChangedConfigs } from '../../../firmware-config/validate/check-together.js';
import { invalidConfig, type ConfigKind } from '../../../firmware-config/validate/problems.js';
import type { Routing } from '../../../firmware-config/schema/routing.js';
import type { Settings } from '../../../firmware-config/schema/settings.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import { settingsOf, withoutOrphanedQueues, withSettings } from '../../../firmware-config/derive/settings.js';
import type { Site } from '../../../firmware-config/derive/site-nodes.js';
import { ConfigSet } from './config-set.js';
import { StaffConfig } from './staff-config.js';
import { VersionedRouting, type VersionedRoutingOptions } from './routing-config.js';
import { VersionedConfig } from './versioned-config.js';

export interface OpenConfigOptions {
  readonly given: { readonly routing: Routing; readonly telephony: Telephony };
  readonly site: Site;
  /** This node's data directory for accepted versions. */
  readonly folder: string;
  readonly configVersions: ConfigVersionsPort;
  readonly past: VersionedRoutingOptions['past'];
  /** Runs `checkConfigChange` without blocking call handling. */
  readonly check: (question: ChangeToCheck) => Promise<string>;
  /** Called with the complete current configuration when routing, staff or settings change. */
  readonly onChange: (routing: Routing, telephony: Telephony) => void;
  readonly clock: Clock;
  readonly log: Log;
}

export interface RuntimeConfig {
  readonly routing: VersionedRouting;
  readonly staff: StaffConfig;
  readonly settings: VersionedConfig<Settings>;
  /** A live view of the telephony configuration with the current staff and settings applied. */
  readonly telephony: Telephony;
  /** Starts polling the store. */
  start(): void;
  stop(): void;
}

/** Returns a view whose fields always read the current configuration, so that holders need no change notification. */
function liveTelephonyView(now: () => Telephony): Telephony {
  const names = [...Object.keys(now()), 'hospital'] as readonly (keyof Telephony)[];
  const fields = names.map((name) => [name, { enumerable: true, get: () => now()[name] }] as const);
  return Object.defineProperties({}, Object.fromEntries(fields)) as Telephony;
}

type Files = Readonly<Record<'staff' | 'settings' | 'routing', SignedFile>>;

/**
 * Loads the accepted configuration from disk.
 * @throws The system error if the disk fails.
 */
export async function openConfig(options: OpenConfigOptions): Promise<RuntimeConfig> {
  const fileOf = (kind: ConfigKind): Promise<SignedFile> =>
    SignedFile.open(`${options.folder}/accepted-${kind}.json`, `${options.folder}/accepted-key.pem`);
  // Open the files sequentially, because the first one creates the signing key.
  const files = {
    staff: await fileOf('staff'),
    settings: await fileOf('settings'),
    routing: await fileOf('routing'),
  };
  const configs = new StoredRuntimeConfig(options, files);
  await configs.open();
  return configs;
}

class StoredRuntimeConfig implements RuntimeConfig {
  readonly staff: StaffConfig;
  readonly settings: VersionedConfig<Settings>;
  readonly routing: VersionedRouting;
  readonly telephony: Telephony;
  readonly #options: OpenConfigOptions;
  readonly #set: ConfigSet;
  #isOpen = false;
  #current: Telephony;

  constructor(options: OpenConfigOptions, files: Files) {
    this.#options = options;
    const { given, past, configVersions, clock, log } = options;
    this.#current = given.telephony;
    this.telephony = liveTelephonyView(() => this.#current);
    this.#set = this.#makeSet();
    const acceptTogether = (): Promise<boolean> =>
      this.#isOpen ? this.#set.accept() : Promise.resolve(false);
    const onAccepted = (): void => {
      this.#onAccepted();
    };
    const shared = { configVersions, acceptTogether, clock };
    this.staff = new StaffConfig({
      ...shared,
      log,
      given: given.telephony,
      file: files.staff,
      onStaff: onAccepted,
      check: (config) => {
        const telephony = this.#withSettings(given.telephony);
        return this.#check({ kind: 'staff', config, telephony, routing: this.#rules, site: options.site });
      },
      checkCompatible: (telephony) => {
        this.#checkCompatible('staff', this.#withSettings(telephony), this.#rules);
      },
    });
    this.settings = new VersionedConfig({
      ...shared,
      kind: 'settings',
      given: settingsOf(given.telephony),
      file: files.settings,
      onAccepted,
      log: log.child({ part: 'settings' }),
      check: (config) => {
        const { telephony } = this.staff;
        return this.#check({
          kind: 'settings',
          config,
          telephony,
          routing: this.#rules,
          site: options.site,
        });
      },
      checkCompatible: (config) => {
        this.#checkCompatible('settings', withSettings(this.staff.telephony, config), this.#rules);
      },
    });
    this.routing = new VersionedRouting({
      ...shared,
      given: given.routing,
      past,
      file: files.routing,
      onRouting: onAccepted,
      log: log.child({ part: 'routing' }),
      check: (config) =>
        this.#check({ kind: 'routing', config, telephony: this.#currentTelephony(), site: options.site }),
      checkCompatible: (config) => {
        this.#checkCompatible('routing', this.#currentTelephony(), config);
      },
    });
  }

  #makeSet(): ConfigSet {
    const { given, site, check } = this.#options;
    return new ConfigSet({
      followed: () => ({
        routing: this.routing.accepted,
        staff: this.staff.accepted,
        settings: this.settings.accepted,
      }),
      check: async (configs) => {
        const { telephony } = given;
        const texts = await check({ kind: 'together', configs, telephony, site });
        return JSON.parse(texts) as ChangedConfigs<string>;
      },
      onAccepted: () => {
        this.#onAccepted();
      },
    });
  }

  get #configs(): readonly [StaffConfig, VersionedConfig<Settings>, VersionedRouting] {
    return [this.staff, this.settings, this.routing];
  }

  get #rules(): Routing {
    return this.routing.status().config;
  }

  /** Applies the current settings and routing to a telephony configuration, which may have different staff. */
  #withSettings(telephony: Telephony): Telephony {
    return withoutOrphanedQueues(withSettings(telephony, this.settings.status().config), this.#rules);
  }

  #currentTelephony(): Telephony {
    return this.#withSettings(this.staff.telephony);
  }

  async open(): Promise<void> {
    const configs = this.#configs;
    for (const config of configs) await config.open();
    const isConsistent =
      configs.every(({ accepted }) => accepted.status().refused === null) || (await this.#set.accept());
    this.#isOpen = true;
    if (!isConsistent) {
      const problem =
        'the last accepted configs are inconsistent; using only those that are valid on their own';
      this.#options.log.error(problem);
      for (const config of configs) await config.open();
      // Clear the rejections so that the store's versions are tried again.
      for (const config of configs) config.reconsider();
    }
    this.#current = this.#currentTelephony();
  }

  start(): void {
    for (const config of this.#configs) config.start();
  }

  stop(): void {
    for (const config of this.#configs) config.stop();
  }

  /**
   * At start-up, configs sealed by another release are validated once as a set instead, because each validation takes
   * a second.
   */
  #check(question: ChangeToCheck): Promise<string> {
    return this.#isOpen
      ? this.#options.check(question)
      : Promise.reject(new Error('the config was validated by another release'));
  }

  #checkCompatible(kind: ConfigKind, telephony: Telephony, routing: Routing): void {
    // The saved files were accepted as a set, so at start-up only the routing, which is opened last, is checked against
    // the rest.
    if (!this.#isOpen && kind !== 'routing') return;
    const { site } = this.#options;
    const problems = checkTelephony(withoutOrphanedQueues(telephony, routing), { routing, site });
    if (problems.length > 0) throw invalidConfig(kind, problems);
  }

  /** Applies a change. A version that was incompatible with the old configuration may now be valid. */
  #onAccepted(): void {
    if (this.#set.isActivating || !this.#isOpen) return;
    for (const config of this.#configs) config.reconsider();
    this.#current = this.#currentTelephony();
    this.#options.onChange(this.#rules, this.#current);
  }
}
