/** `wardline status`, `wardline drill` and `wardline drain`, which go through the panel on this node. */
import type { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import type { DrillsContract, SiteStatus } from '../drill/contract.js';
import {
  addPanelCommand,
  consoleUser,
  followOperation,
  panelClient,
  printResult,
  type PanelOptions,
} from './panel.js';

const DRAIN_POLL_INTERVAL_MS = 1000;

function formatStatus({ siteId, node, nodes, addresses, alarms, operations }: SiteStatus): readonly string[] {
  return [
    `Site ${siteId}, as seen from node ${node}`,
    '',
    'NODE     LOCATION  CALLS  STATUS',
    ...nodes.map(({ nodeId, location, state, summary, calls, isDraining }) => {
      const status = state === 'silent' ? 'not responding' : `${isDraining ? 'draining; ' : ''}${summary}`;
      return `${nodeId.padEnd(9)}${location.padEnd(10)}${String(calls).padEnd(7)}${status}`;
    }),
    '',
    'ADDRESS          HOME     HOLDER',
    ...addresses.map(
      ({ address, homeNodeId, holder }) => `${address.padEnd(17)}${homeNodeId.padEnd(9)}${holder ?? '-'}`,
    ),
    '',
    ...operations.map(
      ({ title, nodeId, operationId }) => `Running on node ${nodeId}: ${title} (${operationId})`,
    ),
    ...(alarms.length === 0
      ? ['No alarms.']
      : alarms.map(({ severity, text }) => `${severity.padEnd(9)}${text}`)),
  ];
}

async function status(options: PanelOptions): Promise<void> {
  const result = await panelClient<DrillsContract>(options)('status');
  printResult(options, result, formatStatus(result));
  if (result.alarms.some(({ severity }) => severity === 'critical')) process.exitCode = 2;
}

async function drill(
  name: string | undefined,
  options: PanelOptions & { readonly node?: string; readonly dryRun?: true },
): Promise<void> {
  const panel = panelClient<DrillsContract>(options);
  if (name === undefined) {
    const drills = await panel('drills');
    const lines = drills.flatMap(({ kind, description, choices }) => {
      const nodes = choices.flatMap(({ node }) => node ?? []).join('|');
      const usage = kind.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      return [`wardline drill ${usage}${nodes === '' ? '' : ` --node ${nodes}`}`, `    ${description}`];
    });
    printResult(options, drills, lines);
    return;
  }
  const kind = name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const request = options.node === undefined ? { kind } : { kind, node: options.node };
  if (options.dryRun === true) {
    const steps = await panel('previewDrill', request);
    printResult(options, steps, steps);
    return;
  }
  const { operationId } = await panel('startDrill', { ...request, by: consoleUser() });
  await followOperation(operationId, options);
}

async function drain(
  nodeId: string | undefined,
  options: PanelOptions & { readonly end?: true; readonly wait?: true },
): Promise<void> {
  const panel = panelClient<DrillsContract>(options);
  const request = { isDraining: options.end !== true, by: consoleUser() };
  const result = await panel('drain', nodeId === undefined ? request : { ...request, node: nodeId });
  const { node, isDraining } = result;
  let { calls } = result;
  let shown: number | undefined;
  while (isDraining && options.wait === true && calls > 0) {
    if (calls !== shown) process.stderr.write(`Waiting for the calls on node ${node}: ${String(calls)}\n`);
    shown = calls;
    await new RealClock().sleep(DRAIN_POLL_INTERVAL_MS);
    const found = (await panel('status')).nodes.find((one) => one.nodeId === node);
    if (found?.state === 'fresh') ({ calls } = found);
  }
  const text = isDraining
    ? `Node ${node} is draining, and accepts only emergency calls. Calls in progress: ${String(calls)}.`
    : `Node ${node} accepts new calls.`;
  printResult(options, { ...result, calls }, [text]);
}

export function addSiteCommands(program: Command): void {
  addPanelCommand(
    program,
    'status',
    'show nodes, addresses and alarms; exits with 2 on a critical alarm',
  ).action(status);
  addPanelCommand(
    program,
    'drill [kind]',
    'run a drill, such as health-check or node-failover, or list the kinds',
  )
    .option('--node <id>', 'the node to fail over')
    .option('--dry-run', 'only list the steps')
    .addHelpText(
      'after',
      '\nCtrl-C aborts the drill and undoes its steps. The exit code is 0 only if the drill passed.',
    )
    .action(drill);
  addPanelCommand(program, 'drain [node]', 'send new calls to the partner; the default is this node')
    .option('--wait', 'wait until the node has no calls')
    .option('--end', 'end the drain')
    .action(drain);
}
