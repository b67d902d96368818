/** Connects the run-time configuration to the store, the local disk and the validators. */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { AGAIN, IDLE, JobRunner, type Changes } from '#cluster/jobs/job.js';
import type { ConfigVersionsPort } from '#cluster/store/config/config-versions-port.js';
import {
  withEncryptedCallerRules,
  withEncryptedText,
} from '#cluster/store/config/encrypted-config-versions.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { devicesOf, retireNetworks, withDevices } from '#firmware-config/derive/devices.js';
import type { Flows } from '#cluster/rules/flows/model/flow-types.js';
import { withStaff } from '#firmware-config/derive/staff.js';
import type { Devices } from '#cluster/schema/devices.js';
import { SignedFile } from './signed-file.js';
import { openChecksummed, withChecksum } from '#firmware-config/load/config-checksum.js';
import type { ChangeToCheck } from '#firmware-config/changes/check-change.js';
import { checkCutShort, type Numbering } from '#firmware-config/derive/complete-numbers.js';
import { checkTelephony } from '#firmware-config/validate/check-telephony.js';
import type { ChangedConfigs } from '#firmware-config/changes/check-together.js';
import { invalidConfig, type ConfigKind } from '#cluster/schema/problems.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Settings } from '#cluster/schema/settings.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { settingsOf, withoutOrphanedQueues, withSettings } from '#firmware-config/derive/settings.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { fitHospitalFlow } from '#cluster/rules/flows/model/hospital-flow.js';
import { suggestConcerns } from '#cluster/rules/flows/model/starting-menu.js';
import { planStartingFlows } from '#firmware-config/defaults/starting-config.js';
import { assertApproved } from '#cluster/rules/identity/weaker-checks.js';
import { ConfigSet } from './config-set.js';
import { DeviceConfig } from './device-config.js';
import { FlowConfig } from './flow-config.js';
import { StaffConfig } from './staff-config.js';
import { checkEnteredRouting, VersionedRouting, type VersionedRoutingOptions } from './routing-config.js';
import { VersionedConfig } from './versioned-config.js';

export interface OpenConfigOptions {
  readonly given: { readonly routing: Routing; readonly telephony: Telephony };
  readonly site: Site;
  /** This node's data directory for accepted versions. */
  readonly folder: string;
  readonly configVersions: ConfigVersionsPort;
  /** Encrypts the devices config in the store. */
  readonly dataKey: DataKeyPort;
  readonly past: VersionedRoutingOptions['past'];
  /** Runs `checkConfigChange` without blocking call handling. */
  readonly check: (question: ChangeToCheck) => Promise<string>;
  /** Called with the complete current configuration when any part of it changes. */
  readonly onChange: (routing: Routing, telephony: Telephony) => void;
  readonly clock: Clock;
  readonly log: Log;
}

interface ImportedFlows {
  readonly config: unknown;
  readonly hasPrompt: (prompt: string) => boolean;
}

export interface RuntimeConfig {
  readonly routing: VersionedRouting;
  readonly staff: StaffConfig;
  readonly settings: VersionedConfig<Settings>;
  readonly devices: DeviceConfig;
  readonly flows: FlowConfig;
  /** A live view of the telephony configuration with the current devices, staff and settings applied. */
  readonly telephony: Telephony;
  /**
   * Validates all four configs together and activates them in one transaction, with the flows if any are given.
   * @param approved See `assertApproved`.
   * @returns The new version of the devices config.
   * @throws CONFIG_INVALID, CONFIG_WEAKENS_CHECK, or any error from the store. Nothing is activated in that case.
   */
  replaceAll(configs: ChangedConfigs, by: string, flows?: ImportedFlows, approved?: string): Promise<number>;
  /** Replaces the secret in `telephony`. The keys are derived from that view each time they are used. */
  useSharedSecret(secret: string): void;
  /** Starts following the store. */
  start(changes: Changes): void;
  stop(): void;
}

/** Returns a view whose fields always read the current configuration, so that holders need no change notification. */
function liveTelephonyView(now: () => Telephony): Telephony {
  const optional = ['hospital', 'phoneNetworks', 'unpinnedNetworks'];
  const names = [...new Set([...Object.keys(now()), ...optional])] as readonly (keyof Telephony)[];
  const fields = names.map((name) => [name, { enumerable: true, get: () => now()[name] }] as const);
  return Object.defineProperties({}, Object.fromEntries(fields)) as Telephony;
}

/** A fenced node cannot write until the failback, and each attempt reads through the Raft log. */
const REINSTATE_RETRY_MS = 10_000;

type Files = Readonly<Record<keyof ChangedConfigs | 'flows', SignedFile>>;

/**
 * Loads the accepted configuration from disk.
 * @throws The system error if the disk fails.
 */
export async function openConfig(options: OpenConfigOptions): Promise<RuntimeConfig> {
  const fileOf = (kind: ConfigKind): Promise<SignedFile> =>
    SignedFile.open(`${options.folder}/accepted-${kind}.json`, `${options.folder}/accepted-key.pem`);
  // Open the files sequentially, because the first one creates the signing key.
  const files = {
    devices: await fileOf('devices'),
    staff: await fileOf('staff'),
    settings: await fileOf('settings'),
    routing: await fileOf('routing'),
    flows: await fileOf('flows'),
  };
  const configs = new StoredRuntimeConfig(options, files);
  await configs.open();
  return configs;
}

