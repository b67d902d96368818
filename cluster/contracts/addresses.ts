/** The host service's methods that give the machines of a location new addresses (ADR 118). They are part of host.ts. */
import { method, type ParamsOf } from '../base/contract.js';
import { array, integer, object, optional, text } from '../base/params.js';

export interface LocationAddresses {
  readonly location: string;
  readonly subnet: string;
  readonly gateway: string;
  readonly hosts: readonly {
    readonly hostId: string;
    readonly address: string;
    /** Only for a full node. */
    readonly serviceAddress?: string;
  }[];
}

export interface AddressPlan {
  /** The revision of the site config that `before` is taken from. */
  readonly revision: number;
  readonly before: LocationAddresses;
  readonly after: LocationAddresses;
  /** The panel of each full node of the location afterwards, on its service address. */
  readonly panelUrls: readonly string[];
}

/** Why a machine cannot take part. It is a result, because an error would lose its details on the way to the panel. */
export interface AddressFault {
  readonly kind: 'notReady' | 'management' | 'inUse' | 'noGateway' | 'unreachable' | 'failed';
  /** The address concerned or, for `failed`, the error. */
  readonly subject: string;
}

const address = optional(text(15));
const hostId = text(8);
const changeId = text(64);

/** What is absent stays as it is. */
const request = object({
  location: text(8),
  subnet: optional(text(18)),
  gateway: address,
  hosts: array(object({ hostId, address, serviceAddress: address })),
});
const change = { revision: integer(1), request };

/** Each method is for the machine `hostId`, and is safe to repeat. */
export const MACHINE_ADDRESS_CONTRACT = {
  /** Changes nothing. `needsOwnSetup`: the machine moves, and something else than Wardline configures its interface. */
  checkAddresses: method({ hostId, ...change }).returns<{
    readonly needsOwnSetup: boolean;
    readonly fault?: AddressFault;
  }>(),
  /** Starts the trial, in which the machine has its new address beside its old one. Repeat it to see the result. */
  tryAddresses: method({ hostId, changeId, ...change }).returns<{
    readonly isReady: boolean;
    readonly fault?: AddressFault;
  }>(),
  /** During the trial, connects to the other machines as it will after the change. */
  probeAddresses: method({ hostId, ...change }).returns<{ readonly fault?: AddressFault }>(),
  /** Without it, the trial ends by itself after a few minutes. */
  endAddressTrial: method({ hostId, changeId }).returns<null>(),
};

export const ADDRESS_CONTRACT = {
  ...MACHINE_ADDRESS_CONTRACT,
  /** Empty if the site is not managed. */
  listAddresses: method({}).returns<{ readonly locations: readonly LocationAddresses[] }>(),
  /** Validates a request, and changes nothing. */
  planAddresses: method({ request }).returns<AddressPlan>(),
  /** Writes the next revision of the site config. It is safe to repeat, and cannot be undone. */
  commitAddresses: method({ changeId, ...change }).returns<null>(),
};

export type MachineAddressContract = typeof MACHINE_ADDRESS_CONTRACT;
export type AddressContract = typeof ADDRESS_CONTRACT;
export type AddressRequest = ParamsOf<AddressContract['planAddresses']>['request'];
