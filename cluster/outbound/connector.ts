/**
 * Opens every connection to an address that a user has entered or that another system has supplied. A name is resolved
 * once, and only addresses that have passed the policy are dialled, so a name that changes its answer gains nothing.
 */
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { connect as connectTls } from 'node:tls';
import { outboundErrors } from './errors.js';
import { findRefusalReason, type OutboundPolicy } from './policy.js';

export interface Destination {
  readonly host: string;
  readonly port: number;
}

/** In PEM. Without `ca`, the server's certificate must come from a public authority. */
export interface TlsSettings {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

export interface Target extends Destination {
  readonly tls?: TlsSettings | undefined;
}

export interface Refusal {
  /** As `host:port`. */
  readonly destination: string;
  readonly reason: string;
}

export interface ConnectorOptions {
  readonly policy: OutboundPolicy;
  /** Called for each refused connection. */
  readonly onRefused?: (refusal: Refusal) => void;
  /** Returns the IP addresses of a name. Default: the system's resolver. */
  readonly resolve?: (name: string) => Promise<readonly string[]>;
}

export function destinationOf({ hostname, port, protocol }: URL): Destination {
  return { host: hostname, port: Number(port || (protocol === 'https:' ? 443 : 80)) };
}

const withoutBrackets = (host: string): string => host.replace(/^\[(.*)\]$/, '$1');

export async function resolveWithSystem(name: string): Promise<readonly string[]> {
  return (await lookup(name, { all: true })).map(({ address }) => address);
}

/** A lookup cannot be cancelled, so its result is abandoned instead. */
function untilAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      reject(new Error('the name was not resolved before the deadline'));
    };
    signal.addEventListener('abort', abort);
    void work.then(resolve, reject).finally(() => {
      signal.removeEventListener('abort', abort);
    });
  });
}

export class Connector {
  readonly options: ConnectorOptions;

  constructor(options: ConnectorOptions) {
    this.options = options;
  }

  /** Checks a destination without connecting. A name that cannot be resolved now is left to `connect`. */
  async findRefusal(destination: Destination, signal: AbortSignal): Promise<Refusal | undefined> {
    const result = await this.#check(destination, signal).catch(() => []);
    return 'reason' in result ? result : undefined;
  }

  /**
   * Connects, and verifies the server's certificate if TLS is used.
   * @param signal Destroys the socket whenever it is aborted, also after this has returned.
   * @throws OUTBOUND_REFUSED, or the system's or OpenSSL's error. Nothing has been sent in either case.
   */
  async connect(target: Target, signal: AbortSignal): Promise<Socket> {
    const addresses = await this.#check(target, signal);
    if ('reason' in addresses) {
      this.options.onRefused?.(addresses);
      throw outboundErrors.OUTBOUND_REFUSED({ ...addresses });
    }
    signal.throwIfAborted();
    const { port, tls } = target;
    const host = withoutBrackets(target.host);
    const answers = addresses.map((address) => ({ address, family: isIP(address) }));
    const lookUpChecked: LookupFunction = (_name, _options, done) => {
      process.nextTick(done, null, answers);
    };
    const options = { host, port, lookup: lookUpChecked, autoSelectFamily: true };
    const serverName = isIP(host) === 0 ? { servername: host } : {};
    const socket =
      tls === undefined
        ? connect(options)
        : connectTls({ ...tls, ...options, ...serverName, minVersion: 'TLSv1.2' });
    const abort = (): void => {
      socket.destroy(new Error('no reply before the deadline'));
    };
    signal.addEventListener('abort', abort);
    socket.on('close', () => {
      signal.removeEventListener('abort', abort);
    });
    socket.on('error', () => socket.destroy());
    await once(socket, tls === undefined ? 'connect' : 'secureConnect');
    return socket.setNoDelay();
  }

  /** Returns the permitted addresses. One is enough, because Windows servers also register link-local ones in DNS. */
  async #check({ host, port }: Destination, signal: AbortSignal): Promise<readonly string[] | Refusal> {
    signal.throwIfAborted();
    const { policy, resolve = resolveWithSystem } = this.options;
    const name = withoutBrackets(host);
    const addresses = isIP(name) === 0 ? await untilAborted(resolve(name), signal) : [name];
    const local = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
    const reasons = addresses.map((address) => findRefusalReason(policy, local, address, port));
    const permitted = addresses.filter((_, index) => reasons[index] === undefined);
    if (permitted.length > 0) return permitted;
    return { destination: `${host}:${String(port)}`, reason: reasons[0] ?? 'not an address' };
  }
}
