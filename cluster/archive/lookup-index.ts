/**
 * Tells which files may have a value, such as a patient or the hash of a number, without opening them. A file's index is the
 * sorted 32-bit hashes of its values. Each node derives its own, and keeps it when the file moves to S3.
 *
 * A search reads only a few pages, so each one proves that it is intact. In 32-bit words, a page has a CRC-32 of its number
 * and content, the number of hashes in the whole index, and its share of the hashes.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { crc32 } from 'node:zlib';

const PAGE_WORDS = 1024;
const HEADER_WORDS = 2;
const PAGE_HASHES = PAGE_WORDS - HEADER_WORDS;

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

export function buildIndex(values: Iterable<string>): Uint8Array {
  const hashes = new Set<number>();
  for (const value of values) for (const word of wordsOf(value)) hashes.add(hashOf(word));
  const sorted = Uint32Array.from(hashes).sort();
  const pages = Math.max(1, Math.ceil(sorted.length / PAGE_HASHES));
  const words = new Uint32Array(pages * PAGE_WORDS);
  for (let number = 0; number < pages; number += 1) {
    const page = words.subarray(number * PAGE_WORDS, (number + 1) * PAGE_WORDS);
    page.set(sorted.subarray(number * PAGE_HASHES, (number + 1) * PAGE_HASHES), HEADER_WORDS);
    page[1] = sorted.length;
    page[0] = checksumOf(page, number);
  }
  return new Uint8Array(words.buffer);
}

/**
 * A binary search that reads only the pages that it visits.
 * @throws Error if the index is missing, or one of those pages is damaged.
 */
function hasAny(path: string, wanted: readonly number[]): boolean {
  const file = openSync(path, 'r');
  try {
    const pages = new Map<number, Uint32Array>();
    const getPage = (number: number): Uint32Array => {
      let page = pages.get(number);
      if (page === undefined) {
        page = new Uint32Array(PAGE_WORDS);
        readSync(file, page, 0, page.byteLength, number * page.byteLength);
        if (page[0] !== checksumOf(page, number)) throw new Error('the index is damaged');
        pages.set(number, page);
      }
      return page;
    };
    const count = getPage(0)[1] ?? 0;
    const hashAt = (index: number): number | undefined =>
      getPage(Math.floor(index / PAGE_HASHES))[HEADER_WORDS + (index % PAGE_HASHES)];
    return wanted.some((hash) => {
      for (let [low, high] = [0, count]; low < high;) {
        const middle = Math.floor((low + high) / 2);
        const found = hashAt(middle) ?? 0;
        if (found === hash) return true;
        if (found < hash) low = middle + 1;
        else high = middle;
      }
      return false;
    });
  } finally {
    closeSync(file);
  }
}

/** Returns for each index whether its file may have one of the values. A file without an intact index may. */
export function searchIndexes(paths: readonly string[], values: readonly string[]): readonly boolean[] {
  // An empty value is in no index, but a row may have it.
  if (values.some((value) => wordsOf(value).length === 0)) return paths.map(() => true);
  const wanted = values.flatMap((value) => wordsOf(value).slice(0, 1)).map(hashOf);
  return paths.map((path) => {
    try {
      return hasAny(path, wanted);
    } catch {
      return true;
    }
  });
}
