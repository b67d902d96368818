/** Error catalogue of tickets. */
import { defineErrors } from '#cluster/base/errors.js';

export const ticketErrors = defineErrors({
  TICKET_NOT_FOUND: {
    message: 'the ticket does not exist or belongs to another department',
    action: 'Check the link, or ask the department that has the ticket.',
    retryable: false,
    status: 404,
    page: {
      en: 'The ticket does not exist or belongs to another department.',
      zh: '工单不存在，或属于其他科室。',
    },
  },
  TICKET_CHANGED: {
    message: 'another user has changed the ticket; your change was not saved',
    action: 'Compare your text with the current ticket, then save it again with the current revision.',
    retryable: false,
    status: 409,
    page: {
      en: 'Another user has just changed the ticket, so your change is not saved yet. Check the ticket and try again.',
      zh: '其他用户刚修改了该工单，您的修改尚未保存。请核对后重试。',
    },
  },
  TICKET_ACTION_REFUSED: {
    message: "the account's roles and departments, or the ticket's status, do not allow this step",
    action: 'Read the ticket again. If it needs another change, ask the service centre in a comment.',
    retryable: false,
    status: 409,
    page: {
      en: 'You cannot do this with the ticket as it is now. A department only answers a ticket that is about it or was sent to it. If it needs a change, ask the service centre in a comment.',
      zh: '您的角色或工单的当前状态不允许此操作。涉及或派给本科室的工单，只能答复或退回。如需修改，请添加备注告知客服中心。',
    },
  },
  TICKET_NO_NUMBER: {
    message: "the caller's phone number is unknown",
    action: 'Enter a number in the ticket, or reach the patient in another way.',
    retryable: false,
    page: {
      en: "The caller's phone number is unknown, so it cannot be dialled.",
      zh: '没有来电者的电话号码，无法回拨。',
    },
  },
  TICKET_ATTACHMENT_UNAVAILABLE: {
    message: 'no reachable node has an intact copy of the attachment',
    action: 'Try again when all nodes are online.',
    retryable: true,
    page: {
      en: 'No reachable node has an intact copy of the attachment. Try again when all nodes are online.',
      zh: '在线的节点上都没有该附件的完好副本。请在所有节点恢复后重试。',
    },
  },
});
