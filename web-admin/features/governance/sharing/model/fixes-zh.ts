/** Chinese translations of the validation hints of data sharing and the access report (http/model/fixes-zh.ts). */
export const SHARING_FIXES: Readonly<Record<string, string>> = {
  'Paste a current X.509 certificate in PEM format, with a P-256, P-384 or RSA key of at least 2048 bits.':
    '请粘贴未过期的 PEM 格式 X.509 证书，密钥须为 P-256、P-384 或不低于 2048 位的 RSA。',
  'Paste a P-256, P-384 or RSA public key of at least 2048 bits, in PEM format.':
    '请粘贴 PEM 格式的公钥，须为 P-256、P-384 或不低于 2048 位的 RSA。',
  'Paste a current OpenPGP public key that can encrypt, or leave it empty.':
    '请粘贴未过期且可用于加密的 OpenPGP 公钥，或留空。',
  'Ask the partner for the public key, and tell them that their private key has been disclosed.':
    '请向对方索取公钥，并告知其私钥已泄露。',
  'Use a certificate whose key no other partner has.': '该证书的密钥已被其他合作机构使用，请更换证书。',
  'Enter a date as YYYY-MM-DD.': '请按 YYYY-MM-DD 格式填写日期。',
  'Choose a last day that is neither in the past nor before the first day.':
    '截止日期不能早于今天，也不能早于生效日期。',
  "Add the partner's OpenPGP key first, or leave out recordings.":
    '请先添加对方的 OpenPGP 公钥，或不共享录音。',
  'Correct the Cedar condition: *': '请更正 Cedar 条件：$1',
  "Upload the signature that the partner's signing key made over the unchanged agreement file.":
    '请上传对方用其签名密钥对未经改动的协议文件所做的签名。',
  'Choose a form of consent that the agreement accepts.': '请选择协议认可的同意方式。',
  'Withdraw the existing consent first if you want to replace it.':
    '该患者已同意。如需更换，请先撤回现有同意。',
  'Choose a form that this patient has signed and not withdrawn.': '请选择该患者已签署且未撤回的同意书。',
  'Choose at least one.': '请至少选择一项。',
  'Use an ID from the list.': '请使用列表中的 ID。',
  'Enter a name of at most 100 characters.': '请填写不超过 100 个字符的名称。',
  'Enter a Cedar expression of at most 200 characters, or leave it empty.':
    '请填写不超过 200 个字符的 Cedar 表达式，或留空。',
  'Say where the evidence is kept, in at most 200 characters.': '请用不超过 200 个字符说明凭证的出处。',
  'Enter the exact patient ID or ID number of a patient in the patient index.':
    '请填写患者索引中某位患者的完整患者编号或身份证号。',
  'Enter the patient ID instead.': '有多位患者使用该身份证号，请改用患者编号。',
  'Enter a Unix time in milliseconds.': '请填写以毫秒为单位的 Unix 时间。',
};
