/** Error catalogue for the recording archive. */
import { defineErrors } from '#cluster/base/errors.js';

export const archiveErrors = defineErrors({
  RECORDING_BAD_PARAM: {
    message: 'invalid "{field}": expected {expected}',
    action: 'Correct the value and try again.',
    retryable: false,
  },
  RECORDING_NOT_FOUND: {
    message: 'this node has no such part of the recording of call {callId}',
    action: 'Try another node, or wait until replication has caught up.',
    retryable: true,
  },
  RECORDING_CORRUPT: {
    message: 'the recording of call {callId} is damaged: {problem}',
    action: 'Bring the other nodes online so that the recording can be repaired, and check the disk.',
    retryable: true,
  },
  RECORDING_DISK_FULL: {
    message: 'the disk has no room for recordings outside its reserve',
    action: 'Enlarge the disk, or move older recordings to S3 on the Recording storage page.',
    retryable: true,
  },
  RECORDING_S3_FAILED: {
    message: 'cannot use the S3 server: {problem}',
    action: 'Check the server, and test the settings on the Recording storage page.',
    retryable: true,
  },
  RECORDING_S3_IN_USE: {
    message: 'recordings have been moved to the bucket {bucket}, and the new settings do not lead to them',
    action: 'Copy all objects to the new bucket first, or keep the current endpoint and bucket.',
    retryable: false,
  },
});
