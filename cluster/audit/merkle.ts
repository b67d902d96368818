/** The Merkle tree of RFC 6962 section 2.1, with the proof verification of RFC 9162 section 2.1. Pure. */
import { createHash } from 'node:crypto';

export const HASH_BYTES = 32;

const LEAF_PREFIX = Buffer.of(0);
const NODE_PREFIX = Buffer.of(1);
const EMPTY_ROOT = createHash('sha256').digest();

export function hashLeaf(data: string | Buffer): Buffer {
  return createHash('sha256').update(LEAF_PREFIX).update(data).digest();
}

function hashNode(left: Buffer, right: Buffer): Buffer {
  return createHash('sha256').update(NODE_PREFIX).update(left).update(right).digest();
}

/** Returns the hash of the complete subtree of 2^level leaves whose last leaf is `lastIndex`. */
export type ReadSubtree = (lastIndex: number, level: number) => Buffer;

/** Returns the largest power of two that is less than `width`. */
function splitOf(width: number): number {
  let split = 1;
  while (split * 2 < width) split *= 2;
  return split;
}

/** Returns the hashes of the largest complete subtrees that cover the leaves from `start` to `end` (exclusive). */
function readPeaks(read: ReadSubtree, start: number, end: number): Buffer[] {
  if (start === end) return [];
  const width = splitOf(end - start + 1);
  return [read(start + width - 1, Math.round(Math.log2(width))), ...readPeaks(read, start + width, end)];
}

function foldPeaks(peaks: readonly Buffer[]): Buffer {
  return peaks.length === 0 ? EMPTY_ROOT : peaks.reduceRight((right, left) => hashNode(left, right));
}

function hashRange(read: ReadSubtree, start: number, end: number): Buffer {
  return foldPeaks(readPeaks(read, start, end));
}

/** The right edge of a tree. It is enough to append leaves and compute the root, in logarithmic space. */
export class Frontier {
  readonly #peaks: Buffer[];
  #size: number;

  /** Starts with an empty tree, or with the first `size` leaves of a stored one. */
  constructor(stored?: { readonly read: ReadSubtree; readonly size: number }) {
    this.#peaks = stored === undefined ? [] : readPeaks(stored.read, 0, stored.size);
    this.#size = stored?.size ?? 0;
  }

  get size(): number {
    return this.#size;
  }

  get root(): Buffer {
    return foldPeaks(this.#peaks);
  }

  copy(): Frontier {
    const copy = new Frontier();
    copy.#peaks.push(...this.#peaks);
    copy.#size = this.#size;
    return copy;
  }

  /** @returns The hashes of the subtrees that the leaf completes, indexed by level. */
  append(leafHash: Buffer): readonly Buffer[] {
    const completed = [leafHash];
    let hash = leafHash;
    for (let rest = this.#size; rest % 2 === 1; rest = (rest - 1) / 2) {
      hash = hashNode(this.#peaks.pop() ?? EMPTY_ROOT, hash);
      completed.push(hash);
    }
    this.#peaks.push(hash);
    this.#size += 1;
    return completed;
  }
}

export function proveInclusion(read: ReadSubtree, index: number, size: number, start = 0): Buffer[] {
  if (size - start <= 1) return [];
  const middle = start + splitOf(size - start);
  return index < middle
    ? [...proveInclusion(read, index, middle, start), hashRange(read, middle, size)]
    : [...proveInclusion(read, index, size, middle), hashRange(read, start, middle)];
}

/** @param fromSize At most `size`. */
export function proveConsistency(read: ReadSubtree, fromSize: number, size: number, start = 0): Buffer[] {
  if (fromSize === 0) return [];
  if (fromSize >= size) return start === 0 ? [] : [hashRange(read, start, size)];
  const middle = start + splitOf(size - start);
  return fromSize <= middle
    ? [...proveConsistency(read, fromSize, middle, start), hashRange(read, middle, size)]
    : [...proveConsistency(read, fromSize, size, middle), hashRange(read, start, middle)];
}

export interface TreeRoot {
  readonly size: number;
  /** In hexadecimal. */
  readonly rootHash: string;
}

const half = (value: number): number => Math.floor(value / 2);

/**
 * Follows a path from a node to the root.
 * @param node The node's position in its level.
 * @param last The position of the last node of that level.
 * @returns The root, and the root of the tree that ends with the node. Undefined if the path has the wrong length.
 */
function climb(
  hash: Buffer,
  node: number,
  last: number,
  path: readonly string[],
): { readonly root: string; readonly prefixRoot: string } | undefined {
  let [root, prefixRoot, position, end] = [hash, hash, node, last];
  for (const text of path) {
    const sibling = Buffer.from(text, 'hex');
    if (end === 0 || sibling.length !== HASH_BYTES) return undefined;
    if (position % 2 === 1 || position === end) {
      [root, prefixRoot] = [hashNode(sibling, root), hashNode(sibling, prefixRoot)];
      while (position % 2 === 0 && position !== 0) [position, end] = [half(position), half(end)];
    } else root = hashNode(root, sibling);
    [position, end] = [half(position), half(end)];
  }
  return end === 0 ? { root: root.toString('hex'), prefixRoot: prefixRoot.toString('hex') } : undefined;
}

export function isIncluded(
  leafHash: Buffer,
  index: number,
  tree: TreeRoot,
  path: readonly string[],
): boolean {
  return (
    index >= 0 && index < tree.size && climb(leafHash, index, tree.size - 1, path)?.root === tree.rootHash
  );
}

/** Returns whether `newer` is `older` with zero or more leaves appended. */
export function isConsistent(older: TreeRoot, newer: TreeRoot, path: readonly string[]): boolean {
  if (older.size === 0) return path.length === 0;
  if (older.size >= newer.size)
    return older.size === newer.size && older.rootHash === newer.rootHash && path.length === 0;
  let [node, last] = [older.size - 1, newer.size - 1];
  while (node % 2 === 1) [node, last] = [half(node), half(last)];
  // If the older tree is a complete subtree, the proof omits its root.
  const [first = '', ...rest] = node === 0 ? [older.rootHash, ...path] : path;
  const start = Buffer.from(first, 'hex');
  const roots = start.length === HASH_BYTES ? climb(start, node, last, rest) : undefined;
  return roots?.prefixRoot === older.rootHash && roots.root === newer.rootHash;
}
