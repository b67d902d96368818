/**
 * Repository rules that no compiler checks. Each check is a function of the files' text. It is run on a clean sample,
 * on broken samples and then on the project.
 */
import { readProjectFiles, type ProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import {
  findMachinePaths,
  findMissingPrograms,
  findUnknownCommands,
  findUntestedPromises,
  findUntrackedNotes,
} from '#test/support/tidy/documents.js';
import { findOwnFormats } from '#test/support/tidy/page-formats.js';
import { findRouteSql } from '#test/support/tidy/route-sql.js';
import { findStateMachineProblems } from '#test/support/tidy/state-machines.js';
import { findSystemDates } from '#test/support/tidy/system-dates.js';
import type { TidyCheck } from '#test/support/tidy/tidy-check.js';

type Sample = Readonly<Record<string, string>>;

interface Check {
  readonly title: string;
  readonly check: TidyCheck;
  readonly clean: Sample;
  /** Samples that each break the rule once, with the expected message. */
  readonly broken: readonly (readonly [expected: RegExp, sample: Sample])[];
}

function filesOf(sample: Sample): ProjectFiles {
  return new Map(Object.entries(sample));
}

// Concatenated, so that this file passes the check itself.
const NOTE = ['TO', 'DO'].join('');
const FIX = ['FIX', 'ME'].join('');
const machinePath = (...parts: string[]): string => ['', ...parts].join('/');
const DRAWING = '/**\n * Idle -> Ringing\n *   Ringing -> Talking\n */\nexport const x = 1;\n';
const MATRIX =
  "import { x } from '../../../appliance/call-control/calls/model/call-state.js'; it('the whole matrix is decided');";

const CHECKS: readonly Check[] = [
  {
    title: 'pages use the shared formats',
    check: findOwnFormats,
    clean: { 'web-admin/ui/a.tsx': '<A number={caller}>{phone(caller)} {minute(wallMs)}</A>' },
    broken: [
      [/formats/, { 'web-admin/ui/a.tsx': 'score.toFixed(1)' }],
      [/minute/, { 'web-admin/ui/a.tsx': 'dateTime(wallMs).slice(5)' }],
      [/date-fields/, { 'web-admin/ui/a.tsx': '<Input type="date" />' }],
      [/durationText/, { 'web-admin/ui/a.tsx': '{seconds} s`' }],
      [/phone/, { 'web-admin/ui/a.tsx': '<b>{call.caller}</b>' }],
      [/name/, { 'web-admin/ui/a.tsx': 'agent.skills.join()' }],
    ],
  },
  {
    title: 'every state machine has a diagram and a matrix test',
    check: findStateMachineProblems,
    clean: {
      'appliance/call-control/calls/model/call-state.ts': DRAWING,
      'test/unit/call/call-state.test.ts': MATRIX,
    },
    broken: [
      [
        /has no state diagram/,
        {
          'appliance/call-control/calls/model/call-state.ts': '// one -> two\nconst arrow = () => 1;',
          'test/unit/call-state.test.ts': MATRIX,
        },
      ],
      [/has no matrix test/, { 'appliance/call-control/calls/model/call-state.ts': DRAWING }],
      [
        /has no matrix test/,
        {
          'appliance/call-control/calls/model/call-state.ts': DRAWING,
          'test/unit/call-state.test.ts': "it('works')",
        },
      ],
    ],
  },
  {
    title: 'product code takes the current date from the injected clock',
    check: findSystemDates,
    clean: { 'ops/a.ts': 'new Date(0).getUTCDate()', 'ops/a-main.ts': 'new Date()' },
    broken: [
      [/^ops\/a\.ts:1: /, { 'ops/a.ts': 'const today = new Date();' }],
      [/^cluster\/domain\.ts:1: /, { 'cluster/domain.ts': 'const text = Date();' }],
    ],
  },
  {
    title: 'every note of unfinished work refers to an ADR or issue',
    check: findUntrackedNotes,
    clean: { 'ops/a.ts': `// ${NOTE} (#12): later\n// ${NOTE}: see ADR-0004\n` },
    broken: [
      [/^ops\/a\.ts:2: /, { 'ops/a.ts': `\n// ${NOTE}: later\n` }],
      [/^ops\/b\.mjs:1: /, { 'ops/b.mjs': `// ${FIX} this\n` }],
    ],
  },
  {
    title: 'no file contains a machine-specific path',
    check: findMachinePaths,
    clean: {
      'README.md': 'see ops/home/x and /etc/wardline, $HOME/root/x, https://a.example/home/x',
      'a.ts': "'C:'",
    },
    broken: [
      [/^README\.md:2: /, { 'README.md': `\nsee ${machinePath('home', 'anna', 'notes')}` }],
      [/^ops\/a\.ts:1: /, { 'ops/a.ts': `const at = '${machinePath('work', 'main')}';` }],
    ],
  },
  {
    title: 'every documented npm command exists',
    check: findUnknownCommands,
    clean: {
      'package.json': '{"scripts":{"start":"x","lab":"x","test:unit":"x"}}',
      'README.md': '`npm start`, `npm run lab -- kill a`, npm run -s test:unit, npm run.',
    },
    broken: [
      [/^README\.md:1: package\.json has no script "lba"/, { 'README.md': 'npm run lba -- kill' }],
      [/no script "test"/, { 'docs/a.md': 'npm test' }],
      [/^ops\/errors\.ts:1: .*"fix"/, { 'ops/errors.ts': "action: 'Call npm run fix.'" }],
    ],
  },
  {
    title: 'every security promise names its tests',
    check: findUntestedPromises,
    clean: { 'SECURITY.md': '1. One.\n   Tests: [a](test/a.test.ts)\n', 'test/a.test.ts': '' },
    broken: [
      [/promise 1 names no test/, { 'SECURITY.md': '1. One.\n2. [a](test/a.test.ts)', 'test/a.test.ts': '' }],
      [/names the missing test test\/b/, { 'SECURITY.md': '1. One.\n   [b](test/b.test.ts)' }],
      [/no numbered promise/, { 'SECURITY.md': '- One.' }],
    ],
  },
  {
    title: 'no route file contains SQL',
    check: findRouteSql,
    clean: { 'web-admin/routes.ts': "'DELETE /api/a': route({})", 'web-admin/a-store.ts': "'SELECT 1'" },
    broken: [
      [/^web-admin\/a-routes\.ts:2: move/, { 'web-admin/a-routes.ts': "\n'SELECT 1'" }],
      [/^web-admin\/a\.ts:1: move/, { 'web-admin/a.ts': "routeWith<Parts>(); 'UPDATE a SET b = 1'" }],
    ],
  },
  {
    title: 'every documented program exists',
    check: findMissingPrograms,
    clean: { 'README.md': 'node /opt/wardline/dist/ops/a-main.js --to DIR', 'ops/a-main.ts': '' },
    broken: [[/^README\.md:2: there is no dist\/ops\/gone\.js/, { 'README.md': '\nnode dist/ops/gone.js' }]],
  },
];

spec('repository checks', (it) => {
  const project = readProjectFiles();

  for (const { title, check, clean, broken } of CHECKS) {
    it(`the check "${title}" can fail`, () => {
      assert.equal(check(filesOf(clean)), []);
      for (const [output, sample] of broken) {
        const problems = check(filesOf(sample));
        assert.ok(
          problems.some((problem) => output.test(problem)),
          `${String(output)} was not reported for ${JSON.stringify(sample)}; got: ${problems.join('; ')}`,
        );
      }
    });
  }

  for (const { title, check } of CHECKS) {
    it(title, () => {
      assert.equal(check(project), []);
    });
  }

  it('the project files were read', () => {
    assert.ok(project.size > 50, `only ${String(project.size)} files were read`);
    assert.ok((project.get('package.json') ?? '').includes('"name"'));
  });
});
