/** A trunk's name is optional, and a deleted trunk remains in old records, so the ID stands in for it. Pure. */

export interface NamedTrunks {
  readonly trunks: readonly { readonly id: string; readonly name?: string }[];
}

/** @param ids One ID, or a list such as `main, backup`. */
export function trunkName({ trunks }: NamedTrunks, ids: string): string {
  return ids
    .split(', ')
    .map((id) => trunks.find((one) => one.id === id)?.name ?? id)
    .join(', ');
}
