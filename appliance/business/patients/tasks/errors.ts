/** Error catalogue of the task list. */
import { defineErrors } from '#cluster/base/errors.js';

export const taskErrors = defineErrors({
  TASK_GONE: {
    message: 'the task is finished, has changed, or belongs to another department',
    action: 'Reload the list.',
    retryable: false,
    status: 404,
    page: {
      en: 'This task has been finished or has changed. Look at the list again.',
      zh: '该任务已完成或已有变化，请重新查看列表。',
    },
  },
  TASK_TAKEN: {
    message: 'a colleague or an automatic callback has the task, or it cannot be called now',
    action: 'Take another task.',
    retryable: false,
    status: 409,
    page: {
      en: 'A colleague or an automatic callback has this task, or it cannot be called now. Take another one.',
      zh: '该任务已由同事或自动回拨处理，或暂时不能呼叫。请领取其他任务。',
    },
  },
});
