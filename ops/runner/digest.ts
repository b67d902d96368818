/** The digest with which the audit log records the result of an operation. */
import { createHash } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import type { Operation } from './plan.js';

/** Returns the SHA-256, in hexadecimal, of the record's canonical JSON (RFC 8785) without `revision` and `proof`. */
export function digestOperation(operation: Operation): string {
  const content = Object.entries(operation).filter(([name]) => name !== 'revision' && name !== 'proof');
  return createHash('sha256')
    .update(canonicalize(Object.fromEntries(content)))
    .digest('hex');
}
