import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'userJobs.title': 'Running jobs',
  'userJobs.preparing': 'Working…',
  'userJobs.count': '{done} done',
  'userJobs.countOf': '{done} of {total}',
  'userJobs.cancel': 'Cancel job',
  'userJobs.help': 'You can use other pages meanwhile. Do not close or reload this tab.',
  'audit.jobCancelled': 'An export or other job was cancelled or interrupted',
  'error.PANEL_JOB_CANCELLED': 'The job was cancelled.',
  'error.PANEL_TOO_MANY_JOBS':
    'Too many exports or other jobs are running. Wait for one to finish, or cancel one.',
};
