/** Error catalogue of the business process. */
import { defineErrors } from '#cluster/base/errors.js';

export const businessErrors = defineErrors({
  BUSINESS_BAD_PARAM: {
    message: 'the parameter "{field}" is invalid: expected {expected}',
    action: 'Correct the parameter and send the request again.',
    retryable: false,
    page: { zh: '请求参数无效（{message}）。请更正后重试。' },
  },
  CHAT_BUSY: {
    message: 'the business process is overloaded, and has not stored the chat message',
    action: 'None: the widget repeats the request.',
    retryable: true,
  },
  CHAT_UNAVAILABLE: {
    message: 'the chat request cannot be handled now: {reason}',
    action: 'None: the widget repeats the request.',
    retryable: true,
  },
  BUSINESS_NO_ROUTING: {
    message: 'the store has no routing config yet',
    action: 'Wait until call control has started, and try again.',
    retryable: true,
    page: { zh: '路由配置尚未就绪。请等待呼叫控制启动后重试。' },
  },
  CAMPAIGN_BAD_CSV: {
    message: 'the list has {count} problems, so no campaign was created',
    action: 'Correct the listed lines and upload the file again.',
    retryable: false,
    page: {
      en: 'Nothing was imported. Correct these lines and columns, and choose the file again.',
      zh: '未导入任何数据。请更正以下行和列，然后重新选择文件。',
    },
  },
  CAMPAIGN_INVALID: {
    message: 'the field "{field}" of the campaign is invalid',
    action: '{fix}',
    retryable: false,
    page: { en: 'Correct this setting.', zh: '请更正以下设置。' },
    note: 'A setting of a campaign is missing or contradicts another.',
  },
  CAMPAIGN_MORE_WITHHELD: {
    message: 'more notices are withheld than the request has counted',
    action: 'Check the withheld notices again, and repeat the request with their present number.',
    retryable: false,
    status: 409,
    page: {
      en: 'More notices have been withheld meanwhile. Check the list again, and then repeat this.',
      zh: '期间又有通知被暂缓。请重新核对列表后再操作。',
    },
  },
  CAMPAIGN_NOT_APPROVED: {
    message: 'a broadcast starts only when a second person approves it',
    action: 'Request approval on the page of the broadcast.',
    retryable: false,
    status: 403,
    page: {
      en: 'A broadcast starts only when a second person approves it.',
      zh: '区域通知须经第二人批准后才能发送。',
    },
  },
  CAMPAIGN_NOT_FOUND: {
    message: 'the campaign does not exist, or is not one of your running call lists',
    action: 'Reload the page.',
    retryable: false,
    status: 404,
    page: {
      en: 'This campaign does not exist or is not running. Reload the page.',
      zh: '该任务不存在或未在进行，请刷新页面。',
    },
  },
  CAMPAIGN_TASK_WITHDRAWN: {
    message: 'the patient must not be called now, or is no longer reserved for you',
    action: 'Take the next patient from the list.',
    retryable: false,
    status: 409,
    page: {
      en: 'This patient must not be called now, or is no longer reserved for you. Take the next one.',
      zh: '目前不应呼叫该患者，或领取已过期。请领取下一位。',
    },
  },
  CAMPAIGN_WRONG_STATE: {
    message: 'the campaign is in the state "{state}", which does not allow this',
    action: 'Reload the page; another user may have changed it.',
    retryable: false,
    status: 409,
    page: {
      en: 'The state of the campaign has changed. Reload the page.',
      zh: '任务状态已改变，请刷新页面。',
    },
  },
  HIS_BAD_FILE: {
    message: 'the file cannot be loaded: {problem}',
    action: 'Correct this and load the file again.',
    retryable: false,
    page: {
      zh: '无法导入。请检查文件是否未压缩且与接口类型一致、导出时间是否正确，以及本节点是否在用。（{message}）',
    },
    note: 'A bulk load has the wrong format, interface, export time or node.',
  },
  HIS_FILES_FULL: {
    message: 'at most {files} files, with {mebibytes} MiB after compression, can wait for approval',
    action:
      'Have a waiting file approved, or discard one and wait ten minutes. Split a file that is too large.',
    retryable: false,
    page: {
      zh: '待审批的文件最多 {files} 个，压缩后共 {mebibytes} MiB。请先审批已有的文件，或丢弃后等待十分钟。过大的文件请拆分导入。',
    },
  },
  HIS_NO_SUCH_INTERFACE: {
    message: 'the interface "{id}" does not exist',
    action: 'Choose one from the list; another user may have removed it.',
    retryable: false,
    page: { en: 'This interface no longer exists.', zh: '该接口已不存在。' },
  },
  HIS_NO_INTERFACE: {
    message: 'no enabled interface is used for {use}',
    action: 'Add an interface with that use in the panel.',
    retryable: false,
    page: {
      en: 'No HIS interface is set up for this. Ask an operator to add one.',
      zh: '尚未配置所需的 HIS 接口，请联系运维人员添加。',
    },
  },
  HIS_UNAVAILABLE: {
    message: 'the HIS did not answer the query: {problem}',
    action: 'Try again. If it keeps failing, check the interface on the HIS page.',
    retryable: true,
    page: { en: 'The HIS is not responding. Try again in a moment.', zh: 'HIS 无响应，请稍后重试。' },
  },
  HIS_STILL_REFUSED: {
    message: 'the message is still refused: {problem}',
    action: 'Correct the cause and try again, or discard the message and have it sent again.',
    retryable: false,
    page: { en: 'The message is still refused, and is on no card.', zh: '消息仍被拒绝，未写入任何卡片。' },
  },
  HIS_NOT_FOUND: {
    message: 'the {what} was not found',
    action: 'Reload the page; it may have changed or expired.',
    retryable: false,
    page: {
      en: 'This record has changed or expired. Reload the page.',
      zh: '该记录已变更或过期，请刷新页面。',
    },
  },
  SMS_CALLBACK_SOURCE: {
    message: 'callbacks are accepted only from the addresses of the gateway, and {source} is not one',
    action:
      'If the gateway has moved, an operator adds its address under SMS → Settings, and a second person approves.',
    retryable: false,
    status: 403,
    page: {
      en: 'Callbacks are accepted only from the addresses of the gateway. If the gateway has moved, an operator adds its address under SMS → Settings, and a second person approves.',
      zh: '仅接受来自短信网关地址的回调。如网关地址已变更，请运维人员在“短信 → 设置”中添加，并由第二人审批。',
    },
  },
  SMS_FOREIGN_NUMBER: {
    message: 'SMS go only to domestic numbers, and to the countries that two people have allowed',
    action: 'Call the patient, or ask an operator to add the country code under SMS → Settings.',
    retryable: false,
    status: 403,
    page: {
      en: 'SMS go only to domestic numbers, and to the countries that two people have allowed. Call the patient, or ask an operator to add the country code under SMS → Settings.',
      zh: '短信只能发往国内号码，以及经两人批准的国家或地区。请改用电话联系，或请运维人员在“短信 → 设置”中添加国家代码。',
    },
  },
  SMS_NO_TOKEN_HALF: {
    message:
      'the second half of a callback token is shown once, and only to the person who approved the token',
    action: 'If it is lost, an operator requests another token under SMS → Settings.',
    retryable: false,
    status: 409,
    page: {
      en: 'The second half of a callback token is shown once, and only to the person who approved the token. If it is lost, an operator requests another token under SMS → Settings.',
      zh: '回调令牌的后半段仅向审批人显示一次。如已遗失，请运维人员在“短信 → 设置”中重新申请令牌。',
    },
  },
  SMS_NO_CALLBACK_SOURCES: {
    message: 'a callback token needs a gateway whose addresses have been saved',
    action: 'Enter the addresses of the gateway, and save them once a second person has approved.',
    retryable: false,
    status: 409,
    page: {
      en: 'A callback token needs a gateway whose addresses have been saved. Enter the addresses of the gateway, and save them once a second person has approved.',
      zh: '生成回调令牌之前，须先保存网关的来源地址。请填写地址，经第二人审批后保存。',
    },
  },
  SMS_RECIPIENT_LIMIT: {
    message: 'one user or API key may send its own text to only a limited number of recipients in 24 hours',
    action:
      'Use a broadcast or, from an API client, an approved template. An operator and a second person can raise the limit under SMS → Settings.',
    retryable: false,
    status: 403,
    page: {
      en: 'One user or API key may send its own text to only a limited number of recipients in 24 hours. Use a broadcast or, from an API client, an approved template. An operator and a second person can raise the limit under SMS → Settings.',
      zh: '每个用户或 API 密钥在 24 小时内可发送自拟短信的号码数已达上限。请改用群发通知，API 客户端请使用已审批的模板；也可由运维人员在“短信 → 设置”中提高上限，并由第二人审批。',
    },
  },
  SMS_DISABLED: {
    message: 'SMS is not enabled',
    action: 'Enter a gateway on the SMS page, and enable it.',
    retryable: false,
    page: {
      en: 'SMS is not enabled. Ask an operator to enable it under Settings → SMS.',
      zh: '短信尚未启用。请运维人员在“设置 → 短信”页启用。',
    },
  },
  SMS_INVALID: {
    message: 'the field "{field}" of the message is invalid',
    action: '{fix}',
    retryable: false,
    page: { zh: '短信的号码、模板或内容有误。请更正后重试。' },
    note: 'A message has a wrong number, template or value.',
  },
  SMS_NOT_FOUND: {
    message: 'the message does not exist, or the callback token is wrong',
    action: 'Reload the page, or copy the callback URL from the SMS settings again.',
    retryable: false,
    status: 404,
    page: { en: 'This message no longer exists.', zh: '这条短信已不存在。' },
  },
  SURGE_NOT_SERVING: {
    message: 'this node is on standby or isolated, so it cannot start or end the surge plan',
    action: 'Open the panel of the site that serves the hospital.',
    retryable: false,
    status: 409,
    page: {
      en: 'This node is on standby or isolated. Open the panel of the site that serves the hospital.',
      zh: '本节点处于待命或隔离状态。请打开正在提供服务的站点的面板。',
    },
  },
  SURVEY_SERVICE_FAILED: {
    message: 'the request to the outside survey service failed: {problem}',
    action: 'Check the address and the access key on the Surveys page.',
    retryable: true,
  },
  HIS_INDEX_BEHIND: {
    message: 'messages from the HIS are still waiting to be indexed',
    action: 'Try again in a moment. If it lasts, check the store and the load on the Nodes page.',
    retryable: true,
    page: {
      en: 'Updates from the HIS are still being applied. Try again in a moment.',
      zh: 'HIS 的更新仍在写入，请稍后重试。',
    },
  },
  HIS_OVERLOADED: {
    message: '{count} messages are already waiting for the store',
    action: 'Check the store on the Nodes page. The sender repeats the message.',
    retryable: true,
  },
});
