/** The devices config as a part of the telephony config. Pure. */
import { isIPv4 } from 'node:net';
import { sha256Of } from '#cluster/base/sha256.js';
import type { DeviceOptions, Devices } from '#cluster/schema/devices.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { createMatcher, mediaNetworksOf } from './media-networks.js';
import type { Site } from './site-nodes.js';

/** Covers the seconds in which a call is being set up or taken over, and so is not known to a node. */
const RETIRED_GRACE_MS = 600_000;
/** No call lasts this long. */
const RETIRED_KEPT_MS = 86_400_000;

/** Returns the object without these keys. */
export function omit<T extends object, Key extends keyof T>(value: T, ...keys: readonly Key[]): Omit<T, Key> {
  const kept = Object.entries(value).filter(([key]) => !(keys as readonly PropertyKey[]).includes(key));
  return Object.fromEntries(kept) as Omit<T, Key>;
}

export function devicesOf(telephony: Telephony): Devices {
  const { seats, trunks, phoneNetworks, unpinnedNetworks, emergencyExternal, requireEncryption } = telephony;
  return {
    seats,
    trunks,
    ...(phoneNetworks === undefined ? {} : { phoneNetworks }),
    ...(unpinnedNetworks === undefined ? {} : { unpinnedNetworks }),
    emergencyExternal,
    requireEncryption,
    retiredNetworks: [],
  };
}

export function withDevices(telephony: Telephony, devices: Devices): Telephony {
  return {
    ...omit(telephony, 'phoneNetworks', 'unpinnedNetworks'),
    ...omit(devices, 'retiredNetworks', 'phoneCaUrl', 'phonesWaitForDigits'),
  };
}

export function optionsOf(devices: Devices): DeviceOptions {
  return omit(devices, 'seats', 'trunks', 'retiredNetworks');
}

/**
 * Returns a fingerprint of a phone, a trunk or the options, used to detect concurrent edits. It leaves out the secrets,
 * which could be guessed from it, and a phone's duties, which are edited elsewhere.
 */
export function deviceRevisionOf(one: object): string {
  const hidden = ['ha1', 'password', 'provisioningKey', 'departments', 'skills', 'takesEmergencies'];
  const fields = Object.entries(one).filter(([key]) => !hidden.includes(key));
  const text = JSON.stringify(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
  return sha256Of(text).slice(0, 16);
}

/** Lists the media networks that `after` no longer has, together with those removed within the last day. */
export function retireNetworks(site: Site, before: Devices, after: Devices, nowWallMs: number): Devices {
  const kept = new Set(mediaNetworksOf(site, after));
  const retired = [
    ...before.retiredNetworks.filter(({ wallMs }) => nowWallMs - wallMs < RETIRED_KEPT_MS),
    ...mediaNetworksOf(site, before).map((network) => ({ network, wallMs: nowWallMs })),
  ];
  return { ...after, retiredNetworks: retired.filter(({ network }) => !kept.has(network)) };
}

/** Whether a recent change has removed the address, so that the firewall admits its media only for a while. */
export function isMediaRetired(site: Site, devices: Devices, address: string): boolean {
  const wasAdmitted = createMatcher(devices.retiredNetworks.map(({ network }) => network));
  return isIPv4(address) && wasAdmitted(address) && !createMatcher(mediaNetworksOf(site, devices))(address);
}

/**
 * Returns the networks from which the firewall must admit media now.
 * @param oldestCallWallMs When this node's oldest call began; Infinity if it has none.
 */
export function admittedNetworksOf(
  site: Site,
  devices: Devices,
  oldestCallWallMs: number,
  nowWallMs: number,
): readonly string[] {
  const needed = devices.retiredNetworks.filter(
    ({ wallMs }) => Math.min(oldestCallWallMs, nowWallMs) < wallMs + RETIRED_GRACE_MS,
  );
  return [...mediaNetworksOf(site, devices), ...needed.map(({ network }) => network)];
}
