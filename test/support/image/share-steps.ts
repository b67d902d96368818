/** The steps of the ISO's test in which its kernel mounts real Samba and NFS servers. */
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chown, mkdir, readFile, writeFile } from 'node:fs/promises';
import type { ShareLocation } from '#cluster/contracts/share.js';
import { SHARE_USER_ID } from '#ops/backup/share/share-location.js';
import { remoteFiles } from '#ops/backup/target/folder-files.js';
import { FolderTarget } from '#ops/backup/target/folder-target.js';
import type { TargetObject } from '#ops/backup/target/target-port.js';
import { planShareUnit } from '#ops/host/shares.js';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import { assert, assertRejects, type TestContext } from '../spec.js';
import { waitFor } from '../wait.js';
import { EMULATED, FILE_PORTS, FILE_SERVER, type VirtualMachine } from './virtual-machine.js';

const PASSWORD = 'a,b "c" 密码';
const NFS_VERSIONS = [3, 4];
const RELAY = `import socket, sys
s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); s.sendall(sys.stdin.buffer.read())
sys.stdout.buffer.write(s.makefile("rb").readline())`;

/** QEMU would also send the script's standard error to the guest. */
function servePort(folder: string, port: number, script: string): Promise<void> {
  return writeFile(`${folder}/port-${port}`, `#!/bin/sh\n${script} 2>/dev/null\n`, { mode: 0o755 });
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
  await servePort(folder, FILE_PORTS.smb, `echo $$ >${folder}/smbd.pid; exec smbd -l ${state} -s ${config}`);
}

/** Starts NFS-Ganesha in a network of its own, with one export for each version of the protocol. */
async function startNfs(t: TestContext, { folder }: VirtualMachine): Promise<void> {
  const [config, log] = [`${folder}/ganesha.conf`, `${folder}/ganesha.log`];
  const blocks = [
    `NFS_CORE_PARAM { MNT_Port = ${FILE_PORTS.mount}; Mount_Path_Pseudo = true; Enable_NLM = false; Enable_RQUOTA = false; }`,
    'NFSv4 { Graceless = true; RecoveryRoot = /run; }',
  ];
  for (const version of NFS_VERSIONS) {
    const path = `${folder}/nfs${version}`;
    await mkdir(path);
    await chown(path, SHARE_USER_ID, SHARE_USER_ID);
    blocks.push(`EXPORT { Export_Id = ${version}; Protocols = ${version}; Path = "${path}"; Pseudo = /nfs${version};
      Access_Type = RW; SecType = sys; FSAL { Name = VFS; } }`);
  }
  await writeFile(config, `${blocks.join('\n')}\n`);
  const script = `mount -t tmpfs none /run; ip link set lo up; rpcbind
    exec ganesha.nfsd -F -f ${config} -L ${log} -p /run/ganesha.pid`;
  const namespaces = ['--net', '--pid', '--mount-proc', '--kill-child'];
  const [program, ...args] = diesWithParent(['unshare', ...namespaces, 'sh', '-ec', script]);
  const server = spawn(program, args, { stdio: 'ignore' });
  const ended = once(server, 'exit');
  t.defer(async () => {
    server.kill('SIGKILL');
    await ended;
  });
  for (const port of [FILE_PORTS.portmap, FILE_PORTS.mount, FILE_PORTS.nfs])
    await servePort(folder, port, `exec nsenter --net -t ${server.pid} socat - TCP:127.0.0.1:${port}`);
  const isReady = async () => (await readFile(log, 'utf8')).includes('NFS SERVER INITIALIZED');
  await waitFor('the NFS server is ready', isReady, EMULATED);
}

/** The machine has no site, so this starts the unit as the host service would, and reaches its socket through SSH. */
async function openShare(machine: VirtualMachine, location: ShareLocation): Promise<FolderTarget> {
  const paths = { node: '/opt/wardline/bin/node', wardline: '/opt/wardline' };
  const { socket, command } = planShareUnit(randomBytes(4).toString('hex'), paths, '/run/share.json');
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

/** @param served The server's folder behind the target. */
async function storeFile(target: FolderTarget, served: string): Promise<TargetObject> {
  const content = randomBytes(700_000);
  const object = { folder: 'files/0', name: 'one', bytes: content.length };
  for (const version of [Buffer.from('old'), content])
    await target.write(object.folder, object.name, version);
  assert.ok(content.equals(await readFile(`${served}/site/files/0/one`)));
  assert.equal((await target.list(object.folder)).objects, [object]);
  assert.ok(content.equals(await target.read(object)));
  return object;
}

export async function useSamba(machine: VirtualMachine): Promise<void> {
  await prepareSamba(machine);
  const open = (name: string, password: string) =>
    openShare(machine, { kind: 'smb', share: `//nas/${name}`, username: 'root', password });
  await assertRejects((await open('备份', 'wrong')).probe(), /EACCES/);
  await assertRejects((await open('other', PASSWORD)).probe(), /ENOENT/);
  const target = await open('备份', PASSWORD);
  const object = await storeFile(target, `${machine.folder}/share`);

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

export async function useNfs(t: TestContext, machine: VirtualMachine): Promise<void> {
  await startNfs(t, machine);
  for (const version of NFS_VERSIONS) {
    const target = await openShare(machine, { kind: 'nfs', share: `nas:/nfs${version}` });
    await target.remove(await storeFile(target, `${machine.folder}/nfs${version}`));
    assert.equal((await target.list('files')).folders, []);
  }
  await machine.run("systemctl stop 'wardline-share-*'");
}
