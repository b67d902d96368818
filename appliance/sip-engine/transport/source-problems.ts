/**
 * Remembers why a device could not connect or register before it was known which phone it is. An entry stays until its
 * address authenticates, or newer entries displace it.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { SourceProblem } from '#cluster/contracts/sip-engine.js';

type Reason = SourceProblem['reason'];

/** A scanner must not be able to fill the memory. */
const SOURCES_MAX = 500;

/** The endings of OpenSSL's error codes. An `ALERT` is what the phone has sent (RFC 8446 6.2). */
const HANDSHAKE_ERRORS: readonly (readonly [RegExp, Reason])[] = [
  [/ALERT_UNKNOWN_CA$/, 'certificateUntrusted'],
  [/ALERT_CERTIFICATE_EXPIRED$/, 'certificateExpired'],
  [/ALERT_(BAD_CERTIFICATE|UNSUPPORTED_CERTIFICATE|CERTIFICATE_UNKNOWN)$/, 'certificateRejected'],
  [/(UNSUPPORTED_PROTOCOL|VERSION_TOO_LOW|ALERT_PROTOCOL_VERSION)$/, 'tlsVersion'],
  [
    /NO_(SHARED_CIPHER|SHARED_SIGNATURE_ALGORITHMS|SUITABLE_KEY_SHARE|SUITABLE_SIGNATURE_ALGORITHM)$/,
    'tlsCipher',
  ],
  [/WRONG_VERSION_NUMBER$/, 'notTls'],
];

export function diagnoseHandshake({ code = '' }: NodeJS.ErrnoException): Reason {
  return HANDSHAKE_ERRORS.find(([pattern]) => pattern.test(code))?.[1] ?? 'handshakeAborted';
}

/** Whether the bytes begin a TLS handshake record (RFC 8446 5.1). */
export function isTlsHandshake(bytes: Buffer): boolean {
  return bytes[0] === 22 && bytes[1] === 3;
}

export class SourceProblems {
  readonly #clock: Clock;
  readonly #isTrusted: (address: string) => boolean;
  /** Oldest first. */
  readonly #byAddress = new Map<string, SourceProblem>();

  /** @param isTrusted Whether the address is a carrier's or another node's, and so no phone's. */
  constructor(clock: Clock, isTrusted: (address: string) => boolean) {
    this.#clock = clock;
    this.#isTrusted = isTrusted;
  }

  note(address: string, reason: Reason): void {
    if (this.#isTrusted(address)) return;
    this.#byAddress.delete(address);
    this.#byAddress.set(address, { address, reason, atWallMs: this.#clock.wallMs() });
    const [oldest = ''] = this.#byAddress.keys();
    if (this.#byAddress.size > SOURCES_MAX) this.#byAddress.delete(oldest);
  }

  forget(address: string): void {
    this.#byAddress.delete(address);
  }

  list(): readonly SourceProblem[] {
    return [...this.#byAddress.values()];
  }
}
