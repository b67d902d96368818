/** Texts for operations and their reports. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'operation.scheduled': { en: 'Started automatically', zh: '自动执行' },
  'operation.runBy': { en: 'Run by node {node}', zh: '由节点 {node} 执行' },
  'operation.abort': { en: 'Abort', zh: '中止' },
  'operation.abortQuestion': {
    en: 'Abort the operation and undo its steps?',
    zh: '中止操作并撤销已执行的步骤？',
  },
  'operation.abortedBy': { en: 'Aborted by {name}', zh: '由 {name} 中止' },
  'operation.irreversible': { en: 'Can no longer be aborted', zh: '已无法中止' },
  'operation.reconnecting': {
    en: 'The panel is not responding, and may be restarting. The operation continues; this view reconnects by itself.',
    zh: '管理面板暂无响应，可能正在重启。操作会继续执行，本页面将自动重连。',
  },
  'operationState.running': { en: 'Running', zh: '执行中' },
  'operationState.undoing': { en: 'Undoing', zh: '撤销中' },
  'operationState.passed': { en: 'Passed', zh: '通过' },
  'operationState.failed': { en: 'Failed', zh: '失败' },
  'operationState.aborted': { en: 'Aborted', zh: '已中止' },
  'stepState.pending': { en: 'Not run', zh: '未执行' },
  'stepState.running': { en: 'Running', zh: '执行中' },
  'stepState.done': { en: 'Passed', zh: '通过' },
  'stepState.failed': { en: 'Failed', zh: '失败' },
  'stepState.undone': { en: 'Undone', zh: '已撤销' },
  'stepState.undoFailed': { en: 'Could not be undone', zh: '撤销失败' },
  'findingValue.true': { en: 'yes', zh: '是' },
  'findingValue.false': { en: 'no', zh: '否' },
  'audit.operationStarted': { en: 'Operation started', zh: '开始操作' },
  'audit.operationAborted': { en: 'Operation aborted', zh: '中止操作' },
  'audit.operationFinished': { en: 'Operation finished', zh: '操作结束' },
  'auditDetail.operationKind': { en: 'Kind: {value}', zh: '类型：{value}' },
  'auditDetail.participants': { en: 'Participants: {value}', zh: '参与人：{value}' },
  'auditDetail.operationDigest': { en: 'SHA-256 of the result: {value}', zh: '结果的 SHA-256：{value}' },
  'report.download.zh': { en: '中文 PDF', zh: '中文 PDF' },
  'report.download.en': { en: 'English PDF', zh: 'English PDF' },
  'report.download.json': { en: 'JSON', zh: 'JSON' },
  'report.title': { en: 'Report: {title}', zh: '{title}报告' },
  'report.scope': {
    en: 'This report states only what Wardline recorded during the operation. Its sections follow the clauses of GB/T 20988-2025. It is not an assessment of conformity.',
    zh: '本报告仅列出 Wardline 在本次操作中记录的内容，章节按 GB/T 20988-2025 的条款编排，不构成符合性评估结论。',
  },
  'report.summary': { en: 'Summary', zh: '概要' },
  'report.result': { en: 'Result', zh: '结果' },
  'report.site': { en: 'Site', zh: '站点' },
  'report.started': { en: 'Started', zh: '开始时间' },
  'report.ended': { en: 'Ended', zh: '结束时间' },
  'report.participants': { en: 'Participants', zh: '参与人' },
  'report.abortedBy': { en: 'Aborted by', zh: '中止人' },
  'report.node': { en: 'Finished by node', zh: '完成节点' },
  'report.resumed': { en: 'Times resumed', zh: '续跑次数' },
  'operation.steps': { en: 'Steps', zh: '执行步骤' },
  'report.rto': { en: 'Measured RTO', zh: '实测 RTO' },
  'report.rpo': { en: 'Measured RPO', zh: '实测 RPO' },
  'report.notMeasured': { en: 'Not measured in this operation', zh: '本次操作未测量' },
  'report.notExercised': { en: 'Not exercised in this operation.', zh: '本次操作未涉及。' },
  'report.section.plan': { en: 'Plan', zh: '预案' },
  'report.section.takeover': { en: 'Takeover (clause {clause})', zh: '接管（第 {clause} 条）' },
  'report.section.return': { en: 'Rebuild and return (clause {clause})', zh: '重建与回退（第 {clause} 条）' },
  'report.section.audit': { en: 'Audit (clause {clause})', zh: '审计（第 {clause} 条）' },
  'report.section.test': { en: 'Test (clause {clause})', zh: '测试（第 {clause} 章）' },
  'report.entry': { en: 'Audit entry', zh: '审计记录' },
  'report.position': { en: 'Position', zh: '位置' },
  'report.positionValue': {
    en: 'Log {logId}, index {index}, tree size {size}',
    zh: '日志 {logId}，序号 {index}，树大小 {size}',
  },
  'report.digest': { en: 'SHA-256 of the result', zh: '结果的 SHA-256' },
  'report.root': { en: 'Signed Merkle root', zh: '已签名的 Merkle 根' },
  'report.inclusion': { en: 'Inclusion proof', zh: '包含证明' },
  'report.cosigners': { en: 'Co-signed by', zh: '联署方' },
  'report.none': { en: 'None', zh: '无' },
  'report.signature': { en: 'Signature', zh: '签名' },
  'report.verify': {
    en: 'This file contains a signature by the site\'s panel, which PDF readers do not show. Verify it with "wardline report verify FILE --ca ca.pem". For the JSON report, that command also verifies the inclusion proof.',
    zh: '本文件内含站点管理面板的数字签名，PDF 阅读器不会显示该签名。请使用“wardline report verify 文件名 --ca ca.pem”验证。对于 JSON 报告，该命令还会验证包含证明。',
  },
} satisfies TextTable;

export const hints = defineHints('operationsApi', {
  operationId: { en: 'Use an ID from the list of operations.', zh: '请使用操作列表中的 ID。' },
  parameters: {
    en: 'Give the parameters as an object of texts.',
    zh: '请以对象形式给出参数，各值均为文本。',
  },
  shortText: { en: 'Use a short text.', zh: '请填写简短的文本。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
