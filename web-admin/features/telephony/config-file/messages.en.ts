/** English UI text for the export and import of the configuration. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'configFile.title': 'Export and import',
  'configFile.exportHelp':
    'Saves routing, IVR flows, call-handling settings, agents, phones, trunks and networks in one file. Nodes, users, prompts and recordings are not included.',
  'configFile.passphrase': 'Passphrase (optional)',
  'configFile.passphraseHelp':
    'With a passphrase of at least 12 characters, the file also holds the passwords and PINs, encrypted.',
  'configFile.importHelp':
    'Replaces all of these with the content of a file, on every node. If anything in the file is invalid, nothing changes.',
  'configFile.importPassphraseHelp':
    'Needed if the file was exported with one. Otherwise the current passwords are kept.',
  'configFile.importSure':
    'Replace the configuration? Phones, trunks, agents and IVR flows that are not in the file are deleted.',
  'configFile.notJson': 'The file is not valid JSON. Choose a file that was exported here.',

  'audit.configExported': 'Configuration exported',
  'audit.configExportedWithSecrets': 'Configuration exported with passwords',
  'audit.configImported': 'Configuration imported',
  'error.CONFIG_FILE_WRONG_PASSPHRASE': 'The passphrase is missing or incorrect.',
};
