/**
 * Finds what a lab site has left behind on the host.
 *
 * Its daemons can be recognised only by their namespaces. These are recorded while the site runs, because a leaked
 * process outlives the namespace's name.
 */
import { readdir, readFile, readlink, stat } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';

const NAMESPACES = '/run/netns';
const clock = new RealClock();

interface ProcessNamespaces {
  readonly pid: string;
  readonly net: string;
  readonly processes: string;
}

/** Checks for an exited process that has not been reaped. Where PID 1 is not a real init, it stays a zombie forever. */
async function isZombie(pid: string): Promise<boolean> {
  const status = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => ') Z');
  return /^ Z/.test(status.slice(status.lastIndexOf(')') + 1));
}

async function findProcesses(): Promise<readonly ProcessNamespaces[]> {
  const names = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
  const areZombies = await Promise.all(names.map(isZombie));
  const pids = names.filter((_name, index) => areZombies[index] !== true);
  const linkOf = (pid: string, kind: string): Promise<string> =>
    readlink(`/proc/${pid}/ns/${kind}`).catch(() => '');
  return Promise.all(
    pids.map(async (pid) => ({ pid, net: await linkOf(pid, 'net'), processes: await linkOf(pid, 'pid') })),
  );
}

export class BoxTraces {
  readonly #marks: readonly string[];
  readonly #known = new Set<string>();

  /** @param nodeId Restricts the search to this node. */
  constructor(boxId: string, nodeId = '') {
    this.#marks = [`wl-${boxId}-${nodeId}`, `wardline-lab/${boxId}/${nodeId}`];
  }

  /**
   * Records the site's namespaces. Call it while the site runs, and again before stopping it if a node has booted
   * since.
   * @returns The number of known namespaces.
   */
  async remember(): Promise<number> {
    const [prefix = ''] = this.#marks;
    const names = (await readdir(NAMESPACES).catch(() => [])).filter((name) => name.startsWith(prefix));
    for (const name of names) {
      const { ino } = await stat(`${NAMESPACES}/${name}`);
      this.#known.add(`net:[${String(ino)}]`);
    }
    const ours = await readlink('/proc/self/ns/pid');
    for (const { net, processes } of await findProcesses()) {
      if (this.#known.has(net) && processes !== ours && processes !== '') this.#known.add(processes);
    }
    return this.#known.size;
  }

  async find(): Promise<readonly string[]> {
    return [...(await this.findNamed()), ...(await this.findProcesses())];
  }

  /** Lists the named namespaces, mounts, loop devices, directories and processes that contain the site's name. */
  async findNamed(): Promise<readonly string[]> {
    const words =
      'ip netns list; mount; losetup --all; ps -eo args; ls -d /var/tmp/wardline-lab/*/ 2>/dev/null || true';
    const text = await run(['sh', '-c', words], { clock });
    return text.split('\n').filter((line) => this.#marks.some((mark) => line.includes(mark)));
  }

  /**
   * Lists the processes in the recorded namespaces. Call it before starting another lab site, because the kernel reuses
   * namespace inode numbers.
   */
  async findProcesses(): Promise<readonly string[]> {
    const found = (await findProcesses()).filter(
      ({ net, processes }) => this.#known.has(net) || this.#known.has(processes),
    );
    return found.map(({ pid }) => `process ${pid} in a namespace of the lab site`);
  }
}
