/**
 * Entry point of `npm run bench -- <name> [--trials N] [--quick] [--json]` and of `npm run soak -- <name>`, which runs
 * the long tests.
 *
 * Exit codes: 0 if the benchmark succeeded and every declared metric has samples, 1 otherwise, 2 for invalid arguments
 * (the available benchmarks are listed), 130 after Ctrl-C.
 */
import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { BENCH_USAGE, BenchUsageError, parseBenchArguments, type BenchArguments } from './bench-arguments.js';
import { planBench, runBench, type Bench, type BenchEnd } from './frame.js';
import { jsonLine, tableLines } from './report.js';

const EXIT_USAGE = 2;
const EXIT_STOPPED = 130;

/** Finds all benchmarks or all soak tests. Returns the URL of each compiled module, keyed by name. */
function discover(kind: BenchArguments['kind']): Map<string, string> {
  const folder = new URL(`../${kind}/`, import.meta.url);
  const files = existsSync(folder) ? readdirSync(fileURLToPath(folder)) : [];
  const ending = new RegExp(`\\.${kind}\\.[jt]s$`);
  return new Map(
    files
      .filter((file) => ending.test(file))
      .sort()
      .map((file) => [file.replace(ending, ''), new URL(file, folder).href]),
  );
}

function isBench(value: unknown): value is Bench {
  const bench = value as Partial<Bench> | undefined;
  return (
    typeof bench?.name === 'string' &&
    typeof bench.run === 'function' &&
    typeof bench.metrics === 'object' &&
    Object.keys(bench.metrics).length > 0
  );
}

/**
 * Imports the named benchmark.
 * @throws BenchUsageError if it does not exist.
 * @throws TypeError if the module is not a valid benchmark.
 */
async function load({ kind, name }: BenchArguments): Promise<Bench> {
  const known = discover(kind);
  const address = name === undefined ? undefined : known.get(name);
  if (address === undefined) {
    const problem = name === undefined ? `no ${kind} name was given` : `there is no ${kind} "${name}"`;
    throw new BenchUsageError(`${problem}; available: ${[...known.keys()].join(', ') || 'none'}`);
  }
  const bench: unknown = await import(address);
  if (!isBench(bench)) throw new TypeError(`${address} does not export name, metrics and run`);
  if (bench.name !== name)
    throw new TypeError(`${address} has the name "${bench.name}", which differs from its file name`);
  return bench;
}

function stopOnSignal(): AbortSignal {
  const stop = new AbortController();
  const onSignal = (signal: NodeJS.Signals): void => {
    if (stop.signal.aborted) process.exit(EXIT_STOPPED);
    stop.abort(new Error(`stopped by ${signal}`));
  };
  process.on('SIGINT', onSignal);
  process.on('SIGTERM', onSignal);
  return stop.signal;
}

/**
 * Returns the writer for progress lines. With --json they go to stderr, so that the result is the last line on stdout.
 */
function printer(json: boolean): (line: string) => void {
  const stream = json ? process.stderr : process.stdout;
  return (line) => stream.write(`${line}\n`);
}

function report(bench: Bench, args: BenchArguments, end: BenchEnd): void {
  for (const problem of end.problems) process.stderr.write(`${args.kind} ${bench.name}: ${problem}\n`);
  const lines = args.json
    ? [jsonLine(bench.name, args.quick, end.figures)]
    : tableLines(end.figures, bench.metrics);
  process.stdout.write(`${lines.join('\n')}\n`);
}

async function main(): Promise<number> {
  const args = parseBenchArguments(process.argv.slice(2));
  const bench = await load(args);
  const stop = stopOnSignal();
  const environment = { nowMs: () => performance.now(), log: printer(args.json), stop };
  const end = await runBench(bench, planBench(bench, args), environment);
  report(bench, args, end);
  if (stop.aborted) return EXIT_STOPPED;
  return end.problems.length === 0 ? 0 : 1;
}

try {
  // Exit explicitly, so that a handle leaked by the benchmark cannot keep the process alive.
  process.exit(await main());
} catch (error) {
  if (!(error instanceof BenchUsageError)) throw error;
  process.stderr.write(`${error.message}\n${BENCH_USAGE}\n`);
  process.exit(EXIT_USAGE);
}
