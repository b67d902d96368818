/** Validation hints for the host name and the certificates. */
import { defineHints } from '#cluster/base/text-table.js';

export const certificateHints = defineHints('certificate', {
  hostName: {
    en: 'Enter a DNS name in lower case, such as wardline.hospital.example.',
    zh: '请填写小写的域名，例如 wardline.hospital.example。',
  },
  names: { en: 'Enter a DNS name, or include the addresses.', zh: '请填写域名，或勾选包含虚拟IP。' },
  unresolved: {
    en: 'Have {name} point to {addresses} in DNS first, and check the DNS servers under Network.',
    zh: '请先在 DNS 中将 {name} 指向 {addresses}，并检查“网络”页中的 DNS 服务器。',
  },
  certificateFirst: {
    en: "The panel's certificate does not cover this name. First install one with both the present and the new name.",
    zh: '管理面板的证书不包含该域名。请先安装同时包含现用域名和新域名的证书。',
  },
  files: {
    en: 'Add certificates as PEM, CER or P7B files. A PFX file cannot be read: ask for the Nginx format.',
    zh: '请添加 PEM、CER 或 P7B 格式的证书。不支持 PFX 文件，请索取 Nginx 格式。',
  },
  key: {
    en: "The certificate was not issued for one of this site's last ten requests. Add its private key, without a password, or create a new request.",
    zh: '该证书并非根据本站点最近十次证书申请签发。请添加其私钥（不带密码），或重新生成申请。',
  },
  keyType: {
    en: 'Browsers and phones need RSA with at least 2048 bits, P-256 or P-384, and the key usage "digital signature". Ask for such a certificate.',
    zh: '浏览器和话机要求 2048 位及以上的 RSA、P-256 或 P-384 密钥，且密钥用法包含“数字签名”。请申请符合要求的证书。',
  },
  dates: {
    en: 'The certificate of {name} is valid only from {from} to {until} (UTC). Use one that is valid now.',
    zh: '{name} 的证书有效期为 {from} 至 {until}（UTC）。请使用当前有效的证书。',
  },
  issuer: {
    en: 'Also add the certificate of the authority {name}.',
    zh: '请同时添加颁发机构 {name} 的证书。',
  },
  handshake: {
    en: 'A trial connection failed ({problem}). Ask for a web server certificate that is signed with SHA-256.',
    zh: '试连接失败（{problem}）。请申请使用 SHA-256 签名的 Web 服务器证书。',
  },
  coverage: {
    en: 'Ask for a certificate whose alternative names include {names}, or set the host name first.',
    zh: '请申请“使用者可选名称”包含 {names} 的证书，或先设置主机名。',
  },
  ownKey: {
    en: 'Web chat faces the Internet, and must not share a key with the panel or SIP. Create a separate request.',
    zh: '在线咨询面向互联网，不能与管理面板或 SIP 共用私钥。请单独生成申请。',
  },
});
