/**
 * Controls a lab machine from the host: power, freezing and RPC. Powering off simulates a power cut: the link goes
 * down, then the kernel kills all processes of the machine at once.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, open, readdir, readFile, readlink, rm, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { Clock } from '#cluster/base/clock.js';
import { callRpc, type RpcParams } from '#cluster/base/local-rpc.js';
import type { BusinessContract } from '#cluster/contracts/business.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { createClient } from '#cluster/base/contract.js';
import type { NodeServiceContract } from '#cluster/contracts/node-service.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import { opsErrors } from '../../../errors.js';
import type { ServiceStatus } from '../../../host/lab-supervisor-port.js';
import { diesWithParent, inNamespace, run } from '../shell.js';
import { BOOT_SCRIPT, machineLayout, type MachineConfigs, type MachineLayout } from './machine-layout.js';
import { descendants, killTree } from './process-tree.js';
import { sendSignal } from './send-signal.js';
import type { MachineInspection } from './inspection.js';
import type { ServiceReport } from './supervisor.js';

export interface MachineOptions {
  readonly id: string;
  readonly namespace: string;
  readonly stateFolder: string;
  /** A folder of the host that the machine mounts instead of its disk image. */
  readonly dataFolder?: string | undefined;
  /** Path of the compiled machine-main.js. */
  readonly supervisorProgram: string;
  readonly nodeProgram: string;
  readonly configs: MachineConfigs;
  readonly clock: Clock;
  readonly onReport: (machine: string, report: ServiceReport) => void;
  /** Called when the machine exits without having been powered off. */
  readonly onUnexpectedEnd: (machine: string) => void;
}

export interface MachineStatus {
  readonly services: readonly ServiceStatus[];
  readonly addresses: readonly string[];
}

/** The image is sparse. The demo's recordings grow by about 200 MB an hour. */
const DISK_SIZE = '8G';
const RPC_DEADLINE_MS = 2000;
const NODE_DEADLINE_MS = 8000;
const SERVICE_DEADLINE_MS = 30_000;
/** The components are queried in parallel, with half a second each. */
const INSPECTION_DEADLINE_MS = 1500;
const DISK_DEADLINE_MS = 15_000;
const START_DEADLINE_MS = 600_000;

export class Machine {
  readonly #options: MachineOptions;
  readonly #layout: MachineLayout;
  #process: ChildProcess | undefined;
  #isStarting = true;

  constructor(options: MachineOptions) {
    this.#options = options;
    this.#layout = machineLayout(options.stateFolder);
  }

  get isOn(): boolean {
    return this.#process !== undefined;
  }

  /** True before the first boot, and during each boot until every service is up or has been given up. */
  get isStarting(): boolean {
    return this.#isStarting;
  }

