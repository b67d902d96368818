/** Connects the upgrade job to this machine. */
import type { Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { socketClient } from '#cluster/base/contract.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { listServiceUnits } from '../membership/apply.js';
import { updateAppliance } from './debian-updates.js';
import { UpgradeJob } from './upgrade-job.js';

const COMMAND_DEADLINE_MS = 600_000;

export function runUpgradeJob(node: NodeConfig, clock: Clock): Promise<void> {
  const run = (...command: [string, ...string[]]): Promise<string> =>
    runCommand(command, { clock, deadlineMs: COMMAND_DEADLINE_MS });
  const path = `${node.paths.run}/calls/admin.sock`;
  const calls = socketClient<CallControlContract>({ path, deadlineMs: 5000, clock });
  return new UpgradeJob({
    node,
    run,
    stopServices: async () => {
      // The host service may have started an apply, which would start the services again.
      await run('systemctl', 'stop', 'wardline-apply*', ...(await listServiceUnits()));
    },
    updateDebian: (release) => updateAppliance(release, run),
    countCalls: () =>
      calls('status').then(
        (status) => status.calls,
        () => 0,
      ),
    clock,
    log: openLog({ name: 'upgrade', node: node.nodeId }),
  }).run();
}
