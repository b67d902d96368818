/** Applies a user's change to the devices config. The result has not been validated. Pure apart from node:crypto. */
import { randomBytes } from 'node:crypto';
import { configErrors } from '#cluster/schema/errors.js';
import type { DeviceChange, Devices, MediaAdmission, PhoneInput } from '#cluster/schema/devices.js';
import { configHints } from '#cluster/schema/hints.js';
import type { TelephonySeat, TelephonyTrunk } from '#cluster/schema/telephony.js';
import { makeHa1 } from '../secrets/telephony-secrets.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { deviceRevisionOf, omit, optionsOf } from '../derive/devices.js';
import { phoneNetworksOf } from '../derive/media-networks.js';
import type { Site } from '../derive/site-nodes.js';

export interface ChangeContext {
  readonly site: Site;
  readonly realm: string;
  /** IDs of deleted seats for which the staff config still has duties. A new phone must not inherit them. */
  readonly formerIds: readonly string[];
  /** The trunks that the routing config names. */
  readonly routedTrunkIds: readonly string[];
}

type Secret = 'ha1' | 'password' | 'provisioningKey';
/** A seat that may lack its secrets. */
export type SeatDraft = Omit<TelephonySeat, Secret> & { [Key in Secret]?: TelephonySeat[Key] | undefined };

const randomHex = (bytes: number): string => randomBytes(bytes).toString('hex');

/**
 * Generates the secrets that a seat lacks. A seat from telephony.json has only hashes, and keeps them until it gets a MAC
 * address, because provisioning needs the password itself.
 */
export function withSecrets(draft: SeatDraft, realm: string): TelephonySeat {
  const { ha1, user, mac } = draft;
  const seat = omit(draft, 'ha1', 'password', 'provisioningKey');
  if (draft.password === undefined && ha1 !== undefined && mac === undefined) return { ...seat, ha1 };
  const password = draft.password ?? randomHex(12);
  const key = mac === undefined ? {} : { provisioningKey: draft.provisioningKey ?? randomHex(16) };
  return { ...seat, ha1: makeHa1(user, realm, password), password, ...key };
}

function seatOf(id: string, { mac, ...phone }: PhoneInput): SeatDraft {
  return {
    id,
    user: phone.extension,
    media: 'srtp',
    allowExternalCalls: true,
    departments: [],
    skills: [],
    takesEmergencies: false,
    ...phone,
    ...(mac === undefined ? {} : { mac: mac.replaceAll(/[:.-]/g, '').toLowerCase() }),
  };
}

function addPhones(devices: Devices, phones: readonly PhoneInput[], context: ChangeContext): Devices {
  const taken = new Set([...devices.seats.map(({ id }) => id), ...context.formerIds]);
  const added = phones.map((phone) => {
    let id = `seat-${phone.extension}`;
    for (let suffix = 2; taken.has(id); suffix += 1) id = `seat-${phone.extension}-${String(suffix)}`;
    taken.add(id);
    return withSecrets(seatOf(id, phone), context.realm);
  });
  return { ...devices, seats: [...devices.seats, ...added] };
}

/** Gives a seat the secrets of its previous state, as far as they may still be used. */
export function keepSecrets(seat: SeatDraft, before: SeatDraft): SeatDraft {
  // The device that is being replaced knows both the password and the provisioning key.
  if (before.mac !== undefined && before.mac !== seat.mac) return seat;
  return {
    ...seat,
    ha1: seat.user === before.user ? before.ha1 : undefined,
    password: seat.password ?? before.password,
    provisioningKey: before.provisioningKey,
  };
}

function changePhone(before: TelephonySeat, phone: PhoneInput): SeatDraft {
  const { id, user, media, allowExternalCalls, departments, skills, takesEmergencies } = before;
  const changed = { user, media, allowExternalCalls, ...phone, departments, skills, takesEmergencies };
  return keepSecrets(seatOf(id, changed), before);
}

/** @throws DEVICE_NOT_FOUND */
export function getDevice<T extends { readonly id: string }>(what: string, all: readonly T[], id: string): T {
  const found = all.find((one) => one.id === id);
  if (found === undefined) throw configErrors.DEVICE_NOT_FOUND({ what, id });
  return found;
}

function checkSeen(what: string, current: object, seen: string | undefined): void {
  if (seen !== undefined && seen !== deviceRevisionOf(current)) throw configErrors.CONFIG_CONFLICT({ what });
}

