/** Decides which test files a command line selects, and what they need. The set-up and the test runner both ask. */
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { listFiles } from './build.mjs';

/** @typedef {'main' | 'features' | 'long' | 'faults' | 'interop' | 'release'} Suite `main` is `npm test`. */
/** @typedef {{ readonly suite: Suite, readonly words: readonly string[] }} Selection */
/** @typedef {(typeof ALL_NEEDS)[number]} Need */

/** What a command may need besides the npm packages and the transpiled sources. */
export const ALL_NEEDS = /** @type {const} */ (['root', 'programs', 'prompts', 'pages', 'manual']);

/** test/support/run-options.ts describes them. */
const OPTIONS = /** @type {const} */ ({
  features: { type: 'boolean', default: false },
  long: { type: 'boolean', default: false },
  faults: { type: 'boolean', default: false },
  interop: { type: 'boolean', default: false },
  release: { type: 'boolean', default: false },
  'after-fix': { type: 'boolean', default: false },
  resume: { type: 'boolean', default: false },
  'fail-on-skip': { type: 'boolean', default: false },
  'static-checks': { type: 'boolean', default: false },
  'in-process': { type: 'boolean', default: false },
  coverage: { type: 'boolean', default: false },
  watch: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
  junit: { type: 'string' },
  budget: { type: 'string' },
  timeout: { type: 'string' },
  jobs: { type: 'string' },
  seed: { type: 'string' },
  root: { type: 'string' },
  clips: { type: 'string' },
  model: { type: 'string' },
});

export const RELEASE_SUITES = /** @type {const} */ (['long', 'interop']);
/** If a command line names several suites, the first of these counts. */
const NAMED_SUITES = /** @type {const} */ (['interop', 'faults', 'long', 'release', 'features']);

const WITHOUT_DAEMONS = /^test\/(?:unit|sim)\//;
/** The product's main job: a recorded call and an open emergency survive a power cut. */
const MAIN_STORY = 'test/stories/site/node-failure.story.ts';
/**
 * The simulations, and the unit files that play long scenes on a whole panel, call control or assistant. They need no daemon, but
 * together they cost more than all other unit files, so they belong to the second tier. artefacts/test-costs.json shows candidates.
 */
export const SLOW_TESTS = [
  'test/sim/',
  'test/unit/appliance/business/patients/assistant/campuses.test.ts',
  'test/unit/appliance/business/patients/assistant/conversations.test.ts',
  'test/unit/appliance/business/patients/assistant/sentences.test.ts',
  'test/unit/appliance/business/patients/assistant/unclear-wishes.test.ts',
  'test/unit/appliance/call-control/call-control.test.ts',
  'test/unit/appliance/call-control/callbacks/abandoned-emergencies.test.ts',
  'test/unit/appliance/call-control/config/open-config.test.ts',
  'test/unit/appliance/call-control/emergency/own-calls.test.ts',
  'test/unit/appliance/call-control/transfers/phone-transfers.test.ts',
  'test/unit/cluster/rules/triage/model/triage-accuracy.test.ts',
  'test/unit/cluster/rules/triage/triage-client.test.ts',
  'test/unit/ops/membership.test.ts',
  'test/unit/ops/reset.test.ts',
  'test/unit/ops/spare-release.test.ts',
  'test/unit/ops/starting-config.test.ts',
  'test/unit/ops/upgrade.test.ts',
  'test/unit/web-admin/auth/another-node.test.ts',
  'test/unit/web-admin/auth/identity.test.ts',
  'test/unit/web-admin/auth/restricted-accounts.test.ts',
  'test/unit/web-admin/features/workforce/people/import.test.ts',
  'test/unit/web-admin/http/fields.test.ts',
  'test/unit/web-admin/http/openapi.test.ts',
  'test/unit/web-admin/http/roles.test.ts',
  'test/unit/web-admin/server.test.ts',
];
/** The lab's services run from bundles, which have no source maps, so the stories would add no coverage. */
const COVERAGE_WORDS = ['test/unit/', 'test/sim/', 'test/contract/'];

/** A test module has a need if it names that output of the build, or has a `@needs` tag. */
const SIGNS = {
  root: /@needs .*root/,
  programs: /@needs .*programs|projectRoot\W+artefacts\/programs/,
  prompts: /@needs .*prompts|projectRoot\W+artefacts\/prompts/,
  pages: /@needs .*pages|projectRoot\W+artefacts\/(?:panel(?!-)|demo-page)/,
  manual: /@needs .*manual|projectRoot\W+artefacts\/manual/,
};

