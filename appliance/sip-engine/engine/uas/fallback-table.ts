/** Looks up the `fallback` configuration, which routes certain INVITEs when no application responds. */
import type { FallbackConfig, FallbackTarget } from '../../config/engine-config.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { parseSipUri } from '../../message/sip-uri.js';
import type { ProxyPlan } from './new-requests.js';

/** Returns the user part without dial string parameters, as in `120;phone-context=ward.example`. */
function userOf(uri: string): string {
  // An IMS network often has a tel URI in To.
  const user = /^tel:/i.test(uri) ? uri.slice('tel:'.length) : ignoringSyntax(() => parseSipUri(uri).user);
  return user?.split(';', 1)[0] ?? '';
}

function withUser(uri: string, user: string): string {
  return uri.includes('@') ? uri : uri.replace(':', `:${user}@`);
}

export class FallbackTable {
  readonly #config: FallbackConfig;
  readonly #targets: ReadonlyMap<string, readonly FallbackTarget[]>;
  /** Number prefixes. The list is short, so it is searched linearly. */
  readonly #prefixes: readonly string[];

  constructor(config: FallbackConfig) {
    this.#config = config;
    this.#targets = new Map(
      config.routes.flatMap(({ users, targets }) => users.map((user) => [user, targets])),
    );
    this.#prefixes = [...this.#targets.keys()].filter((user) => user.endsWith('*'));
  }

  get afterMs(): number {
    return this.#config.afterMs;
  }

  get callsMax(): number {
    return this.#config.callsMax ?? Infinity;
  }

  has(request: SipMessage): boolean {
    return this.#targetsOf(this.#dialled(request)) !== undefined;
  }

  /** Checks whether the dialled number is in the table, and all of its targets satisfy a condition. */
  leadsOnlyTo(request: SipMessage, isMatch: (host: string, port: number) => boolean): boolean {
    const matches = ({ uri }: FallbackTarget): boolean => {
      const target = ignoringSyntax(() => parseSipUri(uri));
      return target?.port !== undefined && isMatch(target.host, target.port);
    };
    return this.#targetsOf(this.#dialled(request))?.every(matches) === true;
  }

  /** @returns The proxy plan, or undefined if the dialled number is not in the table. */
  find(request: SipMessage): ProxyPlan | undefined {
    const user = this.#dialled(request);
    const found = this.#targetsOf(user);
    if (found === undefined) return undefined;
    const targets = found.map((target) => ({ ...target, uri: withUser(target.uri, user) }));
    const byUri = new Map(targets.map((target) => [target.uri, target]));
    return {
      destinations: targets.map(({ uri }) => uri),
      // Stay in the signalling path: the carrier accepts requests only from us, and phones may not be able to reach it.
      remainInDialog: true,
      followRedirects: true,
      simultaneous: false,
      provisionalTimeoutMs: this.#config.triedMs,
      requestUriOf: (uri) => byUri.get(uri)?.requestUri ?? uri,
      replacing: (uri) => {
        const { identity, diversion, route } = byUri.get(uri) ?? {};
        const headers = { 'P-Asserted-Identity': identity, Diversion: diversion, Route: route };
        return Object.entries(headers).flatMap(([name, value]) =>
          value === undefined ? [] : { name, value },
        );
      },
    };
  }

  #targetsOf(user: string): readonly FallbackTarget[] | undefined {
    const prefix = this.#prefixes.find((one) => user.startsWith(one.slice(0, -1)));
    return this.#targets.get(user) ?? (prefix === undefined ? undefined : this.#targets.get(prefix));
  }

  /**
   * Returns the dialled user. A call on a registered trunk is addressed to our Contact, and the dialled number is in
   * To.
   */
  #dialled(request: SipMessage): string {
    const user = userOf(request.requestUri);
    return this.#config.registeredAs.includes(user) ? userOf(request.to.uri) : user;
  }
}
