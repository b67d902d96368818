/** Watches with strace when a real recorder's segments reach the disk, which no kill of a process can show. */
import { readFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { RecorderSite } from '#test/support/recording/recorder-site.js';
import { RunningProgram } from '#test/support/running-program.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';

const PAIRED_MS = 21_000;
const ALONE_MS = 12_000;

/** Returns a letter for each event on a file: `D` for a durable write, `w` for another write, and `s` for a sync. */
function eventsOf(trace: string, ending: string): string {
  let isDurable = false;
  let events = '';
  for (const line of trace.split('\n').filter((one) => one.includes(ending))) {
    if (/openat\(.*O_WRONLY/.test(line)) isDurable = line.includes('O_DSYNC');
    else if (line.includes('pwrite64(')) events += isDurable ? 'D' : 'w';
    else if (line.includes('sync(')) events += 's';
  }
  return events;
}

spec("a recorder's syncs", { deadlineMs: 90_000 }, (it) => {
  it('come every 10 s while the partner copies a call, and with each segment once it has failed', async (t) => {
    const site = await RecorderSite.open(t);
    const [a, b] = await Promise.all([site.start('a'), site.start('b')]);
    const path = `${makeFolder(t)}/trace`;
    const calls = 'trace=openat,pwrite64,fsync,fdatasync';
    const strace = new RunningProgram('strace', [
      '-f',
      '-y',
      '-s',
      '0',
      '-e',
      calls,
      '-o',
      path,
      '-p',
      String(a.child.pid),
    ]);
    await strace.endWith(t, 'SIGKILL').shows(/attached/);
    const placing = site.place([{ calls: 1, callsPerSecond: 1, talkMs: PAIRED_MS + ALONE_MS }]);
    await new RealClock().sleep(PAIRED_MS);
    b.child.kill('SIGKILL');
    await placing;
    await waitFor('the call is closed', async () => (await site.listCalls('a')).size === 1);
    strace.child.kill('SIGTERM');
    await strace.ended();
    const trace = await readFile(path, 'utf8');
    for (const ending of ['.rec', '.jsonl'])
      assert.match(eventsOf(trace, ending), /^D{1,3}(w{1,6}s{1,2}){2,4}D{3,}$/);
  });
});
