/**
 * Applies digest authentication to new requests before any application sees them. The application receives an
 * Authorization header that contains only the authenticated `username`. Requests from exempt sources are identified by
 * address and have any Authorization header removed, unless they come from a phone on such a gateway.
 */
import { readFileSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import type { RefusedRegistration } from '#cluster/contracts/sip-engine.js';
import type { DigestConfig } from '../../config/engine-config.js';
import { readKeyFile } from '../../config/read-key-file.js';
import { DigestAuthenticator, type DigestSecrets } from '../../digest/digest-authenticator.js';
import { sipErrors } from '../../errors.js';
import { reasonPhrase } from '../../message/reason-phrases.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { parseSipUri } from '../../message/sip-uri.js';
import { NetworkSet } from '../../transport/network-set.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import type { Rejection } from './decide-rejection.js';

export interface DigestGateOptions {
  readonly digest: DigestConfig;
  readonly clock: Clock;
  readonly addressId: string;
  readonly metrics: { countRefused(reason: string): void };
  /** Report failed and successful authentication to the transport guard. */
  readonly penalise: (address: string) => void;
  readonly vouch: (address: string) => void;
  /** Reports a REGISTER in which neither the user name nor the authentication name is a phone's. */
  readonly onUnknownUser: (address: string) => void;
}

/** Minimum size of the nonce key; see `DigestOptions`. */
const KEY_BYTES_MIN = 32;

/** A phone responds to a challenge within milliseconds. */
const CHALLENGE_RESPONSE_MS = 5000;

export type Credentials = ReadonlyMap<string, DigestSecrets>;

/** An analogue port of a gateway that is also a trunk. */
export interface GatewayPhone {
  readonly user: string;
  readonly extension: string;
  readonly sources: readonly string[];
}

/** Length of each hash in hexadecimal digits. */
const HASH_DIGITS: Readonly<Record<string, number>> = { sha256: 64, md5: 32 };

/** Validates a user's hashes. A plain password in the file would otherwise fail every login without explanation. */
function findSecretsProblem(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return 'has no hashes';
  const hashes = Object.entries(value);
  if (hashes.length === 0) return 'has no hashes';
  for (const [name, hex] of hashes) {
    const digits = Object.hasOwn(HASH_DIGITS, name) ? HASH_DIGITS[name] : undefined;
    if (digits === undefined) return `has the unsupported hash "${name}"; use sha256 or md5`;
    const isHash = typeof hex === 'string' && hex.length === digits && /^[0-9a-f]*$/.test(hex);
    if (!isHash) return `needs ${String(digits)} lower-case hexadecimal digits for ${name}`;
  }
  return undefined;
}

/** Hides the JSON parser's message, which quotes the file and therefore its secrets. */
function reasonOf(error: unknown): string {
  return error instanceof SyntaxError ? 'the file is not valid JSON' : (error as Error).message;
}

function readCredentials(file: string): Credentials {
  return parseCredentials(file, () => JSON.parse(readFileSync(file, 'utf8')));
}

/**
 * @param file Names the source in the error.
 * @throws SIP_BAD_CREDENTIALS
 */
export function parseCredentials(file: string, load: () => unknown): Credentials {
  try {
    const read = load();
    if (typeof read !== 'object' || read === null || Array.isArray(read))
      throw new TypeError('the file must contain a JSON object keyed by user name');
    const users = new Map<string, DigestSecrets>();
    for (const [user, secrets] of Object.entries(read as Record<string, unknown>)) {
      const problem = findSecretsProblem(secrets);
      if (problem !== undefined) throw new TypeError(`user "${user}" ${problem}`);
      users.set(user, secrets as DigestSecrets);
    }
    return users;
  } catch (error) {
    throw sipErrors.SIP_BAD_CREDENTIALS({ file, reason: reasonOf(error) });
  }
}

/** Returns the user that a REGISTER registers. */
function findAor({ to }: SipMessage): string | undefined {
  return /^sips?:([^@]*)@/i.exec(to.uri)?.[1];
}

export class DigestGate {
  readonly #options: DigestGateOptions;
  readonly #methods: ReadonlySet<string>;
  #exempt: NetworkSet;
  #gatewayPhones: readonly (GatewayPhone & { readonly networks: NetworkSet })[] = [];
  readonly #authenticator: DigestAuthenticator;
  #credentials: Credentials;
  #isReplaced = false;
  /** Holds only configured users, so that a scanner cannot fill it. */
  readonly #refused = new Map<string, RefusedRegistration>();
  /** The first challenge to which each configured user has not responded yet. */
  readonly #challenged = new Map<string, RefusedRegistration>();

  /** @throws SIP_BAD_CREDENTIALS, SIP_BAD_KEY */
  constructor(options: DigestGateOptions) {
    const { digest, clock, addressId } = options;
    this.#options = options;
    this.#methods = new Set(digest.methods);
    this.#exempt = new NetworkSet(digest.exemptSources);
    this.#credentials = readCredentials(digest.credentialsFile);
    this.#authenticator = new DigestAuthenticator({
      realm: digest.realm,
      algorithms: digest.algorithms,
      key: readKeyFile(digest.keyFile, 'digest.keyFile', KEY_BYTES_MIN),
      addressId,
      clock,
      find: (username) => this.#credentials.get(username),
    });
  }

  /**
   * Reloads the credentials file, so that added and removed phones take effect.
   * @throws SIP_BAD_CREDENTIALS, in which case the old credentials remain in use.
   */
  reload(): void {
    if (!this.#isReplaced) this.#credentials = readCredentials(this.#options.digest.credentialsFile);
  }

  /** Replaces the users and the exempt sources. The credentials file is not read again afterwards. */
  replace(
    credentials: Credentials,
    exemptSources: readonly string[],
    gatewayPhones: readonly GatewayPhone[] = [],
  ): void {
    this.#gatewayPhones = gatewayPhones.map((one) => ({ ...one, networks: new NetworkSet(one.sources) }));
    this.#credentials = credentials;
    this.#exempt = new NetworkSet(exemptSources);
    this.#isReplaced = true;
  }

  /** The last refused REGISTER of each user. */
  get refused(): ReadonlyMap<string, RefusedRegistration> {
    const dueWallMs = this.#options.clock.wallMs() - CHALLENGE_RESPONSE_MS;
    return new Map([
      ...this.#refused,
      ...[...this.#challenged].filter(([, { atWallMs }]) => atWallMs <= dueWallMs),
    ]);
  }

  /** Records that an authenticated REGISTER was refused because another party has its Contact. */
  noteForeignContact(user: string, address: string): void {
    this.#refused.set(user, { reason: 'foreignContact', address, atWallMs: this.#options.clock.wallMs() });
  }

  isExempt(address: string): boolean {
    return this.#exempt.has(address);
  }

  /**
   * Returns the username of a request that was authenticated here or by the partner.
   * @param address The request's original source address.
   * @returns undefined if the request did not require authentication.
   */
  findUser(request: SipMessage, address: string): string | undefined {
    if (!this.#needsProof(request, address)) return undefined;
    return this.#authenticator.findUser(request.headerAll('Authorization'));
  }

  /** @returns The challenge or rejection to send, or undefined if the request may pass. */
  check(request: SipMessage, source: SipFlow): Rejection | undefined {
    if (!this.#needsProof(request, source.remoteAddress)) return undefined;
    const { metrics, penalise, vouch } = this.#options;
    const { method } = request;
    const headerValues = request.headerAll('Authorization');
    // A trunk's address is never penalised, so it must not be able to try the passwords of other phones.
    const port = this.#findGatewayPhone(request, source.remoteAddress);
    if (port !== undefined && (this.#authenticator.findUser(headerValues) ?? port.user) !== port.user)
      return { status: 403, reason: reasonPhrase(403) };
    const verdict = this.#authenticator.verify({ method, headerValues });
    if (method === 'REGISTER') this.#noteChallenge(request, source.remoteAddress, headerValues.length === 0);
    if (verdict.kind === 'accepted') {
      vouch(source.remoteAddress);
      return undefined;
    }
    metrics.countRefused(verdict.why);
    if (method === 'REGISTER' && (verdict.kind === 'refused' || verdict.why === 'wrong-response'))
      this.#noteRefusal(request, source.remoteAddress, verdict.kind === 'refused');
    if (verdict.isFailure) penalise(source.remoteAddress);
    if (verdict.kind === 'refused') return { status: verdict.status, reason: reasonPhrase(verdict.status) };
    const headers = this.#authenticator
      .challenges(verdict.stale)
      .map((value) => ({ name: 'WWW-Authenticate', value }));
    return { status: 401, reason: reasonPhrase(401), headers };
  }

  #needsProof(request: SipMessage, address: string): boolean {
    if (!this.#methods.has(request.method)) return false;
    return !this.#exempt.has(address) || this.#findGatewayPhone(request, address) !== undefined;
  }

  #findGatewayPhone(request: SipMessage, address: string): GatewayPhone | undefined {
    if (this.#gatewayPhones.length === 0) return undefined;
    const from = ignoringSyntax(() => parseSipUri(request.from.uri).user);
    return this.#gatewayPhones.find(
      ({ user, extension, networks }) => (from === user || from === extension) && networks.has(address),
    );
  }

  #noteChallenge(request: SipMessage, address: string, isChallenged: boolean): void {
    const user = findAor(request);
    if (user === undefined || !this.#credentials.has(user)) return;
    if (!isChallenged) this.#challenged.delete(user);
    else if (!this.#challenged.has(user))
      this.#challenged.set(user, {
        reason: 'noCredentials',
        address,
        atWallMs: this.#options.clock.wallMs(),
      });
  }

  /** A phone with a wrong login name is recognised by the address that it tries to register. */
  #noteRefusal(request: SipMessage, address: string, isMalformed: boolean): void {
    const login = this.#authenticator.findUser(request.headerAll('Authorization'));
    const user = [login, findAor(request)].find((name) => name !== undefined && this.#credentials.has(name));
    if (user === undefined) {
      this.#options.onUnknownUser(address);
      return;
    }
    const reason = isMalformed ? 'digest' : user === login ? 'password' : 'loginName';
    this.#refused.set(user, { reason, address, atWallMs: this.#options.clock.wallMs() });
  }
}
