import { readFileSync } from 'node:fs';
import { findCommandNeeds, planCommand } from '#ops/tooling/setup/command-plan.mjs';
import {
  findDirectTests,
  listTests,
  parseTestArguments,
  selectTests,
  SLOW_TESTS,
} from '#ops/tooling/setup/test-selection.mjs';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const tests = listTests(projectRoot);
const select = (...args: string[]): string[] => selectTests(tests, parseTestArguments(args));
const needsOf = (...argv: string[]): string => findCommandNeeds(planCommand(argv), projectRoot).join();
const foldersOf = (paths: string[]): string => [...new Set(paths.map((path) => path.split('/')[1]))].join();

spec('the selection of tests', (it) => {
  it('gives every file to exactly one command', () => {
    const all = [...select(), ...select('--features'), ...select('--long'), ...select('--interop')];
    assert.equal(all.sort(), tests.toSorted());
  });

  it('keeps only the long and the interoperability tests out of the two tiers', () => {
    assert.is(foldersOf(select()), 'stories,unit');
    assert.is(foldersOf(select('--features')), 'browser,contract,sim,stories,unit');
    assert.is(foldersOf(select('--long')), 'faults,integration,package');
  });

  it('moves only existing files to the second tier', () => {
    assert.equal(
      SLOW_TESTS.filter((slow) => !tests.some((test) => test.startsWith(slow))),
      [],
    );
  });

  it('has only the power cut among the stories of the first tier', () => {
    assert.equal(
      select().filter((path) => path.endsWith('.story.ts')),
      ['test/stories/site/node-failure.story.ts'],
    );
  });

  it('selects both tiers, and nothing else, with the word that CI gives', () => {
    assert.equal(select('test/'), [...select(), ...select('--features')].sort());
  });

  it('finds a word in both tiers for npm test', () => {
    assert.is(foldersOf(select('campaigns')), 'browser,contract,stories,unit');
    assert.is(foldersOf(select('--features', 'campaigns')), 'browser,contract,stories');
  });

  it('finds the tests that import a changed file, and a changed test itself', () => {
    const test = 'test/unit/ops/backup/decide-kept.test.ts';
    assert.ok(findDirectTests(projectRoot, ['ops/backup/decide-kept.ts']).includes(test));
    assert.equal(findDirectTests(projectRoot, [test, 'ops/README.md']), [test]);
  });
});

spec('what the set-up provides', (it) => {
  it("is nothing for unit tests, simulations and a feature's contract test", () => {
    assert.is(needsOf('test', 'test/unit/', 'test/sim/', '--seed', 'stories'), '');
    assert.is(needsOf('test', 'contract/patients/tickets', '--in-process'), '');
    assert.is(needsOf('test:features', 'contract/channels/chat'), '');
  });

  it('is nothing for a mistake or a request for help', () => {
    for (const arg of ['no-such-file', '--no-such-option', '--help']) assert.is(needsOf('test', arg), '');
  });

  it('follows the imports of a contract or page test', () => {
    assert.is(needsOf('test', 'sip-engine-applications-dialog'), 'programs');
    assert.is(needsOf('test', 'contract/telephony/typed-prompts'), 'prompts');
    assert.is(needsOf('test', 'contract/site/packet-filter'), 'root');
    assert.is(needsOf('test', 'browser/site/hardware'), 'pages');
  });

  it('is everything for a lab site, except that the stories do not wait for the manual', () => {
    for (const argv of [['start'], ['package'], ['test:features'], ['test:long', 'takeover']])
      assert.is(needsOf(...argv), 'root,programs,prompts,pages,manual');
    for (const argv of [['test'], ['test', 'call.story']])
      assert.is(needsOf(...argv), 'root,programs,prompts,pages');
  });

  it('suffices for the unit tests, none of which reads a bundle, a page or a prompt', () => {
    const readers = select('test/unit/', 'test/sim/').filter((path) =>
      /projectRoot\W+artefacts\//.test(readFileSync(`${projectRoot}/${path}`, 'utf8')),
    );
    assert.equal(readers, [], 'move these files to test/contract');
  });
});
