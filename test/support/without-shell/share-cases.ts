/**
 * A backup share, from the panel to its process on each node. A container shares a kernel that may lack SMB and NFS, so
 * a library turns that one system call into a bind mount. The ISO's test mounts a real Samba server.
 */
import { execFileSync } from 'node:child_process';
import { chmod, mkdir, readdir } from 'node:fs/promises';
import { ROUTER_ADDRESS } from '../containers/container-site.js';
import { SLOW } from '../containers/operator.js';
import { assert, assertRejects, type TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { AppliancePair } from './appliance-pair.js';

const MOUNT = `#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>
int mount(const char *source, const char *target, const char *type, unsigned long flags, const char *options) {
  const unsigned long BIND = 4096, REMOUNT = 32;
  if (!strstr(options, "password=right")) return errno = EACCES, -1;
  if (syscall(SYS_mount, "/mnt/nas", target, NULL, BIND, NULL)) return -1;
  return syscall(SYS_mount, NULL, target, NULL, BIND | REMOUNT | flags, NULL);
}`;
const DROP_INS = '/run/systemd/system/wardline-share-.service.d';

export function shareCases(
  it: (title: string, test: (t: TestContext) => Promise<void>) => void,
  get: () => AppliancePair,
): void {
  it('tests a share before it is used, and keeps working while the share hangs', async (t) => {
    const { site, a, b, operator, approved } = get();
    const nas = `${site.folder}/shared/nas`;
    await mkdir(nas, { mode: 0o755 });
    execFileSync('cc', ['-shared', '-fPIC', '-o', `${site.folder}/shared/mount.so`, '-xc', '-'], {
      input: MOUNT,
    });
    for (const machine of [a, b])
      await machine.run(
        `mkdir -p ${DROP_INS} && cat >${DROP_INS}/test.conf && systemctl daemon-reload`,
        '[Service]\nEnvironment=LD_PRELOAD=/mnt/mount.so\n',
      );
    const location = { kind: 'smb', share: `//${ROUTER_ADDRESS}/backup`, username: 'wardline' };
    const save = (password = 'right') => operator.call('PUT /api/backup-target', { ...location, password });
    await assertRejects(save(), /no usable answer/);
    site.publish(t, 445);
    await waitFor('the password is refused', () => assertRejects(save('wrong'), /"path":"password"/), SLOW);
    await assertRejects(save(), /cannot write/);
    await chmod(nas, 0o777);
    await approved(save);
    assert.is((await readdir(nas)).length, 1);
    assert.match(await b.run('ps -eo user,args'), /^nobody .*share\.js/m);
    assert.not.match(await b.run('findmnt'), /\/nas/);

    const signal = (name: string) => a.run(`systemctl kill --signal=${name} 'wardline-share-*'`);
    await signal('STOP');
    try {
      // More requests than the panel has I/O threads.
      await Promise.all(Array.from({ length: 5 }, () => assertRejects(save(), /does not respond/)));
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
