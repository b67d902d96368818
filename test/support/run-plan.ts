/** Decides which test files run, their timeouts, and which of them may run in parallel. Pure. */
import type { RunOptions } from './run-options.js';

export interface PlannedFile {
  /** Path of the source, relative to the project. Shown in the output. */
  readonly name: string;
  /** Path of the compiled program, relative to the project. */
  readonly compiled: string;
  readonly args: readonly string[];
  readonly timeoutMs: number;
  /** A batch runs without source maps, which are slow to load for thousands of modules. */
  readonly isBatch?: boolean;
}

export interface RunPlan {
  readonly together: readonly PlannedFile[];
  /** These start a lab site or measure time, so they run one at a time, after the others. */
  readonly alone: readonly PlannedFile[];
  /** These run during the stories, which mostly wait. */
  readonly duringStories: readonly PlannedFile[];
}

const STORIES = 'test/stories/';
const STORIES_MAIN = 'dist/test/support/site/stories-main.js';
const BATCH_MAIN = 'dist/test/support/batch-main.js';
/**
 * The tests that share a process in a full run, because loading and warming up their code takes about 10 s in each. A file
 * belongs to the first batch that matches. The longest batches come first, so that all jobs end at about the same time.
 */
const BATCHES = {
  'test/contract/channels': /^test\/contract\/channels\//,
  'test/contract/patients': /^test\/contract\/patients\//,
  'test/contract/platform+release': /^test\/contract\/(?:platform|release-[^/]+)\//,
  'test/contract/site+telephony+tooling': /^test\/contract\/(?:site|telephony|tooling)\//,
  'test/contract/others': /^test\/contract\//,
  'test/unit/web-admin': /^test\/unit\/web-admin\//,
  'test/unit/cluster+business': /^test\/unit\/(?:cluster|appliance\/business)\//,
  'test/unit/call-control+sim': /^test\/(?:unit\/appliance\/call-control|sim)\//,
  'test/unit/ops+firmware-config': /^test\/unit\/(?:ops|firmware-config)\//,
  'test/unit/appliance': /^test\/unit\/appliance\//,
};
const TOGETHER_TIMEOUT_MS = 180_000;
const ALONE_TIMEOUT_MS = 300_000;
/** These files install whole machines, and may have to build their image, or play a script of several minutes. */
const LONG_TESTS =
  /^test\/package\/|\/(reports-site|key-rotation|starvation|busy-hour|overload|unattended-callers|pbx|first-patient|demo-pages|demo-call|console\/panel|console\/navigation)\./;
const LONG_TIMEOUT_MS = 1_800_000;

/** The files of each suite other than `npm test`, which runs the rest, including those directly in test/browser. */
const SUITES = {
  long: /^test\/(?:faults|integration|package|browser\/[^/]+)\//,
  faults: /^test\/faults\//,
  interop: /^test\/interop\//,
};

function isInSuite(source: string, suite: RunOptions['suite']): boolean {
  if (suite === 'main') return !Object.values(SUITES).some((files) => files.test(source));
  return SUITES[suite].test(source);
}

function compiledPath(source: string): string {
  return `dist/${source.replace(/\.ts$/, '.js')}`;
}

function findBatch({ name }: PlannedFile): string | undefined {
  return Object.entries(BATCHES).find(([, files]) => files.test(name))?.[0];
}

/** @param sources Paths of all `*.test.ts` and `*.story.ts` files, relative to the project. */
export function planRun(sources: readonly string[], options: RunOptions): RunPlan {
  const { suite, words, slowness } = options;
  const timeoutMs = (defaultMs: number): number => (options.timeoutMs ?? defaultMs) * slowness;
  const plan = (source: string, defaultMs: number): PlannedFile => ({
    name: source,
    compiled: compiledPath(source),
    args: [],
    timeoutMs: timeoutMs(defaultMs),
  });
  const selected = sources
    .filter((source) => isInSuite(source, suite))
    .filter((source) => words.length === 0 || words.some((word) => source.includes(word)))
    .sort();
  if (suite !== 'main')
    return {
      together: [],
      duringStories: [],
      alone: selected.map((source) =>
        plan(source, LONG_TESTS.test(source) ? LONG_TIMEOUT_MS : ALONE_TIMEOUT_MS),
      ),
    };

  // All stories run in one process, so that they share one lab site.
  const stories = selected.filter((source) => source.startsWith(STORIES));
  const site: PlannedFile = {
    name: STORIES,
    compiled: STORIES_MAIN,
    args: stories.map(compiledPath),
    timeoutMs: timeoutMs(ALONE_TIMEOUT_MS),
  };
  const files = selected
    .filter((source) => !stories.includes(source))
    .map((source) => plan(source, TOGETHER_TIMEOUT_MS));
  const alone = stories.length === 0 ? [] : [site];
  if (words.length > 0)
    return stories.length === 0
      ? { together: files, alone, duringStories: [] }
      : { together: [], alone, duringStories: files };

  const batches = Object.keys(BATCHES).flatMap((name): PlannedFile[] => {
    const args = files.filter((file) => findBatch(file) === name).map(({ compiled }) => compiled);
    return args.length === 0
      ? []
      : [{ name, compiled: BATCH_MAIN, args, isBatch: true, timeoutMs: timeoutMs(ALONE_TIMEOUT_MS) }];
  });
  // The tests with daemons and real timers are kept apart from the lab site.
  const contracts = batches.filter(({ name }) => name.startsWith('test/contract/'));
  return {
    together: [...contracts, ...files.filter((file) => findBatch(file) === undefined)],
    alone,
    duringStories: batches.filter((batch) => !contracts.includes(batch)),
  };
}
