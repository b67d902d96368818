/** Backups: Chinese translations of the validation hints. */
export const BACKUPS_FIXES: Readonly<Record<string, string>> = {
  'Use never or day.': '请选择不定时或每天。',
  'Enter a number of days from 1 to 90.': '请填写 1 至 90 之间的天数。',
  'Enter a number of months from 0 to 36.': '请填写 0 至 36 之间的月数。',
  'Use an ID from the list of backups.': '请使用备份列表中的 ID。',
  'Use a random UUID in lower case.': '请使用小写的随机 UUID。',
  'Give the position of the chunk in the file.': '请给出该分块在文件中的位置。',
  'Enter the version of the uploaded package.': '请填写已上传升级包的版本。',
  'Give the chunk in base64.': '请以 base64 编码给出该分块。',
  'Enter the passphrase.': '请输入口令。',
  'Choose the file of the recovery kit.': '请选择恢复包文件。',
  'Use at least 16 characters, of which 8 are different, such as five random words.':
    '请使用至少 16 个字符，其中至少 8 个各不相同，例如五个随机单词。',
  'Enter the passphrase that was chosen when this kit was saved. Nothing was changed.':
    '请输入保存该恢复包时设置的口令。',
  'Use another copy of the kit. Nothing was changed.': '请改用恢复包的其他副本。',
  'Use folder or s3.': '请选择文件夹或 S3。',
  'Check the value, which is empty or too long.': '该值为空或过长，请检查。',
  'Enter a full path such as /mnt/wardline-backup.': '请填写完整路径，例如 /mnt/wardline-backup。',
  'Enter an address without a path, such as https://s3.example.org:9000.':
    '请填写不含路径的地址，例如 https://s3.example.org:9000。',
  'Enter the name of the bucket, in lower case.': '请填写存储桶名称（小写）。',
  'Enter a region such as us-east-1.': '请填写区域，例如 us-east-1。',
  'Enter the access key, without spaces.': '请填写访问密钥 ID，不含空格。',
  'Enter the secret of this access key.': '请填写该访问密钥的密文。',
  'Paste a certificate in PEM format.': '请粘贴 PEM 格式的证书。',
  'Use a bucket with Object Lock and a default retention.':
    '请使用已启用对象锁定并设置了默认保留期的存储桶。',
  'Mount a network share there on every node.': '请在每个节点上将网络共享挂载到该路径。',
};
