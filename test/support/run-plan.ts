/** Decides which test files run, their timeouts, and which of them may run in parallel. Pure. */
import type { RunOptions } from './run-options.js';

export interface PlannedFile {
  /** Path of the source, relative to the project. Shown in the output. */
  readonly name: string;
  /** Path of the compiled program, relative to the project. */
  readonly compiled: string;
  readonly args: readonly string[];
  readonly timeoutMs: number;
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
/** The tests that share a process with others of their folder, and how many may. */
const UNIT_BATCHES = {
  folder: /^test\/unit\/(?:appliance\/[^/]+|cluster|firmware-config|ops|web-admin)\//,
  filesMax: 60,
};
const CONTRACT_BATCHES = { folder: /^test\/contract\/[^/]+\//, filesMax: 8 };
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

/** Combines the tests of each matching folder, because loading their libraries takes about 3 s in each process. */
function batchesOf(files: readonly PlannedFile[], { folder, filesMax }: typeof UNIT_BATCHES): PlannedFile[] {
  const folderOf = ({ name }: PlannedFile): string | undefined => folder.exec(name)?.[0];
  return [...new Set(files.flatMap((file) => folderOf(file) ?? []))].flatMap((path) => {
    const members = files.filter((file) => folderOf(file) === path);
    const count = Math.ceil(members.length / filesMax);
    return Array.from({ length: count }, (_, index): PlannedFile => {
      const batch = members.filter((_file, position) => position % count === index);
      return {
        name: `${path}batch-${String(index + 1)}`,
        compiled: BATCH_MAIN,
        args: batch.map(({ compiled }) => compiled),
        timeoutMs: Math.max(...batch.map(({ timeoutMs }) => timeoutMs)),
      };
    });
  });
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

  // In a full run, the tests with daemons and real timers are kept apart from the lab site.
  const single = files.filter(
    ({ name }) => ![UNIT_BATCHES, CONTRACT_BATCHES].some(({ folder }) => folder.test(name)),
  );
  // Simulations run on virtual time, so the lab site cannot disturb them.
  const simulations = single.filter(({ name }) => name.startsWith('test/sim/'));
  return {
    // The short files are last, so that all jobs end at about the same time.
    together: [
      ...batchesOf(files, CONTRACT_BATCHES),
      ...single.filter((file) => !simulations.includes(file)),
    ],
    alone,
    duringStories: [...simulations, ...batchesOf(files, UNIT_BATCHES)],
  };
}
