/** The digest with which the audit log records the result of an operation. */
import { canonicalize } from 'json-canonicalize';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Operation } from './plan.js';

/** Returns the SHA-256, in hexadecimal, of the record's canonical JSON (RFC 8785) without `revision` and `proof`. */
export function digestOperation(operation: Operation): string {
  const content = Object.entries(operation).filter(([name]) => name !== 'revision' && name !== 'proof');
  return sha256Of(canonicalize(Object.fromEntries(content)));
}
