/**
 * A validated config carries a checksum: a digest of its content and the schema release. An unchanged config need not be
 * validated again, while an edited one is. The checksum guards against mistakes, not attacks, because write access to the
 * file is enough to forge it. Pure.
 *
 * The file keeps the field name of release 1.0:
 *
 *     { "seal": "<sha256 in hex>", "config": { ... } }
 */
import { sha256Of } from '#cluster/base/sha256.js';
import type { ConfigKind } from '#cluster/schema/problems.js';

/**
 * Increment this whenever a schema changes (a test enforces it), so that a config from another release is validated
 * again.
 */
export const SCHEMA_RELEASE = 35;

function digest(kind: ConfigKind, config: unknown): string {
  const text = `${kind} ${String(SCHEMA_RELEASE)} ${JSON.stringify(config)}`;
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

/** @param input The parsed JSON of a file, with or without a checksum. */
export function openChecksummed(kind: ConfigKind, input: unknown): OpenedConfig {
  if (typeof input !== 'object' || input === null || !('seal' in input) || !('config' in input)) {
    return { config: input, isValidated: false };
  }
  return { config: input.config, isValidated: input.seal === digest(kind, input.config) };
}
