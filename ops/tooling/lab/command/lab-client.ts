/** Finds the lab site that a command is meant for and sends the command to its owner process. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { callRpc } from '#cluster/base/local-rpc.js';
import { opsErrors } from '../../../errors.js';
import { isAlive, readOwner } from '../box-owner.js';
import { formatStatusJson, type BoxStatus } from '../box-status.js';
import { findTraces } from '../leftovers.js';
import { commandSocketOf, stateFolderOf } from '../state-folder.js';
import { renderStatus } from '../status-table.js';
import type { LabRequest } from './lab-arguments.js';
import type { CommandAnswer } from './lab-methods.js';
import { badArgument } from './parse-command-line.js';

export interface KnownBox {
  readonly id: string;
  /** Whether the lab site accepts commands. */
  readonly isReady: boolean;
}

/**
 * Selects the named lab site, or the only one if none is named. Pure.
 * @param boxes Lab sites whose owner is running.
 * @throws LAB_BAD_ARGUMENT, LAB_NO_BOX, LAB_NOT_READY
 */
export function chooseBox(requestedId: string | undefined, boxes: readonly KnownBox[]): string {
  const ids = boxes.map(({ id }) => id);
  if (requestedId !== undefined) {
    const box = boxes.find(({ id }) => id === requestedId);
    if (box?.isReady === true) return requestedId;
    if (box !== undefined) throw opsErrors.LAB_NOT_READY({ box: requestedId });
    const fix = ids.length === 0 ? 'None is running.' : `Name one that is running: ${ids.join(', ')}.`;
    throw badArgument('--box', `there is no box "${requestedId}"`, fix);
  }
  const ready = boxes.filter(({ isReady }) => isReady);
  const [first, second] = ready.length === 0 ? boxes : ready;
  if (first === undefined) throw opsErrors.LAB_NO_BOX();
  if (second !== undefined)
    throw badArgument('--box', `several boxes are running: ${ids.join(', ')}`, 'Specify which one to use.');
  if (!first.isReady) throw opsErrors.LAB_NOT_READY({ box: first.id });
  return first.id;
}

async function findBoxes(clock: Clock): Promise<readonly KnownBox[]> {
  const traces = await findTraces(clock);
  return traces
    .filter(({ owner }) => owner === 'alive')
    .map(({ id }) => ({ id, isReady: existsSync(commandSocketOf(id)) }));
}

/** Waits until the owner has exited or released the lab site. Returns false on timeout. */
async function waitUntilGone(box: string, deadlineMs: number, clock: Clock): Promise<boolean> {
  const endMs = clock.monotonicMs() + deadlineMs;
  while (clock.monotonicMs() < endMs) {
    const owner = await readOwner(stateFolderOf(box));
    if (owner === undefined || !(await isAlive(owner))) return true;
    await clock.sleep(50);
  }
  return false;
}

function renderAnswer({ message, undo }: CommandAnswer, box: string | undefined): string {
  const named = box === undefined ? '' : ` --box ${box}`;
  return undo === undefined ? message : `${message}\nundo: npm run lab -- ${undo}${named}`;
}

/**
 * Runs `wardline` on a host of a running lab site, connected to this process's terminal.
 * @returns Its exit code.
 */
export async function runWardline(request: LabRequest, clock: Clock): Promise<number> {
  const { command: method, params, deadlineMs, passedOn = [] } = request;
  const path = commandSocketOf(chooseBox(request.box, await findBoxes(clock)));
  const [program = '', ...args] = (await callRpc({ path, method, params, deadlineMs, clock })) as string[];
  return spawnSync(program, [...args, ...passedOn], { stdio: 'inherit' }).status ?? 1;
}

/**
 * Sends a command to a running lab site.
 * @returns The text to print.
 * @throws Operational errors with a message for the user.
 */
export async function runLabCommand(request: LabRequest, clock: Clock): Promise<string> {
  const { command: method, params, deadlineMs, isJson } = request;
  const box = chooseBox(request.box, await findBoxes(clock));
  const answer = await callRpc({ path: commandSocketOf(box), method, params, deadlineMs, clock });
  if (method === 'status') {
    const status = answer as BoxStatus;
    return isJson ? formatStatusJson(status) : renderStatus(status);
  }
  if (method === 'stop' && (await waitUntilGone(box, deadlineMs, clock))) return `box "${box}" is taken down`;
  return renderAnswer(answer as CommandAnswer, request.box);
}
