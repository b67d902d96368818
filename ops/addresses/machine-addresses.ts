/** One machine's part in a change of addresses, up to the moment at which the next revision is written. */
import { connect } from 'node:net';
import type { Handlers, ParamsOf } from '#cluster/base/contract.js';
import type { AddressFault, MachineAddressContract } from '#cluster/contracts/addresses.js';
import { overlap, parseSubnet } from '#firmware-config/derive/ipv4.js';
import { findHostNetwork } from '#firmware-config/derive/network.js';
import { getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { isApplied, proposalFile, stateFile } from '../membership/state-files.js';
import type { MachineNetwork } from '../network/machine-network.js';
import type { AddressTrial } from '../network/network-port.js';
import { addressErrors } from './errors.js';
import { getLocation, isMoving, planAddresses } from './plan-addresses.js';

export interface MachineAddressOptions {
  readonly node: NodeConfig;
  readonly network: Pick<MachineNetwork, 'isBusy' | 'runTrial' | 'endTrial'>;
  /** Lets an address reach the host service's port for a short while. */
  readonly openFirewall: (address: string) => Promise<void>;
}

const CONNECT_DEADLINE_MS = 2000;

function canConnect(localAddress: string, host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ localAddress, host, port, timeout: CONNECT_DEADLINE_MS });
    const end = (isConnected: boolean) => (): void => {
      socket.destroy();
      resolve(isConnected);
    };
    socket.on('connect', end(true)).on('timeout', end(false)).on('error', end(false));
  });
}

function planTrial(site: Site, next: Site, { nodeId, interface: device }: NodeConfig): AddressTrial {
  const [before, after] = [getHost(site, nodeId), getHost(next, nodeId)];
  const wanted = new Set([after.address, after.serviceAddress ?? after.address]);
  return {
    device,
    newAddresses: [...wanted].filter((one) => one !== before.address && one !== before.serviceAddress),
    network: isMoving(site, next, nodeId) ? findHostNetwork(next, nodeId) : undefined,
    port: site.ports.host,
  };
}

/** Returns how far this machine has come in trying exactly this result of `planAddresses`. */
export async function findPassed(node: NodeConfig, next: Site): Promise<'trial' | 'probe' | undefined> {
  const proposal = await proposalFile(node).find();
  return JSON.stringify(proposal?.site) === JSON.stringify(next) ? proposal?.passed : undefined;
}

/** The handlers ignore `hostId`. `openMembership` sends a request for another machine to that machine. */
export function machineAddressMethods(options: MachineAddressOptions): Handlers<MachineAddressContract> {
  const { node, network, openFirewall } = options;
  const { nodeId } = node;
  const plan = async ({ revision, request }: ParamsOf<MachineAddressContract['checkAddresses']>) => {
    const state = await stateFile(node).get();
    if (state.revision !== revision) throw addressErrors.ADDRESSES_OUTDATED();
    return { state, site: state.site, next: planAddresses(state.site, request) };
  };
  return {
    async checkAddresses(params) {
      const { state, site, next } = await plan(params);
      const { service, management } = await readNetwork(node.paths);
      const needsOwnSetup = service === undefined && isMoving(site, next, nodeId);
      const subnet = parseSubnet(getLocation(next, params.request.location).subnet);
      const diverted = [management?.address ?? [], management?.routes ?? []]
        .flat()
        .find((one) => overlap(parseSubnet(one), subnet));
      if (diverted !== undefined) return { needsOwnSetup, fault: { kind: 'management', subject: diverted } };
      if ((await network.isBusy()) || !(await isApplied(node, state)))
        return { needsOwnSetup, fault: { kind: 'notReady', subject: '' } };
      return { needsOwnSetup };
    },
    async tryAddresses(params) {
      const { site, next } = await plan(params);
      await proposalFile(node).write({ revision: params.revision, site: next });
      for (const { id, address } of hostsOf(next))
        if (address !== getHost(site, id).address) await openFirewall(address);
      const trial = planTrial(site, next, node);
      const isUnchanged = trial.network === undefined && trial.newAddresses.length === 0;
      const result = isUnchanged ? { isReady: true } : await network.runTrial(params.changeId, trial);
      if (result.isReady)
        await proposalFile(node).write({ revision: params.revision, site: next, passed: 'trial' });
      return result;
    },
    async probeAddresses(params) {
      const { site, next } = await plan(params);
      const own = getHost(next, nodeId);
      const { host: port } = site.ports;
      // A witness and a vault host need not reach each other.
      const peers = hostsOf(next)
        .filter(({ id, role }) => id !== nodeId && [role, own.role].includes('full'))
        .filter(({ id }) => isMoving(site, next, id) || isMoving(site, next, nodeId));
      const faults = await Promise.all(
        peers.map(async ({ address }): Promise<AddressFault[]> =>
          (await canConnect(own.address, address, port))
            ? []
            : [{ kind: 'unreachable', subject: `${address}:${String(port)}` }],
        ),
      );
      const [fault] = faults.flat();
      if (fault === undefined && (await findPassed(node, next)) === 'trial')
        await proposalFile(node).write({ revision: params.revision, site: next, passed: 'probe' });
      return { ...(fault && { fault }) };
    },
    endAddressTrial: ({ changeId }) => network.endTrial(changeId).then(() => null),
  };
}
