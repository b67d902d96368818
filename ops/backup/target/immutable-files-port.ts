/**
 * A collection of files that never change, as the backup target sees it. A feature names it in `backedUpFiles` of its
 * manifest and adds the text `backupKind.<kind>`. Each file is then copied to the target once, and returns in a rebuild.
 */

export interface ImmutableFile {
  /** The hash of the content, in lower-case hexadecimal. */
  readonly sha256: string;
  readonly bytes: number;
  readonly addedWallMs: number;
  /** Only a file that is listed as removed leaves the target, so that an empty store deletes nothing. */
  readonly removedWallMs: number | null;
}

export interface ImmutableFiles {
  /** Lower-case letters. It names a folder of the target, so it must never change. */
  readonly kind: string;
  /** Lists the files whose SHA-256 starts with this hexadecimal digit, according to the store. */
  list(firstDigit: string): Promise<readonly ImmutableFile[]>;
  /** Returns the SHA-256 of each file that this node has, without reading any. */
  listLocal(): Promise<ReadonlySet<string>>;
  /** Returns the content from wherever the site has it, or undefined if it has no intact copy. */
  open(sha256: string): Promise<AsyncIterable<Uint8Array> | readonly Uint8Array[] | undefined>;
  /** Whether this node needs no copy from the target. */
  has(sha256: string): Promise<boolean>;
  /** Stores a verified file on this node, from which the others pull it. The file at `path` may be moved. */
  add(sha256: string, path: string): Promise<void>;
}
