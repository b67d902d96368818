/** English UI text for recording storage. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.recordingStorage': 'Recording storage',
  'storage.help':
    'Each node keeps an encrypted copy of every recording. Part of each disk is reserved for the database and call records, and is not counted as free.',
  'storage.node': 'Node {node}',
  'storage.unreachable': 'The recorder is not responding',
  'storage.used': 'Recordings on disk',
  'storage.free': 'Free for recordings',
  'storage.toNode': 'Copy to node {node}',
  'storage.toS3': 'Move to S3',
  'storage.upToDate': 'Up to date',
  'storage.backlog': 'Parts waiting: {parts} ({size}), the oldest for {age}',
  'storage.daily': 'Recordings added per day',
  'storage.nothingYet': 'No recordings have been stored yet.',

  'storage.s3': 'S3 storage',
  'storage.noS3': 'S3 is not configured, so all recordings stay on the local disks.',
  'storage.editors': 'Only a system administrator can change these settings.',
  'storage.setUp': 'Set up S3',
  'storage.remove': 'Stop using S3',
  'storage.removeSure': 'Remove the S3 settings? This is possible only while no recording is in S3.',
  'storage.endpoint': 'Endpoint',
  'storage.bucket': 'Bucket',
  'storage.region': 'Region',
  'storage.accessKeyId': 'Access key ID',
  'storage.secretAccessKey': 'Secret access key',
  'storage.secretKept': 'Leave it empty to keep the saved secret.',
  'storage.caCertificate': 'CA certificate (optional)',
  'storage.caHelp': 'In PEM format. Needed if the hospital’s own CA issued the server’s certificate.',
  'storage.ageDays': 'Move recordings after (days)',
  'storage.test': 'Test',
  'storage.testResult': 'Node {node}: {result}',
  'storage.testPassed': 'writing, reading and deleting work.',

  'audit.recordingStorageTested': 'S3 settings tested',
  'audit.recordingStorageChanged': 'S3 settings changed',
  'audit.recordingStorageRemoved': 'S3 settings removed',

  'error.PANEL_NO_RECORDER': 'No recorder is responding. Check the alarms on the overview, and try again.',
  'error.RECORDING_BAD_PARAM': 'The recorder refused the request ({message}).',
  'error.RECORDING_S3_FAILED':
    'The S3 request failed. Check the endpoint, the bucket and the keys ({message}).',
  'error.RECORDING_S3_IN_USE':
    'Recordings have been moved to the current bucket and would become unreadable. Keep the bucket, or copy all of its objects to the new one first.',
};
