/** The validation hints of the setup's answers. */
import { defineHints } from '#cluster/base/text-table.js';

export const setupHints = defineHints('setup', {
  timeServer: {
    en: "Enter the time server's IP address or host name.",
    zh: '请填写时间服务器的 IP 地址或域名。',
  },
  dnsNeeded: {
    en: "Enter the hospital's DNS server, or give the time server and the carrier by IP address.",
    zh: '请填写医院的 DNS 服务器，或将时间服务器和运营商改填为 IP 地址。',
  },
  unknownName: {
    en: 'Check the full name and the DNS servers, or enter the IP address.',
    zh: '请核对完整域名和 DNS 服务器，或改填 IP 地址。',
  },
  custodians: { en: 'Enter the names of two different key custodians.', zh: '请填写两名不同的密钥保管人。' },
  earlierName: {
    en: 'Enter "{name}", as in the recovery kit. Otherwise the old recordings cannot be played.',
    zh: '请填写恢复包中的“{name}”，否则原有录音将无法播放。',
  },
  noCeremony: {
    en: 'Leave the custodians and the PIN empty. A rebuilt site restores its keys from the backup target.',
    zh: '请将保管人和 PIN 留空。重建的站点从备份目标恢复密钥。',
  },
  guessablePassword: {
    en: 'Choose a password that is harder to guess, such as four unrelated words.',
    zh: '该密码容易被猜中，请换一个，例如四个互不相关的词。',
  },
  joinToken: {
    en: 'Copy the whole join token from the panel. It starts with "wl1-".',
    zh: '请从管理面板完整复制加入令牌，它以“wl1-”开头。',
  },
  joinKey: {
    en: 'Enter the 20 characters of the join key that the setup of the first node showed.',
    zh: '请填写安装首个节点时显示的 20 位加入密钥。',
  },
  custodianPin: {
    en: 'Choose Generate. In an answers file, use the output of "openssl rand -hex 16".',
    zh: '请点击“生成”。在应答文件中，请使用“openssl rand -hex 16”的输出。',
  },
});
