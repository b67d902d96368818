/** Error catalogue for the recording archive. */
import { defineErrors } from '#cluster/base/errors.js';

export const archiveErrors = defineErrors({
  RECORDING_BAD_PARAM: {
    message: 'invalid "{field}": expected {expected}',
    action: 'Correct the value and try again.',
    retryable: false,
    page: {
      en: 'The recorder refused the request ({message}).',
      zh: '录音服务拒绝了该请求，请更正括号中指出的字段（{message}）。',
    },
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
    note: 'A segment or a manifest is damaged, and no other node has supplied an intact copy.',
  },
  RECORDING_DISK_FULL: {
    message: 'the disk has no room for recordings outside its reserve',
    action: 'Enlarge the disk, or move older recordings to S3 on the Storage page.',
    retryable: true,
  },
  RECORDING_S3_FAILED: {
    message: 'cannot use the S3 server: {problem}',
    action: 'Check the server, and test the settings on the Storage page.',
    retryable: true,
    page: {
      en: 'The S3 request failed. Check the endpoint, the bucket and the keys ({message}).',
      zh: 'S3 请求失败，请检查接口地址、存储桶和密钥（{message}）。',
    },
  },
  RECORDING_S3_IN_USE: {
    message: 'recordings have been moved to the bucket {bucket}, and the new settings do not lead to them',
    action: 'Copy all objects to the new bucket first, or keep the current endpoint and bucket.',
    retryable: false,
    status: 409,
    page: {
      en: 'Recordings have been moved to the current bucket and would become unreadable. Keep the bucket, or copy all of its objects to the new one first.',
      zh: '已有录音迁移到当前存储桶，此更改会使其无法读取。请保留当前存储桶，或先将其中全部对象复制到新存储桶。',
    },
  },
});
