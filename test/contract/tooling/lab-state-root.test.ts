/** @needs root */
import { chmod, chown, mkdir, stat, symlink } from 'node:fs/promises';
import { prepareStateRoot } from '#ops/tooling/lab/box-owner.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const NOBODY = 65_534;
const modeOf = async (path: string): Promise<number> => (await stat(path)).mode & 0o777;

spec('the folder of the lab sites', (it) => {
  it('lets the service users pass, whether it is new or was private', async (t) => {
    const parent = makeFolder(t);
    await mkdir(`${parent}/old`, { mode: 0o700 });
    for (const name of ['new', 'old']) {
      await prepareStateRoot(`${parent}/${name}`);
      assert.is(await modeOf(`${parent}/${name}`), 0o711);
    }
  });

  it('is refused if another user could have prepared it', async (t) => {
    const parent = makeFolder(t);
    for (const name of ['foreign', 'writable', 'target']) await mkdir(`${parent}/${name}`, { mode: 0o700 });
    await chown(`${parent}/foreign`, NOBODY, NOBODY);
    await chmod(`${parent}/writable`, 0o1777);
    await symlink('target', `${parent}/link`);
    await symlink('missing', `${parent}/dangling`);
    for (const name of ['foreign', 'writable', 'link', 'dangling'])
      await assertRejects(prepareStateRoot(`${parent}/${name}`), /only root can change/);
    assert.is(await modeOf(`${parent}/target`), 0o700);
  });
});
