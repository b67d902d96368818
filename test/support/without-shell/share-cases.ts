/** An SMB share for the backups, from the panel to its process on each node. */
import { chmod, readdir } from 'node:fs/promises';
import { ROUTER_ADDRESS } from '../containers/container-site.js';
import { SLOW } from '../containers/operator.js';
import { connectToNas, createNas } from '../containers/stand-in-nas.js';
import { assert, assertRejects, type Define } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { AppliancePair } from './appliance-pair.js';

export function shareCases(it: Define, get: () => AppliancePair): void {
  it('tests a share before it is used, and keeps working while the share hangs', async (t) => {
    const { site, a, b, operator, approved } = get();
    const nas = await createNas(site);
    await Promise.all([a, b].map(connectToNas));
    const location = { kind: 'smb', share: `//${ROUTER_ADDRESS}/backup`, username: 'wardline' };
    const save = (password = 'right') => operator.call('PUT /api/backup-target', { ...location, password });
    await assertRejects(approved(save), /no usable answer/);
    site.publish(t, 445);
    await waitFor('the password is refused', () => assertRejects(save('wrong'), /"path":"password"/), SLOW);
    await assertRejects(save(), /cannot write/);
    await chmod(nas, 0o777);
    await save();
    assert.is((await readdir(nas)).length, 1);
    assert.match(await b.run('ps -eo user,args'), /^nobody .*share\.js/m);
    assert.not.match(await b.run('findmnt'), /\/nas/);

    const signal = (name: string) => a.run(`systemctl kill --signal=${name} 'wardline-share-*'`);
    await signal('STOP');
    try {
      await assertRejects(approved(save), /does not respond/);
      // More requests than the panel has I/O threads.
      const list = () => operator.call('GET /api/backup-target/backups');
      for (let count = 0; count < 5; count++) list().catch(() => undefined);
      await operator.call('GET /api/backups');
      assert.equal((await operator.call('GET /api/backup-target')).location, location);
    } finally {
      await signal('KILL');
    }
    const isCopying = async () => {
      await operator.call('GET /api/backup-target/backups');
      const { status } = await operator.call('GET /api/backup-target');
      return status?.failure === null || notYet(status);
    };
    await waitFor('the share is mounted again', isCopying, SLOW);
    await approved(() => operator.call('DELETE /api/backup-target'));
  });
}
