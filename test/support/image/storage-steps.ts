/** The steps of the ISO's test that enlarge its storage, and that mount a real Samba server with its kernel. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { remoteFiles } from '#ops/backup/target/folder-files.js';
import { FolderTarget } from '#ops/backup/target/folder-target.js';
import { RECORDINGS } from '#ops/disks/recordings-pair.js';
import { planShareUnit } from '#ops/host/shares.js';
import { assert, assertRejects } from '../spec.js';
import { waitFor } from '../wait.js';
import { EMULATED, FILE_SERVER, type VirtualMachine } from './virtual-machine.js';

export const CHECK_RECORDINGS = 'sha256sum --check --quiet /srv/recordings.sha256';
const PASSWORD = 'a,b "c" 密码';
const SELDOM = { ...EMULATED, intervalMs: 10_000 };
const RELAY = `import socket, sys
s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); s.sendall(sys.stdin.buffer.read())
sys.stdout.buffer.write(s.makefile("rb").readline())`;

/** Logs in at the console, answers an entry under Disks, and logs out. Returns what it showed after the last answer. */
export async function useDiskMenu(
  machine: VirtualMachine,
  title: string,
  ...answers: readonly (readonly [RegExp, string])[]
): Promise<string> {
  await machine.answer(/Press Enter to log in/, '');
  await machine.answer(/recovery key: /, 'a console password');
  for (const name of ['Disks', title]) {
    const entry = new RegExp(`(\\d+) +${name}[^]*Number`);
    await machine.answer(entry, entry.exec(await machine.waitForConsole(entry))![1]!);
  }
  for (const [prompt, line] of answers) {
    assert.match(await machine.waitForConsole(new RegExp(`${prompt.source}|Enter to continue`)), prompt);
    machine.type(`${line}\r`);
  }
  const shown = await machine.waitForConsole(/Press Enter to continue/);
  machine.type('\r');
  await machine.answer(/Back[^]*Number/, '0');
  await machine.answer(/Log out[^]*Number/, '0');
  return shown;
}

export async function growSystem(machine: VirtualMachine, recoveryKey: string): Promise<void> {
  await machine.run(`set -e; mkdir -p ${RECORDINGS}/calls/2027; cd ${RECORDINGS}/calls/2027
    for name in kept growing erased; do head -c 3M /dev/urandom >$name.rec; done
    chown -R 700:700 ${RECORDINGS}; sha256sum $PWD/* >/srv/recordings.sha256`);
  const readGiB = async () => Number.parseInt(await machine.run('df --output=size -BG / | tail -n 1'));
  const before = await readGiB();
  const shown = await useDiskMenu(
    machine,
    'Use larger disks',
    [/can grow to[^]*Continue/, 'yes'],
    [/Recovery key of/, recoveryKey],
  );
  assert.ok((await readGiB()) >= before + 5, shown);
  await machine.run(`sync; echo 1 >/proc/sys/vm/drop_caches; ${CHECK_RECORDINGS}`);
}

/** The disks `pair-1` and `pair-2` are vdc and vdd. */
export async function addPair(machine: VirtualMachine): Promise<void> {
  const add = (serial: string) =>
    useDiskMenu(
      machine,
      'Add a pair',
      [/first disk/, 'vdc'],
      [/"payroll"[^]*serial number/, 'pair-1'],
      [/second disk/, 'vdd'],
      [/serial number/, serial],
    );
  await machine.run('mkfs.ext4 -q -L payroll /dev/vdc 16M');
  assert.match(await add('pair-1'), /Nothing was changed/);
  assert.match(await add('pair-2'), /being copied/);
  const readState = () => machine.run('grep -E "passMs|problem" /var/lib/wardline-move/state.json');
  assert.match(await waitFor('the copy is complete', readState, SELDOM), /passMs/);
  await machine.run(`set -e; cd ${RECORDINGS}/calls/2027; rm erased.rec; echo more >>growing.rec
    sha256sum $PWD/* >/srv/recordings.sha256`);
  assert.match(await useDiskMenu(machine, 'Switch to', [/Continue/, 'yes']), /has begun/);
  const hasEnded = () => machine.run('! cat /var/lib/wardline-move/state.json && echo ended');
  await waitFor('the move has ended', hasEnded, SELDOM);
  const layers = await machine.run(`lsblk --inverse --list -no TYPE $(findmnt -no SOURCE ${RECORDINGS})`);
  assert.equal(layers.trim().split('\n').toSorted(), ['crypt', 'disk', 'disk', 'part', 'part', 'raid1']);
  assert.is(
    await machine.run(`${CHECK_RECORDINGS} && cd ${RECORDINGS}/calls/2027 && stat -c '%n %u' *`),
    'growing.rec 700\nkept.rec 700\n',
  );
  assert.is(await machine.run(`unshare --mount sh -c 'umount ${RECORDINGS} && ls -A ${RECORDINGS}'`), '');
}

