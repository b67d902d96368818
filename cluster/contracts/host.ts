/**
 * The contract of the host service (ops/host), the only Wardline program that runs as root. Every method is a narrow
 * operation: none may run a command or write a path that the caller supplies. An invalid parameter is rejected with
 * HOST_BAD_COMMAND.
 */
import { method } from './contract.js';
import { MEMBERSHIP_CONTRACT } from './membership.js';
import { array, oneOf, text } from './params.js';

export interface HostServiceStatus {
  /** For example `rqlited`, whose unit is wardline-rqlited.service. */
  readonly name: string;
  readonly state: 'running' | 'starting' | 'stopping' | 'stopped' | 'failed';
  /** The main process; null if there is none. */
  readonly pid: number | null;
}

export const HOST_CONTRACT = {
  ...MEMBERSHIP_CONTRACT,
  /** Replaces the addresses and networks from which the firewall admits media. They survive a reload and a reboot. */
  setMediaNetworks: method({ networks: array(text(18)) }).returns<null>(),
  services: method({}).returns<readonly HostServiceStatus[]>(),
  /** Starts, stops or restarts a Wardline service. It returns at once; `services` shows the progress. */
  controlService: method({
    service: text(32),
    action: oneOf('start', 'stop', 'restart'),
  }).returns<null>(),
};

export type HostContract = typeof HOST_CONTRACT;
