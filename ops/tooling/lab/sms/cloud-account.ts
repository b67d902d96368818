/** The reference hospital's account at its SMS provider. */
import { method } from '#cluster/base/contract.js';
import { array, text } from '#cluster/base/params.js';

export const CLOUD_SMS_PORT = 2780;
export const CLOUD_ACCOUNT = { kind: 'aliyun', account: 'LabAccessKey', secret: 'demo' } as const;
export const CLOUD_QUEUES = {
  replyQueue: 'Alicom-Queue-1234-SmsUp',
  receiptQueue: 'Alicom-Queue-1234-SmsReport',
} as const;
export const CLOUD_SIGNATURE = '示范医院';

const REMINDER = '您预约了{date} {time}的门诊，请提前15分钟到院。确认请回复1，取消请回复2。退订回TD';
const APPOINTMENT = '您预约了{date} {time}的{department}门诊，请提前15分钟到院。退订回TD';
const APPROVED = [
  ['appointment', '就诊提醒', APPOINTMENT],
  ['reminder', '就诊确认', REMINDER],
  ['correction', '预约更正', `预约信息有变更，请以本次通知为准：${REMINDER}`],
  ['confirmed', '已确认', '已收到您的确认（{visit}），请按时就诊。'],
  ['cancelled', '已取消', '预约已取消（{visit}）。如非本人操作，请致电医院。'],
  ['emergency', '急救提示', '您描述的情况可能危及生命，请立即拨打120。回复1，我们马上给您回电。'],
  ['urgency', '是否紧急', '请问现在情况紧急吗？紧急请立即拨打120并回复1，不紧急请回复2。'],
  ['identity-code', '自助服务验证码', '您的电话自助服务验证码是{code}，请勿告诉任何人。'],
  ['chat-code', '在线咨询验证码', '您的在线咨询验证码是{code}，请勿告诉他人。'],
  ['appointment-change', '预约变更', '您{date} {time}的门诊{change}。如有疑问，请致电医院。'],
  [
    'clinic-cancellation',
    '停诊通知',
    '您或家人预约的{date} {time}门诊停诊。已知悉请回复1，需要改约请回复2。',
  ],
  [
    'follow-up',
    '随访邀请',
    '{name}您好，医院想了解您的近况，请打开 https://m.hospital.example/f/{code} 告诉我们。',
  ],
  ['flu', '流感疫苗', '本市流感进入高发期，60岁以上居民可到社区卫生服务中心免费接种疫苗。退订回TD'],
  ['heat', '天气预警', '今日发布{warning}预警，请老年人和慢性病患者减少外出，如有不适请及时就医。退订回TD'],
  ['cancel-delayed', '取消处理中', '已收到取消申请（{visit}），目前尚未取消成功，有结果后会短信通知您。'],
  ['cancel-failed', '取消未成功', '未能确认预约已取消（{visit}），工作人员将与您联系。'],
  ['acknowledged', '已知悉停诊', '已记录您知悉停诊（{visit}），请勿按原时间到院。需要改约请回复2。'],
  ['rebooking', '改约申请', '已收到改约申请（{visit}），请勿按原时间到院，工作人员将致电为您改约。'],
  ['not-urgent', '不紧急', '好的，按不紧急处理。如果选错了或情况加重，请随时回复1。'],
  ['long-code', '长验证码', '您本次办理的确认号是{code}，请勿告诉任何人。'],
  ['appointment-correction', '就诊提醒更正', `预约信息有变更，请以本次通知为准：${APPOINTMENT}`],
  ['alert', '告警通知', '医院呼叫中心有新的告警通知，请登录管理面板查看。'],
] as const;

/** The provider approves no template that is only a variable, so there is no free text. */
export const CLOUD_TEMPLATES = APPROVED.map(([id, name, wording], index) => ({
  id,
  name,
  text: wording,
  providerId: `SMS_${String(1001 + index)}`,
}));

export const CLOUD_CONSOLE_CONTRACT = {
  /** From then on, the methods of the SMS centre act on the cloud provider. */
  setSmsCallbacks: method({ urls: array(text(200)) }).returns<null>(),
};
