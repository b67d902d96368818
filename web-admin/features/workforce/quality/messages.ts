/** Texts for quality reviews. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.quality': { en: 'Score a sample of each agent’s calls.', zh: '抽检坐席的通话并评分。' },
  'nav.quality': { en: 'Quality review', zh: '质检' },
  'quality.own': { en: 'My quality reviews', zh: '我的质检结果' },
  'quality.pending': { en: 'To review', zh: '待质检' },
  'quality.scores': { en: 'Scores and trends', zh: '成绩与趋势' },
  'quality.form': { en: 'Review form', zh: '评分表' },

  'quality.any': { en: 'All', zh: '全部' },
  'quality.count': { en: 'Calls', zh: '数量' },
  'quality.sample': { en: 'Sample at random', zh: '随机抽样' },
  'quality.sampled': { en: 'Calls sampled: {count}', zh: '已抽取 {count} 通录音' },
  'quality.sampledNone': {
    en: 'No call qualifies. Only recorded queue calls of at least 10 s that have not been sampled before are chosen. Widen the filters.',
    zh: '没有可抽取的通话。只抽取有录音、通话 10 秒以上且未被抽取过的队列来电。请放宽条件。',
  },
  'quality.nonePending': {
    en: 'No calls to review. Choose a period and sample at random.',
    zh: '没有待质检的通话。请选择时间范围并随机抽样。',
  },
  'quality.notRequested': { en: 'Not requested', zh: '未申请' },
  'quality.requestAll': { en: 'Request access ({count})', zh: '申请调阅（{count} 通）' },
  'quality.requestHelp': {
    en: 'One request covers these calls, and a second person approves it. Every playback is audited.',
    zh: '一次申请涵盖所列通话，经另一人审批后即可调阅。每次播放都会记入审计日志。',
  },
  'quality.review': { en: 'Review', zh: '质检' },
  'quality.skip': { en: 'Skip', zh: '跳过' },
  'quality.skipSure': {
    en: 'Skip this call? This is recorded in the audit log.',
    zh: '跳过这通电话？此操作会记入审计日志。',
  },

  'quality.back': { en: 'Back to the list', zh: '返回列表' },
  'quality.reviewedBy': {
    en: 'Reviewer: {name} · Pass mark {passMark}',
    zh: '质检人：{name} · 合格线 {passMark}',
  },
  'quality.criterion': { en: 'Criterion', zh: '评分项' },
  'quality.weight': { en: 'Weight', zh: '权重' },
  'quality.critical': { en: 'Critical', zh: '致命项' },
  'quality.rating': { en: 'Rating', zh: '评定' },
  'quality.score': { en: 'Score', zh: '得分' },
  'quality.passed': { en: 'Pass', zh: '合格' },
  'quality.failed': { en: 'Fail', zh: '不合格' },
  'quality.comment': {
    en: 'Feedback for the agent, without patient data',
    zh: '给坐席的评语，请勿填写患者信息',
  },
  'quality.scoreHelp': {
    en: 'Score = weight earned ÷ applicable weight × 100. “Partly” earns half. A missed critical criterion makes the score 0.',
    zh: '得分 = 所得权重 ÷ 适用权重 × 100。部分达标得一半权重；任一致命项未达标则为 0 分。',
  },
  'quality.submit': { en: 'Submit score', zh: '提交评分' },
  'quality.saved': { en: 'Score saved. The agent can see it now.', zh: '评分已保存，坐席可以查看' },
  'rating.met': { en: 'Met', zh: '达标' },
  'rating.partly': { en: 'Partly', zh: '部分达标' },
  'rating.missed': { en: 'Missed', zh: '未达标' },
  'rating.notApplicable': { en: 'N/A', zh: '不适用' },

  'quality.reviews': { en: 'Reviews', zh: '质检数' },
  'quality.average': { en: 'Average', zh: '平均分' },
  'quality.passRate': { en: 'Pass rate', zh: '合格率' },
  'quality.reviewer': { en: 'Reviewer', zh: '质检人' },
  'quality.allAgents': { en: 'Show all agents', zh: '显示全部坐席' },
  'quality.trend': { en: 'Weekly average', zh: '每周平均分' },
  'quality.trendLowest': {
    en: 'Weekly average of the {count} lowest-scoring agents',
    zh: '每周平均分（平均分最低的 {count} 人）',
  },
  'quality.noScores': {
    en: 'No calls of this period have been reviewed.',
    zh: '该时间范围内没有已质检的通话。',
  },

  'quality.formHelp': {
    en: 'Each department has its own form. A change applies to the calls that are sampled afterwards.',
    zh: '每个科室有自己的评分表。修改仅适用于此后抽取的通话。',
  },
  'quality.addCriterion': { en: 'Add criterion', zh: '添加评分项' },
  'quality.passMark': { en: 'Pass mark', zh: '合格线' },
  'quality.formSaved': { en: 'Form saved', zh: '评分表已保存' },

  'audit.reviewFormChanged': { en: 'Review form changed', zh: '修改质检评分表' },
  'audit.callsSampled': { en: 'Calls sampled for review', zh: '质检抽样' },
  'audit.reviewScored': { en: 'Call scored', zh: '质检评分' },
  'audit.reviewSkipped': { en: 'Review skipped', zh: '跳过质检' },
  'auditDetail.sampled': { en: 'Calls: {value}', zh: '通话数：{value}' },
  'auditDetail.reviewScore': { en: 'Score: {value}', zh: '得分：{value}' },
} satisfies TextTable;

export const hints = defineHints('qualityApi', {
  sampleSize: { en: 'Enter 1 to 50 calls.', zh: '请填写 1 至 50 通。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
