/** Loses the store on all nodes of a lab site while their other files survive, and restores a backup that they hold. */
import { writeFile } from 'node:fs/promises';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { listBackups, PEOPLE, wardline } from '#test/support/backup/backup-commands.js';
import { queryStore } from '#test/support/box/store-query.js';
import { clock, isEverythingInSync, makeTestBox, NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { PASSWORD } from '#test/support/browser/panel-browser.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const NODES = Object.keys(NODE_ADDRESSES);
const PATIENCE = { deadlineMs: 60_000, intervalMs: 1000 };

spec('a store that is lost on all nodes', { deadlineMs: 280_000 }, (it) => {
  it('is restored from the backup on the nodes, with the accounts that were added since', async (t) => {
    const folder = makeFolder(t);
    const passphrase = ['--passphrase-file', `${folder}/passphrase`];
    await writeFile(`${folder}/passphrase`, 'correct horse battery staple');
    const { box } = makeTestBox();
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), PATIENCE);
    const panel = await PanelClient.openFirst(box, 'a');
    assert.match(await wardline(box, 'a', 'backup', 'create'), /Backup: passed/);
    await writeFile(`${folder}/ca.pem`, box.ca.certificate);
    await writeFile(`${folder}/ca-key.pem`, box.ca.key);
    await wardline(box, 'a', 'backup', 'save-kit', `${folder}/kit`, '--ca', folder, ...passphrase);
    assert.match(
      await wardline(
        box,
        'd',
        'backup',
        'open-kit',
        `${folder}/kit`,
        '--out',
        `${folder}/out`,
        ...passphrase,
      ),
      /telephony\.json[^]*ca\/ca-key\.pem\n.*ca\/data-key/,
    );
    const later = {
      name: 'later',
      displayName: 'Later',
      password: PASSWORD,
      roles: ['auditor'],
      departments: [],
    };
    await panel.post('accounts', later);

    const move = [
      'sh',
      '-c',
      'cd /var/lib/wardline && sync && mv rqlite rqlite-before && rm node/founded && sync',
    ];
    for (const id of NODES) await run(diesWithParent(await box.commandOn(id, move)), { clock });
    await Promise.all(NODES.map((id) => box.kill(id)));
    // A node cannot fail back while the others are still booting.
    await Promise.allSettled(NODES.map((id) => box.powerOn(id)));
    const readNames = async (): Promise<readonly unknown[]> =>
      (await queryStore(box, 'SELECT name FROM accounts ORDER BY name', 'a')).flat();
    await waitFor(
      'the panels write their accounts back',
      () => readNames().then(({ length }) => length === 2, notYet),
      PATIENCE,
    );

    const [{ backupId } = { backupId: '' }] = await listBackups(box, 'a');
    const output = await wardline(
      box,
      'a',
      'restore',
      backupId,
      '--kit',
      `${folder}/kit`,
      ...passphrase,
      ...PEOPLE,
    );
    assert.match(output, /No recording is destroyed before[^]*Restore: passed/);
    assert.not.match(output, /another cluster CA/);
    assert.equal(await readNames(), ['later', 'li.na']);
    await PanelClient.logIn(box, 'b', panel.totpKey);
  });
});
