/** What the commands that go through the local panel share: its socket, and following an operation. */
import type { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { socketClient, type Client, type Contract } from '#cluster/base/contract.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import type { DescribedOperation, OperationsContract, StepText } from '../runner/contract.js';
import { isFinished } from '../runner/plan.js';

export interface PanelOptions {
  readonly socket: string;
  readonly json?: true;
}

const DEADLINE_MS = 15_000;
const POLL_INTERVAL_MS = 300;
/** An operation may restart the panel. */
const PANEL_RETURN_MS = 120_000;

const MARKS: Readonly<Record<StepText['state'], string>> = {
  pending: '',
  running: '...',
  done: 'ok',
  failed: 'FAILED',
  undone: 'undone',
  undoFailed: 'NOT UNDONE',
};

/** Adds a command with the options `--json` and `--socket`. */
export function addPanelCommand(parent: Command, usage: string, description: string): Command {
  return parent
    .command(usage)
    .description(description)
    .option('--json', 'print the result as JSON')
    .option('--socket <file>', "the panel's local socket", `${DEFAULTS.paths.run}/admin/admin.sock`);
}

export const OVERRIDE_NOTICE =
  "This is audited as one person's act. It raises an alarm, which another person closes under Approvals.";

/** Adds `--by` to a command with which root does alone what takes two people in the panel. */
export function addOverrideOption(command: Command): Command {
  return command
    .requiredOption('--by <name>', 'your panel username, or your name if you have none')
    .addHelpText('after', `\n${OVERRIDE_NOTICE}`);
}

export interface OverrideOptions {
  readonly by: string;
  readonly confirmedBy?: string;
}

/** Like `addOverrideOption`, and accepts the name of a witness. */
export function addWitnessedOverrideOptions(command: Command): Command {
  return addOverrideOption(command).option(
    '--confirmed-by <name>',
    'a witness; recorded, but not an approval',
  );
}

export function namesOf({ by, confirmedBy }: OverrideOptions): string[] {
  return confirmedBy === undefined ? [by] : [by, confirmedBy];
}

export function panelClient<C extends Contract>({ socket }: PanelOptions): Client<C> {
  return socketClient<C>({ path: socket, deadlineMs: DEADLINE_MS, clock: new RealClock() });
}

export function printResult(
  { json }: Pick<PanelOptions, 'json'>,
  result: unknown,
  lines: readonly string[],
): void {
  process.stdout.write(`${json === true ? JSON.stringify(result, null, 2) : lines.join('\n')}\n`);
}

/** The name under which a command appears among the participants of an operation. */
export function consoleUser(): string {
  // oxlint-disable-next-line no-restricted-properties -- Only sudo knows who ran the command.
  return `${process.env['SUDO_USER'] ?? 'root'} (console)`;
}

function formatStep({ state, title, duration, findings, failure }: StepText): string {
  const details = state === 'undone' ? [] : [...findings, ...failure.split('\n')].filter(Boolean);
  const head = `${MARKS[state].padEnd(7)} ${title}${duration === '' ? '' : ` (${duration})`}`;
  return [head, ...details.map((line) => `          ${line}`)].join('\n');
}

/**
 * Yields an operation repeatedly, the last time when it has finished, and sets the exit code to 1 unless it passes.
 * Ctrl-C aborts the operation; a second one only stops following it.
 */
export async function* pollOperation(
  operationId: string,
  options: PanelOptions,
): AsyncGenerator<DescribedOperation> {
  const panel = panelClient<OperationsContract>(options);
  const clock = new RealClock();
  process.once('SIGINT', () => {
    process.stderr.write('Aborting. Press Ctrl-C again to leave without waiting.\n');
    panel('abort', { operationId, by: consoleUser() }).catch((error: unknown) => {
      process.stderr.write(`Not aborted: ${(error as Error).message}\n`);
    });
  });
  const read = async (): Promise<DescribedOperation> => {
    const endMs = clock.monotonicMs() + PANEL_RETURN_MS;
    for (;;) {
      try {
        return await panel('operation', { operationId });
      } catch (error) {
        if (!isOperatingError(error) || !error.code.startsWith('RPC_') || clock.monotonicMs() > endMs)
          throw error;
        await clock.sleep(POLL_INTERVAL_MS);
      }
    }
  };
  for (;;) {
    const described = await read();
    yield described;
    if (isFinished(described.operation)) {
      if (described.operation.state !== 'passed') process.exitCode = 1;
      return;
    }
    await clock.sleep(POLL_INTERVAL_MS);
  }
}

/** Prints the steps of an operation as they finish, or with `--json` its final record. See `pollOperation`. */
export async function followOperation(operationId: string, options: PanelOptions): Promise<void> {
  const print = (line: string): void => {
    if (options.json !== true) process.stdout.write(`${line}\n`);
  };
  let shown: ReadonlyMap<string, StepText['state']> | undefined;
  for await (const { operation, title, steps } of pollOperation(operationId, options)) {
    if (shown === undefined) print(`${title}, operation ${operationId}`);
    for (const step of steps) if (step.state !== (shown?.get(step.id) ?? 'pending')) print(formatStep(step));
    shown = new Map(steps.map(({ id, state }) => [id, state]));
    if (isFinished(operation)) printResult(options, operation, [`${title}: ${operation.state}`]);
  }
}
