/**
 * The test API used by every test file. It wraps uvu and fails in the cases where plain uvu passes silently: a `before`
 * that throws, a forgotten `run`, a leftover `.only`, a thrown non-Error, an `after.each` that throws, a test that
 * never resolves, and a handle that is never closed. test/contract/tooling/spec.test.ts tests each.
 *
 *   spec('the offer queue', (it, before) => {
 *     it('offers a call to the longest-idle agent', (t) => { ... assert.is(...) });
 *   });
 *
 * Specs run automatically and sequentially once the file has been evaluated. The process exits with 0 only if there is
 * at least one test and every test passed or was skipped with a reason.
 *
 * Environment: WARDLINE_SEED (repeats the random numbers of an earlier run), WARDLINE_TEST_SLOWNESS (multiplies
 * deadlines), WARDLINE_TEST_RESULT (path of the JSON result file; see test-result.ts), WARDLINE_TEST_PROGRESS_FD
 * (a descriptor that gets one line of JSON as each test ends).
 */
import { nextUvuSuite } from './uvu-deferred.js';
import { randomBytes } from 'node:crypto';
import { realpathSync, writeFileSync, writeSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { suite as uvuSuite } from 'uvu';
import { failureText } from './failure-text.js';
import { chargeTo, getChargedFile, settleCosts } from './file-costs.js';
import { scaledMs } from './slowness.js';
import { runCase, SpecCase, type TestBody, type TestContext } from './spec-case.js';
import { countCases, countsText, exitCodeOf, type CaseResult, type FileResult } from './test-result.js';

export { assert, assertRejects } from './assert.js';
export type { TestBody, TestContext } from './spec-case.js';

export interface SpecOptions {
  /** Timeout for a test body. Defaults to 10 s and is multiplied by WARDLINE_TEST_SLOWNESS. */
  readonly deadlineMs?: number;
}

export interface Define {
  (name: string, body: TestBody): void;
  (name: string, options: SpecOptions, body: TestBody): void;
}

export interface DefineBefore {
  (body: TestBody): void;
  (options: SpecOptions, body: TestBody): void;
}

const DEADLINE_MS = 10_000;
/** How long handles may take to close after the last test before they count as leaked. */
const LEAK_GRACE_MS = 500;

const seed = process.env['WARDLINE_SEED'] ?? randomBytes(6).toString('hex');
const resultPath = process.env['WARDLINE_TEST_RESULT'];
const progressFd = process.env['WARDLINE_TEST_PROGRESS_FD'];
// A test that starts another test file must not have its own result overwritten.
delete process.env['WARDLINE_TEST_RESULT'];
delete process.env['WARDLINE_TEST_PROGRESS_FD'];

const results: CaseResult[] = [];
const uncaughtErrors = new Set<unknown>();
const resourcesAtStart = process.getActiveResourcesInfo();
const startMs = performance.now();
let specCount = 0;
let running: SpecCase | undefined;
/** Set when the process receives a stop signal. No further test starts after that. */
let stopReason: Error | undefined;
let phase: 'loading' | 'running' | 'draining' | 'ended' = 'loading';

function report(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Records a failure that belongs to no test as a failed test. */
function failFile(suite: string, name: string, text: string): void {
  results.push({ suite, name: `(${name})`, status: 'failed', durationMs: 0, text });
  report(`  FAIL ${suite} (${name})\n    ${text.replaceAll('\n', '\n    ')}`);
}

function newCase(suite: string, name: string, deadlineMs: number): SpecCase {
  // What takes long to set up, such as six machines, also takes long to remove.
  const cleanUpDeadlineMs = scaledMs(Math.max(DEADLINE_MS, deadlineMs));
  return new SpecCase({ suite, name, seed, deadlineMs: scaledMs(deadlineMs), cleanUpDeadlineMs });
}

interface Registered {
  readonly name: string;
  readonly deadlineMs: number;
  readonly body: TestBody;
}

/** Collects the tests that `define` registers for one spec, and reports mistakes in the definition. */
class SpecBuilder {
  readonly title: string;
  readonly tests: Registered[] = [];
  readonly befores: Registered[] = [];
  readonly #deadlineMs: number;
  #isClosed = false;

  constructor(title: string, deadlineMs: number) {
    this.title = title;
    this.#deadlineMs = deadlineMs;
  }

  readonly it: Define = (name: string, second: SpecOptions | TestBody, third?: TestBody): void => {
    this.#refuseLate(`the test "${name}"`);
    if (this.tests.some((test) => test.name === name)) {
      failFile(this.title, name, 'two tests of this spec have the same name');
    }
    this.tests.push(this.#registered(name, second, third));
  };

  readonly before: DefineBefore = (first: SpecOptions | TestBody, second?: TestBody): void => {
    this.#refuseLate('a before');
    this.befores.push(this.#registered('(before all tests)', first, second));
  };

  define(define: (it: Define, before: DefineBefore) => unknown): void {
    try {
      if (define(this.it, this.before) instanceof Promise) {
        failFile(this.title, 'definition', 'it is asynchronous; tests are defined synchronously');
      }
    } catch (error) {
      failFile(this.title, 'definition', failureText(error));
    }
    this.#isClosed = true;
    if (this.tests.length === 0) failFile(this.title, 'no tests', 'this spec has no tests');
  }

  #registered(name: string, second: SpecOptions | TestBody, third?: TestBody): Registered {
    const [options, body] = typeof second === 'function' ? [{}, second] : [second, third];
    if (typeof body !== 'function') throw new TypeError(`"${name}" has no body`);
    return { name, deadlineMs: options.deadlineMs ?? this.#deadlineMs, body };
  }

  #refuseLate(what: string): void {
    if (this.#isClosed) throw new Error(`${what} is defined too late: only while spec() runs its definition`);
  }
}

function noteResult(result: CaseResult): void {
  results.push(result);
  if (progressFd !== undefined) writeSync(Number(progressFd), `${JSON.stringify({ ...result, text: '' })}\n`);
  if (result.status !== 'failed') return;
  // Throw a new error instead of the original, because uvu's formatter aborts the suite on errors that it does not
  // expect.
  const text = `${result.text}\n(again with WARDLINE_SEED=${seed})`.replaceAll('\n', '\n    ');
  throw Object.assign(new Error(text), { stack: '' });
}

/** Runs the hooks of one spec. All `before` hooks share one context, which is cleaned up after the last test. */
class SpecFrame {
  readonly #builder: SpecBuilder;
  readonly #case: SpecCase;
  #outcome: CaseResult | undefined;

  constructor(builder: SpecBuilder) {
    this.#builder = builder;
    const longestMs = Math.max(DEADLINE_MS, ...builder.befores.map(({ deadlineMs }) => deadlineMs));
    this.#case = newCase(builder.title, '(before and after all tests)', longestMs);
  }

  async open(): Promise<void> {
    if (stopReason !== undefined) return;
    for (const before of this.#builder.befores) {
      const hook = newCase(this.#builder.title, before.name, before.deadlineMs);
      running = hook;
      await hook.runBody((t) => before.body(this.#hookContext(t)));
      running = undefined;
      this.#outcome = hook.result(0);
      if (this.#outcome.status !== 'passed') return;
    }
  }

  /** Cleanups are registered on the frame, which outlives the hook. Deadline and skip belong to the hook. */
  #hookContext(hook: TestContext): TestContext {
    return { ...hook, defer: this.#case.context.defer, rng: this.#case.context.rng };
  }

  /**
   * Returns the result for a test that must not run because a `before` hook did not pass or the process is stopping.
   * Returns undefined if it may run.
   */
  verdictOn(name: string): CaseResult | undefined {
    if (stopReason !== undefined) {
      const text = stopReason.message;
      return { suite: this.#builder.title, name, status: 'failed', durationMs: 0, text };
    }
    if (this.#outcome === undefined || this.#outcome.status === 'passed') return undefined;
    const text =
      this.#outcome.status === 'failed'
        ? `the before hook failed: ${this.#outcome.text}`
        : this.#outcome.text;
    return { ...this.#outcome, name, text };
  }

  async close(): Promise<void> {
    await this.#case.cleanUp();
    const result = this.#case.result(0);
    if (result.status === 'failed') failFile(this.#builder.title, 'after all tests', result.text);
  }
}

function collect(builder: SpecBuilder): void {
  const frame = new SpecFrame(builder);
  const suite = uvuSuite(builder.title);
  const file = getChargedFile();
  suite.before(() => {
    chargeTo(file);
    return frame.open();
  });
  for (const { name, deadlineMs, body } of builder.tests) {
    suite(name, async () => {
      const verdict = frame.verdictOn(name);
      if (verdict !== undefined) {
        noteResult(verdict);
        return;
      }
      const specCase = newCase(builder.title, name, deadlineMs);
      running = specCase;
      const result = await runCase(specCase, body);
      running = undefined;
      noteResult(result);
    });
  }
  suite.after(() => frame.close());
  suite.run();
}

type DefineSpec = (it: Define, before: DefineBefore) => void;

/**
 * Defines a group of tests.
 * @param title The unit or feature under test. The test names describe its behaviour.
 */
export function spec(title: string, define: DefineSpec): void;
export function spec(title: string, options: SpecOptions, define: DefineSpec): void;
export function spec(title: string, second: SpecOptions | DefineSpec, third?: DefineSpec): void {
  const [options, define] = typeof second === 'function' ? [{}, second] : [second, third];
  if (define === undefined) throw new TypeError(`the spec "${title}" has no definition`);
  if (phase === 'draining' || phase === 'ended') throw new Error(`the spec "${title}" comes too late`);
  specCount += 1;
  const builder = new SpecBuilder(title, options.deadlineMs ?? DEADLINE_MS);
  builder.define(define);
  collect(builder);
}

/** Returns the number of specs defined so far. */
export function countSpecs(): number {
  return specCount;
}

/** Waits until the test file is fully evaluated, including top-level awaits. */
async function fileEvaluated(): Promise<void> {
  try {
    await import(pathToFileURL(realpathSync(process.argv[1] ?? '')).href);
  } catch (error) {
    // Node also reports this error as an uncaught exception, either before or after this point.
    if (!uncaughtErrors.has(error)) failFile('this file', 'evaluation', failureText(error));
    uncaughtErrors.add(error);
  }
}

async function runAll(): Promise<void> {
  await fileEvaluated();
  phase = 'running';
  if (specCount === 0) failFile('this file', 'no tests', 'it defines no spec');
  for (let next = nextUvuSuite(); next !== undefined; next = nextUvuSuite()) {
    const [errors] = (await next()) as [string | true];
    if (typeof errors === 'string') report(`\n${errors.trimEnd()}`);
  }
  phase = 'draining';
  // The timer is unreferenced, so it fires only if something else keeps the process alive.
  setTimeout(failLeak, scaledMs(LEAK_GRACE_MS)).unref();
}

function leakedResources(): string[] {
  const leaked = process.getActiveResourcesInfo();
  for (const resource of resourcesAtStart) {
    const index = leaked.indexOf(resource);
    if (index >= 0) leaked.splice(index, 1);
  }
  return leaked;
}

function failLeak(): void {
  const names = leakedResources().join(', ') || 'a handle that Node.js does not identify';
  failFile('this file', 'leaked handles', `still open after the last test: ${names}; close it with t.defer`);
  process.exit(1);
}

/** Handles an error raised outside the test's promise chain: in an event handler, a timer or an unawaited promise. */
function onUncaught(error: unknown): void {
  if (running !== undefined) running.interrupt(error);
  else if (!uncaughtErrors.has(error)) failFile('this file', 'error outside of any test', failureText(error));
  uncaughtErrors.add(error);
}

/**
 * Fails the running test, lets its cleanups run and starts no other test, so that no lab site or namespace is left
 * behind.
 */
function onStop(signal: NodeJS.Signals): void {
  stopReason ??= new Error(`stopped by ${signal}`);
  running?.interrupt(stopReason);
}

function writeResult(): void {
  if (resultPath === undefined) return;
  const durationMs = Math.round(performance.now() - startMs);
  const result: FileResult = { seed, durationMs, cases: results, costs: settleCosts() };
  writeFileSync(resultPath, `${JSON.stringify(result)}\n`);
}

function summarise(): void {
  for (const { status, suite, name, text } of results) {
    if (status === 'skipped') report(`  skipped: ${suite}: ${name}: ${text}`);
  }
  const counts = countCases(results);
  if (counts.failed > 0) report(`  seed: WARDLINE_SEED=${seed}`);
  report(`  ${countsText(counts)} (${String(Math.round(performance.now() - startMs))} ms)`);
}

function onExit(): void {
  if (phase === 'loading' || phase === 'running') {
    const where = running === undefined ? 'before its tests were done' : `during "${running.label}"`;
    failFile('this file', 'ended early', `the process ended ${where}`);
  }
  phase = 'ended';
  summarise();
  // This also overrides a process.exit(0) in a test, because Node reads the exit code after this handler.
  process.exitCode = exitCodeOf(countCases(results));
  writeResult();
}

process.on('uncaughtException', onUncaught);
process.on('unhandledRejection', onUncaught);
process.on('exit', onExit);
process.on('SIGTERM', onStop);
process.on('SIGINT', onStop);
setImmediate(() => void runAll());
