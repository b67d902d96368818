/** Decides whether settings send data to a new receiver, which a second person must approve, and words the change. Pure. */
import type { DataKeyPort } from '#cluster/store/data-key-port.js';

/** The settings that decide who receives the data, keyed by field. Absent, empty and false mean the same. */
export type Receiver = Readonly<Record<string, string | number | boolean | undefined>>;

const entriesOf = (receiver: Receiver) =>
  Object.entries(receiver)
    .filter(([, value]) => Boolean(value))
    .toSorted();

/** Lists the fields that differ. Removing the receiver altogether is no change. */
export function listChangedFields(saved: Receiver, next: Receiver): readonly string[] {
  const [before, after] = [new Map(entriesOf(saved)), new Map(entriesOf(next))];
  if (after.size === 0) return [];
  return [...new Set([...after.keys(), ...before.keys()])].filter(
    (name) => before.get(name) !== after.get(name),
  );
}

/**
 * Returns the text that the approver sees, or null if no approval is needed. It ends in a keyed hash, which binds the
 * approval to the values that are secret or too long to show.
 */
export function describeNewDestination(
  dataKey: DataKeyPort,
  shown: string,
  saved: Receiver,
  next: Receiver,
): string | null {
  const changed = listChangedFields(saved, next);
  if (changed.length === 0) return null;
  const [hash = ''] = dataKey.hashes(JSON.stringify(entriesOf(next)));
  return `${shown}\n(${changed.join(', ')}) #${hash}`;
}

/** A line break, or a character that is invisible or reverses the text, could hide a part of a value from the approver. */
const UNPRINTABLE = /[\p{C}\p{Zl}\p{Zp}]/gu;
/** A parameter of a query or a form, or a member of JSON, whose value has no placeholder. */
const FIXED_PARAMETER = /((?:^|[?&])[\w.-]+=|"[\w.-]+"\s*:\s*"?)([^&"{}[\]]+)(?=[&"}]|$)/g;
const KEY_NAME = /key|secret|pass|pwd|token|sign|auth|credential/i;
/** Letters with digits, or too many letters for a word. A phone number or an address is neither. */
const KEY_SHAPE = /^(?=.*[a-z])(?:(?=.*\d)[\w-]{6,}|[\w+/=-]{20,})$/i;

/**
 * A request decides who gets a message, so its approver must read it. But approvals are stored unencrypted, and a key may have
 * been written into the request. The name of each parameter stays, and so does all of a value with a placeholder.
 */
export function hideKeys(request: string): string {
  return request.replaceAll(FIXED_PARAMETER, (whole, name: string, value: string) =>
    KEY_NAME.test(name) || KEY_SHAPE.test(value) ? `${name}…` : whole,
  );
}

/** Returns the URL as it would be requested, without the keys in its query. */
export function showUrl(written: string, showSegment = (segment: string) => segment): string {
  if (!URL.canParse(written)) return '';
  const { origin, pathname, search, hash } = new URL(written);
  const path = pathname.replaceAll('%7B', '{').replaceAll('%7D', '}').split('/').map(showSegment).join('/');
  return origin + path + hideKeys(search + hash);
}

/** Some providers take the key as a segment of the path. */
export const hideKeySegment = (segment: string): string => (KEY_SHAPE.test(segment) ? '…' : segment);

/** Returns one line for the approver. The values must be free of secrets. */
export function showChange(field: string, before: string | undefined, after = '∅'): string {
  return `${field}: ${before === undefined ? '' : `${before} → `}${after}`
    .replaceAll(/\s*\n\s*/g, ' ⏎ ')
    .replaceAll(UNPRINTABLE, (one) => `\\u{${one.codePointAt(0)?.toString(16) ?? ''}}`);
}
