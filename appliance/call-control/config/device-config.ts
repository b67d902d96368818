/**
 * The phones, trunks and networks, which can change at run time. Like the staff, they are edited in small steps, each
 * of which becomes the active version at once.
 */
import { isDeepStrictEqual } from 'node:util';
import { isOperatingError } from '#cluster/base/errors.js';
import type { ConfigVersionsPort } from '#cluster/store/config/config-versions-port.js';
import {
  changeDevices,
  restoreDevices,
  type ChangeContext,
} from '#firmware-config/changes/change-devices.js';
import { retireNetworks } from '#firmware-config/derive/devices.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import type { DeviceChange, Devices } from '#cluster/schema/devices.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { TRUNK_GUARD_AUTHOR } from '#cluster/contracts/call-control-devices.js';
import { configErrors } from '#cluster/schema/errors.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { assertApproved, listTrunkWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import { VersionedConfig, type VersionedConfigOptions } from './versioned-config.js';

export interface DeviceConfigOptions extends Omit<VersionedConfigOptions<Devices>, 'kind' | 'check'> {
  /** Must encrypt what it stores. */
  readonly configVersions: ConfigVersionsPort;
  /**
   * @param before The config that a user has changed.
   * @returns The text of the config, with its checksum.
   * @throws CONFIG_INVALID
   */
  readonly check: (config: unknown, before?: Devices) => Promise<string>;
  readonly context: () => ChangeContext;
  readonly site: Site;
}

const KIND = 'devices';

const parse = (json: string): Devices => openChecksummed(KIND, JSON.parse(json)).config as Devices;

/** Rewrites a problem of the whole config in terms of what the user entered. */
function locate(found: Problem, change: DeviceChange, before: Devices, after: Devices): Problem {
  const [, list, index = '', field = ''] = /^(seats|trunks)\[(\d+)\]\.?(.*)$/.exec(found.path) ?? [];
  const problem = found.problem.replace(/already used by \w+\[\d+\]$/, 'already in use');
  if (list !== 'seats' && list !== 'trunks') return found;
  const added = Number(index) - before[list].length;
  if (change.kind.startsWith('add') && added >= 0)
    return { ...found, problem, path: `${String(added)}.${field}` };
  if (change.kind === 'changePhone' || change.kind === 'changeTrunk')
    return { ...found, problem, path: field };
  const name = list === 'seats' ? after.seats[Number(index)]?.extension : after.trunks[Number(index)]?.id;
  return { ...found, problem, path: `${name ?? index} (${field})` };
}

export class DeviceConfig extends VersionedConfig<Devices> {
  readonly #options: DeviceConfigOptions;

  constructor(options: DeviceConfigOptions) {
    super({ ...options, kind: KIND, listWeakenings: listTrunkWeakenings });
    this.#options = options;
  }

  /**
   * Reads a version, even one that no longer fits the other configs.
   * @throws STORE_NO_SUCH_CONFIG, or any other error from the store.
   */
  async readStored(version: number): Promise<Devices> {
    return parse((await this.#options.configVersions.getVersion(KIND, version)).json);
  }

  /**
   * Validates a change against the active version without storing it.
   * @throws Like `change`.
   */
  async tryChange(change: DeviceChange): Promise<void> {
    await this.#apply(this.accepted.config, change);
  }

  /**
   * Applies a change. It takes effect on each node as soon as that node's replica of the store has it.
   * @param approved See `assertApproved`.
   * @throws CONFIG_INVALID, CONFIG_CONFLICT, CONFIG_WEAKENS_CHECK, DEVICE_NOT_FOUND, or any error from the store.
   */
  async change(
    change: DeviceChange,
    by: string,
    approved?: string,
  ): Promise<{ version: number; devices: Devices }> {
    const { configVersions, given } = this.#options;
    let text = '';
    const { version } = await configVersions.change(
      KIND,
      async (json) => {
        const before = json === undefined ? given : parse(json);
        text = await this.#apply(before, change);
        assertApproved(listTrunkWeakenings(before, parse(text)), approved);
        return text;
      },
      by,
    );
    return { version, devices: parse(text) };
  }

  /**
   * Gives trunks their earlier settings and passwords back, and leaves the rest of the config as it is.
   * @param tried All trunks, as they were found to fail.
   * @throws CONFIG_CONFLICT if they have been changed since, CONFIG_INVALID, or any error from the store.
   */
  async undoTrunks(tried: readonly TelephonyTrunk[], earlier: readonly TelephonyTrunk[]): Promise<void> {
    const { configVersions, given, check, site, clock } = this.#options;
    const undo = (json: string | undefined): Promise<string> => {
      const now = json === undefined ? given : parse(json);
      if (!isDeepStrictEqual(now.trunks, tried)) throw configErrors.CONFIG_CONFLICT({ what: 'trunks' });
      const trunks = [...new Map([...tried, ...earlier].map((trunk) => [trunk.id, trunk])).values()];
      return check(retireNetworks(site, now, { ...now, trunks }, clock.wallMs()));
    };
    await configVersions.change(KIND, undo, TRUNK_GUARD_AUTHOR + earlier.map(({ id }) => id).join(', '));
  }

  async #apply(before: Devices, change: DeviceChange): Promise<string> {
    const { check, context, site, clock } = this.#options;
    const after =
      change.kind === 'restore'
        ? restoreDevices(before, await this.readStored(change.version), context().realm)
        : changeDevices(before, change, context());
    try {
      return await check(retireNetworks(site, before, after, clock.wallMs()), before);
    } catch (error) {
      if (!isOperatingError(error, 'CONFIG_INVALID')) throw error;
      const problems = error.details['problems'] as readonly Problem[];
      throw invalidConfig(
        KIND,
        problems.map((one) => locate(one, change, before, after)),
      );
    }
  }
}
