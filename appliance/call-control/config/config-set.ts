/**
 * Treats a node's routing, staff, settings and devices configs as a set. Each is polled separately, and a version that is
 * incompatible with the others is rejected. After several changes, none may be compatible with the versions that a node
 * was set up or restarted with; the newest versions of all four are then accepted together or not at all.
 */
import { deepFreeze } from '#cluster/base/json.js';
import type { ChangedConfigs } from '#firmware-config/changes/check-together.js';
import type { Staff } from '#firmware-config/derive/staff.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import type { Devices } from '#cluster/schema/devices.js';
import type { ConfigKind } from '#cluster/schema/problems.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Settings } from '#cluster/schema/settings.js';
import type { Accepted, ActiveConfig } from './active-config.js';

export interface Followed {
  readonly routing: ActiveConfig<Routing>;
  readonly staff: ActiveConfig<Staff>;
  readonly settings: ActiveConfig<Settings>;
  readonly devices: ActiveConfig<Devices>;
}

export interface ConfigSetOptions {
  readonly followed: () => Followed;
  /**
   * Validates the configs together.
   * @returns The text of each config, with its checksum.
   * @throws CONFIG_INVALID if they are invalid.
   */
  readonly check: (configVersions: ChangedConfigs) => Promise<ChangedConfigs<string>>;
  /** Called once all four configs are active. */
  readonly onAccepted: () => void;
}

type Choice = (config: Pick<ActiveConfig<object>, 'newest' | 'older'>) => Accepted;

const open = (kind: ConfigKind, json: string): unknown => openChecksummed(kind, JSON.parse(json)).config;

export class ConfigSet {
  readonly #options: ConfigSetOptions;
  #isActivating = false;

  constructor(options: ConfigSetOptions) {
    this.#options = options;
  }

  /** True while some configs of the set are active and the others are about to be. */
  get isActivating(): boolean {
    return this.#isActivating;
  }

  /**
   * Activates the newest versions of all configs if they are compatible. Never rejects.
   * @returns Whether they were activated.
   */
  accept(): Promise<boolean> {
    return this.#accept(({ newest }) => newest);
  }

  /** Like `accept`, but with the store's version of each config, even if this node has run a later one. */
  acceptStored(): Promise<boolean> {
    return this.#accept(({ newest, older }) => older ?? newest);
  }

  async #accept(choose: Choice): Promise<boolean> {
    const { followed, check, onAccepted } = this.#options;
    const { routing, staff, settings, devices } = followed();
    const wanted = {
      routing: choose(routing),
      staff: choose(staff),
      settings: choose(settings),
      devices: choose(devices),
    };
    try {
      const texts = await check({
        routing: open('routing', wanted.routing.json),
        staff: open('staff', wanted.staff.json),
        settings: open('settings', wanted.settings.json),
        devices: open('devices', wanted.devices.json),
      });
      const isStillWanted =
        wanted.routing === choose(routing) &&
        wanted.staff === choose(staff) &&
        wanted.settings === choose(settings) &&
        wanted.devices === choose(devices);
      if (!isStillWanted) return false;
      this.#isActivating = true;
      const written = [
        routing.take(wanted.routing, deepFreeze(open('routing', texts.routing) as Routing)),
        staff.take(wanted.staff, deepFreeze(open('staff', texts.staff) as Staff)),
        settings.take(wanted.settings, deepFreeze(open('settings', texts.settings) as Settings)),
        devices.take(wanted.devices, deepFreeze(open('devices', texts.devices) as Devices)),
      ];
      this.#isActivating = false;
      onAccepted();
      await Promise.all(written);
      return true;
    } catch {
      // The config that triggered this check reports its own error.
      return false;
    }
  }
}
