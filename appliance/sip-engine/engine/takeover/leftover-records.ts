import type { StoredRecord } from '../../continuity/continuity-port.js';
import { dialogKey } from '../../continuity/snapshot-publisher.js';
import type { EngineContext } from '../engine-context.js';

/**
 * Removes records of calls that this engine does not have, from its own store. The engine before it may have been dead when the address
 * went to the partner: what it had written would ring again at the next takeover, for callers who have hung up long ago.
 * @param records that stood there before this engine went on with all that it could
 */
export function clearLeftRecords(
  { dialogs, bindings, layer, publisher }: EngineContext,
  addressId: string,
  records: readonly StoredRecord[],
): void {
  const isOfAddress = (one: { readonly addressId: string }): boolean => one.addressId === addressId;
  const known = new Set([
    ...[...dialogs].filter(isOfAddress).map(dialogKey),
    ...[...bindings].filter(isOfAddress).map(({ contact }) => `b/${contact}`),
  ]);
  for (const { key } of records) {
    const isKnown = key.startsWith('t/') ? layer.has(key.slice(2)) : known.has(key);
    if (!isKnown) publisher.remove(addressId, key);
  }
}
