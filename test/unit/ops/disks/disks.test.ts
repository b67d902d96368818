/** The decisions behind the console's Disks menu. The ISO's test runs its commands on a real kernel. */
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { listDiskEntries } from '#ops/console/disk-menu.js';
import { copyFolder } from '#ops/disks/copy-folder.js';
import type { DiskMachine } from '#ops/disks/machine.js';
import {
  createPair,
  hasSwitched,
  MOVE_FILES,
  moveRecordings,
  switchToPair,
} from '#ops/disks/recordings-pair.js';
import { parseMdstat } from '#ops/hardware/parse-mdstat.js';
import { cases } from '#test/support/cases.js';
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

interface Faults {
  readonly isMounted?: true;
  /** Selects the commands that fail. */
  readonly failing?: RegExp;
  readonly largeSectors?: string;
}

function open(members = 'sda3[0] sdb3[1]\n [UU]', faults: Faults = {}) {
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
    volume('sdg', 'disk', 500, { children: [volume('sdg1', 'part', 9, { mountpoint: '/media' })] }),
    volume('sdh', 'disk', 500, { serial: null }),
    volume('sdi', 'disk', 100),
    volume('sdj', 'disk', 0, { size: 100e9 + 2 ** 20 }),
    volume('sdk', 'disk', 500, {
      children: [volume('md9', 'raid1', 9, { children: [volume('old', 'crypt', 9)] })],
    }),
  ];
  const files = new Map([['/etc/fstab', 'UUID=1 / ext4\n']]);
  const changes: string[] = [];
  const machine: DiskMachine = {
    async run(command, input = '') {
      const [program] = command;
      if (program === 'lsblk') return JSON.stringify({ blockdevices });
      if (program === 'mountpoint') return faults.isMounted ? '' : Promise.reject(new Error('not mounted'));
      if (faults.failing?.test(command.join(' ')) === true) throw new Error('EIO');
      if (command[1] === '--getss') return command[2] === faults.largeSectors ? '4096' : '512';
      if (program === 'blockdev') return '200000000000';
      if (program === 'systemd-escape') return 'recordings.mount\n';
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
    mkdirSync(`${to}/erased-day/call`, { recursive: true });
    copyFolder(from, to, 200_000);
    assert.equal(readdirSync(to), ['day']);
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

const ADD = 'Add a disk to the mirror';
const SWITCH = 'Switch to the new pair';
const KEY_FILE = '/etc/cryptsetup-keys.d/recordings.key';

interface Given extends Faults {
  readonly members?: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly isSwitched?: true;
}

async function prepare({ members, files = {}, isSwitched, ...faults }: Given) {
  const scene = open(members, faults);
  if (isSwitched) {
    const earlier = open();
    await switchToPair(earlier.machine, async () => undefined);
    scene.files.set('/etc/fstab', earlier.files.get('/etc/fstab')!);
  }
  for (const [path, text] of Object.entries(files)) scene.files.set(path, text);
  return scene;
}

const problemOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'done',
    (error: unknown) => (error as Error).message.replace(/^\w+ \(.*?\) | Nothing was \w+\.$/g, ''),
  );
const COPYING = { [MOVE_FILES.state]: '{}' };
const COPIED = { [MOVE_FILES.state]: '{"passMs":5}' };

cases(
  'the disks that an entry erases',
  async ({
    title = PAIR,
    answers,
    swapped,
    ...given
  }: Given & { title?: string; answers: readonly string[]; swapped?: number }) => {
    const { choose, changes, blockdevices } = await prepare(given);
    const problem = await problemOf(
      choose(title, answers, () => swapped && (blockdevices[swapped]!.serial = 'another')),
    );
    const erased = changes.filter((line) =>
      /^(?:wipefs|sfdisk --lock|mdadm .*--(?:stop|fail|add)|cryptsetup close)/.test(line),
    );
    return [
      problem,
      ...erased.map((line) => line.replaceAll(/\/dev\/|\s*label:[^]*| --(?:all|lock|wipe\S+)/g, '')),
    ].join(', ');
  },
  [
    [
      'are the two that were named',
      { answers: NAMED },
      'done, wipefs sdc, sfdisk sdc, wipefs sdd, sfdisk sdd',
    ],
    ['have no mounted partition', { answers: ['sdg'] }, 'is in use.'],
    ['need ERASE and the name without a serial number', { answers: ['sdh', ''] }, 'That is not ERASE sdh.'],
    [
      'may be as small as the system mirror',
      { answers: ['sdh', ' erase sdh ', 'sdi', 'SN-sdi'] },
      'done, wipefs sdh, sfdisk sdh, wipefs sdi, sfdisk sdi',
    ],
    [
      'lose an array that udev has assembled',
      { answers: ['sdk', 'SN-sdk', 'sdd', 'SN-sdd'] },
      'done, cryptsetup close old, mdadm --stop md9, wipefs sdk, sfdisk sdk, wipefs sdd, sfdisk sdd',
    ],
    [
      'are none while the recordings have their own disks',
      { answers: NAMED, isMounted: true },
      'The recordings already have their own disks. Replace those with larger ones.',
    ],
    [
      'are none unless a pair that is being filled is given up',
      { answers: ['no', ...NAMED], files: COPYING },
      'Cancelled.',
    ],
    [
      'are none unless a missing pair is given up',
      { answers: ['not yet', ...NAMED], isSwitched: true },
      'Cancelled.',
    ],
    [
      'replace that pair on request',
      { answers: [' Yes', ...NAMED], isSwitched: true },
      'done, wipefs sdc, sfdisk sdc, wipefs sdd, sfdisk sdd',
    ],
    ['are none for a complete mirror', { title: ADD, answers: NAMED }, 'Every mirror has two working disks.'],
    [
      'do not include the last working member',
      { title: ADD, members: DEGRADED, answers: ['sda'] },
      'is in the system mirror.',
    ],
    [
      'have room for the partition table',
      { title: ADD, members: DEGRADED, answers: ['sdi'] },
      'is smaller than 101 GB.',
    ],
    [
      'need no more than that',
      { title: ADD, members: DEGRADED, answers: ['sdj', 'SN-sdj'] },
      'done, wipefs sdj, sfdisk sdj, mdadm md/boot --add sdj2, mdadm md/system --add sdj3',
    ],
    [
      "have the mirror's sector size",
      { title: ADD, members: DEGRADED, answers: ['sdc'], largeSectors: '/dev/sdc' },
      'has another sector size than sda.',
    ],
    [
      'were not swapped during the question',
      { title: ADD, members: DEGRADED, answers: NAMED, swapped: 2 },
      'The disks have changed.',
    ],
    [
      'leave the array first if they have failed in it',
      { title: ADD, members: DEGRADED, answers: ['sdb', 'SN-sdb'] },
      'done, mdadm md1 --fail sdb3 --remove sdb3, wipefs sdb3, wipefs sdb, sfdisk sdb, mdadm md/boot --add sdb2, mdadm md/system --add sdb3',
    ],
  ],
);

cases(
  'the direction of the copies to a new member',
  async (program: string) => {
    const { choose, changes } = open(DEGRADED);
    await choose(ADD, NAMED);
    return changes.find((line) => line.startsWith(program));
  },
  [
    ['is from the working disk for the partition table', 'sfdisk', 'sfdisk --dump /dev/sda'],
    ['is from the working disk for the loader', 'dd', 'dd if=/dev/sda1 of=/dev/sdc1 bs=1M conv=fsync'],
  ],
);

cases(
  'a new pair (key, switched, fstab)',
  async (given: Given) => {
    const { machine, files } = await prepare(given);
    const problem = await problemOf(createPair(machine, []));
    return [
      problem,
      files.get(KEY_FILE)?.replace(/^[\da-f]{64}$/, 'new'),
      await hasSwitched(machine),
      files.get('/etc/fstab')?.split('\n')[0],
    ];
  },
  [
    ['gets a key', {}, ['done', 'new', false, 'UUID=1 / ext4']],
    [
      "keeps an earlier pair's key",
      { files: { [KEY_FILE]: 'earlier' } },
      ['done', 'earlier', false, 'UUID=1 / ext4'],
    ],
    [
      'is not taken for the one that has the recordings',
      { isSwitched: true },
      ['done', 'new', false, 'UUID=1 / ext4'],
    ],
    [
      'does not replace a mounted one',
      { isSwitched: true, isMounted: true },
      ['The recordings already have their own disks.', undefined, true, 'UUID=1 / ext4'],
    ],
  ],
);

cases(
  'the consent to the switch',
  async ({ answer = 'yes', ...given }: Given & { answer?: string }) => {
    const { choose, files } = await prepare(given);
    await problemOf(choose(SWITCH, [answer]));
    return files.has(MOVE_FILES.consent);
  },
  [
    ['is given after the copy', { files: COPIED }, true],
    ['needs a yes', { files: COPIED, answer: 'no' }, false],
    ['is not given during the copy', { files: COPYING }, false],
    ['is not given without a pair', {}, false],
    ['is not given twice', { files: COPIED, isSwitched: true }, false],
  ],
);

cases(
  'the old recordings',
  async ({ isHidden, ...given }: Given & { isHidden?: true }) => {
    const { machine, changes, files } = await prepare({
      ...given,
      files: { [MOVE_FILES.consent]: '', [MOVE_FILES.folder]: '' },
    });
    const finishCopy = async () => {
      await machine.run(['copy', files.has(MOVE_FILES.consent) ? 'on an old consent' : 'all']);
    };
    const problem = await problemOf(
      moveRecordings(machine, {
        copyAndSwitch: () => switchToPair(machine, finishCopy),
        isOldFolderVisible: () => isHidden === undefined,
        deleteOld: () => void changes.push('delete'),
      }),
    );
    const steps = changes.flatMap((line) => /^(?:copy.*|umount|delete)|mount$/.exec(line) ?? []);
    return [
      problem.replace(/ at .*/, ''),
      steps.join(', '),
      await hasSwitched(machine),
      files.has(MOVE_FILES.folder) ? 'unfinished' : 'finished',
    ];
  },
  [
    ['are deleted after the copy and the switch', {}, ['done', 'copy all, mount, delete', true, 'finished']],
    ['stay if the copy fails', { failing: /^copy/ }, ['EIO', '', false, 'unfinished']],
    [
      'stay valid if the pair cannot be mounted',
      { failing: /mount$/ },
      ['EIO', 'copy all', false, 'unfinished'],
    ],
    [
      'are never copied over the pair after a restart',
      { isSwitched: true, isMounted: true },
      ['done', 'umount, mount, delete', true, 'finished'],
    ],
    [
      'stay if the pair is missing after a restart',
      { isSwitched: true, failing: /mount$/ },
      ['EIO', '', true, 'unfinished'],
    ],
    [
      'are not looked for on another volume',
      { isMounted: true },
      ['another volume is mounted', '', false, 'unfinished'],
    ],
    [
      'are not looked for on the pair',
      { isHidden: true },
      ['the old folder is hidden', 'copy all, mount', true, 'unfinished'],
    ],
  ],
);

cases(
  'a later pass of the copy',
  (
    {
      content = 'new',
      seconds = 100,
      isLink,
      settledMs = Infinity,
    }: { content?: string; seconds?: number; isLink?: true; settledMs?: number },
    t,
  ) => {
    const [from, to] = [makeFolder(t), makeFolder(t)];
    const write = (text: string, time: number): void => {
      writeFileSync(`${from}/part`, text);
      utimesSync(`${from}/part`, time, time);
    };
    write('old', 100);
    copyFolder(from, to, settledMs);
    write(content, seconds);
    if (isLink) symlinkSync('/etc/passwd', `${from}/link`);
    const pass = async () => copyFolder(from, to, settledMs);
    return pass().then(
      () => readFileSync(`${to}/part`, 'utf8'),
      (error: unknown) => (error as Error).message.replace(from, ''),
    );
  },
  [
    ['skips a settled file of the same size and time', { settledMs: 100_001 }, 'old'],
    ['copies a file that had not settled', { settledMs: 100_000 }, 'new'],
    ['copies a file of another size', { content: 'longer' }, 'longer'],
    ['copies a file of a later time', { seconds: 100.002 }, 'new'],
    ['copies a file of an earlier time', { seconds: 99 }, 'new'],
    ['fails on a link', { isLink: true }, '/link is neither a file nor a folder'],
    [
      'fails on it also while the recorder runs',
      { isLink: true, settledMs: 0 },
      '/link is neither a file nor a folder',
    ],
  ],
);
