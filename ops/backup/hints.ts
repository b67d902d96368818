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
  targetKind: { en: 'Use smb, nfs, s3 or folder.', zh: '请选择 SMB、NFS、S3 或文件夹。' },
  shareName: {
    en: 'Enter //server/share for SMB, or server:/export for NFS, without commas.',
    zh: 'SMB 请填写“//服务器/共享名”，NFS 请填写“服务器:/导出路径”，不能含逗号。',
  },
  shareUser: {
    en: 'Enter an account of the file server, without commas or quotes.',
    zh: '请填写文件服务器上的账号，不能含逗号或引号。',
  },
  sharePassword: { en: 'Enter the password of this account.', zh: '请填写该账号的密码。' },
  shareUnreachable: {
    en: 'Node {node} gets no usable answer. Check the name of the server, the firewall, and that SMB 2.1 or NFS 3 or later is on. If its disks were asleep, save again.',
    zh: '节点 {node} 未收到有效应答。请检查服务器名称和防火墙，并确认已启用 SMB 2.1、NFS 3 或更高版本。如其磁盘处于休眠状态，请再次保存。',
  },
  shareUnsupported: {
    en: 'The kernel of node {node} cannot mount this type of share. Choose another type.',
    zh: '节点 {node} 的内核无法挂载此类共享，请选择其他类型。',
  },
  shareLogin: {
    en: 'The server refuses node {node}. Check the username, the password and the permissions of the share.',
    zh: '服务器拒绝了节点 {node}。请检查用户名、密码和共享权限。',
  },
  shareExport: {
    en: 'The server refuses node {node}. Export the folder to the address of that node, and let user 65534 use it.',
    zh: '服务器拒绝了节点 {node}。请向该节点的地址导出此目录，并允许用户 65534 访问。',
  },
  shareMissing: {
    en: 'The server shows node {node} no such share. Check the path, and which addresses may use it.',
    zh: '节点 {node} 在服务器上找不到该共享。请检查路径及允许访问的地址。',
  },
  shareUnwritable: {
    en: 'Node {node} cannot write, read and delete a test file. Check the free space, and give write access to the account or, with NFS, to user 65534.',
    zh: '节点 {node} 无法写入、读取并删除测试文件。请检查剩余空间，并为该账号（NFS 为用户 65534）授予写权限。',
  },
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
    en: 'Choose SMB or NFS, or mount a network share there on every node.',
    zh: '请选择 SMB 或 NFS，或在每个节点上将网络共享挂载到该路径。',
  },
});
