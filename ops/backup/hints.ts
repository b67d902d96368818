/** The validation hints of the backup target and the recovery kit. */
import { defineHints } from '#cluster/base/text-table.js';

export const backupHints = defineHints('backup', {
  strongPassphrase: {
    en: 'Use at least 16 characters, of which 8 are different, such as five random words.',
    zh: '请使用至少 16 个字符，其中至少 8 个各不相同，例如五个随机单词。',
  },
  kitPassphrase: {
    en: 'Enter the passphrase that was chosen when this kit was saved. Nothing was changed.',
    zh: '请输入保存该恢复包时设置的口令。',
  },
  otherKit: { en: 'Use another copy of the kit. Nothing was changed.', zh: '请改用恢复包的其他副本。' },
  targetKind: { en: 'Use folder or s3.', zh: '请选择文件夹或 S3。' },
  folder: {
    en: 'Enter a full path such as /mnt/wardline-backup.',
    zh: '请填写完整路径，例如 /mnt/wardline-backup。',
  },
  bucket: { en: 'Enter the name of the bucket, in lower case.', zh: '请填写存储桶名称（小写）。' },
  region: { en: 'Enter a region such as us-east-1.', zh: '请填写区域，例如 us-east-1。' },
  accessKey: { en: 'Enter the access key, without spaces.', zh: '请填写访问密钥 ID，不含空格。' },
  secretKey: { en: 'Enter the secret of this access key.', zh: '请填写该访问密钥的密文。' },
  objectLock: {
    en: 'Use a bucket with Object Lock and a default retention.',
    zh: '请使用已启用对象锁定并设置了默认保留期的存储桶。',
  },
  networkShare: {
    en: 'Mount a network share there on every node.',
    zh: '请在每个节点上将网络共享挂载到该路径。',
  },
});
