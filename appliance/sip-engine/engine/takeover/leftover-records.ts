import type { StoredRecord } from '../../continuity/continuity-port.js';
import { dialogKey, RELAY_KEY_PREFIX } from '../../continuity/snapshot-publisher.js';
import type { EngineContext } from '../engine-context.js';

/**
 * Deletes records from this engine's own store for calls that it does not have. The previous engine may have been down
 * when the address moved to the partner, and its leftover records would make abandoned calls ring again at the next
 * takeover.
 * @param records The records in the store before this engine resumed what it could.
 */
export function clearStaleRecords(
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
    // The ports of the line relay expire by themselves once they have been restored.
    if (!isKnown && !key.startsWith(RELAY_KEY_PREFIX)) publisher.remove(addressId, key);
  }
}
