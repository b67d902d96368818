/** The other places that hold the archive's files. A file travels, and lies in S3, in numbered chunks. */

/** The names of the objects in S3 depend on it, so it must never change. */
export const CHUNK_BYTES = 2 * 1024 * 1024;

/** The panels of the other full nodes. */
export interface ArchivePeers {
  /** All of them, including those that are down, nearest first. */
  nodeIds(): readonly string[];
  /** Returns an empty buffer if the node lacks the chunk. */
  read(nodeId: string, sha256: string, chunk: number): Promise<Buffer>;
  /** Has the node read its copy back. */
  hasIntact(nodeId: string, sha256: string): Promise<boolean>;
}

/** The bucket of the recordings. */
export interface ArchiveTier {
  /** Returns the age at which recordings move to S3, or undefined if there is no bucket. */
  findAgeDays(): Promise<number | undefined>;
  /** Returns an empty buffer if the bucket lacks the chunk. */
  read(sha256: string, chunk: number): Promise<Buffer>;
  write(sha256: string, chunk: number, bytes: Buffer): Promise<void>;
  remove(sha256: string, chunk: number): Promise<void>;
}
