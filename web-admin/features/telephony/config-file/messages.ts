/** Texts for the export and import of the configuration. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'configFile.title': { en: 'Export and import', zh: '导出与导入' },
  'configFile.exportHelp': {
    en: 'Saves routing, IVR flows, call-handling settings, agents, phones, trunks and networks in one file. Nodes, users, prompts and recordings are not included.',
    zh: '将路由、IVR 流程、话务设置、坐席、话机、中继和网段保存为一个文件。不含节点、用户、提示音和录音。',
  },
  'configFile.passphrase': { en: 'Passphrase (optional)', zh: '口令（可选）' },
  'configFile.passphraseHelp': {
    en: 'With a passphrase of at least 12 characters, the file also holds the passwords and PINs, encrypted.',
    zh: '填写至少 12 个字符的口令后，文件将包含加密的密码和 PIN 码。',
  },
  'configFile.importHelp': {
    en: 'Replaces all of these with the content of a file, on every node. If anything in the file is invalid, nothing changes.',
    zh: '用文件内容替换所有节点上的上述配置。文件中只要有一处无效，就不会做任何更改。',
  },
  'configFile.importPassphraseHelp': {
    en: 'Needed if the file was exported with one. Otherwise the current passwords are kept.',
    zh: '导出时设置了口令才需填写；否则沿用现有密码。',
  },
  'configFile.importSure': {
    en: 'Replace the configuration? Phones, trunks, agents and IVR flows that are not in the file are deleted.',
    zh: '确定替换配置？文件中没有的话机、中继、坐席和 IVR 流程将被删除。',
  },
  'configFile.notJson': {
    en: 'The file is not valid JSON. Choose a file that was exported here.',
    zh: '文件不是有效的 JSON，请选择从此处导出的文件。',
  },

  'audit.configExported': { en: 'Configuration exported', zh: '导出配置' },
  'audit.configExportedWithSecrets': {
    en: 'Configuration exported with passwords',
    zh: '导出配置（含密码）',
  },
  'audit.configImported': { en: 'Configuration imported', zh: '导入配置' },
} satisfies TextTable;

export const hints = defineHints('configFileApi', {
  exportedFile: {
    en: 'Choose a file that was exported from the Settings page.',
    zh: '请选择从“设置”页导出的文件。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
