/**
 * Enables typescript-eslint's strictest type-checked rules, because they catch mistakes that drop calls: an async
 * listener whose rejection ends the process, a floating promise, a switch that misses a state. Further rules require
 * time, randomness and configuration to be injected. test/unit/lint-rules.test.ts injects one mistake per important
 * rule and checks that it is reported.
 */
import { builtinModules } from 'node:module';
import js from '@eslint/js';
import tseslint from 'typescript-eslint';

/** The only files that may use timers, randomness and the environment directly. All others have them injected. */
const AT_THE_MACHINE = ['cluster/base/**', '**/main.ts', '**/*-main.ts', 'ops/setup/**', 'test/**'];

const TIMER =
  'Use clock.schedule or clock.sleep (cluster/base/clock.ts), so that a test can control the timer.';
const MONOTONIC = 'Use clock.monotonicMs (cluster/base/clock.ts), so that a test can advance time.';
const WALL = 'Use clock.wallMs (cluster/base/clock.ts), so that a test can set the time.';
const RANDOM = 'Use an injected Rng (cluster/base/rng.ts), so that a run can be reproduced from its seed.';
const ENVIRONMENT = 'Only main.ts reads the environment; take a parsed configuration instead.';
const EXIT = 'Only main.ts may exit the process, after handing off its calls; throw an error instead.';

const TIMER_NAMES = ['setTimeout', 'setInterval', 'setImmediate'];

const BANNED_PROPERTIES = [
  ...['globalThis', 'global'].flatMap((object) =>
    TIMER_NAMES.map((property) => ({ object, property, message: TIMER })),
  ),
  { object: 'Date', property: 'now', message: WALL },
  { object: 'performance', property: 'now', message: MONOTONIC },
  { object: 'process', property: 'hrtime', message: MONOTONIC },
  { object: 'Math', property: 'random', message: RANDOM },
  { object: 'process', property: 'env', message: ENVIRONMENT },
  { object: 'process', property: 'exit', message: EXIT },
];

const BANNED_SYNTAX = [
  { selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: WALL },
  { selector: "CallExpression[callee.name='Date']", message: WALL },
];

const bothSpellings = (name) =>
  [name, `node:${name}`].filter((one) => builtinModules.includes(name) || one === name);

const BANNED_MODULES = [
  { group: ['timers', 'timers/promises'].flatMap(bothSpellings), message: TIMER },
  { group: bothSpellings('process'), message: `${ENVIRONMENT} ${EXIT}` },
];

const UVU = { group: ['uvu', 'uvu/*'], message: 'Import spec and assert from test/support/spec.ts.' };
const ONLY = {
  selector: "MemberExpression[property.name='only']",
  message: 'Remove .only: it disables every other test.',
};

export default tseslint.config(
  {
    ignores: [
      'dist/**',
      'node_modules/**',
      'artefacts/**',
      'test/unit/firmware-config/golden/**',
      'appliance/sip-engine/config/precompiled-check.ts',
    ],
  },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  js.configs.recommended,
  {
    files: ['**/*.ts'],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/only-throw-error': 'error',
      '@typescript-eslint/return-await': ['error', 'error-handling-correctness-only'],
      // Destructuring is the way to omit a property.
      '@typescript-eslint/no-unused-vars': ['error', { ignoreRestSiblings: true }],
      complexity: ['warn', 12],
      'no-restricted-globals': ['error', ...TIMER_NAMES.map((name) => ({ name, message: TIMER }))],
      'no-restricted-properties': ['error', ...BANNED_PROPERTIES],
      'no-restricted-syntax': ['error', ...BANNED_SYNTAX],
      'no-restricted-imports': ['error', { patterns: [...BANNED_MODULES, UVU] }],
    },
  },
  {
    files: AT_THE_MACHINE.map((pattern) => (pattern.endsWith('**') ? `${pattern}/*.ts` : pattern)),
    rules: {
      'no-restricted-globals': 'off',
      'no-restricted-properties': 'off',
      'no-restricted-syntax': 'off',
      'no-restricted-imports': ['error', { patterns: [UVU] }],
    },
  },
  {
    files: ['test/**/*.ts'],
    rules: {
      'no-restricted-syntax': ['error', ONLY],
      // Tests may make assumptions about their own data, and a fake may be async without awaiting anything.
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/require-await': 'off',
      '@typescript-eslint/no-empty-function': 'off',
      '@typescript-eslint/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
    },
  },
  {
    // The set-up scripts run before the first compilation, so their tests import untyped JavaScript.
    files: ['test/unit/ops/setup/**/*.ts'],
    rules: Object.fromEntries(
      ['argument', 'assignment', 'call', 'member-access', 'return'].map((what) => [
        `@typescript-eslint/no-unsafe-${what}`,
        'off',
      ]),
    ),
  },
  {
    // The pages run in a browser and use its clock.
    files: ['web-admin/ui/**/*.{ts,tsx}', 'web-admin/features/*/ui/**/*.{ts,tsx}'],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
      'no-restricted-globals': 'off',
      'no-restricted-properties': 'off',
      'no-restricted-syntax': 'off',
      complexity: 'off',
    },
  },
  { files: ['test/support/**/*.ts'], rules: { 'no-restricted-imports': 'off' } },
  {
    // Plain JavaScript: the scripts that run before installation and compilation, and tool configuration.
    files: ['**/*.js', '**/*.mjs', '**/*.cjs'],
    languageOptions: {
      globals: { console: 'readonly', process: 'readonly', URL: 'readonly', module: 'writable' },
    },
  },
);
