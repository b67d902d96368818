/** Operating errors that call control returns to clients of its admin socket. */
import { defineErrors } from '#cluster/base/errors.js';

export const applianceErrors = defineErrors({
  CALLS_BAD_COMMAND: {
    message: 'field "{field}": {problem}',
    action: '{fix}',
    retryable: false,
    page: { zh: '呼叫控制服务拒绝了该操作，未做任何更改。请刷新页面后重试。' },
    note: 'Call control received an invalid command. The message names the field.',
  },
  CALLS_TEST_IN_PROGRESS: {
    message: 'another test call is in progress',
    action: 'Try again in ten seconds.',
    retryable: true,
    status: 409,
    page: { zh: '已有拨测正在进行，请 10 秒后重试。' },
  },
  CALLS_NO_SUCH_CALL: {
    message: 'there is no call {callId} on this node',
    action: 'Refresh the call list: the call has ended or is on the other node.',
    retryable: false,
    status: 404,
    page: { zh: '该通话已结束或已切换到另一节点，请查看最新的通话列表。' },
  },
  CONFERENCE_BAD_NUMBER: {
    message: 'field "number" is neither an extension nor an external number',
    action: "Enter a colleague's extension or a phone number. A department's queue cannot join a conference.",
    retryable: false,
    status: 400,
    page: {
      en: "Enter a colleague's extension or a phone number. A department's queue cannot join a conference.",
      zh: '请输入同事的分机号或外线号码。科室队列不能加入会议。',
    },
  },
  CONFERENCE_BARRED: {
    message: 'this seat may not call this number',
    action: "Ask an administrator to check the outbound rules and the seat's permission for external calls.",
    retryable: false,
    status: 403,
    page: {
      en: "This seat may not call this number. Ask an administrator to check the outbound rules and the seat's permission.",
      zh: '本坐席不允许拨打该号码。请管理员检查呼出路由和坐席的外呼权限。',
    },
  },
  CONFERENCE_LIMIT: {
    message: 'the limit of parties in a call, or of external calls for this seat, has been reached',
    action: 'Remove a party first.',
    retryable: false,
    status: 409,
    page: {
      en: 'The limit of parties or external calls has been reached. Remove a party first.',
      zh: '通话人数或本坐席的外呼数已达上限，请先挂断一方。',
    },
  },
  CONFERENCE_MIXER_DOWN: {
    message: 'the mixer is not responding',
    action: 'The call continues. Try again in a few seconds, or transfer the call instead.',
    retryable: true,
    page: {
      en: 'The mixer does not respond, but the call continues. Try again in a few seconds, or transfer the call.',
      zh: '混音服务无响应，当前通话不受影响。请稍后重试，或改用转接。',
    },
  },
  CONFERENCE_NO_ON_CALL: {
    message: 'the department has no on-call doctor',
    action: "Add the doctor by number, and ask an administrator to set the department's on-call number.",
    retryable: false,
    status: 409,
    page: {
      en: 'No on-call number is set for this department. Add the doctor by number.',
      zh: '本科室未设置值班医生号码。请直接输入医生的号码。',
    },
  },
  CONFERENCE_NOT_CONNECTED: {
    message: 'the agent is not connected to this call',
    action: 'Wait until the call is answered, or finish the transfer first.',
    retryable: false,
    status: 409,
    page: {
      en: 'The agent is not connected to this call. Wait until it is answered or transferred.',
      zh: '坐席当前未接通该通话。请等待接通或转接完成。',
    },
  },
  CONFERENCE_PHONE_BUSY: {
    message: 'that phone is already in a call',
    action: 'Hang up that phone, or choose another one.',
    retryable: true,
    status: 409,
    page: {
      en: 'That phone is already in a call. Hang it up, or choose another one.',
      zh: '该话机正在通话中。请先挂断，或选择其他话机。',
    },
  },
  CONFERENCE_UNREACHABLE: {
    message: 'the phone is not registered, or no trunk has a free line',
    action: 'Choose another phone or number.',
    retryable: true,
    status: 409,
    page: {
      en: 'The phone is not registered, or no trunk has a free line. Choose another number.',
      zh: '该话机未注册，或中继没有空闲线路。请选择其他号码。',
    },
  },
});
