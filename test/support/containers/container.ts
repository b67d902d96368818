/**
 * A Debian machine with systemd as PID 1, in its own namespaces and on its own overlay of an image. Its disk survives a
 * power cut, and its network interface does not.
 *
 * It cannot affect the host: only the kernel settings of its network are writable, /dev is private, and it cannot load
 * modules or set the clock.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { removeControlGroup } from '../booted-systemd.js';
import { scaledMs } from '../slowness.js';
import { notYet, waitFor } from '../wait.js';

export interface ContainerOptions {
  readonly name: string;
  /** In a /24 whose router is .254. */
  readonly address: string;
  readonly image: string;
  /** For its disk. */
  readonly folder: string;
  /** A folder of the host, which it sees at /mnt. */
  readonly shared: string;
  /** A cgroup v2 path that does not exist yet. */
  readonly controlGroup: string;
  /** The router's namespace, which has a bridge named after each subnet's second byte. */
  readonly router: string;
  readonly clock: Clock;
}

export interface ConsoleCommand {
  /** Standard output and standard error so far. */
  readonly output: () => string;
  readonly exitCode: Promise<number | null>;
  /** Writes to the standard input, if that was left open. */
  readonly type: (text: string) => void;
  readonly kill: () => void;
}

const BOOT = `
set -e
folder=$1; image=$2; shared=$3; name=$4; address=$5; router=$6; port=$7; root=$1/root
mount --make-rprivate /
# "volatile" skips fsync, which would flush the host's whole file system.
mount -t overlay overlay -o volatile,lowerdir=$image,upperdir=$folder/disk,workdir=$folder/work $root
mount --bind -o ro $shared $root/mnt
echo $name > $root/etc/hostname
ip link set lo up
ip link add eth0 type veth peer name $port netns $router
ip -n $router link set $port master br$(echo $address | cut -d. -f2) up
ip address add $address/24 dev eth0
ip link set eth0 up
ip route add default via \${address%.*}.254
mount -t proc proc $root/proc
mount --bind $root/proc/sys $root/proc/sys
mount --bind $root/proc/sys/net $root/proc/sys/net
mount -o remount,ro,bind $root/proc/sys
mount -t sysfs -o ro sysfs $root/sys
mount -t cgroup2 cgroup2 $root/sys/fs/cgroup
for name in run dev; do mount -t tmpfs -o mode=755 tmpfs $root/$name; done
for device in null zero full random urandom tty; do
  touch $root/dev/$device
  mount --bind /dev/$device $root/dev/$device
done
mkdir -p $root/dev/shm $root/dev/pts $root/old
mount -t devpts -o newinstance,ptmxmode=0666 devpts $root/dev/pts
ln -s pts/ptmx $root/dev/ptmx
cd $root
pivot_root . old
umount -l /old
# LoadCredential= needs this, and systemd does it by itself only outside a container.
mount --make-rshared /run
exec setpriv --bounding-set -sys_module,-sys_time,-sys_rawio,-sys_boot \\
  env -i container=wardline-test /lib/systemd/systemd
`;

const COMMAND_DEADLINE_MS = scaledMs(180_000);
const ENVIRONMENT = ['env', '-i', 'PATH=/usr/sbin:/usr/bin', 'DEBIAN_FRONTEND=noninteractive'];

let bootCount = 0;

export class Container {
  readonly name: string;
  readonly #options: ContainerOptions;
  #running: { readonly child: ChildProcess; readonly ended: Promise<unknown> } | undefined;
  #initPid = '';
  /** The router's end of the network cable. */
  #port = '';

  constructor(options: ContainerOptions) {
    this.name = options.name;
    this.#options = options;
  }

