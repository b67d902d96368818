/** Texts for the public address. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.publicAddress': {
    en: 'Where patients open the chat, consent forms, reports and questionnaires.',
    zh: '患者打开在线咨询、知情同意书、报告和问卷所用的地址。',
  },
  'nav.publicAddress': { en: 'Public address', zh: '公网地址' },
  'publicAddress.help': {
    en: 'It must forward to the public port of a service address (8444 by default). Links that have been sent, and SMS templates that contain the address, do not change with it.',
    zh: '须转发到虚拟IP的公网服务端口（默认 8444）。已发出的链接和写明地址的短信模板不会随之更改。',
  },
  'publicAddress.differs': {
    en: 'These features have different addresses. Each keeps its own until you save one for all.',
    zh: '以下功能使用的地址不一致。在保存统一的地址之前，各功能继续使用原地址。',
  },
  'publicAddress.saved': { en: 'Saved. New links use it.', zh: '已保存，新链接将使用该地址。' },
  'publicAddress.missing': { en: 'Not chosen yet', zh: '尚未确定' },
  'publicAddress.edit': { en: 'Set it for the site', zh: '前往统一设置' },
  'publicAddress.sendLinks': { en: 'Send links by SMS', zh: '通过短信发送链接' },
  'weakened.followUp': { en: 'Follow-up', zh: '随访' },
  'weakened.surveys': { en: 'Surveys', zh: '满意度调查' },
  'audit.publicAddressChanged': { en: 'Public address changed', zh: '修改公网地址' },
  'auditDetail.formerAddress': { en: 'Before: {value}', zh: '原地址：{value}' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
