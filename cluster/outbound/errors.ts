/** Error catalogue of the outbound connector. */
import { defineErrors } from '../base/errors.js';
import { requestHints } from '../base/request-hints.js';

export const outboundErrors = defineErrors({
  OUTBOUND_REFUSED: {
    // Alarms and connection tests show only the message, so it also says who can help.
    message:
      'the outbound address rule refuses {destination}, which is {reason}; only root can add an exception in site.json',
    action: requestHints.outboundAddress.en,
    retryable: false,
    page: {
      en: 'The outbound address rule refuses this address. Enter the address of another machine: Wardline does not connect to its own hosts. The administrator with root access can allow a local service with "outboundExceptions" under Maintenance → Site settings at the console.',
      zh: '请填写其他主机的地址：出站地址规则禁止连接 Wardline 自身的主机。如需使用本机服务，请联系有 root 权限的管理员在控制台“Maintenance → Site settings”的 outboundExceptions 中添加例外。',
    },
    note: 'The [outbound address rule](administrator/reference/site.md#outbound-addresses) forbids the address.',
  },
});
