/**
 * Runs a machine's services as systemd would: it starts them in dependency order, waits for readiness, restarts them
 * after a crash and gives up after too many crashes. service-state.ts makes the decisions; this module executes them.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, open, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Command, ServiceSpec } from '#firmware-config/services/service-spec.js';
import type { ServiceStatus } from '../../../host/lab-supervisor-port.js';
import type { ServiceAction } from '../../../host/service-manager-port.js';
import { diesWithParent, hasCapability, run, withNiceness } from '../shell.js';
import { openNotifyReceiver, type NotifyReceiver } from './notify-receiver.js';
import { descendants } from './process-tree.js';
import { sendSignal } from './send-signal.js';
import {
  nextServiceState,
  SERVICE_STOPPED,
  type ServiceEffect,
  type ServiceEvent,
  type ServiceState,
} from './service-state.js';

/** A process that has not sent READY=1 by then is killed, unless it has asked for more time. */
const READY_DEADLINE_MS = 60_000;
const LOG_TAIL_LINES = 3;
const PATH = '/usr/sbin:/usr/bin:/sbin:/bin';
const PRIVATE_NETWORK = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];

export interface ServiceReport {
  readonly service: string;
  readonly what: 'up' | 'crashed' | 'gaveUp' | 'overdue' | 'cannotPrepare';
  /** The reason and, for a failure, the last lines of the service's log. */
  readonly detail: string;
}

export interface SupervisorOptions {
  readonly clock: Clock;
  /** Folder with one log file per service. */
  readonly logs: string;
  /** Folder of the notification sockets. */
  readonly sockets: string;
  readonly onReport: (report: ServiceReport) => void;
  /** The machine's hard limit on open files. Higher service limits are capped to it. */
  readonly openFilesHardMax: number;
  /** Resolves a user and a group to numeric IDs. */
  readonly findIds: (user: string, group: string) => { readonly uid: number; readonly gid: number };
}

class SupervisedService {
  readonly spec: ServiceSpec;
  readonly #options: SupervisorOptions;
  #state: ServiceState = SERVICE_STOPPED;
  #child: ChildProcess | undefined;
  #receiver: NotifyReceiver | undefined;
  #restartTimer: Timer | undefined;
  #readyTimer: Timer | undefined;
  #watchdogTimer: Timer | undefined;
  readonly #waiters = new Set<() => void>();

  constructor(spec: ServiceSpec, options: SupervisorOptions) {
    this.spec = spec;
    this.#options = options;
  }

  get logPath(): string {
    return `${this.#options.logs}/${this.spec.name}.log`;
  }