/**
 * @param {readonly string[]} args The arguments of the test runner.
 * @throws {TypeError} For an unknown option or a missing value.
 */
export function parseTestArguments(args) {
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const named = NAMED_SUITES.find((name) => values[name]);
  // A shell completes `./test/...`, and an editor gives absolute paths.
  const given = positionals.map((word) => word.replace(/^[./].*?(?<=\/)(?=test\/)/, ''));
  const words = values.coverage && given.length === 0 ? COVERAGE_WORDS : given;
  return { suite: named ?? /** @type {const} */ ('main'), words, values };
}

/**
 * @param {string} folder
 * @returns {string[]} The paths of all `*.test.ts` and `*.story.ts` files, relative to `folder`.
 */
export function listTests(folder) {
  return listFiles(folder, 'test').filter((path) => /\.(?:test|story)\.ts$/.test(path));
}

/**
 * @param {string} test
 * @returns {Suite} A file in a folder that is not named here belongs to the second tier.
 */
export function suiteOf(test) {
  if (SLOW_TESTS.some((slow) => test.startsWith(slow))) return 'features';
  if (WITHOUT_DAEMONS.test(test) || test === MAIN_STORY) return 'main';
  if (/^test\/(?:faults|integration|package)\//.test(test)) return 'long';
  return test.startsWith('test/interop/') ? 'interop' : 'features';
}

/**
 * @param {readonly string[]} tests
 * @param {Selection} selection `npm test` looks for words in both tiers, so that one word selects a whole feature.
 * @returns {string[]} Sorted.
 */
export function selectTests(tests, { suite, words }) {
  /** @type {readonly Suite[]} */
  let suites = [suite];
  if (suite === 'release') suites = RELEASE_SUITES;
  if (suite === 'main' && words.length > 0) suites = ['main', 'features'];
  return tests
    .filter((test) => (suite === 'faults' ? test.startsWith('test/faults/') : suites.includes(suiteOf(test))))
    .filter((test) => words.length === 0 || words.some((word) => test.includes(word)))
    .sort();
}

/**
 * @param {string} path Of a source file, relative to the project.
 * @param {string} text Its content.
 * @returns {string[]} The project's files from which it imports more than types.
 */
export function importsOf(path, text) {
  return [...text.matchAll(/^(?:import|export) (?!type )[^;]*?'([#.][^']+\.m?js)';/gm)].map(([, name = '']) =>
    (name.startsWith('#') ? name.slice(1) : join(dirname(path), name)).replace(/\.js$/, '.ts'),
  );
}

/**
 * @param {string} folder
 * @param {readonly string[]} tests
 * @returns {readonly Need[]} What these tests, and the test modules that they import, need.
 */
export function findNeeds(folder, tests) {
  const modules = new Set(tests.filter((test) => !WITHOUT_DAEMONS.test(test)));
  if ([...modules].some((test) => !/^test\/(?:contract|browser|stories)\//.test(test))) return ALL_NEEDS;
  const startsLab = tests.some((test) => test.startsWith('test/stories/'));
  /** @type {string[]} */
  const texts = [];
  for (const path of modules) {
    if (!path.startsWith('test/') || !fs.existsSync(join(folder, path))) continue;
    const text = fs.readFileSync(join(folder, path), 'utf8');
    texts.push(text);
    for (const imported of importsOf(path, text)) modules.add(imported);
  }
  return ALL_NEEDS.filter(
    (need) => (startsLab && need !== 'manual') || texts.some((text) => SIGNS[need].test(text)),
  );
}

/**
 * @param {string} folder
 * @param {readonly string[]} changed Paths relative to `folder`.
 * @returns {string[]} The unit tests, simulations and contract tests that are among these files or import one directly.
 */
export function findDirectTests(folder, changed) {
  return listTests(folder)
    .filter((test) => WITHOUT_DAEMONS.test(test) || test.startsWith('test/contract/'))
    .filter((test) => {
      const imports = importsOf(test, fs.readFileSync(join(folder, test), 'utf8'));
      return changed.some((path) => path === test || imports.includes(path));
    });
}
