/** Chinese UI text for the export and import of the configuration. */
export const zh = {
  'configFile.title': '导出与导入',
  'configFile.exportHelp':
    '将路由、IVR 流程、话务设置、坐席、话机、中继和网段保存为一个文件。不含节点、用户、提示音和录音。',
  'configFile.passphrase': '口令（可选）',
  'configFile.passphraseHelp': '填写至少 12 个字符的口令后，文件将包含加密的密码和 PIN 码。',
  'configFile.importHelp': '用文件内容替换所有节点上的上述配置。文件中只要有一处无效，就不会做任何更改。',
  'configFile.importPassphraseHelp': '导出时设置了口令才需填写；否则沿用现有密码。',
  'configFile.importSure': '确定替换配置？文件中没有的话机、中继、坐席和 IVR 流程将被删除。',
  'configFile.notJson': '文件不是有效的 JSON，请选择从此处导出的文件。',

  'audit.configExported': '导出配置',
  'audit.configExportedWithSecrets': '导出配置（含密码）',
  'audit.configImported': '导入配置',
  'error.CONFIG_FILE_WRONG_PASSPHRASE': '口令未填写或不正确。',
};
