/**
 * Tells which files may have a value, such as a patient or the hash of a number, without opening them. A file's index is the
 * sorted 32-bit hashes of its values. Each node derives its own, and keeps it when the file moves to S3.
 *
 * If the series has an `indexedTable`, a hash is repeated for each row of that table that has it, and a second list gives
 * the rowids in the same order.
 *
 * A search reads only a few pages, so each one proves that it is intact. In 32-bit words, a page has a CRC-32 of its number
 * and content, the length of its list, and its share of the list.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { crc32 } from 'node:zlib';

const PAGE_WORDS = 1024;
const HEADER_WORDS = 2;
const PAGE_ENTRIES = PAGE_WORDS - HEADER_WORDS;
/** Stands for the rowid of a value that is in another table, or in too many rows. */
export const ANY_ROW = 0;
/** Most calls of a day have the same dialled number, and a search for it fills its page without the index. */
const ROWS_PER_HASH_MAX = 100;

function wordsOf(text: string): readonly string[] {
  return text.split(/[ ,]+/).filter((word) => word !== '');
}

/** FNV-1a. A collision only opens a file in vain. */
function hashOf(word: string): number {
  let hash = 0x81_1c_9d_c5;
  for (let at = 0; at < word.length; at += 1) hash = Math.imul(hash ^ word.charCodeAt(at), 0x01_00_01_93);
  return hash >>> 0;
}

function checksumOf(page: Uint32Array, number: number): number {
  return crc32(page.subarray(1), number);
}

function pagesOf(entries: number): number {
  return Math.max(1, Math.ceil(entries / PAGE_ENTRIES));
}

export function buildIndex(
  values: Iterable<readonly [value: string, rowid: number]>,
  hasRowids: boolean,
): Uint8Array {
  const found = new Map<number, number[]>();
  for (const [value, rowid] of values)
    for (const hash of wordsOf(value).map(hashOf)) {
      const rowids = found.get(hash);
      if (rowids === undefined) found.set(hash, [rowid]);
      else rowids.push(rowid);
    }
  const [hashes, rows]: [number[], number[]] = [[], []];
  for (const hash of Uint32Array.from(found.keys()).sort()) {
    const rowids = found.get(hash) ?? [];
    for (const rowid of rowids.length > ROWS_PER_HASH_MAX || rowids.includes(ANY_ROW) ? [ANY_ROW] : rowids) {
      hashes.push(hash);
      rows.push(rowid);
    }
  }
  const pages = pagesOf(hashes.length);
  const words = new Uint32Array((hasRowids ? 2 : 1) * pages * PAGE_WORDS);
  for (let number = 0; number < words.length / PAGE_WORDS; number += 1) {
    const page = words.subarray(number * PAGE_WORDS, (number + 1) * PAGE_WORDS);
    const first = (number % pages) * PAGE_ENTRIES;
    page.set((number < pages ? hashes : rows).slice(first, first + PAGE_ENTRIES), HEADER_WORDS);
    page[1] = hashes.length;
    page[0] = checksumOf(page, number);
  }
  return new Uint8Array(words.buffer);
}

/** Reads only the pages that it needs. Each method throws if one of them is missing or damaged. */
class IndexReader {
  readonly #file: number;
  readonly #pages = new Map<number, Uint32Array>();

  constructor(file: number) {
    this.#file = file;
  }

  /** Returns the positions of a hash. The hashes are evenly spread, so they are usually on the first page that is tried. */
  find(hash: number): readonly number[] {
    const count = this.#count();
    let at = Math.floor((hash / 2 ** 32) * count);
    while (at > 0 && this.#entryAt(0, at - 1) >= hash) at -= 1;
    while (at < count && this.#entryAt(0, at) < hash) at += 1;
    const positions: number[] = [];
    for (; at < count && this.#entryAt(0, at) === hash; at += 1) positions.push(at);
    return positions;
  }

  rowidAt(position: number): number {
    return this.#entryAt(pagesOf(this.#count()), position);
  }

  #count(): number {
    return this.#getPage(0)[1] ?? 0;
  }

  #entryAt(firstPage: number, position: number): number {
    const page = this.#getPage(firstPage + Math.floor(position / PAGE_ENTRIES));
    return page[HEADER_WORDS + (position % PAGE_ENTRIES)] ?? 0;
  }

  #getPage(number: number): Uint32Array {
    let page = this.#pages.get(number);
    if (page === undefined) {
      page = new Uint32Array(PAGE_WORDS);
      readSync(this.#file, page, 0, page.byteLength, number * page.byteLength);
      if (page[0] !== checksumOf(page, number)) throw new Error('the index is damaged');
      this.#pages.set(number, page);
    }
    return page;
  }
}

/** Returns undefined if the index cannot tell. */
function search<T>(
  path: string,
  values: readonly string[],
  answer: (positions: readonly number[], index: IndexReader) => T,
): T | undefined {
  // An empty value is in no index, but a row may have it.
  if (values.some((value) => wordsOf(value).length === 0)) return undefined;
  const wanted = values.flatMap((value) => wordsOf(value).slice(0, 1)).map(hashOf);
  let file: number | undefined;
  try {
    file = openSync(path, 'r');
    const index = new IndexReader(file);
    return answer(
      wanted.flatMap((hash) => index.find(hash)),
      index,
    );
  } catch {
    return undefined;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** Returns for each index whether its file may have one of the values. A file without an intact index may. */
export function searchIndexes(paths: readonly string[], values: readonly string[]): readonly boolean[] {
  return paths.map((path) => search(path, values, (positions) => positions.length > 0) ?? true);
}

/** Returns the rows of the series' `indexedTable` that may have one of the values, or undefined if any row may. */
export function findRowids(path: string, values: readonly string[]): readonly number[] | undefined {
  const rowids = search(path, values, (positions, index) => positions.map((at) => index.rowidAt(at)));
  return rowids?.includes(ANY_ROW) === false ? rowids : undefined;
}