class StoredRuntimeConfig implements RuntimeConfig {
  readonly devices: DeviceConfig;
  readonly staff: StaffConfig;
  readonly settings: VersionedConfig<Settings>;
  readonly routing: VersionedRouting;
  readonly flows: FlowConfig;
  readonly telephony: Telephony;
  readonly #options: OpenConfigOptions;
  readonly #set: ConfigSet;
  readonly #encrypted: ConfigVersionsPort;
  readonly #routingVersions: ConfigVersionsPort;
  #isOpen = false;
  #follower: JobRunner | undefined;
  #current: Telephony;
  #sharedSecret: string;

  constructor(options: OpenConfigOptions, files: Files) {
    this.#options = options;
    const { given, past, configVersions, clock, log } = options;
    this.#current = given.telephony;
    this.#sharedSecret = given.telephony.sharedSecret;
    this.telephony = liveTelephonyView(() => this.#current);
    this.#set = this.#makeSet();
    const acceptTogether = (): Promise<boolean> =>
      this.#isOpen ? this.#set.accept() : Promise.resolve(false);
    const onAccepted = (): void => {
      this.#onAccepted();
    };
    const shared = { configVersions, acceptTogether, clock };
    this.#encrypted = withEncryptedText(configVersions, options.dataKey);
    this.#routingVersions = withEncryptedCallerRules(configVersions, options.dataKey);
    this.devices = new DeviceConfig({
      ...shared,
      configVersions: this.#encrypted,
      given: devicesOf(given.telephony),
      site: options.site,
      file: files.devices,
      onAccepted,
      log: log.child({ part: 'devices' }),
      context: () => ({
        site: options.site,
        realm: given.telephony.realm,
        formerIds: this.staff.accepted.config.seats.map(({ id }) => id),
        routedTrunkIds: this.#rules.outbound.flatMap(({ trunkIds }) => trunkIds),
      }),
      check: async (config, before) => {
        const text = await this.#check({
          kind: 'devices',
          config,
          ...(before === undefined ? {} : { before }),
          staff: this.staff.accepted.config,
          telephony: this.#withSettings(given.telephony),
          routing: this.#rules,
          site: options.site,
        });
        if (before !== undefined)
          this.#assertNotCutShort('devices', {
            devices: openChecksummed('devices', JSON.parse(text)).config as Devices,
          });
        return text;
      },
      checkCompatible: (config) => {
        const telephony = withStaff(withDevices(given.telephony, config), this.staff.accepted.config);
        this.#checkCompatible('devices', this.#withSettings(telephony), this.#rules);
      },
    });
    const installed = (): Telephony => withDevices(given.telephony, this.devices.accepted.config);
    this.staff = new StaffConfig({
      ...shared,
      log,
      get given() {
        return installed();
      },
      file: files.staff,
      onStaff: onAccepted,
      check: (config) => {
        const telephony = this.#withSettings(installed());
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
      configVersions: this.#routingVersions,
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
      checkActivation: (routing) => {
        this.#assertNotCutShort('routing', { routing });
      },
    });
    this.flows = new FlowConfig({
      given: planStartingFlows(
        { version: 1, flows: [fitHospitalFlow(given.routing.departments)] },
        suggestConcerns(given.routing.departments),
      ),
      configVersions,
      file: files.flows,
      listNumbers: () => this.#rules.numbers,
      check: (config) =>
        options.check({ kind: 'flows', config, telephony: given.telephony, site: options.site }),
      clock,
      log: log.child({ part: 'flows' }),
    });
  }

  #makeSet(): ConfigSet {
    const { given, site, check } = this.#options;
    return new ConfigSet({
      followed: () => ({
        routing: this.routing.accepted,
        staff: this.staff.accepted,
        settings: this.settings.accepted,
        devices: this.devices.accepted,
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

  get #configs(): readonly [DeviceConfig, StaffConfig, VersionedConfig<Settings>, VersionedRouting] {
    return [this.devices, this.staff, this.settings, this.routing];
  }

  get #rules(): Routing {
    return this.routing.status().config;
  }

  /** Applies the current settings and routing to a telephony configuration, which may have different staff. */
  #withSettings(telephony: Telephony): Telephony {
    return withoutOrphanedQueues(withSettings(telephony, this.settings.status().config), this.#rules);
  }

  #currentTelephony(): Telephony {
    return { ...this.#withSettings(this.staff.telephony), sharedSecret: this.#sharedSecret };
  }

  useSharedSecret(secret: string): void {
    this.#sharedSecret = secret;
    this.#current = this.#currentTelephony();
  }

  async open(): Promise<void> {
    // After an upgrade, each of the two takes a second to validate.
    await Promise.all([this.flows.open(), this.#openSet()]);
  }

  async #openSet(): Promise<void> {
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

  async replaceAll(
    configs: ChangedConfigs,
    by: string,
    flows?: ImportedFlows,
    approved?: string,
  ): Promise<number> {
    const { given, site, check, configVersions, clock } = this.#options;
    const before = this.devices.accepted.config;
    const question = { kind: 'together', configs, before, telephony: given.telephony, site } as const;
    const texts = JSON.parse(await check(question)) as ChangedConfigs<string>;
    const flowsText = flows && (await this.#checkFlows(flows, texts.routing));
    const checked = openChecksummed('devices', JSON.parse(texts.devices)).config as Devices;
    const routing = openChecksummed('routing', JSON.parse(texts.routing)).config as Routing;
    this.#assertNotCutShort('devices', { devices: checked, routing });
    checkEnteredRouting(routing, this.#rules);
    const weakenings = [
      this.devices.listWeakenings(checked),
      this.routing.listWeakenings(routing),
      flowsText === undefined
        ? []
        : this.flows.listWeakenings(openChecksummed('flows', JSON.parse(flowsText)).config as Flows),
    ];
    assertApproved(weakenings.flat(), approved);
    const text = withChecksum('devices', retireNetworks(site, before, checked, clock.wallMs()));
    const devices = await this.#encrypted.add('devices', text, by);
    const versions = [devices, await this.#routingVersions.add('routing', texts.routing, by)];
    for (const kind of ['staff', 'settings'] as const)
      versions.push(await configVersions.add(kind, texts[kind], by));
    if (flowsText !== undefined) versions.push(await configVersions.add('flows', flowsText, by));
    await configVersions.activateAll(versions, by);
    // A version that depends on the others is rejected first, and accepted with them in the second round.
    for (const config of [...this.#configs, ...this.#configs, this.flows]) await config.accepted.poll();
    return devices.version;
  }

  /**
   * Validates flows against the routing that is imported with them.
   * @returns The text, with its checksum.
   */
  async #checkFlows({ config, hasPrompt }: ImportedFlows, routingText: string): Promise<string> {
    const { given, site, check } = this.#options;
    const text = await check({ kind: 'flows', config, telephony: given.telephony, site });
    const { departments, numbers } = openChecksummed('routing', JSON.parse(routingText)).config as Routing;
    const imported = openChecksummed('flows', JSON.parse(text)).config as Flows;
    const problems = numbers.flatMap(({ flowId }, index) =>
      flowId === undefined || imported.flows.some(({ id }) => id === flowId)
        ? []
        : {
            path: `numbers[${String(index)}].flowId`,
            problem: `the file has no flow "${flowId}"`,
            fix: 'Add the flow to the file, or remove it from this number.',
          },
    );
    if (problems.length > 0) throw invalidConfig('routing', problems);
    this.flows.assertReferences(imported, {
      hasPrompt,
      hasDepartment: (departmentId) => departments.some(({ id }) => id === departmentId),
    });
    return text;
  }

  start(changes: Changes): void {
    this.#follower = new JobRunner(this.#options, {
      name: 'config',
      topics: ['config_versions'],
      pauseMs: 500,
      run: () => this.#follow(),
    });
    void this.#follower.follow(changes);
  }

  /** @returns When it is due again. */
  async #follow(): Promise<number> {
    const configs = [...this.#configs, this.flows].map(({ accepted }) => accepted);
    const pollAll = async (): Promise<boolean> => {
      await Promise.all(configs.map((config) => config.poll()));
      return configs.every(({ isFollowing }) => isFollowing);
    };
    if (!(await pollAll())) return AGAIN;
    if (configs.every(({ older }) => older === undefined)) return IDLE;
    // Accepting one config clears the rejections of the others, which the next decision needs.
    if (!(await pollAll())) return AGAIN;
    // If the site has since made a change that contradicts the lost one, its configuration is the newer one as a whole.
    if (this.#configs.some(({ accepted }) => accepted.problem !== undefined)) await this.#set.acceptStored();
    try {
      for (const config of configs) await config.reinstate();
    } catch (error) {
      if (!isOperatingError(error, 'STORE_CLOSED')) throw error;
    }
    return this.#options.clock.wallMs() + REINSTATE_RETRY_MS;
  }

  stop(): void {
    void this.#follower?.stop();
  }

  /**
   * At start-up, configs with the checksum of another release are validated once as a set instead, because each validation takes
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

  /** Only a user's change is checked. A version that is already in the store is always accepted. */
  #assertNotCutShort(kind: ConfigKind, change: Partial<Numbering>): void {
    const before = { devices: this.devices.accepted.config, routing: this.#rules };
    const problems = checkCutShort(before, { ...before, ...change });
    if (problems.length > 0) throw invalidConfig(kind, problems);
  }

  /** Applies a change. A version that was incompatible with the old configuration may now be valid. */
  #onAccepted(): void {
    if (this.#set.isActivating || !this.#isOpen) return;
    for (const config of this.#configs) config.reconsider();
    this.#follower?.trigger();
    this.#current = this.#currentTelephony();
    this.#options.onChange(this.#rules, this.#current);
  }
}
