/** Recognises a patient card that the HIS has given to another person. Pure. */
import type { Statement } from './store-port.js';

export const TRAITS = ['name', 'birthDate', 'sex'] as const;

/**
 * The member `traits` of a patient's `fields`: keyed hashes of every value that the card has had. Two versions of a card
 * with a common history therefore share one for each trait, whatever has been corrected since.
 */
export type Traits = Readonly<Partial<Record<(typeof TRAITS)[number], readonly string[]>>>;

/** Undefined for a row that has only its ID, and for older rows. */
export function findTraits(fields: unknown): Traits | undefined {
  return (JSON.parse(String(fields)) as { readonly traits?: Traits }).traits;
}

/** Finds the trait which shows that two versions of a patient's `fields` describe different people. */
export function findDifferentTrait(fields: unknown, otherFields: unknown): keyof Traits | undefined {
  const [own, other] = [findTraits(fields), findTraits(otherFields)];
  return TRAITS.find((trait) => {
    const [a, b] = [own?.[trait] ?? [], other?.[trait] ?? []];
    return a.length > 0 && b.length > 0 && !a.some((hash) => b.includes(hash));
  });
}

/** Removes the items and the merges of a card that now belongs to another person. */
export function planClearCard(ref: string, person: string, wallMs: number): readonly Statement[] {
  const unmerge = `UPDATE his_patients SET merged_into = NULL, synced = '{}', merged_wall_ms = ?, changed_wall_ms = ?
    WHERE ref = ? OR merged_into = ?`;
  return [
    ['INSERT OR REPLACE INTO his_removals VALUES (?, ?, ?)', ref, person, wallMs],
    ['DELETE FROM his_items WHERE patient_ref = ?', ref],
    ['DELETE FROM his_conflicts WHERE patient_ref = ?', ref],
    [unmerge, wallMs, wallMs, ref, ref],
  ];
}
