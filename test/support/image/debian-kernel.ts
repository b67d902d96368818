/**
 * Runs this machine's programs under Debian's own kernel in QEMU, for drivers that the host's kernel may lack. The guest
 * sees the host's files, keeps its changes in memory, and has no network.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import { EMULATED } from './virtual-machine.js';

/** Runs a command as root, and returns its output. Rejects if it fails. */
export type Execute = (command: readonly [string, ...string[]]) => Promise<string>;

const clock = new RealClock();
/** The kernel loads further modules with the /sbin/modprobe of this first file system. */
const INIT = `#!/bin/busybox sh
/bin/busybox --install -s /bin; ln -s /bin/busybox /sbin/modprobe; mount -t proc proc /proc; mount -t devtmpfs devtmpfs /dev
for module in virtio_pci 9pnet_virtio 9p overlay crc32c_generic bridge veth 8021q nf_tables nft_ct nft_fib_ipv4 nft_dup_ipv4; do modprobe $module; done
mount -t 9p -o trans=virtio,ro,cache=loose,msize=512000 host /host
mount -t tmpfs tmpfs /memory; mkdir /memory/upper /memory/work
mount -t overlay -o lowerdir=/host,upperdir=/memory/upper,workdir=/memory/work overlay /guest
mount -t proc proc /guest/proc; mount -t sysfs sysfs /guest/sys; mount -t devtmpfs devtmpfs /guest/dev
mount -t tmpfs tmpfs /guest/run; mkdir /guest/run/shared; mount -t 9p -o trans=virtio shared /guest/run/shared
stty -echo; echo ready
PATH=/usr/sbin:/usr/bin exec /bin/chroot /guest /bin/sh
`;
const BUILD = `set -e; mkdir -p "$0"; cd "$0"
  apt-get download busybox-static $(apt-cache depends linux-image-amd64 | sed -n 's/ *Depends: //p')
  for package in *.deb; do dpkg -x "$package" all; done
  mv all/boot/vmlinuz-* kernel; mv $(find all -name busybox -type f -size +500k) busybox
  modules=$(dirname $(find all -name modules.order)); target="initrd/lib/modules/$(basename "$modules")"
  mkdir -p "$target/kernel" initrd/bin initrd/sbin initrd/proc initrd/host initrd/memory initrd/guest
  (cd "$modules"; cp -r --parents kernel/net kernel/lib kernel/crypto kernel/drivers/virtio kernel/drivers/net/veth* \\
    kernel/drivers/net/bonding kernel/fs/9p kernel/fs/netfs $(ls -d kernel/fs/fscache || true) kernel/fs/overlayfs "$OLDPWD/$target")
  ./busybox depmod -b initrd "$(basename "$modules")"
  cp busybox initrd/bin; printf %s "$1" >initrd/init; chmod +x initrd/init
  (cd initrd; find . | ../busybox cpio -o -H newc) >initrd.partial
  rm -r all initrd *.deb; mv initrd.partial initrd.cpio`;

export async function startDebianKernel(t: Pick<TestContext, 'defer'>): Promise<Execute> {
  const cache = `/var/cache/wardline-test/kernel-${sha256Of(INIT + BUILD).slice(0, 12)}`;
  if (!existsSync(`${cache}/initrd.cpio`))
    await run(['sh', '-c', BUILD, cache, INIT], { clock, deadlineMs: EMULATED.deadlineMs });
  const folder = makeFolder(t);
  const options = [
    '-nodefaults -no-reboot -display none -serial stdio -m 1536 -accel tcg -cpu qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt',
    `-kernel ${cache}/kernel -initrd ${cache}/initrd.cpio`,
    '-virtfs local,path=/,mount_tag=host,security_model=none,readonly=on,multidevs=remap',
    `-virtfs local,path=${folder},mount_tag=shared,security_model=none`,
  ].flatMap((line) => line.split(' '));
  const parameters = 'console=ttyS0 quiet panic=-1 mitigations=off norandmaps';
  const [program, ...args] = diesWithParent(['qemu-system-x86_64', ...options, '-append', parameters]);
  const qemu = spawn(program, args);
  const ended = once(qemu, 'exit');
  t.defer(async () => {
    qemu.kill('SIGKILL');
    await ended;
  });
  let output = '';
  for (const stream of [qemu.stdout, qemu.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  const until = async (pattern: RegExp): Promise<RegExpExecArray> => {
    const look = () => pattern.exec(output) ?? (qemu.exitCode !== null || notYet(output.slice(-2000)));
    const found = await waitFor(`the guest prints ${String(pattern)}`, look, {
      ...EMULATED,
      intervalMs: 100,
    });
    if (found === true) throw new Error(`QEMU has ended: ${output.slice(-2000)}`);
    return found;
  };
  await until(/ready/);
  let count = 0;
  return async (command) => {
    count += 1;
    const name = `command-${String(count)}`;
    await writeFile(
      `${folder}/${name}`,
      command.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' '),
    );
    const path = `/run/shared/${name}`;
    qemu.stdin.write(`sh ${path} </dev/null >${path}.out 2>${path}.err; echo ${name} ended $?.\n`);
    const [, status] = await until(new RegExp(`${name} ended (\\d+)\\.`));
    if (status !== '0')
      throw new Error(`${command.join(' ')}: ${await readFile(`${folder}/${name}.err`, 'utf8')}`);
    return readFile(`${folder}/${name}.out`, 'utf8');
  };
}