  get isEnabled(): boolean {
    return this.spec.enabledBy === undefined || existsSync(this.spec.enabledBy);
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  status(): ServiceStatus {
    const { name, restarts, lastEnd, sinceMs } = this.#state;
    return {
      name: this.spec.name,
      state: name,
      restarts,
      ...(this.pid === undefined ? {} : { pid: this.pid }),
      ...(lastEnd === undefined ? {} : { lastEnd }),
      ...(name === 'Up' ? { upMs: this.#options.clock.monotonicMs() - sinceMs } : {}),
    };
  }

  handle(event: ServiceEvent): void {
    const step = nextServiceState(this.#state, event, this.spec, this.#options.clock.monotonicMs());
    this.#state = step.state;
    for (const effect of step.effects) this.#execute(effect);
    for (const waiter of [...this.#waiters]) waiter();
  }

  /** Resolves once the service is in one of the states. */
  waitForState(...names: readonly ServiceState['name'][]): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!names.includes(this.#state.name)) return;
        this.#waiters.delete(check);
        resolve();
      };
      this.#waiters.add(check);
      check();
    });
  }

  async stop(): Promise<void> {
    this.handle({ type: 'stop' });
    const { stopTimeoutSeconds } = this.spec;
    const killTimer = this.#options.clock.schedule(stopTimeoutSeconds * 1000, () => {
      // Like systemd, kill the whole process group: keepalived has a child.
      if (this.pid !== undefined) sendSignal(-this.pid, 'SIGKILL');
    });
    await this.waitForState('Stopped', 'Failed');
    killTimer.cancel();
    this.#receiver?.close();
  }

  #execute(effect: ServiceEffect): void {
    switch (effect.type) {
      case 'spawn':
        void this.#start();
        break;
      case 'terminate':
        if (this.#child === undefined) this.handle({ type: 'exited', how: 'it had not been started' });
        else this.#child.kill(this.spec.stopSignal);
        break;
      case 'abort':
        this.#child?.kill('SIGKILL');
        break;
      case 'startRestartTimer':
        this.#restartTimer = this.#options.clock.schedule(effect.delayMs, () => {
          this.handle({ type: 'restartDue' });
        });
        break;
      case 'cancelRestartTimer':
        this.#restartTimer?.cancel();
        break;
      case 'report':
        void this.#report(effect.what);
        break;
    }
  }

  /** Prepares and starts the process. Any failure counts as an exit. Never rejects. */
  async #start(): Promise<void> {
    try {
      const notifySocket = await this.#prepare();
      // A stop may have been requested during preparation.
      if (this.#state.name === 'Starting') await this.#spawn(notifySocket);
      else this.handle({ type: 'exited', how: 'stopped before its start' });
    } catch (error) {
      this.#options.onReport({ service: this.spec.name, what: 'cannotPrepare', detail: String(error) });
      if (this.#child === undefined) this.handle({ type: 'exited', how: 'its preparation failed' });
    }
  }

  /**
   * Creates the service's folders, runs its prepare commands and opens its notification socket.
   * @returns The path of the notification socket.
   * @throws A system error or COMMAND_FAILED.
   */
  async #prepare(): Promise<string> {
    const { spec } = this;
    for (const { path, mode, owner, group } of spec.directories) {
      // Parent folders stay accessible to all users; only the last one belongs to the service.
      await mkdir(dirname(path), { recursive: true, mode: 0o755 });
      await mkdir(path, { recursive: true, mode });
      const { uid, gid } = this.#options.findIds(owner, group);
      await chown(path, uid, gid);
      // mkdir ignores the set-group-ID bit and applies the umask.
      await chmod(path, mode);
    }
    const asService = spec.prepareAsService.map((command) =>
      this.#wrapped(['env', '-i', `PATH=${PATH}`, ...command]),
    );
    for (const command of [...spec.prepare, ...asService]) await run(command, { clock: this.#options.clock });
    if (this.#receiver?.isOpen !== true) {
      this.#receiver = await openNotifyReceiver(
        `${this.#options.sockets}/${spec.name}.sock`,
        (message) => {
          if (message['READY'] === '1') this.#becomeReady();
          if (message['WATCHDOG'] === '1') this.#feedWatchdog();
          const extensionMs = Number(message['EXTEND_TIMEOUT_USEC']) / 1000;
          if (extensionMs > 0 && this.#readyTimer !== undefined) this.#expectReady(extensionMs);
        },
        this.#options.clock,
      );
    }
    return this.#receiver.socketPath;
  }

  /** @throws A system error if the log file cannot be opened. */
  async #spawn(notifySocket: string): Promise<void> {
    const log = await open(this.logPath, 'a');
    const [program, ...args] = this.#wrapped(this.spec.command);
    const { watchdogSeconds, environment } = this.spec;
    const watchdog =
      watchdogSeconds === undefined ? {} : { WATCHDOG_USEC: String(watchdogSeconds * 1_000_000) };
    const child = spawn(program, args, {
      stdio: ['ignore', log.fd, log.fd],
      detached: true,
      cwd: '/',
      env: { PATH, ...environment, ...watchdog, NOTIFY_SOCKET: notifySocket },
    });
    this.#child = child;
    child.on('error', (error) => {
      this.#end(child, `it cannot be started: ${error.message}`);
    });
    child.on('exit', (code, signal) => {
      this.#end(child, signal === null ? `exit status ${String(code)}` : `signal ${signal}`);
    });
    if (this.spec.readiness === 'started') this.#becomeReady();
    else this.#expectReady(READY_DEADLINE_MS);
    await log.close();
  }

  #expectReady(withinMs: number): void {
    this.#readyTimer?.cancel();
    this.#readyTimer = this.#options.clock.schedule(withinMs, () => {
      this.handle({ type: 'overdue', how: `no READY=1 and no progress within ${String(withinMs)} ms` });
    });
  }

  #becomeReady(): void {
    this.#readyTimer?.cancel();
    this.#readyTimer = undefined;
    this.#feedWatchdog();
    this.handle({ type: 'ready' });
  }

  #feedWatchdog(): void {
    const { watchdogSeconds } = this.spec;
    this.#watchdogTimer?.cancel();
    if (watchdogSeconds === undefined || this.#child === undefined) return;
    this.#watchdogTimer = this.#options.clock.schedule(watchdogSeconds * 1000, () => {
      this.handle({ type: 'overdue', how: `no WATCHDOG=1 within ${String(watchdogSeconds)} s` });
    });
  }

  #end(child: ChildProcess, how: string): void {
    if (this.#child !== child) return;
    this.#child = undefined;
    // systemd kills what a service leaves behind, which would otherwise keep the namespace alive.
    if (this.spec.needs.includes('privateNetwork') && child.pid !== undefined)
      sendSignal(-child.pid, 'SIGKILL');
    this.#readyTimer?.cancel();
    this.#readyTimer = undefined;
    this.#watchdogTimer?.cancel();
    void this.#cleanUp().then(() => {
      this.handle({ type: 'exited', how });
    });
  }

  async #cleanUp(): Promise<void> {
    for (const command of this.spec.cleanUp) {
      // `prepare` retries a failed cleanup and reports its own failure.
      await run(command, { clock: this.#options.clock }).catch(() => undefined);
    }
  }

  /** Returns the command wrapped with the service's limits and user. */
  #wrapped(command: Command): Command {
    const { openFilesMax, niceness, user, group, moreGroups, capabilities } = this.spec;
    const openFiles = Math.min(openFilesMax ?? Infinity, this.#options.openFilesHardMax);
    const files = openFilesMax === undefined ? [] : ['prlimit', `--nofile=${String(openFiles)}`];
    const network = this.spec.needs.includes('privateNetwork') ? PRIVATE_NETWORK : [];
    const limits = withNiceness(niceness, [...network, ...files]);
    if (user === 'root') return [...limits, ...diesWithParent(command)];
    const caps = capabilities
      .filter(hasCapability)
      .map((name) => `+${name}`)
      .join(',');
    const keep = caps === '' ? [] : ['--inh-caps', caps, '--ambient-caps', caps];
    const { uid, gid } = this.#options.findIds(user, group);
    const more = moreGroups.map((name) => String(this.#options.findIds(user, name).gid));
    const groups = more.length === 0 ? ['--clear-groups'] : ['--groups', more.join(',')];
    const identity = ['--reuid', String(uid), '--regid', String(gid), ...groups];
    // In single mode no PID namespace ends the services with their supervisor.
    return [...limits, 'setpriv', ...identity, ...keep, '--pdeathsig', 'KILL', ...command];
  }

  async #report(what: ServiceReport['what']): Promise<void> {
    const reason = this.#state.lastEnd ?? '';
    const detail = what === 'up' ? '' : `${reason}; the end of its log: ${await this.#logTail()}`;
    this.#options.onReport({ service: this.spec.name, what, detail });
  }

  async #logTail(): Promise<string> {
    const text = await readFile(this.logPath, 'utf8').catch(() => '');
    return text.trimEnd().split('\n').slice(-LOG_TAIL_LINES).join(' | ') || '(empty)';
  }
}

