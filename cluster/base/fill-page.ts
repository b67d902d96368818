/** Pages through rows that a query can select only roughly. */

/**
 * Reads on until `limit` rows are confirmed, because clients take a shorter page for the last one.
 * @param read Returns up to `limit` rows that follow `last`.
 */
export async function fillPage<T>(
  limit: number,
  read: (last: T | undefined) => Promise<readonly T[]>,
  isConfirmed: (row: T) => boolean,
): Promise<readonly T[]> {
  const confirmed: T[] = [];
  let rows: readonly T[] = [];
  do {
    rows = await read(rows.at(-1));
    confirmed.push(...rows.filter(isConfirmed));
  } while (rows.length === limit && confirmed.length < limit);
  return confirmed.slice(0, limit);
}
