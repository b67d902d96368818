/** Serves this machine's network settings (ops/network) to the panel. */
import type { Handlers } from '#cluster/base/contract.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { NetworkContract } from '#cluster/contracts/network.js';
import { ChangeFiles } from '../network/change-files.js';
import { LinuxNetwork } from '../network/linux-network.js';
import { MachineNetwork, openMachineNetwork, readUptimeMs } from '../network/machine-network.js';
import { runNetworkJob } from '../network/network-job.js';
import type { HostContext } from './host-context.js';

/** The lab has no systemd, so the job runs in the host service, at its start too. */
function openLabNetwork({ node: { paths }, clock, log }: HostContext): MachineNetwork {
  const machine = new LinuxNetwork({ paths, isLab: true, clock, log });
  const job = { files: new ChangeFiles(paths), machine, readUptimeMs, clock, log };
  const inTurn = createSerialQueue();
  const startJob = (): Promise<void> => {
    inTurn(() => runNetworkJob(job)).catch((error: unknown) => {
      log.error({ err: error }, 'cannot end the network change');
    });
    return Promise.resolve();
  };
  void startJob();
  return new MachineNetwork({ paths, isAppliance: false, startJob, readUptimeMs, clock });
}

export function openNetwork(context: HostContext, isLab: boolean): MachineNetwork {
  return isLab ? openLabNetwork(context) : openMachineNetwork(context.clock, context.node.paths);
}

/** The handlers ignore `hostId`. `openMembership` sends a request for another machine to that machine. */
export function networkMethods(network: MachineNetwork): Handlers<NetworkContract> {
  return {
    networkStatus: () => network.status(),
    checkNetwork: ({ settings }) => network.check(settings).then(() => null),
    changeNetwork: ({ changeId, settings }) => network.change(changeId, settings).then(() => null),
    settleNetwork: ({ changeId, verdict }) => network.settle(changeId, verdict).then(() => null),
  };
}
