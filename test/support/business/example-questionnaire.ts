import type { QuestionnaireRecord } from '#cluster/contracts/patient.js';

/** Its texts contain HL7 delimiters, and characters whose GB18030 bytes do. */
export const QUESTIONNAIRE_RECORD: QuestionnaireRecord = {
  id: 'c1',
  planId: 'heart',
  version: 2,
  title: '心衰随访',
  day: 3,
  answeredWallMs: Date.parse('2027-01-06T01:30:00Z'),
  isComplete: true,
  score: 2,
  items: [
    { id: 'breath', question: '气短吗^珅？', answer: '加重|弢&葉', level: 'worrying' },
    { id: 'other', question: '其他', answer: '没有', level: 'normal' },
  ],
};
