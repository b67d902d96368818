/**
 * The staff configuration, which can change at run time: agents with their PINs, departments and skills, and the role
 * of each seat. Like the routing, it is kept in the store and in a local file (active-config.ts).
 */
import { deepFreeze } from '#cluster/base/json.js';
import type { ConfigVersionsPort } from '#cluster/store/config/config-versions-port.js';
import { getDevice } from '#firmware-config/changes/change-devices.js';
import {
  changeStaff,
  staffOf,
  checkNoConflict,
  withStaff,
  type Staff,
} from '#firmware-config/derive/staff.js';
import { openChecksummed, withChecksum } from '#firmware-config/load/config-checksum.js';
import type { StaffChange, Telephony } from '#cluster/schema/telephony.js';
import { ActiveConfig, type ActiveConfigOptions } from './active-config.js';

export interface StaffConfigOptions extends Pick<
  ActiveConfigOptions<Staff>,
  'file' | 'acceptTogether' | 'clock' | 'log'
> {
  /** The telephony configuration from the node's initial setup, with the current phones and trunks. Read on each use. */
  readonly given: Telephony;
  readonly configVersions: Pick<
    ConfigVersionsPort,
    'findActive' | 'findActiveAtLeader' | 'addFirst' | 'reinstate' | 'change'
  >;
  /**
   * Runs the full, slow validation.
   * @returns The text of the config, with its checksum.
   * @throws CONFIG_INVALID if it is invalid.
   */
  readonly check: (staff: Staff) => Promise<string>;
  /**
   * Checks that a configuration with this staff is compatible with the node's routing.
   * @throws CONFIG_INVALID if it is not.
   */
  readonly checkCompatible: (telephony: Telephony) => void;
  /** Receives the telephony configuration with the current staff. */
  readonly onStaff: (telephony: Telephony) => void;
}

const KIND = 'staff';

export class StaffConfig {
  readonly #options: StaffConfigOptions;
  readonly accepted: ActiveConfig<Staff>;
  #isOpen = false;

  constructor(options: StaffConfigOptions) {
    this.#options = options;
    const { given, file, configVersions, acceptTogether, clock, log } = options;
    this.accepted = new ActiveConfig({
      kind: KIND,
      given: staffOf(given),
      file,
      configVersions,
      acceptTogether,
      clock,
      log: log.child({ part: 'staff' }),
      read: (json) => this.#read(json),
      onAccepted: () => {
        options.onStaff(this.telephony);
      },
    });
  }

  /** The telephony configuration with the current staff. */
  get telephony(): Telephony {
    return withStaff(this.#options.given, this.accepted.config);
  }

  /**
   * Loads the accepted staff. Call this before opening the routing, which is checked against it; both files were
   * accepted together.
   */
  async open(): Promise<Telephony> {
    await this.accepted.open();
    this.#isOpen = true;
    return this.telephony;
  }

  /** Retries a rejected version after the routing has changed. */
  reconsider(): void {
    this.accepted.reconsider();
  }

  /**
   * Applies a change. It takes effect on each node as soon as that node's replica of the store has it.
   * @throws CONFIG_INVALID, CONFIG_CONFLICT, DEVICE_NOT_FOUND, or any error from the store.
   */
  async change(change: StaffChange, by: string): Promise<void> {
    const { given, check, checkCompatible, configVersions } = this.#options;
    if (change.kind === 'putSeat') getDevice('phone', given.seats, change.seat.id);
    await check(changeStaff(this.accepted.config, change));
    const { version } = await configVersions.change(
      KIND,
      (json) => {
        const { config, isValidated } =
          json === undefined
            ? { config: staffOf(given), isValidated: true }
            : openChecksummed(KIND, JSON.parse(json));
        const before = config as Staff;
        // A seat that was added later is in no stored config yet, so the client saw its initial duties.
        checkNoConflict(staffOf(withStaff(given, before)), change);
        const after = changeStaff(before, change);
        // Validate fully: once it has this release's checksum, anything that an older release allowed would never be checked.
        if (!isValidated) return check(after);
        checkCompatible(withStaff(given, after));
        return withChecksum(KIND, after);
      },
      by,
    );
    await this.accepted.waitForVersion(version);
  }

  /**
   * Parses a version. One with this release's checksum skips the slow validation.
   * @throws CONFIG_INVALID if it is invalid.
   */
  async #read(json: string): Promise<Staff> {
    const { given, check, checkCompatible } = this.#options;
    const { config, isValidated } = openChecksummed(KIND, JSON.parse(json));
    const staff = config as Staff;
    if (!isValidated) return openChecksummed(KIND, JSON.parse(await check(staff))).config as Staff;
    if (this.#isOpen) checkCompatible(withStaff(given, staff));
    return deepFreeze(staff);
  }
}
