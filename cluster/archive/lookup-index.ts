/**
 * Tells which files may have a value, such as a patient or the hash of a number, without opening them. A file's index is the
 * sorted 32-bit hashes of its values. Each node derives its own, and keeps it when the file moves to S3.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

const PAGE_HASHES = 1024;

function wordsOf(text: string): readonly string[] {
  return text.split(/[ ,]+/).filter((word) => word !== '');
}

/** FNV-1a. A collision only opens a file in vain. */
function hashOf(word: string): number {
  let hash = 0x81_1c_9d_c5;
  for (let at = 0; at < word.length; at += 1) hash = Math.imul(hash ^ word.charCodeAt(at), 0x01_00_01_93);
  return hash >>> 0;
}

export function buildIndex(values: Iterable<string>): Uint8Array {
  const hashes = new Set<number>();
  for (const value of values) for (const word of wordsOf(value)) hashes.add(hashOf(word));
  return new Uint8Array(Uint32Array.from(hashes).sort().buffer);
}

/** A binary search that reads only the pages that it visits. */
function hasAny(path: string, wanted: readonly number[]): boolean {
  const file = openSync(path, 'r');
  try {
    const count = fstatSync(file).size / Uint32Array.BYTES_PER_ELEMENT;
    const pages = new Map<number, Uint32Array>();
    const hashAt = (index: number): number | undefined => {
      const number = Math.floor(index / PAGE_HASHES);
      let page = pages.get(number);
      if (page === undefined) {
        page = new Uint32Array(PAGE_HASHES);
        readSync(file, page, 0, page.byteLength, number * page.byteLength);
        pages.set(number, page);
      }
      return page[index % PAGE_HASHES];
    };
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

/** Returns for each index whether its file may have one of the values. A file without an index may. */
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
