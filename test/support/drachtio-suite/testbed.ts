/**
 * Runs drachtio-srf's own integration suite against the Wardline SIP engine. A testbed has two engines and all of the
 * suite's answering sipp processes.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import { projectRoot } from '../project-files.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { makeSuiteFolder } from './suite-folder.js';
import { parseTap, type TapReport } from './tap-report.js';

const TESTBED_MAIN = fileURLToPath(new URL('./testbed-main.js', import.meta.url));
const STAND_INS = new URL('./stand-ins-main.js', import.meta.url).href;
const ENGINE_MAIN = join(projectRoot, 'dist/appliance/sip-engine/main.js');
/**
 * Kill delay after a failed assertion. The suite file would otherwise wait for its own timeout of up to three minutes.
 */
const AFTER_FAILURE_MS = 3_000;
/** After printing its plan, a suite file has closed everything and exits by itself. */
const AFTER_PLAN_MS = 10_000;
const LOG_CHARACTERS_SHOWN = 4_000;

export interface SuiteFileResult extends TapReport {
  /** Undefined if the process had to be killed. */
  readonly exitCode: number | undefined;
  readonly output: string;
  /** The engine logs and sipp's unexpected-message logs that were written during the run. */
  readonly logs: string;
}

function captured(child: ChildProcess): () => string {
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      output += chunk;
    });
  }
  return () => output;
}

/** Kills `child` shortly after its output shows a failure or the final plan. */
function guard(child: ChildProcess, output: () => string, signal: AbortSignal): () => void {
  let timer: NodeJS.Timeout | undefined;
  const kill = (): void => void child.kill('SIGKILL');
  const check = (): void => {
    const { failures, isComplete } = parseTap(output());
    if (timer === undefined && (isComplete || failures.length > 0))
      timer = setTimeout(kill, isComplete ? AFTER_PLAN_MS : AFTER_FAILURE_MS);
  };
  child.stdout?.on('data', check);
  signal.addEventListener('abort', kill, { once: true });
  return () => {
    clearTimeout(timer);
    signal.removeEventListener('abort', kill);
  };
}

export class Testbed {
  readonly #pid: number;
  readonly #folder: string;

  constructor(pid: number, folder: string) {
    this.#pid = pid;
    this.#folder = folder;
  }

  /**
   * Runs one suite file.
   * @param name File name in the suite folder, without the extension.
   */
  async runFile(name: string, signal: AbortSignal): Promise<SuiteFileResult> {
    const [program, ...args] = diesWithParent([
      'nsenter',
      '--net',
      '--target',
      String(this.#pid),
      process.execPath,
      '--import',
      STAND_INS,
      join(this.#folder, 'test', `${name}.js`),
    ]);
    const before = await this.#readLogs();
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    const output = captured(child);
    const release = guard(child, output, signal);
    const [exitCode] = (await once(child, 'close')) as [number | null];
    release();
    const written = [...(await this.#readLogs())].map(([file, text]) => {
      const news = text.slice(before.get(file)?.length ?? 0).slice(-LOG_CHARACTERS_SHOWN);
      return news === '' ? '' : `${file}:\n${news}\n`;
    });
    const report = parseTap(output());
    return { ...report, exitCode: exitCode ?? undefined, output: output(), logs: written.join('') };
  }

  async #readLogs(): Promise<ReadonlyMap<string, string>> {
    const folder = join(this.#folder, 'logs');
    const files = await readdir(folder);
    const texts = files.map(async (file): Promise<[string, string]> => {
      return [file, await readFile(join(folder, file), 'utf8')];
    });
    return new Map(await Promise.all(texts));
  }
}

/** Starts a testbed that is stopped when the test or spec of context `t` ends. */
export async function startTestbed(t: TestContext): Promise<Testbed> {
  const folder = await makeSuiteFolder();
  t.defer(() => rm(folder, { recursive: true }));
  const namespaces = ['unshare', '--net', '--mount'];
  const [program, ...args] = diesWithParent([
    ...namespaces,
    process.execPath,
    '--enable-source-maps',
    TESTBED_MAIN,
    folder,
    ENGINE_MAIN,
  ]);
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const output = captured(child);
  const ended = once(child, 'exit');
  t.defer(async () => {
    child.kill('SIGTERM');
    await ended;
  });
  await waitFor(
    'the testbed is ready',
    () => {
      if (child.exitCode !== null) throw new Error(`the program exited: ${output()}`);
      return output().includes('testbed ready\n') || notYet(output());
    },
    { deadlineMs: 20_000, signal: t.signal },
  );
  return new Testbed(child.pid ?? 0, folder);
}
