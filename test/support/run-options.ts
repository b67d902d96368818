/** Parses the command line of the test runner. Pure. */
import { parseTestArguments, type Suite } from '#ops/tooling/setup/test-selection.mjs';
import { parseSlowness } from './slowness.js';

export interface RunOptions {
  readonly suite: Suite;
  /** Whether to reuse the results of files that have already passed on this code. */
  readonly resume: boolean;
  /** Whether a release check continues on a later commit, and repeats the files that the words name. */
  readonly isAfterFix: boolean;
  /** A release check starts no further file after this time. */
  readonly budgetMs: number;
  readonly failOnSkip: boolean;
  readonly hasStaticChecks: boolean;
  /** Whether `openTestStore` returns SQLite in the test's process instead of rqlited. */
  readonly isInProcess: boolean;
  readonly hasCoverage: boolean;
  readonly showsHelp: boolean;
  /** A file runs when its path contains one of these words. Empty selects every file. */
  readonly words: readonly string[];
  readonly junitPath: string | undefined;
  /** Timeout per file in milliseconds. Undefined selects the default for the kind of file. */
  readonly timeoutMs: number | undefined;
  /** Factor applied to every test deadline. */
  readonly slowness: number;
  /** Number of files that may run in parallel. */
  readonly jobs: number;
  /** Undefined gives each file a new random seed. */
  readonly seed: string | undefined;
  /** Project folder. Undefined selects the project that contains the runner. */
  readonly root: string | undefined;
  /** The folder of the speech clips, and the name or folder of the speech model. */
  readonly clips?: string;
  readonly model?: string;
}

export class UsageError extends Error {}

/** Whether the suite is one of the two tiers, from which CI takes its tests. */
export function isTier(suite: Suite): boolean {
  return suite === 'main' || suite === 'features';
}

/** CI draws the same random numbers on every run. */
const FIXED_SEED = 'wardline';
/** In CI a deadline only catches a hang, so it is generous enough for a busy machine. */
const RELAXED_SLOWNESS = '3';

export const RUN_USAGE = `Usage: npm test -- [WORD...] [options]
       npm run test:features -- [WORD...] [options]
       npm run test:long -- [WORD...] [options]
       npm run test:faults -- [WORD...] [options]
       npm run test:interop -- [WORD...] [options]
       npm run test:release -- [WORD...] [options]
  WORD             run only the files whose path contains WORD; npm test then looks in both tiers
  --watch          run again after every change; without a WORD, run the tests that import the changed file
  --resume         do not repeat the files that have passed on this code; for the long suites
  --budget MINUTES start no file of a release check after this time; 0 only reports the record
  --after-fix      continue a release check on a later commit, and repeat the files that each WORD names
  --fail-on-skip   count a skipped test as a failure, as CI does
  --static-checks  also run the static checks, each as a test, as CI does
  --in-process     run the features' SQL on SQLite in the test's process, which is faster than rqlited
  --coverage       write a report to artefacts/coverage; without a WORD, of the unit, sim and contract tests
  --junit FILE     also write the result as JUnit XML
  --timeout S      seconds per file, doubled for a batch and multiplied by WARDLINE_TEST_SLOWNESS; default: 300,
                   and at least 1800 in the long suites
  --jobs N         files to run in parallel; default: the number of cores plus one
  --seed TEXT      seed of all random numbers; default: fixed, but random in test:long and test:faults
  --clips FOLDER   recordings for the speech tests of test:interop; default: the voice of the prompts
  --model MODEL    their speech model, a name or a folder; default: the best that can be downloaded
  --root FOLDER    project folder; default: the one that contains this runner`;

function wholeNumber(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!/^[1-9]\d{0,5}$/.test(text))
    throw new UsageError(`${option} must be a positive integer, got "${text}"`);
  return Number(text);
}

function parsed(args: readonly string[]) {
  try {
    return parseTestArguments(args);
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/**
 * @param environment Supplies WARDLINE_TEST_TIMEOUT (seconds per file), WARDLINE_TEST_SLOWNESS and WARDLINE_SEED.
 * @throws UsageError for an unknown option or an invalid value.
 */
export function parseRunArguments(
  args: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  cores: number,
): RunOptions {
  const { suite, words, values } = parsed(args);
  const seconds =
    wholeNumber('--timeout', values.timeout) ??
    wholeNumber('WARDLINE_TEST_TIMEOUT', environment['WARDLINE_TEST_TIMEOUT']);
  if (values.resume && isTier(suite))
    throw new UsageError('--resume is for the long suites: use npm run test:long -- --resume');
  if (values['static-checks'] && !isTier(suite))
    throw new UsageError('--static-checks is for the two tiers: use npm run check');
  if ((values['after-fix'] || values.budget !== undefined) && !values.release)
    throw new UsageError('--after-fix and --budget are for npm run test:release');
  const minutes = values.budget === '0' ? 0 : wholeNumber('--budget', values.budget);
  const isLong = suite === 'long' || suite === 'faults';
  return {
    suite,
    resume: values.resume,
    isAfterFix: values['after-fix'],
    budgetMs: (minutes ?? Infinity) * 60_000,
    failOnSkip: values['fail-on-skip'],
    hasStaticChecks: values['static-checks'],
    isInProcess: values['in-process'],
    hasCoverage: values.coverage,
    showsHelp: values.help,
    words,
    junitPath: values.junit,
    timeoutMs: seconds === undefined ? undefined : seconds * 1000,
    slowness: parseSlowness(environment['WARDLINE_TEST_SLOWNESS'] ?? (isLong ? '1' : RELAXED_SLOWNESS)),
    // Contract tests often wait for their daemons, so one more file keeps the cores busy.
    jobs: wholeNumber('--jobs', values.jobs) ?? cores + 1,
    seed: values.seed ?? environment['WARDLINE_SEED'] ?? (isLong ? undefined : FIXED_SEED),
    root: values.root,
    ...(values.clips === undefined ? {} : { clips: values.clips }),
    ...(values.model === undefined ? {} : { model: values.model }),
  };
}