async function prepareSamba({ folder }: VirtualMachine): Promise<void> {
  const [state, config] = [`${folder}/samba`, `${folder}/smb.conf`];
  for (const path of [state, `${folder}/share`]) await mkdir(path, { mode: 0o755 });
  const places = [
    'private dir',
    'ncalrpc dir',
    ...['pid', 'lock', 'state', 'cache'].map((one) => `${one} directory`),
  ];
  const lines = [
    '[global]',
    ...places.map((place) => `${place} = ${state}`),
    `log file = ${state}/log`,
    'interfaces = 127.0.0.1',
    'load printers = no',
    '[备份]',
    `path = ${folder}/share`,
    'read only = no',
  ];
  await writeFile(config, `${lines.join('\n')}\n`);
  execFileSync('smbpasswd', ['-c', config, '-s', '-a', 'root'], { input: `${PASSWORD}\n${PASSWORD}\n` });
  await writeFile(
    `${folder}/smbd`,
    `#!/bin/sh\necho $$ >${folder}/smbd.pid\nexec smbd -l ${state} -s ${config} 2>/dev/null\n`,
  );
  await chmod(`${folder}/smbd`, 0o755);
}

/** The machine has no site, so this starts the unit as the host service would, and reaches its socket through SSH. */
async function openShare(machine: VirtualMachine, name: string, password: string): Promise<FolderTarget> {
  const paths = { node: '/opt/wardline/bin/node', wardline: '/opt/wardline' };
  const { socket, command } = planShareUnit(randomBytes(4).toString('hex'), paths, '/run/share.json');
  const location = { kind: 'smb', share: `//nas/${name}`, username: 'root', password };
  await machine.run(
    `set -e; groupadd --force --system wardline-admin; cat >/run/share.json; '${command.join("' '")}'
      timeout 300 sh -c 'until [ -S ${socket} ]; do sleep 1; done'`,
    JSON.stringify({ location, address: FILE_SERVER }),
  );
  const files = remoteFiles(async (method, params) => {
    const line = await machine.run(
      `python3 -c '${RELAY}' ${socket}`,
      `${JSON.stringify({ method, params })}\n`,
    );
    const { result, error } = JSON.parse(line) as { result: unknown; error?: { message: string } };
    if (error !== undefined) throw new Error(error.message);
    return result;
  });
  return new FolderTarget({ files, siteId: 'site', nodeId: 'a' });
}

export async function useSamba(machine: VirtualMachine): Promise<void> {
  await prepareSamba(machine);
  await assertRejects((await openShare(machine, '备份', 'wrong')).probe(), /EACCES/);
  await assertRejects((await openShare(machine, 'other', PASSWORD)).probe(), /ENOENT/);
  const target = await openShare(machine, '备份', PASSWORD);
  const content = randomBytes(700_000);
  const object = { folder: 'files/0', name: 'one', bytes: content.length };
  for (const version of [Buffer.from('old'), content])
    await target.write(object.folder, object.name, version);
  assert.ok(content.equals(await readFile(`${machine.folder}/share/site/files/0/one`)));
  assert.equal((await target.list(object.folder)).objects, [object]);
  assert.ok(content.equals(await target.read(object)));

  const server = Number(await readFile(`${machine.folder}/smbd.pid`, 'utf8'));
  process.kill(server, 'SIGSTOP');
  const removal = target.remove(object);
  try {
    assert.not.match(await machine.run('systemd-run --wait --pipe -p ProtectSystem=strict df -T'), /cifs/);
  } finally {
    process.kill(server, 'SIGCONT');
  }
  await removal;
  assert.equal((await target.list('files')).folders, []);
  await machine.run("systemctl stop 'wardline-share-*'");
}
