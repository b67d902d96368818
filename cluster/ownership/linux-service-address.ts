/** Service addresses by the programs of iproute2 and iputils; needs the capabilities net_admin and net_raw. */
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { runCommand } from '../base/run-command.js';
import { writeProbe, type OpenConnection } from './open-connections.js';
import type { ServiceAddressPort } from './service-address-port.js';

const COMMAND_DEADLINE_MS = 2000;
/** A move waits for it. */
const RESET_MS_MAX = 200;
/**
 * Node has no raw sockets, and each Debian has this (package perl-base). Who connects anew needs a handshake of TLS and is asked
 * for his password: 100 a second leave room for calls.
 */
const SEND_SEGMENTS = `
  socket(my $raw, PF_INET, SOCK_RAW, 6) or die "no raw socket: $!\\n";
  bind($raw, pack_sockaddr_in(0, inet_aton(shift))) or die "no such address here: $!\\n";
  while (<STDIN>) {
    my ($to, $segment) = split;
    send($raw, pack("H*", $segment), 0, pack_sockaddr_in(0, inet_aton($to)));
    select(undef, undef, undef, 0.01);
  }`;
const SEGMENT_MS_MAX = 20;
/** Of one look at both addresses. */
const SAME_LOOK_MS = 1;

export interface LinuxServiceAddressOptions {
  readonly interface: string;
  readonly clock: Clock;
  readonly log: Log;
}

export class LinuxServiceAddress implements ServiceAddressPort {
  readonly #options: LinuxServiceAddressOptions;
  #entries: readonly NetworkInterfaceInfo[] = [];
  #readAtMs = -Infinity;

  constructor(options: LinuxServiceAddressOptions) {
    this.#options = options;
  }

  async take(address: string): Promise<void> {
    const { interface: name } = this.#options;
    await this.#change(['replace', `${address}/32`, 'dev', name]);
    this.announce(address);
  }

  announce(address: string): void {
    if (!this.has(address)) return;
    const { interface: name, clock, log } = this.#options;
    // arping sends at once and then waits a second for answers that cannot come; nobody waits with it.
    runCommand(['arping', '-q', '-U', '-c', '1', '-I', name, address], { clock }).catch((error: unknown) => {
      log.warn({ err: error, address }, 'service address could not be announced');
    });
  }

  async drop(address: string): Promise<void> {
    const { interface: name } = this.#options;
    // `flush` succeeds when there is nothing to remove, `delete` does not.
    await this.#change(['flush', 'dev', name, 'to', `${address}/32`]);
  }

  async resetConnections(address: string): Promise<void> {
    const { clock, log } = this.#options;
    try {
      // Without kernel support (CONFIG_INET_DIAG_DESTROY) nothing happens, and phones notice when they speak next.
      await runCommand(['ss', '--kill', '--tcp', 'src', address], { clock, deadlineMs: RESET_MS_MAX });
    } catch (error) {
      log.info({ err: error, address }, 'could not reset the connections on a service address');
    }
  }

  /**
   * Peers of connections that another node had with this address, which is here now, find out that nobody has them any more.
   * @throws COMMAND_FAILED
   */
  async probe(address: string, connections: readonly OpenConnection[]): Promise<void> {
    const { clock } = this.#options;
    const lines = connections.map(
      (one) => `${one.remoteAddress} ${writeProbe(address, one).toString('hex')}\n`,
    );
    const command = ['perl', '-MSocket', '-e', SEND_SEGMENTS, address] as const;
    const deadlineMs = COMMAND_DEADLINE_MS + SEGMENT_MS_MAX * lines.length;
    await runCommand([...command], { clock, input: lines.join(''), deadlineMs });
  }

  /** Whether another machine answers for this address of ours (RFC 5227 2.1.1); undefined: nobody could be asked. */
  async hasTwin(address: string): Promise<boolean | undefined> {
    const { interface: name, log } = this.#options;
    try {
      await runCommand(['arping', '-q', '-D', '-c', '1', '-w', '1', '-I', name, address], this.#limits());
      return false;
    } catch (error) {
      const isAnswered = error instanceof Error && error.message.includes('ended with 1');
      if (!isAnswered) log.warn({ err: error, address }, 'could not check for a duplicate address');
      return isAnswered ? true : undefined;
    }
  }

  has(address: string): boolean {
    // Both addresses are looked at in one go, 50 times a second, and the kernel is asked once for both.
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#readAtMs >= SAME_LOOK_MS) {
      this.#entries = networkInterfaces()[this.#options.interface] ?? [];
      this.#readAtMs = nowMs;
    }
    return this.#entries.some((entry) => entry.address === address);
  }

  async #change(words: readonly string[]): Promise<void> {
    await runCommand(['ip', 'address', ...words], this.#limits());
    // Whoever has looked while the program ran may have seen what was before.
    this.#readAtMs = -Infinity;
  }

  #limits(): { clock: Clock; deadlineMs: number } {
    return { clock: this.#options.clock, deadlineMs: COMMAND_DEADLINE_MS };
  }
}
