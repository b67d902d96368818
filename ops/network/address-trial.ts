/**
 * Tries a machine's new address beside its present one (ADR 118). The address is a /32 with a routing table of its own, so
 * the traffic of the running services keeps its source address and its routes. Nothing is written to the disk.
 */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { networkAddressOf } from '#firmware-config/derive/ipv4.js';
import { withoutPrefix } from '#firmware-config/derive/network.js';
import { networkErrors } from './errors.js';
import type { AddressTrial } from './network-port.js';
import { findDefaultRoute, type Run } from '../membership/read-links.js';

/** A number that the owner of the machine is unlikely to use. */
const TABLE = ['table', '24101'];

/** Returns the machine's own address after the change, if it does not have that yet. */
function findAddedAddress({ network, newAddresses }: AddressTrial): string | undefined {
  return network && newAddresses.find((one) => one === withoutPrefix(network.address));
}

/** @throws NETWORK_ADDRESS_IN_USE, NETWORK_NO_GATEWAY */
export async function startAddressTrial(trial: AddressTrial, run: Run): Promise<void> {
  const { device, newAddresses, network } = trial;
  const arping = (on: string, ...args: string[]): Promise<boolean> =>
    run('arping', '-w', '2', '-I', on, ...args).then(
      () => true,
      () => false,
    );
  // With -D, arping succeeds if nothing answers.
  for (const address of newAddresses)
    if (!(await arping(device, '-D', address))) throw networkErrors.NETWORK_ADDRESS_IN_USE({ address });
  if (network === undefined) return;

  const { gateway } = network;
  const added = findAddedAddress(trial);
  if (added !== undefined) {
    await run('ip', 'address', 'replace', `${added}/32`, 'dev', device);
    await run('ip', 'route', 'replace', networkAddressOf(network.address), 'dev', device, ...TABLE);
    await run('ip', 'route', 'replace', 'default', 'via', gateway, 'dev', device, 'onlink', ...TABLE);
    await run('ip', 'rule', 'add', 'from', added, ...TABLE);
  }
  if (await arping(device, '-f', '-s', withoutPrefix(network.address), gateway)) return;
  // On a bench or an isolated LAN no gateway answers, whatever the settings are.
  const route = await findDefaultRoute(run);
  if (route !== undefined && (await arping(route.device, '-f', route.gateway)))
    throw networkErrors.NETWORK_NO_GATEWAY({ gateway, device });
}

/** Accepts the other machines' connections at the new address, in place of the host service, until this process ends. */
export async function answerProbes(trial: AddressTrial): Promise<void> {
  const added = findAddedAddress(trial);
  if (added === undefined) return;
  const server = createServer((socket) => socket.on('error', () => undefined).unref());
  await once(server.listen(trial.port, added).unref(), 'listening');
}

/** Removes whatever is left of a trial. After a reboot that is nothing, and each command fails. */
export async function endAddressTrial(trial: AddressTrial, run: Run): Promise<void> {
  const added = findAddedAddress(trial);
  if (added === undefined) return;
  const commands = [
    ['rule', 'delete', 'from', added, ...TABLE],
    ['route', 'flush', ...TABLE],
    ['address', 'delete', `${added}/32`, 'dev', trial.device],
  ];
  for (const command of commands) await run('ip', ...command).catch(() => undefined);
}
