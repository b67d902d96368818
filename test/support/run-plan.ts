/** Decides which test files share a process, their timeouts, and which of them may run in parallel. Pure. */
import { outputOf } from '#ops/tooling/setup/build.mjs';
import { selectTests } from '#ops/tooling/setup/test-selection.mjs';
import { isTier, type RunOptions } from './run-options.js';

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
  /** These have daemons and real timers, so they start after the lab site has stopped. */
  readonly together: readonly PlannedFile[];
  /** These start a lab site or measure time, so they run one at a time. */
  readonly alone: readonly PlannedFile[];
  /** The static checks, unit tests and simulations run during the stories, which mostly wait. */
  readonly duringStories: readonly PlannedFile[];
}

export const STORIES = 'test/stories/';
const STORIES_MAIN = 'dist/test/support/site/stories-main.js';
const BATCH_MAIN = 'dist/test/support/batch-main.js';
const STATIC_CHECKS_MAIN = 'dist/test/support/static-checks-main.js';
/** In a larger run the files of a folder share a process, because loading and warming up their code takes seconds. */
const UNBATCHED_FILES_MAX = 20;
const BATCH_FOLDER = /^test\/(?:unit\/appliance\/(?:call-control|business)|[^/]+\/[^/]+)(?=\/)/;
/** Keeps a batch of slow files to a few minutes, so that all jobs end at about the same time. */
const SLOW_FILES_PER_BATCH = 10;
const TIMEOUT_MS = 300_000;
/** The slowest batches take more than half of one file's timeout on two busy cores. */
const BATCH_TIMEOUT_FACTOR = 2;
/** Each case has a deadline of its own, so this only ends a process that hangs between them. */
const LONG_TIMEOUT_MS = 1_800_000;
/** These files start an emulated machine nine times, or work through a first week. */
const LONGEST_TIMEOUT_MS = 5_400_000;

/**
 * A release check runs these files two at a time, in this order. Each needs about one core and no lab site, and measures no time.
 * The ISO takes about as long as all the others together. It also builds the root file system, which the last file then finds in the cache.
 */
const PAIRED_TESTS = [
  /\/image-iso\./,
  /^test\/interop\/(\w+-s3|his-\w+|desk|sms|alert-delivery|chat-sign-in|sharing-fhir|signing|sm-openssl)\./,
  /^test\/interop\/(monitoring|openapi|recording-openpgp|report-files|workflows)\./,
  /\/(listener-fuzz|panel-fuzz|smpp-fuzz|pair-random|debian-updates|package-production|vlan-traffic)\./,
  /\/(\w+-media|speech-taps|key-tones|dtmf|conference|audio-paths|outdated-session|tap-codecs)\./,
  /\/image-others\./,
];

function longTimeoutMs(source: string): number {
  return /\/(image-iso\.|interop\/(reference-hospital|service-centre))/.test(source)
    ? LONGEST_TIMEOUT_MS
    : LONG_TIMEOUT_MS;
}

/** Divides the files of a release check into the groups that run one after the other. */
export function planReleaseGroups<File extends Pick<PlannedFile, 'name'>>(
  files: readonly File[],
): readonly { readonly jobs: number; readonly files: readonly File[] }[] {
  const paired = PAIRED_TESTS.flatMap((pattern) => files.filter(({ name }) => pattern.test(name)));
  return [
    { jobs: 2, files: paired },
    { jobs: 1, files: files.filter((file) => !paired.includes(file)) },
  ];
}

function hasDaemons({ name }: PlannedFile): boolean {
  return !/^test\/(?:unit|sim)\//.test(name);
}

function combine(files: readonly PlannedFile[]): PlannedFile[] {
  const folders = new Map<string, PlannedFile[]>();
  for (const file of files) {
    const folder = BATCH_FOLDER.exec(file.name)?.[0] ?? file.name;
    folders.set(folder, [...(folders.get(folder) ?? []), file]);
  }
  const batches = [...folders].flatMap(([name, members]) => {
    const [first] = members;
    if (first === undefined || members.length === 1) return members;
    const count = hasDaemons(first) ? Math.ceil(members.length / SLOW_FILES_PER_BATCH) : 1;
    return Array.from({ length: count }, (_, part) => ({
      name: count === 1 ? name : `${name}#${String(part + 1)}`,
      compiled: BATCH_MAIN,
      args: members.filter((_file, index) => index % count === part).map(({ compiled }) => compiled),
      timeoutMs: first.timeoutMs * BATCH_TIMEOUT_FACTOR,
      isBatch: true,
    }));
  });
  return batches.sort((one, other) => other.args.length - one.args.length);
}

/** @param sources Paths of all `*.test.ts` and `*.story.ts` files, relative to the project. */
export function planRun(sources: readonly string[], options: RunOptions): RunPlan {
  const plan = (source: string, defaultMs = TIMEOUT_MS): PlannedFile => ({
    name: source,
    compiled: outputOf(source),
    args: [],
    timeoutMs: (options.timeoutMs ?? defaultMs) * options.slowness,
  });
  const selected = selectTests(sources, options);
  if (!isTier(options.suite)) {
    const alone = selected.map((source) => plan(source, longTimeoutMs(source)));
    return { together: [], alone, duringStories: [] };
  }

  // All stories run in one process, so that they share one lab site.
  const stories = selected.filter((source) => source.startsWith(STORIES));
  const site = { ...plan(STORIES, LONG_TIMEOUT_MS), compiled: STORIES_MAIN, args: stories.map(outputOf) };
  const files = selected.filter((source) => !stories.includes(source)).map((source) => plan(source));
  const processes = files.length > UNBATCHED_FILES_MAX ? combine(files) : files;
  const checks = options.hasStaticChecks
    ? [{ ...plan('static checks', LONG_TIMEOUT_MS), compiled: STATIC_CHECKS_MAIN }]
    : [];
  if (stories.length === 0) return { together: [...checks, ...processes], alone: [], duringStories: [] };
  return {
    together: processes.filter(hasDaemons),
    alone: [site],
    duringStories: [...checks, ...processes.filter((file) => !hasDaemons(file))],
  };
}