  /** Resolves once systemd accepts commands. */
  async powerOn(): Promise<void> {
    const { name, address, image, folder, shared, controlGroup, router } = this.#options;
    await rm(`${folder}/work`, { recursive: true, force: true });
    for (const path of [`${folder}/disk`, `${folder}/work`, `${folder}/root`, controlGroup])
      await mkdir(path, { recursive: true });
    bootCount += 1;
    this.#port = `port${String(bootCount)}`;
    const namespaces = ['--pid', '--mount', '--net', '--uts', '--ipc', '--cgroup'];
    const [program, ...args] = diesWithParent([
      ...['sh', '-c', 'echo $$ > "$0/cgroup.procs" && exec "$@"', controlGroup],
      ...['unshare', ...namespaces, '--fork', '--kill-child', 'sh', '-c', BOOT, 'sh'],
      ...[folder, image, shared, name, address, router, this.#port],
    ]);
    const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe'], detached: true });
    let output = '';
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    this.#running = { child, ended: once(child, 'exit') };
    const pid = String(child.pid);
    const hasBooted = async () => {
      this.#initPid = (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8').catch(() => '')).trim();
      if (this.#initPid === '') return notYet(output);
      // Until then, a command would still see the host's files.
      if ((await readFile(`/proc/${this.#initPid}/comm`, 'utf8')).trim() !== 'systemd') return notYet(output);
      return this.run('systemctl is-active dbus');
    };
    await waitFor(`${name} has booted`, hasBooted, { deadlineMs: 90_000, intervalMs: 300 });
  }

  /** Cuts the power. */
  async powerOff(): Promise<void> {
    if (this.#running === undefined) return;
    const { child, ended } = this.#running;
    this.#running = undefined;
    // In a real power cut, no process lives to see that systemd has gone.
    await writeFile(`${this.#options.controlGroup}/cgroup.freeze`, '1');
    // Closing sockets keep the network namespace alive, and it would keep answering ARP. A failed boot has left no port.
    const { router, clock } = this.#options;
    await run(['ip', '-n', router, 'link', 'delete', this.#port], { clock }).catch(() => undefined);
    child.kill('SIGKILL');
    await ended;
    const remove = () => removeControlGroup(this.#options.controlGroup).then(() => true);
    await waitFor(`the processes of ${this.name} have ended`, remove, {
      deadlineMs: 30_000,
      intervalMs: 100,
    });
  }

  /**
   * Runs a shell command as root.
   * @throws COMMAND_FAILED
   */
  run(script: string, input = ''): Promise<string> {
    return run(this.#enter(script), { clock: this.#options.clock, input, deadlineMs: COMMAND_DEADLINE_MS });
  }

  /**
   * Starts a shell command that waits for something else, or is expected to fail.
   * @param input Null leaves the standard input open.
   */
  start(script: string, input: string | null = ''): ConsoleCommand {
    const [program, ...args] = diesWithParent(this.#enter(script));
    const child = spawn(program, args, { detached: true });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    child.stdin.on('error', () => undefined);
    if (input !== null) child.stdin.end(input);
    return {
      output: () => output,
      exitCode: once(child, 'close').then(() => child.exitCode),
      type: (text) => void child.stdin.write(text),
      kill: () => {
        // nsenter passes no signal on, so the whole process group gets it.
        if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
      },
    };
  }

  /** Runs a program of the host, such as curl, in the machine's network. */
  runInNetwork(command: readonly string[]): Promise<string> {
    return run(['nsenter', '-t', this.#initPid, '-n', ...command], {
      clock: this.#options.clock,
      deadlineMs: COMMAND_DEADLINE_MS,
    });
  }

  /** Returns where the host sees a file of the running machine. */
  pathOf(path: string): string {
    return `/proc/${this.#initPid}/root${path}`;
  }

  /** Returns the journal of all boots, also while the machine is off. */
  readJournal(): Promise<string> {
    const { folder, clock } = this.#options;
    const command = ['journalctl', '-o', 'short-precise', '-D', `${folder}/disk/var/log/journal`] as const;
    return run(command, { clock, deadlineMs: COMMAND_DEADLINE_MS });
  }

  #enter(script: string): [string, ...string[]] {
    return ['nsenter', '-t', this.#initPid, '-a', ...ENVIRONMENT, 'sh', '-c', script];
  }
}