export class Supervisor {
  readonly #services: ReadonlyMap<string, SupervisedService>;

  constructor(specs: readonly ServiceSpec[], options: SupervisorOptions) {
    this.#services = new Map(specs.map((spec) => [spec.name, new SupervisedService(spec, options)]));
  }

  /** Starts each service once its dependencies are up. Resolves when every service is up or has been given up. */
  async start(names = this.names()): Promise<void> {
    const wanted = this.#enabled().filter(({ spec }) => names.includes(spec.name));
    await Promise.all(
      wanted.map(async (service) => {
        const before = service.spec.after.flatMap((name) => this.#services.get(name) ?? []);
        await Promise.all(before.map((other) => other.waitForState('Up', 'Failed')));
        service.handle({ type: 'start' });
        await service.waitForState('Up', 'Failed');
      }),
    );
  }

  /** Stops services in reverse order. */
  async stop(names = this.names()): Promise<void> {
    for (const name of names.toReversed()) await this.#services.get(name)?.stop();
  }

  /** Resolves once the service has stopped or its start has been requested. Unknown services are ignored. */
  async control(name: string, action: ServiceAction): Promise<void> {
    const service = this.#services.get(name);
    if (action !== 'start') await service?.stop();
    else if (service?.status().state === 'Stopping') await service.waitForState('Stopped');
    if (action !== 'stop' && service?.isEnabled === true) service.handle({ type: 'start' });
  }

  status(): readonly ServiceStatus[] {
    return this.#enabled().map((service) => service.status());
  }

  names(): readonly string[] {
    return [...this.#services.keys()];
  }

  /**
   * Returns the PID of a service followed by the PIDs of its descendants.
   * @throws RangeError if there is no such service.
   */
  async pidsOf(name: string): Promise<readonly number[]> {
    const service = this.#services.get(name);
    if (service === undefined) throw new RangeError(`no service "${name}"`);
    return service.pid === undefined ? [] : descendants(service.pid);
  }

  #enabled(): readonly SupervisedService[] {
    return [...this.#services.values()].filter(({ isEnabled }) => isEnabled);
  }
}
