/** The decisions behind the console's Disks menu. The ISO's test runs its commands on a real kernel. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { listDiskEntries } from '#ops/console/disk-menu.js';
import { copyFolder } from '#ops/disks/copy-folder.js';
import type { DiskMachine } from '#ops/disks/machine.js';
import { hasSwitched, MOVE_FILES, switchToPair } from '#ops/disks/recordings-pair.js';
import { parseMdstat } from '#ops/hardware/parse-mdstat.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const BLANK = {
  ro: false,
  model: null,
  pttype: null,
  fstype: null,
  label: null,
  partlabel: null,
  mountpoint: null,
};
const volume = (name: string, type: string, gb: number, more: object = {}) => ({
  ...BLANK,
  name,
  kname: name,
  serial: `SN-${name}`,
  type,
  size: gb * 1e9,
  ...more,
});
const PAIR = 'Add a pair for the recordings';
const NAMED = ['sdc', 'SN-sdc', 'sdd', 'sn-sdd'];
const DEGRADED = 'sda3[0] sdb3[1](F)\n [U_]';

function open(members = 'sda3[0] sdb3[1]\n [UU]') {
  const array = volume('md1', 'raid1', 100, {
    children: [volume('system', 'crypt', 100, { mountpoint: '/' })],
  });
  const member = (name: string, gb: number) =>
    volume(name, 'disk', gb, { children: [volume(`${name}3`, 'part', 100, { children: [array] })] });
  const blockdevices = [
    member('sda', 201),
    member('sdb', 300),
    volume('sdc', 'disk', 500),
    volume('sdd', 'disk', 500),
    volume('sde', 'disk', 500, { mountpoint: '/srv' }),
    volume('sdf', 'disk', 80),
  ];
  const files = new Map([['/etc/fstab', 'UUID=1 / ext4\n']]);
  const changes: string[] = [];
  const machine: DiskMachine = {
    async run(command, input = '') {
      const [program] = command;
      if (program === 'lsblk') return JSON.stringify({ blockdevices });
      if (program === 'mountpoint') throw new Error('not mounted');
      if (program === 'blockdev') return '200000000000';
      if (program !== 'udevadm') changes.push(`${command.join(' ')} ${input}`.trim());
      return '';
    },
    findArray: async (name) =>
      name === 'system' ? parseMdstat(`md1 : active raid1 ${members}`)[0] : undefined,
    findText: async (path) => (path.startsWith('/sys/') ? '0' : files.get(path)),
    write: async (path, content) => void files.set(path, content),
    remove: async (path) => void files.delete(path),
  };
  const choose = async (title: string, answers: readonly string[], onNamed = (): unknown => undefined) => {
    const left = [...answers];
    const entry = listDiskEntries({
      machine,
      terminal: {
        print: () => undefined,
        ask: async (prompt) => left.shift() ?? Promise.reject(new Error(prompt)),
      },
      account: { isRecoveryKey: async (key) => key === 'the key', record: async () => void onNamed() },
    }).find((one) => one.title === title)!;
    if ('run' in entry) await entry.run();
  };
  const listWiped = () =>
    changes.filter((line) => line.startsWith('wipefs')).map((line) => line.split('/').at(-1));
  return { machine, blockdevices, files, changes, choose, listWiped };
}

spec("an appliance's disks", (it) => {
  it('are erased only if they are free, and each was named by its serial number', async () => {
    const { choose, changes, listWiped } = open();
    for (const [answers, problem] of [
      [['sdb'], /in the system mirror/],
      [['sde'], /in use/],
      [['sdf'], /smaller than/],
      [[''], /no disk/],
      [['sdc', 'yes'], /not its serial/],
      [['sdc', 'SN-sdc', 'sdc'], /named twice/],
      [['sdc', 'SN-sdc', 'sdd', 'SN-sdc'], /not its serial/],
    ] as const)
      await assertRejects(choose(PAIR, answers), problem);
    assert.equal(changes, []);
    await choose(PAIR, NAMED);
    assert.equal(listWiped(), ['sdc', 'sdd']);
  });

  it('are not erased if one was swapped during the questions', async () => {
    const { choose, changes, blockdevices } = open();
    await assertRejects(
      choose(PAIR, NAMED, () => (blockdevices[3]!.serial = 'another')),
      /have changed/,
    );
    assert.equal(changes, []);
  });

  it('take a failed member back, and leave the running array alone', async () => {
    const { choose, changes, listWiped } = open(DEGRADED);
    await assertRejects(choose('Add a disk to the mirror', ['sdf']), /smaller than 101 GB/);
    await choose('Add a disk to the mirror', ['sdb', 'SN-sdb']);
    assert.equal(listWiped(), ['sdb3', 'sdb']);
    assert.not.match(changes.join(), /--stop|cryptsetup/);
  });

  it('grow to the smaller disk, and only as a complete mirror', async () => {
    await assertRejects(open(DEGRADED).choose('Use larger disks', ['yes']), /must be complete/);
    const { choose, changes } = open();
    await choose('Use larger disks', ['yes', 'wrong', 'the key']);
    assert.match(changes.join(), /sda ,190734MiB.*sdb ,190734MiB.*--size=max.*system the key,resize2fs/);
  });

  it('get the recordings only with a complete copy, and the recorder starts again either way', async () => {
    const { machine, files, changes } = open();
    files.set('/etc/systemd/system/wardline-recorder.service', '');
    await assertRejects(
      switchToPair(machine, () => Promise.reject(new Error('EIO'))),
      /EIO/,
    );
    assert.equal([files.get('/etc/fstab'), files.has(MOVE_FILES.pause)], ['UUID=1 / ext4\n', false]);
    assert.match(changes.at(-1)!, /start .*recorder/);
    await switchToPair(machine, async () => {
      assert.match(changes.at(-1)!, /stop .*recorder/);
      assert.is(await hasSwitched(machine), false);
    });
    assert.is(await hasSwitched(machine), true);
  });
});

spec('the copy of the recordings', (it) => {
  it('follows erasures and changes, also one that keeps the size and time of a fresh file', (t) => {
    const [from, to] = [makeFolder(t), makeFolder(t)];
    const write = (name: string, content: string, seconds: number): void => {
      writeFileSync(`${from}/day/${name}`, content);
      utimesSync(`${from}/day/${name}`, seconds, seconds);
    };
    mkdirSync(`${from}/day`);
    for (const name of ['erased', 'kept', 'repaired']) write(name, 'old', 100);
    write('fresh', 'old', 300);
    copyFolder(from, to, 200_000);
    const { ctimeMs } = statSync(`${to}/day/kept`);
    rmSync(`${from}/day/erased`);
    for (const name of ['fresh', 'repaired']) write(name, 'new', 300);
    copyFolder(from, to, Infinity);
    assert.equal(
      readdirSync(`${to}/day`).map((name) => `${name} ${readFileSync(`${to}/day/${name}`, 'utf8')}`),
      ['fresh new', 'kept old', 'repaired new'],
    );
    assert.is(statSync(`${to}/day/kept`).ctimeMs, ctimeMs);
  });
});
