/** Manages service addresses with the iproute2 and iputils programs. Needs the net_admin and net_raw capabilities. */
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { runCommand } from '../base/run-command.js';
import { writeProbe, type OpenConnection } from './open-connections.js';
import type { ServiceAddressPort } from './service-address-port.js';

const COMMAND_DEADLINE_MS = 2000;
/** Kept short because a planned move waits for the reset. */
const RESET_TIMEOUT_MS = 200;
/**
 * Sends raw TCP segments. Node has no raw sockets, but every Debian system has Perl (package perl-base). Each peer that
 * reconnects costs a TLS handshake and an authentication challenge, so the rate is limited to 100 a second to leave
 * capacity for calls.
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
/** The delay in noticing a manual change to the interface. It must be shorter than REPAIR_MS_MIN in ownership.ts. */
const ADDRESS_CACHE_MS = 140;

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
    this.forgetAddresses();
    if (!this.has(address)) return;
    const { interface: name, clock, log } = this.#options;
    // arping sends immediately and then waits a second for replies that never come, so it is not awaited.
    runCommand(['arping', '-q', '-U', '-c', '1', '-I', name, address], { clock }).catch((error: unknown) => {
      log.warn({ err: error, address }, 'service address could not be announced');
    });
  }

  async drop(address: string): Promise<void> {
    const { interface: name } = this.#options;
    // `flush` succeeds when there is nothing to remove, whereas `delete` fails.
    await this.#change(['flush', 'dev', name, 'to', `${address}/32`]);
  }

  async resetConnections(address: string): Promise<void> {
    const { clock, log } = this.#options;
    try {
      // Without kernel support (CONFIG_INET_DIAG_DESTROY) this does nothing, and phones notice only when they next
      // send.
      await runCommand(['ss', '--kill', '--tcp', 'src', address], { clock, deadlineMs: RESET_TIMEOUT_MS });
    } catch (error) {
      log.info({ err: error, address }, 'could not reset the connections on a service address');
    }
  }

  /**
   * Sends a TCP probe for each connection that another node had on this address, so that the peer learns that the
   * connection is gone. The address must be on this node.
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

  /**
   * Checks whether another machine answers ARP for this node's address (RFC 5227 2.1.1).
   * @returns Undefined if the check could not run.
   */
  async hasDuplicateNode(address: string): Promise<boolean | undefined> {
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

  /** Makes the next `has` query the kernel. Call this whenever keepalived may have changed the interface. */
  forgetAddresses(): void {
    this.#readAtMs = -Infinity;
  }

  has(address: string): boolean {
    // The loopback interface answers for its whole network, but lists only 127.0.0.1.
    if (this.#options.interface === 'lo' && address.startsWith('127.')) return true;
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#readAtMs >= ADDRESS_CACHE_MS) {
      this.#entries = networkInterfaces()[this.#options.interface] ?? [];
      this.#readAtMs = nowMs;
    }
    return this.#entries.some((entry) => entry.address === address);
  }

  async #change(args: readonly string[]): Promise<void> {
    await runCommand(['ip', 'address', ...args], this.#limits());
    this.forgetAddresses();
  }

  #limits(): { clock: Clock; deadlineMs: number } {
    return { clock: this.#options.clock, deadlineMs: COMMAND_DEADLINE_MS };
  }
}
