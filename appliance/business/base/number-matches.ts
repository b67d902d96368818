/** The store matches numbers by hashes of their last digits. These reads confirm each match with the decrypted number. */
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from './context.js';
import { isSameNumber, normalisePhone } from './model/directory-lookups.js';

/** Returns the IDs of the tickets or conversations of a whole number. */
export async function findIdsOfNumber(
  { store, dataKey, directory }: ServiceContext,
  table: 'tickets' | 'conversations',
  typed: string,
): Promise<readonly string[]> {
  const number = normalisePhone(directory(), typed);
  const rows = await store.readLatest([
    table === 'tickets'
      ? `SELECT ticket_id AS id, phone FROM tickets WHERE phone_hash IN ${LISTED}`
      : `SELECT id, phone /* string */ FROM conversations WHERE phone_hash IN ${LISTED}`,
    JSON.stringify(partyHashes(dataKey, number)),
  ]);
  return rows
    .filter(({ phone }) =>
      isSameNumber(directory(), number, decryptForDisplay(dataKey, `${table}.phone`, phone)),
    )
    .map(({ id }) => id);
}
