/**
 * A validated config carries a seal: a digest of its content and the schema release. An unchanged config need not be
 * validated again, while an edited one is. The seal guards against mistakes, not attacks, because write access to the
 * file is enough to forge it. Pure.
 *
 *     { "seal": "<sha256 in hex>", "document": { ... } }
 */
import { createHash } from 'node:crypto';
import type { ConfigKind } from '../validate/problems.js';

/**
 * Increment this whenever a schema changes (a test enforces it), so that a config from another release is validated
 * again.
 */
export const SCHEMA_RELEASE = 16;

function digest(kind: ConfigKind, document: unknown): string {
  const text = `${kind} ${String(SCHEMA_RELEASE)} ${JSON.stringify(document)}`;
  return createHash('sha256').update(text).digest('hex');
}

/**
 * Seals a config.
 * @param document A complete, validated config, as returned by `parseSite` and the other parsers.
 * @returns The text of the file.
 */
export function sealConfig(kind: ConfigKind, document: object): string {
  return `${JSON.stringify({ seal: digest(kind, document), document }, undefined, 2)}\n`;
}

export interface OpenedConfig {
  /** The config without its seal. */
  readonly document: unknown;
  /** True if the config was validated by this schema release and has not changed since. */
  readonly isSealed: boolean;
}

/** @param input The parsed JSON of a file, with or without a seal. */
export function openSealed(kind: ConfigKind, input: unknown): OpenedConfig {
  if (typeof input !== 'object' || input === null || !('seal' in input) || !('document' in input)) {
    return { document: input, isSealed: false };
  }
  return { document: input.document, isSealed: input.seal === digest(kind, input.document) };
}