function checkUnused({ trunks, emergencyExternal }: Devices, id: string, context: ChangeContext): void {
  const problems: Problem[] = [];
  const add = (problem: string, fix: string): number => problems.push({ path: id, problem, fix });
  if (context.routedTrunkIds.includes(id))
    add('is used by an outbound rule', configHints.trunkInOutboundRule.en);
  if (emergencyExternal.trunkIds.includes(id))
    add('carries unanswered emergency calls', configHints.trunkInEmergencyRoute.en);
  if (trunks.some(({ backupFor }) => backupFor === id))
    add('has a backup trunk', configHints.backupTrunkFirst.en);
  if (problems.length > 0) throw invalidConfig('devices', problems);
}

type Change<Kind extends string> = Extract<DeviceChange, { readonly kind: `${string}${Kind}` }>;

function changeOnePhone(devices: Devices, change: Change<'Phone'>, { realm }: ChangeContext): Devices {
  const before = getDevice('phone', devices.seats, change.id);
  checkSeen(before.extension, before, change.seen);
  if (change.kind === 'removePhone')
    return { ...devices, seats: devices.seats.filter((one) => one !== before) };
  const draft =
    change.kind === 'changePhone'
      ? changePhone(before, change.phone)
      : omit(before, 'ha1', 'password', ...(change.isDeviceRevoked ? (['provisioningKey'] as const) : []));
  return {
    ...devices,
    seats: devices.seats.map((one) => (one === before ? withSecrets(draft, realm) : one)),
  };
}

function changeOneTrunk(devices: Devices, change: Change<'Trunk'>, context: ChangeContext): Devices {
  const { trunks } = devices;
  const before = getDevice('trunk', trunks, change.id);
  checkSeen(before.id, before, change.seen);
  if (change.kind === 'removeTrunk') {
    checkUnused(devices, before.id, context);
    return { ...devices, trunks: trunks.filter((one) => one !== before) };
  }
  const { password } = before;
  const kept = password === undefined || change.trunk.user === undefined ? {} : { password };
  // Validation fills in the defaults.
  const after = { ...kept, ...change.trunk, id: before.id } as TelephonyTrunk;
  return { ...devices, trunks: trunks.map((one) => (one === before ? after : one)) };
}

/** A list that was left to its default starts as that default, so that no source loses its audio. */
function admitMedia(devices: Devices, { setting, network, parties }: MediaAdmission, site: Site): Devices {
  const extend = (networks: readonly string[] = []): string[] => [...new Set([...networks, network])];
  switch (setting) {
    case 'phoneNetworks':
      return { ...devices, phoneNetworks: extend(phoneNetworksOf(site, devices)) };
    case 'unpinnedNetworks':
      return { ...devices, unpinnedNetworks: extend(devices.unpinnedNetworks) };
    case 'mediaNetworks':
      return {
        ...devices,
        trunks: devices.trunks.map((trunk) =>
          parties.includes(trunk.id)
            ? { ...trunk, mediaNetworks: extend(trunk.mediaNetworks ?? trunk.allowedSources) }
            : trunk,
        ),
      };
  }
}

/** Returns to an earlier config without bringing back a password or provisioning key that has been replaced since. */
export function restoreDevices(current: Devices, earlier: Devices, realm: string): Devices {
  const seats = new Map(current.seats.map((seat) => [seat.id, seat]));
  return {
    ...earlier,
    seats: earlier.seats.map((seat) => {
      const now = seats.get(seat.id);
      if (now === undefined) return seat;
      return withSecrets(keepSecrets(omit(seat, 'ha1', 'password', 'provisioningKey'), now), realm);
    }),
  };
}

/** @throws DEVICE_NOT_FOUND, CONFIG_CONFLICT, or CONFIG_INVALID for a trunk that is still in use. */
export function changeDevices(
  devices: Devices,
  change: Exclude<DeviceChange, { readonly kind: 'restore' }>,
  context: ChangeContext,
): Devices {
  switch (change.kind) {
    case 'addPhones':
      return addPhones(devices, change.phones, context);
    case 'changePhone':
    case 'resetPhone':
    case 'removePhone':
      return changeOnePhone(devices, change, context);
    case 'removePhones': {
      const removed = new Set(change.ids.map((id) => getDevice('phone', devices.seats, id)));
      return { ...devices, seats: devices.seats.filter((one) => !removed.has(one)) };
    }
    case 'addTrunks':
      return { ...devices, trunks: [...devices.trunks, ...(change.trunks as readonly TelephonyTrunk[])] };
    case 'changeTrunk':
    case 'removeTrunk':
      return changeOneTrunk(devices, change, context);
    case 'admitMedia':
      return change.admissions.reduce((changed, one) => admitMedia(changed, one, context.site), devices);
    case 'changeOptions': {
      checkSeen('networks and policy', optionsOf(devices), change.seen);
      const { seats, trunks, retiredNetworks } = devices;
      return { ...change.options, seats, trunks, retiredNetworks };
    }
  }
}
