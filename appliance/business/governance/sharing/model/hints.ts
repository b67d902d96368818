/** The validation hints of the data sharing service. */
import { defineHints } from '#cluster/base/text-table.js';

export const sharingHints = defineHints('sharing', {
  certificate: {
    en: 'Paste a current X.509 certificate in PEM format, with a P-256, P-384 or RSA key of at least 2048 bits.',
    zh: '请粘贴未过期的 PEM 格式 X.509 证书，密钥须为 P-256、P-384 或不低于 2048 位的 RSA。',
  },
  signingKey: {
    en: 'Paste a P-256, P-384 or RSA public key of at least 2048 bits, in PEM format.',
    zh: '请粘贴 PEM 格式的公钥，须为 P-256、P-384 或不低于 2048 位的 RSA。',
  },
  openPgpKey: {
    en: 'Paste a current OpenPGP public key that can encrypt, or leave it empty.',
    zh: '请粘贴未过期且可用于加密的 OpenPGP 公钥，或留空。',
  },
  privateKey: {
    en: 'Ask the partner for the public key, and tell them that their private key has been disclosed.',
    zh: '请向对方索取公钥，并告知其私钥已泄露。',
  },
  ownCertificate: {
    en: 'Use a certificate whose key no other partner has.',
    zh: '该证书的密钥已被其他合作机构使用，请更换证书。',
  },
  lastDay: {
    en: 'Choose a last day that is neither in the past nor before the first day.',
    zh: '截止日期不能早于今天，也不能早于生效日期。',
  },
  needsOpenPgp: {
    en: "Add the partner's OpenPGP key first, or leave out recordings.",
    zh: '请先添加对方的 OpenPGP 公钥，或不共享录音。',
  },
  cedarProblem: { en: 'Correct the Cedar condition: {problem}', zh: '请更正 Cedar 条件：{problem}' },
  signature: {
    en: "Upload the signature that the partner's signing key made over the unchanged agreement file.",
    zh: '请上传对方用其签名密钥对未经改动的协议文件所做的签名。',
  },
  consentMethod: {
    en: 'Choose a form of consent that the agreement accepts.',
    zh: '请选择协议认可的同意方式。',
  },
  alreadyConsented: {
    en: 'Withdraw the existing consent first if you want to replace it.',
    zh: '该患者已同意。如需更换，请先撤回现有同意。',
  },
  signedForm: {
    en: 'Choose a form that this patient has signed and not withdrawn.',
    zh: '请选择该患者已签署且未撤回的同意书。',
  },
  atLeastOne: { en: 'Choose at least one.', zh: '请至少选择一项。' },
  name100: { en: 'Enter a name of at most 100 characters.', zh: '请填写不超过 100 个字符的名称。' },
  cedarExpression: {
    en: 'Enter a Cedar expression of at most 200 characters, or leave it empty.',
    zh: '请填写不超过 200 个字符的 Cedar 表达式，或留空。',
  },
  evidence: {
    en: 'Say where the evidence is kept, in at most 200 characters.',
    zh: '请用不超过 200 个字符说明凭证的出处。',
  },
  patientIdentifier: {
    en: 'Enter the exact patient ID or ID number of a patient in the patient index.',
    zh: '请填写患者索引中某位患者的完整患者编号或身份证号。',
  },
  patientIdInstead: { en: 'Enter the patient ID instead.', zh: '有多位患者使用该身份证号，请改用患者编号。' },
});
