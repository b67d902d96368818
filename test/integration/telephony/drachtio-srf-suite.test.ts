/**
 * Runs drachtio-srf's own integration suite against our engine. The suite was written by the library's authors and
 * checks what the library expects of its server. drachtio-server passes all of it.
 */
import { spawnSync } from 'node:child_process';
import { startTestbed } from '#test/support/drachtio-suite/testbed.js';
import { assert, spec } from '#test/support/spec.js';

/** The suite's files in their original order, with the number of assertions in each. */
const FILES: Readonly<Record<string, number>> = {
  b2b: 20,
  'reinvite-tests': 1,
  uac: 21,
  uas: 8,
  proxy: 2,
  utils: 27,
  refer: 1,
};

const hasSipp = spawnSync('sipp', ['-v']).error === undefined;

spec('drachtio-srf integration suite on the SIP engine', { deadlineMs: 120_000 }, (it, before) => {
  before((t) => {
    if (process.getuid?.() !== 0) t.skip('namespaces need root');
    if (!hasSipp) t.skip('sipp is not installed (Debian package sip-tester)');
  });

  for (const [name, count] of Object.entries(FILES)) {
    it(`passes the ${name} tests`, async (t) => {
      // Use one testbed per file: an INVITE left unanswered by one file would be delivered to the next file's
      // application.
      const testbed = await startTestbed(t);
      const result = await testbed.runFile(name, t.signal);
      const shown = `${result.output}\n${result.logs}`;
      assert.equal(result.failures, [], shown);
      assert.ok(result.isComplete, `the test file did not run to completion:\n${shown}`);
      assert.is(result.passed, count, shown);
      assert.is(result.exitCode, 0, shown);
    });
  }
});
