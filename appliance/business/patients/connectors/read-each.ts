/** Reads a list in a response so that an unusable entry costs only itself. */
import { Hl7Error } from '../../base/hl7/message.js';
import { EntryError, IdentityError, UnreadableListError, type Listed, type Tally } from './his-adapter.js';

export function markPartial<Item>(items: readonly Item[], isPartial: boolean | undefined): Listed<Item> {
  return isPartial === true ? Object.assign([...items], { isPartial }) : items;
}

export function mapListed<Item, Result>(items: Listed<Item>, map: (item: Item) => Result): Listed<Result> {
  return markPartial(
    items.map((item) => map(item)),
    items.isPartial,
  );
}

/** @throws The error, unless it concerns only one entry. */
export function countUnusable(error: unknown, tally: Tally | undefined): Error {
  if (!(error instanceof EntryError || error instanceof Hl7Error || error instanceof IdentityError))
    throw error;
  tally?.('entry', 'location' in error ? error.location : '');
  return error;
}

/**
 * @param read Returns undefined for a valid entry that does not count.
 * @throws UnreadableListError if no entry can be read, because an empty list would say that there is nothing. It is a
 *   refusal, so that one patient's data does not open the circuit breaker for all.
 */
export function readEach<Entry, Item>(
  entries: readonly Entry[],
  read: (entry: Entry) => Item | undefined,
  tally: Tally | undefined,
): Listed<Item> {
  const errors: Error[] = [];
  const items = entries.flatMap((entry) => {
    try {
      const item = read(entry);
      return item === undefined ? [] : [item];
    } catch (error) {
      errors.push(countUnusable(error, tally));
      return [];
    }
  });
  const [first] = errors;
  if (first === undefined) return items;
  if (errors.length < entries.length) return markPartial(items, true);
  throw first instanceof IdentityError ? first : new UnreadableListError('refused', first.message);
}

/** Like `readEach`, for entries that need further requests. */
export async function readEachAsync<Entry, Item>(
  entries: readonly Entry[],
  read: (entry: Entry) => Promise<Item | undefined>,
  tally: Tally | undefined,
): Promise<Listed<Item>> {
  const unwrap = (result: PromiseSettledResult<Item | undefined>): Item | undefined => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  };
  return readEach(await Promise.allSettled(entries.map(read)), unwrap, tally);
}
