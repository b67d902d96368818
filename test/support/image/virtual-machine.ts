/**
 * A server emulated by QEMU, with Secure Boot and a TPM 2.0. Its network reaches nothing, and the test reaches it through
 * forwarded ports. Its disks, firmware settings and TPM survive a power cut.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { stripVTControlCharacters } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { findFreePort } from '../free-port.js';
import { scaledMs } from '../slowness.js';
import { notYet, waitFor } from '../wait.js';

/** The guest must configure this address. */
export const GUEST = { ports: ['enp0s2', 'enp0s3'], address: '10.0.2.50', gateway: '10.0.2.2' };
/** Each connection to this address runs a script such as `port-445` in the machine's folder. */
export const FILE_SERVER = '10.0.2.45';
export const FILE_PORTS = { smb: 445, portmap: 111, mount: 20_048, nfs: 2049 };
/** Each HTTP connection to this address, which is behind the gateway, runs the script `tangd` there. */
export const TANG_SERVER = '10.0.3.46';
export const EMULATED = { deadlineMs: 900_000, intervalMs: 1000 };

const FIRMWARE = '/usr/share/OVMF';
const clock = new RealClock();

export interface Devices {
  /** Names from `createDisk`. Each is also the disk's serial number. */
  readonly disks: readonly string[];
  readonly iso?: string;
  /** A name from `createVolume`. */
  readonly usbStick?: string;
  /** Another name stands for another chip, as after a mainboard was replaced. */
  readonly tpm?: string;
  /** The PCI slots of the two network cards. */
  readonly cardSlots?: readonly [number, number];
}

export class VirtualMachine {
  readonly folder: string;
  readonly #forwards: ReadonlyMap<number, number>;
  #processes: { readonly child: ChildProcess; readonly ended: Promise<unknown> }[] = [];
  #qemu: ChildProcess | undefined;
  #serial = '';

  private constructor(folder: string, forwards: ReadonlyMap<number, number>) {
    this.folder = folder;
    this.#forwards = forwards;
  }

  /**
   * The caller must call `remove`.
   * @param guestPorts The TCP ports to forward, in addition to SSH.
   */
  static async create(guestPorts: readonly number[] = []): Promise<VirtualMachine> {
    const folder = await mkdtemp('/var/tmp/wardline-vm-');
    const forwards = new Map<number, number>();
    for (const port of [22, ...guestPorts]) forwards.set(port, await findFreePort());
    await copyFile(`${FIRMWARE}/OVMF_VARS_4M.ms.fd`, `${folder}/firmware-settings`);
    await execute('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-C', 'test', '-f', `${folder}/key`);
    return new VirtualMachine(folder, forwards);
  }

  /** Returns the public key with which `run` logs in. */
  async readSshKey(): Promise<string> {
    return (await readFile(`${this.folder}/key.pub`, 'utf8')).trim();
  }

  /** @param original A qcow2 image with the disk's initial contents. */
  async createDisk(name: string, size: string, original?: string): Promise<void> {
    const backing = original === undefined ? [] : ['-F', 'qcow2', '-b', original];
    await execute('qemu-img', 'create', '-f', 'qcow2', ...backing, `${this.folder}/${name}`, size);
  }

  /** Stands for a larger disk that has been synchronised. The machine must be off. */
  async enlargeDisk(name: string, size: string): Promise<void> {
    await execute('qemu-img', 'resize', `${this.folder}/${name}`, size);
  }

  /** Creates a FAT volume whose name is also its label. */
  async createVolume(label: string, files: Readonly<Record<string, string>>): Promise<void> {
    const volume = `${this.folder}/${label}`;
    await rm(volume, { force: true });
    await execute('mkfs.vfat', '-C', '-n', label, volume, '4096');
    for (const [name, content] of Object.entries(files)) {
      await writeFile(`${this.folder}/${name}`, content);
      await execute('mcopy', '-i', volume, `${this.folder}/${name}`, '::');
    }
  }

