/** Texts for the version history of routing and settings. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'routing.version': { en: 'Version', zh: '版本' },
  'routing.active': { en: 'Active', zh: '生效中' },
  'routing.createdBy': { en: 'Created', zh: '创建记录' },
  'routing.activatedBy': { en: 'Activated', zh: '启用记录' },
  'routing.activate': { en: 'Activate', zh: '启用' },
  'routing.activateSure': { en: 'Activate version {version}?', zh: '确定启用版本 {version}？' },
  'routing.activated': { en: 'Version activated', zh: '已启用' },
  'routing.rollBack': { en: 'Roll back', zh: '回滚到上一版本' },
  'routing.rollBackSure': {
    en: 'Roll back to the previously active version {version}?',
    zh: '确定回滚到上次启用的版本 {version}？',
  },
  'routing.rolledBack': { en: 'Rolled back', zh: '已回滚' },
  'routing.versions': { en: 'Version history', zh: '版本历史' },
} satisfies TextTable;

export const hints = defineHints('configVersionsApi', {
  activeVersion: {
    en: 'Enter the active version number (0 if there is none), or leave it empty.',
    zh: '请填写当前生效的版本号，没有则填 0，或留空。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
