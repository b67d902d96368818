/** The validation hints of the phone book. */
import { defineHints } from '#cluster/base/text-table.js';

export const phoneBookHints = defineHints('phoneBook', {
  name: { en: 'Enter a name of 2 to 40 characters.', zh: '请填写名称，2 至 40 个字。' },
  takenName: {
    en: 'Another entry has this name. Edit that one, or choose another name.',
    zh: '已有同名条目，请修改该条目或换一个名称。',
  },
  otherNames: { en: 'Enter at most 200 characters.', zh: '别名总共不超过 200 个字。' },
  remark: { en: 'Enter at most 250 characters.', zh: '备注不超过 250 个字。' },
  number: {
    en: 'Enter one extension or phone number, as an agent would dial it. Separate two with a slash.',
    zh: '请填写一个分机号或电话号码，与坐席拨打时一致。两个号码请用斜杠分开。',
  },
  noRoute: {
    en: 'No route leads to this number. Correct it, or add it to the short numbers of the PBX under Trunks.',
    zh: '没有通往该号码的路由。请更正号码，或在“中继”中将其加入院内交换机的短号。',
  },
  emergency: {
    en: "An emergency number cannot be a public entry. Enter the office's own number.",
    zh: '紧急号码不能作为公开条目，请填写该部门自己的号码。',
  },
  sharedName: {
    en: 'A public and a private entry cannot share a name. Change or remove it in one of them.',
    zh: '公开条目与未公开条目不能使用相同的名称或别名，请修改或删除其中一处。',
  },
  hours: {
    en: 'Give days and 24-hour times, such as "Mon-Fri 08:00-12:00 14:00-17:30; Sat 08:00-12:00" or "24h". Split hours that cross midnight.',
    zh: '请写明星期和 24 小时制的时间，如“周一至周五 08:00-12:00 14:00-17:30；周六 08:00-12:00”或“24小时”。跨零点的时段请分成两段。',
  },
  full: {
    en: 'The phone book holds 1,000 entries. Delete some first.',
    zh: '电话簿最多 1000 条，请先删除部分条目。',
  },
});
