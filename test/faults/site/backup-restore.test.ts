/**
 * Backs up a lab site under calls, destroys it, and restores the backup onto a second one, which has new disks, another
 * CA and another data key. backup-files.test.ts covers bad files and the rules for each table.
 */
import { readFile, writeFile } from 'node:fs/promises';
import type { SiteStatus } from '#ops/drill/contract.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import type { Operation } from '#ops/runner/plan.js';
import { listBackups, PEOPLE, wardline } from '#test/support/backup/backup-commands.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { queryStore } from '#test/support/box/store-query.js';
import { clock, makeTestBox } from '#test/support/box/test-box.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const DEADLINE_MS = 140_000;

async function untilAlarm(box: Box, node: string, code: string, isRaised: boolean): Promise<void> {
  const check = async (): Promise<unknown> => {
    const { alarms } = JSON.parse(await wardline(box, node, 'status', '--json')) as SiteStatus;
    return alarms.some((one) => one.code === code) === isRaised || notYet(alarms);
  };
  await waitFor(`${code} is ${isRaised ? 'raised' : 'cleared'}`, check, {
    deadlineMs: 40_000,
    intervalMs: 2000,
  });
}

spec('backup and restore', { deadlineMs: DEADLINE_MS }, (it, before) => {
  /** The nodes see this folder too. */
  let folder: string;
  let backup: string;
  let kit: string;
  const withKit = (passphrase: string): string[] => [
    '--kit',
    kit,
    '--passphrase-file',
    `${folder}/${passphrase}`,
  ];
  let totpKey = '';
  let callers: readonly unknown[] = [];

  before(async (t) => {
    folder = makeFolder(t);
    [backup, kit] = [`${folder}/backup.gpg`, `${folder}/kit.asc`];
    await writeFile(`${folder}/right`, 'correct horse battery staple\n');
    await writeFile(`${folder}/wrong`, 'incorrect horse battery staple\n');
  });

  it('a site makes its scheduled backup under calls, and raises alarms for the kit and for a failure', async (t) => {
    const { box } = makeTestBox({ isAllDay: true });
    const calls = await LastingCalls.open(await CallLab.start(t, box), box);
    const panel = await PanelClient.openFirst(box, 'a');
    ({ totpKey } = panel);
    await panel.replacePrompt('zh-CN/greeting', 700, 1);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.fillQueue();
    callers = (await queryStore(box, 'SELECT caller FROM calls', 'a')).flat();
    assert.ok(callers.length >= 2);

    const time = new Date(clock.wallMs() + 62_000).toLocaleTimeString('en-GB', { timeZone: 'Asia/Shanghai' });
    await panel.put('backups/schedule', { every: 'day', time: time.slice(0, 5), keepDays: 7, keepMonths: 3 });
    assert.match(await wardline(box, 'd', 'backup', 'create'), /Backup: passed/);
    await calls.assertIntact();
    await untilAlarm(box, 'b', 'recoveryKitMissing', true);
    assert.match(
      await wardline(box, 'b', 'backup', 'save-kit', kit, '--passphrase-file', `${folder}/right`),
      /^Saved[^]*does not count as saved/,
    );
    const isScheduled = async (): Promise<unknown> => {
      const all = await listBackups(box, 'b');
      const copies = all.map(({ origin, nodeIds }) => `${origin} ${String(nodeIds.length)}`);
      return copies.join() === 'scheduled 3,manual 3' || notYet(copies);
    };
    await waitFor('one scheduled backup is on all nodes', isScheduled, {
      deadlineMs: 90_000,
      intervalMs: 3000,
    });
    await calls.assertIntact();

    await box.kill('a');
    await box.kill('d');
    assert.match(await wardline(box, 'b', 'backup', 'create'), /BACKUP_STORE_DOWN[^]*Backup: failed/);
    await untilAlarm(box, 'b', 'backupFailed', true);
    assert.match(await wardline(box, 'b', 'backup', 'download', 'latest', '--out', backup), /^Saved/);
  });

  it('empty nodes refuse bad input, then restore it, and the administrator logs in and reads a number', async (t) => {
    const { box } = makeTestBox({ isAllDay: true });
    const calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.fillQueue();
    const restore = (file: string, ...more: readonly string[]): Promise<string> =>
      wardline(box, 'b', 'restore', file, ...PEOPLE, ...more);
    await writeFile(`${folder}/short.gpg`, (await readFile(backup)).subarray(0, -100));
    assert.match(await restore(backup), /BACKUP_UNKNOWN_KEY/);
    assert.match(await restore(backup, ...withKit('wrong')), /the passphrase is wrong/);
    assert.match(await restore(`${folder}/short.gpg`, ...withKit('right')), /BACKUP_DAMAGED/);
    await box.fillDisk('d');
    assert.match(
      await wardline(box, 'd', 'restore', backup, ...PEOPLE),
      /node d needs \d+ MB of free disk space/,
    );
    await box.freeDisk('d');
    assert.equal(await queryStore(box, 'SELECT COUNT(*) FROM accounts', 'b'), [[0]]);
    assert.equal(await listBackups(box, 'b'), []);

    const { state, steps } = JSON.parse(await restore(backup, ...withKit('right'), '--json')) as Operation;
    assert.is(state, 'passed', JSON.stringify(steps));
    await calls.assertIntact();
    assert.equal(
      (await listBackups(box, 'b')).map(({ origin }) => origin),
      ['safety', 'uploaded'],
    );

    const panel = await PanelClient.logIn(box, 'a', totpKey);
    const [caller] = callers;
    const search = { from: 0, to: steps[0]?.findings?.['backupWallMs'], number: String(caller).slice(-11) };
    assert.match(await panel.post('calls/search', search), `"caller":"${String(caller)}"`);
    const grep = await box.commandOn('d', [
      'sh',
      '-c',
      'grep -s greeting /var/lib/wardline/prompts/index.json || true',
    ]);
    const hasPrompt = async (): Promise<boolean> => (await run(diesWithParent(grep), { clock })) !== '';
    await waitFor('the DR node plays the custom prompt', hasPrompt, { deadlineMs: 20_000 });
    await untilAlarm(box, 'a', 'recoveryKitMissing', true);
  });
});
