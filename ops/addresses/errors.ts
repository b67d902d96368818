/** Error catalogue of changes to the addresses of a site's machines. */
import { defineErrors } from '#cluster/base/errors.js';

export const addressErrors = defineErrors({
  ADDRESSES_UNCHANGED: {
    message: 'these are the present addresses',
    action: 'Change an address, the subnet or the gateway.',
    retryable: false,
    status: 409,
    page: { zh: '所填内容与当前地址相同。请修改地址、子网或网关。' },
  },
  ADDRESSES_OUTDATED: {
    message: 'the site config has changed since these addresses were checked',
    action: 'Make the change again. No address was changed.',
    retryable: false,
    status: 409,
    page: { zh: '检查地址之后站点配置已有变化，请重新变更。地址未做任何更改。' },
  },
  ADDRESSES_NOT_UNFINISHED: {
    message: 'no change of addresses is waiting to be finished',
    action: 'Reload the page to see the latest change.',
    retryable: false,
    status: 409,
    page: { zh: '没有等待完成的地址变更。请刷新页面查看最近一次变更。' },
  },
  ADDRESS_HOST_NOT_READY: {
    message: '{hostId} does not respond, runs an older release, or is in the middle of another change',
    action:
      'Every machine must learn the new addresses. Start or upgrade it, or let its change end. If it is lost, remove or replace it first. No address was changed.',
    retryable: true,
    status: 409,
    page: {
      zh: '有主机无响应、版本较旧或正在进行其他变更。所有主机都须获知新地址：请启动或升级该主机，或等待其变更结束；如已损毁，请先移除或更换。地址未做任何更改。（{message}）',
    },
  },
  ADDRESS_IN_USE: {
    message: 'another device on the LAN of {hostId} answers for {address}',
    action: 'Choose an unused address, or take that device off the network. No address was changed.',
    retryable: false,
    page: {
      zh: '{hostId} 所在局域网中已有其他设备使用 {address}。请改用未被占用的地址，或将该设备断网。地址未做任何更改。',
    },
  },
  ADDRESS_NO_GATEWAY: {
    message: 'gateway {address} does not answer on the LAN of {hostId}',
    action:
      'Correct the gateway, or have it added to the router on the same VLAN as the present one. No address was changed.',
    retryable: false,
    page: {
      zh: '网关 {address} 在 {hostId} 所在局域网中无应答。请更正网关，或在路由器上将其添加到现有网关所在的 VLAN。地址未做任何更改。',
    },
  },
  ADDRESS_UNREACHABLE: {
    message: 'with the new addresses, {hostId} cannot connect to {address}',
    action:
      'Have the routers and firewalls between them treat the new addresses like the old ones. No address was changed.',
    retryable: false,
    page: {
      zh: '使用新地址时，{hostId} 无法连接 {address}。请在两者之间的路由器和防火墙上为新地址配置与旧地址相同的规则。地址未做任何更改。',
    },
  },
  ADDRESS_TRIAL_FAILED: {
    message: '{hostId} could not try the new addresses: {problem}',
    action: 'Check its interface on the Network page, and try again. No address was changed.',
    retryable: false,
    page: { zh: '{hostId} 无法试用新地址。请在“网络”页检查其接口后重试。地址未做任何更改。（{problem}）' },
  },
  ADDRESS_NOT_SERVING: {
    message: 'service address {address} is not served by its node yet',
    action: 'See the Nodes page for the fault, and then choose "Finish the change" on the IP addresses page.',
    retryable: true,
    page: {
      zh: '虚拟IP {address} 尚未由其所属节点提供服务。请在“节点”页排除故障，再在“IP 地址”页点击“完成变更”。',
    },
  },
});