  /** False in single mode, where the machine is a process tree and a folder on the host. */
  get #isIsolated(): boolean {
    return this.#options.configs.root === '';
  }

  /** Creates an empty disk, which survives power cuts. Replaces the existing disk of a powered-off machine. */
  async makeDisk(): Promise<void> {
    const { clock, stateFolder } = this.#options;
    await mkdir(stateFolder, { recursive: true, mode: 0o700 });
    await mkdir(this.#layout.logs, { recursive: true });
    if (!this.#isIsolated) return rm(this.#options.configs.root, { recursive: true, force: true });
    await rm(this.#layout.disk, { force: true });
    await run(['truncate', '--size', DISK_SIZE, this.#layout.disk], { clock });
    const lazily = 'lazy_itable_init=1,lazy_journal_init=1';
    await run(['mkfs.ext4', '-q', '-F', '-E', lazily, this.#layout.disk], { clock });
  }

  /**
   * Boots the machine and resolves when every service is up or has been given up. Its namespace must already be
   * connected.
   * @param firstServices If there are any, the others wait for `startRemaining`.
   */
  async powerOn(firstServices: readonly string[] = []): Promise<void> {
    const { namespace, supervisorProgram, nodeProgram, stateFolder, dataFolder } = this.#options;
    await writeFile(this.#layout.configs, JSON.stringify(this.#options.configs));
    const supervisor = [nodeProgram, supervisorProgram, stateFolder, ...firstServices];
    const boot = ['sh', '-c', BOOT_SCRIPT, 'init', dataFolder ?? this.#layout.disk, ...supervisor];
    const isolate = [
      'unshare',
      '--pid',
      '--mount',
      '--uts',
      '--ipc',
      '--fork',
      '--kill-child=KILL',
      '--',
      ...boot,
    ];
    const [program, ...args] = diesWithParent(
      inNamespace(namespace, this.#isIsolated ? isolate : supervisor),
    );
    const errors = await open(`${this.#layout.logs}/supervisor.log`, 'a');
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', errors.fd], detached: true });
    await errors.close();
    this.#process = child;
    this.#isStarting = true;
    const isReady = this.#listen(child);
    const ended = once(child, 'exit').then(() => {
      if (this.#process !== child) return;
      this.#process = undefined;
      this.#isStarting = false;
      this.#options.onUnexpectedEnd(this.#options.id);
    });
    await Promise.race([isReady, ended]);
    if (firstServices.length === 0) this.#isStarting = false;
  }

  /**
   * Starts the services that `powerOn` has left out, one at a time, so that the other machines keep a core.
   * @throws RPC_UNREACHABLE if the machine loses its power meanwhile.
   */
  async startRemaining(): Promise<void> {
    await this.request('startRemaining', {}, START_DEADLINE_MS);
    this.#isStarting = false;
  }

  /** Kills all processes at once, like a power cut. The caller takes the link down first. Idempotent. */
  async powerOff(): Promise<void> {
    const child = this.#process;
    if (child === undefined) return;
    this.#process = undefined;
    this.#isStarting = false;
    const ended = once(child, 'exit');
    const init = await this.#findInit(child);
    if (init !== undefined) {
      if (this.#isIsolated) sendSignal(init, 'SIGKILL');
      else await killTree(init, this.#options.clock);
    }
    child.kill('SIGKILL');
    await ended;
  }

  /**
   * Returns the service states and addresses of the machine.
   * @throws RPC_UNREACHABLE or RPC_TIMEOUT if the machine is off or frozen.
   */
  async status(): Promise<MachineStatus> {
    return (await this.request('status', {})) as MachineStatus;
  }

  /**
   * Returns the detailed state of the machine's components.
   * @throws RPC_UNREACHABLE or RPC_TIMEOUT if the machine is off or frozen.
   */
  async inspect(): Promise<MachineInspection> {
    return (await this.request('inspect', {}, INSPECTION_DEADLINE_MS)) as MachineInspection;
  }

  /** Fills the disk and returns the number of bytes allocated. */
  async fillDisk(): Promise<number> {
    return ((await this.request('fillDisk', {}, DISK_DEADLINE_MS)) as { readonly bytes: number }).bytes;
  }

  async freeDisk(): Promise<void> {
    await this.request('freeDisk', {}, DISK_DEADLINE_MS);
  }

  request(method: string, params: RpcParams, deadlineMs = RPC_DEADLINE_MS): Promise<unknown> {
    return callRpc({ path: this.#layout.socket, method, params, deadlineMs, clock: this.#options.clock });
  }

  /**
   * Calls an RPC method of the machine's node service, as its CLI would.
   * @throws The method's operational error; RPC_UNREACHABLE or RPC_TIMEOUT if the service is not running.
   */
  readonly requestNodeService = createClient<NodeServiceContract>((method, params) =>
    this.request('askNode', { method, params }, NODE_DEADLINE_MS),
  );

  /** Calls an RPC method of the machine's call control. Throws like `requestNodeService`. */
  readonly requestCallControl = createClient<CallControlContract>((method, params) =>
    this.request('askCalls', { method, params }, NODE_DEADLINE_MS),
  );

  /** Calls an RPC method of the machine's SIP engine. Throws like `requestNodeService`. */
  readonly requestEngine = createClient<SipEngineContract>((method, params) =>
    this.request('askEngine', { method, params }, NODE_DEADLINE_MS),
  );

  /** Calls an RPC method of the machine's business process. Throws like `requestNodeService`. */
  readonly requestBusiness = createClient<BusinessContract>((method, params) =>
    this.request('askBusiness', { method, params }, NODE_DEADLINE_MS),
  );

  /** Runs a business service in the machine. The first request also loads the services. */
  runService(name: string, args: readonly unknown[]): Promise<unknown> {
    return this.request('runService', { name, args }, SERVICE_DEADLINE_MS);
  }

  /**
   * Stops every process of the machine.
   * @returns A function that resumes them at once. Listing them again would prolong a short stall by half or more.
   */
  async freeze(): Promise<() => void> {
    const init = this.#process === undefined ? undefined : await this.#findInit(this.#process);
    if (init === undefined) return () => undefined;
    const pids = this.#isIsolated
      ? await processesIn(await readlink(`/proc/${String(init)}/ns/pid`))
      : await descendants(init);
    for (const pid of pids) sendSignal(pid, 'SIGSTOP');
    return () => {
      for (const pid of pids) sendSignal(pid, 'SIGCONT');
    };
  }

  /** Returns the command that runs `command` in the machine's mount and network namespaces. */
  async enter(command: readonly string[]): Promise<readonly string[]> {
    const { namespace, configs } = this.#options;
    if (!this.#isIsolated)
      return inNamespace(namespace, ['env', `WARDLINE_LAB_ROOT=${configs.root}`, ...command]);
    return ['nsenter', '--target', String(await this.#getInit()), '--mount', '--net', '--', ...command];
  }

  /** Returns the host's path to the machine's root folder. */
  async getRoot(): Promise<string> {
    if (!this.#isIsolated) return this.#options.configs.root;
    return `/proc/${String(await this.#getInit())}/root`;
  }

  async #getInit(): Promise<number> {
    const init = this.#process === undefined ? undefined : await this.#findInit(this.#process);
    if (init === undefined) throw opsErrors.LAB_NODE_OFF({ node: this.#options.id });
    return init;
  }

  /** Returns the host PID of the machine's init process, which is the child of unshare, or else of its supervisor. */
  async #findInit(child: ChildProcess): Promise<number | undefined> {
    if (!this.#isIsolated) return child.pid;
    const pid = String(child.pid ?? 0);
    const children = await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8').catch(() => '');
    const first = Number(children.trim().split(' ')[0]);
    return first > 0 ? first : undefined;
  }

  #listen(child: ChildProcess): Promise<void> {
    return new Promise((resolve) => {
      if (child.stdout === null) return;
      createInterface({ input: child.stdout }).on('line', (line) => {
        const event = JSON.parse(line) as { event: string } & ServiceReport;
        if (event.event === 'ready') resolve();
        else this.#options.onReport(this.#options.id, event);
      });
    });
  }
}

/** Returns the host PIDs of all processes in a PID namespace. */
async function processesIn(pidNamespace: string): Promise<number[]> {
  const names = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
  const owners = await Promise.all(names.map((name) => readlink(`/proc/${name}/ns/pid`).catch(() => '')));
  return names.flatMap((name, index) => (owners[index] === pidNamespace ? [Number(name)] : []));
}
