/** What the network job needs from the machine. */
import type { NetworkSettings } from '#cluster/schema/network.js';
import type { HostNetwork } from '#firmware-config/derive/network.js';

/** A change that only tries new addresses, and is always undone (address-trial.ts). */
export interface AddressTrial {
  readonly device: string;
  /** No other device may answer for these. */
  readonly newAddresses: readonly string[];
  /** Absent if only the service address changes. */
  readonly network?: HostNetwork | undefined;
  /** The host service's port. */
  readonly port: number;
}

/** The part of a machine's configuration that a change touches. */
export interface NetworkState {
  /** The content of each file by its path. Null for a file that must not exist. */
  readonly files: Readonly<Record<string, string | null>>;
  /** The `interface` of a member's node config, if the change rebuilds the interfaces. */
  readonly interface?: string | undefined;
  readonly trial?: AddressTrial;
}

export interface NetworkPlan {
  readonly before: NetworkState;
  readonly after: NetworkState;
  /** The gateway that must answer afterwards, and the device on which it must. */
  readonly probe?: { readonly gateway: string; readonly device: string } | undefined;
}

export interface NetworkPort {
  /** Changes nothing. */
  plan(settings: NetworkSettings): Promise<NetworkPlan>;
  /** @throws NETWORK_NO_GATEWAY, or any other error. The machine may then be half changed. */
  apply(plan: NetworkPlan): Promise<void>;
  /** Works from any half-changed state, and is safe to repeat. */
  restore(before: NetworkState): Promise<void>;
}
