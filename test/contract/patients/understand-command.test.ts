/**
 * `wardline understand` without the encoder. test/interop/triage-model.test.ts installs a real one.
 * @needs prompts
 */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { readRequests } from '#ops/assistant/request-file.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const runCommand = (...args: readonly string[]) =>
  spawnSync(process.execPath, [`${projectRoot}/artefacts/programs/wardline.js`, 'understand', ...args], {
    encoding: 'utf8',
  });

spec('wardline understand', { deadlineMs: 30_000 }, (it) => {
  it('scores a file without a site, and counts a missing suggestion as wrong', (t) => {
    const file = `${makeFolder(t)}/a.tsv`;
    const rows = [
      'intent department day text',
      'book 3 2027-03-02 挂明天的心内科',
      'book 10/13 2027-03-09 挂明天的号',
      'cancel - - 转人工',
      '- - - 做CT之前需要空腹吗',
      'question - - 你们几点上班',
    ];
    writeFileSync(file, `\ufeff${rows.join('\r\n').replaceAll(' ', '\t')}\r\n`);
    assert.equal(JSON.parse(runCommand(file, '--today', '2027-03-01', '--json', '--rules-only').stdout), {
      intentAccuracy: 0.75,
      departmentAccuracy: 0.5,
      departmentTop3: 0.5,
      dayAccuracy: 0.5,
      wrongAnswers: 0.25,
      hasModel: false,
      requests: 5,
    });
    const { status, stderr } = runCommand(file, '--today', '2027-02-30');
    assert.equal([status, stderr.includes('Write a date such as')], [1, true]);
  });

  it('refuses a damaged file with the line and the reason', async (t) => {
    const file = `${makeFolder(t)}/a.tsv`;
    assert.match(await readRequests(file).then(() => 'accepted', String), 'no such file');
    for (const [content, reason] of [
      ['intent\tdepartment\tday\ttext\n', 'no requests'],
      ['book\t-\t-\ta\nbook,-,-,a', 'line 2 does not have four columns'],
      ['order\t-\t-\ta', 'line 1 has an unknown intent; use one of book,'],
      ['book\t心内科\t-\ta', 'line 1 has a department that is not a code'],
      ['book\t-\t2027-02-30\ta', 'line 1 has a day that is not a date'],
      [Buffer.of(0xff, 0xff), 'not valid'],
    ] as const) {
      writeFileSync(file, content);
      assert.match(await readRequests(file).then(() => 'accepted', String), reason);
    }
  });
});
