/** Writes the node service's files in keepalived's folder, which belongs to root and so allows no rename. */
import { closeSync, constants, openSync, writeSync } from 'node:fs';

/**
 * Overwrites a small file in one write and without truncating it, so that no reader finds it empty.
 * @param text At least as long as the text that it replaces.
 */
export function overwriteFile(path: string, text: string): void {
  const fd = openSync(path, constants.O_WRONLY | constants.O_CREAT);
  try {
    writeSync(fd, text);
  } finally {
    closeSync(fd);
  }
}
