/** Validates a devices config proposed at run time against the unchanged configs. Pure, but slow to load. */
import { isIPv4 } from 'node:net';
import { requestHints } from '#cluster/base/request-hints.js';
import { isMistypedMobile } from '#cluster/base/written-phones.js';
import { fillHint } from '#cluster/base/text-table.js';
import { withDevices } from '../derive/devices.js';
import type { Site } from '../derive/site-nodes.js';
import { withStaff, type Staff } from '../derive/staff.js';
import { withChecksum } from '../load/config-checksum.js';
import { findLeadingZeros } from '../schema/leading-zeros.js';
import { DevicesSchema, type Devices } from '#cluster/schema/devices.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { checkLines } from '../validate/check-lines.js';
import { checkDuplicates } from '../validate/check-lists.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { checkTelephony, findUnknownNodes, type TelephonyContext } from '../validate/check-telephony.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';

const HOST_NAME = /^([a-z\d]([a-z\d-]{0,61}[a-z\d])?\.)*[a-z]([a-z\d-]{0,61}[a-z\d])?$/i;

/**
 * Finds what a user must not enter, but what does not stop a node whose telephony.json has always had it.
 */
function findEntryProblems(
  { seats, trunks, phoneNetworks, unpinnedNetworks }: Devices,
  site: Site,
): Problem[] {
  const addresses = trunks.map(
    ({ host, port, transport, user }) =>
      `${user === undefined ? '' : `${user}@`}${host.toLowerCase()}:${String(port)} ${transport}`,
  );
  const numbers = [
    ...seats.map(({ directNumber = '' }, at) => [`seats[${String(at)}].directNumber`, directNumber] as const),
    ...trunks.map(({ callerId }, at) => [`trunks[${String(at)}].callerId`, callerId] as const),
  ];
  return [
    ...numbers
      .filter(([, number]) => isMistypedMobile(number))
      .map(([path, number]) => ({
        path,
        problem: `${number} is not a whole mobile number`,
        fix: configHints.mobileLength.en,
      })),
    ...findUnknownNodes(seats, site),
    ...checkLines({ trunks, phoneNetworks: phoneNetworks ?? [] }, site),
    ...findLeadingZeros({ trunks, phoneNetworks, unpinnedNetworks }, ''),
    ...checkDuplicates('trunks', 'host', addresses, configHints.duplicateTrunk.en),
    ...trunks.flatMap(({ host }, index) =>
      isIPv4(host) || HOST_NAME.test(host)
        ? []
        : {
            path: `trunks[${String(index)}].host`,
            problem: `"${host}" is neither an address nor a host name`,
            fix: configHints.carrierHost.en,
          },
    ),
    ...seats.flatMap(({ mac, vendor }, index) =>
      mac === undefined || vendor !== undefined
        ? []
        : {
            path: `seats[${String(index)}].vendor`,
            problem: 'is required for a phone with a MAC address',
            fix: fillHint(requestHints.use, { choices: '"yealink", "fanvil", "grandstream" or "poly"' }),
          },
    ),
  ];
}

/**
 * Fills in the defaults and validates against the schema.
 * @throws CONFIG_INVALID
 */
export function parseDevices(input: unknown): Devices {
  const { config, problems } = checkAgainstSchema(DevicesSchema, input);
  if (problems.length > 0) throw invalidConfig('devices', problems);
  return config as Devices;
}

/** Returns the entry problems that `before` did not have. */
export function findNewEntryProblems(devices: Devices, before: Devices, site: Site): Problem[] {
  const textOf = ({ problem }: Problem): string => problem.replace(/\[\d+\]$/, '');
  const known = new Set(findEntryProblems(before, site).map(textOf));
  return findEntryProblems(devices, site).filter((one) => !known.has(textOf(one)));
}

export interface DevicesToCheck {
  readonly config: unknown;
  /** The config that a user has changed. Absent for a version from the store. */
  readonly before?: Devices;
  readonly staff: Staff;
}

/**
 * @returns The text of the config, with its checksum.
 * @throws CONFIG_INVALID, listing every problem.
 */
export function checkDevicesChange(
  { config, before, staff }: DevicesToCheck,
  telephony: Telephony,
  context: TelephonyContext,
): string {
  const devices = parseDevices(config);
  const problems = [
    ...(before === undefined ? [] : findNewEntryProblems(devices, before, context.site)),
    ...checkTelephony(withStaff(withDevices(telephony, devices), staff), context),
  ];
  if (problems.length > 0) throw invalidConfig('devices', problems);
  return withChecksum('devices', devices);
}
