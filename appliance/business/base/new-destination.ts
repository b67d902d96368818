/** Decides whether settings send data to a new receiver, which a second person must approve. Pure. */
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
  shown: readonly (string | undefined)[],
  saved: Receiver,
  next: Receiver,
): string | null {
  const changed = listChangedFields(saved, next);
  if (changed.length === 0) return null;
  const [hash = ''] = dataKey.hashes(JSON.stringify(entriesOf(next)));
  return `${shown.filter(Boolean).join(' ')} (${changed.join(', ')}) #${hash}`;
}

/** A query is left out, because it may contain a key. */
export function showUrl(written: string | undefined): string | undefined {
  if (written === undefined || !URL.canParse(written)) return undefined;
  const { origin, pathname } = new URL(written);
  return origin + pathname;
}
