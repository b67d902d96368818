/**
 * Maps each Contact that an application accepted to the flow its REGISTER arrived on (RFC 5626; drachtio-server's
 * connection cache). Requests to that Contact use the flow even if nothing listens on the Contact's port, which is
 * normal for TCP and TLS phones.
 *
 * A registration from a new connection, or with the same account, instance and reg-id under a new Contact, replaces the
 * old binding (RFC 5626 6). A phone registered at both service addresses has two bindings, even while this node holds
 * both. The table is bounded and bindings expire.
 */
import type { Clock } from '#cluster/base/clock.js';
import { unquote } from '../message/value-scanner.js';
import type { SipFlow } from '../transport/sip-flow.js';

export interface Binding {
  /** The Contact URI as registered, in wire text. */
  readonly contact: string;
  readonly addressId: string;
  readonly flow: SipFlow;
  readonly expiresWallMs: number;
  /** `+sip.instance` with its brackets and quotes removed. */
  readonly instance?: string;
  readonly regId?: number;
  /** The authenticated user. Absent if the registration needed no authentication. */
  readonly user?: string;
}

export interface BindingTableOptions {
  readonly clock: Clock;
  readonly bindingsMax: number;
  /** Called when a binding is added or renewed. */
  readonly onPut?: (binding: Binding) => void;
  /** Called when a binding expires, is replaced or is removed. */
  readonly onRemoved?: (binding: Binding) => void;
}

/** Reduces a URI to user@host:port, the part that a Contact and a Request-URI have in common. */
export function bindingKey(uri: string): string {
  const colon = uri.indexOf(':');
  const start = colon < 0 ? 0 : colon + 1;
  let end = uri.length;
  for (const mark of [';', '?', '>']) {
    const at = uri.indexOf(mark, start);
    if (at >= 0 && at < end) end = at;
  }
  return uri.slice(start, end).toLowerCase();
}

/**
 * Returns the unquoted `+sip.instance` value.
 * @param params The Contact's parameters.
 */
export function instanceOf(params: Readonly<Record<string, string | true>>): string | undefined {
  const instance = params['+sip.instance'];
  if (typeof instance !== 'string') return undefined;
  return instance.startsWith('"') ? unquote(instance) : instance;
}

function contactKey(contact: string, addressId: string): string {
  return `${bindingKey(contact)}|${addressId}`;
}

/** Key without the port: a TCP or TLS phone may put its connection's port in the Contact, and that port changes. */
function hostKey(contact: string, addressId: string): string {
  return `${bindingKey(contact).replace(/:\d+$/, '')}|${addressId}`;
}

/**
 * Key of a device registration. It includes the Contact user because a phone with several accounts has one instance,
 * and the authenticated user so that a forged instance cannot replace a colleague's binding.
 */
function deviceKey({ contact, instance, regId, addressId, user = '' }: Binding): string | undefined {
  if (instance === undefined) return undefined;
  const [contactUser = ''] = bindingKey(contact).split('@', 1);
  return `${user}|${contactUser}|${instance}|${String(regId ?? 0)}|${addressId}`;
}

export class BindingTable {
  readonly #options: BindingTableOptions;
  /** Keyed by Contact and service address. */
  readonly #byContact = new Map<string, Binding>();
  /** Only a few entries. */
  readonly #addressIds = new Set<string>();
  readonly #byDevice = new Map<string, Binding>();
  /** The newest binding for each user and host. */
  readonly #byHost = new Map<string, Binding>();
  /** Expiry in monotonic ms, so that a wall-clock step does not drop bindings. */
  readonly #expiresMs = new WeakMap<Binding, number>();

  constructor(options: BindingTableOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#byContact.size;
  }

  [Symbol.iterator](): IterableIterator<Binding> {
    return this.#byContact.values();
  }

  put(binding: Binding): void {
    const device = deviceKey(binding);
    const before = device === undefined ? undefined : this.#byDevice.get(device);
    if (before !== undefined && bindingKey(before.contact) !== bindingKey(binding.contact))
      this.#drop(before);
    const key = contactKey(binding.contact, binding.addressId);
    this.#addressIds.add(binding.addressId);
    if (this.#isFullFor(key)) this.#sweep();
    if (this.#isFullFor(key)) return;
    this.#byContact.set(key, binding);
    const { clock } = this.#options;
    this.#expiresMs.set(binding, clock.monotonicMs() + binding.expiresWallMs - clock.wallMs());
    this.#byHost.set(hostKey(binding.contact, binding.addressId), binding);
    if (device !== undefined) this.#byDevice.set(device, binding);
    this.#options.onPut?.(binding);
  }

  remove(contact: string, addressId: string): void {
    const binding = this.#byContact.get(contactKey(contact, addressId));
    if (binding !== undefined) this.#drop(binding);
  }

  /** Returns the Contact's binding at each service address where it is registered. */
  findAll(uri: string): readonly Binding[] {
    return [...this.#addressIds].flatMap((addressId) => {
      const binding = this.#byContact.get(contactKey(uri, addressId));
      if (binding === undefined || !this.#isExpired(binding)) return binding ?? [];
      this.#drop(binding);
      return [];
    });
  }

  /** Returns the newest binding with the same user and host, on any port, for each service address. */
  findAllOfHost(uri: string): readonly Binding[] {
    return [...this.#addressIds].flatMap((addressId) => {
      const newest = this.#byHost.get(hostKey(uri, addressId));
      return newest === undefined ? [] : this.findAll(newest.contact);
    });
  }

  /** Removes the bindings of a closed connection. Those phones are unreachable until they register again. */
  forgetConnection(connectionId: number): readonly Binding[] {
    const lost = [...this.#byContact.values()].filter(({ flow }) => flow.connectionId === connectionId);
    for (const binding of lost) this.#drop(binding);
    return lost;
  }

  /** An existing binding can always be renewed. */
  #isFullFor(key: string): boolean {
    return this.#byContact.size >= this.#options.bindingsMax && !this.#byContact.has(key);
  }

  #sweep(): void {
    for (const binding of [...this.#byContact.values()]) if (this.#isExpired(binding)) this.#drop(binding);
  }

  #isExpired(binding: Binding): boolean {
    return this.#options.clock.monotonicMs() >= (this.#expiresMs.get(binding) ?? 0);
  }

  #drop(binding: Binding): void {
    this.#byContact.delete(contactKey(binding.contact, binding.addressId));
    const host = hostKey(binding.contact, binding.addressId);
    if (this.#byHost.get(host) === binding) this.#byHost.delete(host);
    const device = deviceKey(binding);
    if (device !== undefined && this.#byDevice.get(device) === binding) this.#byDevice.delete(device);
    this.#options.onRemoved?.(binding);
  }
}
