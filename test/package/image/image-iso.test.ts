/** The ISO in QEMU, without a network: from empty disks to the setup wizard, and the failures that the disks survive. */
import { open, stat } from 'node:fs/promises';
import { parseMdstat } from '#ops/hardware/parse-mdstat.js';
import { buildImage } from '#test/support/image/images.js';
import { useNfs, useSamba } from '#test/support/image/share-steps.js';
import { addPair, CHECK_RECORDINGS, growSystem, useDiskMenu } from '#test/support/image/storage-steps.js';
import { TangServer } from '#test/support/image/tang-server.js';
import { EMULATED, GUEST, TANG_SERVER, VirtualMachine } from '#test/support/image/virtual-machine.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 1_200_000 };
const RECOVERY_KEY = 'the recovery key of the test';
const WIZARD_PORT = 8442;
const SERVER = { disks: ['first', 'second'], tpm: 'tpm' };

spec('a machine that is installed from the ISO', (it, before) => {
  let machine: VirtualMachine;
  let iso: string;
  let tang: TangServer;

  const readArrayStates = async () =>
    parseMdstat(await machine.run('cat /proc/mdstat'))
      .map(({ state }) => state)
      .toSorted();

  before(LONG, async (t) => {
    machine = await VirtualMachine.create([WIZARD_PORT]);
    t.defer(() => machine.remove());
    tang = new TangServer(machine.folder);
    iso = await buildImage('iso', machine.folder);
    await machine.createDisk('first', '64G');
    await machine.createDisk('second', '70G');
    for (const name of ['new', 'pair-1', 'pair-2']) await machine.createDisk(name, '80G');
    await machine.createDisk('small', '8G');
    const answers = {
      hostName: 'wardline-a',
      disks: { recoveryKey: RECOVERY_KEY },
      network: { service: { ports: GUEST.ports, address: `${GUEST.address}/24`, gateway: GUEST.gateway } },
      sshKeys: [await machine.readSshKey()],
    };
    await machine.createVolume('WL-ANSWERS', { 'wardline-answers.json': JSON.stringify(answers) });
  });

  it('is installed unattended, on the two disks that are large enough', LONG, async () => {
    assert.ok((await stat(iso)).size <= 800e6);
    await machine.powerOn({ ...SERVER, disks: ['small', ...SERVER.disks], iso, usbStick: 'WL-ANSWERS' });
    const output = await machine.waitForConsole(/Wardline is installed|installation has stopped/);
    assert.match(output, /Erasing: .*serial first[^]*Erasing: .*serial second[^]*Wardline is installed/);
    assert.not.match(output, /serial small/);
    await machine.waitUntilOff();
  });

  it('starts from its encrypted mirror with no input, even if the ISO was left in', LONG, async () => {
    await machine.enlargeDisk('first', '72G');
    await machine.powerOn({
      ...SERVER,
      disks: [...SERVER.disks, 'pair-1', 'pair-2'],
      iso,
      usbStick: 'WL-ANSWERS',
    });
    await machine.waitForLogin();
    const layers = await machine.run('lsblk --inverse --list --noheadings -o TYPE $(findmnt -no SOURCE /)');
    assert.equal(layers.trim().split('\n').toSorted(), ['crypt', 'disk', 'disk', 'part', 'part', 'raid1']);
    assert.equal(await readArrayStates(), ['good', 'good']);
    assert.is(await machine.run('cat /sys/class/watchdog/watchdog0/state'), 'active\n');
    assert.match(await machine.run('hostname; cat /etc/machine-id'), /^wardline-a\n[\da-f]{32}\n$/);
    assert.match(await machine.run('journalctl --dmesg --grep "Secure boot"'), /Secure boot enabled/);
    assert.is(
      await machine.run('systemctl is-system-running --wait >/dev/null; systemctl --failed --no-legend'),
      '',
    );
  });

  it('shows its address on the console, and serves the wizard', LONG, async () => {
    await machine.waitForConsole(new RegExp(`Setup +https://${GUEST.address}:${WIZARD_PORT}/`));
    assert.match(
      await waitFor('the wizard answers', () => machine.fetchPage(WIZARD_PORT, '/setup'), EMULATED),
      /<html/,
    );
  });

  it('takes a first console password, and later the recovery key but no other text', LONG, async () => {
    await machine.answer(/Press Enter to log in/, '');
    await machine.answer(/New console password/, 'a console password');
    await machine.answer(/Repeat it/, 'a console password');
    await machine.answer(/the setup code [^]*Number/, '0');
    for (const [text, outcome] of [
      [`not ${RECOVERY_KEY}`, /Login incorrect/],
      [RECOVERY_KEY, /Number/],
    ] as const) {
      await machine.answer(/Press Enter to log in/, '');
      await machine.answer(/recovery key: /, text);
      assert.match(await machine.waitForConsole(/Login incorrect|Number/), outcome);
    }
  });

  it('saves a support bundle on a USB stick', LONG, async () => {
    await machine.answer(/Number/, '2');
    await machine.answer(/Insert a USB stick/, '');
    await machine.answer(/Save it on .*WL-ANSWERS/, 'yes');
    await machine.answer(/You can remove the stick[^]*Press Enter/, '');
    await machine.answer(/Number/, '0');
    await machine.run('mount -r -L WL-ANSWERS /mnt && gzip --test /mnt/wardline-support-* && umount /mnt');
  });

  it(
    'will come back by itself, until a boot loader is damaged, which the console repairs',
    LONG,
    async () => {
      assert.match(await machine.run('wardline start-check'), /itself\? Yes[^]*TPM unlocks[^]*\(vda, vdb\)/);
      await machine.run('mount /dev/vdb1 /mnt && echo damage >/mnt/EFI/BOOT/grubx64.efi && umount /mnt');
      assert.match(await machine.run('wardline start-check'), /loader is damaged.*\(vdb\)/);
      await machine.answer(/loader is damaged[^]*Press Enter to log in/, '');
      await machine.answer(/recovery key: /, 'a console password');
      for (const entry of [/(\d+) +Disks[^]*Number/, /(\d+) +Repair a boot loader[^]*Number/])
        await machine.answer(entry, entry.exec(await machine.waitForConsole(entry))![1]!);
      await machine.answer(/of vdb with that of vda/, 'yes');
      await machine.answer(/itself\? Yes[^]*Press Enter/, '');
      await machine.answer(/Back[^]*Number/, '0');
      await machine.answer(/Log out[^]*Number/, '0');
    },
  );

  it('shows a failed member of the mirror', LONG, async () => {
    await machine.run('mdadm /dev/md/boot --fail /dev/vda2');
    assert.equal(await readArrayStates(), ['degraded', 'good']);
    await machine.waitForConsole(/The disk mirror is incomplete/);
  });

  it('stays reachable on its bond, and undoes a wrong network change', LONG, async () => {
    await machine.run('ip link set $(cat /sys/class/net/*/bonding/active_slave) down');
    assert.match(await machine.run('cat /proc/net/bonding/*'), /MII Status: down/);
    const service = { ports: GUEST.ports, vlan: 99, address: '10.9.9.9/24', gateway: '10.9.9.1' };
    const change =
      'cat >/run/wrong.json; systemd-run --on-active=2 wardline network change /run/wrong.json --seconds 20';
    await machine.run(change, JSON.stringify({ service }));
    const undone = 'wardline network show | grep \'"undone"\'';
    await waitFor('the change is undone', () => machine.run(undone), { ...EMULATED, intervalMs: 30_000 });
    assert.match(await machine.run('journalctl --unit systemd-networkd'), /99: netdev ready/);
    assert.not.match(await machine.run('ip address'), /10\.9\.9\.9/);
  });

  it('uses a Samba share, and starts services while that hangs', LONG, () => useSamba(machine));

  it('uses NFS exports of versions 3 and 4', LONG, (t) => useNfs(t, machine));

  it('grows onto larger disks, with its data intact', LONG, () => growSystem(machine, RECOVERY_KEY));

  it('moves its recordings to a further pair, once both disks are named', LONG, () => addPair(machine));

  it('starts with its first disk removed, and its network cards in other slots', LONG, async () => {
    await machine.run('sync');
    await machine.powerOn({ ...SERVER, disks: ['second', 'pair-2'], cardSlots: [20, 2] });
    await machine.waitForLogin();
    assert.match(
      await machine.run('realpath /sys/class/net/enp0s[23]'),
      /:14\.0\/.*enp0s2\n.*:02\.0\/.*enp0s3\n/,
    );
    await waitFor(
      'one disk of the pair has the recordings',
      () => machine.run(`${CHECK_RECORDINGS} && echo intact`),
      { ...EMULATED, intervalMs: 10_000 },
    );
    assert.equal(await readArrayStates(), ['degraded', 'degraded', 'degraded']);
    assert.match(await machine.run('findmnt /boot'), /ext4/);
    // The chip has counted the power cut, and would lock itself at the third.
    assert.match(await machine.run('tpm2_getcap properties-variable'), /LOCKOUT_COUNTER: 0x0\n/);
  });

  it('starts with the recovery key after the mainboard was replaced', LONG, async () => {
    await machine.powerOn({ disks: ['second', 'small', 'new'], tpm: 'another-tpm' });
    await machine.answer(/Please enter passphrase/, RECOVERY_KEY);
    await machine.waitForLogin();
    await machine.waitForConsole(/The TPM does not unlock/);
  });

  it('is repaired with a new disk and the new TPM, and then starts with no input', LONG, async () => {
    await assertRejects(machine.run('PASSWORD=wrong wardline-enrol-tpm'), /not the recovery key/);
    assert.match(await machine.run('systemd-cryptenroll /dev/md/system'), /tpm2/);
    await machine.run(`PASSWORD='${RECOVERY_KEY}' wardline-enrol-tpm`);
    assert.match(await machine.run('wardline start-check'), /The TPM unlocks/);
    assert.match(await useDiskMenu(machine, 'Add a disk', [/new disk/, 'vda']), /is in the system mirror/);
    assert.match(
      await useDiskMenu(machine, 'Add a disk', [/new disk/, 'vdc'], [/serial number/, 'new']),
      /being synchronised/,
    );
    // Copying the whole system array would take too long, so only /boot and the boot loader are tried.
    await machine.run('echo frozen >/sys/block/$(basename $(realpath /dev/md/system))/md/sync_action');
    await machine.run('mdadm --wait /dev/md/boot; sync');
    assert.match(await machine.run('mdadm --detail /dev/md/system'), /spare.*vdc3/);
    await machine.powerOn({ disks: ['new', 'second'], tpm: 'another-tpm' });
    await machine.waitForLogin();
    assert.match(await machine.run('mdadm --detail /dev/md/boot'), /active sync.*vda2/);
  });

  it('takes a Tang server at the console, after which the TPM alone opens nothing', LONG, async () => {
    await machine.run('echo frozen >/sys/block/$(basename $(realpath /dev/md/system))/md/sync_action');
    const enrol = (...answers: (readonly [RegExp, string])[]) =>
      useDiskMenu(
        machine,
        'Unlock with TPM and Tang',
        [/IP:PORT/, TANG_SERVER],
        [/Second server/, ''],
        ...answers,
      );
    const compare = [new RegExp(`${tang.thumbprint}[^]*Continue`), 'yes'] as const;
    const tryTpm = () => machine.run('cryptsetup open --test-passphrase --token-only /dev/md/system');
    tang.stop();
    assert.match(await enrol(), /No Tang server answers/);
    tang.resume();
    assert.match(await enrol(compare, [/Recovery key of/, 'wrong']), /not the recovery key/);
    await tryTpm();
    assert.match(await enrol(compare, [/Recovery key of/, RECOVERY_KEY]), /The TPM and Tang unlock/);
    await assertRejects(machine.run(`PASSWORD='${RECOVERY_KEY}' wardline-enrol-tpm`), /uses Tang/);
    await assertRejects(tryTpm(), /token-only/);
    await machine.run('sync');
  });

  it('stays closed without Tang, and opens unattended when Tang returns', LONG, async () => {
    await machine.powerOff();
    tang.stop();
    await machine.powerOn({ disks: ['second'], tpm: 'another-tpm', cardSlots: [20, 21] });
    await machine.waitForConsole(/Waiting for a Tang server/);
    // These take longer than dracut and systemd wait for a missing disk.
    await waitFor('the machine has tried 32 times', () => tang.countRefusals() >= 32, EMULATED);
    assert.not.match(await machine.waitForConsole(/Please enter passphrase/), /Press Enter to log in/);
    tang.resume();
    await machine.waitForLogin();
    assert.not.match(await machine.run('sync; ip link'), /tangbond/);
  });

  it('stays closed with Tang but without its TPM', LONG, async () => {
    await machine.powerOn({ disks: ['second'], tpm: 'tpm' });
    assert.match(
      await machine.waitForConsole(/Type the recovery key|Enter to log in/),
      /Type the recovery key/,
    );
  });

  it('starts with the recovery key while Tang is dead, and can stop using it', LONG, async () => {
    tang.stop();
    await machine.powerOn({ disks: ['second'], tpm: 'another-tpm' });
    await machine.waitForConsole(/Waiting for a Tang server/);
    await machine.answer(/Please enter passphrase/, RECOVERY_KEY);
    await machine.waitForLogin();
    assert.match(await machine.run('wardline start-check'), /Tang server does not release/);
    assert.match(
      await useDiskMenu(machine, 'Stop using Tang', [/Continue/, 'yes'], [/Recovery key of/, RECOVERY_KEY]),
      /The TPM unlocks/,
    );
    assert.not.match(await machine.run('cryptsetup luksDump /dev/md/system'), /wardline-/);
  });

  it('refuses a damaged ISO before it writes to a disk', LONG, async () => {
    await machine.createDisk('first', '64G');
    const { size } = await stat(`${machine.folder}/first`);
    const file = await open(iso, 'r+');
    await file.write('damage', Math.floor((await file.stat()).size / 2));
    await file.close();
    await machine.powerOn({ ...SERVER, disks: ['first'], iso, usbStick: 'WL-ANSWERS' });
    assert.match(await machine.waitForConsole(/medium is damaged|Erasing/), /medium is damaged/);
    assert.is((await stat(`${machine.folder}/first`)).size, size);
  });
});
