/** Texts for triage. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.triage': { en: 'Triage review', zh: '急症识别审核' },
  'triageApproval.unapproved': {
    en: 'No clinician has approved the emergency rules yet. They already apply; a clinician approves them under Triage review.',
    zh: '急症识别规则尚未经医师审定。规则已在使用，请医师在“急症识别审核”中审定。',
  },
  'triageApproval.phrasesChanged': {
    en: 'The emergency phrases have changed since {by} approved version {version}. A clinician must approve them again.',
    zh: '{by} 审定第 {version} 版后，急救关键词已被修改，需医师重新审定。',
  },
  'triageApproval.approved': {
    en: '{by} approved version {version} of the emergency rules on {time}.',
    zh: '急症识别规则第 {version} 版已由 {by} 于 {time} 审定。',
  },
  'triageModel.notInstalled': { en: 'No model is installed on this node.', zh: '本节点未安装模型。' },
  'triageModel.loading': { en: 'The model is loading.', zh: '模型正在加载。' },
  'triageModel.ready': {
    en: 'The model is running, and can raise further alarms.',
    zh: '模型运行中，可能产生更多告警。',
  },
  'triageModel.failed': {
    en: 'The model has failed, so only the rules apply.',
    zh: '模型故障，目前仅使用规则。',
  },
  'triage.approve': { en: 'Approve this version', zh: '审定此版本' },
  'triage.approveSure': {
    en: 'Approve the phrases and {count} examples for all channels?',
    zh: '确定审定关键词和 {count} 条例句，并在所有渠道生效吗？',
  },
  'triage.recall': { en: 'Recall by category', zh: '各类别检出率' },
  'triage.before': { en: 'Before', zh: '修改前' },
  'triage.after': { en: 'With the draft', zh: '采用草稿后' },
  'triage.scoreHelp': {
    en: 'Rules only. An emergency counts as found if it escalates or is asked about. The rules were made with these sentences, so real calls score lower. This is not clinical validation.',
    zh: '仅按规则计算，转为急救或发起询问均算检出。规则依据这些句子制定，真实来电的检出率会更低。此结果不是临床验证。',
  },
  'triage.lost': {
    en: 'The draft no longer finds {count} of the emergencies, such as: {text}',
    zh: '草稿将漏掉 {count} 句原本能检出的急症，例如：{text}',
  },
  'triageSet.own': { en: 'Our examples', zh: '本院例句' },
  'triageSet.builtIn': { en: 'Built-in sentences', zh: '内置句库' },
  'triageFigure.recall': { en: 'Emergencies found', zh: '急症检出率' },
  'triageFigure.hardFalseAlarms': { en: 'False alarms on look-alikes', zh: '易混淆句误报率' },
  'triageFigure.routineUnsure': { en: 'Needless questions', zh: '多余询问率' },
  'triage.cases': { en: 'Misses and false alarms', zh: '漏报与误报' },
  'triage.noCases': { en: 'Your departments have no case to review.', zh: '您的科室没有待审核的记录。' },
  'triage.noDepartments': {
    en: 'Your account has no department. Ask an administrator to add those whose cases you review.',
    zh: '您的账号未关联科室，请管理员添加需要您审核的科室。',
  },
  'triage.source': { en: 'Source', zh: '来源' },
  'triage.words': { en: "The patient's words", zh: '患者原话' },
  'triage.noWords': { en: 'No words were kept. Call:', zh: '未保留原话。通话：' },
  'triage.closeSure': { en: 'Close this case and erase its words?', zh: '确定关闭此记录并清除原话吗？' },
  'triageCase.miss': { en: 'Miss', zh: '漏报' },
  'triageCase.falseAlarm': { en: 'False alarm', zh: '误报' },
  'triageChannel.call': { en: 'Call', zh: '电话' },
  'triageChannel.chat': { en: 'Chat', zh: '在线咨询' },
  'triageChannel.sms': { en: 'SMS', zh: '短信' },
  'triage.examples': { en: 'Examples', zh: '例句' },
  'triage.noExamples': { en: 'No examples yet.', zh: '暂无例句。' },
  'triage.add': { en: 'Add an example', zh: '添加例句' },
  'triage.use': { en: 'Use as an example', zh: '设为例句' },
  'triage.sentence': { en: 'Sentence', zh: '句子' },
  'triage.sentenceHelp': {
    en: 'Keep one sentence, without names or other patient details. Every clinician can read it.',
    zh: '只保留一句，并删除姓名等患者信息。所有医师都能看到例句。',
  },
  'triage.verdict': { en: 'Correct result', zh: '正确结果' },
  'triage.category': { en: 'Category', zh: '类别' },
  'triage.removeSure': { en: 'Remove this example from the draft?', zh: '确定从草稿中删除此例句吗？' },
  'triageVerdict.emergency': { en: 'Emergency', zh: '急症' },
  'triageVerdict.routine': { en: 'Routine', zh: '非急症' },
  'triageChange.kept': { en: 'In force', zh: '已生效' },
  'triageChange.added': { en: 'Added, not approved', zh: '新增，待审定' },
  'triageChange.removed': { en: 'Removed, not approved', zh: '已删除，待审定' },
  'triage.phrases': { en: 'Emergency phrases', zh: '急救关键词' },
  'triage.phrasesHelp': {
    en: 'Operations staff edit these under Settings → Phrases. Changes since the last approval are marked.',
    zh: '由运维人员在“设置 → 关键词与意图”页面编辑。上次审定后的改动已标出。',
  },
  'audit.triageCasesViewed': { en: 'Triage cases viewed', zh: '查看急症识别记录' },
  'audit.triageCaseClosed': { en: 'Triage case closed', zh: '关闭急症识别记录' },
  'audit.triageExampleSaved': { en: 'Triage example saved', zh: '保存急症识别例句' },
  'audit.triageExampleRemoved': { en: 'Triage example removed', zh: '删除急症识别例句' },
  'audit.triageApproved': { en: 'Triage rules approved', zh: '审定急症识别规则' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
