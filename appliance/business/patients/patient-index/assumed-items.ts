/**
 * Release 1.3 stored each record of an answer on the card of the patient who was asked about, even if the record did not say
 * whose it was. Such an item is kept, and is shown again once the HIS has stated it with the patient's key. Pure.
 */
import type { IndexedItem } from './index-reader.js';
import { CLOCK_MARGIN_MS, type ItemKind } from './index-writer.js';

/**
 * @param assumedWallMs When release 1.3 last asked for this list of the patient.
 * @param ownedWallMs When a later release last did.
 */
export function isAssumed(
  { eventWallMs, changedWallMs }: Pick<IndexedItem<ItemKind>, 'eventWallMs' | 'changedWallMs'>,
  assumedWallMs: number | undefined,
  ownedWallMs = 0,
): boolean {
  if (assumedWallMs === undefined || changedWallMs > assumedWallMs + CLOCK_MARGIN_MS) return false;
  if (ownedWallMs > assumedWallMs && changedWallMs >= ownedWallMs) return false;
  // A row does not name its source. But an answer is dated one margin before its question, and arrives within another.
  const ageMs = changedWallMs - eventWallMs;
  return ageMs > CLOCK_MARGIN_MS && ageMs <= 2 * CLOCK_MARGIN_MS;
}
