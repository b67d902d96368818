/**
 * Runs one compiled test file in its own process and process group.
 *
 * To stop a file, only its own process gets SIGTERM: spec.ts then fails the current test and runs the clean-ups, which may
 * need the other processes in the group. After a grace period the whole group is killed.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { livingGroupMembers, signalGroup } from './process-group.js';
import type { PlannedFile } from './run-plan.js';
import type { FileEnd } from './run-verdict.js';
import { parseFileResult, type CaseResult } from './test-result.js';

const STOP_GRACE_MS = 5_000;
/** Time that child processes get to exit after the test process has exited. */
const GROUP_GRACE_MS = 1_000;
const GROUP_POLL_MS = 50;
const OUTPUT_CHARACTERS_MAX = 400_000;

export interface RunFileOptions {
  readonly projectRoot: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Aborted, with the reason as text, when the whole run must stop. */
  readonly stop: AbortSignal;
  /** Called as each test ends, without the text of its result. */
  readonly onCase?: (result: CaseResult) => void;
  /** For tests of this module; default 5 s. */
  readonly stopGraceMs?: number;
}

interface Exit {
  readonly exitCode: number | null;
  readonly signal: string | null;
}

/** Keeps the end of a long output, because the failure is reported there. */
function outputText(path: string): string {
  const text = readFileSync(path, 'utf8');
  const cut = text.length - OUTPUT_CHARACTERS_MAX;
  return cut <= 0 ? text : `(${String(cut)} characters left out)\n${text.slice(cut)}`;
}

function exited(child: ChildProcess): Promise<Exit> {
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (exitCode, signal) => {
      resolve({ exitCode, signal });
    });
  });
}

/** Stops `child` at its deadline or with the run. @returns A function to call after the exit; it returns the reason for stopping, if any. */
function guard(child: ChildProcess, timeoutMs: number, options: RunFileOptions): () => string | undefined {
  let reason: string | undefined;
  let killTimer: NodeJS.Timeout | undefined;
  const stop = (why: string): void => {
    if (reason !== undefined || child.pid === undefined) return;
    const groupId = child.pid;
    reason = why;
    child.kill('SIGTERM');
    killTimer = setTimeout(() => {
      signalGroup(groupId, 'SIGKILL');
    }, options.stopGraceMs ?? STOP_GRACE_MS);
  };
  const timer = setTimeout(() => {
    stop(`it did not end within ${String(timeoutMs / 1000)} s`);
  }, timeoutMs);
  const onStop = (): void => {
    stop(String(options.stop.reason));
  };
  options.stop.addEventListener('abort', onStop, { once: true });
  if (options.stop.aborted) onStop();
  return () => {
    clearTimeout(timer);
    clearTimeout(killTimer);
    options.stop.removeEventListener('abort', onStop);
    return reason;
  };
}

/** Kills the processes left in the group. @returns Their command lines. */
async function emptyGroup(groupId: number): Promise<string[]> {
  const deadlineMs = performance.now() + GROUP_GRACE_MS;
  let members = livingGroupMembers(groupId);
  while (members.length > 0 && performance.now() < deadlineMs) {
    await new Promise((resolve) => setTimeout(resolve, GROUP_POLL_MS));
    members = livingGroupMembers(groupId);
  }
  if (members.length > 0) signalGroup(groupId, 'SIGKILL');
  return members;
}

async function runIn(folder: string, file: PlannedFile, options: RunFileOptions): Promise<FileEnd> {
  const resultPath = join(folder, 'result.json');
  const outputPath = join(folder, 'output.txt');
  const output = openSync(outputPath, 'w');
  const startMs = performance.now();
  const args = [
    ...(file.isBatch === true ? [] : ['--enable-source-maps']),
    join(options.projectRoot, file.compiled),
    ...file.args,
  ];
  const child = spawn(process.execPath, args, {
    cwd: options.projectRoot,
    env: { ...options.environment, WARDLINE_TEST_RESULT: resultPath, WARDLINE_TEST_PROGRESS_FD: '3' },
    // The output goes to a file, because a pipe stays open as long as any grandchild lives.
    stdio: ['ignore', output, output, 'pipe'],
    detached: true,
  });
  closeSync(output);
  createInterface(child.stdio[3] as Readable).on('line', (line) => {
    options.onCase?.(JSON.parse(line) as CaseResult);
  });
  const end = exited(child);
  const stopReason = guard(child, file.timeoutMs, options);
  const { exitCode, signal } = await end;
  const stopped = stopReason();
  const durationMs = performance.now() - startMs;
  const leftBehind = child.pid === undefined ? [] : await emptyGroup(child.pid);
  const result = existsSync(resultPath) ? parseFileResult(readFileSync(resultPath, 'utf8')) : undefined;
  return {
    name: file.name,
    durationMs,
    exitCode,
    signal,
    stopped,
    result,
    output: outputText(outputPath),
    leftBehind,
  };
}

function notCompiled(file: PlannedFile): FileEnd {
  const output = `${file.compiled} does not exist: compile first (npm run build)\n`;
  const nothing = { durationMs: 0, exitCode: null, signal: null, result: undefined, leftBehind: [] };
  return { ...nothing, name: file.name, stopped: 'it is not compiled', output };
}

export async function runFile(file: PlannedFile, options: RunFileOptions): Promise<FileEnd> {
  if (!existsSync(join(options.projectRoot, file.compiled))) return notCompiled(file);
  const folder = mkdtempSync(join(tmpdir(), 'wardline-test-'));
  try {
    return await runIn(folder, file, options);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
