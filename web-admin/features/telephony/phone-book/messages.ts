/** Texts for the hospital's phone book. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.phoneBook': { en: 'Phone book', zh: '院内电话簿' },
  'about.phoneBook': {
    en: 'The numbers of wards and offices, for agents and the assistant.',
    zh: '病区和职能科室的电话，供坐席和智能助手使用。',
  },
  'phoneBook.help': {
    en: 'Agents find every entry when they transfer or dial. The assistant knows only the public ones, and connects callers only to numbers inside the hospital.',
    zh: '坐席转接或呼叫时可查到全部条目。智能助手只知道标为公开的条目，且只转接院内号码。',
  },
  'phoneBook.none': {
    en: "The phone book is empty. An operator can add entries, or import the switchboard's list.",
    zh: '电话簿为空。运维人员可添加条目，或导入总机的电话表。',
  },
  'phoneBook.add': { en: 'Add an entry', zh: '添加条目' },
  'phoneBook.deleteSure': { en: 'Delete {name}?', zh: '删除“{name}”？' },
  'phoneBook.importHelp': {
    en: 'A row replaces the whole entry with the same name, and other entries stay. An entry is public only if its row says yes. Write hours as "Mon-Fri 08:00-12:00 14:00-17:30" or "24h".',
    zh: '每行整条替换同名条目，表中没有的条目保持不变。只有填写了“是”的条目才会公开。工作时间的写法如“周一至周五 08:00-12:00 14:00-17:30”或“24小时”。',
  },
  'phoneBook.name': { en: 'Name', zh: '名称' },
  'phoneBook.otherNames': { en: 'Other names', zh: '别名' },
  'phoneBook.hours': { en: 'Opening hours', zh: '工作时间' },
  'phoneBook.isPublic': { en: 'Public', zh: '对外公开' },
  'phoneBook.outsideNumber': { en: 'Direct line', zh: '外线号码' },
  'phoneBook.extension': { en: 'Then extension', zh: '转分机' },
  'phoneBook.remark': { en: 'Remark for agents', zh: '备注（仅坐席可见）' },
  'officeState.open': { en: 'Open', zh: '上班中' },
  'officeState.closed': { en: 'Closed', zh: '已下班' },
  'audit.phoneBookEntrySaved': { en: 'Saved an entry of the phone book', zh: '保存电话簿条目' },
  'audit.phoneBookEntryPublished': {
    en: 'Saved a public entry of the phone book',
    zh: '保存公开的电话簿条目',
  },
  'audit.phoneBookEntryDeleted': { en: 'Deleted an entry of the phone book', zh: '删除电话簿条目' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
