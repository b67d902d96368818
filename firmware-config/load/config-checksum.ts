/**
 * A validated config carries a checksum: a digest of its content and the schema release. An unchanged config need not be
 * validated again, while an edited one is. The checksum guards against mistakes, not attacks, because write access to the
 * file is enough to forge it. Pure.
 *
 * The format of the file:
 *
 *     { "seal": "<sha256 in hex>", "config": { ... } }
 */
import { sha256Of } from '#cluster/base/sha256.js';
import type { ConfigKind } from '#cluster/schema/problems.js';

/**
 * Increment this whenever a schema changes (a test enforces it), so that a config from another release is validated
 * again.
 */
export const SCHEMA_RELEASE = 42;

function digest(kind: ConfigKind, config: unknown, release = SCHEMA_RELEASE): string {
  const text = `${kind} ${String(release)} ${JSON.stringify(config)}`;
  return sha256Of(text);
}

/**
 * Adds the checksum to a config.
 * @param config A complete, validated config, as returned by `parseSite` and the other parsers.
 * @returns The text of the file.
 */
export function withChecksum(kind: ConfigKind, config: object): string {
  return `${JSON.stringify({ seal: digest(kind, config), config }, undefined, 2)}\n`;
}

export interface OpenedConfig {
  /** The config without its checksum. */
  readonly config: unknown;
  /** True if the config was validated by this schema release and has not changed since. */
  readonly isValidated: boolean;
}

function hasChecksum(input: unknown): input is { readonly seal: unknown; readonly config: unknown } {
  return typeof input === 'object' && input !== null && 'seal' in input && 'config' in input;
}

/** @param input The parsed JSON of a file, with or without a checksum. */
export function openChecksummed(kind: ConfigKind, input: unknown): OpenedConfig {
  if (!hasChecksum(input)) return { config: input, isValidated: false };
  return { config: input.config, isValidated: input.seal === digest(kind, input.config) };
}

/** Returns whether the parsed file is unchanged since a schema release before this one has validated it. */
export function isOfReleaseBefore(schemaRelease: number, kind: ConfigKind, input: unknown): boolean {
  if (!hasChecksum(input)) return false;
  const earlier = Array.from({ length: schemaRelease }, (_, release) => digest(kind, input.config, release));
  return earlier.some((one) => one === input.seal);
}
