/** The node failure, the WAN outage and the drill. Each fails unless the site shows that it has happened. */
import { NICENESS } from '#firmware-config/services/service-defaults.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import type { Operation } from '#ops/runner/plan.js';
import { failuresOf } from '#test/support/box/dr-site.js';
import { clock, findHolders, isEverythingInSync } from '#test/support/box/test-box.js';
import type { RecordingClient } from '#test/support/panel/recording-client.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { SLOW, type Day } from './day.js';

const OUTAGE_MS = { full: 20_000, quick: 5000 };
const OPERATION = { deadlineMs: 420_000, intervalMs: 2000 };

export async function untilInSync({ box }: Day): Promise<void> {
  await waitFor('everything is in sync', () => isEverythingInSync(box), { ...SLOW, intervalMs: 2000 });
}

/** Prints the steps as they start, and expects the operation to pass. */
export async function followOperation(day: Day, panel: RecordingClient, operationId: string): Promise<void> {
  let shown: string | undefined;
  const probe = async () => {
    const found = await panel.call<Operation>('operations', `operations/${operationId}`);
    const running = found.steps.find(({ state }) => state === 'running')?.id;
    if (running !== undefined && running !== shown) day.log(`  ${(shown = running)}`);
    return found.endedWallMs === undefined ? notYet(running) : found;
  };
  const operation = await waitFor('the operation has ended', probe, OPERATION);
  await day.keep(operation.kind, operation);
  if (operation.state !== 'passed')
    throw new Error(`${operation.state}: ${failuresOf(operation).join('; ')}`);
}

/** Cuts the power of node a, and boots it again. */
export async function failNode(day: Day): Promise<void> {
  const { box } = day;
  // A call may have been answered just now, and its recording should have begun.
  await clock.sleep(2000);
  day.log(`  killing node a; the store's leader is ${(await box.inspect('a')).raft?.leaderId ?? 'unknown'}`);
  await box.kill('a');
  await waitFor('node b has both addresses', async () => (await findHolders(box)).join() === 'b,b', SLOW);
  await clock.sleep(OUTAGE_MS[day.length]);
  day.log('  booting node a');
  // The lab fails back for only ten seconds, and a busy node may need longer to become ready.
  await box.powerOn('a').catch(() => waitFor('the address fails back', () => box.failBackAll(), SLOW));
  await untilInSync(day);
}

export async function cutWan(day: Day): Promise<void> {
  const { box } = day;
  const isCutOff = async () =>
    (await box.requestNode('d', 'drStatus')).peers.every(({ report }) => report === null);
  await waitFor('the DR node hears the primary site', async () => !(await isCutOff()), SLOW);
  await box.wan('dr', { cut: true });
  try {
    await waitFor('the DR node has lost the primary site', isCutOff, SLOW);
    await clock.sleep(OUTAGE_MS[day.length]);
  } finally {
    await box.heal();
  }
  day.log('  the WAN is back');
  await untilInSync(day);
}

/** The drill yields to every other service. A real DR node has CPU time left for it, but here the whole site shares the cores. */
async function raiseDrillPriority({ box }: Day): Promise<void> {
  const { pid } = (await box.status('d')).services.find(({ name }) => name === 'shadow') ?? {};
  // The kernel may schedule by session, and the service's children inherit both values.
  const script = 'echo "$0" >/proc/$1/autogroup; renice --priority "$(($(nice) + $0))" -p "$1"';
  const command = ['sh', '-c', script, String(NICENESS.store), String(pid)];
  const entered = await box.commandOn('d', ['nsenter', '--target', '1', '--pid', ...command]);
  await run(diesWithParent(entered), { clock });
}

/** The shadow drill starts an isolated site from the DR node's copy, and places calls in it. */
export async function runDrill(day: Day, panel: RecordingClient): Promise<void> {
  await raiseDrillPriority(day);
  const { operationId } = await panel.call<Operation>('dutyManager', 'drills/shadow', {});
  await followOperation(day, panel, operationId);
}
