/** Texts for the version history of routing and settings. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'routing.version': { en: 'Version', zh: '版本' },
  'routing.active': { en: 'Active', zh: '生效中' },
  'routing.createdBy': { en: 'Created', zh: '创建记录' },
  'routing.activatedBy': { en: 'Activated', zh: '启用记录' },
  'routing.activate': { en: 'Activate', zh: '启用' },
  'routing.activateSure': { en: 'Activate version {version}?', zh: '确定启用版本 {version}？' },
  'routing.rollBack': { en: 'Roll back', zh: '回滚到上一版本' },
  'routing.rollBackSure': {
    en: 'Roll back to the previously active version {version}?',
    zh: '确定回滚到上次启用的版本 {version}？',
  },
  'routing.versions': { en: 'Version history', zh: '版本历史' },
  'rollout.save': { en: 'Save and activate', zh: '保存并生效' },
  'rollout.live': { en: 'Live on all nodes', zh: '已在所有节点生效' },
  'rollout.pending': {
    en: 'Activated, but not confirmed by node {nodes}, whose calls may still follow the previous version. See Nodes.',
    zh: '已启用，但节点 {nodes} 尚未确认，其来电可能仍按原配置处理。请查看“节点”页。',
  },
  'rollout.unknown': {
    en: 'Activated, but the nodes could not be asked whether they use it. See Nodes.',
    zh: '已启用，但无法确认各节点是否生效。请查看“节点”页。',
  },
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
