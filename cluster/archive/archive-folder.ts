/** Where a node keeps the archive's files. */
import { HashedFolder } from '../files/hashed-files.js';

/**
 * Opens the folder `panelFiles(node).archive`. A file may have hundreds of megabytes, so stream it from `pathOf`. One that
 * a restore puts here is verified before its first use.
 */
export function openArchiveFolder(path: string): HashedFolder {
  return new HashedFolder(path, { suffix: '.sqlite' });
}
