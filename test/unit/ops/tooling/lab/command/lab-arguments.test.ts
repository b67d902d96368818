import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { COMMAND_NAMES, labHelp, parseLabArguments } from '#ops/tooling/lab/command/lab-arguments.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

function refusal(...words: string[]): string {
  try {
    parseLabArguments(words);
  } catch (error) {
    const { message, action } = error as { message: string; action: string };
    return `${message}. ${action}`;
  }
  return 'accepted';
}

spec('lab command arguments', (it) => {
  it('parses the node and the fault options', () => {
    const { command, params, box, isJson } = parseLabArguments(['kill', 'a', '--box', 'x1']);
    assert.equal([command, params, box, isJson], ['kill', { node: 'a' }, 'x1', false]);
    assert.equal(parseLabArguments(['partition', 'a', 'b', '--only', 'vrrp', '--one-way']).params, {
      a: 'a',
      b: 'b',
      only: 'vrrp',
      isOneWay: true,
    });
    assert.is(parseLabArguments(['status', '--json']).isJson, true);
  });

  it('changes only the given WAN settings and restores the link unless --cut is given', () => {
    const { params } = parseLabArguments(['wan', '--delay', '30', '--loss', '2.5']);
    assert.is(params['location'], 'dr');
    assert.is(parseLabArguments(['wan', '--place', 'witness', '--cut']).params['location'], 'witness');
    assert.is(
      JSON.stringify(params['change']),
      JSON.stringify({ delayMs: 30, lossPercent: 2.5, cut: false }),
    );
    assert.match(JSON.stringify(parseLabArguments(['wan', '--cut']).params), /"cut":true/);
  });

  it('accepts every command shown in the documentation', () => {
    const pages = ['README.md', 'README.zh-CN.md', 'docs/developer/lab.md'];
    const text = pages.map((page) => readFileSync(join(projectRoot, page), 'utf8')).join('\n');
    // The description follows after two or more spaces.
    const commands = [...text.matchAll(/^npm run lab -- (?!help)(.+?)(?: {2}.*)?$/gm)];
    assert.ok(commands.length > 5);
    for (const [line, words = ''] of commands) assert.is(refusal(...words.split(' ')), 'accepted', line);
  });

  it('extends the deadline for a long command', () => {
    const { params, deadlineMs } = parseLabArguments(['freeze', 'a', '--for', '60000']);
    assert.is(params['forMs'], 60_000);
    assert.ok(deadlineMs > 60_000);
  });

  it('rejects an invalid command, naming the argument and the fix', () => {
    const wrong: readonly (readonly [words: readonly string[], output: RegExp])[] = [
      [[], /^command: it is missing\. Use one of: status, kill/],
      [['explode'], /^command: there is no command "explode"\. Use one of: /],
      [['kill'], /^NODE: it is missing\. Usage: npm run lab -- kill NODE/],
      [['kill', 'a', 'b'], /^b: unexpected argument\. Usage: /],
      [['status', '--loud'], /^--loud: there is no such option\. Usage: /],
      [['freeze', 'a', '--for'], /^--for: it needs a value\. Usage: /],
      [['freeze', 'a', '--for', '0'], /^--for: "0" is not valid\. Specify milliseconds from 1 to 60000/],
      [['wan'], /^wan: nothing to change\. Specify --delay/],
      [['wan', '--loss', '101'], /^--loss: "101" is not valid\. Specify percent from 0 to 100/],
      [['wan', '--delay', ''], /^--delay: "" is not valid/],
      [['partition', 'a', 'b', '--only', 'http'], /^--only: "http" is not known\. Use one of: vrrp, redis/],
      [['heal', '--box', 'A/B'], /^--box: "A\/B" is not a valid box id\. Use 1 to 8 characters/],
    ];
    for (const [words, output] of wrong) assert.match(refusal(...words), output);
  });

  it('lists every command in the help, within 100 columns', () => {
    for (const name of COMMAND_NAMES) assert.match(labHelp(), new RegExp(`^  ${name}( |$)`, 'm'));
    for (const line of labHelp().split('\n')) assert.ok(line.length <= 100, line);
  });
});
