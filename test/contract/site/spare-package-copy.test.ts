/** The package's preinst under the real dpkg, which installs into a temporary folder. */
import { generateKeyPairSync } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { RealClock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { signPackage } from '#ops/release/signature.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const CONTROL = 'Package: wardline\nVersion: 9.0\nArchitecture: all\nMaintainer: test\nDescription: test\n';
const DPKG = 'dpkg --root="$PWD/root" --log=/dev/null --force-not-root,script-chrootless,bad-path';

spec('the copy of the signed package', { deadlineMs: 60_000 }, (it) => {
  for (const [way, args] of [
    ['by hand', '--install "the release.deb"'],
    ['by apt', '--unpack "$PWD/the release.deb"'],
    ['by apt with its dependencies', '--unpack --recursive "$PWD/links"'],
  ] as const)
    it(`is kept when it is installed ${way}`, async (t) => {
      const folder = await mkdtemp(`${tmpdir()}/wardline-dpkg-`);
      t.defer(() => rm(folder, { recursive: true }));
      const run = (script: string) =>
        runCommand(['sh', '-c', `cd "$0" && ${script}`, folder], {
          clock: new RealClock(),
          deadlineMs: 60_000,
        });
      for (const name of ['source/DEBIAN', 'root/var/lib/dpkg', 'links'])
        await mkdir(`${folder}/${name}`, { recursive: true });
      await writeFile(`${folder}/source/DEBIAN/control`, CONTROL);
      await writeFile(
        `${folder}/source/DEBIAN/preinst`,
        await readFile(`${projectRoot}/ops/tooling/package/debian/preinst`),
        { mode: 0o755 },
      );
      const file = `${folder}/the release.deb`;
      await run('dpkg-deb --build source "the release.deb"');
      await signPackage(file, '9.0', generateKeyPairSync('ed25519').privateKey);
      await symlink(file, `${folder}/links/12-the release.deb`);

      await run(`${DPKG} ${args}`);
      assert.equal(await readFile(`${folder}/root/opt/wardline-releases/9.0.deb`), await readFile(file));
    });
});
