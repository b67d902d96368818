/** English UI text for quality reviews. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.quality': 'Quality review',
  'quality.own': 'My quality reviews',
  'quality.pending': 'To review',
  'quality.scores': 'Scores and trends',
  'quality.form': 'Review form',

  'quality.any': 'All',
  'quality.count': 'Calls',
  'quality.sample': 'Sample at random',
  'quality.sampled': 'Calls sampled: {count}',
  'quality.sampledNone':
    'No call qualifies. Only recorded queue calls of at least 10 s that have not been sampled before are chosen. Widen the filters.',
  'quality.nonePending': 'No calls to review. Choose a period and sample at random.',
  'quality.notRequested': 'Not requested',
  'quality.requestAll': 'Request access ({count})',
  'quality.requestHelp':
    'One request covers these calls, and a second person approves it. Every playback is audited.',
  'quality.review': 'Review',
  'quality.skip': 'Skip',
  'quality.skipSure': 'Skip this call? This is recorded in the audit log.',

  'quality.back': 'Back to the list',
  'quality.reviewedBy': 'Reviewer: {name} · Pass mark {passMark}',
  'quality.criterion': 'Criterion',
  'quality.weight': 'Weight',
  'quality.critical': 'Critical',
  'quality.rating': 'Rating',
  'quality.score': 'Score',
  'quality.passed': 'Pass',
  'quality.failed': 'Fail',
  'quality.comment': 'Feedback for the agent, without patient data',
  'quality.scoreHelp':
    'Score = weight earned ÷ applicable weight × 100. “Partly” earns half. A missed critical criterion makes the score 0.',
  'quality.submit': 'Submit score',
  'quality.saved': 'Score saved. The agent can see it now.',
  'rating.met': 'Met',
  'rating.partly': 'Partly',
  'rating.missed': 'Missed',
  'rating.notApplicable': 'N/A',

  'quality.reviews': 'Reviews',
  'quality.average': 'Average',
  'quality.passRate': 'Pass rate',
  'quality.reviewer': 'Reviewer',
  'quality.allAgents': 'Show all agents',
  'quality.trend': 'Weekly average',
  'quality.trendLowest': 'Weekly average of the {count} lowest-scoring agents',
  'quality.noScores': 'No calls of this period have been reviewed.',

  'quality.formHelp':
    'Each department has its own form. A change applies to the calls that are sampled afterwards.',
  'quality.addCriterion': 'Add criterion',
  'quality.passMark': 'Pass mark',
  'quality.formSaved': 'Form saved',

  'audit.reviewFormChanged': 'Review form changed',
  'audit.callsSampled': 'Calls sampled for review',
  'audit.reviewScored': 'Call scored',
  'audit.reviewSkipped': 'Review skipped',
  'auditDetail.sampled': 'Calls: {value}',
  'auditDetail.reviewScore': 'Score: {value}',
};
