/** Keeps a collection of files on every full node. Each node pulls what it lacks. */

export interface Collection<File> {
  /** Returns the other nodes that may have the file. */
  sourcesOf(file: File): readonly string[];
  /**
   * Fetches, verifies and stores the file.
   * @returns False if that node cannot supply it intact.
   * @throws If this node cannot store it.
   */
  copy(file: File, nodeId: string): Promise<boolean>;
  remove(file: File): Promise<void>;
}

/** Copies a file from the first node that has it intact. Returns false if none has. */
export async function pullFile<File>(
  collection: Omit<Collection<File>, 'remove'>,
  file: File,
): Promise<boolean> {
  for (const nodeId of collection.sourcesOf(file)) if (await collection.copy(file, nodeId)) return true;
  return false;
}

/**
 * Deletes the obsolete files, which frees space, and then pulls the missing ones. A file is deleted only if it is named,
 * so an empty store deletes nothing.
 * @returns The files that are still missing, with the error if this node is the cause.
 */
export async function syncFiles<File>(
  collection: Collection<File>,
  { missing, obsolete }: { readonly missing: readonly File[]; readonly obsolete: readonly File[] },
): Promise<readonly { readonly file: File; readonly error?: unknown }[]> {
  for (const file of obsolete) await collection.remove(file);
  const failures = [];
  for (const file of missing) {
    try {
      if (!(await pullFile(collection, file))) failures.push({ file });
    } catch (error) {
      failures.push({ file, error });
    }
  }
  return failures;
}