  /** The machine switches off when the guest restarts. */
  async powerOn({ disks, iso, usbStick, tpm, cardSlots = [2, 3] }: Devices): Promise<void> {
    await this.powerOff();
    const { folder } = this;
    const forwards = [...this.#forwards].map(
      ([guest, host]) => `hostfwd=tcp:127.0.0.1:${host}-${GUEST.address}:${guest}`,
    );
    forwards.push(
      ...Object.values(FILE_PORTS).map(
        (port) => `guestfwd=tcp:${FILE_SERVER}:${port}-cmd:${folder}/port-${port}`,
      ),
      `guestfwd=tcp:${TANG_SERVER}:80-cmd:${folder}/tangd`,
    );
    const options = [
      '-nodefaults -no-reboot -display none -serial stdio -machine q35,smm=on -m 4096 -accel tcg',
      // On an Intel model, Linux switches page tables at each system call (Meltdown), which is very slow to emulate.
      '-cpu qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt,+aes,+pclmulqdq',
      // With randomised addresses, QEMU translates the C library again for every process. systemd applies this setting.
      '-smbios type=11,value=io.systemd.credential:sysctl.extra=kernel.randomize_va_space=0',
      `-monitor unix:${folder}/monitor,server,nowait -device VGA,addr=1`,
      '-global driver=cfi.pflash01,property=secure,value=on',
      `-drive if=pflash,format=raw,readonly=on,file=${FIRMWARE}/OVMF_CODE_4M.ms.fd`,
      `-drive if=pflash,format=raw,file=${folder}/firmware-settings`,
      `-netdev user,id=net,net=10.0.2.0/23,restrict=on,${forwards.join(',')} -netdev hubport,id=uplink,hubid=0,netdev=net`,
      ...cardSlots.map(
        (slot) =>
          `-netdev hubport,id=port${slot},hubid=0 -device virtio-net-pci,netdev=port${slot},addr=${slot.toString(16)},romfile=`,
      ),
      '-device virtio-rng-pci -device virtio-scsi-pci -device qemu-xhci -device i6300esb -action watchdog=none',
      ...disks.map(
        (name, index) =>
          `-drive if=none,id=${name},cache=unsafe,discard=unmap,detect-zeroes=unmap,file=${folder}/${name} -device virtio-blk-pci,drive=${name},serial=${name},bootindex=${index + 1}`,
      ),
    ];
    if (iso !== undefined)
      options.push(
        `-drive if=none,id=iso,media=cdrom,format=raw,file=${iso} -device scsi-cd,drive=iso,bootindex=0`,
      );
    if (usbStick !== undefined)
      options.push(
        `-drive if=none,id=usb,format=raw,file=${folder}/${usbStick} -device usb-storage,drive=usb`,
      );
    if (tpm !== undefined) options.push(await this.#startTpm(tpm));

    this.#serial = '';
    this.#qemu = this.#start('qemu-system-x86_64', ...options.join(' ').split(' '));
    for (const stream of [this.#qemu.stdout, this.#qemu.stderr]) {
      stream?.setEncoding('utf8').on('data', (chunk: string) => {
        this.#serial += chunk;
        appendFileSync(`${folder}/serial.log`, chunk);
      });
    }
  }

  /** Cuts the power. */
  async powerOff(): Promise<void> {
    for (const { child, ended } of this.#processes.splice(0).toReversed()) {
      child.kill('SIGTERM');
      await ended;
    }
  }

  async waitUntilOff(): Promise<void> {
    await waitFor('the machine is off', () => this.#qemu?.exitCode !== null, EMULATED);
  }

  /** Waits for text on the serial console, and returns all that it has shown since the last start or input. */
  waitForConsole(pattern: RegExp): Promise<string> {
    const probe = () => {
      const text = stripVTControlCharacters(this.#serial);
      return pattern.test(text) ? text : notYet(text.slice(-1500));
    };
    return waitFor(`the console shows ${String(pattern)}`, probe, EMULATED);
  }

  /** Types on the serial console. */
  type(text: string): void {
    this.#serial = '';
    this.#qemu?.stdin?.write(text);
  }

  /** Answers a prompt on the serial console. */
  async answer(prompt: RegExp, line: string): Promise<void> {
    await this.waitForConsole(prompt);
    this.type(`${line}\r`);
  }

  /**
   * Runs a shell command as root, through SSH.
   * @throws COMMAND_FAILED
   */
  run(script: string, input = ''): Promise<string> {
    const options = [
      'BatchMode=yes',
      'StrictHostKeyChecking=no',
      'UserKnownHostsFile=/dev/null',
      'LogLevel=error',
      `ConnectTimeout=${scaledMs(20_000) / 1000}`,
      'KexAlgorithms=curve25519-sha256',
    ];
    const login = [
      '-F',
      'none',
      '-i',
      `${this.folder}/key`,
      '-p',
      String(this.#forwards.get(22)),
      'root@127.0.0.1',
    ];
    return run(['ssh', ...options.map((option) => `-o${option}`), ...login, script], {
      clock,
      input,
      deadlineMs: scaledMs(EMULATED.deadlineMs),
    });
  }

  async waitForLogin(): Promise<void> {
    await waitFor('root can log in', () => this.run('echo ok'), { ...EMULATED, intervalMs: 5000 });
  }

  /** Returns the body of a page that the guest serves. */
  fetchPage(guestPort: number, path: string): Promise<string> {
    return execute(
      'curl',
      '-fsSk',
      '--max-time',
      '60',
      `https://127.0.0.1:${this.#forwards.get(guestPort)}${path}`,
    );
  }

  async remove(): Promise<void> {
    await this.powerOff();
    await rm(this.folder, { recursive: true, force: true });
  }

  /** @returns QEMU's options for the chip. */
  async #startTpm(name: string): Promise<string> {
    const [state, socket] = [`${this.folder}/${name}`, `${this.folder}/${name}.socket`];
    await mkdir(state, { recursive: true });
    await rm(socket, { force: true });
    // The firmware hashes the initrd once for each bank, and a new chip has four.
    await execute('swtpm_setup', '--tpm2', '--tpmstate', state, '--pcr-banks', 'sha256', '--not-overwrite');
    this.#start(
      'swtpm',
      'socket',
      '--tpm2',
      '--tpmstate',
      `dir=${state}`,
      '--ctrl',
      `type=unixio,path=${socket}`,
    );
    await waitFor('the TPM listens', () => existsSync(socket), EMULATED);
    return `-chardev socket,id=tpm,path=${socket} -tpmdev emulator,id=tpm,chardev=tpm -device tpm-crb,tpmdev=tpm`;
  }

  #start(...command: string[]): ChildProcess {
    const [program, ...args] = diesWithParent(command);
    const child = spawn(program, args, { detached: true });
    child.stdin.on('error', () => undefined);
    this.#processes.push({ child, ended: once(child, 'exit') });
    return child;
  }
}

function execute(...command: [string, ...string[]]): Promise<string> {
  return run(command, { clock, deadlineMs: scaledMs(120_000) });
}
