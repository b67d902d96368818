/** Texts for recording storage. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'approvalAction.recordingBucket': {
    en: 'Move old recordings to the bucket {subject}',
    zh: '将较早的录音迁移到存储桶 {subject}',
  },
  'storage.node': { en: 'Node {node}', zh: '节点 {node}' },
  'storage.unreachable': { en: 'The recorder is not responding', zh: '录音服务无响应' },
  'storage.used': { en: 'Recordings on disk', zh: '本地录音占用' },
  'storage.free': { en: 'Free for recordings', zh: '录音可用空间' },
  'storage.toNode': { en: 'Recordings to node {node}', zh: '录音复制到节点 {node}' },
  'storage.toS3': { en: 'Move to S3', zh: '迁移到 S3' },
  'storage.upToDate': { en: 'Up to date', zh: '无积压' },
  'storage.backlog': {
    en: 'Parts waiting: {parts} ({size}), the oldest for {age}',
    zh: '积压 {parts} 段（{size}），最长已等待 {age}',
  },

  'storage.s3': { en: 'Recording storage in S3', zh: '录音存储：S3 对象存储' },
  'storage.noS3': {
    en: 'S3 is not configured, so all recordings stay on the local disks.',
    zh: '未配置 S3，全部录音保存在本地磁盘。',
  },
  'storage.editors': {
    en: 'Only a system administrator can change these settings.',
    zh: '只有系统管理员可以修改这些设置。',
  },
  'storage.setUp': { en: 'Set up S3', zh: '配置 S3' },
  'storage.remove': { en: 'Stop using S3', zh: '停用 S3' },
  'storage.removeSure': {
    en: 'Remove the S3 settings? This is possible only while no recording is in S3.',
    zh: '确定删除 S3 设置？仅当 S3 中没有录音时才能删除。',
  },
  'storage.endpoint': { en: 'Endpoint', zh: '接口地址' },
  'storage.bucket': { en: 'Bucket', zh: '存储桶' },
  'storage.region': { en: 'Region', zh: '区域' },
  'storage.accessKeyId': { en: 'Access key ID', zh: '访问密钥 ID' },
  'storage.secretAccessKey': { en: 'Secret access key', zh: '私有访问密钥' },
  'storage.secretKept': { en: 'Leave it empty to keep the saved secret.', zh: '留空则沿用已保存的密钥。' },
  'storage.caCertificate': { en: 'CA certificate (optional)', zh: 'CA 证书（可选）' },
  'storage.caHelp': {
    en: 'In PEM format. Needed if the hospital’s own CA issued the server’s certificate.',
    zh: 'PEM 格式。服务器证书由医院自有 CA 签发时需要填写。',
  },
  'storage.ageDays': { en: 'Move recordings after (days)', zh: '录音迁移时间（天）' },
  'storage.test': { en: 'Test', zh: '测试连接' },
  'storage.testResult': { en: 'Node {node}: {result}', zh: '节点 {node}：{result}' },
  'storage.testPassed': { en: 'writing, reading and deleting work.', zh: '写入、读取和删除均正常。' },

  'audit.recordingStorageTested': { en: 'S3 settings tested', zh: '测试 S3 设置' },
  'audit.recordingStorageChanged': { en: 'S3 settings changed', zh: '修改 S3 设置' },
  'auditDetail.endpoint': { en: 'Endpoint: {value}', zh: '接口地址：{value}' },
  'auditDetail.accessKeyId': { en: 'Access key ID: {value}', zh: '访问密钥 ID：{value}' },
  'auditDetail.ageDays': { en: 'After {value} days', zh: '{value} 天后' },
  'audit.recordingStorageRemoved': { en: 'S3 settings removed', zh: '删除 S3 设置' },
} satisfies TextTable;

export const hints = defineHints('recordingStorageApi', {
  s3Region: { en: 'Enter a region, such as us-east-1.', zh: '请填写区域，例如 us-east-1。' },
  s3Bucket: {
    en: 'Enter a bucket name of 3 to 63 lower-case letters, digits, dots or hyphens.',
    zh: '请填写存储桶名称，由 3 至 63 个小写字母、数字、点或连字符组成。',
  },
  s3AccessKey: { en: 'Enter the access key ID, without spaces.', zh: '请填写访问密钥 ID，不含空格。' },
  s3Secret: {
    en: 'Enter the secret access key, or leave it empty to keep it.',
    zh: '请填写私有访问密钥；留空则沿用已保存的密钥。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
