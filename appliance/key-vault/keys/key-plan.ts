/** The names and lifetimes of the vault's keys. Pure. */
import { DAY_MS } from '#cluster/base/durations.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type { VaultKey } from '#cluster/contracts/key-vault.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';

/** A quarter's key is generated this long before the quarter, and recorders use it from then on. */
const LEAD_MS = 14 * DAY_MS;
/** With the lead, this leaves 35 days from a rotation to the old key's expiry, so the 30-day alarm means a fault. */
const GRACE_MS = 21 * DAY_MS;

export const CERTIFICATE_NAMES = [...RETENTION_CLASSES, 'export', 'destruction'] as const;
export type CertificateName = (typeof CERTIFICATE_NAMES)[number];

/**
 * Everything about a key except its value. It is stored as the key's label in the token, so that the certificates can be
 * rebuilt from the token alone.
 */
export interface KeyName {
  readonly certificate: CertificateName;
  /** `primary`, `signing`, or the quarter of an encryption subkey. */
  readonly role: string;
  /** Whole seconds. It is part of the OpenPGP fingerprint. */
  readonly createdWallMs: number;
}

/** At most 40 bytes, which is the limit of some tokens. */
export function formatLabel({ certificate, role, createdWallMs }: KeyName): string {
  return `wardline ${certificate} ${role} ${String(createdWallMs / 1000)}`;
}

/** Returns undefined for another application's key. */
export function findKeyName(label: string): KeyName | undefined {
  const [, name, role, seconds] = /^wardline (\w+) (primary|signing|\d{4}Q[1-4]) (\d+)$/.exec(label) ?? [];
  const certificate = CERTIFICATE_NAMES.find((candidate) => candidate === name);
  if (certificate === undefined || role === undefined) return undefined;
  return { certificate, role, createdWallMs: Number(seconds) * 1000 };
}

export function isEncryptionKey<Name extends KeyName>(
  name: Name,
): name is Name & { certificate: RetentionClass } {
  return name.role !== 'primary' && name.role !== 'signing';
}

/** Returns the quarter whose keys must exist at a time. */
export function duePeriod(nowWallMs: number): string {
  const date = new Date(nowWallMs + LEAD_MS);
  return `${String(date.getUTCFullYear())}Q${String(Math.floor(date.getUTCMonth() / 3) + 1)}`;
}

/** Returns the expiry of a quarter's keys, or the same date a number of years later. */
export function periodExpiryWallMs(period: string, yearsLater = 0): number {
  return Date.UTC(Number(period.slice(0, 4)) + yearsLater, 3 * Number(period.slice(5))) + GRACE_MS;
}

/**
 * Chooses the key to which a part is rewrapped. It is never one that can be destroyed before the part's present key,
 * because the caller could then shorten a recording's retention without anyone's signature.
 * @param keys Oldest first.
 */
export function findRewrapTarget(
  keys: readonly VaultKey[],
  source: VaultKey,
  retentionClass: RetentionClass,
  period: string | undefined,
): VaultKey | undefined {
  const candidates = keys.filter(
    (key) =>
      key.retentionClass === retentionClass &&
      key.destroyedWallMs === null &&
      key.destroyableWallMs >= source.destroyableWallMs,
  );
  const chosenPeriod = (
    period === undefined ? candidates.at(-1) : candidates.find((key) => key.period >= period)
  )?.period;
  return candidates.findLast((key) => key.period === chosenPeriod);
}
