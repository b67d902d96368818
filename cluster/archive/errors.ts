/** Error catalogue for the archive of closed records. */
import { defineErrors } from '../base/errors.js';

export const archiveErrors = defineErrors({
  ARCHIVE_UNAVAILABLE: {
    message: 'the archived records of {day} cannot be read on this node: {problem}',
    action:
      'Choose a later period, or try again when the other nodes and the S3 server can be reached. If no copy is left, restore the files from the backup target.',
    retryable: true,
  },
  ARCHIVE_DISK_FULL: {
    message: 'the disk has no room for archive files outside its reserve',
    action: 'Enlarge the disk, or move older recordings to S3 on the Storage page.',
    retryable: true,
    note: 'The disk has no room for an archive file outside its reserve of 5 %, at most 2 GiB.',
  },
});
