/** Recording storage: Chinese translations of the validation hints. */
export const RECORDING_STORAGE_FIXES: Readonly<Record<string, string>> = {
  'Enter an address without a path, such as https://s3.example.org:9000.':
    '请填写不含路径的地址，例如 https://s3.example.org:9000。',
  'Enter a region, such as us-east-1.': '请填写区域，例如 us-east-1。',
  'Enter a bucket name of 3 to 63 lower-case letters, digits, dots or hyphens.':
    '请填写存储桶名称，由 3 至 63 个小写字母、数字、点或连字符组成。',
  'Enter the access key ID, without spaces.': '请填写访问密钥 ID，不含空格。',
  'Enter the secret access key, or leave it empty to keep it.':
    '请填写私有访问密钥；留空则沿用已保存的密钥。',
  'Paste a certificate in PEM format, or leave it empty.': '请粘贴 PEM 格式的证书，或留空。',
  'Enter a number of days from 1 to 36500.': '请填写 1 至 36500 之间的天数。',
};
