/** The texts of the tickets that programmes open. They are stored in both languages, and the panel shows the reader's. Pure. */
import { DEATH_TASK } from '../../call-lists/model/death-task.js';

export const CAUTION = '请先核实身份，再谈病情。Verify who is speaking before you mention any of this.';

/** The workspace shows a subject whenever anyone calls from the number, so it says nothing of the patient. */
export const TASKS = {
  unreached: {
    priority: 'low',
    subject: '未联系上 Not reached',
    text: '问卷到期，患者没有答复。The questionnaire has expired without an answer.',
  },
  noNumber: {
    priority: 'low',
    subject: '未联系上 Not reached',
    text: 'HIS 中没有可用的电话号码，问卷未发出。请在 HIS 中补登号码。The HIS has no usable phone number, so the questionnaire was not sent. Enter one there.',
  },
  held: {
    priority: 'normal',
    subject: '问卷未发出 Not sent',
    text: '问卷在备份恢复或灾备切换后的暂缓期间到期。联系之前，请先核实患者是否已故或已退订。The questionnaire has expired while it was held after a restore or a promotion. Before you call, check that the patient has not died or opted out.',
  },
  hisSilent: {
    priority: 'normal',
    subject: '问卷未发出 Not sent',
    text: 'HIS 未应答，无法确认患者现状。联系之前，请先在 HIS 中核实。The HIS did not confirm the record in time. Check it there before you call.',
  },
  unconfirmedFlag: {
    priority: 'high',
    subject: '答复待确认 Answer to confirm',
    text: '自动外呼听到异常答复，但未得到确认。The automatic call heard a flagged answer, which was not confirmed.',
  },
  doubt: {
    priority: 'normal',
    subject: '外呼结果待核实 Call to check',
    text: '本轮不再自动联系。This round makes no further automatic contact.',
  },
  wrongNumber: {
    priority: 'normal',
    subject: '号码待核实 Number to check',
    text: '接听者称号码有误。在 HIS 中更正后，计划会继续。The callee says that this is a wrong number. Programmes continue once the HIS has another.',
  },
  died: DEATH_TASK,
} as const;

export const WITHHELD =
  '患者信息和答复未显示：请为此计划另选不被评价的低分受理科室。The patient and the answers are withheld. Choose a department for low scores that this programme does not rate.';
export const TO_REVIEW = '问卷答复待处理 Answers to review';
export const LOW_SCORE = '满意度低分 Low survey score';

export const TICKET_TEXTS: readonly string[] = [
  CAUTION,
  WITHHELD,
  TO_REVIEW,
  LOW_SCORE,
  ...Object.values(TASKS).flatMap(({ subject, text }) => [subject, text]),
];
