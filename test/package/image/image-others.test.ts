/** The root file system, the disk for virtual machines and the offline bundle. */
import { existsSync } from 'node:fs';
import { appendFile, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { basename } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';
import { buildImage, ensureImageRoot } from '#test/support/image/images.js';
import { EMULATED, GUEST, VirtualMachine } from '#test/support/image/virtual-machine.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 1_200_000 };
const WIZARD_PORT = 8442;
const clock = new RealClock();

function shell(script: string, ...args: string[]): Promise<string> {
  return run(['sh', '-ec', script, 'sh', ...args], { clock, deadlineMs: scaledMs(LONG.deadlineMs) });
}

spec('the root file system', (it) => {
  it('contains no password, key or machine ID, and no source of the build machine', LONG, async () => {
    const root = await ensureImageRoot();
    assert.is(await readFile(`${root}/etc/machine-id`, 'utf8'), '');
    assert.not.match(await readFile(`${root}/etc/shadow`, 'utf8'), /^[^:]+:(?![!*]+:)/m);
    const search = 'cd "$1"; shift; grep -rlIE -D skip "$@" || [ $? = 1 ]';
    assert.is(await shell(search, root, 'BEGIN [A-Z ]*PRIVATE KEY', 'etc', 'root', 'var'), '');
    assert.is(
      await shell(search, root, '://|^nameserver', 'etc/apt', 'etc/resolv.conf', 'var/lib/apt', 'var/log'),
      '',
    );
    assert.is(await shell(search, root, 'unsafe-io', 'etc/dpkg'), '');
    assert.not.ok(existsSync(`${root}/var/lib/systemd/random-seed`));
  });

  it(
    'has the firmware of the Intel E810, and the tools for VMware and for a management controller',
    LONG,
    async () => {
      const root = await ensureImageRoot();
      for (const path of ['lib/firmware/intel/ice/ddp/ice.pkg', 'usr/bin/vmtoolsd', 'usr/bin/ipmitool'])
        assert.ok(existsSync(`${root}/${path}`), path);
    },
  );
});

spec('the qcow2 disk', (it) => {
  it('takes its name, address and SSH key from cloud-init, grows, and serves the wizard', LONG, async (t) => {
    const machine = await VirtualMachine.create([WIZARD_PORT]);
    t.defer(() => machine.remove());
    await machine.createDisk('disk', '100G', await buildImage('qcow2', machine.folder));
    const port = { addresses: [`${GUEST.address}/24`], gateway4: GUEST.gateway };
    await machine.createVolume('CIDATA', {
      'meta-data': JSON.stringify({ 'instance-id': 'test', 'local-hostname': 'wardline-vm' }),
      'user-data': `#cloud-config\nssh_authorized_keys: ["${await machine.readSshKey()}"]\n`,
      'network-config': JSON.stringify({ version: 2, ethernets: { [GUEST.ports[0]!]: port } }),
    });
    await machine.powerOn({ disks: ['disk'], usbStick: 'CIDATA' });
    await machine.waitForLogin();
    assert.match(await machine.run('cloud-init status --wait; hostname'), /status: done\nwardline-vm\n/);
    assert.not.match(await machine.run('cat /var/log/cloud-init.log'), /\[WARNING\]/);
    assert.ok(Number.parseInt(await machine.run('df --output=size -BG / | tail -n 1')) > 90);
    assert.match(
      await waitFor('the wizard answers', () => machine.fetchPage(WIZARD_PORT, '/setup'), EMULATED),
      /<html/,
    );
  });
});

spec('the offline bundle', (it, before) => {
  let debian: string;
  let bundle: string;
  const install = () =>
    shell(
      'unshare --net --mount --pid --fork --mount-proc="$1/proc" chroot "$1" env DEBIAN_FRONTEND=noninteractive "$2/install.sh" --yes',
      debian,
      bundle,
    );

  before(LONG, async (t) => {
    const folder = await mkdtemp('/var/tmp/wardline-bundle-');
    t.defer(() => rm(folder, { recursive: true, force: true }));
    const archive = await buildImage('bundle', folder);
    await shell('cd "$1"; sha256sum --check SHA256SUMS', folder);
    debian = `${folder}/debian`;
    bundle = `/root/${basename(archive, '.tar')}`;
    // This is the smallest Debian that has apt, and it lacks the security updates that the bundle has.
    const bootstrap = `mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
      unshare --mount mmdebstrap --mode=root --variant=apt --dpkgopt=force-unsafe-io bookworm "$1" "deb $mirror bookworm main"
      tar -xf "$2" -C "$1/root"`;
    await shell(bootstrap, debian, archive);
  });

  it('is refused if a file is damaged', LONG, async () => {
    const [name] = await readdir(`${debian}${bundle}/packages`);
    const file = `${debian}${bundle}/packages/${name}`;
    const status = await readFile(`${debian}/var/lib/dpkg/status`, 'utf8');
    await appendFile(file, 'x');
    await assertRejects(install(), /The bundle is damaged/);
    assert.is(await readFile(`${debian}/var/lib/dpkg/status`, 'utf8'), status);
    await shell('truncate --size=-1 "$1"', file);
  });

  it(
    'installs Wardline without a network, and lists the packages in its bill of materials',
    LONG,
    async () => {
      await install();
      assert.match(await shell('chroot "$1" wardline --help', debian), /Usage/);
      const version = await shell('dpkg-query --root="$1" -W -f \'${Version}\' rtpengine-daemon', debian);
      const sbom = await readFile(`${debian}${bundle}/sbom.cdx.json`, 'utf8');
      assert.ok(sbom.includes(`pkg:deb/debian/rtpengine-daemon@${encodeURIComponent(version)}`));
    },
  );
});
